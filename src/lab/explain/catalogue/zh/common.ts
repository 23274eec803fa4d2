// Chinese messages for shared phrases and the labels of the text report.

import { second } from '../../../../simulation/model/duration.ts';
import type { Root } from '../../explanation.ts';
import type { common as english, Noun } from '../en/common.ts';
import { zh } from './spacing.ts';

const nouns: Readonly<Record<Noun, string>> = {
  task: '个任务',
  node: '个节点',
  slot: '个槽位',
  network: '个网络',
  service: '个服务',
  constraint: '条约束',
  command: '条命令',
  fault: '次故障',
  'injected fault': '个注入的故障',
};

const roots: Readonly<Record<Root, string>> = {
  command: '命令',
  fault: '故障',
  image: '镜像',
  draw: '随机',
};

/** Task states, node states and availabilities. */
const states: ReadonlyMap<string, string> = new Map(
  Object.entries({
    new: '新建',
    pending: '等待中',
    assigned: '已分配',
    accepted: '已接受',
    preparing: '准备中',
    ready: '就绪',
    starting: '启动中',
    running: '运行中',
    complete: '已完成',
    shutdown: '已关闭',
    failed: '失败',
    rejected: '被拒绝',
    remove: '待移除',
    orphaned: '孤立',
    down: '已下线',
    unknown: '未知',
    disconnected: '已断开',
    active: '可用',
    drain: '已排空',
    drained: '已排空',
    pause: '已暂停',
    paused: '已暂停',
  }),
);

/** The components that act in a chain. Other actors are the names of machines and tasks. */
const actors: ReadonlyMap<string, string> = new Map(
  Object.entries({
    orchestrator: '编排器',
    scheduler: '调度器',
    allocator: '分配器',
    dispatcher: '分发器',
    updater: '更新器',
    'restart supervisor': '重启管理器',
    'task reaper': '任务清理器',
    'constraint enforcer': '约束检查器',
    'volume enforcer': '卷检查器',
    'load balancer': '负载均衡器',
    'control API': '控制 API',
    manager: '管理节点',
    operator: '你',
    client: '客户端',
    program: '程序',
    daemon: 'Docker 引擎',
    request: '请求',
    network: '网络',
  }),
);

function listOf(items: readonly string[], max: number): string {
  const shown =
    items.length > max ? [...items.slice(0, max - 1), `另外 ${items.length - max + 1} 个`] : [...items];
  const last = shown.pop() ?? '无';
  return shown.length === 0 ? last : zh`${shown.join('、')}和${last}`;
}

export const common: typeof english = {
  sentence: (clause) => zh`${clause}。`,
  sentences: (all) => all.join(''),
  because: (clause, reason) => zh`${clause}：${reason}。`,
  lead: (clause, sentence) => zh`${clause}：${sentence}`,
  but: (clause, contrast) => zh`${clause}，但${contrast}。`,
  withDetail: (subject, detail) => zh`${subject}（${detail}）`,
  about: (subject, predicate) => zh`${subject} ${predicate}`,
  list: (items, max) => listOf(items, max),
  allOf: (items) => items.reduce((all, item) => (all === '' ? item : zh`${all}，且${item}`), ''),
  commaSeparated: (items) => items.join('，'),
  semicolonSeparated: (items) => items.join('；'),
  quote: (text) => zh`“${text}”`,
  duration: (microseconds, digits) => zh`${(microseconds / second).toFixed(digits)} 秒`,
  quantity: (n, noun) => zh`${n} ${nouns[noun]}`,
  repeats: (n) => zh`${n} 次`,
  state: (name) => states.get(name) ?? name,
  actor: (name) => actors.get(name) ?? name,
  suggestion: (action, command) => zh`${action}：${command}。`,
  root: (root) => roots[root],
  relativeTime: (elapsed, event) => zh`（${event}后 ${elapsed}）`,
  faultsLine: () => '仍在生效的故障：',
  ruleLine: (rule) => zh`规则：${rule}`,
  moreLine: (page) => zh`详见：swarmlab 包中的 ${page}`,
  nextLine: (next) => zh`接下来：${next}`,
  ifLine: (condition) => zh`假设：${condition}`,
  youCanLine: (advice) => zh`你可以：${advice}`,
  unknownSubject: (time, subject, known) =>
    zh`在 ${time}，没有名为 ${subject} 的对象可以解释；可以选择 ${known}`,
  noDiscardedEntry: (time) => zh`在 ${time}，还没有管理节点丢弃过 Raft 条目`,
  noOpenEntry: (time) => zh`在 ${time}，没有管理节点持有尚未确认提交的 Raft 条目`,
  noRequestYet: (time) => zh`在 ${time}，还没有发送过请求；可以用 curl 发送一个`,
  subjectBeforeLoad: (time, subject) =>
    zh`这个世界由另一个版本保存，无法重放：只能解释 ${time} 之后的事件，而 ${subject} 更早或不存在`,
  lastChangeAt: (time) => zh`最后一次更改提交于 ${time}。`,
  noChangeRecorded: () => '还没有记录到任何更改。',
  unknownTo: (subject, managers) =>
    managers ? zh`${managers} 不知道 ${subject}。` : zh`没有运行中的管理节点知道 ${subject}。`,
  knownAsOldEntry: (host, managers) => zh`${managers} 只有 ${host} 的旧记录。`,
  runningContainers: (tasks) => (tasks ? zh`运行中的容器：${tasks}。` : '它没有运行中的任务容器。'),
  more: (n) => zh`另外 ${n} 个`,
  othersLine: (subjects) => `还可以问：${subjects}`,
  nothingWrong: () => '服务、节点和请求都没有显示出问题。',
};
