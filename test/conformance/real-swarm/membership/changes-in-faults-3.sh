# Changes of membership, drawn by `generate 3`.
. /lab/lib.sh
swarms 4 3 2
each trial cut-demote-rm follower 1
each trial cut-demote follower 1
each trial cut-promote worker 4
each trial cut-demote-other follower 4
each trial promote-cut-leader worker 0
exit 0
