// Chinese messages for task placement.

import type { scheduler as english } from '../en/scheduler.ts';
import { zh } from './spacing.ts';

export const scheduler: typeof english = {
  globalTaskConfirmed: (task, node) => zh`调度器确认 ${task} 在 ${node} 上：全局服务在每个节点上有一个任务。`,
  preassignedNodeConfirmed: (service) => zh`调度器确认编排器选定的节点，因为 ${service} 是全局服务。`,
  placedOnOnlyNode: (task, node) => zh`调度器把 ${task} 放到 ${node} 上：只有它符合条件。`,
  onlyNodePasses: (node) => zh`调度器选择 ${node}：只有它通过了全部过滤器。`,
  onlyNodeInGroup: (node) => zh`调度器选择 ${node}：这一组中只有它符合条件。`,
  placedBySpread: (task, node, service, label) =>
    zh`调度器把 ${task} 放到 ${node} 上：它按 ${label} 分散 ${service}。`,
  spreadCounts: (label, counts) => zh`调度器按 ${label} 分散任务，此前各处的任务数：${counts}。`,
  placedBecause: (task, node, reason) => zh`调度器把 ${task} 放到 ${node} 上：${reason}。`,
  reasonRoundRobin: () => '它把这一组任务轮流分配',
  comparesRoundRobin: (node) => zh`调度器轮流分配同一批任务，这次轮到 ${node}。`,
  reasonFewestTasks: (service, tasks, nodes) =>
    zh`符合条件的 ${nodes} 个节点中，它的 ${service} 任务最少（${tasks} 个）`,
  reasonFailures: (service, failures) => zh`${service} 在其他节点上失败了 ${failures} 次以上`,
  comparesFailures: (limit, service, node) =>
    zh`调度器把 5 分钟内 ${service} 失败 ${limit} 次的节点排在最后：${node} 的失败次数更少。`,
  comparesServiceTasks: (node, tasks) =>
    zh`调度器选择 ${node}：其他符合条件的节点上，该服务的任务都多于 ${tasks} 个。`,
  comparesTotalTasks: (tied, node, tasks) =>
    zh`调度器发现 ${node} 与 ${tied} 持平，再比较任务总数：${node} 最少，为 ${tasks} 个。`,
  reasonChance: (nodes) => zh`从 ${nodes} 个条件相同的节点中随机选中`,
  comparesEqual: (node, tied) => zh`调度器发现 ${node} 与 ${tied} 的条件相同，于是随机选择。`,
  noLabelValue: () => '无取值',
  pendingWithoutLeader: (task) => zh`${task} 在等待：没有领导者，所以调度器没有运行。`,
  pendingNotLoaded: (task) => zh`${task} 会一直等待：现任领导者接任时，它已经应当停止。`,
  pendingOutdated: (task) => zh`${task} 会一直等待，不再重试：服务更新之后，它没有找到节点。`,
  ruleNotLoaded: () => '新领导者不处理那些在等待、又应当停止的任务。',
  ruleOutdated: () => '定义已过时的等待中任务只会再尝试一次，之后不再尝试。',
  ifOnlyTakes: (changes, node, task) => zh`${node} 只要${changes}，就能运行 ${task}。`,
  pending: (task, reason) => zh`${task} 在等待调度：${reason}。`,
  notScheduledYet: () => '调度器还没有处理它',
  pendingOnAllNodes: (task, nodes) => zh`${task} 在等待：${nodes} 都没有通过调度器的过滤器。`,
  rulePending: () => '任务一直等待，直到节点有变化、预留被释放或服务的定义被更改。',
  blockerPlugin: () => '缺少插件',
  blockerPlatform: () => '平台不受支持',
  blockerVolume: () => '没有合适的集群卷',
  nodesSkipped: (nodes) => zh`调度器跳过 ${nodes}。`,
  constraintsNotMet: (constraints, nodes) => zh`调度器发现 ${nodes} 不满足${constraints}。`,
  oneConstraint: (expression) => zh`约束${expression}`,
  blockerOn: (blocker, nodes) => zh`调度器发现 ${nodes} 上${blocker}。`,
  reservationsThere: (holders) => zh`调度器统计了那里的预留：${holders}。`,
  hostPortHeld: (port, holders) => zh`调度器发现主机端口 ${port} 被 ${holders} 占用。`,
  maxReplicasReached: (limit, nodes) => zh`调度器发现 ${nodes} 已达到每个节点 ${limit} 个的上限。`,
  dataStaysBehind: (source, node) => zh`但 ${source} 中的数据会留在 ${node} 上。`,
  ifOnlyQualifies: (changes, node) => zh`只要${changes}，${node} 就符合条件。`,
  ifOnlyRanksFirst: (changes, node) => zh`只要${changes}，${node} 就排在最前。`,
  ifOnlyQualifiesFor: (changes, node, service) => zh`只要${changes}，${node} 就符合 ${service} 的条件。`,
  createdForOtherNode: (task, node) => zh`编排器专为 ${node} 创建了 ${task}，不为其他节点。`,
  notInSwarmThen: (node, task) => zh`调度器处理 ${task} 时，${node} 还不是集群的节点。`,
  passedOver: (node, task, reasons) => zh`${task} 没有调度到 ${node}：当时它${reasons}`,
  qualifiesNow: (clause) => zh`${clause}，现在符合条件。`,
  passedOverByFilters: (node, task, filters) =>
    zh`${task} 没有放到 ${node}：当时调度器的 ${filters} 个过滤器排除了它。`,
  doesNotQualify: (node, task, reasons) => zh`${node} 不符合 ${task} 的条件：${reasons}。`,
  rejectedByFilters: (node, task, filters) =>
    zh`${node} 不符合 ${task} 的条件：调度器的 ${filters} 个过滤器排除了它。`,
  qualifiesUnassigned: (node, task) => zh`${node} 符合 ${task} 的条件，${task} 还没有节点。`,
  outranked: (node, task, winner, reason) =>
    zh`${node} 符合 ${task} 的条件，但 ${winner} 排在前面：${reason}。`,
  leadBySpread: () => '先按放置偏好分散，再比较任务数',
  leadByFailures: (winner, other) => zh`失败次数 ${winner} 比 ${other}`,
  leadByServiceTasks: (winner, other) => zh`该服务的任务数 ${winner} 比 ${other}`,
  leadByTotalTasks: (winner, other) => zh`任务总数 ${winner} 比 ${other}`,
  leadByChance: () => '两者条件相同，是随机选中的',
  candidate: (node, service, serviceTasks, totalTasks) =>
    zh`${node}（${service} ${serviceTasks} 个，共 ${totalTasks} 个）`,
  nodesRejected: (nodes) => zh`调度器排除 ${nodes}。`,
  nodesCompared: (nodes) => zh`调度器比较 ${nodes}。`,
  rulePreassigned: () => '已指定节点的任务只在该节点上检查，不会放到别处。',
  ruleTie: () => '节点条件相同时，Docker Swarm 随机选择；在 swarmlab 中由种子决定。',
  ruleSpread: () => '先过滤；再让放置偏好的每个取值得到同样多的任务；最后在同一取值内比较节点。',
  ruleRanking: () => '先过滤；再选该服务任务最少的节点（失败五次的排在后面）；最后选任务总数最少的。',
  spreadResult: (label, counts) => zh`调度器按 ${label} 分散任务的结果：${counts}。`,
  tasksWithValue: (tasks, value) => zh`${value} ${tasks} 个`,
  nodeIs: (node, state) => zh`${node} 的状态是${state}`,
  onlyOldEntryMatches: (node) => zh`${node} 重新加入后有了新的 ID，且没有标签。只有它的旧条目满足约束。`,
  severalObstacles: (node, reasons) => zh`${node} 有多个障碍，每一个都足以阻止调度：${reasons}。`,
  nodeNoLongerMatches: (node) => zh`${node} 不再满足约束`,
  unknownConstraintKey: (key) =>
    zh`调度器不认识键 ${key}。节点标签的键以 node.labels. 开头，例如 node.labels.zone。`,
  constraintsExclude: (constraints) => zh`调度器要求满足所有约束，但 ${constraints} 不可能同时成立。`,
  constraintNearlyMet: (written, node, meant) =>
    zh`调度器找不到满足 ${written} 的节点，但 ${node} 满足 ${meant}。`,
  placedWithoutPreference: (task, node, written) =>
    zh`调度器把 ${task} 放到 ${node}：放置偏好 ${written} 没有效果。`,
  preferenceIgnored: (written) => zh`它的放置偏好 ${written} 不起作用`,
  preferenceWithoutLabel: (written) => zh`调度器只按标签分散任务，而没有节点带有 ${written} 所指的标签。`,
  preferenceNearlyMet: (written, meant) => zh`调度器无法按 ${written} 分散任务：节点的标签是 ${meant}。`,
  rejectedSince: (node, task, filters) =>
    zh`放置 ${task} 时 ${node} 符合条件，但现在被过滤器 ${filters} 排除。`,
};
