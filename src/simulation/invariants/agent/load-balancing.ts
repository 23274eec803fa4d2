// A node advertises a container from the time its task is running until it is asked to stop (R-O8, R-N6). The
// routing mesh picks containers round-robin and uses the node's own address as the source (R-N5). Service
// names do not resolve on the ingress network (R-N11).

import { backendsOf } from '../../agent/network/balancers.ts';
import { requestKey } from '../../agent/network/serve.ts';
import { type Balancer, type NetworkState, recordOf } from '../../agent/network/state.ts';
import type { NodeMemory } from '../../cluster/types.ts';
import type { PortRequest } from '../../model/networking/traffic.ts';
import { TaskState } from '../../model/state.ts';
import { taskOf } from '../harness/event-scope.ts';
import type { Invariant } from '../harness/invariant.ts';

export const loadBalancing: Invariant = {
  id: 'agent/load-balancing',
  name: 'requests go round-robin to containers that are healthy and not stopping',
  watch(assert) {
    /** The task that each balancer picked last, as of the previous event. */
    const lastPicks = new WeakMap<Balancer, string | undefined>();
    /**
     * By client, its latest request ID. A lower ID is a retransmission, which goes to the same backend as
     * before.
     */
    const latest = new Map<string | undefined, number>();

    function checkBalancing(network: NetworkState, host: string, request: PortRequest): void {
      const [client] = request.route;
      const last = latest.get(client) ?? request.id;
      latest.set(client, Math.max(last, request.id));
      const key = requestKey(request);
      const connection = network.connections.get(key);
      const balancer = network.balancers.get(connection?.balancer ?? '');
      if (request.id <= last || connection === undefined || balancer === undefined) return;
      const serving = [...backendsOf(network, balancer).values()].filter(({ weight }) => weight > 0).length;
      assert(
        serving < 2 || request.probe !== undefined || connection.taskId !== lastPicks.get(balancer),
        () => `${host} chooses task ${connection.taskId} twice in a row, out of ${serving} backends`,
      );
      assert(
        !network.addresses.has(balancer.networkId) || network.serving.get(key)?.client !== request.client,
        () => `${host} forwards a request with the client's source address`,
      );
    }

    function recordPicks({ balancers }: NetworkState): void {
      if (latest.size > 0) for (const balancer of balancers.values()) lastPicks.set(balancer, balancer.turn);
    }

    return {
      node({ agent }, host, body) {
        if (agent === undefined || agent.network.members.size === 0) return;
        const only = taskOf(body);
        for (const { taskId, disabled } of recordOf(agent.network, host)?.endpoints ?? []) {
          if (only !== undefined && taskId !== only) continue;
          const isServing =
            agent.tasks.get(taskId)?.task.status.state === TaskState.Running &&
            agent.containers.get(taskId)?.stopping === undefined;
          assert(
            disabled !== isServing,
            () => `${host} ${isServing ? 'does not advertise' : 'still advertises'} task ${taskId}`,
          );
        }
        recordPicks(agent.network);
      },
      network(memory, host, body) {
        if (memory.agent === undefined) return;
        const { network } = memory.agent;
        if (body.kind === 'request') checkBalancing(network, host, body);
        if (body.kind === 'requests.start' && body.target.kind === 'container') {
          assert(
            !resolvedOnIngress(memory, body.stream, body.target.to),
            () => `a container on ${host} resolves a service on the ingress network`,
          );
        }
        recordPicks(network);
      },
    };
  },
};

/** Whether the name that a request stream asks for resolved to the virtual IP of a published port. */
function resolvedOnIngress({ agent, requests }: NodeMemory, streamId: number, name: string): boolean {
  const balancers = [...(agent?.network.balancers.values() ?? [])];
  return [...(requests?.pending.values() ?? [])].some(
    ({ target, stream }) =>
      target.kind === 'container' &&
      stream === streamId &&
      target.to !== name &&
      balancers.some(({ ports, virtualIp }) => ports.length > 0 && virtualIp === target.to),
  );
}
