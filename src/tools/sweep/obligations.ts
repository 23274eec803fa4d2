// The obligations of all runs of a sweep together, and those that it has left open.

import { groupsOf } from '../../lab/base/groups.ts';
import { compareStrings, listOf } from '../../lab/base/wording.ts';
import type { Obligation } from '../../lab/properties/result.ts';
import type { Gap, PropertyEvidence } from './judge.ts';

/** Each once. It is met if any run has met it. */
export function mergedObligations(all: readonly Obligation[]): readonly Obligation[] {
  return groupsOf(all, ({ service, machines }) => [service, machines]).map((same) => ({
    ...same[0],
    isMet: same.some(({ isMet }) => isMet),
  }));
}

/** One for each group of machines whose loss a property that held was never put through. */
export function openObligations(properties: readonly PropertyEvidence[]): readonly Gap[] {
  const open = properties
    .filter(({ verdict }) => verdict === 'held')
    .flatMap(({ property, obligations = [] }) =>
      obligations.flatMap((each) => (each.isMet ? [] : { ...each, property })),
    );
  return groupsOf(open, ({ machines }) => machines)
    .map((alike) => {
      const texts = [...new Set(alike.map(({ property }) => JSON.stringify(property)))];
      return {
        id: alike.every(({ costsQuorum }) => costsQuorum) ? 'only-manager' : 'open-obligation',
        properties: [...new Set(alike.map(({ property }) => property))],
        subject: anyOf(alike[0].machines),
        message: `no fault outlasted the limit of ${listOf(texts, 2)} by taking away ${obligationText(alike)}`,
      };
    })
    .sort((one, other) => compareStrings(one.subject, other.subject));
}

/** Such as `web and db on worker1 or worker2`. */
export function obligationText(obligations: readonly Obligation[]): string {
  const services = [...new Set(obligations.flatMap(({ service }) => service ?? []))];
  const machines = anyOf([...new Set(obligations.flatMap((each) => each.machines))]);
  return services.length === 0 ? machines : `${listOf(services, 3)} on ${machines}`;
}

function anyOf(machines: readonly string[]): string {
  return machines.length > 2 ? `one of ${listOf(machines)}` : machines.join(' or ');
}
