// The obligations of all runs of a sweep together, and those that it has left open.

import { groupsOf } from '../../lab/base/groups.ts';
import { compareStrings, listOf } from '../../lab/base/wording.ts';
import { needsFault, type Obligation, obligationKey, restartsNeeded } from '../../lab/properties/result.ts';
import type { Gap, PropertyEvidence } from './judge.ts';

/** Each once. It is met if any run has met it, or all of them together have made its restarts. */
export function mergedObligations(all: readonly Obligation[]): readonly Obligation[] {
  return groupsOf(all, obligationKey).map((same) => {
    const { isMetInUpdate: _, ...first } = same[0];
    const restarts = same.reduce((sum, each) => sum + (each.restarts ?? 0), 0);
    const met = same.filter(({ isMet }) => isMet);
    return {
      ...first,
      ...(first.restarts !== undefined && { restarts }),
      isMet: met.length > 0 || restarts >= restartsNeeded,
      ...(met.length > 0 && met.every(({ isMetInUpdate }) => isMetInUpdate) && { isMetInUpdate: true }),
    };
  });
}

type Open = Obligation & { readonly property: string };

/** What the properties that held were never put through. One that no fault has exposed has a caveat of its own. */
export function openObligations(properties: readonly PropertyEvidence[]): readonly Gap[] {
  const open = properties
    .filter(({ verdict, exposed }) => verdict === 'held' && exposed !== 0)
    .flatMap(({ property, obligations = [] }) =>
      obligations.flatMap((each) => (needsFault(each) ? { ...each, property } : [])),
    );
  const gapsOf = (some: readonly Open[], gapOf: (alike: readonly Open[]) => Gap): readonly Gap[] =>
    groupsOf(some, ({ zone, machines }) => zone !== undefined || machines)
      .map((alike) => ({ ...gapOf(alike), properties: propertiesOf(alike) }))
      .sort((one, other) => compareStrings(one.subject, other.subject));
  return [
    ...gapsOf(open.filter(isMachineLoss), lossGap),
    ...gapsOf(
      open.filter(({ restarts }) => restarts !== undefined),
      restartGap,
    ),
    ...gapsOf(
      open.filter(({ zone }) => zone !== undefined),
      zoneGap,
    ),
  ];
}

export function isMachineLoss({ zone, restarts }: Obligation): boolean {
  return zone === undefined && restarts === undefined;
}

function propertiesOf(alike: readonly Open[]): readonly string[] {
  return [...new Set(alike.map(({ property }) => property))];
}

function lossGap(alike: readonly Open[]): Gap {
  const texts = propertiesOf(alike).map((property) => JSON.stringify(property));
  const exception = alike.some(({ isMetInUpdate }) => isMetInUpdate) ? ', except during an update' : '';
  return {
    id: alike.every(({ costsQuorum }) => costsQuorum) ? 'only-manager' : 'open-obligation',
    subject: machinesText(alike),
    message: `no fault outlasted the limit of ${listOf(texts, 2)} by taking away ${obligationText(alike)}${exception}`,
  };
}

function restartGap(alike: readonly Open[]): Gap {
  return {
    id: 'engine-never-restarted',
    subject: servicesOf(alike).join(','),
    message: `${restartsNeeded} restarts of the engine under ${obligationText(alike)} (the fault daemon-restart): with the restart condition on-failure, one can leave a task stopped`,
  };
}

function zoneGap(alike: readonly Open[]): Gap {
  const zones = [...new Set(alike.flatMap(({ zone }) => zone ?? []))].sort(compareStrings);
  return {
    id: 'zone-never-lost',
    subject: zones.join(','),
    message: `the loss of all machines with ${zones.slice(0, maxZones).join(' or ')} (--by)`,
  };
}

const maxZones = 12;

/** Such as `web and db on worker1 or worker2`. */
export function obligationText(obligations: readonly Obligation[]): string {
  const services = servicesOf(obligations);
  const machines = machinesText(obligations);
  return services.length === 0 ? machines : `${listOf(services, 3)} on ${machines}`;
}

function servicesOf(obligations: readonly Obligation[]): readonly string[] {
  return [...new Set(obligations.flatMap(({ service }) => service ?? []))];
}

function machinesText(obligations: readonly Obligation[]): string {
  const machines = [...new Set(obligations.flatMap((each) => each.machines))];
  return machines.length > 2 ? `one of ${listOf(machines)}` : machines.join(' or ');
}
