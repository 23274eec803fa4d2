// Turns any runnable file into a recording that the playground can replay. Without flags, a plan or saved session is
// read as it is. Anything else is run once, as `swarmlab run` would, and its failures are printed to stderr.

import { existsSync } from 'node:fs';
import {
  asUsageError,
  InvalidArgument,
  inFile,
  Rejection,
  ScenarioFailure,
} from '../../../lab/base/failure.ts';
import { isError } from '../../../lab/base/is-error.ts';
import { checkProperty } from '../../../lab/properties/conditions/parse.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { planListText } from '../../../lab/session/plan/plan-list.ts';
import { planText } from '../../../lab/session/plan/read.ts';
import { chosenSeed } from '../../../lab/session/seed-format.ts';
import { narratedPlan } from '../../../tools/chapters/narrated-plan.ts';
import { ChapterRecorder } from '../../../tools/chapters/record.ts';
import { fileKindOf } from '../../../tools/io/file-kind.ts';
import { printError, StreamWriter } from '../../../tools/io/output.ts';
import { readSessionFile } from '../../../tools/io/session-file.ts';
import { stopWatching } from '../../../tools/io/watchdog.ts';
import { guessLines } from '../../../tools/project/guess-lines.ts';
import { titleCause } from '../../../tools/report/failure-entry.ts';
import { differenceWarning, stateDifference } from '../../../tools/run/difference.ts';
import { type OpeningMoment, planToCause, replay } from '../../../tools/run/plan.ts';
import type { RunFlags } from './flags.ts';
import { failureLines, followOutage, replayOf, runProgram } from './program.ts';
import { announceSettings, isScenario, otherRunsOf, programsIn, type Runnable } from './programs.ts';

export interface RecordedFile {
  /** The text of a plan or saved session. For a script or scenario, the plan of each run. */
  readonly text: string;
  /** Whether the run failed. The reason has been printed. */
  readonly hasFailed: boolean;
  /** Whether a scenario was ended by a mistake in its code, such as a TypeError, and not by the swarm's behaviour. */
  readonly hasMistake?: boolean;
  /** For a single run with a violation: the moment that shows its cause. */
  readonly moment?: OpeningMoment | undefined;
}

/**
 * @param path absent for the services of `--swarm`
 * @param flags only those that the user has given
 * @throws ScenarioFailure if the file cannot be read, or fails before a plan is recorded
 */
export async function recordFile(path: string | undefined, flags: RunFlags = {}): Promise<RecordedFile> {
  const file = path ?? flags.swarm ?? '';
  if (!existsSync(file)) throw new ScenarioFailure(`${file}: there is no such file`);
  for (const text of flags.property ?? []) asUsageError(() => checkProperty('--property', text));
  asUsageError(() => parseSchedule('--faults', flags.faults ?? 'none'));
  try {
    if (Object.keys(flags).length === 0 && fileKindOf(file) === 'plan')
      return { text: readSessionFile(file), hasFailed: false };
    await announceSettings(path, flags, otherRunsOf(flags));
    const runs: RecordedRun[] = [];
    for (const program of await programsIn(path, flags)) runs.push(await recordRun(file, program, flags));
    const text =
      runs.length === 1
        ? runs.map(({ plan }) => planText(plan)).join('')
        : planListText(runs.map(({ plan }) => plan));
    return {
      text,
      hasFailed: runs.some((run) => run.hasFailed),
      hasMistake: runs.some((run) => run.hasMistake),
      moment: runs.length === 1 ? runs[0]?.moment : undefined,
    };
  } catch (error) {
    throw inFile(file, error);
  } finally {
    stopWatching();
  }
}

interface RecordedRun extends Omit<RecordedFile, 'text'> {
  readonly plan: Plan;
}

async function recordRun(file: string, program: Runnable, flags: RunFlags): Promise<RecordedRun> {
  for (const line of guessLines(program.guesses)) printError(line);
  const seed = chosenSeed(flags.seed, program.seed);
  let recorder: ChapterRecorder | undefined;
  const writer = new StreamWriter();
  const request = { file, program, seed, name: seed };
  const { outcome, checked } = await runProgram(request, flags, {
    err: writer.err,
    hasStory: false,
    onSession: (session) => {
      recorder = new ChapterRecorder(session);
    },
  });
  writer.endLine();
  const { result, problems } = outcome;
  if (checked === undefined) throw new ScenarioFailure(problems.join('\n'));
  for (const line of result.passed || problems.length > 0 ? problems : [`${file}: ${result.failure}`])
    printError(line);
  const { session, plan } = checked.run;
  const recorded = plan() ?? session.plan;
  const chapters = recorder?.chapters(failureLines(outcome)) ?? [];
  const settings = { skipsRepair: flags.repair === false, keepsGoing: flags.keepGoing === true };
  // Narrate the run in chapters. A project is only a starting point, and a violation opens at its moment instead.
  const [failure] = session.properties.failures;
  const isStory = failure === undefined && program.guesses === undefined;
  const shown = isStory
    ? narratedPlan(recorded, { title: program.title ?? program.name, zh: program.zh }, chapters)
    : recorded;
  const cause = failure && titleCause(await followOutage(program, flags, { checked, failure }));
  // Stop the watchdog, because the replay runs none of the user's code, and may take long.
  stopWatching();
  const replayed = await replay(shown, checked, settings);
  // A narrated run reports failed checks and waits in its last chapter, so compare only the final states.
  const difference =
    isStory && replayed.broken === undefined ? stateDifference(checked, replayed) : replayed.difference;
  if (difference !== undefined)
    printError(differenceWarning('the page', difference, replayOf(request, flags)));
  const hasMistake = isScenario(program) && isMistake(checked.run.failure?.cause);
  if (failure === undefined) return { plan: shown, hasFailed: !result.passed, hasMistake };
  const property = session.properties.results.findLast(({ text }) => text === failure.property);
  const judged = await planToCause(recorded, cause, { ...settings, property });
  return { plan: judged.plan, hasFailed: true, hasMistake, moment: judged.moment };
}

/** A failed assertion, wait or command is a result of the run. Anything else that a scenario throws is a mistake. */
function isMistake(thrown: unknown): boolean {
  if (thrown instanceof ScenarioFailure) return thrown instanceof InvalidArgument;
  const isAssertion = isError(thrown) && thrown.name === 'AssertionError';
  return thrown !== undefined && !(thrown instanceof Rejection) && !isAssertion;
}
