# Random operations of the profile updates-history, with the seed 303.
. /lab/lib.sh
prepare 3 0
earlier_election
for trial in 1 2 3; do
  create a0 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a1 --replicas 2 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a2 --replicas 1 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0.4
  create a3 --mode global --update-order start-first --update-failure-action pause --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a4 --mode global --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create a5 --replicas 3 --update-order stop-first --update-failure-action continue --update-parallelism 2 --update-delay 4s --update-max-failure-ratio 0
  must run 15
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a0; sleep 1
  update --image app:2 a1; sleep 1
  update --image app:gone a2; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a3; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a4; sleep 1
  update --image app:gone a5; sleep 1
  lose_leader; settle
  report a0 bad-mount 3 stop-first rollback 1 0s 0 lost-leader
  report a1 good 2 start-first continue 1 0s 0 lost-leader
  report a2 missing 1 start-first continue 1 4s 0.4 lost-leader
  report a3 bad-mount global start-first pause 2 0s 0 lost-leader
  report a4 bad-mount global start-first continue 1 4s 0 lost-leader
  report a5 missing 3 stop-first continue 2 4s 0 lost-leader
  remove_services
  return_leader
  create b0 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b1 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b2 --replicas 3 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b3 --replicas 3 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b4 --mode global --update-order stop-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b5 --replicas 1 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  must run 16
  update --image app:2 b0; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 b1; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x b2; sleep 1
  update --image app:2 b3; sleep 1
  update --image app:now b4; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x b5; sleep 1
  lose_leader; settle
  report b0 good global stop-first rollback 1 0s 0 lost-leader
  report b1 unhealthy global stop-first rollback 1 0s 0 lost-leader
  report b2 bad-mount 3 start-first rollback 1 0s 0 lost-leader
  report b3 good 3 start-first pause 1 0s 0 lost-leader
  report b4 exits-at-once global stop-first continue 1 0s 0 lost-leader
  report b5 bad-mount 1 start-first rollback 1 0s 0 lost-leader
  remove_services
  return_leader
done
exit 0
