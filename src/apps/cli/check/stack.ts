// `swarmlab check` for a stack file or a real swarm: reads the files, runs the check and prints the report.

import process from 'node:process';
import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { asUsageError, ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { encodeLike, fileText } from '../../../lab/base/file-text.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { checkProperty } from '../../../lab/properties/conditions/parse.ts';
import { bytesOfText, textOfBytes } from '../../../simulation/model/encoding/bytes.ts';
import { untagged } from '../../../simulation/model/images/image.ts';
import { throwIfAbandoned } from '../../../tools/io/abandon.ts';
import { painter, print, printError } from '../../../tools/io/output.ts';
import { OutputFile } from '../../../tools/io/output-file.ts';
import { outputKinds } from '../../../tools/io/output-kinds.ts';
import { withoutRejected } from '../../../tools/project/deploy/deploy.ts';
import {
  existingSettings,
  readBytes,
  settingsBeside,
  settingsPath,
} from '../../../tools/project/load/files.ts';
import { locator } from '../../../tools/project/load/locate.ts';
import { readProject, readSavedSwarm } from '../../../tools/project/load/read-project.ts';
import { StackRejection } from '../../../tools/project/load/rejection.ts';
import { readSettings, type Settings, UnfitSetting } from '../../../tools/project/load/settings.ts';
import { type StackFile, sourcesOf } from '../../../tools/project/load/stack-file.ts';
import { openProject, stackFilesOf } from '../../../tools/project/project.ts';
import { serviceCalled } from '../../../tools/project/services/names.ts';
import { fenced, reportMarkdown } from '../../../tools/report/markdown.ts';
import { withLinkHint } from '../../../tools/report/playground-link.ts';
import { printable } from '../../../tools/report/printable.ts';
import { linkParagraphs, reportText } from '../../../tools/report/text.ts';
import { stepErrorText } from '../../../tools/run/optional-step.ts';
import type { CheckSettings } from '../../../tools/stack-check/check.ts';
import { estimateOf } from '../../../tools/stack-check/estimate.ts';
import {
  type FixLimits,
  fixStack,
  withoutFixes,
} from '../../../tools/stack-check/remedies/check-with-fixes.ts';
import type { ResultWithFixes } from '../../../tools/stack-check/remedies/fixed-result.ts';
import { unusedAcceptanceText } from '../../../tools/stack-check/report/content.ts';
import { unifiedDiff } from '../../../tools/stack-check/report/diff.ts';
import { stepsBesideEdits } from '../../../tools/stack-check/report/fix-steps.ts';
import { errorJson, reportJson } from '../../../tools/stack-check/report/json.ts';
import { stackReport } from '../../../tools/stack-check/report/report.ts';
import {
  type FailOn,
  type StackResult,
  verdictOf,
  verdictOfCells,
} from '../../../tools/stack-check/result.ts';
import { showFinding } from '../../../tools/stack-check/show.ts';
import { review } from '../../../tools/sweep/review.ts';
import { HtmlFile, type HtmlFlags } from '../html-file.ts';
import type { PageFlags } from '../play.ts';
import { textOptionsOf } from '../text-options.ts';
import { saveBaseline } from './baseline.ts';
import { type CiFlags, CiReports } from './ci.ts';
import { printDefaultReport } from './default-report.ts';
import { refuseOtherStack } from './fixed-file.ts';
import { checkUnlessStopped, continueFixSearch, FixSearchStopped } from './interruption.ts';
import { TrialProgress } from './progress.ts';

export interface StackFlags extends HtmlFlags, CiFlags, PageFlags {
  /** The stack files, if there are several or they are given with `-c`. */
  readonly composeFile?: readonly string[];
  readonly failOn?: FailOn | undefined;
  /** Whether to accept the findings in `swarmlab.yml`, instead of reporting them. */
  readonly writeBaseline?: boolean;
  readonly property?: readonly string[];
  readonly survive?: readonly string[];
  /** The name of the stack. */
  readonly name?: string;
  readonly engine?: string;
  readonly envFile?: readonly string[];
  /** The number of the finding to replay. */
  readonly show?: number;
  /** The number of the finding to open in the playground. */
  readonly play?: number;
  readonly json?: boolean;
  readonly markdown?: boolean;
  /** Whether the report gives every finding and assumption in full. */
  readonly verbose?: boolean;
  /** Where to write the stack file with all fixes applied. */
  readonly fixed?: string;
  /** Whether the report ends with the fixes as a unified diff. */
  readonly diff?: boolean;
  /** The file of docker output that describes a real swarm. */
  readonly swarm?: string;
}

interface OriginalFile {
  readonly path: string;
  readonly bytes: Uint8Array;
}

/** The name of standard input in reports. */
const standardInput = 'stdin';

/** The stacks to check. If there are none, the services of the real swarm in `settings.cluster` are checked. */
interface CheckInput {
  /** The bytes of the stack files, from which `--fixed` and `--diff` start. */
  readonly originals: readonly OriginalFile[];
  readonly stacks: readonly StackFile[];
  readonly settings: Pick<CheckSettings, 'cluster' | 'skipped' | 'proxyFiles'>;
}

/**
 * Checks the services that already run in a real swarm.
 *
 * @param from the file of docker output that describes it
 * @returns the exit code
 */
export async function swarmCommand(from: string, flags: StackFlags): Promise<number> {
  warnIgnored('without a stack file', {
    '--diff': flags.diff,
    '--name': flags.name,
    '--env-file': flags.envFile,
  });
  return await runCheck(from, [], flags, (progress) => {
    if (flags.fixed !== undefined)
      throw new ScenarioFailure('--fixed needs a stack file: name one, or remove the flag');
    const settings = readSavedSwarm(from, flags.engine);
    progress.announce(estimateOf([], settings.cluster));
    return { originals: [], stacks: [], settings };
  });
}

/**
 * @param files in the order in which docker merges them; `-` is standard input
 * @returns the exit code
 */
export async function stackCommand(
  files: readonly [string, ...string[]],
  flags: StackFlags,
): Promise<number> {
  const [first] = files;
  return await runCheck(first === '-' ? standardInput : first, files, flags, async (progress) => {
    if (files.filter((file) => file === '-').length > 1)
      throw new ScenarioFailure('standard input can be read only once: give - once');
    const read = new Map<string, OriginalFile>();
    const sourceOf = (file: string) => {
      const original = readOriginal(file);
      read.set(original.path, original);
      return { path: original.path, text: fileText(original.bytes) };
    };
    const whole = readProject(files, flags, { read: sourceOf });
    const open = openProject(stackFilesOf(whole), readSettings(...whole.settings), whole.cluster);
    progress.announce(estimateOf(open.stacks, open.setup.cluster));
    const project = await withoutRejected(whole);
    const stacks = stackFilesOf(project);
    const own = { skipped: project.skipped, ...(project.cluster && { cluster: project.cluster }) };
    const originals = stacks.flatMap(sourcesOf).flatMap(({ path = '' }) => read.get(path) ?? []);
    if (flags.fixed !== undefined && originals.length > 1)
      throw new ScenarioFailure('--fixed writes one file, and the stack has several: use --diff');
    return { originals, stacks, settings: own };
  });
}

function readOriginal(file: string): OriginalFile {
  if (file === '-') return { path: standardInput, bytes: readBytes(0, 'standard input') };
  try {
    return { path: file, bytes: readBytes(file, 'the stack file') };
  } catch (error) {
    throw error instanceof ScenarioFailure ? new StackRejection({ file }, error.message) : error;
  }
}

/**
 * @param path the file in whose folder `swarmlab.yml` is looked up
 * @param files the stack files on the command line
 * @returns the exit code
 */
async function runCheck(
  path: string,
  files: readonly string[],
  flags: StackFlags,
  read: (progress: TrialProgress) => CheckInput | Promise<CheckInput>,
): Promise<number> {
  const { show, play, playground, json, markdown, fixed, diff, writeBaseline } = flags;
  const hasReport = (show ?? play) === undefined && writeBaseline !== true;
  warnAboutUnusedFlags(flags);
  const progress = new TrialProgress();
  let ci: CiReports | undefined;
  let html: HtmlFile | undefined;
  try {
    if (hasReport) html = await HtmlFile.open(flags, ['check', path]);
    if (hasReport) ci = new CiReports(path, flags, json === true || markdown === true ? printError : print);
    const fixedFile = fixed === undefined ? undefined : new OutputFile('--fixed', fixed, outputKinds.stack);
    const baseline =
      writeBaseline && new OutputFile('--write-baseline', settingsPath(path), outputKinds.settings);
    const input = await read(progress);
    if (fixedFile !== undefined) for (const { bytes } of input.originals) refuseOtherStack(fixedFile, bytes);
    const settings = { ...settingsFor(path, flags), ...input.settings };
    const result = await checkUnlessStopped(input.stacks, {
      ...settings,
      onTrial: progress.start('Checking'),
    });
    progress.end();
    warnAboutUnusedSettings(settings, result);
    if (play !== undefined) return await (await import('./playground.ts')).playFinding(result, play, flags);
    if (show !== undefined) await showFinding(result, show, painter(process.stdout), print);
    else if (baseline)
      await saveBaseline(baseline, result, (accept) =>
        checkUnlessStopped(input.stacks, { ...settings, accept }),
      );
    if (!hasReport) return exitCodes.passed;
    const options = { file: path, args: repeatedArgs(files, flags) };
    const layout = textOptionsOf(process.stdout, flags);
    const search = async (limits?: FixLimits): Promise<ResultWithFixes> => {
      const onTrial = progress.startSearch(limits ?? result);
      try {
        return await fixStack(
          input.stacks,
          result,
          { ...settings, onTrial, mayContinue: continueFixSearch },
          limits,
        ).finally(() => {
          progress.end();
          // Discard the result of an abandoned search, because its fixes have passed only some of the trials.
          throwIfAbandoned();
        });
      } catch (error) {
        if (!(error instanceof FixSearchStopped))
          printError(`note: ${stepErrorText('look for a fix', error)}`);
        return withoutFixes(input.stacks, result);
      }
    };
    const isDefault = json !== true && markdown !== true && flags.verbose !== true;
    const needsAllFixes = [fixed, diff, html, flags.junit, flags.sarif, flags.annotations].some(Boolean);
    const withFixes = isDefault
      ? await printDefaultReport({
          result,
          options,
          layout,
          isLong: progress.isLong,
          search: needsAllFixes ? () => search() : search,
        })
      : await search();
    const texts = [withFixes.fixedText, ...(withFixes.fixedOverrides ?? [])];
    const edits = input.originals.map((original, i) => ({
      original,
      edited: encodeLike(original.bytes, texts[i] ?? ''),
    }));
    if (edits[0] !== undefined) fixedFile?.write(edits[0].edited);
    const links =
      playground === undefined
        ? []
        : await (await import('./playground.ts')).findingLinks(playground, result);
    const report = withLinkHint(stackReport(withFixes, { ...options, links }), flags);
    const title = `swarmlab check ${options.args}`;
    html?.write(await (await import('../../../tools/report/html/report.ts')).reportHtml(title, report));
    if (json === true) print(reportJson(withFixes));
    else {
      if (!isDefault) print(markdown === true ? reportMarkdown(report) : reportText(report, layout));
      for (const paragraph of linkParagraphs(report)) print(paragraph);
    }
    ci?.write(withFixes, settings);
    if ((diff ?? fixed) !== undefined && edits.length > 0 && json !== true)
      printSteps(withFixes, markdown === true);
    if (diff === true && json !== true)
      for (const { original, edited } of edits) printDiff(original, edited, markdown === true);
    if (flags.failOn === 'caveat') {
      const options = { failOn: flags.failOn, accept: settings.acceptedCaveats };
      const { warnings, problems } = review(result.caveats, options, verdictOfCells(result) === 'held');
      for (const line of [...warnings, ...problems.map(({ message }) => message)]) printError(line);
    }
    return verdictOf(result) === 'held' ? exitCodes.passed : exitCodes.failed;
  } catch (thrown) {
    progress.end();
    if (!(thrown instanceof ScenarioFailure)) throw thrown;
    const error = thrown instanceof UnfitSetting ? settingError(thrown, path, flags) : thrown;
    const hasFilePosition = error instanceof StackRejection;
    const message = hasFilePosition || files.length === 0 ? error.message : `${path}: ${error.message}`;
    printError(message.split('\n').map(printable).join('\n'));
    if (json === true && hasReport) print(errorJson(message, hasFilePosition ? error.place : {}));
    ci?.writeError(message, error);
    await html?.writeError(message);
    return error instanceof UsageError ? exitCodes.usage : exitCodes.failed;
  }
}

function warnAboutUnusedFlags(flags: StackFlags): void {
  const { show, writeBaseline, json, markdown, junit, html, sarif, annotations, fixed, diff } = flags;
  const reports = {
    json,
    markdown,
    junit,
    html,
    sarif,
    annotations,
    fixed,
    diff,
    playground: flags.playground,
  };
  const dashed = Object.fromEntries(Object.entries(reports).map(([name, value]) => [`--${name}`, value]));
  if (show !== undefined) warnIgnored('with --show', { ...dashed, '--write-baseline': writeBaseline });
  else if (flags.play !== undefined) warnIgnored('with --play', dashed);
  else if (writeBaseline) warnIgnored('with --write-baseline', dashed);
  else if (json === true) warnIgnored('with --json', { '--markdown': markdown, '--diff': diff });
}

/** Returns a usage error for a setting from a flag, or else an error with its place in `swarmlab.yml`. */
function settingError(error: UnfitSetting, file: string, flags: StackFlags): ScenarioFailure {
  const { property = [], survive = [] } = flags;
  if ([...property, ...survive].includes(error.line)) return new UsageError(error.message);
  const [text, path] = settingsBeside(file);
  const locate = locator([{ text, path }]);
  const found = ['properties', 'survive']
    .map((key) => locate([key, error.line]))
    .find((each) => each?.isExact);
  return found === undefined ? error : new StackRejection(found.place, error.message);
}

/** Prints the fix steps that are not file edits. They precede the diff, where `patch` and `git apply` skip them. */
function printSteps(result: ResultWithFixes, isMarkdown: boolean): void {
  const text = stepsBesideEdits(result).map(printable).join('\n');
  if (text !== '') print(`\n${isMarkdown ? fenced('sh', text) : text}`);
}

/** `patch` needs the exact bytes, so control characters are escaped only on a terminal. */
function printDiff({ path, bytes }: OriginalFile, edited: Uint8Array, isMarkdown: boolean): void {
  const diff = unifiedDiff(path, textOfBytes(bytes), textOfBytes(edited)).replace(/\n$/, '');
  if (diff === '') return;
  const text = process.stdout.isTTY ? diff.split(/\r?\n/).map(printable).join('\n') : diff;
  process.stdout.write(bytesOfText(`\n${isMarkdown ? fenced('diff', text) : text}\n`));
}

/** Returns the arguments on which the numbers of the findings depend, for the commands that a report prints. */
function repeatedArgs(files: readonly string[], flags: StackFlags): string {
  const { swarm, name, envFile, property, survive, failOn } = flags;
  const repeated = Object.entries({
    swarm,
    name,
    engine: flags.engine,
    dotenv: envFile,
    property,
    survive,
    'fail-on': failOn,
  }).flatMap(([flag, values]) => [values ?? []].flat().map((value) => `--${flag} ${quoted(value)}`));
  return [...files.map((file) => `${flags.composeFile ? '-c ' : ''}${quoted(file)}`), ...repeated].join(' ');
}

/** @param values by the name of the flag or setting; undefined if it is not given */
function warnIgnored(condition: string, values: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(values))
    if (value !== undefined) printError(`warning: ${name} is ignored ${condition}`);
}

