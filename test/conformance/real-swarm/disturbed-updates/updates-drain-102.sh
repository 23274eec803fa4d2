# Random operations of the profile updates-drain, with the seed 102.
. /lab/lib.sh
prepare 1 2
for trial in 1 2 3; do
  create a0 --replicas 4 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a1 --mode global --update-order start-first --update-failure-action pause --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0.4
  create a2 --replicas 1 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a3 --mode global --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  create a4 --mode global --update-order stop-first --update-failure-action continue --update-parallelism 2 --update-delay 4s --update-max-failure-ratio 0
  create a5 --replicas 2 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  create a6 --replicas 4 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a7 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  must run 23
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a0; sleep 1; sleep 0; update --image app:3 a0; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a1; sleep 1; sleep 0; update --image app:3 a1; sleep 1
  update --image app:gone a2; sleep 1; sleep 0; update --image app:3 a2; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a3; sleep 1; sleep 2; update --image app:3 a3; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a4; sleep 1; sleep 1
  update --image app:gone a5; sleep 1; sleep 2; update --replicas 1 a5; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a6; sleep 1; sleep 2; update --image app:3 a6; sleep 1
  update --image app:2 a7; sleep 1; sleep 0; update --image app:3 a7; sleep 1
  settle
  report a0 unhealthy 4 start-first pause 1 0s 0 second-update-after-1s
  report a1 unhealthy global start-first pause 2 0s 0.4 second-update-after-1s
  report a2 missing 1 start-first continue 1 0s 0 second-update-after-1s
  report a3 unhealthy global start-first rollback 1 0s 0.4 second-update-after-3s
  report a4 bad-mount global stop-first continue 2 4s 0
  report a5 missing 2 stop-first rollback 1 0s 0.4 scale-to-1-after-3s
  report a6 bad-mount 4 stop-first rollback 1 0s 0 second-update-after-3s
  report a7 good 3 stop-first rollback 1 4s 0 second-update-after-1s
  remove_services
  create b0 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 2 --update-delay 4s --update-max-failure-ratio 0
  create b1 --replicas 4 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create b2 --replicas 1 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b3 --replicas 3 --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  must run 11
  update --image app:gone b0; sleep 1
  update --image app:2 b1; sleep 1
  update --image app:now b2; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 b3; sleep 1
  availability drain; settle
  report b0 missing 3 stop-first rollback 2 4s 0 drain
  report b1 good 4 start-first continue 1 4s 0 drain
  report b2 exits-at-once 1 start-first pause 1 0s 0 drain
  report b3 unhealthy 3 stop-first pause 1 0s 0 drain
  remove_services
  availability active
done
exit 0
