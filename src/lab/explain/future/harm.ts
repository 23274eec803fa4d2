// The judge of a change. A test that passes does not make a change a fix, so reports, `lab explain` and the stack check
// all ask here what the change has done to the world, compared with the same run without it.

import { type DataUse, keyOf } from '../../observe/data/observer.ts';
import type { Standing } from './standing.ts';

/** What a run has left behind. */
export interface Aftermath {
  readonly data: readonly DataUse[];
  /** The services, once the swarm has had the time to settle. That can take minutes of simulation. */
  readonly services?: () => readonly Standing[];
  /** The places of the commands that have failed and of the waits that have timed out, and the updates without room. */
  readonly failures?: readonly string[];
  /** Set if the check that has failed without the change holds at its moment, and not in the settled swarm. */
  readonly hasPassingCheck?: boolean;
}

export type Harm =
  /** A task on `to` starts without the data that is on `from`. */
  | { readonly kind: 'data left'; readonly use: DataUse; readonly from: string; readonly to: string }
  /** `further copy`: a further replica starts without the data of the others. */
  | { readonly kind: 'further copy' | 'second writer'; readonly use: DataUse }
  | {
      readonly kind: 'missing tasks';
      readonly service: string;
      readonly missing: number;
      readonly of: number;
    }
  | { readonly kind: 'failed command' | 'passing check' };

/**
 * @param subject a service that the change is about. A change applies from the start of a test, so it can place that
 * service on another machine by chance. In a swarm that runs already, the task would then leave its data.
 */
export function harmOf(without: Aftermath, changed: Aftermath, subject?: string): readonly Harm[] {
  const harms: (Harm | false | undefined)[] = [
    ...changed.data.map((use) => {
      const before = without.data.find((each) => keyOf(each) === keyOf(use));
      return before && dataHarm(before, use, use.service === subject);
    }),
    ...(changed.services?.() ?? []).filter(mayLackTasks).map((after) => {
      const before = without
        .services?.()
        .find(({ service }) => service.spec.name === after.service.spec.name);
      return before && missingTasks(before, after);
    }),
    changed.failures?.some((place) => !without.failures?.includes(place)) && { kind: 'failed command' },
    changed.hasPassingCheck && { kind: 'passing check' },
  ];
  return harms.flatMap((harm) => harm || []);
}

/** False if a change does no harm, whatever the run without it has left behind. That run can then be saved. */
export function mayBeHarmful({ data, failures = [], hasPassingCheck = false, services }: Aftermath): boolean {
  return data.length + failures.length > 0 || hasPassingCheck || services?.().some(mayLackTasks) === true;
}

function dataHarm(before: DataUse, use: DataUse, isSubject: boolean): Harm | undefined {
  if (use.writers > Math.max(1, before.writers)) return { kind: 'second writer', use };
  if (use.copies > Math.max(1, before.copies, before.replicas)) return { kind: 'further copy', use };
  // Data that gets a volume ended with each container before.
  if (before.source === '' && use.source !== '') return undefined;
  // An anonymous volume that a restart has left behind is at least on the machine of the new task.
  const away = ({ moves }: DataUse): number => [...moves].filter(([from, to]) => from !== to).length;
  const movesMore = use.moves.size > before.moves.size || away(use) > away(before);
  // A task that was elsewhere without the change has met other faults, so its move says nothing about the change.
  const move = [...use.moves].find(
    ([from, to]) => movesMore && before.machines.has(from) && before.moves.get(from) !== to,
  );
  if (move !== undefined) return { kind: 'data left', use, from: move[0], to: move[1] };
  const [from] = [...before.machines].filter((machine) => !use.machines.has(machine));
  const [to] = [...use.machines].filter((machine) => !before.machines.has(machine));
  const hasMoved = isSubject && from !== undefined && to !== undefined;
  return hasMoved ? { kind: 'data left', use, from, to } : undefined;
}

/** A global service wants fewer tasks when a change takes a node from it, so only a comparison shows its loss. */
function mayLackTasks({ service, serving, wanted, unplaced, outlook }: Standing): boolean {
  if (service.jobStatus !== undefined || outlook === 'settling') return false;
  return service.spec.mode.kind === 'global' || serving < wanted || unplaced > 0;
}

function missingTasks(before: Standing, after: Standing): Harm | undefined {
  const { service, serving, containers, wanted, unplaced } = after;
  const due = service.spec.mode.kind === 'global' ? Math.max(wanted, before.serving) : wanted;
  // A start-first update whose new task fits nowhere causes no outage, but never ends.
  const missing = Math.max(due - serving, unplaced);
  // The number of containers changes from moment to moment in a crash loop.
  const hasFewer =
    before.outlook !== 'failing' && Math.max(containers, serving) < Math.min(before.containers, wanted);
  const isWorse = hasFewer || missing > Math.max(0, before.wanted - before.serving, before.unplaced);
  return isWorse ? { kind: 'missing tasks', service: service.spec.name, missing, of: due } : undefined;
}
