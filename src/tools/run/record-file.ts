// Turns any runnable file into a recording. A plan or saved session is read as it is. A script or scenario
// is run once with seed 1, and its failures are printed to stderr.

import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Outcome } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { planText } from '../../lab/session/plan/read.ts';
import { fileKindOf } from '../io/file-kind.ts';
import { loadScenarios } from '../io/load-scenario.ts';
import { printError, StreamWriter } from '../io/output.ts';
import { messageOf, readSessionFile } from '../io/session-file.ts';
import { withLocation } from '../io/source-location.ts';
import { stopWatching, watchScenarioFile } from '../io/watchdog.ts';
import { type RunOptions, runScenarioIn } from './scenario.ts';
import { runScript } from './script.ts';

export interface RecordedFile {
  /** The text of a plan or saved session. For a script or scenario, the plan of its run. */
  readonly text: string;
  /** Whether the script or scenario failed. The reason has been printed. */
  readonly hasFailed: boolean;
}

const seed = '1';

type Recording = Pick<RunOptions, 'onPlan'>;

/** @throws ScenarioFailure if the file cannot be read, or fails before a plan is recorded */
export async function recordFile(file: string): Promise<RecordedFile> {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
    throw new ScenarioFailure(`${file}: there is no such file`);
  try {
    const kind = fileKindOf(file);
    if (kind === 'plan') return { text: readSessionFile(file), hasFailed: false };
    const plans: Plan[] = [];
    const record = kind === 'script' ? recordScript : recordScenario;
    const outcome = await record(file, { onPlan: (plan) => plans.push(plan) });
    if (!outcome.passed) printError(`${withLocation(file, outcome.stack)}: ${outcome.failure}`);
    const [plan] = plans;
    if (plan === undefined) throw new ScenarioFailure('no plan was recorded because of the error above');
    return { text: planText(plan), hasFailed: !outcome.passed };
  } catch (error) {
    const message = messageOf(error);
    throw new ScenarioFailure(message.startsWith(`${file}:`) ? message : `${file}: ${message}`);
  } finally {
    stopWatching();
  }
}

async function recordScript(file: string, recording: Recording): Promise<Outcome> {
  const writer = new StreamWriter();
  const outcome = await runScript(file, {
    seed,
    watchdog: true,
    out: () => {},
    err: writer.err,
    ...recording,
  });
  writer.endLine();
  return outcome;
}

function recordScenario(file: string, recording: Recording): Outcome {
  const onStart = watchScenarioFile(file);
  const scenarios = loadScenarios(file);
  const [scenario] = scenarios;
  if (scenario === undefined || scenarios.length > 1)
    throw new ScenarioFailure(`it has ${scenarios.length} scenarios: use a file that exports only one`);
  return runScenarioIn(dirname(file), scenario, { seed, onStart, ...recording });
}
