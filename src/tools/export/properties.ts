// The properties of an exported test, each with what swarmlab predicts for it.

import { servicePrograms } from '../../lab/observe/programs.ts';
import { entranceOf } from '../../lab/observe/request-routes.ts';
import { isAboutRequests, type Property, serviceOf } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { timeText } from '../../lab/session/faults/schedule.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { minute } from '../../simulation/model/duration.ts';
import { formatWebAddress } from '../../simulation/model/networking/web-address.ts';
import type { CheckedRun } from '../run/check-test.ts';
import { judge, type Verdict } from '../sweep/judge.ts';
import type { RunOutcome, RunVerdict } from '../sweep/outcome.ts';
import { type OutageLength, outageText, rangeText } from './outages.ts';
import type { Focus } from './targets.ts';
import { conditionWords, declaration, secondsWord } from './words.ts';

export interface PredictedProperty extends Property {
  readonly within: number;
  readonly verdict: Verdict;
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
      const fullName = serviceOf(condition) && result.service;
      // A service behind a proxy stands for its address.
      const entrance =
        fullName && isAboutRequests(condition)
          ? entranceOf({ ...condition, service: fullName }, run.session.swarm)
          : undefined;
      const service = entrance?.address ? formatWebAddress(entrance.address) : fullName;
      const named = service !== undefined && 'service' in condition ? { ...condition, service } : condition;
      return { text, operator, condition: named, within: result.within, verdict };
    },
  );
}

export function whyUnmeasured({ condition, verdict }: PredictedProperty): string | undefined {
  if (conditionWords(condition) === undefined) return 'the script cannot measure its condition';
  return verdict === 'not tested' ? 'this run has not tested it in swarmlab either' : undefined;
}

/** The outage of `running` in a project includes the startup of a program, which only a health check shows from outside. */
export function startupNotes(properties: readonly PredictedProperty[], swarm: Swarm): readonly string[] {
  return properties.flatMap(({ text, operator, within, condition }) => {
    if (condition.kind !== 'running' || operator !== 'always' || within === 0) return [];
    const { service } = condition;
    const program = servicePrograms(swarm.world).get(service);
    const check = swarm.state()?.findByName('service', service)?.spec.task.container.healthCheck;
    if (program === undefined || program.startup === 0 || program.startsWhenReady || check !== undefined)
      return [];
    return `the outages of "${text}" are up to ${timeText(program.startup)} shorter in the script: without a health check, it cannot see that ${service} is still starting`;
  });
}

/** What the runs of all seeds say about a property. */
export interface Spread {
  /** With the exported seed. */
  readonly outage: OutageLength | undefined;
  readonly otherOutages: readonly OutageLength[];
  /** How often other seeds give the opposite verdict. */
  readonly doubt: string | undefined;
}

/** The script follows an outage for twice as long as predicted, and at least this long beyond its limit. */
const followedBeyondLimit = minute;

export function propertyLines(property: PredictedProperty, spread: Spread): readonly string[] {
  const { text, operator, within, condition } = property;
  const reason = whyUnmeasured(property);
  const prediction = predictionText(property, spread);
  if (reason !== undefined) return [declaration('unmeasured', text, prediction, reason)];
  const ended = [spread.outage, ...spread.otherOutages].filter((length) => typeof length === 'number');
  return [
    declaration(
      'property',
      text,
      prediction,
      operator,
      secondsWord(within),
      ...(conditionWords(condition) ?? []),
    ),
    declaration(
      'follow',
      text,
      secondsWord(Math.max(within + followedBeyondLimit, 2 * Math.max(0, ...ended))),
    ),
  ];
}

/** Such as `violated, outage 36.1 s (31.0 s to 44.2 s with 6 seeds)`. */
export function predictionText(
  { verdict }: Pick<RunVerdict, 'verdict'>,
  { outage, otherOutages = [], doubt }: Partial<Spread>,
): string {
  let text: string = verdict;
  if (outage !== undefined && verdict !== 'not tested') {
    text += `, outage ${outageText(outage)}`;
    text +=
      otherOutages.length > 0
        ? ` (${rangeText([outage, ...otherOutages])} with ${otherOutages.length + 1} seeds)`
        : ' (only 1 seed)';
  }
  return doubt === undefined ? text : `${text}; ${doubt}`;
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
