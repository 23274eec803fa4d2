// The user's own properties of a stack, from `--property` and `swarmlab.yml`.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { nearestWord } from '../../lab/base/validate.ts';
import { type Property, serviceOf } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { type PropertyFailure, verdictText } from '../../lab/properties/failure.ts';
import type { TrialResult } from '../stack-check/trials/run-trial.ts';
import type { Trial } from '../stack-check/trials/trials.ts';
import type { StackService } from './services/services.ts';

/** The trial without faults. */
export const baselineTrial: Trial = { name: 'nothing happens', group: 'asked for', steps: [[]], touched: [] };

/**
 * Parses properties, and names their services as the swarm does: STACK_SERVICE.
 * @throws ScenarioFailure for a property about a service that does not run
 */
export function userProperties(
  lines: readonly string[],
  services: readonly StackService[],
): readonly Property[] {
  return lines.map((line) => withFullName(parseProperty(line), services));
}

/** @throws ScenarioFailure for a property that does not hold in the trial without faults */
export function checkBaseline({ failures: [failure] }: TrialResult): void {
  if (failure !== undefined) throw new ScenarioFailure(`even without a fault, ${verdictText(failure)}`);
}

/** The `sometimes` properties that no trial has satisfied. */
export function unmetProperties(
  properties: readonly Property[],
  results: readonly TrialResult[],
): readonly PropertyFailure[] {
  const met = new Set(results.flatMap(({ wereTrue }) => wereTrue));
  return properties
    .filter(({ operator, text }) => operator === 'sometimes' && !met.has(text))
    .map(({ text }) => ({ promise: text, at: 0, found: 'it was not true in any trial', subject: 'last' }));
}

function withFullName(property: Property, services: readonly StackService[]): Property {
  const { condition, text } = property;
  const fullNameOf = (service: string): string => {
    const match =
      services.find(({ name }) => name === service) ?? services.find(({ fullName }) => fullName === service);
    if (match !== undefined) return match.fullName;
    const names = services.map(({ name }) => name).sort((a, b) => (a < b ? -1 : 1));
    const suggestion = nearestWord(service, names);
    throw new ScenarioFailure(
      `the property "${text}" is about ${service}, and the services that run are: ${names.join(', ') || 'none'}${suggestion === undefined ? '' : `; did you mean ${suggestion}?`}`,
    );
  };
  const service = serviceOf(condition);
  if (service === undefined || !('service' in condition)) return property;
  const from = 'from' in condition && condition.from !== undefined && { from: fullNameOf(condition.from) };
  return { ...property, condition: { ...condition, service: fullNameOf(service), ...from } };
}
