// Mutants of the dispatcher that affect nodes and their tasks. For sessions across leaders, see nodes.ts.

import type { Mutant } from '../mutant.ts';

export const dispatcherServices: readonly Mutant[] = [
  {
    id: 'S-82',
    title: 'a node is down at the first heartbeat it misses',
    file: 'src/simulation/manager/dispatcher/nodes.ts',
    anchor: 'export const graceNormal = 3;',
    replacement: 'export const graceNormal = 1;',
  },
  {
    id: 'S-83',
    title: 'a heartbeat does not reset the grace period',
    file: 'src/simulation/manager/dispatcher/sessions.ts',
    anchor: 'const period = restartGrace(context, found.known, nodeId, state.period, graceNormal);',
    replacement: 'const { period } = state;',
  },
  {
    id: 'S-84',
    title: 'the tasks of a lost node are orphaned after an hour',
    file: 'src/simulation/manager/dispatcher/nodes.ts',
    anchor: 'export const orphanTimeout = 24 * hour;',
    replacement: 'export const orphanTimeout = hour;',
  },
  {
    id: 'S-85',
    title: 'the tasks of a lost node are never orphaned',
    file: 'src/simulation/manager/dispatcher/dispatcher.ts',
    anchor: "context.request({ kind: 'orphan', nodeId: timer.nodeId });",
    replacement: '',
  },
  {
    id: 'S-86',
    title: 'finished tasks are orphaned too',
    file: 'src/simulation/manager/dispatcher/sessions.ts',
    anchor: 'if (status.state < TaskState.Assigned || status.state > TaskState.Running) continue;',
    replacement: 'if (status.state < TaskState.Assigned) continue;',
  },
  {
    id: 'S-87',
    title: 'node registration is not rate-limited',
    file: 'src/simulation/manager/dispatcher/nodes.ts',
    anchor: 'known.registrations += 1;',
    replacement: '',
  },
  {
    id: 'S-88',
    title: 'a node may report the status of tasks on other nodes',
    file: 'src/simulation/manager/dispatcher/dispatcher.ts',
    anchor: "if (known.some(({ taskId }) => context.store.get('task', taskId)?.nodeId !== nodeId)) {",
    replacement: "if (known.some(({ taskId }) => context.store.get('task', taskId)?.nodeId === undefined)) {",
  },
];
