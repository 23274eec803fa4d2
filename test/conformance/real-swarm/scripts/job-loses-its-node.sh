# The node of a running job loses power and returns. Then its engine restarts, and then it is drained.
. /lab/lib.sh
lab cluster --managers 1 --workers 1 >/dev/null
lab image --exit 0 --after 600s job:1
start() { say "$1"; for mode in replicated global; do detached --name $mode --mode $mode-job --constraint node.role==worker job:1; done; sleep 6; }
show() { for mode in replicated global; do docker service ps $mode --format "$mode {{.DesiredState}} {{.CurrentState}}" | cut -d' ' -f1-3 | sort; done; }
finish() { show; docker service rm replicated global >/dev/null; }
start 'it loses power'; lab crash worker1; sleep 25; show
say 'it returns'; lab restart worker1; sleep 25; finish
start 'its engine restarts'; ssh worker1 systemctl restart docker; sleep 20; finish
start 'it is drained'; docker node update --availability drain worker1 >/dev/null; sleep 10; finish
