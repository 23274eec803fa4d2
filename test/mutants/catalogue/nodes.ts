// Mutants of the store, the dispatcher and the agents.

import type { Mutant } from '../mutant.ts';

export const nodes: readonly Mutant[] = [
  {
    id: 'M-54',
    title: 'an update need not know the newest version',
    file: 'src/manager/control/version.ts',
    anchor: 'if (record.meta.version !== version)',
    replacement: 'if (record.meta.version < version)',
    caughtIn: 'test/cluster/edge/writes.test.ts',
  },
  {
    id: 'M-55',
    title: 'the clock gives a record its version',
    file: 'src/store/running.ts',
    anchor: `freeze({ version, createdAt: before.meta.createdAt, updatedAt: now });
      const record = completeRecord[kind](edited, meta);`,
    replacement: `freeze({ version: now, createdAt: before.meta.createdAt, updatedAt: now });
      const record = completeRecord[kind](edited, meta);`,
  },
  {
    id: 'M-63',
    title: 'a new leader expects nothing of the nodes it inherits',
    file: 'src/manager/dispatcher/dispatcher.ts',
    anchor: "for (const node of context.store.list('node')) awaitNode(context, state, node);",
    replacement: '',
  },
  {
    id: 'M-64',
    title: 'a new leader waits no longer for the nodes it inherits',
    file: 'src/manager/dispatcher/nodes.ts',
    anchor: 'export const graceUnknown = 6;',
    replacement: 'export const graceUnknown = graceNormal;',
  },
  {
    id: 'M-65',
    title: 'a new leader marks nodes that are down as unknown',
    file: 'src/manager/dispatcher/sessions.ts',
    anchor: `listDown(context, state, node.id);
    return;`,
    replacement: 'listDown(context, state, node.id);',
  },
  {
    id: 'M-66',
    title: 'a session that breaks with its leader takes the node down',
    file: 'src/manager/dispatcher/sessions.ts',
    anchor: "writeNode(tx, nodeId, { state: 'unknown', message });",
    replacement: "writeNode(tx, nodeId, { state: 'down', message });",
  },
  {
    id: 'M-67',
    title: 'an old session is still good after a new registration',
    file: 'src/manager/dispatcher/nodes.ts',
    anchor: 'if (session === undefined || session.id !== sessionId) {',
    replacement: 'if (session === undefined) {',
  },
  {
    id: 'M-68',
    title: 'a report may take the state of a task back',
    file: 'src/manager/dispatcher/batch.ts',
    anchor: 'if (task === undefined || task.status.state > status.state) return;',
    replacement: 'if (task === undefined) return;',
  },
  {
    id: 'M-69',
    title: 'an agent that loses its manager stops its tasks',
    file: 'src/agent/session.ts',
    anchor: 'state.sessionError = error;',
    replacement: `state.sessionError = error;
  const none = { appliesTo: 0, resultsIn: 0, secrets: [], removedSecrets: [], configs: [], removedConfigs: [] };
  applyAssignments(context, state, { ...none, type: 'complete', tasks: [], removedTasks: [] });`,
  },
  {
    id: 'M-70',
    title: 'an incremental message is taken for the whole truth',
    file: 'src/agent/assignments.ts',
    anchor: "const complete = message.type === 'complete';",
    replacement: 'const complete = true;',
  },
  {
    id: 'M-71',
    title: 'an agent is first told of no task at all',
    file: 'src/manager/dispatcher/assignments.ts',
    anchor: 'for (const task of store.tasksOfNode(nodeId)) addTask(set, task);',
    replacement: '',
  },
  {
    id: 'M-72',
    title: 'the orphan timer of a node goes on when it returns',
    file: 'src/manager/dispatcher/sessions.ts',
    anchor: `unlistDown(context, state, nodeId);
  const { queued } = state.batch;`,
    replacement: 'const { queued } = state.batch;',
  },
  {
    id: 'M-73',
    title: 'a live session that is opened again counts as a registration',
    file: 'src/manager/dispatcher/sessions.ts',
    anchor: "if (resumes === '') {",
    replacement: "if (resumes === '' || known !== undefined) {",
  },
];
