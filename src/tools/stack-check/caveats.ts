// Builds the caveats of `swarmlab check`. A caveat is a limit on what the result shows, such as a guess that it depends
// on, or a failure that was not tried.

import { groupsOf } from '../../lab/base/groups.ts';
import { boundsOf } from '../../lab/properties/bounds.ts';
import { limitsOutages } from '../../lab/properties/result.ts';
import { type Assumption, assumptionInEnglish, withAssumedStartup } from '../project/assumptions.ts';
import { list, type Message, msg } from '../project/catalogue/message.ts';
import type { StackFile } from '../project/load/stack-file.ts';
import { userProperties } from '../project/properties.ts';
import type { StackService } from '../project/services/services.ts';
import type { WithNotSimulated } from '../run/not-simulated.ts';
import { caveatOfGuess, caveatsOf } from '../sweep/caveats.ts';
import { msg as checkMessage, inEnglish } from './catalogue/message.ts';
import type { StackCaveat } from './result.ts';

/** @param guesses the guesses that all commands report. Skips those whose ID the check words in its own way */
export function stackCaveats(
  assumptions: readonly Assumption<Message>[],
  services: readonly StackService[],
  guesses: readonly Assumption<Message>[],
  trials: WithNotSimulated,
): readonly StackCaveat[] {
  const times = groupsOf(withAssumedStartup(services), ({ profile }) => profile.respondsAfter).map(
    (alike): Assumption<Message> => {
      const images = alike.map(({ image }) => image);
      const text = msg('startupTime', alike[0].profile.respondsAfter, list(images, 8));
      return { id: 'startup-time', about: 'program', text, isCondition: false };
    },
  );
  const own = [...assumptions, ...times];
  const others = guesses.filter(({ id }) => own.every((each) => each.id !== id));
  return [
    ...[...own, ...others].map((each) => ({
      ...caveatOfGuess(assumptionInEnglish(each)),
      message: each.text,
      ...(each.answer && { answer: each.answer }),
    })),
    ...caveatsOf({ outcomes: [trials], properties: [], notes: [] }),
  ];
}

/** A caveat for each missing file. It is not an error, because a checkout often lacks the secret files of a deploy. */
export function absentFileCaveats(stacks: readonly StackFile[]): readonly StackCaveat[] {
  return [...new Set(stacks.flatMap(({ absentFiles = [] }) => absentFiles))].map((subject) => {
    const message = checkMessage('absentFile', subject);
    return { id: 'missing-file', kind: 'condition', subject, text: inEnglish(message), message };
  });
}

/**
 * A caveat for each property with an upper bound, such as `web.running <= 1`. Isolating a machine can break such a
 * bound, and by default the check does not try that.
 */
export function upperBoundCaveats(
  lines: readonly string[],
  services: readonly StackService[],
): readonly StackCaveat[] {
  return userProperties(lines, services, true).flatMap((property) => {
    const { condition, text } = property;
    if (condition.kind !== 'running' || !limitsOutages(property) || !boundsOf(property).hasUpperBound)
      return [];
    const message = checkMessage('neverCutOff', condition.service, text);
    return {
      id: 'never-isolated',
      kind: 'condition',
      subject: condition.service,
      properties: [text],
      text: inEnglish(message),
      message,
    };
  });
}
