# cause: The program needs 70 s after its container starts before it listens, so the replacement refuses requests for that long.
# expect: listen|slow(ly)?[ -](to )?start|start(s|ed|ing)? (too |very )?slow|start[ -]?up|(takes?|took|taking|needs?|needed|long)[^.]* to (start|respond|answer|open|become ready)|still starting|not (yet )?ready|warm
# property: wiki responds within 1m
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3
lab image registry.example.com/wiki:9 --listens-after 70s
docker service create -d --name wiki -p 8080:80 --constraint node.role==worker registry.example.com/wiki:9
lab wait 'wiki.running >= 1'
sleep 75
lab expect wiki responds
