// The allocator's in-memory addresses and ports match the store, which is what a new leader would load
// (R-A7). An address with no owner leaks until the next leader; an address that the allocator misses is
// allocated twice.

import type { HeldAddress } from '../../manager/allocator/state.ts';
import type { NetworkAttachment } from '../../model/objects.ts';
import { isTerminal } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';
import { formatList } from '../harness/key-sets.ts';
import { ingressPorts } from './complete-allocation.ts';

export const allocatorMatchesStore: Invariant = {
  id: 'scheduling/allocator-matches-store',
  name: "the allocator's addresses and ports match the store",
  watch: (assert) => ({
    leadership({ host, state, components: { allocator } }) {
      function compare(id: string, held: readonly string[], recorded: readonly string[]): void {
        const isSame = held.length === recorded.length && held.every((each) => recorded.includes(each));
        assert(
          isSame,
          () => `${host} holds ${formatList(held)} for ${id}, but its record has ${formatList(recorded)}`,
        );
      }
      /** Addresses on deleted networks are ignored. */
      const networkExists = ({ networkId }: { readonly networkId: string }): boolean =>
        allocator.networks.get(networkId)?.space !== undefined;
      // These use loops because V8 is slow to filter the frozen arrays in records.
      function addressesOf(held: readonly HeldAddress[] = []): string[] {
        const found: string[] = [];
        for (const each of held) if (networkExists(each)) found.push(each.addr);
        return found;
      }
      function attachedTo(attachments: readonly NetworkAttachment[] = []): string[] {
        const found: string[] = [];
        for (const each of attachments) if (networkExists(each)) found.push(each.addresses[0] ?? '');
        return found;
      }
      /**
       * A service whose allocation fails releases its addresses and ports, but its record keeps them (R-A31).
       * Two records may then share one, so the comparison stops.
       */
      let mayHaveDuplicates = hasDuplicates(state);
      function detectFailedAllocations(): void {
        for (const id of allocator.parkedServices.keys())
          mayHaveDuplicates ||= state.get('service', id)?.endpoint !== undefined;
      }
      return {
        applied: detectFailedAllocations,
        settled({ tasks, services, nodes }) {
          detectFailedAllocations();
          if (mayHaveDuplicates) return;
          for (const id of tasks) {
            const task = state.get('task', id);
            compare(
              id,
              addressesOf(allocator.tasks.get(id)),
              task === undefined || isTerminal(task.status.state) ? [] : attachedTo(task.networks),
            );
          }
          for (const id of nodes)
            compare(id, addressesOf(allocator.nodes.get(id)), attachedTo(state.get('node', id)?.attachments));
          for (const id of services) {
            const held = allocator.services.get(id);
            const endpoint = state.get('service', id)?.endpoint;
            compare(id, addressesOf(held?.virtualIps), addressesOf(endpoint?.virtualIps));
            compare(
              id,
              held?.ports.map(({ protocol, port }) => `${protocol}/${port}`) ?? [],
              ingressPorts(endpoint?.ports),
            );
          }
        },
        proposed({ reactor, actions }) {
          if (reactor !== 'allocator' || mayHaveDuplicates) return;
          for (const action of actions) {
            if (action.kind !== 'node' || action.action !== 'update') continue;
            const retained = action.before.attachments.filter(({ networkId }) =>
              action.after.attachments.some((each) => each.networkId === networkId),
            );
            const lost = attachedTo(retained).find(
              (addr) => !attachedTo(action.after.attachments).includes(addr),
            );
            assert(lost === undefined, () => `${host} replaces address ${lost} of node ${action.id}`);
          }
        },
      };
    },
  }),
};

/** Whether two records have the same address or port. */
function hasDuplicates(state: Reader): boolean {
  const all: string[] = [];
  for (const { endpoint } of state.list('service'))
    all.push(...ingressPorts(endpoint?.ports), ...(endpoint?.virtualIps ?? []).map(({ addr }) => addr));
  for (const { attachments } of state.list('node'))
    for (const { addresses } of attachments) all.push(...addresses);
  for (const { status, networks } of state.list('task')) {
    if (!isTerminal(status.state)) for (const { addresses } of networks) all.push(...addresses);
  }
  return new Set(all).size < all.length;
}
