// The baseline run of a campaign: its workload with seed 1 and without faults. If the workload fails even
// then, the campaign does not start, because it would test nothing.

import { asUsageError, ScenarioFailure } from '../../lab/base/failure.ts';
import { verdictText } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { emptySchedule } from '../../lab/session/faults/schedule.ts';
import { type Layout, layoutOf, zonesOf } from '../../lab/setup/layout.ts';
import { checkTest, type TestDefinition } from '../run/check-test.ts';
import { failedCommandText, firstUnexplained } from '../run/failed-commands.ts';
import type { FaultOptions } from '../search/fault-options.ts';
import { checkTargets } from '../search/fault-targets.ts';
import { machineClasses } from '../search/machine-classes.ts';
import type { Windows } from '../search/plan.ts';
import { kindsOf } from '../search/random/rounds.ts';
import { windowOf } from '../search/random/run.ts';
import type { Inventory } from './gaps.ts';

export interface Baseline {
  /** The given properties, or the default property if none was given and the workload states none. */
  readonly properties: readonly string[];
  readonly inventory: Inventory;
  /** The time window for faults in seed 1, if that run has passed. */
  readonly windows: Windows;
}

/** @throws ScenarioFailure if the workload fails, or the fault options do not fit its swarm */
export async function runBaseline(
  { workload, properties: added = [], invariants = false }: TestDefinition,
  { properties, faults }: { readonly properties: readonly string[]; readonly faults: FaultOptions },
): Promise<Baseline> {
  const test = { workload, seed: '1', faults: fromSchedule(emptySchedule) };
  const options = { sharesSometimes: true, needsProperty: properties.length === 0 };
  const judged = await checkTest({ ...test, properties: added }, { ...options, invariants });
  const window = windowOf(judged);
  // A failure of an added property or invariant is a finding, and may have ended the workload before its own error.
  const isConclusive = judged.broken === undefined || (added.length === 0 && !invariants);
  const checked = isConclusive ? judged : await checkTest(test, options);
  const { run, broken } = checked;
  const { session, failure, location, error } = run;
  if (error instanceof ScenarioFailure) throw error;
  // A property or assertion that is violated even without faults is a finding. Anything else is an error in the file.
  const fixFirst = (what: string): ScenarioFailure =>
    new ScenarioFailure(`${location ?? 'it'} fails even without faults, so fix that first: ${what}`);
  const isRefused = !session.properties.hasFailed && session.checks.failed[0]?.kind === 'refusal';
  if (broken?.verdict === 'not tested')
    throw new ScenarioFailure(
      `it fails even without faults, so fix that first: ${isRefused ? broken.found : verdictText(broken)}`,
    );
  if (failure !== undefined && session.checks.failed.length === 0)
    throw fixFirst([failure.message, ...(failure.advice ?? [])].join('\n'));
  const command = await firstUnexplained(test, checked);
  if (command !== undefined) throw new ScenarioFailure(failedCommandText(command));
  const layout = layoutOf(session.swarm);
  // Check the fault targets only after a complete run. A stopped run may lack some machines and labels.
  if (failure === undefined && !run.wasCutShort) asUsageError(() => checkTargets(layout, faults));
  return {
    properties: properties.length > 0 ? properties : run.addedProperties,
    windows: new Map(window && [[test.seed, window]]),
    inventory: {
      ...inventoryOf(layout, faults.by),
      classes: machineClasses(session.swarm),
      kinds: [...new Set(kindsOf(faults))],
    },
  };
}

function inventoryOf({ machines, domains }: Layout, by: string | undefined): Inventory {
  const names = (some: Layout['machines']): readonly string[] => some.map(({ name }) => name);
  return {
    machines: names(machines),
    managers: names(machines.filter(({ role }) => role === 'manager')),
    domains: zonesOf({ machines, domains: by === undefined ? domains : [by] }),
  };
}
