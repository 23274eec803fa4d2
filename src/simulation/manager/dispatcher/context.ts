// The dispatcher's context, which extends that of a reactor, and its timers and jobs.

import type { ManagerReply } from '../../model/calls.ts';
import type { ManagerPeer } from '../../model/messages.ts';
import type { ReactorContext } from '../reactor.ts';

export type DispatcherTimer =
  /**
   * A node has sent no heartbeat within its grace period. `isLeaked` marks a timer from an earlier leadership, which
   * heartbeats do not restart (leak.ts, R-R246).
   */
  | { readonly kind: 'expire'; readonly nodeId: string; readonly isLeaked?: true }
  /** A node has been down for 24 h. */
  | { readonly kind: 'orphan'; readonly nodeId: string }
  /** The queued node and task updates are due to be written (batch.ts). */
  | { readonly kind: 'batch' }
  /** A log subscription has timed out. */
  | { readonly kind: 'logs'; readonly subscription: number }
  /** 100 ms without a further change of a node's assignments. */
  | { readonly kind: 'assign'; readonly nodeId: string };

export type DispatcherJob =
  | { readonly kind: 'mark-unknown' }
  | { readonly kind: 'batch' }
  | { readonly kind: 'orphan'; readonly nodeId: string };

export interface DispatcherContext extends ReactorContext<DispatcherTimer, DispatcherJob> {
  /** When this manager was deposed, by its clock, if its previous leadership lasted only milliseconds. */
  readonly brieflyLedAt?: number | undefined;
  /** Sends `reply` back over the hosts of a call's `route`, the caller's first. */
  reply(route: readonly string[], reply: ManagerReply): void;
  /** The managers that agents may connect to, from the Raft member list. */
  managers(): readonly ManagerPeer[];
  /** The IP address that this manager advertises, if the node is its own; undefined for others. */
  advertisedBy(nodeId: string): string | undefined;
}
