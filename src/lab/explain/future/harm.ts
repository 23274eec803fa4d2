// Decides whether a proposed change does harm, such as losing data or tasks, by comparing a run that has the change
// with the same run without it. Reports, `lab explain` and the stack check all use this, because a change can make a
// test pass and still do harm.

import { equalData } from '../../../simulation/model/equal.ts';
import { rowOfImage } from '../../../simulation/model/images/known-images.ts';
import { eligibleNodesOf } from '../../observe/converged.ts';
import { type DataUse, keyOf } from '../../observe/data/observer.ts';
import type { LossTrial } from './machine-loss.ts';
import type { Standing } from './standing.ts';

/** The state at the end of a run, as far as it can show harm. */
export interface Aftermath {
  readonly data: readonly DataUse[];
  /** The services, once the swarm has had the time to settle. That can take minutes of simulation. */
  readonly services?: () => readonly Standing[];
  /** Simulates the loss of a machine after the run. Each machine costs a copy of the world. */
  readonly lossTrial?: () => LossTrial | undefined;
  /** The locations of failed commands and timed-out waits, and the updates whose new task fits on no node. */
  readonly failures?: readonly string[];
  /** Set if the check that failed without the change now passes, but fails again once the swarm has settled. */
  readonly passesOnlyBriefly?: boolean;
}

export type Harm =
  /**
   * A task on `to` starts without the data that is on `from`. `data at risk`: it would, after the loss of `from`.
   * `data by chance`: it would with other timing.
   */
  | {
      readonly kind: 'data left' | 'data at risk' | 'data by chance';
      readonly use: DataUse;
      readonly from: string;
      readonly to: string;
    }
  /** `further copy`: a further replica starts without the data of the others. */
  | { readonly kind: 'further copy' | 'second writer'; readonly use: DataUse }
  | { readonly kind: 'further database'; readonly service: string }
  | {
      readonly kind: 'missing tasks';
      readonly service: string;
      readonly missing: number;
      readonly of: number;
    }
  | { readonly kind: 'failed command' | 'passing check' };

/**
 * Compares the runs with and without a change. A change applies from the start of a test, so by chance it can place a
 * service on another machine, which has other faults. Moves from such a machine count as harm only if `report` is set.
 * @param report set for the run that a failure report describes. Its service must also stay on the same machine,
 * because in a running swarm a task that moves would leave its data behind.
 */
export function harmOf(
  without: Aftermath,
  changed: Aftermath,
  report?: { readonly service: string | undefined },
): readonly Harm[] {
  const compared = (changed.services?.() ?? []).filter((each) => mayLackTasks(each) || databasesOf(each) > 1);
  const harms: (Harm | false | undefined)[] = [
    ...changed.data.map((use) => {
      const before = without.data.find((each) => keyOf(each) === keyOf(use));
      return before && (dataHarm(before, use, report) ?? newRisk(without, before, changed, use));
    }),
    ...compared.map((after) => {
      const { name } = after.service.spec;
      const before = without.services?.().find(({ service }) => service.spec.name === name);
      if (before !== undefined && databasesOf(after) > Math.max(1, databasesOf(before)))
        return { kind: 'further database', service: name } as const;
      return before && mayLackTasks(after) && missingTasks(before, after);
    }),
    changed.failures?.some((place) => !without.failures?.includes(place)) && { kind: 'failed command' },
    changed.passesOnlyBriefly && { kind: 'passing check' },
  ];
  return harms.flatMap((harm) => harm || []);
}

/**
 * The harm that a change of a running swarm may do with other timing. If it replaces the only task of a service with
 * data, the new task may go to any eligible machine, and one copy of the world shows only one of them.
 */
export function harmByChance(before: Standing, after: Standing, uses: readonly DataUse[]): readonly Harm[] {
  const { state, service } = after;
  if (equalData(before.service.spec.task, service.spec.task)) return [];
  const allowed = eligibleNodesOf(state, service).flatMap(({ description, spec }) =>
    spec.availability === 'active' ? (description?.hostname ?? []) : [],
  );
  return uses.flatMap((use) => {
    const [from = ''] = use.machines;
    const to = allowed.find((machine) => machine !== from);
    const isLocal = use.service === service.spec.name && use.isEssential && use.source !== '';
    return isLocal && use.replicas === 1 && allowed.includes(from) && to !== undefined
      ? { kind: 'data by chance', use, from, to }
      : [];
  });
}

/** False if a change is harmless in any case. The caller can then skip the comparison run without the change. */
export function mayBeHarmful({
  data,
  failures = [],
  passesOnlyBriefly = false,
  services,
}: Aftermath): boolean {
  if (data.length + failures.length > 0 || passesOnlyBriefly) return true;
  return services?.().some((each) => mayLackTasks(each) || databasesOf(each) > 1) === true;
}

/** For each service, the machine to pin it to so that no harm remains. Empty if pins cannot avert all of the harm. */
export function pinsAgainst(harms: readonly Harm[]): ReadonlyMap<string, string> {
  const pins = harms.flatMap((harm) =>
    'from' in harm && harm.use.replicas === 1 && harm.use.source !== ''
      ? [[harm.use.service, harm.from] as const]
      : [],
  );
  return new Map(pins.length === harms.length ? pins : []);
}

