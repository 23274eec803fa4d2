# Random operations of the profile updates-drain, with the seed 201.
. /lab/lib.sh
prepare 1 2
for trial in 1 2 3; do
  create a0 --replicas 4 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a1 --replicas 4 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a2 --mode global --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a3 --replicas 3 --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a4 --replicas 3 --update-order start-first --update-failure-action pause --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a5 --replicas 2 --update-order start-first --update-failure-action rollback --update-parallelism 2 --update-delay 4s --update-max-failure-ratio 0.4
  create a6 --mode global --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a7 --mode global --update-order start-first --update-failure-action rollback --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0.4
  must run 25
  update --image app:2 a0; sleep 1; sleep 2; update --replicas 3 a0; sleep 1
  update --image app:2 a1; sleep 1; sleep 1
  update --image app:gone a2; sleep 1; sleep 1
  update --image app:gone a3; sleep 1; sleep 2; update --replicas 4 a3; sleep 1
  update --image app:now a4; sleep 1; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a5; sleep 1; sleep 0; update --replicas 5 a5; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a6; sleep 1; sleep 2; update --image app:3 a6; sleep 1
  update --image app:2 --health-cmd false --health-interval 1s --health-retries 1 a7; sleep 1; sleep 1
  settle
  report a0 good 4 stop-first rollback 1 0s 0 scale-to-3-after-3s
  report a1 good 4 start-first continue 1 0s 0
  report a2 missing global start-first rollback 1 0s 0
  report a3 missing 3 start-first pause 1 0s 0 scale-to-4-after-3s
  report a4 exits-at-once 3 start-first pause 2 0s 0
  report a5 unhealthy 2 start-first rollback 2 4s 0.4 scale-to-5-after-1s
  report a6 unhealthy global start-first continue 1 0s 0 second-update-after-3s
  report a7 unhealthy global start-first rollback 1 4s 0.4
  remove_services
  create b0 --replicas 4 --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b1 --replicas 4 --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b2 --mode global --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b3 --replicas 3 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  must run 14
  update --image app:gone b0; sleep 1
  update --image app:later b1; sleep 1
  update --image app:2 b2; sleep 1
  update --image app:now b3; sleep 1
  availability drain; settle
  report b0 missing 4 stop-first pause 1 0s 0 drain
  report b1 exits-later 4 stop-first pause 1 0s 0 drain
  report b2 good global start-first continue 1 0s 0 drain
  report b3 exits-at-once 3 start-first continue 1 0s 0.4 drain
  remove_services
  availability active
done
exit 0
