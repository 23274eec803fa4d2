// The dispatcher's state. Plain data, lost with the leadership (R-R155).

import type { DispatcherCall, ManagerPeer } from '../../model/messages.ts';
import type { Batch } from './batch.ts';
import type { Subscription } from './logs.ts';
import type { KnownNode } from './nodes.ts';

/** Plain data. */
export interface DispatcherState {
  /** The current heartbeat period, in microseconds. */
  period: number;
  readonly nodes: Map<string, KnownNode>;
  /** Nodes that are down under this leader, with the timer that will orphan their tasks. */
  readonly down: Map<string, number>;
  /** Nodes that must still be written as unknown. */
  readonly unmarked: Set<string>;
  /** Whether calls are served, which starts once all nodes are written as unknown (R-R156). */
  running: boolean;
  /**
   * Set if this dispatcher has leaked from an earlier leadership (leak.ts): by node, the grace timers that are left
   * from that leadership. No other timer runs for a node that has not registered (R-R246).
   */
  leaked?: Map<string, number>;
  readonly batch: Batch;
  /** The list of managers that the agents were last sent. */
  managers: readonly ManagerPeer[];
  /** Open log subscriptions, by number. */
  readonly subscriptions: Map<number, Subscription>;
  lastSubscription: number;
}

/** The call of one method. */
export type DispatcherCallOf<Method extends DispatcherCall['method']> = Extract<
  DispatcherCall,
  { readonly method: Method }
>;
