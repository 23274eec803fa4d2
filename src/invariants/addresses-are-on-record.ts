// What the allocator holds is what the records say, as a new leader would load it (R-A7). An address that is held for nobody is lost until the next
// leader; one that is not held is given twice.

import type { HeldAddress } from '../manager/allocator/state.ts';
import type { NetworkAttachment } from '../model/objects.ts';
import { isTerminal } from '../model/state.ts';
import type { Reader } from '../store/reader.ts';
import { ingressOf } from './allocations-are-whole.ts';
import type { Invariant } from './invariant.ts';
import { listText } from './known.ts';

export const addressesAreOnRecord: Invariant = {
  name: 'the allocator holds the addresses and ports that the records have',
  watch: (hold) => ({
    office({ host, state, parts: { allocator } }) {
      function compare(id: string, held: readonly string[], recorded: readonly string[]): void {
        const isSame = held.length === recorded.length && held.every((each) => recorded.includes(each));
        hold(
          isSame,
          () => `${host} holds ${listText(held)} for ${id}, and its record has ${listText(recorded)}`,
        );
      }
      /** Addresses of networks that are gone are nobody's. */
      const isThere = ({ networkId }: { readonly networkId: string }): boolean =>
        allocator.networks.get(networkId)?.space !== undefined;
      // Loops, because V8 is slow to filter the frozen lists of records.
      function addressesOf(held: readonly HeldAddress[] = []): string[] {
        const found: string[] = [];
        for (const each of held) if (isThere(each)) found.push(each.addr);
        return found;
      }
      function attachedTo(attachments: readonly NetworkAttachment[] = []): string[] {
        const found: string[] = [];
        for (const each of attachments) if (isThere(each)) found.push(each.addresses[0] ?? '');
        return found;
      }
      /** A service that cannot get all it asks for gives back what it had, and its record keeps it (R-A31). Two records may have it after that. */
      let isMuddled = hasDoubles(state);
      function notice(): void {
        for (const id of allocator.parkedServices.keys())
          isMuddled ||= state.get('service', id)?.endpoint !== undefined;
      }
      return {
        applied: notice,
        settled({ tasks, services, nodes }) {
          notice();
          if (isMuddled) return;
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
              ingressOf(endpoint?.ports),
            );
          }
        },
        proposed({ reactor, actions }) {
          if (reactor !== 'allocator' || isMuddled) return;
          for (const action of actions) {
            if (action.kind !== 'node' || action.action !== 'update') continue;
            const stays = action.before.attachments.filter(({ networkId }) =>
              action.after.attachments.some((each) => each.networkId === networkId),
            );
            const lost = attachedTo(stays).find(
              (addr) => !attachedTo(action.after.attachments).includes(addr),
            );
            hold(
              lost === undefined,
              () => `${host} gives node ${action.id} another address in the place of ${lost}`,
            );
          }
        },
      };
    },
  }),
};

/** Whether two records have the same address or port. */
function hasDoubles(state: Reader): boolean {
  const all: string[] = [];
  for (const { endpoint } of state.list('service'))
    all.push(...ingressOf(endpoint?.ports), ...(endpoint?.virtualIps ?? []).map(({ addr }) => addr));
  for (const { attachments } of state.list('node'))
    for (const { addresses } of attachments) all.push(...addresses);
  for (const { status, networks } of state.list('task')) {
    if (!isTerminal(status.state)) for (const { addresses } of networks) all.push(...addresses);
  }
  return new Set(all).size < all.length;
}
