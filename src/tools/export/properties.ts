// The properties of an exported test, each with what swarmlab predicts for it.

import { type Property, serviceOf } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import type { PropertyResult } from '../../lab/properties/result.ts';
import { second } from '../../simulation/model/duration.ts';
import type { CheckedRun } from '../run/check-test.ts';
import { judge, type Verdict } from '../sweep/judge.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import type { Focus } from './targets.ts';
import { conditionWords, declaration, secondsWord } from './words.ts';

export interface PredictedProperty extends Property {
  readonly within: number;
  readonly verdict: Verdict;
  readonly result: PropertyResult;
}

export function propertiesOf(
  { run }: CheckedRun,
  outcome: RunOutcome,
  isUnderFaults: boolean,
): readonly PredictedProperty[] {
  const { results } = run.session.properties;
  return judge({ runs: [outcome.run], isUnderFaults }, [outcome]).properties.flatMap(
    ({ property: text, verdict }) => {
      const result = results.findLast((each) => each.text === text);
      if (result === undefined) return [];
      const { operator, condition } = parseProperty(text);
      // The properties of a stack name its services without the stack's name.
      const service = serviceOf(condition) && result.service;
      const named = service !== undefined && 'service' in condition ? { ...condition, service } : condition;
      return { text, operator, condition: named, within: result.within, verdict, result };
    },
  );
}

export function whyUnmeasured({ condition, verdict }: PredictedProperty): string | undefined {
  if (conditionWords(condition) === undefined) return 'the script cannot measure its condition';
  return verdict === 'not tested' ? 'this run has not tested it in swarmlab either' : undefined;
}

/** @param doubt how often other seeds give the opposite verdict */
export function propertyLine(property: PredictedProperty, doubt: string | undefined): string {
  const { text, operator, within, condition } = property;
  const reason = whyUnmeasured(property);
  return reason === undefined
    ? declaration(
        'property',
        text,
        predictionText(property) + (doubt === undefined ? '' : `; ${doubt}`),
        operator,
        secondsWord(within),
        ...(conditionWords(condition) ?? []),
      )
    : declaration('unmeasured', text, predictionText(property), reason);
}

/** The simulator stops following an outage at its limit. */
function predictionText({ verdict, operator, within, result }: PredictedProperty): string {
  const seconds = (time: number): string => `${(Math.floor((10 * time) / second) / 10).toFixed(1)} s`;
  if (verdict === 'not tested' || operator === 'sometimes') return verdict;
  if (verdict === 'violated') return `violated, outage over ${seconds(within)}`;
  return `held, outage ${seconds(Math.max(0, ...result.outages.map(({ from, to = from }) => to - from)))}`;
}

/** The violated properties come first. @param running the services of the swarm */
export function focusOf(properties: readonly PredictedProperty[], running: readonly string[]): Focus {
  const violated = properties.filter(({ verdict }) => verdict === 'violated');
  const conditions = [...violated, ...properties].map(({ condition }) => condition);
  const isAboutAll =
    conditions.length === 0 ||
    conditions.some((each) => /converged|settled/.test(each.kind) && serviceOf(each) === undefined);
  const services = [...conditions.flatMap((each) => serviceOf(each) ?? []), ...(isAboutAll ? running : [])];
  return {
    services: [...new Set(services)],
    isAboutManagers: (violated.length > 0 ? violated : properties).some(
      ({ condition: { kind } }) => kind === 'has quorum' || kind === 'leader',
    ),
  };
}
