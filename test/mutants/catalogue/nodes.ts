// Mutants of the store, the dispatcher and the agents.

import type { Mutant } from '../mutant.ts';

export const nodes: readonly Mutant[] = [
  {
    id: 'M-54',
    title: 'an update with a stale version is accepted',
    file: 'src/simulation/manager/control/version.ts',
    anchor: 'if (record.meta.version !== version)',
    replacement: 'if (record.meta.version < version)',
    caughtIn: 'test/simulation/cluster/edge/writes.test.ts',
  },
  {
    id: 'M-55',
    title: 'record versions come from the clock',
    file: 'src/simulation/store/running.ts',
    anchor: `freeze({ version, createdAt: before.meta.createdAt, updatedAt: now });
      const record = completeRecord[kind](edited, meta);`,
    replacement: `freeze({ version: now, createdAt: before.meta.createdAt, updatedAt: now });
      const record = completeRecord[kind](edited, meta);`,
  },
  {
    id: 'M-63',
    title: 'a new leader sets no heartbeat timeout for inherited nodes',
    file: 'src/simulation/manager/dispatcher/dispatcher.ts',
    anchor: "for (const node of context.store.list('node')) awaitNode(context, state, node);",
    replacement: '',
  },
  {
    id: 'M-64',
    title: 'a new leader does not extend the grace period of inherited nodes',
    file: 'src/simulation/manager/dispatcher/nodes.ts',
    anchor: 'export const graceUnknown = 6;',
    replacement: 'export const graceUnknown = graceNormal;',
  },
  {
    id: 'M-65',
    title: 'a new leader marks nodes that are down as unknown',
    file: 'src/simulation/manager/dispatcher/sessions.ts',
    anchor: `listDown(context, state, node.id);
    return;`,
    replacement: 'listDown(context, state, node.id);',
  },
  {
    id: 'M-66',
    title: 'a node is marked down when its session ends with the leader',
    file: 'src/simulation/manager/dispatcher/sessions.ts',
    anchor: "writeNode(tx, nodeId, { state: 'unknown', message });",
    replacement: "writeNode(tx, nodeId, { state: 'down', message });",
  },
  {
    id: 'M-67',
    title: 'an old session stays valid after a new registration',
    file: 'src/simulation/manager/dispatcher/nodes.ts',
    anchor: 'if (session === undefined || session.id !== sessionId) {',
    replacement: 'if (session === undefined) {',
  },
  {
    id: 'M-68',
    title: "a status report may move a task's state backwards",
    file: 'src/simulation/manager/dispatcher/batch.ts',
    anchor: 'if (task === undefined || task.status.state > status.state) return;',
    replacement: 'if (task === undefined) return;',
  },
  {
    id: 'M-69',
    title: 'an agent that loses its manager stops its tasks',
    file: 'src/simulation/agent/session.ts',
    anchor: 'state.sessionError = error;',
    replacement: `state.sessionError = error;
  const none = { appliesTo: 0, resultsIn: 0, secrets: [], removedSecrets: [], configs: [], removedConfigs: [] };
  applyAssignments(context, state, { ...none, type: 'complete', tasks: [], removedTasks: [] });`,
  },
  {
    id: 'M-70',
    title: 'an incremental assignment is treated as complete',
    file: 'src/simulation/agent/assignments.ts',
    anchor: "const complete = message.type === 'complete';",
    replacement: 'const complete = true;',
  },
  {
    id: 'M-71',
    title: "an agent's first assignment is empty",
    file: 'src/simulation/manager/dispatcher/assignments.ts',
    anchor: 'for (const task of store.tasksOfNode(nodeId)) addTask(set, task);',
    replacement: '',
  },
  {
    id: 'M-72',
    title: 'the orphan timer keeps running after a node returns',
    file: 'src/simulation/manager/dispatcher/sessions.ts',
    anchor: `unlistDown(context, state, nodeId);
  const { queued } = state.batch;`,
    replacement: 'const { queued } = state.batch;',
  },
  {
    id: 'M-73',
    title: 'reopening a live session counts as a registration',
    file: 'src/simulation/manager/dispatcher/sessions.ts',
    anchor: "if (resumes === '') {",
    replacement: "if (resumes === '' || known !== undefined) {",
  },
];
