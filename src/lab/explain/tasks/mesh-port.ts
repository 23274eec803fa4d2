// Explains a task that cannot bind a host-mode port, because the routing mesh holds that port (R-N28).

import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { RunRecord } from '../record.ts';

/** The sentence that follows the task's failure at event `seq`; none if it has failed for another reason. */
export function meshPortRemark(
  record: RunRecord,
  { status, endpoint }: Task,
  seq: number,
): readonly Message[] {
  if (!status.err.endsWith('address already in use')) return [];
  const publishers = record
    .changesOf('task')
    .filter((change) => record.isBefore(change.seq, seq))
    .flatMap(({ event }) =>
      event.action === 'update' && event.after.status.state === TaskState.Running ? event.after : [],
    );
  for (const { publishMode, publishedPort, protocol } of endpoint?.ports ?? []) {
    if (publishMode !== 'host') continue;
    const publisher = publishers.findLast((task) =>
      task.endpoint?.ports.some(
        (port) =>
          port.publishMode === 'ingress' &&
          port.publishedPort === publishedPort &&
          port.protocol === protocol,
      ),
    );
    if (publisher !== undefined)
      return [msg('meshHoldsPort', publishedPort, publisher.serviceAnnotations.name)];
  }
  return [];
}
