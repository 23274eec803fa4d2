// Mutants of the agents: what they do to the tasks of their node.

import type { Mutant } from '../mutant.ts';

export const agents: readonly Mutant[] = [
  {
    id: 'S-89',
    title: 'an agent restarts a failed program on its own',
    file: 'src/simulation/agent/task.ts',
    anchor: `if (exitCode !== 0) return fail(context, state, local, exitError(exitCode, container));
  return move(`,
    replacement: `if (container !== undefined && exitCode !== 0) {
    launch(context, state, container);
    return 'busy';
  }
  return move(`,
  },
  {
    id: 'S-90',
    title: 'a program that exits with 0 is reported as failed',
    file: 'src/simulation/agent/task.ts',
    anchor: "return move(context, state, local, TaskState.Complete, 'finished');",
    replacement: 'return fail(context, state, local, exitError(container));',
  },
  {
    id: 'S-91',
    title: 'an agent lowers the desired state of a task',
    file: 'src/simulation/agent/task.ts',
    anchor: 'if (assigned.desiredState < local.task.desiredState || equalAssignments(',
    replacement: 'if (equalAssignments(',
  },
  {
    id: 'S-92',
    title: 'an agent starts a task whose desired state is ready',
    file: 'src/simulation/agent/task.ts',
    anchor: "if (at >= desiredState) return 'parked';",
    replacement: '',
  },
  {
    id: 'S-93',
    title: 'a task is reported as shut down before its program has exited',
    file: 'src/simulation/agent/task.ts',
    anchor: "if (container.phase === 'starting' || container.phase === 'running') return 'busy';",
    replacement: '',
  },
  {
    id: 'S-94',
    title: 'a task is reported as running before it is healthy',
    file: 'src/simulation/agent/task.ts',
    anchor: "if (container.health.status === 'starting') return 'busy';",
    replacement: '',
  },
  {
    id: 'S-95',
    title: 'a task that cannot be prepared is failed instead of rejected',
    file: 'src/simulation/agent/task.ts',
    anchor: 'status.state < TaskState.Starting ? TaskState.Rejected : TaskState.Failed;',
    replacement: 'TaskState.Failed;',
  },
  {
    id: 'S-96',
    title: 'a node gives a free port to two tasks',
    file: 'src/simulation/agent/ports.ts',
    anchor: 'while (taken.has(publishedPort)) publishedPort += 1;',
    replacement: '',
  },
];
