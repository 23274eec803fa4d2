// Implements `swarmlab campaign` and `swarmlab check` for the simulated shell of a lesson or the playground.
// A campaign runs a script under injected faults, once for each seed and for each case that a fault search
// plans. `check` tests a stack file. The playground also has `swarmlab run`, and shows the run on its page.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type Language, languageOf } from '../../lab/base/language.ts';
import { noColour } from '../../lab/base/screen.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { stackName } from '../../lab/base/stack-name.ts';
import { count } from '../../lab/base/wording.ts';
import { FileSystemError, type Folder } from '../../lab/bash/files.ts';
import type { Call } from '../../lab/bash/shell.ts';
import { checkProperty } from '../../lab/properties/conditions/parse.ts';
import { propertyLine, verdictsLine } from '../../lab/properties/lines.ts';
import { limitsOutages } from '../../lab/properties/result.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { parseSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { AsyncProgram } from '../../lab/shell/async-programs.ts';
import { runBaseline } from '../campaign/baseline.ts';
import { type Counterexample, counterexampleOf, failedRunOf } from '../campaign/counterexample.ts';
import { firstFailures } from '../campaign/first-failures.ts';
import { withOdds } from '../campaign/odds.ts';
import { faultLinesOf, scheduleReport } from '../campaign/report/counterexample-text.ts';
import { campaignStrategy, runnerOf } from '../campaign/strategy.ts';
import { summaryOf } from '../campaign/summary.ts';
import { campaignTest } from '../campaign/user-test.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { Deployments } from '../project/workload.ts';
import { failureEntry } from '../report/failure-entry.ts';
import { verdictTags } from '../report/report.ts';
import { reportText } from '../report/text.ts';
import type { TestDefinition } from '../run/check-test.ts';
import { checkTest } from '../run/check-test.ts';
import { planToVerdict } from '../run/plan.ts';
import { scriptWorkload } from '../run/script-workload.ts';
import { problemLines, scriptOutcome } from '../run/session-run.ts';
import type { Test } from '../run/test.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { excusesOwnMachine } from '../search/fault-options.ts';
import { planCases } from '../search/plan.ts';
import { CaseSearch } from '../search/search.ts';
import { type Catalogue, english } from '../stack-check/catalogue/english.ts';
import { checkStack } from '../stack-check/check.ts';
import type { Watched } from '../stack-check/grid/replay.ts';
import { stagedPlan } from '../stack-check/grid/staged-plan.ts';
import { localizeResult } from '../stack-check/localize.ts';
import { fixStack } from '../stack-check/remedies/check-with-fixes.ts';
import { stackReport } from '../stack-check/report/report.ts';
import { verdictOf } from '../stack-check/result.ts';
import { numberedReplay, showFinding } from '../stack-check/show.ts';
import { hasFailed } from '../sweep/outcome.ts';
import { Sweep } from '../sweep/sweep.ts';
import type { ReplayTexts } from './catalogue/en/replay.ts';
import { lessonTexts } from './catalogue/texts.ts';
import { type ReplayRequest, readRequest, runUsage, stackOf, testOf } from './replay-request.ts';

const usage = `usage in this shell:
  swarmlab campaign SCRIPT [--property 'PROPERTY']... [--seeds FIRST..LAST] [--verbose]
  swarmlab check STACK.yml [--show NUMBER] [--verbose]`;
const stackFile = /\.ya?ml$/i;
/** A longer campaign reports its progress after this many runs. */
const progressInterval = 10;
const counterexampleFile = 'counterexample.sh';
const maxSeeds = 200;
/** The limit is a number of runs and not a time, so that every learner gets the same script. */
const maxShrinkRuns = 200;

interface Request {
  readonly file: string;
  readonly script: string;
  readonly properties: readonly string[];
  readonly seeds: readonly string[];
  readonly isVerbose: boolean;
  /** The width of the terminal. Undefined in a pipe. */
  readonly columns: number | undefined;
}

interface Report {
  readonly text: string;
  readonly isPassed: boolean;
  readonly counterexample?: string;
  /** Whether the script has read other files, on which the report then depends too. */
  readonly hasReadFiles: boolean;
}

