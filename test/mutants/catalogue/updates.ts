// Mutants of the updater.

import type { Mutant } from '../mutant.ts';

export const updates: readonly Mutant[] = [
  {
    id: 'S-46',
    title: 'the update delay between slots is skipped',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'if (update.config.delay === 0) {',
    replacement: 'if (update.config.delay >= 0) {',
  },
  {
    id: 'S-47',
    title: 'one slot more than the parallelism is updated at once',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'idleWorkers: config.parallelism === 0 ? dirty.length : config.parallelism,',
    replacement: 'idleWorkers: config.parallelism === 0 ? dirty.length : config.parallelism + 1,',
  },
  {
    id: 'S-48',
    title: 'a task counts as healthy before the monitor period is over',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'return startedAt === undefined || now - startedAt <= update.monitoringPeriod;',
    replacement: 'return startedAt === undefined;',
  },
  {
    id: 'S-49',
    title: 'a task failure counts even after the monitor period',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'return startedAt === undefined || now - startedAt <= update.monitoringPeriod;',
    replacement: 'return true;',
  },
  {
    id: 'S-50',
    title: 'a rejected task does not count as a failure',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor:
      "if (isTerminal(status.state) && update.config.failureAction !== 'continue') update.endedTasks.push(id);",
    replacement:
      "if (status.state === TaskState.Failed && update.config.failureAction !== 'continue') update.endedTasks.push(id);",
  },
  {
    id: 'S-51',
    title: 'reaching the maximum failure ratio counts as exceeding it',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'slots.length) > Math.fround(',
    replacement: 'slots.length) >= Math.fround(',
  },
  {
    id: 'S-52',
    title: 'old tasks that end count as failures of the update',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'if (update === undefined || created === undefined) return;',
    replacement: `if (update !== undefined && created === undefined && isTerminal(status.state)) {
    update.endedTasks.push(id);
    updates.pending.add(serviceId);
  }
  if (update === undefined || created === undefined) return;`,
  },
  {
    id: 'S-53',
    title: 'a rollback that fails is rolled back',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: '} else if (update.rollingBack) {',
    replacement: '} else if (update.rollingBack && update.slots.length === 0) {',
  },
  {
    id: 'S-54',
    title: 'a service that was rolled back can be rolled back again',
    file: 'src/simulation/manager/orchestrator/spec-transitions.ts',
    anchor: 'delete draft.previousSpec;',
    replacement: '',
  },
  {
    id: 'S-55',
    title: 'a rollback uses the update options',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: '(rollingBack ? service.spec.rollback : service.spec.update)',
    replacement: 'service.spec.update',
  },
  {
    id: 'S-56',
    title: 'start-first stops the old task before the new one runs',
    file: 'src/simulation/manager/orchestrator/update-worker.ts',
    anchor: 'const old = stopFirst ? stoppable(tx, slot) : [];',
    replacement: 'const old = stoppable(tx, slot);',
  },
  {
    id: 'S-57',
    title: 'start-first never stops the old task',
    file: 'src/simulation/manager/orchestrator/update-worker.ts',
    anchor: 'for (const task of stoppable(tx, slot)) stop(task.id);',
    replacement: '',
  },
  {
    id: 'S-58',
    title: 'stop-first starts the new task while the old one still runs',
    file: 'src/simulation/manager/orchestrator/update-worker.ts',
    anchor: 'delayStart(context, starts, task, 0, old.at(-1));',
    replacement: 'delayStart(context, starts, task, 0, undefined);',
  },
  {
    id: 'S-59',
    title: 'a new task waits forever for an old one that does not stop',
    file: 'src/simulation/manager/orchestrator/delay.ts',
    anchor: "if (timer.kind === 'old task timeout') {\n    handleOldTaskGone(context, starts, timer.taskId);",
    replacement: "if (timer.kind === 'old task timeout') {",
  },
  {
    id: 'S-60',
    title: 'a paused update starts another slot',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: "update.stopped = true;\n    context.request({ kind: 'pause'",
    replacement: "update.phase = 'assigning';\n    context.request({ kind: 'pause'",
  },
  {
    id: 'S-61',
    title: 'an update completes without the monitor period',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'update.monitorTimer = context.later(update.monitoringPeriod, {',
    replacement: 'update.monitorTimer = context.later(0, {',
  },
  {
    id: 'S-62',
    title: 'the monitor period is not extended to cover the update delay',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'if (delay >= update.monitoringPeriod) update.monitoringPeriod = delay + second;',
    replacement: '',
  },
  {
    id: 'S-63',
    title: 'a superseded update continues',
    file: 'src/simulation/manager/orchestrator/update.ts',
    anchor: 'cancelUpdate(context, updates, active);',
    replacement: 'return;',
  },
  {
    id: 'S-64',
    title: 'tasks that meet changed constraints are replaced',
    file: 'src/simulation/manager/orchestrator/dirty.ts',
    anchor: 'if (node !== undefined && meetsConstraints(wanted.placement.constraints, node)) return false;',
    replacement: '',
  },
];
