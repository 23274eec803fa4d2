// The `swarmlab` command in the page. It adds the commands that repeat a run to those that lessons have, and hands over
// the plan of that run to be shown. Loaded on demand.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { type Language, languageOf } from '../../../lab/base/language.ts';
import { stackName } from '../../../lab/base/stack-name.ts';
import { FileSystemError } from '../../../lab/bash/files.ts';
import type { Call } from '../../../lab/bash/shell.ts';
import { checkProperty } from '../../../lab/properties/conditions/parse.ts';
import { embeddedPlan } from '../../../lab/session/export/embedded.ts';
import { fromSchedule } from '../../../lab/session/faults/injector.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { isPlan, readPlan } from '../../../lab/session/plan/read.ts';
import type { AsyncProgram } from '../../../lab/shell/async-programs.ts';
import { campaignProgram } from '../../../tools/lessons/campaign-program.ts';
import { checkTest } from '../../../tools/run/check-test.ts';
import { planToVerdict } from '../../../tools/run/plan-to-verdict.ts';
import { planWorkload } from '../../../tools/run/plan-workload.ts';
import { scriptWorkload } from '../../../tools/run/script-workload.ts';
import { problemLines, scriptOutcome } from '../../../tools/run/session-run.ts';
import type { Test } from '../../../tools/run/test.ts';
import { WorkloadFiles } from '../../../tools/run/workload-files.ts';
import { isScenarioName } from '../scenario-name.ts';
import { swarmlabTexts } from './swarmlab-texts.ts';

/** A run that a command has made, to be shown on a branch of this name. */
export interface Replay {
  readonly name: string;
  readonly plan: Plan;
}

type Texts = (typeof swarmlabTexts)[Language];

const flagsWithValue = ['--seed', '--property', '--faults', '--play'];
const switches = ['--keep-going', '--no-repair', '--invariants', '--strict'];
const stackFile = /\.ya?ml$/i;

export async function* swarmlabProgram(
  call: Call,
  onReplay: (replay: Replay) => void,
): ReturnType<AsyncProgram> {
  const [command = '', ...args] = call.args.flatMap((arg) => /^(--[\w-]+)=(.*)$/s.exec(arg)?.slice(1) ?? arg);
  const t = swarmlabTexts[languageOf((name) => call.env.get(name)) ?? 'en'];
  const playsFinding = command === 'check' && args.includes('--play');
  if (!playsFinding && !['run', 'play', 'tolerance'].includes(command)) {
    const status = yield* campaignProgram(call);
    if (command !== 'campaign' && command !== 'check') call.errors.print(`  ${runUsage}\n`);
    return status;
  }
  try {
    if (command === 'tolerance') throw new ScenarioFailure(t.noTolerance);
    const request = readRequest(args, call, t);
    yield;
    const { plan, status } = await (playsFinding ? finding(request) : repeat(request, call, t));
    onReplay({ name: `${command} ${request.file}`, plan });
    call.output.print(`${t.isOnBranch}\n`);
    return status;
  } catch (error) {
    if (!(error instanceof ScenarioFailure || error instanceof FileSystemError)) throw error;
    call.errors.print(`swarmlab: ${error.message}\n`);
    return 2;
  }
}

const runUsage = "swarmlab run FILE [--seed SEED] [--property 'PROPERTY']... [--faults 'SCHEDULE']";

interface Request {
  readonly file: string;
  readonly text: string;
  /** Those beside it. */
  readonly files: WorkloadFiles;
  /** The values of each flag. */
  readonly flags: ReadonlyMap<string, readonly string[]>;
}

function readRequest(args: readonly string[], { shell }: Call, t: Texts): Request {
  const [words, names]: [string[], string[]] = [[...args], []];
  const flags = new Map<string, readonly string[]>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (flagsWithValue.includes(word)) flags.set(word, [...(flags.get(word) ?? []), words.shift() ?? '']);
    else if (switches.includes(word)) flags.set(word, []);
    else if (word.startsWith('-')) throw new ScenarioFailure(t.noFlag(word));
    else names.push(word);
  }
  const [file] = names;
  if (file === undefined || names.length > 1 || [...flags.values()].flat().includes(''))
    throw new ScenarioFailure(t.usage(runUsage));
  if (isScenarioName(file)) throw new ScenarioFailure(t.noScenario(file));
  const path = shell.path(file);
  const folder = shell.files.find(path.slice(0, path.lastIndexOf('/')) || '/');
  if (shell.files.find(path)?.kind !== 'file' || folder?.kind !== 'folder')
    throw new ScenarioFailure(t.noFile(file));
  return { file, text: shell.files.read(path), files: new WorkloadFiles(folder), flags };
}

interface Repeated {
  readonly plan: Plan;
  readonly status: number;
}

async function repeat(request: Request, { output, errors }: Call, t: Texts): Promise<Repeated> {
  const { file, flags } = request;
  const [schedule, skipsRepair] = [flags.get('--faults')?.at(-1), flags.has('--no-repair')];
  const faults = schedule === undefined ? undefined : fromSchedule(parseSchedule('--faults', schedule));
  const test = await testOf(request);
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

async function testOf({ file, text, files, flags }: Request): Promise<Test> {
  const properties = flags.get('--property') ?? [];
  for (const property of properties) checkProperty('--property', property);
  if (stackFile.test(file)) {
    const { Deployments } = await import('../../../tools/project/workload.ts');
    const stacks = [{ ...stackOf(file, text), env: [] }];
    const deployments = new Deployments({ options: {}, settings: ['', 'swarmlab.yml'], stacks });
    return { workload: deployments.workload(properties), seed: '1' };
  }
  const json = isPlan(text) ? text : embeddedPlan(text);
  if (json === undefined)
    return { workload: scriptWorkload({ file, text }, files.fill), properties, seed: '1' };
  const plan = readPlan(json);
  return { workload: planWorkload(plan, files.fill), properties, seed: plan.seed };
}

async function finding({ file, text, flags }: Request): Promise<Repeated> {
  const [{ checkStack }, { findingPlan }, { numberedFinding }] = await Promise.all([
    import('../../../tools/stack-check/check.ts'),
    import('../../../tools/stack-check/finding-plan.ts'),
    import('../../../tools/stack-check/show.ts'),
  ]);
  const result = await checkStack({ ...stackOf(file, text), env: new Map() });
  const number = Number(flags.get('--play')?.at(-1));
  return { plan: await findingPlan(numberedFinding(result, '--play', number), result), status: 0 };
}

function stackOf(path: string, text: string) {
  return { stack: stackName(path.slice(path.lastIndexOf('/') + 1)), path, text };
}