/** Caches reports by request, because restarting a lesson step repeats the campaigns before it. */
const reports = new Map<string, Report>();
const maxReports = 20;

/** @param catalogue the language of the stack check */
export async function* campaignProgram(
  { args, shell, output, errors }: Parameters<AsyncProgram>[0],
  catalogue: Catalogue = english,
): ReturnType<AsyncProgram> {
  try {
    const { show, ...flags } = parseArguments(args.filter((arg) => arg !== '--verbose'));
    const path = shell.path(flags.file);
    const folder = shell.files.find(path.slice(0, path.lastIndexOf('/')) || '/');
    if (shell.files.find(path)?.kind !== 'file' || folder?.kind !== 'folder')
      throw new ScenarioFailure(`${flags.file}: there is no such file`);
    const onProgress = (text: string): void => {
      if (errors.screen !== undefined) errors.print(`${text}\n`);
    };
    const columns = output.screen?.columns();
    const request = {
      ...flags,
      columns,
      isVerbose: args.includes('--verbose'),
      script: shell.files.read(path),
    };
    if (stackFile.test(flags.file)) {
      onProgress(catalogue.checking(flags.file));
      yield;
      return await checkStackFile(request, show, (line) => output.print(`${line}\n`), catalogue);
    }
    const key = JSON.stringify(request);
    const report = reports.get(key) ?? (yield* runCampaign(request, folder, onProgress));
    if (reports.size >= maxReports) reports.clear();
    if (!report.hasReadFiles) reports.set(key, report);
    if (report.counterexample !== undefined)
      shell.files.write(shell.path(counterexampleFile), report.counterexample);
    output.print(report.text);
    return report.isPassed ? 0 : 1;
  } catch (error) {
    if (!(error instanceof ScenarioFailure || error instanceof FileSystemError)) throw error;
    errors.print(`swarmlab: ${error.message}\n`);
    return 2;
  }
}

function parseArguments([command, ...args]: readonly string[]): Pick<
  Request,
  'file' | 'properties' | 'seeds'
> & {
  readonly show?: number;
} {
  const words = args.flatMap((arg) => /^(--\w+)=(.*)$/s.exec(arg)?.slice(1) ?? arg);
  const [stack = ''] = words.filter((word) => stackFile.test(word));
  if (command === 'check' && stack !== '') {
    const options = words.filter((word) => word !== stack).join(' ');
    const [isValid, show] = /^(?:--show ([1-9]\d*))?$/.exec(options) ?? [];
    if (isValid === undefined) throw new ScenarioFailure(usage);
    return { file: stack, properties: [], seeds: [], ...(show && { show: Number(show) }) };
  }
  const [files, properties]: [string[], string[]] = [[], []];
  let range = '1..20';
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--property') properties.push(words.shift() ?? '');
    else if (word === '--seeds') range = words.shift() ?? '';
    else files.push(word);
  }
  const [file] = files;
  const [, first, last] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(range) ?? [];
  const length = Number(last) - Number(first) + 1;
  if (
    command !== 'campaign' ||
    file === undefined ||
    file.startsWith('-') ||
    files.length > 1 ||
    !(length >= 1)
  )
    throw new ScenarioFailure(usage);
  if (length > maxSeeds) throw new ScenarioFailure(`a campaign in this shell has at most ${maxSeeds} seeds`);
  for (const property of properties) checkProperty('--property', property);
  return { file, properties, seeds: Array.from({ length }, (_, i) => String(Number(first) + i)) };
}

