// Explains the container of an ended task that a user has started again, which the swarm no longer controls.

import { isJob } from '../../../simulation/model/job.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal } from '../../../simulation/model/state.ts';
import { runsOn } from '../../observe/running.ts';
import { msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { forceUpdate } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { isContainerRunning } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { rootLink } from '../origins/links.ts';
import { containerOf, type RunRecord } from '../record.ts';

/** Undefined unless the task has ended, and its container runs after `docker restart` or `docker start`. */
export function explainRevived(record: RunRecord, task: Task): Draft | undefined {
  const ended = record
    .historyOf('task', task.id)
    .find(({ event }) => event.action !== 'remove' && isTerminal(event.after.status.state));
  if (ended === undefined || !isContainerRunning(record, task)) return undefined;
  const start = record.lastEvent(
    record.last.seq,
    ({ body }) =>
      (body.kind === 'node.start-container' || (body.kind === 'node.stop' && body.restart === true)) &&
      body.taskId === task.id,
  );
  const [name, host] = [record.taskName(task), record.nodeName(task.nodeId)];
  const container = containerOf(record.world, host, task.id);
  if (start === undefined || container === undefined) return undefined;
  const stop = { text: msg('stopContainer'), command: `docker stop ${container.id.slice(0, 12)}`, host };
  // Also try a forced update, because the restart policy may have left the slot empty.
  const service = record.state()?.get('service', task.serviceId);
  const refill = service && !isJob(service.spec.mode) ? forceUpdate(record, service) : undefined;
  const youCan = testedRemedy(record, [stop, [stop, refill]], {
    serviceId: task.serviceId,
    isMet: (world) => !runsOn(world, host, task.id),
  });
  const command = start.body.kind === 'node.stop' ? 'docker restart' : 'docker start';
  return {
    subject: name,
    line: msg('runsOutsideSwarm', name, command),
    chain: chainOf([...causesOf(record, ended), rootLink(record, start)]),
    ...(youCan && { youCan }),
  };
}
