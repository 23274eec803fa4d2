# Random operations of the profile updates-drain, with the seed 101.
. /lab/lib.sh
prepare 1 2
for trial in 1 2 3; do
  create a0 --replicas 2 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create a1 --replicas 1 --update-order start-first --update-failure-action continue --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create a2 --mode global --update-order stop-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  create a3 --replicas 3 --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a4 --mode global --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  create a5 --mode global --update-order start-first --update-failure-action pause --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0.4
  create a6 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create a7 --replicas 2 --update-order stop-first --update-failure-action continue --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  must run 20
  update --image app:2 a0; sleep 1; sleep 0; update --image app:3 a0; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a1; sleep 1; sleep 1
  update --image app:now a2; sleep 1; sleep 0; update --image app:3 a2; sleep 1
  update --image app:now a3; sleep 1; sleep 0; update --image app:3 a3; sleep 1
  update --image app:now a4; sleep 1; sleep 1
  update --image app:later a5; sleep 1; sleep 2; update --image app:3 a5; sleep 1
  update --image app:now a6; sleep 1; sleep 0; update --image app:3 a6; sleep 1
  update --image app:2 --mount-add type=bind,src=/nothing,dst=/x a7; sleep 1; sleep 0; update --replicas 4 a7; sleep 1
  settle
  report a0 good 2 start-first continue 1 4s 0 second-update-after-1s
  report a1 bad-mount 1 start-first continue 2 0s 0
  report a2 exits-at-once global stop-first pause 1 0s 0.4 second-update-after-1s
  report a3 exits-at-once 3 stop-first rollback 1 0s 0 second-update-after-1s
  report a4 exits-at-once global start-first pause 1 4s 0
  report a5 exits-later global start-first pause 1 0s 0.4 second-update-after-3s
  report a6 exits-at-once global stop-first rollback 1 0s 0 second-update-after-1s
  report a7 bad-mount 2 stop-first continue 1 4s 0 scale-to-4-after-1s
  remove_services
  create b0 --replicas 3 --update-order stop-first --update-failure-action continue --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b1 --replicas 4 --update-order start-first --update-failure-action rollback --update-parallelism 2 --update-delay 0s --update-max-failure-ratio 0
  create b2 --mode global --update-order stop-first --update-failure-action rollback --update-parallelism 1 --update-delay 0s --update-max-failure-ratio 0
  create b3 --replicas 3 --update-order start-first --update-failure-action continue --update-parallelism 1 --update-delay 4s --update-max-failure-ratio 0
  must run 13
  update --image app:later b0; sleep 1
  update --image app:now b1; sleep 1
  update --image app:later b2; sleep 1
  update --image app:now b3; sleep 1
  availability drain; settle
  report b0 exits-later 3 stop-first continue 1 0s 0 drain
  report b1 exits-at-once 4 start-first rollback 2 0s 0 drain
  report b2 exits-later global stop-first rollback 1 0s 0 drain
  report b3 exits-at-once 3 start-first continue 1 4s 0 drain
  remove_services
  availability active
done
exit 0
