// Chinese messages for rolling updates and rollbacks.

import type { updates as english } from '../en/updates.ts';
import { zh } from './spacing.ts';

export const updates: typeof english = {
  updateBlocked: (service, task, error) => zh`${service} 的更新在等待 ${task}：${error}。`,
  updateBlockedByObsoleteTask: (service, task) =>
    zh`${service} 的更新在等待 ${task}，但这个任务已不再需要，也没有节点接受它。`,
  updateBlockedByPendingTask: (service, task) => zh`${service} 的更新在等待 ${task}，而 ${task} 在等待节点。`,
  updaterWaits: (task) => zh`更新器一直等到 ${task} 运行或结束，没有时限。`,
  rulePendingUpdate: () => '等待中不算失败，更新器也没有时限：不会执行失败动作。',
  updateDeadlock: (service, task) =>
    zh`${service} 的更新在等待 ${task}（新），而它需要的端口被 ${task}（旧）占用。`,
  startFirst: (task) => zh`更新器按 start-first 进行：${task}（新）运行后才停止 ${task}（旧）。`,
  hostPortBusy: (port, holders) => zh`调度器发现主机端口 ${port} 已被占用：${holders}。`,
  oldTaskNeverStops: (task) => zh`更新器永远不会停止 ${task}（旧），因为 ${task}（新）永远无法运行。`,
  rollsBack: (service) => zh`回滚 ${service}`,
  lastUpdateRolledBack: (failed, tasks, isManual) =>
    zh`上次更新失败（${tasks} 个任务中有 ${failed} 个），已${isManual ? '手动' : ''}回滚`,
  pausesUpdate: (service) => zh`暂停了 ${service} 的更新`,
  failuresAndLimit: (failed, tasks, isExceeded, limit) =>
    zh`${tasks}中有 ${failed} 个失败，${isExceeded ? '超过' : '未超过'}上限（${limit}）`,
  failuresIgnored: () => '失败动作是 continue，所以更新不计入崩溃',
  completedDespite: (failed, tasks, limit) => zh`更新容忍了 ${tasks} 个任务中的 ${failed} 个失败（${limit}）`,
  crashesAfterMonitor: (crashes) => zh`${crashes} 次崩溃在更新的观察期之后才被上报`,
  lastUpdateCompleted: (tasks, settings) =>
    settings === '' ? zh`上次更新替换了 ${tasks}` : zh`上次更新替换了 ${tasks}，因为 ${settings} 有更改`,
  failuresInMonitor: (monitor, failed, slots) =>
    zh`更新器统计 ${monitor}观察期内的失败：${slots} 个中有 ${failed} 个。`,
  updaterCompletes: (comparison) => zh`更新器完成更新：${comparison}。`,
  ruleMonitor: () => '只有任务运行之前、或运行后观察期内的失败才计入。',
  ifOnlyLongerMonitor: (seconds, pauses, time) =>
    zh`使用 --update-monitor ${seconds}s，更新器会在 ${time} ${pauses ? '暂停' : '回滚'}。`,
  failuresTolerated: (failed, tasks, limit) =>
    zh`${tasks} 个任务中有 ${failed} 个失败；更新器继续，因为 ${limit} 允许这些失败。`,
  failureCounted: (monitor) => zh`更新器计入这次失败：它发生在 ${monitor}的观察期内。`,
  updaterContinues: (comparison) => zh`更新器继续更新：${comparison}。`,
  ruleRatioExceeded: () => '失败比例大于上限时才执行失败动作。',
  updateProgress: (service, done, slots, active) =>
    zh`${service} 的更新器已处理 ${slots} 个槽位中的 ${done} 个，正在处理 ${active} 个。`,
  updaterProgress: (active, remaining) => zh`更新器正在处理 ${active} 个，还剩 ${remaining} 个。`,
  ruleParallelism: (isRollback) =>
    `更新器每次最多替换 --${isRollback ? 'rollback' : 'update'}-parallelism 个槽位，并在观察期内观察它们。`,
  updateStopped: (action, comparison) => zh`更新器${action}：${comparison}。`,
  failureActionFires: (comparison, action) => zh`更新器执行失败动作 ${action}：${comparison}。`,
  ruleFailureAction: (isRollback) =>
    `失败任务的比例超过 --${isRollback ? 'rollback' : 'update'}-max-failure-ratio 时，执行失败动作。`,
  replacedBeforeFailure: (replaced, slots) =>
    zh`第一次失败之前，更新器已经更新了 ${slots} 个槽位中的 ${replaced} 个。`,
  stopsAtOnce: (parallelism, tasks) => zh`并行度为 ${parallelism}，所以它同时停止 ${tasks} 个任务。`,
  noRollbackByAction: (action) => zh`更新器不回滚，因为失败动作是 ${action}。`,
  noRollbackByMonitor: (monitor) => zh`更新器不回滚：它只统计观察期 ${monitor} 之内的失败。`,
  noRollbackByLimit: (limit) => zh`更新器不回滚，因为 ${limit} 允许这些失败。`,
  noRollbackUnwatched: () => '更新器不回滚：它已不再监控已替换的任务。',
  crashUnwatched: () => '新任务崩溃时没有更新器在监控',
  ruleResumedUpdate: () => '新的领导者会继续更新；如果没有需要替换的槽位，就立即完成更新。',
  updateAwaitsDelay: (service, done, slots, delay) =>
    zh`${service} 的更新器已替换 ${slots} 个任务中的 ${done} 个，正在等待 ${delay} 的更新间隔。`,
  takesHarmfulSide: (race) =>
    ({
      'extra-slot': '更新器遇到竞态：它在发现失败之前又替换了一个任务。',
      'short-rollback': '更新器遇到竞态：回滚先于重启，所以恢复的任务要等待重启延迟。',
      'leftover-tasks': '更新器遇到竞态：它退出得太晚，所以没有第二次更新来停止遗留的任务。',
      'early-updater': '新领导者的更新器遇到竞态：它自己替换了一个任务，于是要等待该任务所在的节点。',
      'removed-slot': '更新器在竞态中先于缩容，于是缩容移除了正在更新的槽位。',
    })[race],
  takesOtherOrder: (stack) => zh`${stack} 的部署没有按名称的顺序处理服务，并且在全部更新之前就停止了。`,
  ruleRace: (race, percent) => zh`真实的引擎约有 ${percent}% 的概率出现竞态 ${race} 的有害结果。`,
  avoidRace: (race, flags) => zh`要避免竞态 ${race}，请在下一次更新时加上 ${flags}。`,
  rollbackUndid: (settings, image) =>
    zh`回滚${settings ? `撤销了对 ${settings} 的更改` : '没有撤销任何更改'}${image && `，镜像仍是 ${image}`}`,
};
