// The properties of an exported test, each with what swarmlab predicts for it.

import { timeText } from '../../lab/base/time.ts';
import { servicePrograms } from '../../lab/observe/programs.ts';
import { entranceOf } from '../../lab/observe/request-routes.ts';
import {
  type Condition,
  isAboutRequests,
  type Property,
  serviceOf,
} from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { minute } from '../../simulation/model/duration.ts';
import { formatWebAddress } from '../../simulation/model/networking/web-address.ts';
import { assert } from '../../simulation/sim/assert.ts';
import type { CheckedRun } from '../run/check-test.ts';
import type { Verdict } from '../sweep/evidence.ts';
import { judge } from '../sweep/judge.ts';
import type { RunOutcome, RunVerdict } from '../sweep/outcome.ts';
import { type OutageLength, outageText, rangeText } from './outages.ts';
import type { Focus } from './targets.ts';
import { conditionWords, declaration, secondsWord } from './words.ts';

export interface PredictedProperty extends Property {
  /** The longest outage that it allows, in microseconds. */
  readonly within: number;
  readonly verdict: Verdict;
}

/** The properties that the run has stated, with their verdicts. */
export function propertiesOf(
  { run: { session } }: CheckedRun,
  outcome: RunOutcome,
  isUnderFaults: boolean,
): readonly PredictedProperty[] {
  const { properties } = judge({ runs: [outcome.run], isUnderFaults }, [outcome]);
  return properties.flatMap(({ property: text, verdict }) => {
    const result = session.properties.results.findLast((each) => each.text === text);
    if (result === undefined) return [];
    const { operator, condition } = parseProperty(text);
    const measured = asSeenFromOutside(condition, result.service, session.swarm);
    return { text, operator, condition: measured, within: result.within, verdict };
  });
}

/**
 * The condition with its service as the script has to name it.
 * @param fullName that of the service. The properties of a stack leave out the stack's name
 */
function asSeenFromOutside(condition: Condition, fullName: string | undefined, swarm: Swarm): Condition {
  if (fullName === undefined || !('service' in condition) || serviceOf(condition) === undefined)
    return condition;
  if (!isAboutRequests(condition)) return { ...condition, service: fullName };
  // Requests reach a service behind a proxy by its address.
  const address = entranceOf({ ...condition, service: fullName }, swarm)?.address;
  return { ...condition, service: address ? formatWebAddress(address) : fullName };
}

/** Why the script gives the property no verdict; undefined if it does give one. */
export function whyUnmeasured({ condition, verdict }: PredictedProperty): string | undefined {
  if (conditionWords(condition) === undefined) return 'the script cannot measure its condition';
  if (verdict === 'not tested') return 'this run has not tested it in swarmlab either';
  return undefined;
}

/**
 * Warns where the script measures shorter outages. In swarmlab, a task of a project counts as running once its
 * program has started. From outside, only a health check shows that moment.
 */
export function startupNotes(properties: readonly PredictedProperty[], swarm: Swarm): readonly string[] {
  return properties.flatMap(({ text, operator, within, condition }) => {
    if (condition.kind !== 'running' || operator !== 'always' || within === 0) return [];
    const startup = hiddenStartup(condition.service, swarm);
    if (startup === 0) return [];
    return `the outages of "${text}" are up to ${timeText(startup)} shorter in the script: without a health check, it cannot see that ${condition.service} is still starting`;
  });
}

/** For how long a task of the service looks ready although it is not. */
function hiddenStartup(service: string, swarm: Swarm): number {
  const program = servicePrograms(swarm.world).get(service);
  if (program === undefined || program.startsWhenReady) return 0;
  const healthCheck = swarm.state()?.findByName('service', service)?.spec.task.container.healthCheck;
  return healthCheck === undefined ? program.startup : 0;
}

/** What the runs of all seeds say about a property. */
export interface Spread {
  /** The longest outage with the exported seed. */
  readonly outage: OutageLength | undefined;
  /** The longest outage with each other seed. */
  readonly otherOutages: readonly OutageLength[];
  /** How often other seeds give the opposite verdict. */
  readonly doubt: string | undefined;
}

/** The lines that declare a property to the runner of the script. */
export function propertyLines(property: PredictedProperty, spread: Spread): readonly string[] {
  const { text, operator, within, condition } = property;
  const prediction = predictionText(property, spread);
  const reason = whyUnmeasured(property);
  if (reason !== undefined) return [declaration('unmeasured', text, prediction, reason)];
  const words = conditionWords(condition);
  assert(words !== undefined, 'the script has words for a condition that it measures');
  return [
    declaration('property', text, prediction, operator, secondsWord(within), ...words),
    declaration('follow', text, secondsWord(followTime(within, spread))),
  ];
}

/** The script follows an outage for twice as long as predicted, and at least a minute beyond its limit. */
function followTime(limit: number, { outage, otherOutages }: Spread): number {
  const ended = [outage, ...otherOutages].filter((length) => typeof length === 'number');
  return Math.max(limit + minute, 2 * Math.max(0, ...ended));
}

/** Such as `violated, outage 36.1 s (31.0 s to 44.2 s with 6 seeds)`. */
export function predictionText(
  { verdict }: Pick<RunVerdict, 'verdict'>,
  { outage, otherOutages = [], doubt }: Partial<Spread>,
): string {
  let text: string = verdict;
  if (outage !== undefined && verdict !== 'not tested')
    text += `, outage ${outageText(outage)} (${spreadText([outage, ...otherOutages])})`;
  if (doubt !== undefined) text += `; ${doubt}`;
  return text;
}

function spreadText(outages: readonly OutageLength[]): string {
  return outages.length === 1 ? 'only 1 seed' : `${rangeText(outages)} with ${outages.length} seeds`;
}

/**
 * What the properties are about, so that the script hits the real machines that matter. The services of violated
 * properties come first.
 * @param allServices those of the swarm
 */
export function focusOf(properties: readonly PredictedProperty[], allServices: readonly string[]): Focus {
  const violated = properties.filter(({ verdict }) => verdict === 'violated');
  const conditions = [...violated, ...properties].map(({ condition }) => condition);
  const services = conditions.flatMap((condition) => serviceOf(condition) ?? []);
  if (conditions.length === 0 || conditions.some(isAboutAllServices)) services.push(...allServices);
  const decisive = violated.length > 0 ? violated : properties;
  return {
    services: [...new Set(services)],
    isAboutManagers: decisive.some(({ condition: { kind } }) => kind === 'has quorum' || kind === 'leader'),
  };
}

function isAboutAllServices(condition: Condition): boolean {
  return (
    ['converged', 'all converged', 'all settled'].includes(condition.kind) &&
    serviceOf(condition) === undefined
  );
}