/** Counts the replicas of a single-writer server without peers, each of which is a separate database. Otherwise 0. */
function databasesOf({ service: { spec }, wanted, lostHosts }: Standing): number {
  const { image, command, args, env } = spec.task.container;
  const { writer, isProxy, statelessWith, followerWith, clusteredWith } = rowOfImage(image);
  const options = [...command, ...args, ...env].join(' ');
  const mayScale = [statelessWith, followerWith, clusteredWith].some((each) => each?.test(options));
  if (writer !== 'single' || isProxy || mayScale) return 0;
  return 'replicas' in spec.mode ? spec.mode.replicas : wanted + lostHosts.length;
}

/**
 * Reports a change after which the loss of a machine would start a task without its data. The risk is not new if, without
 * the change, Swarm has moved the service or would place it elsewhere, even if that task is too broken to start.
 */
function newRisk(without: Aftermath, before: DataUse, changed: Aftermath, use: DataUse): Harm | undefined {
  const staysPut = before.source === '' || use.replicas === Number.POSITIVE_INFINITY;
  if (staysPut || !use.isEssential || before.machines.size === 0 || before.moves.size > 0) return undefined;
  const trial = without.lossTrial?.();
  const earlier = [...before.machines].flatMap((lost) => trial?.(before, lost) ?? []);
  if (trial === undefined || earlier.some(({ hasLeader }) => hasLeader)) return undefined;
  for (const lost of use.machines) {
    const { to = '', starts, hasLeader } = changed.lossTrial?.()?.(use, lost) ?? {};
    // With several managers, each crash moves the task. A task on the only manager moves by chance, when that manager
    // returns, so this risk is reported only if the run without the change did not have it.
    if (starts && (hasLeader || earlier.length === 0))
      return { kind: 'data at risk', use, from: homeOf(before, lost), to };
  }
  return undefined;
}

/** The machine that has the data without the change: `preferred` if possible, but the first one for a single replica. */
function homeOf({ machines, replicas }: DataUse, preferred: string): string {
  return replicas !== 1 && machines.has(preferred) ? preferred : ([...machines][0] ?? preferred);
}

function dataHarm(before: DataUse, use: DataUse, report: Parameters<typeof harmOf>[2]): Harm | undefined {
  // A volume that the service has shared with another service may still gain a second writer of its own.
  if (use.writers > Math.max(1, before.writers) || use.ownWriters > Math.max(1, before.ownWriters))
    return { kind: 'second writer', use };
  if (use.copies > Math.max(1, before.copies, before.replicas)) return { kind: 'further copy', use };
  // Moving data into a volume does no harm, because without the volume each new container lost that data.
  if (before.source === '' && use.source !== '') return undefined;
  // A move to another machine is worse than a restart on the same machine, which still has the old anonymous volume.
  const crossMachineMoves = ({ moves }: DataUse): number =>
    [...moves].filter(([from, to]) => from !== to).length;
  const movesMore = use.moves.size > before.moves.size || crossMachineMoves(use) > crossMachineMoves(before);
  const move = [...use.moves].find(
    ([from, to]) => movesMore && (report || before.machines.has(from)) && before.moves.get(from) !== to,
  );
  if (move !== undefined) return { kind: 'data left', use, from: homeOf(before, move[0]), to: move[1] };
  const [from] = [...before.machines].filter((machine) => !use.machines.has(machine));
  const [to] = [...use.machines].filter((machine) => !before.machines.has(machine));
  const hasMoved = report?.service === use.service && from !== undefined && to !== undefined;
  return hasMoved ? { kind: 'data left', use, from: homeOf(before, from), to } : undefined;
}

/** True for any settled global service: it wants fewer tasks when it loses a node, so only a comparison shows that. */
function mayLackTasks({ service, serving, wanted, unplaced, outlook }: Standing): boolean {
  if (service.jobStatus !== undefined || outlook === 'settling') return false;
  return service.spec.mode.kind === 'global' || serving < wanted || unplaced > 0;
}

function missingTasks(before: Standing, after: Standing): Harm | undefined {
  const { service, serving, containers, wanted, unplaced } = after;
  const due = service.spec.mode.kind === 'global' ? Math.max(wanted, before.serving) : wanted;
  // A start-first update whose new task fits nowhere causes no outage, but never ends.
  const missing = Math.max(due - serving, unplaced);
  // Skip this comparison in a crash loop, where the number of containers keeps changing.
  const hasFewer =
    before.outlook !== 'failing' && Math.max(containers, serving) < Math.min(before.containers, wanted);
  // If lost tasks are never replaced, adding a replica only delays the outage.
  const onlyDelaysOutage = wanted > before.wanted && missing > 0 && after.looping === 0;
  const isWorse =
    hasFewer || onlyDelaysOutage || missing > Math.max(0, before.wanted - before.serving, before.unplaced);
  return isWorse ? { kind: 'missing tasks', service: service.spec.name, missing, of: due } : undefined;
}
