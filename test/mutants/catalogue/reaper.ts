// Mutants of the reaper.

import type { Mutant } from '../mutant.ts';

export const reaper: readonly Mutant[] = [
  {
    id: 'S-76',
    title: 'the reaper deletes tasks that still run',
    file: 'src/simulation/manager/orchestrator/reaper.ts',
    anchor: 'return isTerminal(status.state) || neverRuns;',
    replacement: 'return status.state >= TaskState.Running || neverRuns;',
  },
  {
    id: 'S-77',
    title: 'the reaper keeps one task too many',
    file: 'src/simulation/manager/orchestrator/reaper.ts',
    anchor: 'if (tasks.length - expired.length <= limit) break;',
    replacement: 'if (tasks.length - expired.length <= limit + 1) break;',
  },
  {
    id: 'S-78',
    title: 'the reaper deletes the newest tasks first',
    file: 'src/simulation/manager/orchestrator/reaper.ts',
    anchor: '.sort(byLastReport);',
    replacement: '.sort((a, b) => byLastReport(b, a));',
  },
  {
    id: 'S-79',
    title: 'the reaper deletes tasks that are needed to count restart attempts',
    file: 'src/simulation/manager/orchestrator/reaper.ts',
    anchor: 'const limit = attempts > 0 ? attempts + 1 : historyLimit;',
    replacement: 'const limit = historyLimit;',
  },
  {
    id: 'S-80',
    title: 'the reaper does not revisit a slot whose task was still stopping',
    file: 'src/simulation/manager/orchestrator/reaper.ts',
    anchor: 'if (!unfinished) state.marked.delete(key);',
    replacement: 'state.marked.delete(key);',
  },
  {
    id: 'S-81',
    title: 'a task that is to be removed is deleted while it runs',
    file: 'src/simulation/manager/orchestrator/reaper.ts',
    anchor: 'return task.desiredState === TaskState.Remove && nowhere;',
    replacement: 'return task.desiredState === TaskState.Remove;',
  },
];
