// Rounds of faults as command lines. A round hits some machines, then repairs everything and waits until the
// services have converged.

import { type ClusterRequest, namesOf } from '../lab/cluster.ts';
import type { NodeRole } from '../model/state.ts';

/** The command line that injects each kind of fault. */
const commands = {
  crash: (machine: string) => `lab crash ${machine}`,
  restart: (machine: string) => `lab crash ${machine}; lab restart ${machine}`,
  cut: (machine: string) => `lab isolate ${machine}`,
  pause: (machine: string) => `lab pause ${machine}`,
  clock: (machine: string) => `lab clock ${machine} --offset 30s --percent 90`,
  drain: (machine: string) => `docker node update --availability drain ${machine}`,
} as const;

/**
 * A kind of fault that can be generated. `restart` is a crash with an immediate restart; `cut` isolates a
 * machine.
 */
export type FaultKind = keyof typeof commands;

export const faultKinds: readonly FaultKind[] = ['crash', 'restart', 'cut', 'pause', 'clock', 'drain'];

export interface PlannedFault {
  readonly kind: FaultKind;
  readonly machine: string;
  /** Seconds until the next fault, or until the repair. */
  readonly after: number;
}

/** The machines that faults can hit, and how many of them one round may hit. */
export interface Targets {
  readonly managers: readonly string[];
  readonly workers: readonly string[];
  readonly maxMachines: number;
  readonly maxManagers: number;
}

/** The most machines in one round, unless the user asks for more. */
export const defaultMaxMachines = 5;

/**
 * @param concurrent how many machines a round may hit, whatever their role. Default: a minority of the
 * machines, but at least one, and a minority of the managers, so that the swarm keeps its quorum. One or two
 * managers have no minority: they are hit only if there is no worker.
 */
export function targetsOf(cluster: ClusterRequest, concurrent?: number): Targets {
  const running = namesOf(cluster).filter(({ name }) => cluster.nodes?.[name]?.off !== true);
  const named = (role: NodeRole) => running.flatMap((each) => (each.role === role ? each.name : []));
  const [managers, workers] = [named('manager'), named('worker')];
  if (concurrent !== undefined)
    return { managers, workers, maxMachines: concurrent, maxManagers: concurrent };
  const managersOff = cluster.managers - managers.length;
  return {
    managers,
    workers,
    maxMachines: Math.max(1, Math.min(minorityOf(running.length), defaultMaxMachines)),
    maxManagers: Math.max(workers.length === 0 ? 1 : 0, minorityOf(cluster.managers) - managersOff),
  };
}

function minorityOf(count: number): number {
  return Math.floor((count - 1) / 2);
}

/**
 * Two lines for each round that has faults: one injects them, the other repairs them. A round hits a machine
 * at most once.
 * @param protectsDrains also waits for a stable leader after faults on a minority of the managers, if a drain
 * has to be made or undone later
 */
export function faultLines(
  cluster: ClusterRequest,
  rounds: readonly (readonly PlannedFault[])[],
  protectsDrains = false,
): readonly string[] {
  const { managers } = targetsOf(cluster);
  const lastDrain = rounds.findLastIndex((round) => round.some(({ kind }) => kind === 'drain'));
  return rounds.flatMap((round, i) => {
    if (round.length === 0) return [];
    // Drains come first: a docker command on a paused machine never ends.
    const drains = round.filter(({ kind }) => kind === 'drain');
    const injection = [...drains, ...round.filter(({ kind }) => kind !== 'drain')].flatMap(
      ({ kind, machine, after }) => [commands[kind](machine), ...(after === 0 ? [] : [`sleep ${after}`])],
    );
    const hit = round.filter(({ kind, machine }) => kind !== 'drain' && managers.includes(machine));
    const tolerated = protectsDrains && i <= lastDrain ? 0 : minorityOf(managers.length);
    return [injection.join('; '), repairLine(cluster, drains, hit.length > tolerated)];
  });
}

function repairLine(cluster: ClusterRequest, drains: readonly PlannedFault[], awaitsLeader: boolean): string {
  const drained = drains.map(({ machine }) => machine);
  const availability = (machine: string) => cluster.nodes?.[machine]?.availability ?? 'active';
  return [
    'lab repair',
    // Managers that return with a higher term first depose the old leader, and docker commands fail until the
    // next election.
    ...(awaitsLeader ? ['sleep 5', 'lab wait leader'] : []),
    // The manager that runs this line may have been off.
    ...(drained.length > 0 ? ["lab wait until 'docker node ls'"] : []),
    ...drained.map((machine) => `docker node update --availability ${availability(machine)} ${machine}`),
    'lab wait converged',
  ].join('; ');
}
