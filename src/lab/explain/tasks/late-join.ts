// Explains why a task is still preparing: its node waits for a peer's reply in joining an overlay.

import { waitFor } from '../../../simulation/agent/network/bulk-sync.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { readClock } from '../../../simulation/sim/clock.ts';
import { msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { causesOf } from '../origins/causes.ts';
import type { Change, RunRecord } from '../record.ts';

export function explainLateJoin(record: RunRecord, task: Task, last: Change<'task'>): Draft | undefined {
  const { world } = record;
  const node = record.nodeName(task.nodeId);
  const state = world.hostNames().includes(node) ? world.stateOf(node) : undefined;
  const agent = state?.role === 'node' ? state.agent : undefined;
  if (agent?.tasks.get(task.id)?.task.status.state !== TaskState.Preparing) return undefined;
  const now = readClock(world.hostOf(node).clock, world.now);
  const race = task.networks
    .map(({ networkId }) => agent.network.joinRaces?.get(networkId))
    .find((each) => waitFor(each, now) > 0);
  if (race === undefined) return undefined;
  const name = record.taskName(task);
  return {
    subject: name,
    line: msg('waitsForBulkSync', name, node, race.overlay, race.peer),
    chain: chainOf(causesOf(record, last)),
    rule:
      race.cause === 'collision'
        ? { text: msg('ruleSyncCollision'), tag: 'src', reference: 'R-N27' }
        : { text: msg('ruleUnheardName'), tag: 'src', reference: 'R-N26' },
  };
}
