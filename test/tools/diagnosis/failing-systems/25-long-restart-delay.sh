# cause: The restart delay of 2 minutes holds back the replacement of a lost task.
# expect: restart.delay|delay[^.]*restart|restart[^.]*delay|restart policy
# property: mailer.running >= 2 within 90s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 3
docker service create -d --name mailer --replicas 2 --constraint node.role==worker --restart-delay 2m \
  registry.example.com/mailer:1
lab wait 'mailer.running >= 2'