/** Runs every seed, and shrinks the first failure. */
async function* runCampaign(
  request: Request,
  folder: Folder,
  onProgress: (text: string) => void,
): AsyncGenerator<undefined, Report, void> {
  const { file, script, seeds } = request;
  const files = new WorkloadFiles(folder);
  const workload = scriptWorkload({ file, text: script }, files.fill);
  const given = { workload, properties: request.properties, faults: {} };
  const { properties, windows } = await runBaseline(given, given);
  const subject = { workload, properties, excuses: excusesOwnMachine({}) };
  const search = new CaseSearch(await planCases(subject, seeds, {}, { randomSeeds: seeds, windows }));
  const sweep = new Sweep(campaignStrategy(runnerOf(subject, {}), search, () => seeds));
  for await (const _ of sweep.steps()) {
    const [{ length }, size] = [sweep.outcomes, search.size + seeds.length];
    if (length % progressInterval === 0 && length < size)
      onProgress(`${length} of at most ${size} runs, ${sweep.outcomes.filter(hasFailed).length} failed`);
    yield;
  }
  const { verdict, counts, problems, outcomes } = summaryOf({
    outcomes: sweep.outcomes.filter((each) => each.case === undefined),
    cases: search.counted(sweep.outcomes),
    problems: [],
    run: { file },
  });
  const summary = [
    `${count(seeds.length, 'seed')}: ${counts}`,
    ...problems.map(({ message }) => message),
    '',
  ].join('\n');
  const [firstFailed] = firstFailures(outcomes).flatMap((outcome) => failedRunOf(outcome) ?? []);
  let runs = 0;
  const shrunk = firstFailed && (await counterexampleOf(subject, firstFailed, () => runs++ < maxShrinkRuns));
  const report = { text: summary, isPassed: verdict === 'held', hasReadFiles: files.data.texts.length > 0 };
  if (firstFailed === undefined || shrunk === undefined) return report;
  const faults = faultLinesOf(shrunk);
  // The counterexample is the script with the shrunk faults: at its `lab faults begin`, or else at its end.
  const lines = [
    `lab seed ${quoted(firstFailed.seed)}`,
    `# Shrunk from: ${scheduleText(firstFailed.schedule)}`,
    ...properties.map((property) => propertyLine(property, true)),
    shrunk.checked.run.session.faults.isDuringWorkload
      ? script.trimEnd().replace(/\blab\s+faults\s+begin\b/, () => `{ (${faults.join('; ') || ':'}) & }`)
      : [script.trimEnd(), ...faults].join('\n'),
    ...(needsEnd(shrunk) ? ['wait', verdictsLine()] : []),
  ];
  const text = `${await failureText(request, subject, shrunk)}\n\n${summary}`;
  return { ...report, text, counterexample: `${lines.join('\n')}\n` };
}

async function failureText(
  { file, seeds, isVerbose, columns }: Request,
  subject: TestDefinition,
  found: Counterexample,
): Promise<string> {
  const { checked, failure } = found;
  const replay = `bash ${counterexampleFile}`;
  const diagnosed = await diagnose(subject, checked, failure, campaignTest(subject, { file, seeds }));
  const entry = failureEntry(await withOdds(subject, diagnosed), replay);
  const report = {
    verdict: verdictTags[failure.verdict ?? 'violated'],
    headline: `${file}, seed ${checked.run.session.beginning.seed}`,
    entries: [{ ...entry, log: () => scheduleReport(found, replay, diagnosed.outage) }],
  };
  return reportText(report, { level: isVerbose ? 'full' : 'short', columns });
}

/**
 * Whether the violation shows only at the end of a run. A shell has no such end, so the counterexample script
 * must then ask for the verdicts.
 */
function needsEnd({ failure, checked }: Counterexample): boolean {
  const result = checked.run.session.properties.results.find(({ text }) => text === failure.property);
  return result !== undefined && (!limitsOutages(result) || failure.never === true);
}

/**
 * Prints the report that the playground's editor shows, or replays one of its findings.
 * @param show the number of a finding
 * @returns the exit code
 */
async function checkStackFile(
  { file, script: text, isVerbose, columns }: Request,
  show: number | undefined,
  print: (line: string) => void,
  catalogue: Catalogue,
): Promise<number> {
  const stack = { stack: stackName(file.slice(file.lastIndexOf('/') + 1)), path: file, text, env: new Map() };
  const result = await checkStack(stack);
  if (show !== undefined) {
    await showFinding(result, show, noColour, print, catalogue);
    return 0;
  }
  const fixed = localizeResult(await fixStack(stack, result, {}), catalogue);
  const options = { file, args: quoted(file), lackingFlags: ['--diff', '--html FILE', '--play'] };
  print(reportText(stackReport(fixed, options, catalogue), { level: isVerbose ? 'full' : 'short', columns }));
  return verdictOf(result) === 'held' ? 0 : 1;
}

