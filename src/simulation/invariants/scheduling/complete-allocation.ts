// A task becomes pending only once it has all its networks and its service's ports (R-A1, R-A8). Dynamic
// ports are allocated round-robin (R-A30), and a service keeps them as long as its port spec is unchanged
// (R-A32).

import { equalData } from '../../model/equal.ts';
import type { Service, Task } from '../../model/objects.ts';
import type { PortConfig } from '../../model/spec.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';

/** There are 2,768 dynamic ports, so the last few allocated are not reused right away. */
const recentPortCount = 8;

export const completeAllocation: Invariant = {
  id: 'scheduling/complete-allocation',
  name: 'a task gets all its addresses and ports, and a service keeps its ports',
  watch: (assert) => ({
    leadership({ state }) {
      /** The dynamic ports that this leader allocated most recently. */
      const recentPorts: string[] = [];

      function checkPorts(before: Service, after: Service): void {
        const previous = ingressPorts(before.endpoint?.ports);
        const requested = ingressPorts(after.spec.endpoint?.ports);
        for (const port of ingressPorts(after.endpoint?.ports)) {
          if (previous.includes(port) || requested.includes(port)) continue;
          assert(
            !equalData(before.endpoint?.spec.ports, after.spec.endpoint?.ports),
            () => `service ${after.id} gets the new port ${port}, but its port spec is unchanged`,
          );
          assert(
            !recentPorts.includes(port),
            () => `service ${after.id} gets port ${port}, which was allocated just before`,
          );
          recentPorts.unshift(port);
          recentPorts.splice(recentPortCount);
        }
      }

      return {
        applied({ reactor, actions }) {
          if (reactor !== 'allocator') return;
          for (const action of actions) {
            if (action.action !== 'update') continue;
            if (action.kind === 'service') checkPorts(action.before, action.after);
            if (action.kind !== 'task') continue;
            const { after } = action;
            const missing = missingAllocation(state, after);
            assert(missing === undefined, () => `task ${after.id} is pending without ${missing}`);
          }
        },
      };
    },
  }),
};

/** The ingress ports, each formatted like `tcp/8080`. */
export function ingressPorts(ports: readonly PortConfig[] = []): readonly string[] {
  return ports
    .filter(({ publishMode }) => publishMode === 'ingress')
    .map(({ protocol, publishedPort }) => `${protocol}/${publishedPort}`);
}

function missingAllocation(state: Reader, { spec, networks, serviceId, endpoint }: Task): string | undefined {
  const network = spec.networks.find(
    ({ target }) =>
      state.get('network', target) !== undefined && !networks.some(({ networkId }) => networkId === target),
  );
  if (network !== undefined) return `network ${network.target}`;
  const requested = ingressPorts(state.get('service', serviceId)?.spec.endpoint?.ports);
  return ingressPorts(endpoint?.ports).length < requested.length ? 'the ports of its service' : undefined;
}
