// The properties with which the playground replays a cell of the grid. They are chosen so that the replay violates one
// if the cell shows harm, and none if it does not. They name services as STACK_SERVICE.

import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { isWebAddress } from '../../../simulation/model/networking/web-address.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { type FindingName, hasSymptom } from '../../project/load/finding-records.ts';
import { fullText, quorumProperty, runningProperty, userProperties } from '../../project/properties.ts';
import { ifRouted, type ProjectAddress } from '../../project/routes/addresses.ts';
import type { StackService } from '../../project/services/services.ts';
import { isFailure } from '../../sweep/outcome.ts';
import type { Cell } from '../result.ts';
import type { TrialResult } from '../trials/strategy.ts';
import { isLasting } from './grid-cell.ts';

/** The trial of a cell, and the swarm in which it ran. */
export interface Scene {
  readonly all: readonly StackService[];
  readonly workers: readonly string[];
  readonly observed: TrialResult['observed'];
}

/** Longer than any outage from which a service recovers by itself. */
const recoveryLimit = '2m';

/**
 * The properties for the worst thing that the cell shows. Empty for a finding that no property expresses, such as
 * members of a cluster that do not find each other.
 */
export function serviceProperties(cell: Cell, service: StackService, scene: Scene): readonly string[] {
  const { harm, findings, data } = cell;
  const { fullName } = service;
  const keepsData = `${fullName} keeps its data`;
  if (harm === 'data is lost') return [keepsData];
  // A machine without the host path rejects the task. In the replay, a later attempt may find the right machine, so
  // the rejection itself has to count.
  if (harm === 'stays down' && findings.includes('machine-tied'))
    return [`never failed ${fullName}`, runningProperty(fullName)];

  const availability = availabilityProperty(cell, service, scene);
  if (availability !== undefined) return data === 'kept' ? [availability, keepsData] : [availability];
  return [...new Set(findings.flatMap((name) => causeProperties(name, service, scene)))];
}

/** Undefined if the cell has findings, and none of them is an outage of this service. */
function availabilityProperty(
  { harm, findings }: Cell,
  service: StackService,
  { all }: Scene,
): string | undefined {
  const { fullName, role, replicas } = service;
  if (isLasting(harm) || findings.includes('never-comes-up')) {
    // With two members, the majority is both, and every loss would violate it.
    const needsMajority = role === 'quorum member' && replicas > 2;
    return runningProperty(fullName, needsMajority ? majority(replicas) : 1);
  }
  if (hasSymptom(findings, 'missing replicas')) return `converged ${fullName} within ${recoveryLimit}`;
  if (hasSymptom(findings, 'lost requests')) return losesNoRequest(service, all);
  return findings.length === 0 ? runningProperty(fullName) : undefined;
}

/** Properties that forbid the cause of a finding, such as two writers. Empty if this trial does not show the cause. */
function causeProperties(
  finding: FindingName,
  { name, fullName, hosts, dependencies }: StackService,
  { all, workers, observed }: Scene,
): readonly string[] {
  const alone = `never ${fullName}.running >= 2`;
  switch (finding) {
    case 'replicas-diverge':
      return [alone];
    case 'two-writers':
      return observed.services.get(name)?.overlap === undefined ? [] : [alone];
    case 'needs-manager': {
      // The cause is that the service runs on a worker. `tasks` takes only an exact count, as in `tasks web 2 worker1`.
      const worker = hosts.find((host) => workers.includes(host));
      const count = hosts.filter((host) => host === worker).length;
      return worker === undefined ? [] : [`never tasks ${fullName} ${count} ${worker}`];
    }
    case 'no-shared-network':
      return all
        .filter((other) => dependencies.some((each) => each.service === other.name && !each.sharesNetwork))
        .map((other) => `${other.fullName} responds from ${fullName}`);
    case 'proxy-ignores-labels':
    case 'proxy-cannot-reach':
    case 'proxy-wrong-network':
    case 'address-fails':
      return observed.addresses
        .filter(({ service, failsFor }) => service === name && failsFor > 0)
        .map((address) => addressProperty(address, !address.staysDown));
    default:
      return [];
  }
}

/** That no request fails, sent in the way in which the stack check has observed the service. */
function losesNoRequest(service: StackService, all: readonly StackService[]): string {
  const { fullName, probe, spec, replicas } = service;
  // The check has sent it no requests, and counted its replicas instead.
  if (probe === undefined) return `${fullName}.running >= ${majority(replicas)}`;
  if (probe.kind === 'published port') return `${fullName}.success = 100%`;
  const isClient = (other: StackService): boolean =>
    other !== service && other.hosts.length > 0 && !other.usesHostNetwork && shareNetwork(spec, other.spec);
  const port = probe.port === undefined ? '' : `:${probe.port}`;
  // If no other service can reach it, its own replicas send the requests.
  const client = all.find(isClient) ?? service;
  return `${fullName}${port}.success = 100% from ${client.fullName}`;
}

/** @param mustNeverFail for a short outage that is a finding. Otherwise only one that lasts violates the property */
export function addressProperty(address: ProjectAddress, mustNeverFail: boolean): string {
  const { port, route } = address;
  const isPort = !isWebAddress(address.address);
  const name = isPort ? `${route[0]?.fullName}:${port}` : address.address;
  return mustNeverFail
    ? `${name}.success = 100%${ifRouted(address)}`
    : `${name} responds${ifRouted(address)} within ${recoveryLimit}`;
}

/** The quorum, or those of the user's properties that the trial violates. */
export function swarmProperties(
  { properties }: TrialResult,
  all: readonly StackService[],
): readonly string[] {
  const violated = properties.filter(isFailure).map(({ property }) => property);
  return violated.length > 0 ? userProperties(violated, all).map(fullText) : [quorumProperty()];
}
