// The user's own properties of a stack, from `--property` and `swarmlab.yml`.

import { ScenarioFailure } from '../base/failure.ts';
import { nearestWord } from '../base/validate.ts';
import { type Property, serviceOf } from '../session/conditions/condition.ts';
import { parseProperty } from '../session/conditions/parse.ts';
import { verdictText } from '../session/properties/failure.ts';
import type { Finding } from './result.ts';
import type { TrialRun } from './run-trial.ts';
import type { StackService } from './services.ts';
import type { Trial } from './trials.ts';

/** The trial without faults. */
export const baselineTrial: Trial = { name: 'nothing happens', group: 'asked for', steps: [[]], touched: [] };

export class UserProperties {
  /** With the services named as in the swarm: STACK_SERVICE. */
  readonly properties: readonly Property[];
  readonly #findings = new Map<string, Finding>();

  /** @throws ScenarioFailure for a property about a service that does not run */
  constructor(lines: readonly string[], services: readonly StackService[]) {
    this.properties = lines.map((line) => withFullName(parseProperty(line), services));
  }

  /** One for each violated property, from the first trial that shows it. */
  get findings(): readonly Finding[] {
    return [...this.#findings.values()];
  }

  /** @throws ScenarioFailure for a property that does not hold in the trial without faults */
  checkBaseline({ failures: [failure] }: TrialRun): void {
    if (failure !== undefined) throw new ScenarioFailure(`even without a fault, ${verdictText(failure)}`);
  }

  record({ name }: Trial, { failures, plan }: TrialRun): void {
    for (const { promise: text, found } of failures) {
      if (this.#findings.has(text)) continue;
      this.#findings.set(text, {
        name: 'promise-broken',
        service: '',
        promise: 'answers',
        breaks: `the property "${text}" is violated`,
        when: name,
        why: found,
        try: name,
        plan,
        also: [],
      });
    }
  }
}

function withFullName(property: Property, services: readonly StackService[]): Property {
  const { condition, text } = property;
  const service = serviceOf(condition);
  if (service === undefined || !('service' in condition)) return property;
  const match =
    services.find(({ name }) => name === service) ?? services.find(({ fullName }) => fullName === service);
  if (match !== undefined) return { ...property, condition: { ...condition, service: match.fullName } };
  const names = services.map(({ name }) => name).sort((a, b) => (a < b ? -1 : 1));
  const suggestion = nearestWord(service, names);
  throw new ScenarioFailure(
    `the property "${text}" is about ${service}, and the services that run are: ${names.join(', ') || 'none'}${suggestion === undefined ? '' : `; did you mean ${suggestion}?`}`,
  );
}
