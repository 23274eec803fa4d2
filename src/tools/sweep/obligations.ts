// An obligation is something that must be tried before a property counts as held, such as the loss of a
// machine. This file merges the obligations of all runs of a sweep (a series of runs with one verdict). For
// those that no run has met, it makes a `Gap`: a caveat in the report that says what was never tried.

import { groupsOf } from '../../lab/base/groups.ts';
import { compareStrings, listOf } from '../../lab/base/wording.ts';
import {
  kindOfObligation,
  needsFault,
  type Obligation,
  type ObligationKind,
  obligationKey,
  restartsNeeded,
} from '../../lab/properties/result.ts';
import type { PropertyEvidence } from './evidence.ts';
import type { Gap } from './gaps.ts';

/**
 * Merges equal obligations. One is met if any run met it, or if all runs together made enough restarts. If it
 * was met only during updates (`isMetInUpdate`), it still needs a fault: an update replaces any lost task.
 */
export function mergedObligations(all: readonly Obligation[]): readonly Obligation[] {
  return groupsOf(all, obligationKey).map((same) => {
    const { isMetInUpdate: _, ...first } = same[0];
    const restarts = same.reduce((sum, each) => sum + (each.restarts ?? 0), 0);
    const met = same.filter(({ isMet }) => isMet);
    return {
      ...first,
      ...(first.restarts !== undefined && { restarts }),
      isMet: met.length > 0 || restarts >= (first.needed ?? restartsNeeded),
      ...(same.some(({ wasVacant }) => wasVacant) && { wasVacant: true }),
      ...(met.length > 0 && met.every(({ isMetInUpdate }) => isMetInUpdate) && { isMetInUpdate: true }),
    };
  });
}

/** An obligation that still needs a fault, with the text of its property. */
type Unmet = Obligation & { readonly property: string };

interface GapRule {
  /** The obligations with the same value share a caveat. */
  readonly groupBy: (obligation: Obligation) => unknown;
  readonly gapOf: (alike: readonly Unmet[]) => Gap;
}

const gapRules: Readonly<Record<ObligationKind, GapRule>> = {
  loss: { groupBy: ({ machines }) => machines, gapOf: lossGap },
  together: { groupBy: ({ machines }) => machines, gapOf: togetherGap },
  isolation: { groupBy: ({ service }) => service, gapOf: isolationGap },
  update: { groupBy: ({ service }) => service, gapOf: updateGap },
  move: { groupBy: ({ machines }) => machines, gapOf: moveGap },
  attempts: { groupBy: () => 'all', gapOf: attemptsGap },
  'engine restart': { groupBy: ({ machines }) => machines, gapOf: restartGap },
  zone: { groupBy: () => 'all', gapOf: zoneGap },
};

/**
 * The caveats for the unmet obligations of the properties that held. If no fault hit a machine that a
 * property depends on (`exposed` is 0), the property is left out, because it has its own caveat.
 */
export function openObligations(properties: readonly PropertyEvidence[]): readonly Gap[] {
  const open = properties
    .filter(({ verdict, exposed }) => verdict === 'held' && exposed !== 0)
    .flatMap((evidence) => leftOpen(evidence).map((each) => ({ ...each, property: evidence.property })));
  return Object.entries(gapRules).flatMap(([kind, { groupBy, gapOf }]) =>
    groupsOf(
      open.filter((each) => kindOfObligation(each) === kind),
      groupBy,
    )
      .map((alike) => ({ ...gapOf(alike), properties: propertiesOf(alike) }))
      .sort((one, other) => compareStrings(one.subject, other.subject)),
  );
}

/** The obligations of one property that the report lists as never tried. */
export function leftOpen({
  obligations = [],
  condition,
}: Pick<PropertyEvidence, 'obligations' | 'condition'>): readonly Obligation[] {
  const metLosses = obligations.filter((each) => isMachineLoss(each) && !needsFault(each));
  return obligations.filter(needsFault).filter(({ kind, service, zone, wasVacant }) => {
    // Report no missing isolation for a condition in TypeScript. It is tried as if it had an upper bound on
    // containers, but few such conditions have one.
    if (kind === 'isolation') return condition !== undefined;
    // No fault can choose where the scheduler puts a task. So if the machines had no task when they were
    // lost (`wasVacant`), it is enough that the service was lost where it did run. For a zone, any loss does.
    const isMetElsewhere =
      wasVacant && metLosses.some((each) => zone !== undefined || each.service === service);
    return !isMetElsewhere;
  });
}

export function isMachineLoss(obligation: Obligation): boolean {
  return kindOfObligation(obligation) === 'loss';
}

function propertiesOf(alike: readonly Unmet[]): readonly string[] {
  return [...new Set(alike.map(({ property }) => property))];
}

function lossGap(alike: readonly Unmet[]): Gap {
  const texts = propertiesOf(alike).map((property) => JSON.stringify(property));
  const exception = alike.some(({ isMetInUpdate }) => isMetInUpdate) ? ', except during an update' : '';
  return {
    id: alike.every(({ costsQuorum }) => costsQuorum) ? 'only-manager' : 'open-obligation',
    subject: machinesText(alike),
    message: `the loss of ${obligationText(alike)}, for longer than ${listOf(texts, 2)} allows${exception}`,
  };
}

function togetherGap(alike: readonly Unmet[]): Gap {
  const machines = alike[0]?.machines ?? [];
  const services = servicesOf(alike).toSorted(compareStrings);
  const needed = services.length > 0 ? listOf(services, 3) : 'the quorum';
  const lost = machines.length > 0 ? listOf(machines) : 'the machines that have room';
  return {
    id: 'never-lost-together',
    subject: (machines.length > 0 ? machines : services).join(','),
    message: `the long loss of ${lost} together, which ${needed} cannot do without (the fault crash)`,
  };
}

function isolationGap(alike: readonly Unmet[]): Gap {
  const subject = servicesOf(alike).join(',');
  return {
    id: 'never-isolated',
    subject,
    message: `a machine of ${subject} that is cut off for long (the fault isolate): its container keeps running while Swarm starts another`,
  };
}

function updateGap(alike: readonly Unmet[]): Gap {
  const subject = servicesOf(alike).join(',');
  return {
    id: 'never-updated',
    subject,
    message: `an update or rollback of ${subject}: with start-first, the new container runs beside the old one`,
    remedy: `add \`docker service update --force ${subject}\` to the test`,
  };
}

function moveGap(alike: readonly Unmet[]): Gap {
  const subject = machinesText(alike);
  return {
    id: 'never-moved',
    subject,
    message: `a move of ${listOf(servicesOf(alike), 3)} to ${subject}, where the image, the firewall or a bind mount differs`,
    remedy: 'drain the other machines in a test, or rule it out with a constraint',
  };
}

function attemptsGap(alike: readonly Unmet[]): Gap {
  const services = servicesOf(alike).toSorted(compareStrings);
  return {
    id: 'restart-attempts',
    subject: services.join(','),
    message: `more failures of ${listOf(services, 3)} than the restart policy allows attempts (the fault kill): Swarm then gives a task up`,
  };
}

function restartGap(alike: readonly Unmet[]): Gap {
  const restarts = Math.max(...alike.map(({ needed = restartsNeeded }) => needed));
  return {
    id: 'engine-never-restarted',
    subject: servicesOf(alike).join(','),
    message: `${restarts} restarts of the engine under ${obligationText(alike)} (the fault daemon-restart): with the restart condition on-failure, one can leave a task stopped`,
  };
}

function zoneGap(alike: readonly Unmet[]): Gap {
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