/** Merges the flags into the settings of the `swarmlab.yml` next to the file. */
function settingsFor(
  file: string,
  { property = [], survive = [], swarm, failOn = 'warning', engine }: StackFlags,
): Settings & CheckSettings {
  for (const line of property) asUsageError(() => checkProperty('--property', line));
  const [read, ignored] = existingSettings(file);
  if (ignored !== undefined)
    printError(`warning: ${printable(ignored)} is ignored, because ${printable(read ?? '')} exists`);
  const saved = readSettings(...settingsBeside(file));
  if (swarm !== undefined) {
    const { managers, workers, labels } = saved;
    warnIgnored('with --swarm', {
      'managers in swarmlab.yml': managers,
      'workers in swarmlab.yml': workers,
      'engine in swarmlab.yml': saved.engine,
      'cpus in swarmlab.yml': saved.cpus,
      'memory in swarmlab.yml': saved.memory,
      'labels in swarmlab.yml': labels.size > 0 ? labels : undefined,
    });
  }
  return {
    ...saved,
    ...(engine !== undefined && { engine }),
    failOn,
    properties: [...saved.properties, ...property],
    survive: [...saved.survive, ...survive],
  };
}

/** Only warns about a setting that matches nothing, because several stack files can share a swarmlab.yml. */
function warnAboutUnusedSettings({ images, roles, zeroDowntime = [] }: Settings, result: StackResult): void {
  const { services } = result;
  for (const entry of result.unusedAcceptances)
    printError(`warning: ${printable(unusedAcceptanceText(entry))}`);
  const unused = [
    ...[...images.keys()].filter(
      (name) =>
        !services.some(({ image, imageVariable }) => [image, untagged(image), imageVariable].includes(name)),
    ),
    ...[...roles.keys(), ...(zeroDowntime === true ? [] : zeroDowntime)].filter(
      (name) => serviceCalled(name, services) === undefined,
    ),
  ];
  for (const name of unused)
    printError(`warning: ${printable(name)} in swarmlab.yml matches no service or image here`);
}