/** A run that a command has made. The playground shows it on a branch called `name`. */
export interface Replay {
  readonly name: string;
  readonly plan: Plan;
  /** For a finding of the stack check: what the playground points out during the replay. */
  readonly watched?: Watched;
}

/** The `swarmlab` command of the playground. It adds `run`, `play` and `check --play`, which replay a run. */
export async function* pageProgram(
  call: Call,
  onReplay: (replay: Replay) => void,
  catalogueOf: (language: Language) => Promise<Catalogue>,
): ReturnType<AsyncProgram> {
  const [command = '', ...args] = call.args.flatMap((arg) => /^(--[\w-]+)=(.*)$/s.exec(arg)?.slice(1) ?? arg);
  const language =
    languageOf((name) => call.env.get(name)) ?? call.output.screen?.translation?.()?.language ?? 'en';
  const t = lessonTexts[language].replay;
  const playsFinding = command === 'check' && args.includes('--play');
  if (!playsFinding && !['run', 'play', 'tolerance'].includes(command)) {
    const status = yield* campaignProgram(call, await catalogueOf(language));
    if (command !== 'campaign' && command !== 'check') call.errors.print(`  ${runUsage}\n`);
    return status;
  }
  try {
    if (command === 'tolerance') throw new ScenarioFailure(t.noTolerance);
    const request = readRequest(args, call, t);
    yield;
    const { status, ...replay } = await (playsFinding
      ? replayFinding(request)
      : replayFile(request, call, t));
    onReplay({ name: `${command} ${request.file}`, ...replay });
    call.output.print(`${t.isOnBranch}\n`);
    return status;
  } catch (error) {
    if (!(error instanceof ScenarioFailure || error instanceof FileSystemError)) throw error;
    call.errors.print(`swarmlab: ${error.message}\n`);
    return 2;
  }
}

interface ReplayResult extends Omit<Replay, 'name'> {
  /** The exit code of the command. */
  readonly status: number;
}

async function replayFile(
  request: ReplayRequest,
  { output, errors }: Call,
  t: ReplayTexts,
): Promise<ReplayResult> {
  const { file, flags } = request;
  const [schedule, skipsRepair] = [flags.get('--faults')?.at(-1), flags.has('--no-repair')];
  const faults = schedule === undefined ? undefined : fromSchedule(parseSchedule('--faults', schedule));
  const test = stackFile.test(file) ? await stackTest(request) : testOf(request);
  const { run } = await checkTest(
    { ...test, seed: flags.get('--seed')?.at(-1) ?? test.seed, faults },
    {
      skipsRepair,
      keepsGoing: flags.has('--keep-going'),
      invariants: flags.has('--invariants'),
      strict: flags.has('--strict'),
      err: (text) => errors.print(text),
    },
  );
  const { exitCode, passed } = scriptOutcome(run);
  for (const line of problemLines(run)) errors.print(`${line}\n`);
  output.print(`${t.outcome(file, passed)}\n`);
  const recorded = run.plan() ?? run.session.plan;
  const judged = run.session.properties.hasFailed && (await planToVerdict(recorded, { skipsRepair }));
  return { plan: judged ? judged.plan : recorded, status: exitCode };
}

async function stackTest({ file, text, flags }: ReplayRequest): Promise<Test> {
  const stacks = [{ ...stackOf(file, text), env: [] }];
  const deployments = new Deployments({ options: {}, settings: ['', 'swarmlab.yml'], stacks });
  return { workload: deployments.workload(flags.get('--property') ?? []), seed: '1' };
}

async function replayFinding({ file, text, flags }: ReplayRequest): Promise<ReplayResult> {
  const result = await checkStack({ ...stackOf(file, text), env: new Map() });
  const number = Number(flags.get('--play')?.at(-1));
  return { ...(await stagedPlan(numberedReplay(result, number))), status: 0 };
}
