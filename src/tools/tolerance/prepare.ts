// Prepares a tolerance search, which finds out how many machines can fail before a property breaks. Reads the
// user's file, runs it without faults for each seed (the "baseline"), and plans what to try.

import { asUsageError, inFile } from '../../lab/base/failure.ts';
import type { CustomProperty } from '../../lab/properties/stated-property.ts';
import { seedFormat } from '../../lab/session/seed-format.ts';
import { leadersOf } from '../../lab/setup/layout.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import { kindOf } from '../../simulation/faults/kinds.ts';
import type { Change } from '../diagnosis/user-test.ts';
import { openSource, readSource, type Source, type SourceSpec } from '../project/source.ts';
import type { WorkloadFiles } from '../run/workload-files.ts';
import { caseOfSteps } from '../search/case.ts';
import { countAllSets, countRuns, type SeedPlan } from '../search/cases/named-sets.ts';
import { nearMissSeedsBeside } from '../search/near-misses.ts';
import { outcomeOf } from '../sweep/outcome.ts';
import type { Baseline } from './baseline.ts';
import { defaultsOfProject, defaultsOfWorkload } from './default-properties.ts';
import { withWorstPlacements } from './further-seeds.ts';
import { failureIn, type SearchPlan, workloadProperty } from './plan.ts';
import { planNotes } from './plan-notes.ts';
import { propertyPlan, type SeedBaseline } from './property-plan.ts';
import type { ToleranceFault } from './result.ts';
import { Runner, type SearchSpec } from './runs.ts';
import { hasUnlabelled, machinesOf, type Scope, scopeOf, sparedInGroups } from './scope.ts';
import {
  checkProperties,
  defaultSeeds,
  requireFewRuns,
  type SearchOptions,
  toleranceFaultOf,
} from './search-options.ts';

export interface PreparedSearch {
  readonly plan: SearchPlan;
  readonly spec: SearchSpec;
  readonly files: WorkloadFiles;
  readonly runner: Runner;
  /** Whether machines also fail at chosen moments while the workload runs, after `lab faults begin`. */
  readonly hasMoments: boolean;
  readonly options: SearchOptions;
  /** Plans the same search for a changed test, with sets of up to `upTo` failures. */
  planWith(change: Change, upTo: number): Promise<Pick<PreparedSearch, 'plan' | 'runner'>>;
}

/**
 * @param file absent for the services of `options.swarm`
 * @param watchdog ends the process if a scenario computes without end
 * @throws ScenarioFailure for a file or an option with which the search would test nothing, or take too long
 */
export async function prepareSearch(
  file: string | undefined,
  options: SearchOptions,
  watchdog = false,
): Promise<PreparedSearch> {
  const name = file ?? options.swarm ?? '';
  try {
    const { spec, files } = readSource(file, options);
    const source = openSource(spec, files, watchdog);
    const { plan, added, ...search } = await planSearch(source, spec, options);
    return {
      plan: { ...plan, name, ...(file !== undefined && { file }) },
      spec: { ...spec, added, ...scopeMember(options) },
      files,
      ...search,
    };
  } catch (error) {
    throw inFile(name, error);
  }
}

/**
 * @param spec empty for a scenario object
 * @param custom properties in TypeScript, with which the search can run only in this process
 */
export async function planSearch(
  source: Source,
  spec: Partial<SourceSpec>,
  options: SearchOptions,
  custom: readonly CustomProperty[] = [],
): Promise<Omit<PreparedSearch, 'spec' | 'files'> & { readonly added: readonly string[] }> {
  const fault = asUsageError(() => toleranceFaultOf(options.fault ?? 'crash'));
  const test = await openTest(source, spec, { ...options, fault }, custom);
  const { runner, seeds, isRecording, first, added, hasDefaultProperties } = test;

  // Refuse a search that is too large before the other seeds are run.
  const inTurn = options.inTurn ? turnsOf(fault, first) : undefined;
  const setCount = countAllSets(scopeOf([first], options, inTurn));
  requireFewRuns(setCount * seeds.length, options, /* hasMoments */ false);
  const baselines: SeedBaseline[] = [];
  for (const seed of seeds) baselines.push({ ...(await runner.baseline(seed)), seed });
  const scope = scopeOf(baselines, options, inTurn);

  // The window is the part of the workload after `lab faults begin`.
  const hasWindow = baselines.some(({ moments }) => moments !== undefined);
  const hasMoments = hasWindow && inTurn === undefined;
  const ownTexts = test.isChosen ? custom.map(({ text }) => text) : baselines.flatMap(ownProperties);
  const judged = [...new Set([...added, ...ownTexts, ...(hasMoments ? [workloadProperty] : [])])];
  const needsLeader = await needsItsLeader(runner, seeds[0] ?? '1', judged);
  const seedPlanOf = seedPlanner(scope, options, needsLeader === undefined);

  const { by, momentSeeds = 1 } = options;
  const { deployments } = source;
  // The properties that `swarmlab run` states by itself, so that a replay command need not list them.
  const implied = deployments ? defaultsOfProject(deployments, 'crash') : [];
  const staysUp = sparedInGroups(first.settled.layout, options);
  const decisions = { fault, hasDefaultProperties, isRecording, hasWindow, judged, needsLeader };
  const plan: SearchPlan = {
    name: '',
    fault,
    ...(by !== undefined && { by }),
    ...(staysUp.length > 0 && { staysUp }),
    ...(hasUnlabelled(first.settled.layout, options) && { hasUnlabelled: true }),
    ...scope,
    hasDefaultProperties,
    ...(deployments && { guesses: deployments.guesses(), addresses: deployments.addresses() }),
    seeds: baselines.map((each, i) => seedPlanOf(each.seed, each, hasMoments && i < momentSeeds)),
    seedFormat,
    closerSeeds: isRecording ? [] : nearMissSeedsBeside(seeds),
    properties: judged.map((text) =>
      propertyPlan(text, { ...scope, fault, spec, baselines, added, implied }),
    ),
    notes: planNotes(first, decisions, options),
  };
  requireFewRuns(countRuns(plan), options, hasMoments);

  // Look for no worse placements in a real swarm, because the seed does not decide where its tasks run.
  const isRealSwarm = spec.project?.stacks.length === 0;
  return {
    plan: isRealSwarm ? plan : await withWorstPlacements(plan, runner, seedPlanOf),
    added,
    runner,
    hasMoments,
    options,
    planWith: (change, upTo) => {
      const changed: Source = { ...source, subject: (properties) => change(source.subject(properties)) };
      return planSearch(changed, spec, { ...options, upTo }, custom);
    },
  };
}

