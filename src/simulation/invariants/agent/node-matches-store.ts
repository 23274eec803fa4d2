// An invariant, which is a self-check of the simulator: the agent of each node and the leader's store (the
// swarm's replicated state) agree. A node is compared only while its dispatcher session is idle, which means
// that no assignment or status report is in flight. There are two directions:
// - The agent has exactly what the store assigns to the node: its tasks with their desired states, the
//   secrets, configs and volumes of those tasks, its addresses, and the list of managers (R-R163, R-R175 to
//   R-R178).
// - The store catches up with the state of each task on the node (R-R181 to R-R183), unless the node is a
//   silent manager (R-R243).
//
// Each difference becomes a `Work` item with a deadline (progress/backlog.ts), and the invariant is violated
// when the deadline passes. For example, if the store assigns web.1 to worker1 and the idle agent lacks that
// task, the first comparison fails. If the agent has web.1 `running` while the store has `starting`, the
// dispatcher first gets time to write its batch of reports.

import type { AgentState } from '../../agent/state.ts';
import { isStalled } from '../../manager/connection.ts';
import { csiFails, csiTime } from '../../model/csi.ts';
import { millisecond } from '../../model/duration.ts';
import { equalData } from '../../model/equal.ts';
import type { Node, Task } from '../../model/objects.ts';
import { TaskState, taskStateName } from '../../model/state.ts';
import { NONE } from '../../raft/index.ts';
import type { Reader } from '../../store/reader.ts';
import { type Invariant, memoryOf } from '../harness/invariant.ts';
import { formatList, haveSameKeys, type Keyed } from '../harness/key-sets.ts';
import { Backlog, immediately, type Work, within } from '../progress/backlog.ts';
import { tasksOccupying } from '../scheduling/assigned-tasks.ts';

/** The dispatcher collects status reports for this long before it writes them to the store (R-R183). */
const batchInterval = 100 * millisecond;

export const nodeMatchesStore: Invariant = {
  id: 'agent/node-matches-store',
  name: 'a connected node has exactly the tasks, secrets, configs, volumes, addresses and managers that the store implies, and the store has its reports',
  watch(assert, { world }) {
    /** The terms with an attempted leadership transfer, during which reports are dropped (R-R34). */
    const transferTerms = new Set<number>();
    return {
      only: { manager: ['transferTarget'] },
      manager({ now }) {
        if (now.transferTarget !== NONE) transferTerms.add(now.term);
      },
      leadership({ state, manager, fullyObserved, components: { dispatcher } }) {
        const beganAt = fullyObserved ? world.now : 0;
        /**
         * The node's agent if its session is idle: the agent has received all that the dispatcher has sent,
         * the dispatcher has no unsent changes, and no report is in flight. Otherwise undefined.
         */
        function idleAgentOf(nodeId: string): AgentState | undefined {
          const session = dispatcher.nodes.get(nodeId)?.session;
          const host = session?.route[0];
          if (session?.stream === undefined || session.stream.timer !== undefined || host === undefined)
            return undefined;
          const agent = memoryOf(world, host)?.agent;
          if (agent?.session.phase !== 'open' || agent.shuttingDown || world.isPaused(host)) return undefined;
          const { call, sequence, assignments, report } = agent.session;
          const isInSync =
            call === session.call &&
            sequence === session.sequence &&
            assignments.call === session.stream.call;
          return isInSync && assignments.position > 0 && report === undefined ? agent : undefined;
        }

        /** Whether a report on the local socket waits in a connection that is stalled right now (R-R243). */
        function isSilent({ description }: Node, { stuckReport }: AgentState): boolean {
          if (stuckReport?.socket !== 'local') return false;
          const peer = memoryOf(world, description?.hostname)?.manager?.peers.get(stuckReport.leader.raftId);
          return peer !== undefined && isStalled(peer.connection);
        }

        function findDifference(node: Node): Work | undefined {
          const agent = idleAgentOf(node.id);
          if (agent === undefined) return undefined;
          const managers = new Set([...manager.members.values()].map(({ host }) => host));
          const difference =
            findWrongTask(state, node, agent) ??
            findWrongSecretsOrConfigs(state, node, agent) ??
            compareKeys(
              'addresses on',
              agent.network.addresses,
              new Set(node.attachments.map(({ networkId }) => networkId)),
            ) ??
            compareKeys('the managers', agent.remotes, managers) ??
            (equalData(agent.description, node.description)
              ? undefined
              : 'a description that the store lacks');
          if (difference !== undefined) return immediately(`node ${node.id} has ${difference}`);
          // Skip the checks that depend on reports if one may have been lost: before this invariant began to
          // watch the leader, or in a leadership transfer.
          const mayLoseReports = !fullyObserved || transferTerms.has(manager.raft.term);
          return mayLoseReports || isSilent(node, agent)
            ? undefined
            : (findUnstoredStatus(state, node, agent) ?? findPendingVolume(state, node, agent));
        }

        /** Such a machine has dropped its tasks, although its session with this leader may go on. */
        function hasForcedNewCluster({ description }: Node): boolean {
          return world.journal.some(
            ({ at, input }) =>
              at > beganAt &&
              input.kind === 'command' &&
              input.host === description?.hostname &&
              input.body.kind === 'node.init' &&
              input.body.forceNewCluster,
          );
        }

        function findWork(node: Node): Work | undefined {
          const work = findDifference(node);
          return work === undefined || hasForcedNewCluster(node) ? undefined : work;
        }

        const backlog = new Backlog(state, 'node', [{ node: [findWork] }]);
        return {
          // A node can diverge without any change of the store, so each heartbeat triggers a comparison too.
          served(call) {
            if (call.method === 'dispatcher.heartbeat') backlog.add(call.nodeId);
          },
          settled(changed) {
            for (const id of changed.nodes) backlog.add(id);
          },
          idle() {
            const overdue = backlog.tick();
            assert(overdue === undefined, () => `${overdue?.what}`);
          },
        };
      },
    };
  },
};

