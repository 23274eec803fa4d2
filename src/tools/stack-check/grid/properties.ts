// The properties that a replay states, so that it shows what a cell says. They name services as the swarm does.

import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { isWebAddress } from '../../../simulation/model/networking/web-address.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import type { FindingName } from '../../project/load/finding-names.ts';
import { fullText, quorumProperty, runningProperty, userProperties } from '../../project/properties.ts';
import type { ProjectAddress } from '../../project/routes/addresses.ts';
import type { StackService } from '../../project/services/services.ts';
import { isFailure } from '../../sweep/outcome.ts';
import type { Cell } from '../result.ts';
import type { TrialResult } from '../trials/strategy.ts';
import { isLasting } from './grid-cell.ts';

/** The findings of a service that runs again, but loses too many requests before. */
export const aboutRequests: readonly FindingName[] = [
  'bad-image-spreads',
  'update-loses',
  'stale-addresses',
  'loss-silences',
];

/** Those of a service that lacks replicas, or whose update does not end. */
const aboutReplicas: readonly FindingName[] = [
  'network-full',
  'out-of-memory',
  'never-back',
  'machine-tied',
  'no-room',
  'update-stuck',
];

/** Empty for a finding that no property expresses, such as two writers on one volume. */
export function serviceProperties(
  { harm, findings, data }: Cell,
  service: StackService,
  all: readonly StackService[],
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
  if (findings.some((name) => aboutReplicas.includes(name)))
    return [`converged ${fullName} within 2m`, ...kept];
  if (findings.some((name) => aboutRequests.includes(name))) return [noLoss(service, all), ...kept];
  return findings.length > 0 ? [] : [runningProperty(fullName), ...kept];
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
  return losesRequests ? `${name}.success = 100%` : `${name} responds within 2m`;
}

/** The quorum, or those of the user's properties that the trial violates. */
export function swarmProperties(
  { properties }: TrialResult,
  all: readonly StackService[],
): readonly string[] {
  const violated = properties.filter(isFailure).map(({ property }) => property);
  return violated.length > 0 ? userProperties(violated, all).map(fullText) : [quorumProperty];
}
