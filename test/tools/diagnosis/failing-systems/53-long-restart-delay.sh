# cause: The restart delay of 90 s holds back the replacement of the lost task.
# expect: restart[ _.-]?delay|restart[ _-]?policy|delay[^.]*(restart|replac)|(waits?|waited|waiting) [^.]*before[^.]*restart
# property: mailer.running >= 1 within 90s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3
lab image registry.example.com/mailer:2 --listens-after 8s
docker service create -d --name mailer --constraint node.role==worker --restart-delay 90s \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 30s \
  registry.example.com/mailer:2
lab wait 'mailer.running >= 1'
