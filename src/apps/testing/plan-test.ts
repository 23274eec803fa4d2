// Runs one plan (a test of `swarmlab/testing`) for `holds`, and returns its verdict. A failure is shrunk and
// reported only when the caller asks for the report.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { count } from '../../lab/base/wording.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { emptySchedule } from '../../lab/session/faults/schedule.ts';
import { raceLine } from '../../lab/session/races.ts';
import { underSchedule } from '../../tools/report/rerun.ts';
import type { CheckedRun, TestDefinition } from '../../tools/run/check-test.ts';
import { failedCommandText, firstUnexplained } from '../../tools/run/failed-commands.ts';
import type { Fork } from '../../tools/search/fork.ts';
import { luckyRaces } from '../../tools/search/harmful-sides.ts';
import { Sweep } from '../../tools/sweep/sweep.ts';
import type { Finding } from '../client/findings.ts';
import { ClientSearch, type SearchResult } from '../client/search.ts';
import { withPage } from './error-text.ts';
import { announceSettings, hasMachines } from './open-system.ts';
import { planToRun, withFaultsBeside } from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';
import { planError } from './plan-report.ts';
import { clientTestOf, runPlanOnce } from './plan-run.ts';
import type { Expectations, PlanSubject } from './plan-subject.ts';
import { hasClient, subjectOf } from './plan-subject.ts';
import { linesReplayText, replayText } from './replay.ts';
import { shrunk } from './shrink.ts';

export interface PlanVerdict extends Pick<PlanSubject, 'deployments'> {
  /** The plan as it was run. */
  readonly plan: TestPlan;
  readonly checked: CheckedRun;
  /** A copy of the run after its setup, from which the search of its system can start. */
  readonly fork?: Fork | undefined;
  /** Builds the error of a failed plan; absent if it passed. It shrinks the faults, which takes many runs. */
  readonly describe?: () => Promise<Error>;
}

export async function testPlan(given: TestPlan, expectations: Expectations): Promise<PlanVerdict> {
  const plan = planToRun(given);
  const subject = await subjectOf(plan, expectations);
  await checkSettingsOnce(plan, subject);
  const { deployments } = subject;
  const forks: Fork[] = [];
  const checked = await runPlanOnce(plan, subject, (fork) => forks.push(fork));
  // If the setup has called `lab faults begin`, fault commands after the setup come too late. Only a run
  // reveals that call, so run the plan again with its faults as data.
  const withFaultData = withFaultsBeside(plan);
  if (withFaultData !== plan && checked.run.session.faults.isRequested)
    return testPlan(withFaultData, expectations);

  const problem = await whyNotTested(plan, subject, checked);
  if (problem !== undefined)
    return {
      plan,
      checked,
      deployments,
      describe: async () => new Error(`The plan was not tested: ${problem}`),
    };
  if (checked.broken === undefined && !checked.run.session.faults.hasSource)
    return await tryHarmfulLines(plan, subject, checked);
  return { ...verdictOf(plan, subject, checked), fork: forks[0] };
}

/** The values of the option `set` that have been checked. All plans of one generator share one list. */
const checkedSettings = new WeakSet<readonly string[]>();

async function checkSettingsOnce({ set, seed }: TestPlan, { workload }: PlanSubject): Promise<void> {
  if (set === undefined || checkedSettings.has(set)) return;
  await announceSettings(workload, seed, set);
  checkedSettings.add(set);
}

/** Like `tryHarmfulSides`, for a plan without a schedule. Its replay has only lines, so a line forces the race. */
async function tryHarmfulLines(
  plan: TestPlan,
  subject: PlanSubject,
  checked: CheckedRun,
): Promise<PlanVerdict> {
  const repeats: CheckedRun[] = [];
  for (const name of luckyRaces(checked.run.session.metRaces)) {
    const forced = {
      ...plan,
      lines: [{ at: '0s', type: raceLine({ name, mode: 'always' }) }, ...plan.lines],
    };
    const forcedSubject = await subjectOf(forced, subject.expectations);
    const repeat = await runPlanOnce(forced, forcedSubject);
    if (repeat.broken !== undefined) return verdictOf(forced, forcedSubject, repeat);
    repeats.push(repeat);
  }
  return verdictOf(plan, subject, { ...checked, repeats });
}

export function verdictOf(plan: TestPlan, subject: PlanSubject, checked: CheckedRun): PlanVerdict {
  const { deployments } = subject;
  const { broken } = checked;
  if (broken === undefined) return { plan, checked, deployments };
  return {
    plan,
    checked,
    deployments,
    describe: async () => planError(await shrunk(plan, subject, checked, broken)),
  };
}

async function whyNotTested(
  plan: TestPlan,
  { workload }: TestDefinition,
  checked: CheckedRun,
): Promise<string | undefined> {
  const { seed, file, machines } = plan;
  const { session } = checked.run;
  if (machines !== undefined && !hasMachines(session, machines))
    return `${file} makes a swarm of its own: remove that, or the options managers, workers, nodes and cluster.`;
  const faults = session.faults.hasSource ? fromSchedule(emptySchedule) : undefined;
  const command = await firstUnexplained({ workload, seed, faults }, checked);
  const replay =
    faults === undefined
      ? linesReplayText(plan)
      : replayText(plan, session.beginning.cluster, 'none', /* isFlaky */ false);
  return command && `${failedCommandText(command)}.\n${replay}`;
}

/**
 * Runs the client of a plan once for each fault at each of its requests.
 * @returns the result, and for each distinct failure the code that repeats it
 */
export async function testEveryRequest(
  plan: TestPlan,
  given: Expectations,
): Promise<
  { readonly result: SearchResult; readonly replays: readonly string[] } & Pick<PlanSubject, 'deployments'>
> {
  if (!hasClient(plan) || plan.schedule !== undefined)
    throw new ScenarioFailure(
      'assertEveryRequest needs plans with `client` or `program`, and without `replay`',
    );
  const subject = await subjectOf(plan, given);
  const search = await ClientSearch.atEveryRequest(clientTestOf(plan, subject));
  const sweep = new Sweep(search);
  sweep.onOutcome = (outcome) => given.progress.announce(outcome, outcome.seed, outcome.schedule);
  const result = search.result(
    await given.progress.finish(sweep, (done) => `${count(done, 'run')} with a fault at a request`),
  );
  const replays: string[] = [];
  const findings: Finding[] = [];
  for (const finding of result.findings) {
    const { schedule } = finding.outcome;
    replays.push(replayText(plan, search.cluster ?? plan.cluster, schedule, await search.isFlaky(finding)));
    findings.push(
      await withPage(finding, `run ${finding.position}`, underSchedule(subject, plan.seed, schedule)),
    );
  }
  return { result: { ...result, findings }, replays, deployments: subject.deployments };
}
