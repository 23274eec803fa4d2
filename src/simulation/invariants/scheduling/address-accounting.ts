// The allocator marks exactly the addresses and ports that have an owner, plus the gateways, as taken (R-A7,
// R-A14). An extra mark leaks until the next leader; a missing mark leads to a double allocation.

import type { AllocatorState } from '../../manager/allocator/state.ts';
import type { Invariant } from '../harness/invariant.ts';

export const addressAccounting: Invariant = {
  id: 'scheduling/address-accounting',
  name: 'the number of addresses and ports marked as taken equals the number in use',
  watch: (assert) => ({
    leadership: ({ host, components: { allocator } }) => ({
      settled() {
        for (const [id, { space }] of allocator.networks) {
          if (space === undefined) continue;
          const held = heldOn(allocator, id);
          assert(
            space.taken.size === held + 1,
            () =>
              `${host} marks ${space.taken.size} addresses of network ${id}, which has a gateway and ${held} others`,
          );
        }
        const { tcp, udp, sctp } = allocator.ports;
        const marked = tcp.taken.size + udp.taken.size + sctp.taken.size;
        let held = 0;
        for (const { ports } of allocator.services.values()) held += ports.length;
        assert(marked === held, () => `${host} marks ${marked} ports as taken, but services hold ${held}`);
      },
    }),
  }),
};

function heldOn({ nodes, tasks, services }: AllocatorState, id: string): number {
  let held = 0;
  const count = (addresses: readonly { readonly networkId: string }[]): void => {
    for (const { networkId } of addresses) if (networkId === id) held += 1;
  };
  nodes.forEach(count);
  tasks.forEach(count);
  for (const { virtualIps } of services.values()) count(virtualIps);
  return held;
}
