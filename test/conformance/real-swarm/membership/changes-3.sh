# Changes of membership, drawn by `generate 3`.
. /lab/lib.sh
swarms 4 3 2
each trial demote leader 0
each trial demote-rm follower 4
each trial demote-leave leader 0
each trial demote-promote follower 1
each trial demote-two leader 0
each trial promote-demote worker 4
each trial promote-two worker 0
each trial leave-rejoin leader 0
each trial leave-rm worker 0
each trial rm-running worker 0
exit 0
