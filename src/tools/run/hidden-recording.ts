// Prepares a recording for sharing: removes the values that a report would hide, and checks that it runs alike.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { planListText, readPlanList } from '../../lab/session/plan/plan-list.ts';
import { isPlan, planText, readPlan } from '../../lab/session/plan/read.ts';
import { Session } from '../../lab/session/session.ts';
import { readRealSwarm } from '../../lab/setup/real-swarm/cluster.ts';
import { isInspectOutput } from '../../lab/setup/real-swarm/read.ts';
import { maskedTexts, runValues } from '../io/hiding/masks.ts';
import { type CheckedRun, checkTest } from './check-test.ts';
import { replay } from './plan.ts';
import { sessionWorkload } from './plan-workload.ts';

export interface HiddenRecording {
  readonly text: string;
  /** How the run of the masked recording differs from the original, as a clause; undefined if it does not. */
  readonly difference: string | undefined;
}

/** Keep going after a violation, or the run would not use, and so not hide, the values of its later lines. */
const settings = { keepsGoing: true, hasStory: false };

/**
 * @param text a plan, a list of plans, a saved session, or the output of `docker inspect`
 * @throws ScenarioFailure if it is none of these, or its values cannot be removed
 */
export async function hiddenRecording(text: string): Promise<HiddenRecording> {
  const plans = plansIn(text);
  if (plans === undefined) return await hiddenSession(text);
  const hidden: Plan[] = [];
  let difference: string | undefined;
  for (const plan of plans) {
    const original = await findValues(plan);
    const shown = maskedTexts(plan, 'replay');
    if (planText(shown) !== planText(plan)) difference ??= await differenceFrom(original, shown);
    hidden.push(shown);
  }
  return { text: hidden.length === 1 ? hidden.map(planText).join('') : planListText(hidden), difference };
}

function plansIn(text: string): readonly Plan[] | undefined {
  if (isPlan(text)) return [readPlan(text)];
  if (!isInspectOutput(text)) return readPlanList(text);
  return [{ swarmlab: 'plan', version: 1, seed: '1', cluster: readRealSwarm(text).cluster, lines: [] }];
}

/** A saved world cannot be edited, so a session with hidden values is replaced by the plan of its commands. */
async function hiddenSession(text: string): Promise<HiddenRecording> {
  const workload = sessionWorkload(text);
  const saved = new Session({ ...workload.setup, seed: '1' }, { hasStory: false });
  const { files = [] } = saved.load(text)?.workspace ?? {};
  const plan = saved.history && saved.plan;
  // Run the commands too, because they have values that the saved world lacks, such as the input of `docker login`.
  if (plan !== undefined) await findValues(plan);
  const original = await checkTest({ workload, seed: saved.beginning.seed }, settings);
  for (const file of files) original.run.session.valueWatcher?.input([], file.text);
  if (runValues().every(({ kind }) => kind === 'name')) return { text, difference: undefined };
  if (plan === undefined)
    throw new ScenarioFailure(
      'its passwords cannot be hidden, because it was saved without its commands: name a script or a plan instead',
    );
  const shown = maskedTexts(plan, 'replay');
  return { text: planText(shown), difference: await differenceFrom(original, shown) };
}

/** Registers the values that a plan uses, and the credentials in lines that never run and in files that nothing reads. */
async function findValues(plan: Plan): Promise<CheckedRun> {
  const checked = await replay(plan, undefined, settings);
  for (const { type } of plan.lines) checked.run.session.valueWatcher?.input([], type);
  return checked;
}

async function differenceFrom(original: CheckedRun, plan: Plan): Promise<string | undefined> {
  return (await replay(plan, original, settings)).difference;
}
