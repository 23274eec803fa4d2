// A node's session expires after three heartbeat periods of silence, no sooner and no later (I-40, I-41; R-R168,
// R-R169). A node that a new leader is waiting for gets six periods (R-R156). Silence is not measured while a
// registration is waiting to be written. A leaked dispatcher, which still runs from an earlier leadership
// (manager/dispatcher/leak.ts), marks nodes down early, and sets no new timer for a node that has not registered
// (R-R246).

import type { DispatcherState } from '../../manager/dispatcher/state.ts';
import type { ManagerState } from '../../manager/state.ts';
import { millisecond } from '../../model/duration.ts';
import { NONE } from '../../raft/index.ts';
import { Clocks } from '../harness/clocks.ts';
import type { Invariant } from '../harness/invariant.ts';
import { RaftIdMap } from '../harness/raft-id-map.ts';

/** Each heartbeat period is random within this distance of the cluster's period (R-R158). */
const jitter = 500 * millisecond;
const slack = 100 * millisecond;
const gracePeriods = 3;
const newLeaderGracePeriods = 6;

/** When one leader's dispatcher last heard from a node. */
interface Contact {
  /** Undefined if the dispatcher has not heard from the node yet and has been waiting since `at`. */
  readonly session: string | undefined;
  /** Virtual time. */
  readonly at: number;
  /**
   * Set if the real contact may have been earlier, or had another period: the leadership began before the checks did,
   * or a `rephase` or `reseed` fault has shifted the periodic timers.
   */
  readonly mayBeEarlier: boolean;
  /** The heartbeat period in force at that time. */
  readonly period: number;
}

interface Leader {
  readonly term: number;
  readonly isLeaked: boolean;
  /** By node ID. */
  readonly contacts: Map<string, Contact>;
  /** Before this virtual time no node can have been silent for too long. */
  nextDeadline: number;
  /** The applied index, and how many nodes the dispatcher tracked, at the last comparison with the store. */
  version: number;
  tracked: number;
}

