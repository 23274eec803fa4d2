// The allocator's state: the owner of each address and port, and the work queue. Plain data, rebuilt from the
// store by each new leader (R-A7); the search cursors are not in the store and are reset.

import type { AddressSpace } from './addresses.ts';
import { createPortSpaces, type HeldPort, type PortSpaces } from './ports.ts';

/** A network that has been allocated. */
export interface KnownNetwork {
  /** Nodes get an attachment on `overlay` networks only. */
  readonly driver: string;
  /** The first IPv4 subnet. Absent on a node-local network, which has no addresses. */
  readonly space?: AddressSpace;
  readonly otherSpaces?: readonly AddressSpace[];
  /** Absent on a node-local network. */
  readonly vxlanId?: number;
  readonly otherVxlanIds?: readonly number[];
}

/** An address on a network. `addr` is empty on a node-local one (R-A10). */
export interface HeldAddress {
  readonly networkId: string;
  readonly addr: string;
}

export interface HeldByService {
  readonly ports: readonly HeldPort[];
  readonly virtualIps: readonly HeldAddress[];
}

/** A queued object. What to allocate is decided from the store when the item is processed. */
export interface Work {
  readonly kind: 'network' | 'node' | 'service' | 'task';
  readonly id: string;
}

export interface AllocatorState {
  readonly networks: Map<string, KnownNetwork>;
  /** Empty while there is no allocated ingress network. */
  ingressId: string;
  readonly vxlanIds: Set<number>;
  /** The last VXLAN ID allocated (R-A14). */
  vxlanCursor: number;
  readonly ports: PortSpaces;
  readonly services: Map<string, HeldByService>;
  readonly tasks: Map<string, readonly HeldAddress[]>;
  readonly nodes: Map<string, readonly HeldAddress[]>;
  /** Per node the networks of its tasks that have not ended, with the number of those tasks (R-A50). */
  readonly inUse: Map<string, Map<string, number>>;
  /**
   * Nodes that could not get an attachment. They are retried at the next event of the node or its tasks
   * (R-A51).
   */
  readonly failedNodes: Set<string>;
  /** Tasks that wait for the end of the commit (R-A2). */
  readonly pendingTasks: Set<string>;
  /** Objects that could not be allocated, with the reason that SwarmKit logs (R-A3). */
  readonly parkedNetworks: Map<string, string>;
  readonly parkedServices: Map<string, string>;
  readonly parkedTasks: Map<string, string>;
  /** Whether something has been freed since the parked objects were last tried. */
  deallocated: boolean;
  lastRetry: number;
  /** The work queue; the first `done` items are finished. */
  work: Work[];
  done: number;
  /** Whether a job is queued or running. */
  requested: boolean;
}

export const firstVxlanId = 4_096;
export const lastVxlanId = 16_777_215;

export function createState(now: number): AllocatorState {
  return {
    networks: new Map(),
    ingressId: '',
    vxlanIds: new Set(),
    vxlanCursor: firstVxlanId - 1,
    ports: createPortSpaces(),
    services: new Map(),
    tasks: new Map(),
    nodes: new Map(),
    inUse: new Map(),
    failedNodes: new Set(),
    pendingTasks: new Set(),
    parkedNetworks: new Map(),
    parkedServices: new Map(),
    parkedTasks: new Map(),
    deallocated: false,
    lastRetry: now,
    work: [],
    done: 0,
    requested: false,
  };
}

/** The IPv4 subnets of a network, in the order in which they give out addresses. */
export function spacesOf(known: KnownNetwork | undefined): readonly AddressSpace[] {
  return known?.space === undefined ? [] : [known.space, ...(known.otherSpaces ?? [])];
}
