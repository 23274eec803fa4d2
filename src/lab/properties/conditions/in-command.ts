// Parses the condition of `lab wait` or `lab expect`, and creates its probe.

import { withFact } from '../../base/error-fact.ts';
import { asMalformedCondition, ScenarioFailure } from '../../base/failure.ts';
import type { PropertyHost } from '../host.ts';
import type { Condition } from './condition.ts';
import { withFullNames } from './full-names.ts';
import { parseCondition } from './parse.ts';
import type { Probe } from './probe.ts';
import { createProbe } from './probes.ts';

/** A condition names a service, machine or address that has not existed so far. */
export class UnknownSubject extends ScenarioFailure {
  /** Private, because a test runner would print a field of the error. */
  readonly #condition: Condition;

  constructor(message: string, condition: Condition) {
    super(message);
    this.#condition = condition;
  }

  get condition(): Condition {
    return this.#condition;
  }
}

/** @throws MalformedCondition */
export function conditionIn(words: readonly string[], { swarm }: Pick<PropertyHost, 'swarm'>): Condition {
  const condition = asMalformedCondition(() => parseCondition(words));
  return withFullNames(condition, swarm);
}

/**
 * Creates the probe of a command's condition. The caller must stop the probe's measurement.
 * @throws ScenarioFailure if the condition is malformed, or names a service or machine that has never existed
 */
export function commandProbe(args: readonly string[], host: PropertyHost): Probe {
  const condition = conditionIn(args, host);
  const unknown = host.subjects.unknownIn(condition);
  if (unknown !== undefined)
    throw withFact(new UnknownSubject(unknown, condition), host.subjects.unknownNameIn(condition));
  return createProbe(condition, host, 'command');
}
