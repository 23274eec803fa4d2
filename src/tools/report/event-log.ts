// The last events of a failed run and their explanation, as preformatted text.

import { escapeControls, noColour } from '../../lab/base/screen.ts';
import { formatTime } from '../../lab/base/time.ts';
import { explain } from '../../lab/explain/explain.ts';
import { tooLongText } from '../../lab/explain/record.ts';
import { explanationText } from '../../lab/explain/text.ts';
import { storyText } from '../../lab/observe/story/story-text.ts';
import type { Session } from '../../lab/session/session.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { attempt } from '../../simulation/model/failure.ts';
import type { WholeOutage } from '../diagnosis/outage.ts';

const maxEvents = 12;

/**
 * @param named the service or node to explain. In place of `last`, the service of the outage is explained
 * @param outage the subject is explained as that leaves it, and not at the violation
 */
export function eventLog(session: Session, named: string | undefined, outage?: WholeOutage): string {
  const { cause } = outage ?? {};
  const subject = named === 'last' && cause && 'service' in cause ? cause.service.spec.name : named;
  const story = session.story.slice(-maxEvents).map((line) => storyText(line, noColour));
  const world = outage?.world ?? session.swarm.world;
  const tooLong = subject && tooLongText(world, subject);
  const why = subject && !tooLong && explained(world, subject);
  const when =
    outage === undefined
      ? ''
      : ` at ${formatTime(outage.world.now)}, if the run goes on and no fault is repaired`;
  return [
    section('The last events', story.join('\n')),
    ...(why ? [section(`\`lab explain ${subject}\` says${when}`, why)] : []),
    ...(tooLong ? [tooLong] : []),
  ].join('\n\n');
}

export function section(heading: string, text: string): string {
  return `${heading}:\n\n${indented(text)}`;
}

function explained(world: SwarmWorld, subject: string): string | undefined {
  // A world that violated an invariant cannot be replayed to its end, and an unknown subject has no
  // explanation.
  return attempt(Error, () => escapeControls(explanationText(explain(world, subject))));
}

function indented(text: string): string {
  return text
    .trimEnd()
    .split('\n')
    .map((line) => (line === '' ? '' : `    ${line}`))
    .join('\n');
}
