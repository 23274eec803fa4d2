// `swarmlab run` with one seed: runs a script, a plan, a stack or one scenario, and prints its outcome.
//
// A scenario prints its story (event log) and its outcome on stdout. For anything else, stdout belongs to the
// user's commands, so the outcome goes to stderr.

import process from 'node:process';
import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { noColour, type Paint } from '../../../lab/base/screen.ts';
import { formatTime } from '../../../lab/base/time.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import { wrapped } from '../../../lab/base/wrap.ts';
import { explanationText } from '../../../lab/explain/text.ts';
import type { StoryLine } from '../../../lab/observe/story/story.ts';
import { storyFormatter } from '../../../lab/observe/story/story-text.ts';
import { explainSession } from '../../../lab/operations/explain.ts';
import { chosenSeed } from '../../../lab/session/seed-format.ts';
import type { Session } from '../../../lab/session/session.ts';
import { second } from '../../../simulation/model/duration.ts';
import { plainSeed } from '../../../simulation/sim/seed.ts';
import { narratedPlan } from '../../../tools/chapters/narrated-plan.ts';
import { ChapterRecorder, type RecordedChapter } from '../../../tools/chapters/record.ts';
import { limitHeapGrowth } from '../../../tools/io/heap-growth.ts';
import { masked } from '../../../tools/io/hiding/masks.ts';
import { inert, outcomeText, painter, print, printError, StreamWriter } from '../../../tools/io/output.ts';
import { messageOf } from '../../../tools/io/session-file.ts';
import { caveatLines } from '../../../tools/report/caveats.ts';
import { recordsMember } from '../../../tools/report/figures.ts';
import { measurementJson } from '../../../tools/report/measurements.ts';
import type { CheckedRun, CheckOptions } from '../../../tools/run/check-test.ts';
import { withRefusal } from '../../../tools/run/refused-plan.ts';
import type { ScriptOutcome } from '../../../tools/run/session-run.ts';
import { withCaveatCount } from '../../../tools/sweep/caveat-text.ts';
import { type Caveat, caveatsMember } from '../../../tools/sweep/caveats.ts';
import type { Judgement } from '../../../tools/sweep/judge.ts';
import type { Review } from '../../../tools/sweep/review.ts';
import { shownCaveats } from '../caveat-flags.ts';
import { deferSignals } from '../ending.ts';
import { printChapters, textsFor } from './chapters.ts';
import { figuresOf, figureTexts } from './figures.ts';
import type { RunFlags } from './flags.ts';
import type { ShownRun } from './page.ts';
import {
  failureLines,
  judgeRuns,
  outageNotes,
  type ProgramOutcome,
  type RunRequest,
  replayOf,
  resultJson,
  reviewMessages,
  runProgram,
} from './program.ts';
import { isScenario, type Runnable } from './programs.ts';
import { failureReport, failureText } from './report.ts';

/** A run that has ended, with everything that is printed about it. */
interface FinishedRun {
  readonly request: RunRequest;
  readonly outcome: ProgramOutcome;
  readonly review: Review;
  /** Equal to `outcome.result`, unless the review has failed a run that passed. */
  readonly result: ScriptOutcome;
  /** The diagnosis of its failure. */
  readonly report: string | undefined;
  readonly wallMilliseconds: number;
  readonly metWaits: number;
}

/**
 * @param onJudged receives the run with its verdict
 * @param onPage receives the run's part of the page of `--html`
 * @returns the exit code
 */
