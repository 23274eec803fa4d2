// The session of a node ends after three heartbeat periods of silence, no sooner and no later (I-40, I-41; R-R168, R-R169). A node that a
// new leader waits for has six periods (R-R156). While a registration is waiting to be written, silence is not measured.

import type { DispatcherState } from '../manager/dispatcher/state.ts';
import type { ManagerState } from '../manager/state.ts';
import { millisecond } from '../model/duration.ts';
import { NONE } from '../raft/index.ts';
import { ByRaftId } from './by-raft-id.ts';
import { Clocks } from './clocks.ts';
import type { Invariant } from './invariant.ts';

/** Periods are drawn from this range around the period in the cluster's spec (R-R158). */
const jitter = 500 * millisecond;
const slack = 100 * millisecond;
const grace = 3;
const graceOfAwaited = 6;

/** When the dispatcher of one leader last heard of a node. */
interface Heard {
  /** Undefined while the dispatcher has not heard of the node yet and waits for it, since `at`. */
  readonly session: string | undefined;
  /** Virtual time. */
  readonly at: number;
  /** The leader led before the watch began: it may have heard of the node earlier, and given it another period than the one of today. */
  readonly orEarlier: boolean;
  /** The heartbeat period in force at that time. */
  readonly period: number;
}

interface Leader {
  readonly term: number;
  /** By node. */
  readonly heard: Map<string, Heard>;
  /** Before this virtual time no node can have been silent for too long. */
  due: number;
  /** The applied index, and how many nodes the dispatcher accounted for, when that was last compared with the records. */
  version: number;
  accounted: number;
}

export const silenceEndsSessions: Invariant = {
  name: 'a node is taken for down after three heartbeat periods of silence, not before and not later',
  watch(hold, { world }) {
    const clocks = new Clocks();
    const leaders = new ByRaftId<Leader>();
    /** Terms whose leader has tried to hand over. It has dropped what it wanted to write of nodes meanwhile (R-R34). */
    const handedOver = new Set<number>();

    function follow({ raft, leadership }: ManagerState): void {
      const dispatcher = leadership?.reactors?.dispatcher;
      if (leadership === undefined || dispatcher === undefined) return;
      let leader = leaders.get(raft.id);
      // A dispatcher that has only begun does not run before all nodes are written as unknown.
      const orEarlier = leader?.term !== leadership.term && dispatcher.running;
      if (leader?.term !== leadership.term) {
        leader = { term: leadership.term, heard: new Map(), due: 0, version: 0, accounted: 0 };
        leaders.set(raft.id, leader);
      }
      const { heard } = leader;
      leader.due = 0;
      dispatcher.nodes.forEach(({ session }, nodeId) => {
        const last = heard.get(nodeId);
        if (last !== undefined && (session === undefined || last.session === session.id)) return;
        const { period } = dispatcher;
        heard.set(nodeId, { session: session?.id, at: world.now, orEarlier, period });
      });
    }

    function checkReady(
      leader: Leader,
      { nodes, down, batch }: DispatcherState,
      { store, self }: ManagerState,
    ): void {
      const accounted = nodes.size + down.size;
      if (leader.version === store.version && leader.accounted === accounted) return;
      const registering = [...batch.queued.registrations, ...(batch.writing?.registrations ?? [])];
      leader.version = registering.length === 0 ? store.version : 0;
      leader.accounted = accounted;
      for (const { id, status } of store.tables.node.values()) {
        hold(
          status.state !== 'ready' ||
            nodes.has(id) ||
            down.has(id) ||
            registering.some(({ nodeId }) => nodeId === id),
          () => `${self.host} takes node ${id} for ready and neither hears nor awaits it`,
        );
      }
    }

    function checkSilence(leader: Leader, { nodes }: DispatcherState, host: string): void {
      leader.due = Number.MAX_SAFE_INTEGER;
      for (const [nodeId, { session, timer }] of nodes) {
        const last = leader.heard.get(nodeId);
        if (last === undefined || last.orEarlier || clocks.stoodStill(host, last.at)) continue;
        const periods = session === undefined ? graceOfAwaited : grace;
        const end = last.at + clocks.most(periods * (last.period + jitter)) + slack;
        leader.due = Math.min(leader.due, end);
        hold(
          timer === undefined || world.now <= end,
          () => `${host} has not heard of node ${nodeId} for ${world.now - last.at} us, and still waits`,
        );
      }
    }

    return {
      only: { called: ['dispatcher.heartbeat'] },
      fault(fault) {
        clocks.follow(fault, world.now);
      },
      committed({ index, entry, events, at, fresh }) {
        if (!fresh || entry?.kind !== 'normal' || entry.data === null) return;
        const leader = leaders.get(entry.data.by);
        if (leader?.term !== entry.term) return;
        for (const event of events) {
          if (event.kind !== 'node' || event.action !== 'update') continue;
          if (event.before.status.state !== 'ready' || event.after.status.state !== 'down') continue;
          const last = leader.heard.get(event.id);
          if (last?.session === undefined || last.orEarlier) continue;
          hold(
            at - last.at >= clocks.least(grace * (last.period - jitter)),
            () => `entry ${index} says that node ${event.id} is down, heard of ${at - last.at} us ago`,
          );
        }
      },
      sessions: follow,
      called(call, manager) {
        if (call.method !== 'dispatcher.heartbeat') return;
        const leader = leaders.get(manager.raft.id);
        const dispatcher = manager.leadership?.reactors?.dispatcher;
        if (dispatcher === undefined || leader === undefined || leader.term !== manager.leadership?.term)
          return;
        const { nodeId, sessionId: session } = call;
        if (dispatcher.nodes.get(nodeId)?.session?.id !== session) return;
        const { period } = dispatcher;
        leader.heard.set(nodeId, { session, at: world.now, orEarlier: false, period });
        leader.due = Math.min(leader.due, world.now + grace * period);
      },
      leaderTick(manager, host) {
        const dispatcher = manager.leadership?.reactors?.dispatcher;
        const leader = leaders.get(manager.raft.id);
        if (dispatcher === undefined || leader === undefined || leader.term !== manager.leadership?.term)
          return;
        if (manager.raft.transferTarget !== NONE) handedOver.add(manager.raft.term);
        if (!handedOver.has(manager.raft.term)) checkReady(leader, dispatcher, manager);
        if (world.now >= leader.due) checkSilence(leader, dispatcher, host);
      },
    };
  },
};
