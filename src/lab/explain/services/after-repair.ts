// Repairs the faults in a copy of the world, to find a service's problems that they hide. For example, a restart policy
// applies only once the managers notice a lost task, and a drained node does not show while no manager runs.

import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { dueRepairs } from '../../../simulation/faults/repair.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import { isBlocked, serviceCause } from '../../observe/cause/cause-of.ts';
import { serviceFacts } from '../../observe/cause/facts.ts';
import { msg } from '../catalogue/message.ts';
import { causeText } from '../cause-text.ts';
import { type Draft, withDetails } from '../draft.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { futureOf, runAhead } from '../future/look-ahead.ts';
import { originsOf } from '../origins/fact-origins.ts';
import type { RunRecord } from '../record.ts';

/** Adds to the explanation of a failing service what would still block it after all faults are repaired. */
export function withObstacleAfterRepair(record: RunRecord, { id }: Service, draft: Draft): Draft {
  const present = shortfallIn(record.swarm, id)?.cause;
  const repairs = [...dueRepairs(record.world)];
  // The draft already names a permanent obstacle. `no node` is an exception, because the repair may bring a node back.
  const isKnown = present !== undefined && isBlocked(present) && present.obstacle.kind !== 'no node';
  // A reboot or the restart of an engine needs no repair, but hides an obstacle too.
  const hasFault = repairs.length > 0 || present?.loss?.kind === 'machine';
  if (!hasFault || isKnown) return draft;
  const world = repairs.length > 0 ? repairedCopy(record, repairs) : futureOf(record).world;
  const { scope, cause } = shortfallIn(SwarmView.of(world), id) ?? {};
  if (!scope || !cause || !isBlocked(cause)) return draft;
  // The explanation of a pending task already lists everything that each node lacks.
  if (present?.obstacle.kind === 'no node' && cause.obstacle.kind === 'no node') return draft;
  const { line, clause } = causeText(cause);
  if (JSON.stringify([draft.line, draft.details]).includes(JSON.stringify(clause))) return draft;
  // Keep only facts about settings. The others concern tasks and machines of the copy, which the record does not have.
  const settings = serviceFacts(scope, cause).filter(({ kind }) => kind === 'setting');
  const facts =
    cause.obstacle.kind === 'no node'
      ? settings
      : [{ kind: 'task spec', serviceId: id, spec: cause.tasks[0].spec } as const, ...settings];
  const latest = originsOf(record, facts)
    .filter(isUserCause)
    .toSorted((a, b) => b.at - a.at);
  const origins = [...draft.chain.filter(isUserCause).slice(0, 2), ...latest.slice(0, 1)];
  return withDetails({ ...draft, chain: chainOf(draft.chain, origins) }, [msg('evenAfterRepair', line)]);
}

function repairedCopy(record: RunRecord, repairs: readonly Fault[]): SwarmWorld {
  const world = record.world.fork();
  for (const fault of repairs) world.inject({ kind: 'fault', fault });
  runAhead(world);
  return world;
}

function shortfallIn(swarm: RunRecord['swarm'], serviceId: string) {
  const state = swarm.state();
  const service = state?.get('service', serviceId);
  const scope = state && service && { swarm, state, service };
  const cause = scope && serviceCause(scope);
  return cause?.kind === 'shortfall' ? { scope, cause } : undefined;
}
