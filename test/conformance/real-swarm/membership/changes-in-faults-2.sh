# Changes of membership, drawn by `generate 2`.
. /lab/lib.sh
swarms 4 3 2
each trial cut-demote-rm follower 4
each trial cut-demote follower 0
each trial cut-promote worker 0
each trial cut-demote-other follower 0
each trial promote-cut-leader worker 0
exit 0
