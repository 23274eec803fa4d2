# Random operations of the profile updates-history, with the seed 305.
. /lab/lib.sh
prepare 3 0
earlier_election
for trial in 1 2 3; do
  create a0 --replicas 4 --update-order stop-first --update-failure-action rollback --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a1 --replicas 1 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create a2 --mode global --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a3 --replicas 1 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a4 --replicas 3 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0.4
  create a5 --replicas 4 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  must run 16
  update --image app:gone a0; sleep 1
  update --image app:later a1; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a2; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a3; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a4; sleep 1
  update --image app:2 a5; sleep 1
  lose_leader; settle
  report a0 missing 4 stop-first rollback 2 0s 0 lost-leader
  report a1 exits-later 1 start-first pause 1 4s 0 lost-leader
  report a2 bad-mount global start-first pause 1 0s 0 lost-leader
  report a3 bad-mount 1 stop-first rollback 1 0s 0 lost-leader
  report a4 unhealthy 3 start-first rollback 1 4s 0.4 lost-leader
  report a5 good 4 stop-first rollback 1 0s 0 lost-leader
  remove_services
  return_leader
  create b0 --replicas 2 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create b1 --mode global --update-order stop-first --update-failure-action continue --update-parallelism 2 --update-delay 4s --update-max-failure-ratio 0
  create b2 --replicas 2 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create b3 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b4 --replicas 4 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b5 --replicas 2 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  must run 16
  update --image app:2 b0; sleep 1
  update --image app:gone b1; sleep 1
  update --image app:later b2; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x b3; sleep 1
  update --image app:gone b4; sleep 1
  update --image app:later b5; sleep 1
  lose_leader; settle
  report b0 good 2 start-first pause 1 4s 0 lost-leader
  report b1 missing global stop-first continue 2 4s 0 lost-leader
  report b2 exits-later 2 stop-first rollback 1 4s 0 lost-leader
  report b3 bad-mount global stop-first rollback 1 0s 0 lost-leader
  report b4 missing 4 start-first rollback 1 0s 0 lost-leader
  report b5 exits-later 2 stop-first rollback 1 0s 0 lost-leader
  remove_services
  return_leader
done
exit 0