export const heartbeatTimeout: Invariant = {
  id: 'membership/heartbeat-timeout',
  name: 'a node is marked down after three heartbeat periods of silence, no sooner and no later',
  watch(assert, { world }) {
    const clocks = new Clocks(world);
    const leaders = new RaftIdMap<Leader>();
    /**
     * Terms whose leader attempted a leadership transfer, during which it dropped its node updates (R-R34).
     */
    const transferTerms = new Set<number>();

    function recordSessions({ raft, leadership }: ManagerState): void {
      const dispatcher = leadership?.reactors?.dispatcher;
      if (leadership === undefined || dispatcher === undefined) return;
      let leader = leaders.get(raft.id);
      // A new dispatcher does not run until it has marked all nodes unknown.
      const mayBeEarlier = leader?.term !== leadership.term && dispatcher.running;
      if (leader?.term !== leadership.term) {
        const [{ term }, isLeaked] = [leadership, dispatcher.leaked !== undefined];
        leader = { term, isLeaked, contacts: new Map(), nextDeadline: 0, version: 0, tracked: 0 };
        leaders.set(raft.id, leader);
      }
      const { contacts } = leader;
      leader.nextDeadline = 0;
      dispatcher.nodes.forEach(({ session }, nodeId) => {
        const last = contacts.get(nodeId);
        if (last !== undefined && (session === undefined || last.session === session.id)) return;
        const { period } = dispatcher;
        contacts.set(nodeId, { session: session?.id, at: world.now, mayBeEarlier, period });
      });
    }

    function checkReady(
      leader: Leader,
      { nodes, down, batch }: DispatcherState,
      { store, self }: ManagerState,
    ): void {
      const tracked = nodes.size + down.size;
      if (leader.version === store.version && leader.tracked === tracked) return;
      const registering = [...batch.queued.registrations, ...(batch.writing?.registrations ?? [])];
      leader.version = registering.length === 0 ? store.version : 0;
      leader.tracked = tracked;
      for (const { id, status } of store.tables.node.values()) {
        assert(
          status.state !== 'ready' ||
            nodes.has(id) ||
            down.has(id) ||
            registering.some(({ nodeId }) => nodeId === id),
          () => `${self.host} lists node ${id} as ready, but its dispatcher does not track it`,
        );
      }
    }

    function checkSilence(leader: Leader, { nodes }: DispatcherState, host: string): void {
      leader.nextDeadline = Number.MAX_SAFE_INTEGER;
      for (const [nodeId, { session, timer }] of nodes) {
        const last = leader.contacts.get(nodeId);
        if (last === undefined || last.mayBeEarlier || clocks.wasPausedSince(host, last.at)) continue;
        const periods = session === undefined ? newLeaderGracePeriods : gracePeriods;
        const end = last.at + clocks.maxDuration(periods * (last.period + jitter), last.at) + slack;
        leader.nextDeadline = Math.min(leader.nextDeadline, end);
        assert(
          timer === undefined || world.now <= end,
          () =>
            `${host} has not heard from node ${nodeId} for ${world.now - last.at} us, but has not marked it down`,
        );
      }
    }

    return {
      only: { called: ['dispatcher.heartbeat'] },
      fault(fault) {
        clocks.recordFault(fault);
      },
      rephased(managers) {
        for (const { raft } of managers) {
          const contacts = leaders.get(raft.id)?.contacts;
          contacts?.forEach((last, nodeId) => {
            contacts.set(nodeId, { ...last, mayBeEarlier: true });
          });
        }
      },
      committed({ index, entry, events, at, fullyObserved }) {
        if (!fullyObserved || entry?.kind !== 'normal' || entry.data === null) return;
        const leader = leaders.get(entry.data.by);
        if (leader?.term !== entry.term) return;
        for (const event of events) {
          if (event.kind !== 'node' || event.action !== 'update') continue;
          if (event.before.status.state !== 'ready' || event.after.status.state !== 'down') continue;
          if (leader.isLeaked && event.after.status.message.includes('"unknown"')) continue;
          const last = leader.contacts.get(event.id);
          if (last?.session === undefined || last.mayBeEarlier) continue;
          assert(
            at - last.at >= clocks.minDuration(gracePeriods * (last.period - jitter), last.at),
            () =>
              `entry ${index} marks node ${event.id} down only ${at - last.at} us after its last heartbeat`,
          );
        }
      },
      sessions: recordSessions,
      called(call, manager) {
        if (call.method !== 'dispatcher.heartbeat') return;
        const leader = leaders.get(manager.raft.id);
        const dispatcher = manager.leadership?.reactors?.dispatcher;
        if (dispatcher === undefined || leader === undefined || leader.term !== manager.leadership?.term)
          return;
        const { nodeId, sessionId: session } = call;
        const known = dispatcher.nodes.get(nodeId);
        // The heartbeat of a removed node is refused, so its last grace period runs on.
        if (known?.session?.id !== session || known.removed) return;
        const { period } = dispatcher;
        leader.contacts.set(nodeId, { session, at: world.now, mayBeEarlier: false, period });
        leader.nextDeadline = Math.min(leader.nextDeadline, world.now + gracePeriods * period);
      },
      leaderTick(manager, host) {
        const dispatcher = manager.leadership?.reactors?.dispatcher;
        const leader = leaders.get(manager.raft.id);
        if (dispatcher === undefined || leader === undefined || leader.term !== manager.leadership?.term)
          return;
        if (manager.raft.transferTarget !== NONE) transferTerms.add(manager.raft.term);
        if (!transferTerms.has(manager.raft.term) && !leader.isLeaked)
          checkReady(leader, dispatcher, manager);
        if (world.now >= leader.nextDeadline) checkSilence(leader, dispatcher, host);
      },
    };
  },
};
