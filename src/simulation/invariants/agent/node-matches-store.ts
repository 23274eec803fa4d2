// A node whose session has no message in flight has exactly what the store implies: its tasks with their
// desired states, the secrets, configs and volumes of those tasks, its addresses, and the list of managers
// (R-R163, R-R175 to R-R178). In turn, the store has all that the node knows about its tasks (R-R181 to R-R183).

import type { AgentState } from '../../agent/state.ts';
import { csiFails, csiTime } from '../../model/csi.ts';
import { millisecond } from '../../model/duration.ts';
import { equalData } from '../../model/equal.ts';
import type { Node, Task } from '../../model/objects.ts';
import { TaskState, taskStateName } from '../../model/state.ts';
import { NONE } from '../../raft/index.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';
import { formatList, haveSameKeys, type Keyed } from '../harness/key-sets.ts';
import { Backlog, immediately, type Work, within } from '../progress/backlog.ts';
import { tasksOccupying } from '../scheduling/assigned-tasks.ts';

/** The dispatcher collects reports for this long before it writes them (R-R183). */
const batchInterval = 100 * millisecond;

export const nodeMatchesStore: Invariant = {
  id: 'agent/node-matches-store',
  name: 'a connected node has exactly the tasks, secrets, configs, volumes, addresses and managers that the store implies, and the store has its reports',
  watch(assert, { world }) {
    /** The terms with an attempted leadership transfer, during which reports are dropped (R-R34). */
    const transfers = new Set<number>();
    return {
      only: { manager: ['transferTarget'] },
      manager({ now }) {
        if (now.transferTarget !== NONE) transfers.add(now.term);
      },
      leadership({ state, manager, fullyObserved, components: { dispatcher } }) {
        /** The node's agent, if both ends of its session agree that nothing is in flight. */
        function agentAtRest(nodeId: string): AgentState | undefined {
          const session = dispatcher.nodes.get(nodeId)?.session;
          const host = session?.route[0];
          if (session?.stream === undefined || session.stream.timer !== undefined || host === undefined)
            return undefined;
          const memory = world.stateOf(host);
          const agent = memory?.role === 'node' ? memory.agent : undefined;
          if (agent?.session.phase !== 'open' || agent.shuttingDown || world.isPaused(host)) return undefined;
          const { call, sequence, assignments, report } = agent.session;
          const isSame =
            call === session.call &&
            sequence === session.sequence &&
            assignments.call === session.stream.call;
          return isSame && assignments.position > 0 && report === undefined ? agent : undefined;
        }

        function findWork(node: Node): Work | undefined {
          const agent = agentAtRest(node.id);
          if (agent === undefined) return undefined;
          const managers = new Set([...manager.members.values()].map(({ host }) => host));
          const difference =
            findWrongTask(state, node, agent) ??
            findWrongFiles(state, node, agent) ??
            compare(
              'addresses on',
              agent.network.addresses,
              new Set(node.attachments.map(({ networkId }) => networkId)),
            ) ??
            compare('the managers', agent.remotes, managers) ??
            (equalData(agent.description, node.description)
              ? undefined
              : 'a description that the store lacks');
          if (difference !== undefined) return immediately(`node ${node.id} has ${difference}`);
          const mayLoseReports = !fullyObserved || transfers.has(manager.raft.term);
          return mayLoseReports
            ? undefined
            : (findReport(state, node, agent) ?? findVolumeWork(state, node, agent));
        }

        const nodes = new Backlog(state, 'node', [{ node: [findWork] }]);
        return {
          // A node can diverge without any change of the store, so each heartbeat triggers a comparison too.
          served(call) {
            if (call.method === 'dispatcher.heartbeat') nodes.add(call.nodeId);
          },
          settled(changed) {
            for (const id of changed.nodes) nodes.add(id);
          },
          idle() {
            const overdue = nodes.tick();
            assert(overdue === undefined, () => `${overdue?.what}`);
          },
        };
      },
    };
  },
};

function compare(what: string, actual: Keyed, expected: Keyed): string | undefined {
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
  return compare(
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

function findWrongFiles(state: Reader, node: Node, agent: AgentState): string | undefined {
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
      // A file that was removed while a task still used it stays on the nodes that have it.
      const file = state.get(kind, id);
      if (file === undefined ? !files.has(id) : file.spec.driver !== undefined) expected[kind].delete(id);
    }
  }
  return (
    compare('the secrets', agent.secrets, expected.secret) ??
    compare('the configs', agent.configs, expected.config)
  );
}

function findReport(state: Reader, node: Node, { tasks }: AgentState): Work | undefined {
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

/** A node stages the volumes that are published to it, and unstages and reports all others. */
function findVolumeWork(state: Reader, node: Node, agent: AgentState): Work | undefined {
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
    // The node's clock may be slower than the leader's.
    return within(10 * csiTime(spec, operation), `node ${node.id} does not ${operation} volume ${spec.name}`);
  }
  return undefined;
}
