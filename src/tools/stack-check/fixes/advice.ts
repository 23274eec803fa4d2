// What the user can do about a finding without a verified fix. These remedies need knowledge or a decision
// that only the operator has.

import { listOf } from '../../../lab/base/wording.ts';
import { rowOf } from '../../project/services/images.ts';
import {
  canOverlap,
  hasHealthCheck,
  needsExclusiveAccess,
  type StackService,
  startsFirst,
} from '../../project/services/services.ts';
import { volumeSharers } from '../../project/services/sharing.ts';
import { isSettingsFile } from '../../project/services/storage.ts';
import type { Finding } from '../finding.ts';
import { allStoppedFirst } from '../judge/update.ts';
import { healthTest } from './health-tests.ts';

/** A sentence without a full stop; undefined if there is nothing to add to the finding. */
export function adviceFor(
  { name, cause, service: serviceName }: Finding,
  all: readonly StackService[],
): string | undefined {
  const service = all.find((each) => each.name === serviceName);
  if (service === undefined) return undefined;
  switch (name) {
    case 'update-loses':
    case 'bad-image-spreads':
      return updateAdvice(service);
    case 'loss-silences':
      return `shorten the delay in restart_policy${canOverlap(service) ? ', or run another replica' : ''}`;
    case 'never-comes-up':
      if (cause.includes('test'))
        return 'correct the test. It runs inside the container, so it needs the target port, not the published one';
      return cause[0] === 'environment' ? `set one of ${listOf(service.missingVariables, 10)}` : undefined;
    case 'update-stuck':
      return cause.includes('order')
        ? 'make room for one more task, or set order: stop-first, with which each replica is down while it is replaced'
        : undefined;
    case 'replicas-diverge':
      return 'run one replica, or set up replication and let the clients find the member that they need';
    case 'data-swapped':
      return 'run each replica as its own service, pinned to the machine that has its files, or take the identity from {{.Node.Hostname}}';
    case 'machine-tied':
      if (cause[0] !== 'volumes')
        return 'remove the constraint if nothing needs that machine. Fixes never remove one';
      return pathAdvice(service, cause[1] ?? '', all);
    case 'data-left-behind':
    case 'volume-split':
      return dataAdvice(service, 'volume');
    case 'data-not-in-volume': {
      if (cause[0] === 'hostname')
        return `back up the data, and ${service.replicas > 1 ? 'run each replica as its own service with' : `give ${service.name}`} a fixed hostname, pinned to the machine that has its files`;
      const { data = ['the data directory'] } = service.profile;
      const paths = listOf(rowOf(service.profile).needsAllData ? data : data.slice(0, 1));
      if (service.replicas > 1 && service.profile.writer === 'own')
        return `run each replica as its own service, with its own machine and its own volume at ${paths}`;
      return `back up the data, ${service.replicas > 1 ? 'run one replica, ' : ''}and mount a volume at ${paths}, on a machine that ${service.name} is pinned to. Fixes never move a volume`;
    }
    case 'two-writers':
      return service.role === 'quorum member'
        ? 'give each member its own files: set max_replicas_per_node: 1 for local storage, or put {{.Task.Slot}} in the name of the volume'
        : 'run one container per data directory. Fixes never lower replicas or move a volume';
    case 'never-back':
      return cause.includes('condition')
        ? `set condition: any. If ${service.name} is meant to run only once, give it the role job in swarmlab.yml`
        : undefined;
    case 'needs-manager':
      return 'pin it to one manager, and move its local files to that machine first';
    case 'network-full':
      return cause[0] === 'ports'
        ? 'publish fewer services, or recreate the ingress network with a larger subnet and set ingress in swarmlab.yml'
        : 'give the network a larger subnet, or divide the services among several networks';
    case 'proxy-ignores-labels':
      return 'check that the proxy reads swarm services, and put its labels under deploy: correctly spelled, with the port of the container, and with one of the prefixes traefik.docker and traefik.swarm';
    case 'proxy-cannot-reach':
    case 'proxy-wrong-network':
      return 'attach it to a network of the proxy, and give the full name of that network in its labels';
    case 'address-fails':
      return 'check that the proxy runs on a manager, that no two services define a router of one name, and that each service shares a network with what it needs';
    case 'stale-addresses':
      return 'let the proxy use the virtual IP (lbswarm, without sticky sessions) or retry, or keep serving after the stop signal until its next poll';
    case 'out-of-memory':
      return cause.includes('limits')
        ? 'raise the memory limit, or make the program use less, as with a smaller heap'
        : 'set resources.reservations.memory of each service to what it uses, so that a task goes only where it fits';
    case 'no-room':
      return 'add a machine, or lower the reservations or placement limits if they are higher than needed';
    case 'no-shared-network':
      return 'attach both services to one network, if they are meant to reach each other';
    default:
      return undefined;
  }
}

/** Only files that no service writes can be copied: the copies of others would drift apart. */
function pathAdvice(service: StackService, target: string, all: readonly StackService[]): string {
  const mount = service.storage.find((each) => each.target === target);
  if (mount !== undefined && (mount.holdsData || volumeSharers(service, mount, all).length > 0))
    return dataAdvice(service, 'directory');
  if (isSettingsFile(target)) return 'deliver the file as a config or a secret, or copy it to every machine';
  return mount?.readOnly
    ? 'put the files into the image or on shared storage, or copy them to every machine'
    : 'put the directory on shared storage. If nothing writes to it, it can also be part of the image';
}

function dataAdvice(service: StackService, what: 'volume' | 'directory'): string {
  if (service.role === 'quorum member')
    return `run each member as its own service, pinned to the machine that has its ${what}`;
  const isExclusive = needsExclusiveAccess(service);
  if (isExclusive && service.replicas > 1)
    return 'run one replica, pinned to the machine that has the right data, or set up replication. These replicas must not share their files';
  const order = isExclusive && startsFirst(service) ? '. Either needs order: stop-first' : '';
  return `use shared storage, or pin every user of the ${what} to the machine that has the right data${order}`;
}

/** Everything that the service lacks for an update without an outage, or for the recovery from a bad one. */
function updateAdvice(service: StackService): string | undefined {
  const { name, image, role, replicas, spec } = service;
  if (role === 'quorum member')
    return 'update one member at a time, with a delay that is longer than a member needs to rejoin. A health check hides a member from DNS until it passes, which can keep the cluster from forming';
  const stopsAll = allStoppedFirst(service) !== undefined;
  if (stopsAll && replicas === 1 && service.needsZeroDowntime && !canOverlap(service))
    return `set up replication, or take ${name} out of zero_downtime: two of its containers cannot use the same data or port`;
  const keys = [
    stopsAll && replicas > 1 && 'parallelism: 1',
    stopsAll && replicas === 1 && canOverlap(service) && 'order: start-first',
    spec.update?.failureAction !== 'rollback' && !service.profile.releasesWork && 'failure_action: rollback',
  ].filter((key) => key !== false);
  const unknown =
    healthTest(service) === undefined
      ? `. No test is proposed, because the programs of ${image} are not known`
      : '';
  const steps = [
    keys.length > 0 && `set update_config: { ${keys.join(', ')} }`,
    !hasHealthCheck(service) &&
      `add a healthcheck that passes only when ${name} is ready (interval: 5s, start_period: 60s)${unknown}`,
  ].filter((step) => step !== false);
  return steps.length === 0 ? undefined : steps.join(', and ');
}
