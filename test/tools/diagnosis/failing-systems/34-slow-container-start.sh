# cause: A container of the image takes 70 s to start, so the replacement on another machine is not running in time.
# expect: slow(ly)?[ -](to |container )?start|start(s|ed|ing)? (too |very )?slow|start[ -]?up|start time|(takes?|took|taking|needs?|needed|long|time)[^.]* to start|start(ing)?[^.]* (takes|took|lasts)|(still|stays?|stayed|stuck in) starting|--start [0-9]|[0-9]s the container of \S+ starts
# property: erp.running >= 1 within 70s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3
lab image registry.example.com/erp:12 --start 70s
docker service create -d --name erp --constraint node.role==worker registry.example.com/erp:12
lab wait 'erp.running >= 1'
