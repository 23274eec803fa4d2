// `--playground`: makes links that replay counterexamples and findings in swarmlab's web page.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { release } from '../../lab/base/release.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { linkText } from '../../lab/session/plan/link.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Session } from '../../lab/session/session.ts';
import { second } from '../../simulation/model/duration.ts';
import { type SeenValues, watchValues, withoutValues } from '../../tools/report/hidden-values.ts';
import type { PlaygroundLink } from '../../tools/report/playground-link.ts';
import { underSchedule } from '../../tools/report/rerun.ts';
import type { TestDefinition } from '../../tools/run/check-test.ts';
import { stepErrorText } from '../../tools/run/optional-step.ts';
import { planToVerdict } from '../../tools/run/plan.ts';
import { causesOf } from '../../tools/tolerance/cause-groups.ts';
import type { Counterexample, ToleranceReport } from '../../tools/tolerance/result.ts';

interface LinkOptions {
  readonly skipsRepair?: boolean;
  /** Whether the run from which the plan was recorded has violated a property. */
  readonly isViolated?: boolean;
}

/**
 * Makes the link to a workload under a fault schedule.
 * @param subject undefined if the workload is not available
 */
export async function linkToRun(
  address: string,
  subject: TestDefinition | undefined,
  { seed, faults }: { readonly seed: string; readonly faults: string },
): Promise<PlaygroundLink> {
  if (subject === undefined) return { missing: 'the file that was tested could not be run here' };
  const checked = await underSchedule(
    subject,
    seed,
    faults,
  )({}).catch((error) => stepErrorText('repeat the run', error));
  if (typeof checked === 'string') return { missing: checked };
  const { run } = checked;
  const plan = run.plan();
  if (plan === undefined) return { missing: 'the session was saved without its commands' };
  const { skipsRepair = false } = subject;
  return await linkToPlan(address, plan, { skipsRepair, isViolated: run.session.properties.hasFailed });
}

/**
 * A link must not contain secrets, so it holds the plan with placeholders for the values of files and variables. This
 * replays the plan with and without those values, and returns a link only if both runs fail in the same way.
 */
export async function linkToPlan(
  address: string,
  given: Plan,
  { skipsRepair = false, isViolated = false }: LinkOptions = {},
): Promise<PlaygroundLink> {
  const replay = async (plan: Plan) => {
    const seen: SeenValues = { variables: new Set(), exposed: new Set() };
    const onSession = (session: Session): void => {
      watchValues(session.swarm, seen);
      session.onWorldReplaced(() => watchValues(session.swarm, seen));
    };
    return { ...(await planToVerdict(plan, { skipsRepair, onSession })), ...seen };
  };
  try {
    const whole = await replay(given);
    if (isViolated && whole.failure === undefined)
      return { missing: 'the recorded commands of the run do not violate the property again' };
    const { plan, digest, failure, exposed } = await replay(withoutValues(given, whole.variables));
    if (exposed.size > 0) return { missing: `it would hold the value of ${listOf([...exposed], 3)}` };
    if (!failsAlike(failure, whole.failure))
      return { missing: 'the run takes another course without the values of its files and variables' };
    return { url: `${address}#${await linkText({ plan, digest, release })}` };
  } catch (error) {
    return {
      missing: error instanceof ScenarioFailure ? error.message : stepErrorText('repeat the run', error),
    };
  }
}

function failsAlike(one: PropertyFailure | undefined, other: PropertyFailure | undefined): boolean {
  if (one === undefined || other === undefined) return one === other;
  return one.property === other.property && one.never === other.never && Math.abs(one.at - other.at) < second;
}

/** Each link costs three more runs. */
const maxCauseLinks = 24;

/**
 * Makes the links for the counterexamples that the report of a tolerance search shows.
 * @param address the address of the playground; without it there are no links
 * @param subjects the workload of each file
 */
export async function causeLinks(
  address: string | undefined,
  { files }: ToleranceReport,
  subjects: readonly TestDefinition[],
): Promise<ReadonlyMap<Counterexample, PlaygroundLink>> {
  const links = new Map<Counterexample, PlaygroundLink>();
  if (address === undefined) return links;
  for (const [i, file] of files.entries())
    for (const { breakages } of causesOf(file).flat().slice(0, maxCauseLinks))
      links.set(breakages[0].example, await linkToRun(address, subjects[i], breakages[0].example));
  return links;
}