export async function runOnce(
  request: RunRequest,
  flags: RunFlags,
  options: CheckOptions,
  onJudged: (judgement: Judgement<ProgramOutcome>) => void,
  onPage?: (run: ShownRun) => void,
): Promise<number> {
  const { file, program, name } = request;
  const isForReader = !flags.json && !flags.quiet;
  const hasStory = isScenario(program) && isForReader && !flags.chapters;
  if (hasStory) print(painter(process.stdout)('bold', inert(program.title)));

  const writer = new StreamWriter();
  const start = performance.now();
  const output = outputOf(program, flags, writer);
  let metWaits = 0;
  let recorder: ChapterRecorder | undefined;
  const { outcome, checked } = await runProgram(request, flags, {
    ...options,
    ...output,
    onStart: limitHeapGrowth,
    onSession: (session) => {
      output.onSession?.(session);
      session.onWaitMet = (what) => {
        metWaits += 1;
        if (hasStory)
          output.onLine?.({ at: session.swarm.world.now, kind: 'kept', who: '', text: `waited for ${what}` });
      };
      if (flags.chapters || onPage || flags.plan !== undefined) recorder = new ChapterRecorder(session);
    },
  });

  // Defer signals, so that a violation always gets its report. With `--step`, the user needs Ctrl-C to quit.
  if (!outcome.result.passed && !flags.step) deferSignals();
  const review = await judgeRuns({ file, guesses: program.guesses }, [name], [outcome], flags);
  onJudged(review);
  const result = reviewedResult(outcome.result, review);
  const diagnosis =
    checked && (isForReader || onPage) ? await failureReport(request, checked, review, flags) : undefined;
  const report = diagnosis && isForReader ? failureText(diagnosis, flags) : undefined;
  const wallMilliseconds = performance.now() - start;
  writer.endLine();
  const chapters = recorder?.chapters(failureLines({ ...outcome, result })) ?? [];
  if (flags.chapters) await printChapters(program, chapters, flags);
  if (hasStory || flags.chapters) print('');
  const finished = { request, outcome, review, result, report, wallMilliseconds, metWaits };
  if (flags.isTour && result.passed)
    print(textsFor(flags).tourPassed(result.assertions, Math.round(result.time / second)));
  else printOutcome(finished, flags);
  onPage?.({
    request,
    verdict: result.passed ? 'held' : (checked?.broken?.verdict ?? 'not tested'),
    summary: summaryText(finished, noColour),
    report: diagnosis,
    figures: figuresOf([program], [outcome]),
    chapters,
    caveats: review.caveats.map(({ text }) => text),
  });

  // The swarm could not be formed, so there is nothing to explain or record.
  if (checked === undefined) return result.exitCode;
  const isExplained = printExplanation(checked.run.session, flags);
  if (flags.plan !== undefined)
    await savePlan(flags.plan, request, flags, checked, recorder?.isNarrated ? chapters : undefined);
  return result.exitCode || (isExplained ? exitCodes.passed : exitCodes.failed);
}

/** Fails a run that has passed without testing what it should, for example because no fault exposed its property. */
function reviewedResult(result: ScriptOutcome, { problems: [problem] }: Review): ScriptOutcome {
  if (!result.passed || problem === undefined) return result;
  return { ...result, exitCode: exitCodes.failed, passed: false, failure: problem.message };
}

/** Prints the verdict and the remarks. A script's errors continue its own output, so they come before its verdict. */
function printOutcome(run: FinishedRun, flags: RunFlags): void {
  if (isScenario(run.request.program)) {
    printVerdict(run, flags);
    printRemarks(run, flags);
  } else {
    printRemarks(run, flags);
    printVerdict(run, flags);
  }
}

function summaryText({ request, result, wallMilliseconds, metWaits }: FinishedRun, paint: Paint): string {
  // Users copy the seed from this line, so it includes any suffix such as `@1.1`, which the JSON leaves out.
  const seed = chosenSeed(result.seed, request.seed);
  const text = outcomeText(request.program.name, { ...result, seed }, wallMilliseconds, paint, metWaits);
  const { handledFailures } = result;
  return handledFailures === undefined ? text : `${text}; ${count(handledFailures, 'failed check')} handled`;
}

function printVerdict(finished: FinishedRun, flags: RunFlags): void {
  const { json, keepGoing } = flags;
  const { request, outcome, review, result, wallMilliseconds } = finished;
  const { file, program } = request;
  const headline = (stream: NodeJS.WriteStream): string =>
    withCaveatCount(summaryText(finished, painter(stream)), shownCaveats(review.caveats, flags));
  const figures = figuresOf([program], [outcome]);
  const measurements = figures.flatMap((each) => each.measurements);
  const text = (stream: NodeJS.WriteStream): string =>
    [...figures.flatMap(figureTexts).map(inert), headline(stream)].join('\n');
  if (json) {
    const more = {
      ...(keepGoing && { properties: outcome.properties }),
      ...(measurements.length > 0 && { measurements }),
      ...recordsMember(figures),
      ...caveatsMember(review.caveats),
      wallMilliseconds: Math.round(wallMilliseconds),
    };
    print(JSON.stringify({ ...resultJson(file, program, result), ...more }, measurementJson));
  } else if (isScenario(program)) print(text(process.stdout));
  else printError(text(process.stderr));
}

function printRemarks({ request: { program }, outcome, review, report }: FinishedRun, flags: RunFlags): void {
  const paint = painter(process.stderr);
  for (const line of outcome.problems)
    printError(paint(isScenario(program) ? 'red' : undefined, inert(line)));
  if (report !== undefined) printError(`\n${report}\n`);

  // Below a failure, the reader needs only the caveats that may be its cause.
  const shown = shownCaveats(review.caveats, flags);
  const listed = report === undefined || flags.verbose ? shown : review.caveats.filter(mayCauseFailure);
  const caveats = caveatLines(listed);
  const lines = outcome.result.passed
    ? [...failedCommandNote(program, outcome), ...outageNotes(outcome), ...caveats, ...reviewMessages(review)]
    : [...caveats, ...review.warnings];
  for (const line of lines) printError(inert(line));
  if (caveatLines(shown.filter((each) => !listed.includes(each))).length > 0)
    printError('For all caveats, add --verbose.');

  if (flags.seed !== undefined && plainSeed(flags.seed) !== plainSeed(outcome.result.seed))
    printError(`warning: ${program.name} sets its own seed, so --seed is ignored`);
}

