# Four replicas with a health check are updated one at a time, again and again. Both workers have both images.
. /lab/lib.sh
swarms 4 1 2
lab image app:2
each rounds 15 update
exit 0
