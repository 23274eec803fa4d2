// The properties that a replay states, so that it shows what a cell says. They name services as the swarm does.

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

/** Empty for a finding that no property expresses, such as members of a cluster that do not find each other. */
export function serviceProperties(
  { harm, findings, data }: Cell,
  service: StackService,
  scene: Scene,
): readonly string[] {
  const { fullName, role, replicas } = service;
  const keepsData = `${fullName} keeps its data`;
  if (harm === 'data is lost') return [keepsData];
  const kept = data === 'kept' ? [keepsData] : [];
  // A machine without the host path rejects the task. The next attempt may find the right machine.
  if (harm === 'stays down' && findings.includes('machine-tied'))
    return [`never failed ${fullName}`, runningProperty(fullName)];
  if (isLasting(harm))
    return [
      runningProperty(fullName, role === 'quorum member' && replicas > 2 ? majority(replicas) : 1),
      ...kept,
    ];
  if (hasSymptom(findings, 'missing replicas')) return [`converged ${fullName} within 2m`, ...kept];
  if (hasSymptom(findings, 'lost requests')) return [noLoss(service, scene.all), ...kept];
  if (findings.length === 0) return [runningProperty(fullName), ...kept];
  return [...new Set(findings.flatMap((name) => causeProperties(name, service, scene)))];
}

/** For a finding without an outage of its service: that its cause does not occur. Empty if the trial lacks it. */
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

function noLoss(service: StackService, all: readonly StackService[]): string {
  const { fullName, probe, spec, replicas } = service;
  if (probe === undefined) return `${fullName}.running >= ${majority(replicas)}`;
  if (probe.kind === 'published port') return `${fullName}.success = 100%`;
  const isClient = (other: StackService): boolean =>
    other !== service && other.hosts.length > 0 && !other.usesHostNetwork && shareNetwork(spec, other.spec);
  const port = probe.port === undefined ? '' : `:${probe.port}`;
  return `${fullName}${port}.success = 100% from ${(all.find(isClient) ?? service).fullName}`;
}

/** @param losesRequests the address comes back, and its outage is a finding all the same */
export function addressProperty(address: ProjectAddress, losesRequests: boolean): string {
  const { port, route } = address;
  const isPort = !isWebAddress(address.address);
  const name = isPort ? `${route[0]?.fullName}:${port}` : address.address;
  return losesRequests
    ? `${name}.success = 100%${ifRouted(address)}`
    : `${name} responds${ifRouted(address)} within 2m`;
}

/** The quorum, or those of the user's properties that the trial violates. */
export function swarmProperties(
  { properties }: TrialResult,
  all: readonly StackService[],
): readonly string[] {
  const violated = properties.filter(isFailure).map(({ property }) => property);
  return violated.length > 0 ? userProperties(violated, all).map(fullText) : [quorumProperty];
}
