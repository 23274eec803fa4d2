// The role manager gives every node the role that its spec asks for (R-R128, R-R130 to R-R135, R-R142). A
// promoted node gets its role at once and joins the Raft group itself. A demoted node is first removed from
// the group and becomes a worker only then. If it rejoins after that, nothing removes it again (R-R134).

import type { Member } from '../../model/calls.ts';
import { second } from '../../model/duration.ts';
import type { Simplification } from '../../model/not-simulated.ts';
import type { Node } from '../../model/objects.ts';
import { raftRequestTimeout } from '../../model/raft-ticks.ts';
import type { NodeRole } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { LeaderContext } from '../leader-context.ts';
import type { Reactor } from '../reactor.ts';

/** How often unfinished changes are tried again (R-R132). */
const retryInterval = 5 * second;

/** Docker Engine 26.1.5 panics with "tocommit is out of range". */
const promotedMember: Simplification = {
  id: 'promoted-member',
  what: 'a worker that is still a Raft member becomes a manager again, but a real engine crashes',
  remedy: 'remove the node from the swarm, and let it join again',
};

export type RolesTimer = { readonly kind: 'retry' };
export type RolesJob = { readonly kind: 'set-role'; readonly nodeId: string; readonly role: NodeRole };

export interface RolesState {
  /** The IDs of nodes whose role or membership is not what it should be yet. */
  readonly pending: Set<string>;
  /** Those of them that have changed since they were last handled. */
  readonly changed: Set<string>;
  /** Whether a retry timer runs. */
  retrying: boolean;
  /** When this leader began to transfer leadership because it was demoted itself. */
  transferSince: number | undefined;
}

type RolesContext = LeaderContext<RolesTimer, RolesJob>;

export const rolesReactor: Reactor<RolesState, RolesTimer, RolesJob> = {
  /** Checks every node, and every member without a node (R-R135). */
  start(context: RolesContext): RolesState {
    const state: RolesState = {
      pending: new Set(),
      changed: new Set(),
      retrying: false,
      transferSince: undefined,
    };
    for (const node of context.store.list('node')) if (hasPendingRoleChange(node)) state.pending.add(node.id);
    for (const { nodeId } of context.members()) {
      if (context.store.get('node', nodeId) === undefined && nodeId !== context.nodeId)
        state.pending.add(nodeId);
    }
    reconcile(context, state, state.pending);
    return state;
  },

  change(context: RolesContext, state: RolesState, event: StoreEvent): void {
    if (event.kind !== 'node') return;
    const isPending =
      event.action === 'remove'
        ? context.members().some(({ nodeId }) => nodeId === event.id)
        : hasPendingRoleChange(event.after);
    if (isPending) {
      state.pending.add(event.id);
      state.changed.add(event.id);
    } else {
      state.pending.delete(event.id);
      state.changed.delete(event.id);
    }
  },

  /** Handles nodes that have changed at once; the other pending ones wait for the retry (R-R128, R-R132). */
  commit(context: RolesContext, state: RolesState): void {
    if (state.changed.size > 0) reconcile(context, state, state.changed);
  },

  timer(context: RolesContext, state: RolesState): void {
    state.retrying = false;
    reconcile(context, state, state.pending);
  },

  write(context: RolesContext, _state: RolesState, job: RolesJob, tx: Transaction): 'done' {
    const node = tx.get('node', job.nodeId);
    // The spec may have changed back since.
    if (node === undefined || node.spec.role !== job.role || node.role === job.role) return 'done';
    if (
      job.role === 'worker' &&
      (memberOf(context, job.nodeId) !== undefined || context.isJoining(job.nodeId))
    ) {
      return 'done';
    }
    tx.assign('node', job.nodeId, { role: job.role });
    return 'done';
  },

  written(): void {},
};

function memberOf(context: RolesContext, nodeId: string): Member | undefined {
  return context.members().find((member) => member.nodeId === nodeId);
}

function hasPendingRoleChange(node: Node): boolean {
  return node.role !== node.spec.role;
}

function reconcile(context: RolesContext, state: RolesState, nodeIds: ReadonlySet<string>): void {
  for (const nodeId of [...nodeIds].sort((a, b) => (a < b ? -1 : 1))) {
    state.changed.delete(nodeId);
    if (reconcileNode(context, state, nodeId)) state.pending.delete(nodeId);
  }
  if (state.pending.size === 0 || state.retrying) return;
  state.retrying = true;
  context.later(retryInterval, { kind: 'retry' });
}

/** Takes the next step for one node; true when nothing is left to do. */
function reconcileNode(context: RolesContext, state: RolesState, nodeId: string): boolean {
  const node = context.store.get('node', nodeId);
  const member = memberOf(context, nodeId);
  if (node === undefined) {
    if (member === undefined) return true;
    if (context.canRemove(member.raftId)) context.removeMember(member.raftId);
    return false;
  }
  if (!hasPendingRoleChange(node)) return true;
  if (node.spec.role === 'manager' && member !== undefined && member.raftId !== context.self.raftId) {
    // The worker has deleted its log, so it must not get its old Raft ID back.
    context.simplified(promotedMember);
    context.removeMember(member.raftId);
  }
  if (node.spec.role === 'manager' || member === undefined) {
    context.request({ kind: 'set-role', nodeId, role: node.spec.role });
  } else if (member.raftId === context.self.raftId) stepDown(context, state);
  else if (context.canRemove(member.raftId)) context.removeMember(member.raftId);
  return false;
}

/**
 * Makes a demoted leader transfer leadership; its successor removes it. If that fails, it removes itself
 * (R-R133).
 */
function stepDown(context: RolesContext, state: RolesState): void {
  state.transferSince ??= context.now();
  if (context.now() - state.transferSince < raftRequestTimeout(context.ticks) && context.handOver()) return;
  if (context.canRemove(context.self.raftId)) context.removeMember(context.self.raftId);
}
