// The table of addresses of a tolerance search and of a campaign, from what they found about the properties.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type Condition, isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { second } from '../../simulation/model/duration.ts';
import { attempt } from '../../simulation/model/failure.ts';
import { violationsOf } from '../campaign/outcome.ts';
import type { CampaignSummary } from '../campaign/summary.ts';
import { dataStops, indispensable, isPlainPort, type ProjectAddress } from '../project/routes/addresses.ts';
import {
  type AddressAnswer,
  availabilityOf,
  type Episode,
  oneMachineLost,
} from '../project/routes/answers.ts';
import { serviceCalled } from '../project/services/names.ts';
import type { FileTolerance } from '../tolerance/result.ts';
import { unitOf } from '../tolerance/text.ts';
import type { Section } from './content.ts';

type AddressSection = Extract<Section, { readonly kind: 'addresses' }>;

/** What a sweep has found about one property. */
interface Findings {
  readonly property: string;
  readonly episodes: readonly Episode[];
  readonly losesData: boolean;
  /** Some runs ended before it had a verdict. */
  readonly wasCutShort?: boolean;
}

export function toleranceAddresses({ search, properties }: FileTolerance): AddressSection {
  const findings = properties.map(({ property, counterexamples, sets, tolerates }): Findings => {
    const broken = counterexamples.filter(({ set, verdict }) => set.length <= 1 && verdict === 'violated');
    const survived = tolerates < 1 ? [] : sets.filter(({ set }) => set.length === 1);
    return {
      property,
      episodes: [
        ...broken.map(({ set: [machine], hop }) => ({
          isDown: true,
          seconds: 0,
          hop,
          machine,
          isFaultless: !machine,
        })),
        ...survived.map(({ recoveries }) => ({
          isDown: false,
          seconds: Math.max(0, ...recoveries) / second,
        })),
      ],
      losesData: counterexamples.some(({ causeKind }) => causeKind === 'data lost'),
    };
  });
  const isLoss = search.fault === 'crash' && search.by === undefined;
  return sectionOf(
    search.addresses,
    findings,
    isLoss ? oneMachineLost : `any 1 ${unitOf(search)}: ${search.fault}`,
  );
}

export function campaignAddresses({ run, properties, failed }: CampaignSummary): AddressSection {
  const violations = failed.flatMap(violationsOf);
  const findings = properties.map(({ property, held, notJudged, exposed, recovery }): Findings => {
    const own = violations.filter((each) => each.property === property);
    return {
      property,
      episodes: [
        ...own.map(({ hop, waitsFor }) => ({
          isDown: true,
          seconds: 0,
          hop,
          machine: lostMachine(waitsFor),
        })),
        ...(held > 0 && exposed !== 0 ? [{ isDown: false, seconds: (recovery?.longest ?? 0) / second }] : []),
      ],
      wasCutShort: notJudged > 0,
      losesData: own.some(({ causeKind }) => causeKind === 'data lost'),
    };
  });
  return sectionOf(run?.addresses, findings, 'under random faults');
}

/** A seed has several faults. Which of them mattered is known only if a task waits for one machine. */
function lostMachine([machine, ...others]: readonly string[] = []): string {
  return machine !== undefined && others.length === 0 ? machine : 'some faults';
}

/** It is left out if no property is about an address. */
function sectionOf(
  addresses: readonly ProjectAddress[] = [],
  findings: readonly Findings[],
  faults: string,
): AddressSection {
  const stated = findings.flatMap((each) => {
    // The name of a condition in TypeScript is any text.
    const parsed = attempt(ScenarioFailure, () => parseProperty(each.property));
    return parsed?.operator === 'always' ? { ...each, condition: parsed.condition } : [];
  });
  const items = addresses.map((address): AddressAnswer => {
    const data = stated.flatMap(({ condition, losesData, episodes }) => {
      const stop =
        condition.kind === 'keeps its data' && serviceCalled(condition.service, dataStops(address));
      return stop && episodes.length > 0 ? { name: stop.name, losesData } : [];
    });
    const own = stated.filter(({ condition }) => isAbout(condition, address, addresses));
    // A run ends at its first violation, which may be that of a service on the route, a moment before that of the address.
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
  const isTested = items.some((each) => each.faults.state !== 'not tested');
  const downServices = stated
    .filter(({ episodes }) => episodes.some(({ isDown, isFaultless }) => isDown && !isFaultless))
    .flatMap(({ condition }) => serviceThatRuns(condition) ?? []);
  return { heading: 'Addresses', kind: 'addresses', faults, downServices, items: isTested ? items : [] };
}

function isAbout(condition: Condition, address: ProjectAddress, all: readonly ProjectAddress[]): boolean {
  const { service, route } = address;
  const isOwn = (name: string): boolean => serviceCalled(name, route)?.name === service;
  if (isOwn(serviceThatRuns(condition) ?? '')) return isPlainPort(address);
  if (!isAboutRequests(condition) || condition.from !== undefined) return false;
  if (!isOwn(condition.service)) return condition.service === address.address;
  // The name of a service stands for its published port, or else for its first address.
  const own = all.filter((each) => each.service === service);
  return (
    address === (own.find(({ entry }) => entry === service) ?? own[0]) &&
    (condition.port ?? address.port) === address.port
  );
}

/** That of `SERVICE.running >= 1`. */
function serviceThatRuns(condition: Condition): string | undefined {
  return condition.kind === 'running' && condition.comparison === '>=' && condition.count === 1
    ? condition.service
    : undefined;
}
