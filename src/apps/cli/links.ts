// `--playground`: makes links that replay counterexamples and findings in swarmlab's web page.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { release } from '../../lab/base/release.ts';
import { listOf } from '../../lab/base/wording.ts';
import { linkText } from '../../lab/session/plan/link.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { second } from '../../simulation/model/duration.ts';
import { maskedTexts } from '../../tools/io/hiding/masks.ts';
import { watchValues, withoutValues } from '../../tools/report/hidden-values.ts';
import type { PlaygroundLink } from '../../tools/report/playground-link.ts';
import { underSchedule } from '../../tools/report/rerun.ts';
import type { CheckOptions, TestDefinition } from '../../tools/run/check-test.ts';
import { differenceWarning, type Original } from '../../tools/run/difference.ts';
import { stepErrorText } from '../../tools/run/optional-step.ts';
import { planToVerdict, replay } from '../../tools/run/plan.ts';
import type { Watched } from '../../tools/stack-check/grid/replay.ts';
import { causesOf } from '../../tools/tolerance/cause-groups.ts';
import type { Counterexample, ToleranceReport } from '../../tools/tolerance/result.ts';

interface LinkOptions extends Pick<CheckOptions, 'skipsRepair' | 'keepsGoing'> {
  readonly original?: Original;
  readonly watched?: Watched;
}

/**
 * Makes the link to a workload under a fault schedule.
 * @param subject undefined if the workload is not available
 */
export async function linkToRun(
  address: string,
  subject: TestDefinition | undefined,
  { seed, faults, replay: command }: Pick<Counterexample, 'seed' | 'faults' | 'replay'>,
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
  const { skipsRepair = false, keepsGoing = false } = subject;
  return await linkToPlan(address, plan, { skipsRepair, keepsGoing, original: { checked, command } });
}

/**
 * A link must not contain secrets, so it holds the plan with placeholders for the values of files and variables. This
 * replays the plan with and without those values, and returns a link only if both runs end in the same way.
 */
export async function linkToPlan(
  address: string,
  given: Plan,
  { original, watched, ...options }: LinkOptions = {},
): Promise<PlaygroundLink> {
  const settings = { ...options, sharesSometimes: true };
  const exposed = new Set<string>();
  try {
    const whole = await replay(given, original?.checked, settings);
    const shared = withoutValues(given, whole.run.session.swarm);
    const { difference, broken } = await replay(shared, whole, settings);
    const { plan, digest } = await planToVerdict(shared, { ...options, onSession: watchValues(exposed) });
    if (exposed.size > 0) return { missing: `it would hold the value of ${listOf([...exposed], 3)}` };
    if (difference !== undefined || Math.abs((broken?.at ?? 0) - (whole.broken?.at ?? 0)) >= second)
      return { missing: 'the run takes another course without the values of its files and variables' };
    const url = `${address}#${await linkText({ plan, digest, release, watched: watched && maskedTexts(watched, 'replay') })}`;
    if (original === undefined || whole.difference === undefined) return { url };
    return { url, warning: differenceWarning('the link', whole.difference, original.command) };
  } catch (error) {
    return {
      missing: error instanceof ScenarioFailure ? error.message : stepErrorText('repeat the run', error),
    };
  }
}

/** Each link costs four more runs. */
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
