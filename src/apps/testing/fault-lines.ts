// Turns rounds of faults into the command lines of a plan. A round is a group of faults and their repair. The
// target machines are chosen before the run, from the initial layout of the swarm.

import type { ScheduledFault } from '../../lab/session/faults/schedule.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { initialLayout, type Layout } from '../../lab/setup/layout.ts';
import { injectionLine } from '../../simulation/faults/inject.ts';
import { faultKindRecords } from '../../simulation/faults/kinds.ts';
import { second } from '../../simulation/model/duration.ts';
import type { FaultOptions } from '../../tools/search/fault-options.ts';
import { maxFaultsOf, minorityOf, RoundTargets } from '../../tools/search/fault-targets.ts';
import { type Round, timingOf } from '../../tools/search/random/rounds.ts';

/**
 * Two lines for each round: one injects its faults and waits, the other repairs everything and waits until the
 * services have converged.
 */
export function faultLines(
  cluster: ClusterRequest,
  rounds: readonly Round[],
  options: FaultOptions,
): readonly string[] {
  const layout = initialLayout(cluster);
  const machines = layout.machines.map(({ name }) => name);
  const managers = layout.machines.flatMap(({ name, role }) => (role === 'manager' ? name : []));
  const planned = rounds
    .map((round) => planRound(round, layout, options))
    .filter(({ faults }) => faults.length > 0);
  const lastDrain = planned.findLastIndex(({ faults }) => faults.some(isDrain));
  return planned.flatMap(({ faults, hold }, i) => {
    const injection = faults.flatMap((fault, j) => [
      ...sleep(fault.start - (faults[j - 1]?.start ?? fault.start)),
      injectionLine(fault, machines),
    ]);
    const hitMachines = faults.flatMap((fault) => (isDrain(fault) ? [] : fault.targets));
    // Wait for a leader after the repair if more than a minority of the managers were hit. Up to the last
    // round with a drain, wait if any manager was hit, because `docker node update` needs a stable leader.
    const toleratedManagers = i <= lastDrain ? 0 : minorityOf(managers.length);
    const awaitsLeader = hitMachines.filter((name) => managers.includes(name)).length > toleratedManagers;
    const drained = faults.filter(isDrain).flatMap(({ targets }) => targets);
    const restarting = faults.flatMap(({ kind, targets }) => (faultKindRecords[kind].isAway ? targets : []));
    return [
      [...injection, ...(hold === 'outlast' ? ['lab faults outlast'] : sleep(hold))].join('; '),
      repairLine(cluster, drained, restarting, awaitsLeader),
    ];
  });
}

interface PlannedRound {
  readonly faults: readonly ScheduledFault[];
  /** Microseconds from the last fault to the repair. `outlast` is longer than every property's limit. */
  readonly hold: number | 'outlast';
}

function planRound(round: Round, layout: Layout, options: FaultOptions): PlannedRound {
  const all = round.picks.slice(0, maxFaultsOf(layout.machines.length, options));
  // Drains come first: a docker command on a paused machine never ends.
  const picks = [...all.filter(isDrain), ...all.filter((pick) => !isDrain(pick))];
  const { starts, hold } = timingOf({ ...round, picks }, options);
  const roundTargets = new RoundTargets(options);
  const faults = picks.flatMap((pick, i) => {
    const targets = roundTargets.pick(pick, layout, new Set());
    // A fault on the links between the targets and the other machines becomes a `cut` if all are targets.
    const lacksLinks =
      targets.length === layout.machines.length && faultKindRecords[pick.kind].links !== undefined;
    return targets.length === 0
      ? []
      : { kind: lacksLinks ? 'cut' : pick.kind, targets, start: starts[i] ?? 0 };
  });
  return { faults, hold };
}

function isDrain({ kind }: Pick<ScheduledFault, 'kind'>): boolean {
  return kind === 'drain';
}

function sleep(time: number): readonly string[] {
  return time === 0 ? [] : [`sleep ${time / second}`];
}

/** The user's properties judge the recovery, so the timeout of a generated wait fails nothing. */
function repairLine(
  cluster: ClusterRequest,
  drained: readonly string[],
  restarting: readonly string[],
  awaitsLeader: boolean,
): string {
  const availability = (machine: string) => cluster.nodes?.[machine]?.availability ?? 'active';
  return [
    'lab repair',
    ...restarting.map((machine) => `lab wait until 'docker --context ${machine} version' || true`),
    // Managers that return with a higher term first depose the old leader, and docker commands fail until the
    // next election.
    ...(awaitsLeader ? ['sleep 5', 'lab wait leader || true'] : []),
    // The manager that runs this line may have been off.
    ...(drained.length > 0 ? ["lab wait until 'docker node ls' || true"] : []),
    ...drained.map((machine) => `docker node update --availability ${availability(machine)} ${machine}`),
    'lab wait converged || true',
  ].join('; ');
}
