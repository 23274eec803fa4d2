# Random operations of the profile updates-leader, with the seed 204.
. /lab/lib.sh
prepare 3 0
for trial in 1 2 3; do
  create a0 --replicas 4 --update-order stop-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a1 --mode global --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a2 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create a3 --replicas 4 --update-order start-first --update-failure-action continue --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a4 --replicas 2 --update-order stop-first --update-failure-action rollback --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a5 --mode global --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a6 --replicas 1 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a7 --replicas 4 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  must run 24
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a0; sleep 1; sleep 1
  update --image app:now a1; sleep 1; sleep 1
  update --image app:now a2; sleep 1; sleep 2; update --replicas 4 a2; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a3; sleep 1; sleep 2; update --image app:3 a3; sleep 1
  update --image app:now a4; sleep 1; sleep 2; update --image app:3 a4; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a5; sleep 1; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a6; sleep 1; sleep 0; update --replicas 2 a6; sleep 1
  update --image app:2 a7; sleep 1; sleep 1
  settle
  report a0 bad-mount 4 stop-first continue 1 0s 0
  report a1 exits-at-once global start-first pause 1 0s 0
  report a2 exits-at-once 3 stop-first rollback 1 4s 0 scale-to-4-after-3s
  report a3 bad-mount 4 start-first continue 2 0s 0 second-update-after-3s
  report a4 exits-at-once 2 stop-first rollback 2 0s 0 second-update-after-3s
  report a5 unhealthy global start-first rollback 1 0s 0
  report a6 unhealthy 1 start-first pause 1 0s 0 scale-to-2-after-1s
  report a7 good 4 start-first rollback 1 0s 0
  remove_services
  create b0 --replicas 1 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b1 --replicas 2 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create b2 --replicas 3 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create b3 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  must run 9
  update --image app:gone b0; sleep 1
  update --image app:now b1; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x b2; sleep 1
  update --image app:later b3; sleep 1
  lose_leader; settle
  report b0 missing 1 start-first pause 1 0s 0 lost-leader
  report b1 exits-at-once 2 start-first rollback 1 4s 0 lost-leader
  report b2 bad-mount 3 start-first continue 1 4s 0 lost-leader
  report b3 exits-later 3 stop-first rollback 1 0s 0 lost-leader
  remove_services
  return_leader
done
exit 0
