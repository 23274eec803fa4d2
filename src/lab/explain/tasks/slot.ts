// Explains a task and, if it is the newest task of its slot, everything that keeps the slot from serving.

import { TaskState } from '../../../simulation/model/state.ts';
import { serviceCause } from '../../observe/cause/cause-of.ts';
import { gapFacts } from '../../observe/cause/facts.ts';
import { gapOf } from '../../observe/cause/obstacles.ts';
import { slotsOf } from '../../observe/cause/slots.ts';
import { mentions, msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { withOrigins } from '../origins/fact-origins.ts';
import type { Change, RunRecord } from '../record.ts';
import { gapClause, withSlotObstacles } from '../services/further-obstacles.ts';
import { withNeeds } from '../services/needs.ts';
import { withMistake } from './mistakes.ts';
import { explainTask } from './task.ts';

/** Like `explainTask`. If no task of the slot serves, the chain starts at the commands and faults that caused that. */
export function explainSlot(record: RunRecord, changes: readonly Change<'task'>[]): Draft | undefined {
  const [draft, state] = [explainTask(record, changes), record.state()];
  const task = state?.get('task', changes[0]?.event.id ?? '');
  const service = task && state?.get('service', task.serviceId);
  if (!draft || !state || !service || task.desiredState === TaskState.Remove) return draft;
  const scope = { swarm: record.swarm, state, service };
  const slot = slotsOf(scope).find(([newest]) => newest.id === task.id);
  const gap = slot && gapOf(scope, slot);
  const name = record.taskName(task);
  if (!gap) {
    const showsOnlyPlacement = slot !== undefined && draft.decidedBy !== undefined;
    const found =
      showsOnlyPlacement &&
      withNeeds(record, service, msg('containerRuns', name, record.nodeName(task.nodeId)), {
        ...draft,
        isWell: true,
      });
    return found && !found.isWell ? found : draft;
  }
  const isVague =
    gap.obstacle.kind === 'no node' &&
    gap.obstacle.outages.length > 0 &&
    mentions(draft.line, 'pendingOnAllNodes', 'pendingWithoutLeader');
  const line = isVague ? msg('sentence', gapClause(record, serviceCause(scope), gap)) : draft.line;
  const found = withMistake(
    record,
    withOrigins(record, { ...draft, line }, gapFacts(scope, gap)),
    service,
    name,
    gap,
  );
  return withNeeds(record, service, line, withSlotObstacles(record, scope, gap, found));
}
