# A follower of three managers goes away and returns, in each way in turn.
. /lab/lib.sh
manager_rounds Reachable
