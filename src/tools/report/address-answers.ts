// Derives the table of addresses of a campaign or a tolerance search from the outages of its properties.
// An address is a URL or published port of a project. Its `entry` publishes the port, its `service` answers,
// and its `route` lists all services that a request needs. An episode is the result of one or more runs: how
// long an outage lasted, or that it did not end in time (`isDown`).

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type Condition, isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { attempt } from '../../simulation/model/failure.ts';
import { dataStops, indispensable, isPlainPort, type ProjectAddress } from '../project/routes/addresses.ts';
import { type AddressAnswer, availabilityOf, type Episode } from '../project/routes/answers.ts';
import { serviceCalled } from '../project/services/names.ts';
import { addressTable } from './address-table.ts';
import type { AddressTable } from './report.ts';

/** The outages that a sweep has observed for one property. */
export interface PropertyOutages {
  readonly property: string;
  readonly episodes: readonly Episode[];
  readonly losesData: boolean;
  /** Whether some runs ended before the property had a verdict. */
  readonly wasCutShort?: boolean;
}

/**
 * @param faults the heading of the column with the results under faults
 * @returns undefined if no property is about an address
 */
export function sweepAddresses(
  addresses: readonly ProjectAddress[] = [],
  properties: readonly PropertyOutages[],
  faults: string,
): AddressTable | undefined {
  const stated = properties.flatMap((each) => {
    // A condition written in TypeScript has a free-form name, which does not parse.
    const parsed = attempt(ScenarioFailure, () => parseProperty(each.property));
    return parsed?.operator === 'always' ? { ...each, condition: parsed.condition } : [];
  });
  const answers = addresses.map((address): AddressAnswer => {
    const data = stated.flatMap(({ condition, losesData, episodes }) => {
      const stop =
        condition.kind === 'keeps its data' && serviceCalled(condition.service, dataStops(address));
      return stop && episodes.length > 0 ? { name: stop.name, losesData } : [];
    });
    const own = stated.filter(({ condition }) => isAbout(condition, address, addresses));
    // A run ends at its first violation. If that is the outage of a service that the route cannot do without,
    // the address would have failed a moment later, so the outage counts for the address too.
    const implied = stated.flatMap(({ condition, episodes }) => {
      const hop = serviceCalled(serviceThatRuns(condition) ?? '', address.route)?.name;
      const counts =
        hop !== undefined &&
        own.some(({ wasCutShort }) => wasCutShort) &&
        indispensable(address).includes(hop);
      return counts ? episodes.flatMap((each) => (each.isDown ? { ...each, hop } : [])) : [];
    });
    const found = availabilityOf(address, [...own.flatMap(({ episodes }) => episodes), ...implied]);
    const isMeasured = own.some(
      ({ condition, episodes }) => isAboutRequests(condition) && episodes.length > 0,
    );
    return {
      ...address,
      faults: found.state === 'up' && !isMeasured ? { ...found, sentNoRequests: true } : found,
      ...(data.length > 0 && { dataLost: data.flatMap(({ name, losesData }) => (losesData ? name : [])) }),
    };
  });
  const isTested = answers.some((each) => each.faults.state !== 'not tested');
  const downServices = stated
    .filter(({ episodes }) => episodes.some(({ isDown, isFaultless }) => isDown && !isFaultless))
    .flatMap(({ condition }) => serviceThatRuns(condition) ?? []);
  return isTested ? addressTable({ answers, downServices }, faults) : undefined;
}

/** Whether a condition measures the availability of this address. */
function isAbout(condition: Condition, address: ProjectAddress, all: readonly ProjectAddress[]): boolean {
  const { service, route } = address;
  const isOwn = (name: string): boolean => serviceCalled(name, route)?.name === service;
  // `web.running >= 1` measures only a port of web itself, and only if web needs no other service.
  if (isOwn(serviceThatRuns(condition) ?? '')) return isPlainPort(address);
  if (!isAboutRequests(condition) || condition.from !== undefined) return false;
  // `condition.service` is either the name of a service, or an address such as `https://shop.example`.
  if (!isOwn(condition.service)) return condition.service === address.address;
  // The name of a service stands for its published port, or else for its first address.
  const own = all.filter((each) => each.service === service);
  return (
    address === (own.find(({ entry }) => entry === service) ?? own[0]) &&
    (condition.port ?? address.port) === address.port
  );
}

/** Returns SERVICE if the condition is `SERVICE.running >= 1`. */
function serviceThatRuns(condition: Condition): string | undefined {
  return condition.kind === 'running' && condition.comparison === '>=' && condition.count === 1
    ? condition.service
    : undefined;
}
