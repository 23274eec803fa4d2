# The engine of the only worker restarts, again and again. The only replica runs on it.
. /lab/lib.sh
swarms 6 1 1
each rounds 10 restart_engine
exit 0
