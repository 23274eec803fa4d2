// English messages for rolling updates and rollbacks.

import type { ServiceRace } from '../../../../simulation/model/races.ts';

export const updates = {
  updateBlocked: (service: string, task: string, error: string) =>
    `The update of ${service} waits for ${task}: ${error}.`,
  updateBlockedByObsoleteTask: (service: string, task: string) =>
    `The update of ${service} waits for ${task}, which is obsolete and fits on no node.`,
  updateBlockedByPendingTask: (service: string, task: string) =>
    `The update of ${service} waits for ${task}, which waits for a node.`,
  updaterWaits: (task: string) => `The updater waits until ${task} runs or has ended, with no time limit.`,
  rulePendingUpdate: () =>
    'Pending is not a failure, and the updater has no time limit: no failure action fires.',
  updateDeadlock: (service: string, task: string) =>
    `The update of ${service} waits for ${task} (new), which waits for a port held by ${task} (old).`,
  startFirst: (task: string) =>
    `The updater uses start-first: it stops ${task} (old) only when ${task} (new) runs.`,
  hostPortBusy: (port: string, holders: string) => `The scheduler finds host port ${port} busy: ${holders}.`,
  oldTaskNeverStops: (task: string) =>
    `The updater never stops ${task} (old), because ${task} (new) never runs.`,
  rollsBack: (service: string) => `rolls ${service} back`,
  lastUpdateRolledBack: (failed: number, tasks: number, isManual: boolean) =>
    `its ${isManual ? '' : 'last '}update failed (${failed} of ${tasks} tasks) and was ${isManual ? 'manually ' : ''}rolled back`,
  pausesUpdate: (service: string) => `pauses ${service}`,
  failuresAndLimit: (failed: number, tasks: string, isExceeded: boolean, limit: string) =>
    `${failed} of ${tasks} failed, ${isExceeded ? 'above' : 'within'} its limit (${limit})`,
  failuresIgnored: () => 'its update ignores crashes, with failure action continue',
  completedDespite: (failed: number, tasks: number, limit: string) =>
    `its update tolerated ${failed} of ${tasks} failing (${limit})`,
  crashesAfterMonitor: (crashes: number) =>
    `the ${crashes === 1 ? 'crash was' : `${crashes} crashes were`} reported after the monitor period of its update`,
  lastUpdateCompleted: (tasks: string, settings: string) =>
    `its last update replaced ${tasks}${settings && `, because ${settings === 'force' ? 'it was forced' : `${settings} changed`}`}`,
  failuresInMonitor: (monitor: string, failed: number, slots: number) =>
    `The updater counts failures within its monitor period of ${monitor}: ${failed} of ${slots}.`,
  updaterCompletes: (comparison: string) => `The updater completes: ${comparison}.`,
  ruleMonitor: () =>
    'A failure counts only before a task runs, or within the monitor period after it starts.',
  ifOnlyLongerMonitor: (seconds: number, pauses: boolean, time: string) =>
    `With --update-monitor ${seconds}s the updater ${pauses ? 'pauses' : 'rolls back'} at ${time}.`,
  failuresTolerated: (failed: number, tasks: number, limit: string) =>
    `${failed} of ${tasks} tasks failed; the updater continues, because ${limit} tolerates that.`,
  failureCounted: (monitor: string) =>
    `The updater counts the failure: it is within the monitor period of ${monitor}.`,
  updaterContinues: (comparison: string) => `The updater continues: ${comparison}.`,
  ruleRatioExceeded: () => 'The failure action needs a ratio greater than the limit.',
  updateProgress: (service: string, done: number, slots: number, active: number) =>
    `The updater of ${service} has finished ${done} of ${slots} slots, ${active} in progress.`,
  updaterProgress: (active: number, remaining: number) =>
    `The updater has ${active} in progress and ${remaining} remaining.`,
  ruleParallelism: (isRollback: boolean) =>
    `The updater replaces up to --${isRollback ? 'rollback' : 'update'}-parallelism slots at a time, and watches them for the monitor period.`,
  updateStopped: (action: string, comparison: string) => `The updater ${action}: ${comparison}.`,
  failureActionFires: (comparison: string, action: string) =>
    `The updater takes the failure action ${action}: ${comparison}.`,
  ruleFailureAction: (isRollback: boolean) =>
    `The failure action fires when the share of failed tasks exceeds --${isRollback ? 'rollback' : 'update'}-max-failure-ratio.`,
  replacedBeforeFailure: (replaced: number, slots: number) =>
    `The updater has reached ${replaced} of ${slots} slots before the first failure.`,
  stopsAtOnce: (parallelism: number, tasks: number) =>
    `With parallelism ${parallelism}, it stops ${tasks} tasks at once.`,
  noRollbackByAction: (action: string) =>
    `The updater does not roll back, because the failure action is ${action}.`,
  noRollbackByMonitor: (monitor: string) =>
    `The updater does not roll back: it counts only failures within the monitor period of ${monitor}.`,
  noRollbackByLimit: (limit: string) =>
    `The updater does not roll back, because ${limit} tolerates the failures.`,
  noRollbackUnwatched: () => 'The updater does not roll back: it has stopped watching the replaced tasks.',
  crashUnwatched: () => 'no updater was watching when its new task crashed',
  ruleResumedUpdate: () =>
    'A new leader resumes an update, and completes it at once if no slot is left to replace.',
  updateAwaitsDelay: (service: string, done: number, slots: number, delay: string) =>
    `The updater of ${service} has replaced ${done} of ${slots} tasks, and waits for its delay of ${delay}.`,
  takesHarmfulSide: (race: ServiceRace) =>
    ({
      'extra-slot': 'The updater loses a race: it replaces one more task before it sees the failure.',
      'short-rollback':
        'The updater wins a race against the restart, so the restored task waits for the restart delay.',
      'leftover-tasks':
        'The updater loses a race: it exits too late, so no second update stops the leftover tasks.',
      'early-updater':
        "The new leader's updater wins a race: it replaces a task itself, and waits for that task's node.",
      'removed-slot':
        'The updater wins a race against the scale-down, which then removes the slot in progress.',
    })[race],
  takesOtherOrder: (stack: string) =>
    `The deploy of ${stack} does not take its services by name, and stops before it has updated them all.`,
  ruleRace: (race: string, percent: number) =>
    `Real engines take the harmful side of the race ${race} about ${percent}% of the time.`,
  avoidRace: (race: string, flags: string) => `To avoid the race ${race}, add ${flags} to the next update.`,
  rollbackUndid: (settings: string, image: string) =>
    `its rollback undid ${settings ? `the change of ${settings}` : 'nothing'}${image && `, and kept the image ${image}`}`,
};
