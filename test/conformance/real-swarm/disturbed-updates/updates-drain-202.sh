# Random operations of the profile updates-drain, with the seed 202.
. /lab/lib.sh
prepare 1 2
for trial in 1 2 3; do
  create a0 --replicas 2 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a1 --mode global --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a2 --replicas 1 --update-order start-first --update-failure-action pause --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a3 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0.4
  create a4 --replicas 4 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create a5 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a6 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a7 --replicas 2 --update-order start-first --update-failure-action pause --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0.4
  must run 21
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a0; sleep 1; sleep 1
  update --image app:later a1; sleep 1; sleep 1
  update --image app:2 a2; sleep 1; sleep 2; update --image app:3 a2; sleep 1
  update --image app:later a3; sleep 1; sleep 0; update --image app:3 a3; sleep 1
  update --image app:gone a4; sleep 1; sleep 2; update --image app:3 a4; sleep 1
  update --image app:2 a5; sleep 1; sleep 0; update --replicas 4 a5; sleep 1
  update --image app:later a6; sleep 1; sleep 1
  update --image app:later a7; sleep 1; sleep 2; update --image app:3 a7; sleep 1
  settle
  report a0 unhealthy 2 stop-first rollback 1 0s 0
  report a1 exits-later global stop-first pause 1 0s 0
  report a2 good 1 start-first pause 2 0s 0 second-update-after-3s
  report a3 exits-later global stop-first rollback 2 0s 0.4 second-update-after-1s
  report a4 missing 4 start-first pause 1 4s 0 second-update-after-3s
  report a5 good 3 stop-first rollback 2 0s 0 scale-to-4-after-1s
  report a6 exits-later global stop-first rollback 1 0s 0
  report a7 exits-later 2 start-first pause 2 0s 0.4 second-update-after-3s
  remove_services
  create b0 --replicas 1 --update-order start-first --update-failure-action pause --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0.4
  create b1 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  create b2 --replicas 4 --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b3 --replicas 2 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  must run 10
  update --image app:later b0; sleep 1
  update --image app:now b1; sleep 1
  update --image app:later b2; sleep 1
  update --image app:now b3; sleep 1
  availability drain; settle
  report b0 exits-later 1 start-first pause 2 0s 0.4 drain
  report b1 exits-at-once global stop-first rollback 1 0s 0.4 drain
  report b2 exits-later 4 start-first rollback 1 0s 0 drain
  report b3 exits-at-once 2 start-first continue 1 4s 0 drain
  remove_services
  availability active
done
exit 0
