// Counts the addresses that the records hold on each network, to tell whether an allocation can have failed. A failed
// allocation is retried when its record changes or an address is released (R-A3).

import { parseSubnet } from '../../model/networking/ip.ts';
import type { Network, Node, Service, Task } from '../../model/objects.ts';
import { isTerminal } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';

/** The number of addresses that no record can get: a subnet's first and last address, and its gateway. */
const reservedAddresses = 3;

type Holder = Task | Node | Service;

export class AddressSupply {
  /** The store version at which a release last triggered a retry of tasks and services. */
  retriedAt = 0;
  readonly #free = new Map<string, number>();
  /** By network, the store version from which it has had a free address; absent if it always had one. */
  readonly #freeSince = new Map<string, number>();

  constructor(state: Reader) {
    for (const network of state.list('network')) this.#free.set(network.id, capacityOf(network));
    for (const kind of ['task', 'node', 'service'] as const)
      for (const holder of state.list(kind)) this.#add(holdings(holder), -1, 0);
  }

  /** Whether the network has had a free address ever since this version of the store. */
  hasRoomSince(networkId: string, version: number): boolean {
    return (this.#free.get(networkId) ?? 0) > 0 && (this.#freeSince.get(networkId) ?? 0) <= version;
  }

  /** Updates the counts for one change. `version` is the store version that includes the change. */
  apply(event: StoreEvent, version: number): void {
    if (event.kind === 'network') {
      if (event.action === 'remove') this.#free.delete(event.id);
      else if (!this.#free.get(event.id)) this.#add([event.id], capacityOf(event.after), version);
    }
    if (event.kind !== 'task' && event.kind !== 'node' && event.kind !== 'service') return;
    const before = event.action === 'create' ? none : holdings(event.before);
    const after = event.action === 'remove' ? none : holdings(event.after);
    this.#add(
      after.filter((id) => !before.includes(id)),
      -1,
      version,
    );
    const released = before.filter((id) => !after.includes(id));
    this.#add(released, 1, version);
    if (released.length > 0 && (event.kind === 'task' || event.action === 'remove')) this.retriedAt = version;
  }

  #add(networkIds: readonly string[], count: number, version: number): void {
    for (const id of networkIds) {
      const free = this.#free.get(id) ?? 0;
      if (free <= 0) this.#freeSince.set(id, version);
      this.#free.set(id, free + count);
    }
  }
}

/** The number of usable addresses. Returns 0 if the network has no subnet, or has an `--ip-range` (not modelled). */
function capacityOf({ ipam, spec }: Network): number {
  const subnet = parseSubnet(ipam?.subnet ?? '');
  return subnet === undefined || spec.subnets[0]?.range ? 0 : 2 ** (32 - subnet.prefix) - reservedAddresses;
}

const none: readonly string[] = [];

/** The networks on which a record holds an address. */
function holdings(holder: Holder): readonly string[] {
  if ('attachments' in holder) return holder.attachments.map(({ networkId }) => networkId);
  if (!('networks' in holder)) return holder.endpoint?.virtualIps.map(({ networkId }) => networkId) ?? none;
  if (holder.networks.length === 0 || isTerminal(holder.status.state)) return none;
  return holder.networks.flatMap(({ networkId, addresses }) => (addresses.length > 0 ? networkId : []));
}
