// An agent keeps its dispatcher session unless a fault or a change in the swarm ends it, and closes the session when a
// message is lost (R-R185 to R-R189). Reconnecting repairs almost anything, so a session that breaks for no reason
// would otherwise hide the bug that broke it.

import type { AgentState } from '../../agent/state.ts';
import type { NodeFailure } from '../../cluster/membership/restart.ts';
import type { ManagerState } from '../../manager/state.ts';
import { second } from '../../model/duration.ts';
import { equalData } from '../../model/equal.ts';
import type { NodeDescription } from '../../model/objects.ts';
import { Disturbances } from '../harness/disturbances.ts';
import { hasSplitFrom, type Invariant, memoryOf } from '../harness/invariant.ts';

/**
 * How long after a disturbance a session may still break. An agent notices a lost message within a heartbeat period
 * plus a call's timeout.
 */
const detectionTime = 15 * second;

/** A session at its latest heartbeat. */
interface Heartbeat {
  readonly at: number;
  readonly agent: AgentState;
  readonly description: NodeDescription;
  /** The last failure of the swarm node. Each failure closes the session, and is a new object. */
  readonly failure: NodeFailure | undefined;
  readonly route: readonly string[];
  /** The managers that forward the agent's calls. Kept as objects, because a host may later run another manager. */
  readonly relays: readonly (ManagerState | undefined)[];
  /** The IDs of the heartbeat and of the session call, and how many messages had been sent in the session. */
  readonly id: number;
  readonly call: number;
  readonly sequence: number;
}

export const stableSessions: Invariant = {
  id: 'agent/stable-sessions',
  name: 'an agent keeps its session while nothing disturbs it, and gives it up when a message is lost',
  watch(assert, { world }) {
    const disturbances = new Disturbances(world);
    const managerOn = (host: string): ManagerState | undefined => {
      const manager = memoryOf(world, host)?.manager;
      return manager?.expelled ? undefined : manager;
    };
    return {
      fault: (fault) => disturbances.record(fault),
      leadership({ host, manager, components: { dispatcher } }) {
        const heartbeats = new Map<string, Heartbeat>();
        /**
         * The last time that the leader saw a valid reason for sessions to break: its leadership began, a node was
         * removed or changed its role, a leftover timer may have marked a node down (R-R246), or an unexpected session
         * call arrived.
         */
        let disturbedAt = world.now;

        function checkHeartbeat(nodeId: string, id: number): void {
          const session = dispatcher.nodes.get(nodeId)?.session;
          const { agent, failure } = memoryOf(world, session?.route[0]) ?? {};
          const last = heartbeats.get(nodeId);
          if (session === undefined || agent === undefined || (last?.agent === agent && id <= last.id))
            return;
          const { route, call, sequence } = session;
          const own = agent.session;
          if (own.phase !== 'open' || own.call !== call) return;
          // A delayed heartbeat of an earlier session is served too if the session has kept its ID.
          if (!('call' in own.heartbeat) || own.heartbeat.call !== id) return;
          // The reply to the previous heartbeat told the agent how many messages were sent, so it must notice a gap.
          assert(
            last?.call !== call || own.sequence >= last.sequence,
            () => `${route[0]} keeps a session in which it has lost a message`,
          );
          heartbeats.set(nodeId, {
            at: world.now,
            agent,
            description: agent.description,
            failure,
            route,
            relays: route.slice(1).map(managerOn),
            id,
            call,
            sequence,
          });
        }

        return {
          applied({ actions }) {
            for (const action of actions) {
              if (action.kind !== 'node' || action.action === 'create') continue;
              if (
                action.action === 'remove' ||
                (dispatcher.leaked !== undefined && action.after.status.state === 'down') ||
                action.before.role !== action.before.spec.role ||
                action.after.role !== action.after.spec.role
              )
                disturbedAt = world.now;
            }
          },
          served(call, [reply]) {
            if (call.method === 'dispatcher.heartbeat' && reply?.method === call.method)
              checkHeartbeat(call.nodeId, call.id);
            if (call.method !== 'dispatcher.session') return;
            const last = heartbeats.get(call.nodeId);
            heartbeats.delete(call.nodeId);
            const waiting = last?.agent.session;
            if (waiting?.phase !== 'opening' || waiting.pending.call !== call.id) disturbedAt = world.now;
            if (last === undefined || manager.raft.role !== 'leader') return;
            const { at, agent, description, failure, route, relays } = last;
            const hasReason =
              disturbedAt > at - detectionTime ||
              !disturbances.isCalmSince(at - detectionTime, [...route, host]) ||
              memoryOf(world, route[0])?.agent !== agent ||
              memoryOf(world, route[0])?.failure !== failure ||
              !equalData(description, call.description) ||
              route.slice(1).some((each, i) => relays[i] === undefined || relays[i] !== managerOn(each)) ||
              route.some((each) => hasSplitFrom(manager, memoryOf(world, each)));
            assert(
              hasReason,
              () => `${route[0]} gives up its session without a reason: ${agent.sessionError}`,
            );
          },
        };
      },
    };
  },
};
