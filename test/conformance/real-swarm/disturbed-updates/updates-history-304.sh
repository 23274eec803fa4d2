# Random operations of the profile updates-history, with the seed 304.
. /lab/lib.sh
prepare 3 0
earlier_election
for trial in 1 2 3; do
  create a0 --replicas 2 --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a1 --replicas 4 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a2 --replicas 2 --update-order stop-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a3 --replicas 2 --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a4 --mode global --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0.4
  create a5 --replicas 1 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  must run 14
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a0; sleep 1
  update --image app:later a1; sleep 1
  update --image app:gone a2; sleep 1
  update --image app:now a3; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a4; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a5; sleep 1
  lose_leader; settle
  report a0 bad-mount 2 stop-first pause 1 0s 0 lost-leader
  report a1 exits-later 4 start-first rollback 1 0s 0 lost-leader
  report a2 missing 2 stop-first continue 1 0s 0 lost-leader
  report a3 exits-at-once 2 stop-first pause 1 0s 0 lost-leader
  report a4 unhealthy global stop-first pause 1 4s 0.4 lost-leader
  report a5 bad-mount 1 start-first rollback 1 0s 0.4 lost-leader
  remove_services
  return_leader
  create b0 --replicas 2 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  create b1 --replicas 1 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create b2 --replicas 2 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create b3 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0.4
  create b4 --replicas 3 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0.4
  create b5 --replicas 1 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  must run 12
  update --image app:2 b0; sleep 1
  update --image app:now b1; sleep 1
  update --image app:later b2; sleep 1
  update --image app:gone b3; sleep 1
  update --image app:later b4; sleep 1
  update --image app:now b5; sleep 1
  lose_leader; settle
  report b0 good 2 start-first rollback 1 0s 0.4 lost-leader
  report b1 exits-at-once 1 start-first rollback 1 4s 0 lost-leader
  report b2 exits-later 2 stop-first rollback 1 4s 0 lost-leader
  report b3 missing 3 stop-first rollback 1 4s 0.4 lost-leader
  report b4 exits-later 3 start-first rollback 1 4s 0.4 lost-leader
  report b5 exits-at-once 1 start-first rollback 1 0s 0.4 lost-leader
  remove_services
  return_leader
done
exit 0
