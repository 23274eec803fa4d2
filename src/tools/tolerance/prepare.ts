// Prepares a search: reads the user's file, runs it without faults, and plans what to try.

import { asUsageError, inFile, ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { compareNames } from '../../lab/base/name-order.ts';
import { invalidChoice, type Seed } from '../../lab/base/validate.ts';
import { listOf } from '../../lab/base/wording.ts';
import { checkProperty, parseProperty } from '../../lab/properties/conditions/parse.ts';
import type { CustomProperty } from '../../lab/properties/properties.ts';
import { scheduleText } from '../../lab/session/faults/schedule.ts';
import { type Layout, leadersOf } from '../../lab/setup/layout.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import { type FaultName, isFaultName, kindOf } from '../../simulation/faults/kinds.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { allowedMachines, checkTargets } from '../campaign/fault-targets.ts';
import type { StackOptions } from '../project/load/files.ts';
import { quorumProperty } from '../project/properties.ts';
import { openSource, optionsOf, readSource, type Source, type SourceSpec } from '../project/source.ts';
import { earlyAssertionsHint, hasEarlyAssertions } from '../run/early-assertions.ts';
import type { WorkloadFiles } from '../run/workload-files.ts';
import { candidatesAmong } from '../sweep/failure-sets.ts';
import { outcomeOf } from '../sweep/outcome.ts';
import type { Baseline } from './baseline.ts';
import { looks } from './closer-look.ts';
import { defaultsOfProject, defaultsOfWorkload, keepsContainers } from './default-properties.ts';
import {
  countAllSets,
  countRuns,
  failureIn,
  type PropertyPlan,
  type SearchPlan,
  type SeedPlan,
  workloadProperty,
} from './plan.ts';
import { type ToleranceFault, toleranceFaults } from './result.ts';
import { Runner, type SearchSpec } from './runs.ts';
import { withWorstPlacements } from './search.ts';

export interface SearchOptions extends StackOptions {
  /** Default: the file's own; without those, the quorum and one running task of each service. */
  readonly properties?: readonly string[] | undefined;
  /** The size of the largest sets. Default: 3. */
  readonly upTo?: number | undefined;
  /** A label, such as `zone`: all machines with one of its values fail together. */
  readonly by?: string | undefined;
  /** The machines that never fail: names, `managers`, `workers`, or labels as `KEY=VALUE`. */
  readonly spare?: readonly string[] | undefined;
  /** Default: `crash`. */
  readonly fault?: FaultName | undefined;
  /** The members of a set fail one after the other, in every order. Default: false. */
  readonly inTurn?: boolean | undefined;
  /** Each set is tried with each of them. Default: 1 to 5. */
  readonly seeds?: readonly Seed[] | undefined;
  /** With how many of the seeds the moments after `lab faults begin` are tried. Default: 1. */
  readonly momentSeeds?: number | undefined;
  /** A search that may need more runs is refused. Default: 10,000. */
  readonly maxRuns?: number | undefined;
}

export const defaultUpTo = 3;
const defaultSeeds = ['1', '2', '3', '4', '5'];
const defaultMaxRuns = 10_000;
const closerSeeds = Math.max(...looks.map(({ seeds }) => seeds));

export interface PreparedSearch {
  readonly plan: SearchPlan;
  readonly spec: SearchSpec;
  readonly files: WorkloadFiles;
  readonly runner: Runner;
  /** Whether the workload goes on after faults have begun. */
  readonly hasMoments: boolean;
}

/**
 * @param file absent for the services of `options.swarm`
 * @param watchdog as in `workloadOf`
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
      spec: { ...spec, added },
      files,
      ...search,
    };
  } catch (error) {
    throw inFile(name, error);
  }
}

/** @throws UsageError for a property that is malformed, or that no failure can break */
function checkProperties(lines: readonly string[], custom: readonly CustomProperty[]): void {
  for (const text of lines) asUsageError(() => checkProperty('--property', text));
  const unbreakable = [...lines.map((text) => parseProperty(text)), ...custom].find(
    ({ operator }) => operator === 'sometimes',
  );
  if (unbreakable !== undefined)
    throw new UsageError(
      `no failure can break ${JSON.stringify(unbreakable.text)}: remove "sometimes", or use swarmlab campaign`,
    );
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
  const { by, momentSeeds = 1 } = options;
  const fault = asUsageError(() => toleranceFaultOf(options.fault ?? 'crash'));
  const given = [...new Set(options.properties)];
  checkProperties(given, custom);
  const isChosen = given.length + custom.length > 0;
  const { deployments } = source;
  const stated = !isChosen && deployments ? await defaultsOfProject(deployments, fault) : given;
  let runner = new Runner(source.subject([...stated, ...custom]));
  const wanted = [...new Set(options.seeds?.map(String) ?? defaultSeeds)];
  const isRecording = runner.subject.workload.seed !== undefined || spec.workload?.kind === 'session';
  const seeds = isRecording ? [runner.subject.workload.seed ?? '1'] : wanted;
  const first = await runner.baseline(seeds[0] ?? '1');
  const hasNone = !isChosen && stated.length === 0 && ownProperties(first).length === 0;
  const added = hasNone ? defaultsOfWorkload(first.checked.run.session, fault) : stated;
  const hasDefaultProperties = added.length > given.length;
  const implied = deployments === undefined ? [] : await defaultsOfProject(deployments, 'crash');
  if (hasNone) runner = new Runner(source.subject(added));
  const duration = first.checked.run.session.faults.outlastingTime;
  const inTurn = options.inTurn === true && { inTurn: lasts(kindOf(fault)) ? { duration } : {} };
  const scopeOf = (runs: readonly Baseline[]): Pick<SearchPlan, 'candidates' | 'upTo' | 'inTurn'> => {
    const layouts = runs.flatMap((each) => (inTurn ? [each.settled] : [each.first, each.settled]));
    const candidates = [
      ...new Set(layouts.flatMap(({ layout }) => [...candidatesIn(layout, options).keys()])),
    ];
    if (candidates.length === 0)
      throw new ScenarioFailure('no machine that could fail is running at its end');
    return {
      candidates: candidates.sort(compareNames),
      upTo: Math.min(options.upTo ?? defaultUpTo, candidates.length),
      ...inTurn,
    };
  };
  requireFewRuns(countAllSets(scopeOf([first])) * seeds.length, options, false);
  const baselines: (Baseline & { readonly seed: string })[] = [];
  for (const seed of seeds) baselines.push({ ...(await runner.baseline(seed)), seed });
  const scope = scopeOf(baselines);
  const own = isChosen ? custom.map(({ text }) => text) : baselines.flatMap(ownProperties);
  const hasWindow = baselines.some(({ moments }) => moments !== undefined);
  const hasMoments = hasWindow && !inTurn;
  const judged = [...new Set([...added, ...own, ...(hasMoments ? [workloadProperty] : [])])];
  const pinned = await needsItsLeader(runner, seeds[0] ?? '1', judged);
  const machinesIn = (layout: Layout): readonly (readonly string[])[] => {
    const candidates = candidatesIn(layout, options);
    return scope.candidates.map((name) => candidates.get(name) ?? []);
  };
  const seedPlanOf = (
    seed: string,
    { first, settled, moments }: Baseline,
    triesMoments = false,
  ): SeedPlan => ({
    seed,
    start: first.start,
    machines: machinesIn(first.layout),
    ...(moments !== undefined && triesMoments && { moments }),
    settled: {
      machines: machinesIn(settled.layout),
      leaders: pinned === undefined ? leadersOf(settled.layout) : [],
      isAfterWindow: moments !== undefined,
    },
  });
  const numbers = Array.from({ length: seeds.length + closerSeeds }, (_, i) => String(i + 1));
  const staysUp = sparedInGroups(first.settled.layout, options);
  const plan: SearchPlan = {
    name: '',
    fault,
    ...(by !== undefined && { by }),
    ...(staysUp.length > 0 && { staysUp }),
    ...(hasUnlabelled(first.settled.layout, options) && { hasUnlabelled: true }),
    ...scope,
    hasDefaultProperties,
    ...(deployments && { guesses: await deployments.guesses(), addresses: await deployments.addresses() }),
    seeds: baselines.map((each, i) => seedPlanOf(each.seed, each, hasMoments && i < momentSeeds)),
    closerSeeds: isRecording ? [] : numbers.filter((seed) => !seeds.includes(seed)).slice(0, closerSeeds),
    properties: judged.map((text) =>
      propertyPlan(text, baselines, { added, implied }, spec, { ...scope, fault }),
    ),
    notes: [
      ...(isRecording ? ['The file is a recording, so it has one placement and one seed.'] : []),
      ...(pinned === undefined
        ? []
        : [
            `Who leads was not varied, because a change of leader breaks ${JSON.stringify(pinned)} by itself.`,
          ]),
      ...(hasMoments && leadersOf(first.first.layout).length > 1
        ? [
            `While the workload runs, ${first.first.layout.leader} leads. Other leaders are tried after its end.`,
          ]
        : []),
      ...(hasWindow && inTurn
        ? ['Sequences begin when the workload has ended, not at `lab faults begin`.']
        : []),
      ...(hasDefaultProperties && keepsContainers(fault)
        ? [
            `Containers keep running on ${fault === 'isolate' ? 'an isolated machine' : 'a machine with this fault'}. For a service without a published port, ask whether it \`responds from\` another.`,
          ]
        : []),
      ...(hasEarlyAssertions(first.checked.run) ? [`${earlyAssertionsHint}.`] : []),
      ...notesOn(first, judged, options),
    ],
  };
  requireFewRuns(countRuns(plan), options, hasMoments);
  // The tasks of a real swarm are where they are.
  const isPlaced = spec.project?.stacks.length === 0;
  return {
    plan: isPlaced ? plan : await withWorstPlacements(plan, runner, seedPlanOf),
    added,
    runner,
    hasMoments,
  };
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
  const changed = outcomeOf(seed, await runner.runSteps(seed, [`lead ${other}`]));
  return texts.find(
    (text) => failureIn(changed, text) !== undefined && failureIn(outcome, text) === undefined,
  );
}

/** @throws ScenarioFailure for a kind of fault that a search cannot try */
function toleranceFaultOf(name: string): ToleranceFault {
  const fault = toleranceFaults.find((each) => isFaultName(name) && kindOf(each) === kindOf(name));
  if (fault === undefined) throw invalidChoice('the fault of a search', toleranceFaults, name);
  return fault;
}

/** Those that a failure can break. One that is violated in the setup has ended too, but must be reported. */
function ownProperties({ checked, outcome, first: { ended } }: Baseline): readonly string[] {
  return checked.run.session.properties.results
    .filter((each) => each.operator !== 'sometimes')
    .filter((each) => !ended.includes(each) || failureIn(outcome, each.text) !== undefined)
    .map(({ text }) => text);
}

/** The running machines of each candidate. */
function candidatesIn(
  layout: Layout,
  { by, spare = [] }: SearchOptions,
): ReadonlyMap<string, readonly string[]> {
  asUsageError(() => checkTargets(layout, { spare, ...(by !== undefined && { by }) }));
  const machines = allowedMachines(layout, { spare }).filter(({ isAlive }) => isAlive);
  return candidatesAmong(machines, by);
}

function hasUnlabelled(layout: Layout, options: SearchOptions): boolean {
  const failing = [...candidatesIn(layout, options).values()].flat();
  return failing.length < candidatesIn(layout, { ...options, by: undefined }).size;
}

/** The running machines that are spared, although others with their value of `by` fail. */
function sparedInGroups(layout: Layout, options: SearchOptions): readonly string[] {
  const failing = candidatesIn(layout, options);
  return [...candidatesIn(layout, { ...options, spare: [] })].flatMap(([value, members]) =>
    members.filter((name) => failing.get(value)?.includes(name) === false),
  );
}

/** @param properties `implied` are those that `swarmlab run` states by itself if it is given none */
function propertyPlan(
  text: string,
  baselines: readonly (Baseline & { readonly seed: string })[],
  { added, implied }: Readonly<Record<'added' | 'implied', readonly string[]>>,
  spec: Partial<SourceSpec>,
  { inTurn, fault }: Pick<SearchPlan, 'inTurn' | 'fault'>,
): PropertyPlan {
  const results = baselines.flatMap(({ checked }) => checked.run.session.properties.results);
  const isEventual = results.some(({ operator }) => operator === 'eventually');
  // The others are left out of a replay unless they change the run: by their requests, or by making it longer.
  const intruding = ['responds', 'success', ...(spec.project ? [] : ['keeps its data'])];
  const isAlone =
    !isEventual &&
    added.includes(text) &&
    added.every((each) => !intruding.includes(parseProperty(each).condition.kind));
  const property = isAlone ? [text] : added;
  // `swarmlab run` allows the quorum more time, which makes no difference if the managers never return.
  const needsOwnLimit = text === quorumProperty && (fault !== 'crash' || inTurn !== undefined);
  const isImplied = equalData(property, implied) && !needsOwnLimit;
  const hasOthers =
    property.length > 1 || results.some((each) => each.text !== text && !added.includes(each.text));
  const keepGoing = hasOthers || (!inTurn && baselines.some(({ moments }) => moments !== undefined));
  const [baseline] = baselines.flatMap(({ seed, first: { start, ended }, checked, outcome }) => {
    const { session } = checked.run;
    const run = { seed, faults: scheduleText({ faults: [], ...(start > 0 && { until: start }) }) };
    const failure = failureIn(outcome, text);
    if (failure !== undefined) return [{ ...failure, ...run }];
    const applies =
      text === workloadProperty ||
      session.properties.results.some((each) => each.text === text && !ended.includes(each));
    const at = session.swarm.world.now;
    return applies
      ? []
      : [{ verdict: 'not tested', at, cause: 'it ends before faults begin', ...run } as const];
  });
  return {
    text,
    within: results.find((each) => each.text === text)?.within ?? 0,
    flags: {
      ...optionsOf(spec),
      property: isImplied ? [] : property,
      keepGoing,
      repair: !isEventual,
    },
    ...(baseline && { baseline }),
  };
}

function notesOn(
  { checked, first: { layout: before }, settled: { layout } }: Baseline,
  texts: readonly string[],
  options: SearchOptions,
): readonly string[] {
  const stated = checked.run.session.properties.results.map(({ text }) => text);
  const leftOut = [...new Set(stated)]
    .filter((text) => !texts.includes(text))
    .map((text) => JSON.stringify(text));
  const hit = [before, layout].flatMap((each) => [...candidatesIn(each, options).values()].flat());
  const spared = layout.machines.filter(({ name }) => !hit.includes(name));
  const allowed = allowedMachines(layout, { spare: options.spare ?? [] }).map(({ name }) => name);
  const names = (isAlive: boolean) =>
    spared.filter((each) => each.isAlive === isAlive).map(({ name }) => name);
  const note = (start: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`${start}: ${listOf(items, 10)}.`];
  return [
    ...note('Properties of the file that are not part of this answer', leftOut),
    ...note('Off or frozen before any fault', names(false)),
    ...note(
      'Never failed, because they are spared',
      names(true).filter((name) => !allowed.includes(name)),
    ),
    ...note(
      `Never failed, for lack of the label ${options.by}`,
      names(true).filter((name) => allowed.includes(name)),
    ),
  ];
}

/** @throws ScenarioFailure above the limit */
function requireFewRuns(
  runs: number,
  { maxRuns = defaultMaxRuns }: SearchOptions,
  hasMoments: boolean,
): void {
  if (runs <= maxRuns) return;
  const moments = hasMoments ? ', lower --moment-seeds' : '';
  throw new ScenarioFailure(
    `this needs up to ${runs} runs, and the limit is ${maxRuns}: lower --up-to, give fewer --seeds${moments}, fail whole zones with --by, or raise --max-runs and use --shard or --queue`,
  );
}
