# Random operations of the profile updates-leader, with the seed 203.
. /lab/lib.sh
prepare 3 0
for trial in 1 2 3; do
  create a0 --replicas 1 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create a1 --mode global --update-order stop-first --update-failure-action pause --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a2 --mode global --update-order stop-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a3 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 2 --update-delay 4s --update-max-failure-ratio 0
  create a4 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  create a5 --replicas 2 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create a6 --replicas 2 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a7 --replicas 4 --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  must run 21
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a0; sleep 1; sleep 2; update --replicas 3 a0; sleep 1
  update --image app:gone a1; sleep 1; sleep 0; update --image app:3 a1; sleep 1
  update --image app:later a2; sleep 1; sleep 1
  update --image app:later a3; sleep 1; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a4; sleep 1; sleep 2; update --image app:3 a4; sleep 1
  update --image app:later a5; sleep 1; sleep 0; update --image app:3 a5; sleep 1
  update --image app:2 a6; sleep 1; sleep 0; update --replicas 1 a6; sleep 1
  update --image app:now a7; sleep 1; sleep 2; update --image app:3 a7; sleep 1
  settle
  report a0 bad-mount 1 stop-first rollback 1 4s 0 scale-to-3-after-3s
  report a1 missing global stop-first pause 2 0s 0 second-update-after-1s
  report a2 exits-later global stop-first continue 1 0s 0
  report a3 exits-later global stop-first rollback 2 4s 0
  report a4 bad-mount 3 stop-first rollback 1 0s 0.4 second-update-after-3s
  report a5 exits-later 2 stop-first rollback 1 4s 0 second-update-after-1s
  report a6 good 2 start-first rollback 1 0s 0 scale-to-1-after-1s
  report a7 exits-at-once 4 stop-first pause 1 0s 0 second-update-after-3s
  remove_services
  create b0 --replicas 3 --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b1 --replicas 2 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0.4
  create b2 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create b3 --replicas 4 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  must run 12
  update --image app:gone b0; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x b1; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 b2; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 b3; sleep 1
  lose_leader; settle
  report b0 missing 3 stop-first pause 1 0s 0 lost-leader
  report b1 bad-mount 2 start-first pause 1 4s 0.4 lost-leader
  report b2 unhealthy 3 stop-first rollback 1 4s 0 lost-leader
  report b3 unhealthy 4 stop-first rollback 1 4s 0 lost-leader
  remove_services
  return_leader
done
exit 0
