# An image that requires a login. docker login authenticates only the client. Nodes get the credentials only with
# --with-registry-auth.
set -e

image=registry.example.com/app:1
state() { docker service ps app --no-trunc --format '{{.CurrentState}} {{.Error}}'; }

lab say 'The image is private, and the client logs in to its registry.'
lab image $image --private
echo secret | docker login --username me --password-stdin registry.example.com

lab say "The credentials stay on the client. Every task is rejected with \"No such image\"."
docker service create -d --name app --replicas 3 $image
lab wait 20s
lab expect tasks app 0 --message 'no machine can pull the image, although the client is logged in'
state | grep '^Rejected' | head -n 1
state | grep -q "No such image: $image"

lab say 'With --with-registry-auth, the service stores the credentials and sends them to the node of each task.'
docker service update -d --with-registry-auth --force app
lab wait converged app
lab expect tasks app 3

lab say 'The registry denies one machine anyway. Its tasks are rejected, and later attempts go to other nodes.'
other=registry.example.com/other:1
lab image $other --denied --on worker1
docker service create -d --name other --replicas 6 --with-registry-auth $other
lab wait converged other
docker service ps other --filter node=worker1
lab expect tasks other 6
lab expect tasks other 0 worker1 --message 'no task of other runs where its image cannot be pulled'
