// Decides whether the cause that a report names is true of a swarm at one moment.

import type { Cause, Outage } from '../../lab/observe/cause/cause.ts';
import { causeKeyOf } from '../../lab/observe/cause/outage-causes.ts';
import { outagesOf } from '../../lab/observe/cause/outages.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { equalData } from '../../simulation/model/equal.ts';

/** Whether everything that the sentence of a cause states in the present tense is true now. */
export function isCauseTrue(cause: Cause, current: Cause | undefined, swarm: Swarm): boolean {
  if (current === undefined || !equalData(factsOf(cause), factsOf(current))) return false;
  const nodes = swarm.state()?.list('node') ?? [];
  const present = [...outagesOf(swarm, nodes), ...outagesOf(swarm, nodes, /* isForNewTask */ true)];
  return outagesIn(cause).every(
    ({ state, machines, isOver }) =>
      isOver ||
      machines.every((name) => present.some((each) => each.state === state && each.machines.includes(name))),
  );
}

/** The kind of a cause, and the numbers in its sentence. */
function factsOf(cause: Cause): readonly unknown[] {
  const tasks = 'service' in cause ? cause : cause.stranded;
  const votes = 'service' in cause ? undefined : [cause.kind, cause.votes];
  return [causeKeyOf(cause), votes, tasks?.running, tasks?.wanted];
}

/** The unavailable machines that the sentence of a cause names. */
function outagesIn(cause: Cause): readonly Outage[] {
  if ('outages' in cause) return cause.outages;
  if (cause.kind === 'updating') return cause.lost?.outages ?? [];
  if (cause.kind === 'shortfall' && cause.obstacle.kind === 'no node') return cause.obstacle.outages;
  // The sentence names only the restart policy, which still applies when the machine is back.
  if (cause.kind === 'shortfall' && cause.obstacle.kind === 'not restarted') return [];
  const losses = [
    'loss' in cause ? cause.loss : undefined,
    'other' in cause ? cause.other?.loss : undefined,
    'stranded' in cause ? cause.stranded?.loss : undefined,
  ];
  return losses.flatMap((loss) => (loss?.kind === 'machine' ? loss.outages : []));
}
