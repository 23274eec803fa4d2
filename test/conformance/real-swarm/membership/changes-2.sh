# Changes of membership, drawn by `generate 2`.
. /lab/lib.sh
swarms 4 3 2
each trial demote leader 0
each trial demote-rm leader 1
each trial demote-leave leader 1
each trial demote-promote follower 0
each trial demote-two leader 0
each trial promote-demote worker 4
each trial promote-two worker 4
each trial leave-rejoin follower 0
each trial leave-rm worker 1
each trial rm-running worker 1
exit 0
