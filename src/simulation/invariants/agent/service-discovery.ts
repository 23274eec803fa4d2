// Once a service has settled and gossip has had time to spread, the nodes of its tasks resolve `tasks.NAME` to
// exactly the running tasks in the store, and balance its virtual IPs over exactly those (R-N1, R-N5, R-N11).

import { backendsOf, balancerOfAddress, balancerOfPort } from '../../agent/network/balancers.ts';
import { withoutPrefix } from '../../agent/network/endpoints.ts';
import { resolveName } from '../../agent/network/names.ts';
import type { AgentState } from '../../agent/state.ts';
import { minute, second } from '../../model/duration.ts';
import { joinedNetworks } from '../../model/networking/network.ts';
import type { Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import { Disturbances } from '../harness/disturbances.ts';
import { hasSplitFrom, type Invariant, memoryOf } from '../harness/invariant.ts';
import { formatList, haveSameKeys } from '../harness/key-sets.ts';
import { Backlog, type Work, within } from '../progress/backlog.ts';
import { ingressPorts } from '../scheduling/complete-allocation.ts';

/** How long a service must be unchanged before it is compared, and how long a difference may then last. */
const spreadTime = 2 * second;
/** The time allowed for gossip to recover after a fault. Full syncs, every 30 s, restore the lost updates. */
const repairTime = 2 * minute;
/**
 * Limits the work per tick, counted as compared nodes times tasks in the store. The remaining nodes wait for the next
 * tick, because an event that computes for seconds would be mistaken for an endless loop (tools/io/watchdog.ts).
 */
const tasksPerTick = 50_000;

export const serviceDiscovery: Invariant = {
  id: 'agent/service-discovery',
  name: 'when a service has settled, the nodes of its tasks resolve its names and balance its virtual IPs to exactly its running tasks',
  watch(assert, { world, onUnchecked }) {
    const disturbances = new Disturbances(world);
    /**
     * By virtual IP, its service and ports. `shared` means that these have changed, which can break the load balancers
     * as in Docker (R-N8), so the balancers of that IP are not checked.
     */
    const owners = new Map<string, string>();
    /**
     * When a removed node, or the other half of a split swarm, was last seen running. Such nodes may keep their
     * containers and continue to gossip, so the check is suspended until `repairTime` later.
     */
    let removedNodeSeenAt = Number.NEGATIVE_INFINITY;
    const removedNodes = new Set<string>();
    const isRemovedNode = (host: string): boolean =>
      removedNodes.has(memoryOf(world, host)?.identity?.nodeId ?? '');
    return {
      fault: (fault) => disturbances.record(fault),
      committed({ events }) {
        for (const event of events) {
          if (event.kind === 'node' && event.action === 'remove') removedNodes.add(event.id);
          if (event.kind !== 'service' || event.action === 'remove') continue;
          const { virtualIps = [], ports = [] } = event.after.endpoint ?? {};
          const owner = `${event.id} ${ingressPorts(ports)} ${ports.map(({ targetPort }) => targetPort)}`;
          for (const { addr } of virtualIps)
            owners.set(addr, (owners.get(addr) ?? owner) === owner ? owner : 'shared');
        }
      },
      leadership({ state, manager, fullyObserved, components: { dispatcher } }) {
        if (!fullyObserved) return {};
        /** By service: when it last changed, and then one task of each node that is still to be compared. */
        const waiting = new Map<string, { readonly since: number; tasks?: Task[] }>();
        let allowance = 0;
        const hostOf = (nodeId: string): string | undefined =>
          dispatcher.nodes.get(nodeId)?.session?.route[0];

        /**
         * The host of a connected node; undefined if the node is shutting down or leaving. Such a node withdraws its
         * endpoints, but does not report that its tasks end.
         */
        function servingHost(nodeId: string): string | undefined {
          const host = hostOf(nodeId);
          const memory = memoryOf(world, host);
          if (memory?.identity?.nodeId !== nodeId) return undefined;
          return memory.shutdown === undefined && memory.leaving === undefined ? host : undefined;
        }

        /**
         * Whether `--force-new-cluster` has split the swarm in two. Both halves keep the swarm's gossip keys, but each
         * assigns its own tasks and addresses.
         */
        function isSplit(): boolean {
          const isRival = (host: string): boolean => {
            const other = memoryOf(world, host)?.manager;
            return other?.leadership !== undefined && manager.removed.has(other.raft.id);
          };
          return (
            [...manager.members.values()].some(({ host }) => hasSplitFrom(manager, memoryOf(world, host))) ||
            (manager.removed.size > 0 && world.hostNames().some(isRival))
          );
        }

        function isDisturbedByRemoval(): boolean {
          if (removedNodes.size > 0 && world.hostNames().some(isRemovedNode)) {
            removedNodeSeenAt = world.now;
            onUnchecked('the invariant of names and load balancers while a removed node was still running');
          }
          if (isSplit()) {
            removedNodeSeenAt = world.now;
            onUnchecked(
              'the invariant of names and load balancers while --force-new-cluster had split a swarm',
            );
          }
          return removedNodeSeenAt >= world.now - repairTime;
        }

        function isConnected(): boolean {
          const hosts = state.list('node').flatMap(({ id }) => servingHost(id) ?? []);
          return (
            hosts.length === state.list('node').length &&
            hosts.every((one) =>
              hosts.every((other) => disturbances.isCalmSince(world.now - repairTime, [one, other])),
            )
          );
        }

        function findWork(task: Task): Work | undefined {
          const host = hostOf(task.nodeId);
          const agent = memoryOf(world, host)?.agent;
          const running = runningTasks(state, task.serviceId);
          if (agent === undefined || !running.includes(task)) return undefined;
          const isBalanced = (virtualIp: string): boolean => owners.get(virtualIp) !== 'shared';
          const difference =
            findWrongName(state, agent, task, running) ?? findWrongBalancer(agent, task, running, isBalanced);
          if (difference === undefined || isDisturbedByRemoval() || !isConnected()) return undefined;
          return within(spreadTime, `${host} ${difference}`);
        }

        const backlog = new Backlog(state, 'task', [{ task: [findWork] }]);
        return {
          settled({ services }) {
            for (const id of services) waiting.set(id, { since: world.now });
          },
          idle() {
            allowance = Math.min(allowance, 0) + tasksPerTick;
            if (isDisturbedByRemoval() || !disturbances.isCalmSince(world.now - repairTime, [])) return;
            for (const [id, service] of waiting) {
              if (world.now - service.since < spreadTime) continue;
              service.tasks ??= [
                ...new Map(runningTasks(state, id).map((task) => [task.nodeId, task])).values(),
              ];
              for (; allowance > 0 && service.tasks.length > 0; allowance -= manager.store.tables.task.size)
                backlog.addAll(service.tasks.splice(-1));
              if (service.tasks.length === 0) waiting.delete(id);
            }
            const overdue = backlog.tick();
            assert(overdue === undefined, () => `${overdue?.what}`);
          },
        };
      },
    };
  },
};

/** The running tasks of a service that have networks; none while any of its tasks starts or stops. */
function runningTasks(state: Reader, serviceId: string): readonly Task[] {
  const live = state
    .tasksOfService(serviceId)
    .filter(({ status }) => status.state >= TaskState.Assigned && !isTerminal(status.state));
  const isAtRest = live.every(
    ({ status, desiredState }) => status.state === TaskState.Running && desiredState <= TaskState.Complete,
  );
  return isAtRest && serviceId !== '' ? live.filter(({ networks }) => networks.length > 0) : [];
}

function addressesOn(networkId: string, tasks: readonly Task[]): ReadonlySet<string> {
  const addresses = new Set<string>();
  for (const { networks } of tasks) {
    const [address] = networks.findLast((network) => network.networkId === networkId)?.addresses ?? [];
    if (address !== undefined) addresses.add(withoutPrefix(address));
  }
  return addresses;
}

function findWrongName(
  state: Reader,
  agent: AgentState,
  task: Task,
  running: readonly Task[],
): string | undefined {
  const { name } = task.serviceAnnotations;
  // After an update, the name may resolve to an older virtual IP: a balancer keeps the IP of its first task.
  const wasUpdated = state.get('service', task.serviceId)?.updateStatus !== undefined;
  for (const network of joinedNetworks(task)) {
    if (state.get('network', network.networkId)?.spec.ingress !== false) continue;
    const expected = addressesOn(network.networkId, running);
    const resolved = new Set(resolveName(agent, { networks: [network] }, `tasks.${name}`)?.addresses);
    if (!haveSameKeys(resolved, expected) && !isAlias(state, task))
      return `resolves tasks.${name} to ${formatList(resolved)}, not ${formatList(expected)}`;
    // Without a virtual IP, the service's name gives the addresses of its tasks.
    const virtualIp = task.endpoint?.virtualIps.find(
      ({ networkId }) => networkId === network.networkId,
    )?.addr;
    const address = withoutPrefix(virtualIp ?? network.addresses[0] ?? '');
    if (
      address !== '' &&
      !resolveName(agent, { networks: [network] }, name)?.addresses.includes(address) &&
      !wasUpdated
    )
      return `does not resolve ${name} to ${address}`;
  }
  return undefined;
}

/** Whether the tasks of another service answer to the same name. */
function isAlias(state: Reader, { serviceId, serviceAnnotations }: Task): boolean {
  const name = serviceAnnotations.name.toLowerCase();
  return state
    .list('task')
    .some(
      (other) =>
        other.serviceId !== serviceId &&
        other.networks.some(({ aliases }) => aliases.some((alias) => alias.toLowerCase() === name)),
    );
}

function findWrongBalancer(
  { network }: AgentState,
  { endpoint, networks }: Task,
  running: readonly Task[],
  isBalanced: (virtualIp: string) => boolean,
): string | undefined {
  for (const { networkId, addr } of endpoint?.virtualIps ?? []) {
    // A service that lists a network twice has two virtual IPs on it, and the nodes use the first.
    if (endpoint?.virtualIps.find((each) => each.networkId === networkId)?.addr !== addr) continue;
    if (addr === '' || !isBalanced(addr) || !networks.some((each) => each.networkId === networkId)) continue;
    const balancer = balancerOfAddress(network, networkId, withoutPrefix(addr));
    const backends = balancer === undefined ? [] : [...backendsOf(network, balancer).values()];
    const served = new Set(backends.filter(({ weight }) => weight > 0).map(({ address }) => address));
    const expected = addressesOn(
      networkId,
      running.filter((task) => task.endpoint?.virtualIps.some((each) => each.addr === addr)),
    );
    if (!haveSameKeys(served, expected))
      return `balances ${addr} over ${formatList(served)}, not ${formatList(expected)}`;
    const closed = endpoint?.ports.find(
      ({ publishMode, publishedPort, protocol }) =>
        publishMode === 'ingress' && balancerOfPort(network, publishedPort, protocol) === undefined,
    );
    // The first network of a task that publishes a port is ingress.
    if (closed !== undefined && networkId === networks[0]?.networkId)
      return `does not publish port ${closed.publishedPort}`;
  }
  return undefined;
}
