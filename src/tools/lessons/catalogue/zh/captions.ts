// The Chinese captions of subjects.

import type { SubjectKind } from '../../../../lab/observe/view-model/subject.ts';
import type {
  MachineViewModel,
  NodeStatus,
  ServiceViewModel,
  Shortage,
} from '../../../../lab/observe/view-model/view-model.ts';
import { second } from '../../../../simulation/model/duration.ts';
import type { Captions, TaskOutcome } from '../en/captions.ts';

const nouns: Readonly<Record<SubjectKind, string>> = {
  service: '服务',
  image: '服务',
  update: '服务',
  'update-settings': '服务',
  'rollback-settings': '服务',
  stack: '堆栈',
  task: '任务',
  logs: '任务',
  node: '机器',
  volume: '卷',
  config: '配置',
  secret: '密钥',
  file: '文件',
  network: '网络',
  entry: '日志条目',
  request: '请求',
  packet: '数据包',
  quorum: '集群',
  vote: '集群',
  message: '集群',
};

const shortages: Readonly<Record<Shortage['why'], string>> = {
  pending: '没有合适的节点',
  lost: '有机器失联',
  stranded: '有节点已离开',
  unhealthy: '健康检查失败',
  rejected: '节点拒绝了任务',
  'not restarted': '有任务已结束，且不会被替换',
  restarting: '有任务已结束，正在被替换',
  stopped: '有任务已停止',
  unallocated: '没有空闲地址',
  checking: '健康检查尚未通过',
  paused: '有容器已暂停',
  starting: '有任务仍在启动',
};

const outcomes: Readonly<Record<TaskOutcome, string>> = {
  failed: '失败',
  complete: '已完成',
  stopped: '已关闭',
  lost: '失联',
  running: '运行中',
  starting: '启动中',
};

const beliefs: Readonly<Record<NodeStatus, string>> = {
  ready: '就绪',
  down: '已下线',
  unknown: '未知',
  disconnected: '已断开',
};

const faults: Readonly<Record<Exclude<MachineViewModel['truth'], 'on'>, string>> = {
  off: '已断电',
  stopped: '已停止 Docker',
  frozen: '已冻结',
  locked: '已锁定',
  cut: '网络已隔断',
};

const availabilities = {
  drain: '已排空，不接收任务',
  pause: '已暂停，不接收新任务',
};

const updateStates: Readonly<Record<NonNullable<ServiceViewModel['update']>, string>> = {
  updating: '正在更新到',
  paused: '已暂停更新到',
  completed: '已完成更新到',
  rollback_started: '正在回滚到',
  rollback_paused: '已暂停回滚到',
  rollback_completed: '已回滚到',
};

const failureActions = { pause: '暂停', continue: '继续', rollback: '回滚' };

const listed = (items: readonly string[]): string => items.join('、');
const to = (target: string | undefined): string => (target === undefined ? '' : `发往 ${target} 的`);