/** Describes how two sets of keys differ, as text that follows "node X has"; undefined if they are equal. */
function compareKeys(what: string, actual: Keyed, expected: Keyed): string | undefined {
  if (haveSameKeys(actual, expected)) return undefined;
  return `${what} ${formatList(actual.keys())}, not ${formatList(expected.keys())}`;
}

function findWrongTask(state: Reader, node: Node, { tasks }: AgentState): string | undefined {
  const isAssigned = ({ status }: Task): boolean => status.state >= TaskState.Assigned;
  let assigned = 0;
  for (const task of state.tasksOfNode(node.id)) {
    if (!isAssigned(task)) continue;
    assigned += 1;
    const desiredState = tasks.get(task.id)?.task.desiredState;
    if (desiredState === undefined) return `not received task ${task.id}`;
    if (desiredState !== task.desiredState)
      return `the desired state ${taskStateName(desiredState)} for task ${task.id}, not ${taskStateName(task.desiredState)}`;
  }
  if (assigned === tasks.size) return undefined;
  return compareKeys(
    'the tasks',
    tasks,
    new Set(
      state
        .tasksOfNode(node.id)
        .filter(isAssigned)
        .map(({ id }) => id),
    ),
  );
}

function findWrongSecretsOrConfigs(state: Reader, node: Node, agent: AgentState): string | undefined {
  const expected = { secret: new Set<string>(), config: new Set<string>() };
  for (const { spec } of tasksOccupying(state, node.id)) {
    for (const { id } of spec.container.secrets) expected.secret.add(id);
    for (const { id } of spec.container.configs) expected.config.add(id);
  }
  for (const [kind, files] of [
    ['secret', agent.secrets],
    ['config', agent.configs],
  ] as const) {
    for (const id of expected[kind]) {
      // A secret or config that was removed while a task still used it stays on the nodes that have it. A
      // secret that a driver provides is never sent.
      const file = state.get(kind, id);
      if (file === undefined ? !files.has(id) : file.spec.driver !== undefined) expected[kind].delete(id);
    }
  }
  return (
    compareKeys('the secrets', agent.secrets, expected.secret) ??
    compareKeys('the configs', agent.configs, expected.config)
  );
}

/** Finds a task whose state on the node is ahead of its state in the store. */
function findUnstoredStatus(state: Reader, node: Node, { tasks }: AgentState): Work | undefined {
  for (const { id, status } of state.tasksOfNode(node.id)) {
    const local = tasks.get(id)?.task.status.state;
    if (local !== undefined && local > status.state)
      return within(
        batchInterval,
        `task ${id} is ${taskStateName(local)} on node ${node.id}, but not in the store`,
      );
  }
  return undefined;
}

/**
 * Finds a cluster volume that the node has yet to stage or unstage. A node must stage the volumes that are
 * published to it, and unstage and report all others. Operations that are scripted to fail are exempt.
 */
function findPendingVolume(state: Reader, node: Node, agent: AgentState): Work | undefined {
  for (const { id, publish, spec } of state.list('volume')) {
    const published = publish.find(({ nodeId }) => nodeId === node.id)?.state;
    const phase = agent.volumes.get(id)?.phase;
    if (
      published === 'published'
        ? phase === 'ready'
        : phase === undefined && published !== 'pending-node-unpublish'
    )
      continue;
    const operation = published === 'published' ? 'stage' : 'unstage';
    if (csiFails(spec, operation)) continue;
    // Allow ten times the duration, because the node's clock may be slower than the leader's.
    return within(10 * csiTime(spec, operation), `node ${node.id} does not ${operation} volume ${spec.name}`);
  }
  return undefined;
}
