// `swarmlab campaign` and `swarmlab check` in the shell of a lesson or of the playground: a campaign on a script in the
// simulated file system, or the check of a stack file.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { noColour } from '../../lab/base/screen.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { stackName } from '../../lab/base/stack-name.ts';
import { count } from '../../lab/base/wording.ts';
import { FileSystemError, type Folder } from '../../lab/bash/files.ts';
import { checkProperty } from '../../lab/properties/conditions/parse.ts';
import { propertyLine } from '../../lab/properties/lines.ts';
import type { AsyncProgram } from '../../lab/shell/async-programs.ts';
import { runBaseline } from '../campaign/baseline.ts';
import { counterexampleOf, failedRunOf } from '../campaign/counterexample.ts';
import { firstFailures } from '../campaign/outcome.ts';
import { runSeed } from '../campaign/random-run.ts';
import { faultLinesOf, scheduleReport } from '../campaign/report-text.ts';
import { summaryOf } from '../campaign/summary.ts';
import { scriptWorkload } from '../run/script-workload.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { type Catalogue, english } from '../stack-check/catalogue/english.ts';
import { hasFailed } from '../sweep/outcome.ts';
import { Sweep } from '../sweep/sweep.ts';

const usage = `usage in this shell:
  swarmlab campaign SCRIPT [--property 'PROPERTY']... [--seeds FIRST..LAST]
  swarmlab check STACK.yml [--show NUMBER]`;
const stackFile = /\.ya?ml$/i;
/** A longer campaign reports its progress after this many seeds. */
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
}

interface Report {
  readonly text: string;
  readonly isPassed: boolean;
  readonly counterexample?: string;
  /** Whether the script has read other files, on which the report then depends too. */
  readonly hasReadFiles: boolean;
}

/** Restarting a step repeats the campaigns before it, and their results depend only on the request. */
const reports = new Map<string, Report>();
const maxReports = 20;

/** @param catalogue the language of the stack check */
export async function* campaignProgram(
  { args, shell, output, errors }: Parameters<AsyncProgram>[0],
  catalogue: Catalogue = english,
): ReturnType<AsyncProgram> {
  try {
    const { show, ...flags } = parseArguments(args);
    const path = shell.path(flags.file);
    const folder = shell.files.find(path.slice(0, path.lastIndexOf('/')) || '/');
    if (shell.files.find(path)?.kind !== 'file' || folder?.kind !== 'folder')
      throw new ScenarioFailure(`${flags.file}: there is no such file`);
    const onProgress = (text: string): void => {
      if (errors.screen !== undefined) errors.print(`${text}\n`);
    };
    const request = { ...flags, script: shell.files.read(path) };
    if (stackFile.test(flags.file)) {
      onProgress(catalogue.checking(flags.file));
      yield;
      return await checkStackFile(
        flags.file,
        request.script,
        show,
        (line) => output.print(`${line}\n`),
        catalogue,
      );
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

function parseArguments([command, ...args]: readonly string[]): Omit<Request, 'script'> & {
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
    (command !== 'campaign' && command !== 'check') ||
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
  const { properties } = await runBaseline(workload, { properties: request.properties, faults: {} });
  const subject = { workload, properties };
  const sweep = new Sweep({
    runs: () => seeds,
    run: (seed) => runSeed(subject, seed, {}, seed === seeds[0]),
  });
  const { outcomes } = sweep;
  for await (const _ of sweep.steps()) {
    if (outcomes.length % progressInterval === 0 && outcomes.length < seeds.length)
      onProgress(`${outcomes.length} of ${seeds.length} seeds, ${outcomes.filter(hasFailed).length} failed`);
    yield;
  }
  const { verdict, counts, problems } = summaryOf({ outcomes, problems: [], run: { file } });
  const summary = [
    `${count(seeds.length, 'seed')}: ${counts}`,
    ...problems.map(({ message }) => message),
    '',
  ].join('\n');
  const [first] = firstFailures(outcomes).flatMap((outcome) => failedRunOf(outcome) ?? []);
  let runs = 0;
  const found = first && (await counterexampleOf(subject, first, () => runs++ < maxShrinkRuns));
  const report = { text: summary, isPassed: verdict === 'held', hasReadFiles: files.data.texts.length > 0 };
  if (first === undefined || found === undefined) return report;
  const faults = faultLinesOf(found);
  const lines = [
    `lab seed ${quoted(first.seed)}`,
    ...properties.map((property) => propertyLine(property, true)),
    found.checked.run.session.faults.isDuringWorkload
      ? script.trimEnd().replace(/\blab\s+faults\s+begin\b/, () => `{ (${faults.join('; ') || ':'}) & }`)
      : [script.trimEnd(), ...faults].join('\n'),
  ];
  const text = `seed ${first.seed}: ${scheduleReport(found, `bash ${counterexampleFile}`)}\n\n${summary}`;
  return { ...report, text, counterexample: `${lines.join('\n')}\n` };
}

/**
 * Prints the report that the playground's editor shows, or replays one of its findings. The stack check is loaded on demand.
 * @param show the number of a finding
 * @returns the exit code
 */
async function checkStackFile(
  file: string,
  text: string,
  show: number | undefined,
  print: (line: string) => void,
  catalogue: Catalogue,
): Promise<number> {
  const [{ checkStack }, { fixStack }, { reportText }, { verdictOf }, { showFinding }] = await Promise.all([
    import('../stack-check/check.ts'),
    import('../stack-check/fixes/check-with-fixes.ts'),
    import('../stack-check/report/text.ts'),
    import('../stack-check/result.ts'),
    import('../stack-check/show.ts'),
  ]);
  const stack = { stack: stackName(file.slice(file.lastIndexOf('/') + 1)), path: file, text, env: new Map() };
  const result = await checkStack(stack);
  if (show !== undefined) {
    await showFinding(result, show, noColour, print, catalogue);
    return 0;
  }
  print(
    reportText(await fixStack(stack, result, {}), { file, args: quoted(file), paint: noColour, catalogue }),
  );
  return verdictOf(result) === 'held' ? 0 : 1;
}
