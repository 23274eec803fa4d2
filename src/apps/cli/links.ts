// `--playground`: makes links that replay counterexamples and findings in swarmlab's web page.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { release } from '../../lab/base/release.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { linkText } from '../../lab/session/plan/link.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { second } from '../../simulation/model/duration.ts';
import { maskedTexts } from '../../tools/io/hiding/masks.ts';
import { watchValues, withoutValues } from '../../tools/report/hidden-values.ts';
import {
  type LinkFlags,
  type NamedLink,
  type PlaygroundLink,
  withLinkHint,
} from '../../tools/report/playground-link.ts';
import type { Entry, Report } from '../../tools/report/report.ts';
import { expectedFailure, type WatchableRun } from '../../tools/report/rerun.ts';
import { type CheckOptions, faultSchedule } from '../../tools/run/check-test.ts';
import { differenceWarning, type Original } from '../../tools/run/difference.ts';
import { stepErrorText } from '../../tools/run/optional-step.ts';
import { planToCause, replay, type VerdictOptions } from '../../tools/run/plan.ts';
import type { Watched } from '../../tools/stack-check/grid/replay.ts';

/** The number of links is limited, because each costs five more runs. */
const maxLinks = 24;

/** Adds a link to each failed run of a report. Without `--playground`, an HTML report gets a hint about that flag. */
export async function withLinks(report: Report, flags: LinkFlags): Promise<Report> {
  const { playground, json, html } = flags;
  if (playground === undefined || (json && html === undefined)) return withLinkHint(report, flags);
  const links = new Map<Entry, NamedLink>();
  for (const entry of report.entries) {
    const { failedRun } = entry;
    if (failedRun === undefined || !('name' in failedRun) || links.size === maxLinks) continue;
    const link = await linkToRun(playground, failedRun);
    if (link !== undefined) links.set(entry, { ...link, name: failedRun.name });
  }
  return { ...report, entries: report.entries.map((entry) => ({ ...entry, link: links.get(entry) })) };
}

/** Undefined if the run has failed only because a fault changed nothing, which leaves nothing to watch. */
async function linkToRun(address: string, failedRun: WatchableRun): Promise<PlaygroundLink | undefined> {
  const { run, command, cause, skipsRepair = false } = failedRun;
  if (run === undefined) return { missing: 'the file that was tested could not be run here' };
  const checked = await run({}).catch((error) => stepErrorText('repeat the run', error));
  if (typeof checked === 'string') return { missing: checked };
  const failure = expectedFailure(checked, failedRun);
  if (failure === undefined) return { missing: 'the run did not fail in the same way again' };
  if (failure.property === faultSchedule) return undefined;
  const plan = checked.run.plan();
  if (plan === undefined) return { missing: 'the session was saved without its commands' };
  const { results, keepsGoing } = checked.run.session.properties;
  return await linkToPlan(address, plan, {
    skipsRepair,
    keepsGoing,
    original: { checked, command },
    property: results.findLast(({ text }) => text === failure.property),
    cause,
  });
}

interface LinkOptions
  extends Pick<CheckOptions, 'skipsRepair' | 'keepsGoing'>,
    Pick<VerdictOptions, 'property'> {
  readonly original?: Original;
  /** The link opens at a moment at which this cause is true. */
  readonly cause?: Cause | undefined;
  /** What the page highlights for a finding of the stack check. Its link opens at the violation in the replay. */
  readonly watched?: Watched;
}

/**
 * A link must not contain secrets, so it holds the plan with placeholders for the values of files and variables. This
 * replays the plan with and without those values, and returns a link only if both runs end in the same way.
 */
export async function linkToPlan(
  address: string,
  given: Plan,
  { original, property, cause, watched, ...options }: LinkOptions = {},
): Promise<PlaygroundLink> {
  const settings = { ...options, sharesSometimes: true };
  const exposed = new Set<string>();
  try {
    const whole = await replay(given, original?.checked, settings);
    const shared = withoutValues(given, whole.run.session.swarm);
    const { difference, broken } = await replay(shared, whole, settings);
    const onSession = watchValues(exposed);
    const { plan, digest, failure, moment } = await planToCause(shared, cause, {
      ...options,
      property,
      onSession,
    });
    if (exposed.size > 0) return { missing: `it would hold the value of ${listOf([...exposed], 3)}` };
    if (difference !== undefined || Math.abs((broken?.at ?? 0) - (whole.broken?.at ?? 0)) >= second)
      return { missing: 'the run takes another course without the values of its files and variables' };
    if (moment === undefined && (failure ?? watched) !== undefined)
      return { missing: 'no moment of its replay shows this failure' };
    const opening = watched ? maskedTexts(watched, 'replay') : moment;
    const url = `${address}#${await linkText({ plan, digest, release, watched: opening })}`;
    // Do not warn if the link shows the cause: a plan that is cut off within its last command ends in another state.
    const showsCause = cause !== undefined && moment !== undefined;
    if (original === undefined || whole.difference === undefined || showsCause) return { url };
    return { url, warning: differenceWarning('the link', whole.difference, original.command) };
  } catch (error) {
    return {
      missing: error instanceof ScenarioFailure ? error.message : stepErrorText('repeat the run', error),
    };
  }
}
