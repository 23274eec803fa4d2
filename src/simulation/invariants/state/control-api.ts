// The control API behaves like its reference model. A change is accepted only if no rule rejects it, and its
// effect is in the store when it is acknowledged (I-29, R-R201). It is rejected only by a rule, or because the
// manager cannot write. A read returns what the store has, and only a leader or the receiver of a forwarded read
// answers it (R-R31). A leader answers every call, at the latest when its leadership ends (R-R26).

import { lostLeadership, proposalDropped } from '../../manager/error-messages.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { ControlChange, ControlQuery, ControlResult } from '../../model/calls.ts';
import type { CallError } from '../../model/messages.ts';
import { kinds } from '../../model/objects.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Invariant } from '../harness/invariant.ts';
import { findMissingEffect } from './control-effects.ts';
import { reasonsToReject } from './control-rules.ts';

type Call = ControlChange | ControlQuery;

export const controlApi: Invariant = {
  id: 'state/control-api',
  name: 'the control API accepts and rejects calls as a reference model does, stores what it acknowledges, reads back what is stored, and answers every call',
  watch(assert) {
    /** The calls that each manager has received and not answered, by ID. A follower forwards most of them. */
    const open = new WeakMap<ManagerState, Map<number, Call>>();
    const openAt = (manager: ManagerState): Map<number, Call> => {
      const calls = open.get(manager) ?? new Map<number, Call>();
      open.set(manager, calls);
      return calls;
    };
    /**
     * The calls that arrived at a manager in the leader role. A deposed leader that waits for its disk
     * forwards the rest.
     */
    const taken = new WeakSet<Call>();
    /** The reads that a manager must answer from its own store, whether it leads or not. */
    const forwardedReads = new WeakSet<Call>();
    /** The change that each leader has in flight. */
    const inFlight = new WeakMap<
      ManagerState,
      { readonly id: number; readonly actions: readonly StoreEvent[] }
    >();
    return {
      controlCall(call, manager, isForwarded) {
        if (call.method === 'raft.join') return;
        openAt(manager).set(call.id, call);
        if (manager.raft.role === 'leader') taken.add(call);
        if (isForwarded && (call.method === 'get' || call.method === 'list')) forwardedReads.add(call);
      },
      controlAnswer(reply, manager, host) {
        const write = inFlight.get(manager);
        const actions = write?.id === reply.id ? write.actions : [];
        if (write?.id === reply.id) inFlight.delete(manager);
        const call = openAt(manager).get(reply.id);
        if (call === undefined) return;
        openAt(manager).delete(reply.id);
        const isResponsible = manager.raft.role === 'leader' || forwardedReads.has(call);
        if (reply.method === 'control.failed') {
          const { error } = reply;
          assert(
            !isResponsible || isJustified(error, call, manager),
            () => `${host} rejects ${call.method} without a reason: ${error.code}: ${error.message}`,
          );
          return;
        }
        assert(
          isResponsible || !isQuery(call),
          () => `${host} has answered ${call.method}, but is not the leader`,
        );
        const wrong = isQuery(call)
          ? findWrongRead(call, reply.result, manager)
          : findMissingEffect(call, reply.result, manager.store.tables, actions);
        assert(
          wrong === undefined,
          () => `${host} has answered ${call.method}, but it is false that ${wrong}`,
        );
      },
      leadership({ host, manager }) {
        const calls = openAt(manager);
        const isHeld = (id: number): boolean => manager.waiting.some(({ message }) => message.call.id === id);
        for (const id of calls.keys()) if (!isHeld(id)) calls.delete(id);
        const checkAnswered = (): void => {
          for (const [id, call] of calls) {
            const mayBeForwarded = manager.raft.role !== 'leader' && !taken.has(call);
            assert(mayBeForwarded || isHeld(id), () => `${host} has not answered ${call.method}`);
          }
        };
        return {
          proposed({ reactor, job, actions }) {
            if (reactor !== 'control' || job.kind !== 'change') return;
            inFlight.set(manager, { id: job.call.id, actions });
            const [rule] = reasonsToReject(job.call, manager);
            assert(rule === undefined, () => `${host} accepts ${job.call.method}, although ${rule?.[1]}`);
          },
          idle: checkAnswered,
          ended: checkAnswered,
        };
      },
    };
  },
};

function isQuery(call: Call): call is ControlQuery {
  return call.method === 'get' || call.method === 'list' || call.method === 'swarm.root';
}

function isJustified({ code, message }: CallError, call: Call, manager: ManagerState): boolean {
  const { raft, store, leadership, peers } = manager;
  if (call.method === 'get') return !store.tables[call.kind].has(call.recordId);
  if (call.method === 'list') return false;
  if (leadership === undefined) return true;
  if (isQuery(call) || message === lostLeadership) return false;
  if (message === proposalDropped) return raft.transferTarget !== 0 || !manager.members.has(raft.id);
  if (message.endsWith('loss of quorum'))
    return (
      call.method === 'node.update' && (peers.size === 0 || [...peers.values()].some(({ active }) => !active))
    );
  // The model does not estimate sizes.
  if (message.includes('too large')) return true;
  if (code === 'PermissionDenied' && 'nodeId' in call && !call.method.startsWith('node.')) {
    const [cluster] = store.tables.cluster.values();
    if (cluster?.blacklist.includes(call.nodeId)) return true;
  }
  return reasonsToReject(call, manager).some(([expected]) => expected === code);
}

function findWrongRead(call: ControlQuery, result: ControlResult, manager: ManagerState): string | undefined {
  const { store, members, raft } = manager;
  if (call.method === 'swarm.root') {
    const [cluster] = store.tables.cluster.values();
    const isRight = result.kind === 'root' && result.caDigest === (cluster?.rootCaDigest ?? '');
    return isRight ? undefined : 'it returns the root CA';
  }
  if (result.kind !== 'records') return 'it returns records';
  const wanted = [call.kind, ...((call.method === 'list' && call.also) || [])];
  for (const kind of kinds) {
    const table = store.tables[kind];
    const found = result.tables[kind] ?? [];
    const size = !wanted.includes(kind) ? 0 : call.method === 'get' ? 1 : table.size;
    if (found.length !== size || found.some((record) => table.get(record.id) !== record))
      return `it returns the requested ${kind}s`;
  }
  const leaders = result.managers.filter(([, { leader }]) => leader).map(([nodeId]) => nodeId);
  const isRight =
    result.managers.length === members.size && `${leaders}` === (members.get(raft.leader)?.nodeId ?? '');
  return isRight || !wanted.includes('node') ? undefined : 'it lists the managers and their leader';
}
