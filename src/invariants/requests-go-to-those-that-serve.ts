// A node offers a container to others once its task runs, and until it is told to stop (R-O8, R-N6). The routing mesh takes the containers in
// turn, under the node's own address (R-N5). No name is known on the ingress network (R-N11).

import { requestKey } from '../agent/network/serve.ts';
import type { Balancer, NetworkState } from '../agent/network/state.ts';
import type { NodeMemory } from '../cluster/types.ts';
import { TaskState } from '../model/state.ts';
import type { PortRequest } from '../model/traffic.ts';
import type { Invariant } from './invariant.ts';
import { taskOf } from './reach.ts';

export const requestsGoToThoseThatServe: Invariant = {
  name: 'requests go in turn to the containers that are healthy and not stopping',
  watch(hold) {
    /** Whose turn it was last, after the last event. */
    const turns = new WeakMap<Balancer, string | undefined>();
    /** By client, its latest request. An earlier one is being sent again, and goes where it went before. */
    const latest = new Map<string | undefined, number>();

    function balanced(network: NetworkState, host: string, request: PortRequest): void {
      const [client] = request.route;
      const last = latest.get(client) ?? request.id;
      latest.set(client, Math.max(last, request.id));
      const key = requestKey(request);
      const connection = network.connections.get(key);
      const balancer = network.balancers.get(connection?.balancer ?? '');
      if (request.id <= last || connection === undefined || balancer === undefined) return;
      const serving = [...balancer.backends.values()].filter(({ weight }) => weight > 0).length;
      hold(
        serving < 2 || connection.taskId !== turns.get(balancer),
        () => `${host} chooses task ${connection.taskId} twice in a row, of ${serving}`,
      );
      hold(
        !network.addresses.has(balancer.networkId) || network.serving.get(key)?.client !== request.client,
        () => `${host} passes on the address of its client`,
      );
    }

    function remember({ balancers }: NetworkState): void {
      if (latest.size > 0) for (const balancer of balancers.values()) turns.set(balancer, balancer.turn);
    }

    return {
      node({ agent }, host, body) {
        if (agent === undefined || agent.network.nodes.size === 0) return;
        const only = taskOf(body);
        for (const { taskId, disabled } of agent.network.nodes.get(host)?.endpoints ?? []) {
          if (only !== undefined && taskId !== only) continue;
          const serves =
            agent.tasks.get(taskId)?.task.status.state === TaskState.Running &&
            agent.containers.get(taskId)?.stopping === undefined;
          hold(disabled !== serves, () => `${host} ${serves ? 'withholds' : 'offers'} task ${taskId}`);
        }
        remember(agent.network);
      },
      network(memory, host, body) {
        if (memory.agent === undefined) return;
        const { network } = memory.agent;
        if (body.kind === 'request') balanced(network, host, body);
        if (body.kind === 'requests.start' && body.target.kind === 'container') {
          hold(
            !asksOnIngress(memory, body.stream, body.target.to),
            () => `a container on ${host} finds a service on the ingress network`,
          );
        }
        remember(network);
      },
    };
  },
};

/** Whether the name that a stream of requests asks for has become the virtual IP of a published port. */
function asksOnIngress({ agent, requests }: NodeMemory, number: number, asked: string): boolean {
  const balancers = [...(agent?.network.balancers.values() ?? [])];
  return [...(requests?.pending.values() ?? [])].some(
    ({ target, stream }) =>
      target.kind === 'container' &&
      stream === number &&
      target.to !== asked &&
      balancers.some(({ ports, virtualIp }) => ports.length > 0 && virtualIp === target.to),
  );
}