/** The user's file with the properties to judge, after one run without faults. */
interface OpenTest {
  readonly runner: Runner;
  readonly seeds: readonly string[];
  /** The file has its own seed. */
  readonly isRecording: boolean;
  /** The run without faults of the first seed. */
  readonly first: Baseline;
  /** The user has chosen properties, so those of the file are not judged. */
  readonly isChosen: boolean;
  /** The properties that the search states besides the file's own. */
  readonly added: readonly string[];
  readonly hasDefaultProperties: boolean;
}

async function openTest(
  source: Source,
  spec: Partial<SourceSpec>,
  options: SearchOptions & { readonly fault: ToleranceFault },
  custom: readonly CustomProperty[],
): Promise<OpenTest> {
  const requested = [...new Set(options.properties)];
  checkProperties(requested, custom);
  const isChosen = requested.length + custom.length > 0;
  const { deployments } = source;
  let added = !isChosen && deployments ? defaultsOfProject(deployments, options.fault) : requested;
  let runner = new Runner({ ...source.subject([...added, ...custom]), ...scopeMember(options) });

  const ownSeed = runner.subject.workload.seed;
  const isRecording = ownSeed !== undefined || spec.workload?.kind === 'session';
  const seeds = isRecording ? [ownSeed ?? '1'] : [...new Set(options.seeds?.map(String) ?? defaultSeeds)];
  const first = await runner.baseline(seeds[0] ?? '1');

  // Only a run shows whether a script states any property, and which services it deploys.
  if (!isChosen && added.length === 0 && ownProperties(first).length === 0) {
    added = defaultsOfWorkload(first.checked.run.session, options.fault);
    runner = new Runner({ ...source.subject(added), ...scopeMember(options) });
  }
  const hasDefaultProperties = added.length > requested.length;
  return { runner, seeds, isRecording, first, isChosen, added, hasDefaultProperties };
}

function scopeMember({ by, spare }: SearchOptions): Pick<SearchSpec, 'scope'> {
  return by === undefined ? {} : { scope: { by, ...(spare && { spare }) } };
}

/** When machines fail in turn, a fault that needs a repair lasts longer than the limit of every property. */
function turnsOf(fault: ToleranceFault, { checked }: Baseline): Scope['inTurn'] {
  return lasts(kindOf(fault)) ? { duration: checked.run.session.faults.outlastingTime } : {};
}

type SeedPlanner = (seed: string, baseline: Baseline, triesMoments?: boolean) => SeedPlan;

function seedPlanner(scope: Scope, options: SearchOptions, variesLeader: boolean): SeedPlanner {
  return (seed, { first, settled, moments }, triesMoments = false) => ({
    seed,
    start: first.start,
    machines: machinesOf(scope, first.layout, options),
    ...(moments !== undefined && triesMoments && { moments }),
    settled: {
      machines: machinesOf(scope, settled.layout, options),
      leaders: variesLeader ? leadersOf(settled.layout) : [],
      isAfterWindow: moments !== undefined,
    },
  });
}

/** The first property that holds without faults, but not if another manager takes over. */
async function needsItsLeader(
  runner: Runner,
  seed: string,
  texts: readonly string[],
): Promise<string | undefined> {
  const { settled, outcome } = await runner.baseline(seed);
  const [, other] = leadersOf(settled.layout);
  if (other === undefined) return undefined;
  const changed = outcomeOf(seed, await runner.check(caseOfSteps(seed, [`lead ${other}`])));
  return texts.find(
    (text) => failureIn(changed, text) !== undefined && failureIn(outcome, text) === undefined,
  );
}

/** The file's properties, except `sometimes` properties and those that held and ended before any fault. */
function ownProperties({ checked, outcome, first: { ended } }: Baseline): readonly string[] {
  return checked.run.session.properties.results
    .filter((each) => each.operator !== 'sometimes')
    .filter((each) => !ended.includes(each) || failureIn(outcome, each.text) !== undefined)
    .map(({ text }) => text);
}
