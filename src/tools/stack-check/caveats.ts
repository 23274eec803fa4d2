// The caveats of a stack check: those of every command, with its own wording of startup times and variables.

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

/** @param guesses the assumptions about the project, which all commands share */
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

/** A checkout often lacks the secret files that a deploy gets, so a missing file is no finding. */
export function absentFileCaveats(stacks: readonly StackFile[]): readonly StackCaveat[] {
  return [...new Set(stacks.flatMap(({ absentFiles = [] }) => absentFiles))].map((subject) => {
    const message = checkMessage('absentFile', subject);
    return { id: 'missing-file', kind: 'condition', subject, text: inEnglish(message), message };
  });
}

/** No trial cuts a machine off, which is what breaks an upper bound. */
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
