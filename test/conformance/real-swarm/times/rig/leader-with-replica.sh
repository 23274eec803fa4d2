# The first leader of three managers loses power, and the only replica runs on it. Every machine has the image.
. /lab/lib.sh
swarms 20 3 0
each lose_leader_with_replica
exit 0
