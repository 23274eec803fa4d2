# cause: The program of the only shop task opens its port 55 s after it starts, so the replacement refuses requests until after the deadline.
# expect: listen|opens? its port|slow(ly)? (to )?start|start(s|ed)? slowly|start-?up|warm.?up|(takes?|took|needs?|needed) [^.]*to (start|respond|answer)|still starting|not (yet )?ready|[0-9]s the program of \S+ starts
# property: shop responds within 1m
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 2
lab image registry.example.com/shop:7 --listens-after 55s
docker service create -d --name shop --constraint node.role==worker -p 8080:80 registry.example.com/shop:7
lab wait converged shop
lab wait 57s
lab wait shop responds