/** A note on failed commands. A plan gets none: its lines were typed, so their errors are part of its transcript. */
function failedCommandNote({ recorded }: Runnable, { failedCommands }: ProgramOutcome): readonly string[] {
  if (failedCommands === undefined || recorded !== undefined) return [];
  return [
    `note: ${listOf(failedCommands, 3)} failed without stopping the script. Use \`set -e\`, or append "|| true" where a command may fail.`,
  ];
}

/** A guessed startup time can cause a failure too, because it counts towards the time limit of a property. */
function mayCauseFailure({ kind, id }: Caveat): boolean {
  return (kind === 'not simulated' && id !== 'ideal-load-balancer') || id === 'startup-time';
}

/** @param chapters absent if the run has no `lab.say` */
async function savePlan(
  path: string,
  request: RunRequest,
  flags: RunFlags,
  checked: CheckedRun,
  chapters: readonly RecordedChapter[] | undefined,
): Promise<void> {
  const [{ run }, { recorded, name, title = name }] = [checked, request.program];
  // Exporting a script needs the bash parser, which is slow to load.
  const { writePlan } = await import('../../../tools/run/write-plan.ts');
  // A run that began with a saved world has no plan from the start, only the lines of its session.
  const plan = withRefusal(run.plan() ?? run.session.plan, run);
  // Running a plan records the same lines again, so the new plan need not be compared with the original run.
  if (recorded !== undefined) return await writePlan(path, recorded(plan));
  const original = { checked, command: replayOf(request, flags) };
  await writePlan(
    path,
    chapters ? narratedPlan(plan, { title, zh: request.program.zh }, chapters) : plan,
    original,
  );
}

/** The docker client prints 25 of these lines for each service if its output is not a terminal. */
const countdownLines = /^verify: Waiting \d+ seconds to verify that tasks are stable\.\.\.\n/gm;

/** The options that decide what is printed during the run. */
function outputOf(
  program: Runnable,
  { json, quiet, chapters, verbose, faults }: RunFlags,
  { out, err }: StreamWriter,
): CheckOptions {
  if (!isScenario(program)) {
    if (chapters) return {};
    if (quiet || json) return { err };
    const onSession = (session: Session): void => {
      session.faults.onLine = (line) => out(`${formatTime(session.swarm.world.now)}  fault: ${line}\n`);
    };
    // Under `--faults`, drop the countdown, because the reader looks for the faults among the lines.
    const withoutCountdown = (text: string): void => out(text.replace(countdownLines, ''));
    return { out: faults === undefined || verbose ? out : withoutCountdown, err, onSession };
  }
  if (quiet) return { hasStory: false };
  if (chapters) return {};
  const lineText = storyFormatter(painter(process.stdout));
  // A pipe has no width, and some terminals do not report theirs.
  const columns = process.stdout.columns || Number.POSITIVE_INFINITY;
  const printLine = (line: StoryLine): void => {
    // Defer signals after a violation. Its line has no actor, unlike the line of a failed command or task.
    if (line.kind === 'trouble' && line.who === '') deferSignals();
    print(
      json
        ? JSON.stringify(line)
        : wrapped(masked(lineText({ ...line, text: masked(String(line.text)) })), columns),
    );
  };
  if (json || verbose) return { onLine: printLine };
  // `onSession` is called once the swarm has formed. Print one summary line in place of the events before that.
  let isFormed = false;
  return {
    onLine: (line) => {
      if (isFormed) printLine(line);
    },
    onSession: ({ swarm }) => {
      isFormed = true;
      const leader = swarm.leader();
      if (leader === undefined) return;
      const text = `forms a swarm of ${count(swarm.machines.length, 'machine')}, and ${leader} leads`;
      printLine({ at: swarm.world.now, kind: 'command', who: 'operator', text });
    },
  };
}

/** @returns false if the subject does not exist, or if the run crashed and so cannot be replayed */
function printExplanation(session: Session, { explain: subject, json }: RunFlags): boolean {
  if (subject === undefined) return true;
  try {
    const explanation = explainSession(session, subject);
    print(json ? JSON.stringify({ explanation }) : `\n${inert(explanationText(explanation))}`);
    return true;
  } catch (error) {
    printError(`--explain ${subject}: ${messageOf(error)}`);
    return false;
  }
}
