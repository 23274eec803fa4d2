# An image that requires a login. docker login authenticates only the client. Nodes get the credentials only with
# --with-registry-auth.
set -e

image=registry.example.com/app:1
state() { docker service ps app --no-trunc --format '{{.CurrentState}} {{.Error}}'; }

lab say 'The image is private, and the client logs in to its registry.'
lab image $image --private
echo secret | docker login --username me --password-stdin registry.example.com

lab say "The credentials stay on the client. The tasks are rejected with \"No such image\"."
docker service create -d --name app --replicas 3 $image
lab wait 20s
lab expect tasks app 0 --message 'no machine can pull the image, although the client is logged in'
state | grep '^Rejected' | head -n 3
docker service ls
state | grep -q "No such image: $image"

lab say 'With --with-registry-auth, the service stores the credentials and sends them to the nodes. All three tasks run.'
docker service update -d --with-registry-auth --force app
lab wait converged app
docker service ls
lab expect tasks app 3

lab say 'The registry denies worker1 anyway. It rejects its tasks, and in the end all six run on other nodes.'
other=registry.example.com/other:1
lab image $other --denied --on worker1
docker service create -d --name other --replicas 6 --with-registry-auth $other
lab wait converged other
docker service ps other --format '{{.Name}} on {{.Node}}: {{.CurrentState}} {{.Error}}'
lab expect tasks other 6
lab expect tasks other 0 worker1 --message 'no task of other runs where its image cannot be pulled'
