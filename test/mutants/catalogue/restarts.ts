// Mutants of the restart supervisor and its delayed starts.

import type { Mutant } from '../mutant.ts';

export const restarts: readonly Mutant[] = [
  {
    id: 'S-65',
    title: 'the restart delay is ignored',
    file: 'src/simulation/manager/orchestrator/restart.ts',
    anchor: 'return task.spec.restart?.delay ?? defaultRestartDelay;',
    replacement: 'return 0;',
  },
  {
    id: 'S-66',
    title: 'the maximum number of restart attempts is ignored',
    file: 'src/simulation/manager/orchestrator/history.ts',
    anchor: 'if (!hasWindow(policy)) return record.total < policy.maxAttempts;',
    replacement: 'if (!hasWindow(policy)) return true;',
    caughtIn: 'test/simulation/manager/orchestrator/restart.test.ts',
  },
  {
    id: 'S-67',
    title: 'one restart more than the maximum is allowed',
    file: 'src/simulation/manager/orchestrator/history.ts',
    anchor: 'return record.total < policy.maxAttempts;',
    replacement: 'return record.total <= policy.maxAttempts;',
    caughtIn: 'test/simulation/manager/orchestrator/restart.test.ts',
  },
  {
    id: 'S-68',
    title: 'a new leader forgets earlier restarts',
    file: 'src/simulation/manager/orchestrator/history.ts',
    anchor: 'for (const task of restarts) recordRestart(history, task);',
    replacement: '',
    caughtIn: 'test/simulation/manager/orchestrator/takeover.test.ts',
  },
  {
    id: 'S-69',
    title: 'a new leader counts the first task of a slot as a restart',
    file: 'src/simulation/manager/orchestrator/history.ts',
    anchor: 'const [, ...restarts] = current.sort(',
    replacement: 'const restarts = current.sort(',
    caughtIn: 'test/simulation/manager/orchestrator/takeover.test.ts',
  },
  {
    id: 'S-70',
    title: 'restarts outside the window are counted',
    file: 'src/simulation/manager/orchestrator/history.ts',
    anchor: 'record.created = record.created.filter((created) => created > end - window);',
    replacement: '',
    caughtIn: 'test/simulation/manager/orchestrator/restart.test.ts',
  },
  {
    id: 'S-71',
    title: 'restart attempts are not reset for a new version',
    file: 'src/simulation/manager/orchestrator/history.ts',
    anchor: 'if (record === undefined || task.specVersion !== record.specVersion) return true;',
    replacement: 'if (record === undefined) return true;',
    caughtIn: 'test/simulation/manager/orchestrator/restart.test.ts',
  },
  {
    id: 'S-72',
    title: 'condition none is ignored',
    file: 'src/simulation/manager/orchestrator/history.ts',
    anchor: "if (policy?.condition === 'none') return false;",
    replacement: '',
    caughtIn: 'test/simulation/manager/orchestrator/restart.test.ts',
  },
  {
    id: 'S-73',
    title: 'condition on-failure restarts a task that succeeded',
    file: 'src/simulation/manager/orchestrator/history.ts',
    anchor:
      "if (policy?.condition === 'on-failure' && task.status.state === TaskState.Complete) return false;",
    replacement: '',
    caughtIn: 'test/simulation/manager/orchestrator/restart.test.ts',
  },
  {
    id: 'S-74',
    title: 'a parked task that fails is replaced before its delay is over',
    file: 'src/simulation/manager/orchestrator/restart.ts',
    anchor: 'if (starts.parked.has(task.id)) return;',
    replacement: '',
  },
  {
    id: 'S-75',
    title: 'the tasks of a drained node wait for the restart delay',
    file: 'src/simulation/manager/orchestrator/restart.ts',
    anchor: "if (node?.spec.availability === 'drain') return 0;",
    replacement: '',
  },
];
