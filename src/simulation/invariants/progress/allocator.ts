// Finds the allocator's outstanding work, for the `leaderProgress` invariant: subnets, virtual IPs, ports, and the
// addresses of tasks and nodes. An allocation is due only if the resource was free at the last attempt (R-A1 to R-A52).

import { defaultAddressPool } from '../../model/defaults.ts';
import { equalData } from '../../model/equal.ts';
import { lookupLabel } from '../../model/labels.ts';
import { vxlanOption } from '../../model/networking/network.ts';
import type { Network, Node, Service, Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import { formatList, haveSameKeys } from '../harness/key-sets.ts';
import type { LeadershipView } from '../harness/watched-leadership.ts';
import { ingressPorts } from '../scheduling/complete-allocation.ts';
import { AddressSupply } from './address-supply.ts';
import { blocked, immediately, type Rules, type Work } from './backlog.ts';

export function allocatorRules({ state, manager, fullyObserved }: LeadershipView): Rules {
  if (!fullyObserved) return {};
  const supply = new AddressSupply(state);
  /**
   * The services that are not checked, because an allocation may have failed and left their records out of date
   * (R-A31). They have asked for another service's port or a missing ingress network, or were updated after one of
   * their networks had filled up.
   */
  const unreliable = new Set<string>();

  function recordConflicts(service: Service): void {
    const { id, spec, previousSpec } = service;
    if (previousSpec !== undefined && !hasRoom(service, service.meta.version)) unreliable.add(id);
    const wanted = ingressPorts(spec.endpoint?.ports);
    if (wanted.length === 0) return;
    if (ingressOf(state)?.ipam === undefined) unreliable.add(id);
    for (const other of state.list('service')) {
      if (other.id === id || !(other.spec.endpoint?.ports.length || other.endpoint?.ports.length)) continue;
      const claimed = [...ingressPorts(other.spec.endpoint?.ports), ...ingressPorts(other.endpoint?.ports)];
      if (wanted.some((port) => !isAutomatic(port) && claimed.includes(port)))
        unreliable.add(id).add(other.id);
    }
  }

  function hasRoom(service: Service, since: number): boolean {
    return networksOf(state, service).every((id) => supply.hasRoomSince(id, since));
  }

  function findEndpoint(service: Service): Work | undefined {
    const difference = unreliable.has(service.id) ? undefined : findWrongEndpoint(state, service);
    if (difference === undefined) return undefined;
    if (!hasRoom(service, Math.max(service.meta.version, supply.retriedAt))) return blocked;
    return immediately(`service ${service.spec.name} ${difference}`);
  }

  function findAddresses({ id, serviceId, specVersion, status, meta }: Task): Work | undefined {
    const service = status.state === TaskState.New ? state.get('service', serviceId) : undefined;
    if (service === undefined || service.specVersion !== specVersion || unreliable.has(serviceId))
      return undefined;
    const attemptedAt = Math.max(meta.version, supply.retriedAt);
    // The last attempt to allocate the task may have failed because its service was not allocated yet.
    const mayHaveWaited = service.endpoint !== undefined && attemptedAt < service.meta.version;
    const isOwed =
      !mayHaveWaited && hasRoom(service, attemptedAt) && findWrongEndpoint(state, service) === undefined;
    return isOwed ? immediately(`task ${id} is not allocated`) : blocked;
  }

  function findAttachments({ id, attachments, meta }: Node): Work | undefined {
    const ingress = ingressOf(state)?.id;
    const wanted = new Set(ingress === undefined ? [] : [ingress]);
    let attemptedAt = meta.version;
    for (const task of state.tasksOfNode(id)) {
      if (isTerminal(task.status.state)) continue;
      for (const { networkId } of task.networks) {
        if (state.get('network', networkId)?.spec.driver !== 'overlay') continue;
        wanted.add(networkId);
        attemptedAt = Math.max(attemptedAt, task.meta.version);
      }
    }
    for (const { networkId } of attachments)
      if (!wanted.delete(networkId))
        return immediately(`node ${id} keeps an address on network ${networkId}`);
    // A node joins a new ingress network only when its own record changes.
    const missing = [...wanted].find((each) =>
      supply.hasRoomSince(each, each === ingress ? meta.version : attemptedAt),
    );
    return missing === undefined ? undefined : immediately(`node ${id} has no address on network ${missing}`);
  }

  state.list('service').forEach(recordConflicts);
  return {
    applied({ reactor, actions }) {
      for (const action of actions) {
        if (action.kind === 'service' && action.action !== 'remove' && reactor !== 'allocator')
          recordConflicts(action.after);
        supply.apply(action, manager.store.version);
      }
    },
    network: [(network) => findSubnet(state, network)],
    service: [findEndpoint],
    task: [findAddresses],
    node: [findAttachments],
  };
}

function ingressOf(state: Reader): Network | undefined {
  return state.list('network').find(({ spec }) => spec.ingress);
}

function isAutomatic(port: string): boolean {
  return port.endsWith('/0');
}

/** The networks on which the tasks of a service need an address. */
function networksOf(state: Reader, { spec }: Service): readonly string[] {
  const ids = spec.task.networks.map(({ target }) => target);
  return ingressPorts(spec.endpoint?.ports).length > 0 ? [ingressOf(state)?.id ?? '', ...ids] : ids;
}

function findSubnet(state: Reader, { id, spec, ipam }: Network): Work | undefined {
  if (ipam === undefined) {
    const { defaultAddressPool: pool = [], subnetSize = 0 } = state.list('cluster')[0] ?? {};
    const isAmple =
      (pool.length === 0 || equalData(pool, defaultAddressPool)) && (subnetSize === 0 || subnetSize >= 24);
    const isOwed =
      spec.driver === 'overlay' &&
      isAmple &&
      lookupLabel(spec.options ?? [], vxlanOption) === undefined &&
      state.list('network').every((each) => each.spec.subnets.length === 0);
    return isOwed ? immediately(`network ${spec.name} has no subnet`) : undefined;
  }
  const twin = state
    .list('network')
    .find(
      (other) =>
        other.id !== id && (other.ipam?.subnet === ipam.subnet || other.ipam?.vxlanId === ipam.vxlanId),
    );
  return twin && immediately(`network ${spec.name} shares its subnet or VXLAN ID with ${twin.spec.name}`);
}

function findWrongEndpoint(state: Reader, service: Service): string | undefined {
  const { spec, endpoint } = service;
  const wanted = new Set(spec.endpoint?.mode === 'dnsrr' ? [] : networksOf(state, service));
  const held = new Set(endpoint?.virtualIps.map(({ networkId }) => networkId));
  if (!haveSameKeys(wanted, held)) return `has virtual IPs on ${formatList(held)}, not ${formatList(wanted)}`;
  const [requested, published] = [ingressPorts(spec.endpoint?.ports), ingressPorts(endpoint?.ports)];
  const isPublished =
    requested.length === published.length &&
    requested.every((port) => published.includes(port) !== isAutomatic(port));
  return isPublished ? undefined : `publishes ${formatList(published)}, not ${formatList(requested)}`;
}
