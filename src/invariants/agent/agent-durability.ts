// After a crash, an agent has exactly the tasks, logs and managers that it had saved (R-R190). The managers
// soon send the tasks again, which would hide a record that was never written or never erased.

import type { AgentState } from '../../agent/state.ts';
import type { NodeMemory } from '../../cluster/types.ts';
import { taskStateName } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import { formatList, haveSameKeys } from '../harness/key-sets.ts';

export const agentDurability: Invariant = {
  name: 'what an agent has saved survives its crash',
  watch(assert, { world }) {
    /** By host. A crash leaves the old memory as it was. */
    const memories = new Map<string, NodeMemory>();
    /** By host, the agents that crashed with no write in progress. */
    const crashed = new Map<string, AgentState>();
    return {
      node(memory, host) {
        memories.set(host, memory);
      },
      fault(fault) {
        if (fault.kind === 'crash') {
          const memory = memories.get(fault.host);
          memories.delete(fault.host);
          if (memory?.agent !== undefined && memory.saving === 'no') crashed.set(fault.host, memory.agent);
        } else if (fault.kind === 'stop' || fault.kind === 'wipe') {
          memories.delete(fault.host);
          crashed.delete(fault.host);
        } else if (fault.kind === 'restart') {
          const [before, memory] = [crashed.get(fault.host), world.stateOf(fault.host)];
          crashed.delete(fault.host);
          if (before === undefined || memory?.role !== 'node' || memory.agent === undefined) return;
          const difference = findDifference(before, memory.agent);
          assert(difference === undefined, () => `${fault.host} restarts with ${difference}`);
        }
      },
    };
  },
};

function findDifference(before: AgentState, after: AgentState): string | undefined {
  for (const what of ['tasks', 'remotes'] as const) {
    if (!haveSameKeys(before[what], after[what]))
      return `the ${what} ${formatList(after[what].keys())}, not ${formatList(before[what].keys())}`;
  }
  for (const [id, { task }] of after.tasks) {
    const saved = before.tasks.get(id)?.task ?? task;
    if (task.status.state < saved.status.state || task.desiredState !== saved.desiredState)
      return `task ${id} in state ${taskStateName(task.status.state)} and desired state ${taskStateName(task.desiredState)}`;
    const [had = 0, has = 0] = [before, after].map(({ containers }) => containers.get(id)?.lines.length);
    if (had !== has) return `${has} log lines of task ${id}, not ${had}`;
  }
  return undefined;
}