export const captions: Captions = {
  sentence: (clause) => `${clause}。`,
  notMet: (goal) => `目标尚未达成：${goal}`,
  noneYet: (kind) => `还没有${nouns[kind]}。`,
  noneNamed: (kind, name) => `没有名为 ${name} 的${nouns[kind]}`,
  andNoContainer: (clause) => `${clause}，也没有它的容器。`,
  butStillRuns: (clause, machines) => `${clause}，但它仍在 ${listed(machines)} 上运行。`,

  job: (name, done, total) => `作业 ${name} 的 ${total} 个任务已完成 ${done} 个。`,
  wants: (name, wanted, running) => `${name} 需要 ${wanted} 个任务，实际运行 ${running} 个`,
  shortage: (clause, why) => `${clause}：${shortages[why]}。`,
  onOne: (clause, machine) => `${clause}，在 ${machine} 上。`,
  onMany: (clause, machines) => `${clause}，分布在 ${machines} 台机器上。`,
  onEach: (clause, placements) =>
    `${clause}：${listed(placements.map(({ machine, containers }) => `${machine} 上 ${containers} 个`))}。`,
  stack: (name, services) =>
    `堆栈 ${name} 运行着 ${listed(services.map((each) => `${each.name} 的 ${each.running} 个任务`))}。`,
  tasksThatAre: (tasks, outcome) => `${tasks} 个${outcomes[outcome]}`,
  tasks: (name, total, groups) => `集群为 ${name} 列出 ${total} 个任务：${listed(groups)}。`,
  noOutput: (name) => `${name} 还没有任何输出。`,
  lastOutput: (name, line) => `${name} 最近输出了“${line}”。`,

  imageMissing: (name, tasks) => `镜像仓库没有 ${name} 的镜像，它运行着 ${tasks} 个任务。`,
  noDigest: (name) => `${name} 没有记录摘要`,
  pinned: (name, digest) => `${name} 固定在 @${digest}`,
  pushedRuns: (clause, pushed, current, tasks) =>
    `${clause}，${tasks} 个任务中有 ${current} 个运行镜像仓库里的 @${pushed}。`,
  update: ({ name, image, update }) =>
    update === undefined
      ? `${name} 的镜像是 ${image}，没有任务正在被替换。`
      : `${name} ${updateStates[update]} ${image}。`,
  settings({ of, service, config }) {
    const { parallelism, monitor = 0, failureAction, maxFailureRatio } = config;
    const batch = parallelism === 0 ? '所有任务' : ` ${parallelism} 个任务`;
    const when = maxFailureRatio === 0 ? '失败时' : '失败过多时';
    return `${service} 的${of === 'update' ? '更新' : '回滚'}每次替换${batch}，每个观察 ${monitor / second} 秒，${when}${failureActions[failureAction]}。`;
  },

  inNoSwarm: (name) => `${name} 不在任何集群中。`,
  nodeFault: (name, fault, belief) => `${name} ${faults[fault]}，管理节点记录的状态是${beliefs[belief]}。`,
  listedAgain: (name, times, old, belief) =>
    `${name} 被列出 ${times} 次：旧记录${beliefs[old]}，新记录${beliefs[belief]}。`,
  unavailable: (name, availability) => `${name} ${availabilities[availability]}。`,
  node: ({ name, role, leads }, belief) =>
    `${name} 是${role === 'manager' ? '管理节点' : '工作节点'}${leads ? '兼领导者' : ''}，状态是${beliefs[belief]}。`,

  volumeEmpty: (name, empty) => `卷 ${name} 在 ${listed(empty)} 上是空的。`,
  volumeShared: (name, full) => `卷 ${name} 位于文件服务器上，所以在 ${listed(full)} 上数据相同。`,
  volumeFull: (name, full) => `卷 ${name} 在 ${listed(full)} 上有数据。`,
  emptyInUse: (name, full, used) =>
    `卷 ${name} 的数据在 ${listed(full)} 上，但 ${listed(used)} 上使用的是一个空卷。`,
  volumeMixed: (name, full, empty) =>
    `卷 ${name} 在 ${listed(full)} 上有数据，在 ${listed(empty)} 上是空的。`,
  object(kind, name, content, users) {
    const use = users.length === 0 ? '没有服务使用它' : `由 ${listed(users)} 使用`;
    return `${nouns[kind]} ${name}${content === undefined ? '' : ` 的内容是 ${content}`}，${use}。`;
  },
  file: (name, lastLine) => `${name} 的最后一行是“${lastLine}”。`,

  quorum: (managers, reachable, needed, leader) =>
    `${managers} 个管理节点中有 ${reachable} 个可达，法定人数是 ${needed}，${leader === undefined ? '没有领导者' : `${leader} 是领导者`}。`,
  splitVote: (candidates, term) => `${listed(candidates)} 瓜分了任期 ${term} 的选票，所以没有领导者。`,
  nobodyLeads: '没有领导者。',
  tooFewVotes: (candidate, term) => `没有领导者：${candidate} 在任期 ${term} 请求投票，但票数不够。`,
  leads: (leader, term) => `${leader} 是任期 ${term} 的领导者`,
  logBehind: (clause, candidate) => `${clause}：${candidate} 因日志落后而被拒绝投票。`,
  afterNoLeader: (clause, seconds) => `${clause}，此前有 ${seconds} 秒没有领导者。`,
  noMessage: '没有 Raft 消息在传输。',
  messages: (messages, senders) => `${listed(senders)} 发出的 ${messages} 条 Raft 消息正在传输。`,
  entry({ index, name, fate, holders, managers }) {
    const entry = `条目 ${index}${name === undefined ? ' ' : `（${name}）`}`;
    const share = `${managers} 个管理节点中有 ${holders.length} 个`;
    return {
      committed: `${share}持有${entry}，它已提交。`,
      uncommitted: `${share}持有${entry}，它尚未提交。`,
      conflict: `${entry}只在 ${listed(holders)} 上，并与更新的日志冲突。`,
      discarded: `${listed(holders)} 删除了${entry}，换成了领导者的条目。`,
    }[fate];
  },

  network: (name, machines) =>
    machines.length === 0 ? `还没有机器建立网络 ${name}。` : `网络 ${name} 已在 ${listed(machines)} 上建立。`,
  onItsWay: (target) => `${to(target)}请求还在路上。`,
  requestFails: (target) => `${to(target)}请求失败了。`,
  requestSucceeds: (target) => `${to(target)}请求得到了响应。`,
  allSucceed: (target) => `${to(target)}每个请求都得到了响应。`,
  allFail: (target) => `${to(target)}每个请求都失败了。`,
  someFail: (target) => `${to(target)}请求有一部分失败了。`,
  shareFails: (failed, all, target) => `${to(target)}请求共 ${all} 个，其中 ${failed} 个失败了。`,
  undeliverable: (address) => `机器网络无法把数据包送到 ${address}。`,
  tunnel: '数据包装在另一个数据包里传送。',
};
