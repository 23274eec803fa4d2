# Stop-first rollbacks of two tasks at a time, in which tasks that fail together may both stay missing.
. /lab/lib.sh
prepare 1 2
for trial in 1 2 3 4 5 6 7 8; do
  for size in 3 4; do for version in gone later; do
    create "$version$size" --replicas "$size" --update-order stop-first --update-failure-action rollback --update-parallelism 2 --update-delay 4s
  done; done
  must run 14
  for size in 3 4; do for version in gone later; do update --image "app:$version" "$version$size"; sleep 1; done; done
  settle
  for size in 3 4; do
    report "gone$size" missing "$size" stop-first rollback 2 4s 0
    report "later$size" exits-later "$size" stop-first rollback 2 4s 0
  done
  remove_services
done
exit 0
