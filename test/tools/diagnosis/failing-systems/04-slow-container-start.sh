# cause: The engine needs 80 s to start each container of this image, so the replacement is still starting at the deadline.
# expect: slow(ly)? (to )?start|start(s|ed)? slowly|start-?up|start time|(takes?|took|needs?|needed) [^.]*to start|(still|was|is) starting|start(ing)? [^.]*(takes|took)|[0-9]s the container of \S+ starts
# property: render.running >= 2 within 1m
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 1 --workers 4
lab image registry.example.com/render:2 --start 80s
docker service create -d --name render --replicas 2 --constraint node.role==worker registry.example.com/render:2
lab wait 'render.running >= 2'
