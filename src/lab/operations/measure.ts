// Operations that start and look up measurements, which record the outages of a condition.

import { equalData } from '../../simulation/model/equal.ts';
import { failureWith } from '../base/failure.ts';
import type { Property } from '../properties/conditions/condition.ts';
import { withFullNames } from '../properties/conditions/full-names.ts';
import { parseCondition } from '../properties/conditions/parse.ts';
import type { Meter } from '../properties/meter.ts';
import type { Session } from '../session/session.ts';

/** @throws ScenarioFailure if the condition is malformed */
export function measuredProperty(words: readonly string[]): Property {
  const condition = parseCondition(words);
  return { text: words.join(' ').trim(), operator: 'always', condition, within: undefined };
}

export function measure({ properties, swarm }: Session, words: readonly string[]): Meter {
  const property = measuredProperty(words);
  return properties.measure({ ...property, condition: withFullNames(property.condition, swarm) });
}

/**
 * @param words a condition, or empty for any
 * @throws ScenarioFailure if no measurement matches
 */
export function findMeters({ properties, swarm }: Session, words: readonly string[]): readonly Meter[] {
  const { meters } = properties;
  const wanted = words.length === 0 ? undefined : withFullNames(parseCondition(words), swarm);
  const found =
    wanted === undefined
      ? meters
      : meters.filter(({ stated }) => equalData(stated.monitor.result.condition, wanted));
  if (found.length > 0) return found;
  const what = wanted === undefined ? 'no condition is' : `${JSON.stringify(words.join(' '))} is not`;
  throw failureWith({ kind: 'no measure' }, `${what} being measured: start with \`lab measure\``);
}
