// Chinese messages for task lifecycles and restarts.

import type { tasks as english } from '../en/tasks.ts';
import { zh } from './spacing.ts';

export const tasks: typeof english = {
  endedOnItsOwn: (repeats) => zh`自行结束了 ${repeats}`,
  endedWithError: (repeats, error) => zh`结束了 ${repeats}：${error}`,
  endedRepeatedly: (repeats) => zh`结束了 ${repeats}`,
  crashLoop: (task, uptime, exits) => zh`${task} 已运行 ${uptime}，此前它${exits}。`,
  ruleRestartPolicy: () => '任务结束后是否由另一个接替，取决于它的重启策略。',
  exitUnreported: (task, node) => zh`${task} 已在 ${node} 上结束，管理节点还不知道。`,
  stillRuns: () => '仍在运行',
  doesNotRun: () => '没有运行',
  onUnavailableNode: (task, status, node, outage) => zh`${task} ${status}：${node} ${outage}。`,
  onUnnoticedNode: (task, status, node, outage) => zh`${task} ${status}：${node} ${outage}，集群还没有发现。`,
  slotRemoved: (task, isGone, reason, time) =>
    zh`${task} ${isGone ? '已不存在' : '正在移除'}：${time} 时 ${reason}。`,
  removalOfService: (service) => zh`${service} 被移除`,
  removalByScaling: (service, from, tasks) => zh`${service} 从 ${from} 个缩减为 ${tasks}`,
  taskDeletedEarly: (task) => zh`${task} 已不存在：它在结束之前就被删除了。`,
  taskInTransition: (task, state, node, desired) =>
    zh`${task} ${node && `在 ${node} 上`}的状态为${state}，期望状态为${desired}。`,
  taskEnded: (task, state, node) => zh`${task} 在 ${node} 上的状态为${state}`,
  restartsExhausted: (task, attempts) => zh`${task} 不再启动：${attempts} 次重启机会已全部用完。`,
  attemptsCounted: (attempts, max) => zh`重启管理器已尝试 ${attempts} 次，上限是 ${max} 次，不再重试。`,
  attemptsInWindow: (window, max) =>
    zh`重启管理器不计早于重启窗口（${window}）的尝试，因此计数不到 ${max} 次。`,
  restartCondition: (condition) => zh`重启管理器不会替换它：重启条件是 ${condition}。`,
  restartsIn: (left) => zh`${left}后重启`,
  waitsForRestartDelay: (task, delay) => zh`${task} 在等待 ${delay}的重启延迟结束。`,
  waitsForOldTask: (task, machine) => zh`${task} 在等待 ${machine} 上的旧任务停止。`,
  startsAfterOldTask: () => '重启管理器会在旧任务停止后启动它，最多等待 60 秒。',
  restarting: (task, exits, restart) => zh`${task} ${exits}；${restart}。`,
  restartDelay: (delay) => zh`重启管理器在旧任务结束 ${delay}后才启动新任务。`,
  ruleRestartDelay: () => '重启延迟结束、旧任务也已停止后，替代任务才启动。',
  runsTwice: (task, node, isCutOff) =>
    zh`${task} 运行了两份：${node} ${isCutOff ? '无法联系管理节点' : '还没有重新连接'}，保留着自己的容器。`,
  staleAssignment: (node, task) =>
    zh`${node} 的 agent 仍在运行 ${task}：它最后收到的任务列表里还有这个任务。`,
  ruleDuplicateContainers: () =>
    '网络分区期间，一个槽位可能有两个容器：只能执行一次的工作，要靠数据存储来防止重复。',
  historyLength: (slot, tasks, listed) => zh`${slot} 先后有过 ${tasks}，任务历史中还列着 ${listed} 个。`,
  historyTrimmed: (slot, left) => zh`任务清理器删除 ${slot} 的一个旧任务，剩下 ${left} 个。`,
  ruleHistory: () => '任务历史的上限默认是 5，按槽位计算，包括当前的任务。',
  taskLost: (task, isRunning) =>
    zh`管理节点现在的状态里没有 ${task}${isRunning ? '，但它的容器还在运行' : ''}。`,
  stopsUnlistedTask: (node, task) => zh`${node} 的 agent 收到的任务列表里没有 ${task}，于是停止它的容器。`,
  ruleCompleteList: () => 'agent 重新连接时会收到完整的任务列表，并停止不在其中的任务。',
  runsOutsideSwarm: (task, command) =>
    zh`${task} 已结束，但执行 ${command} 之后，它的容器在集群控制之外运行。`,
};
