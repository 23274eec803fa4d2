// The report of a property that did not hold: the script, the last events, the cause, and the replay command.

import { formatTime } from '../base/time.ts';
import { explain } from '../explain/explain.ts';
import { explanationText } from '../explain/text.ts';
import { storyFormatter } from '../observe/story-text.ts';
import { scriptText } from '../session/export/script-text.ts';
import type { Plan } from '../session/plan/plan.ts';
import type { PropertyFailure } from '../session/properties/failure.ts';
import type { Session } from '../session/session.ts';

/** How many lines of the story a report shows. */
const storyLines = 12;

/**
 * @param plan the plan that ran in this session
 * @param replay the command that reproduces the failure
 */
export function failureReport(
  failure: PropertyFailure,
  plan: Plan,
  session: Session,
  replay: string,
): string {
  const { promise, invariant, verdict = 'violated', at, found, subject } = failure;
  const script = indented(scriptText(plan));
  if (verdict === 'not tested')
    return `${promise}: not tested: ${found}\n\nThe script:\n\n${script}\n\nRun it again:\n\n    ${replay}`;
  const story = session.story.slice(-storyLines).map(storyFormatter((_, text) => text));
  const why = explained(session, subject);
  return [
    `${promise}${invariant === undefined ? '' : ` (${invariant})`}: violated at ${formatTime(at)}: ${found}`,
    `This script reproduces it:\n\n${script}`,
    `The last events:\n\n${indented(story.join('\n'))}`,
    ...(why === undefined ? [] : [`\`lab explain ${subject}\` says:\n\n${indented(why)}`]),
    `Run it again:\n\n    ${replay}`,
  ].join('\n\n');
}

function explained({ swarm }: Session, subject: string): string | undefined {
  try {
    return explanationText(explain(swarm.world, subject));
  } catch (error) {
    // A world that violated an invariant cannot be replayed to its end, and an unknown subject has no
    // explanation.
    if (error instanceof Error) return undefined;
    throw error;
  }
}

function indented(text: string): string {
  return text
    .trimEnd()
    .split('\n')
    .map((line) => (line === '' ? '' : `    ${line}`))
    .join('\n');
}
