// The sentences of steps in Chinese.

import { timeText } from '../../../../lab/base/time.ts';
import { list } from '../../../../lab/observe/catalogue/zh/format.ts';
import { networkLabels } from '../../../../lab/observe/catalogue/zh/network.ts';
import { defaultUpdateMonitor } from '../../../../simulation/model/defaults.ts';
import type { Exclusion } from '../../steps/step.ts';
import type { StepTexts, TaskGroup } from '../en/steps.ts';

const exclusions: Readonly<Record<Exclusion['reason'], (constraints: readonly string[]) => string>> = {
  ready: () => '未被标记为就绪',
  down: () => '已被标记为下线',
  drain: () => '已设为 drain',
  pause: () => '已设为 pause',
  resources: () => '剩余资源不足',
  plugins: () => '缺少插件',
  constraints: (constraints) => `不满足约束 ${list(constraints)}`,
  platform: () => '平台不符',
  'host ports': () => '主机端口已被占用',
  'max replicas': () => '已达到每个节点的副本上限',
  volumes: () => '集群卷不可用',
};

const exclusion = ({ reason, constraints }: Exclusion) => exclusions[reason](constraints);

/** A long list ends in a count, which needs its noun. */
const on = (machines: readonly string[]) => `${list(machines)}${machines.length > 4 ? '节点' : ' '}上`;

function tasksText({ names, machines, rule }: TaskGroup): string {
  const hasPlace = rule === 'global' || machines.length === 1;
  return (hasPlace ? `${on(machines)}的 ` : '') + list(names);
}

function placement({ all, names, service, machines, rule, spread }: TaskGroup): string {
  if (rule === 'global') return `全局服务 ${service} 在 ${on(machines)}得到任务。`;
  if (rule === 'only node') return `此时只有 ${list(machines)} 符合条件，调度器把 ${list(names)} 分配给它。`;
  const places = list([...new Set(all.map(({ task, machine }) => `${task} 到 ${machine}`))], '，');
  if (spread !== undefined) {
    const shares = spread.shares.map(
      ({ value, tasks }) => `${value ? `${value} ` : '没有该标签的节点'}有 ${tasks} 个任务`,
    );
    return `调度器分配如下：${places}。它按 ${spread.label} 分散 ${service}，现在的分布是：${list(shares, '，')}。`;
  }
  const preference =
    rule === 'fewest failures'
      ? `避开 ${service} 多次失败的节点`
      : `在符合条件的节点中优先选择 ${service} 任务少的`;
  return `调度器${preference}，分配如下：${places}。`;
}

const repeats = ({ nth, names }: TaskGroup) =>
  nth > 1 ? `（至今${names.length > 1 ? '至少' : '共'} ${nth} 次）` : '';

export const stepTexts: StepTexts = {
  sentences: (sentences, others) => sentences.join('') + (others > 0 ? `（另有 ${others} 个事件。）` : ''),
  start: '这是开始时的集群。',
  end: '运行到此结束。如果当时发生了别的事呢？',
  failedEnd: '运行失败，到此结束。',
  violated: (property) => `属性“${property}”被违反。`,
  result: (hasFailed, machine = '') =>
    hasFailed ? `这条命令${machine && `在 ${machine} 上`}失败了。` : '一条命令输出了结果。',
  longNote: '运行输出了这段文字。',

  power: (machines, isBack) => `${list(machines)} ${isBack ? '恢复供电' : '断电'}。`,
  tasksLost: (tasks, machines) =>
    `任务 ${list(tasks)} 随${machines.length > 1 ? '这些机器' : ` ${list(machines)} `}一起丢失。`,
  believed: (machines, isDown) => `管理节点把 ${list(machines)} 标记为${isDown ? '下线' : '就绪'}。`,
  likewise: (machines) => `${list(machines)} 也是如此。`,

  timeout: ({ machine, term, isFirst, isRepeated, reachable, managers }, canWin) =>
    `${machine} 的随机选举超时${isRepeated ? '再次' : isFirst ? '最先' : ''}到期，于是它作为候选者开启任期 ${term}。${canWin ? '' : `它无法当选：算上自己，它只能联系到 ${managers} 个管理节点中的 ${reachable} 个。`}`,
  unconnected: (machines) => `它到 ${list(machines)} 的连接还没有恢复，所以无法向对方请求投票。`,
  higherTerm: (leader, sender, term, isReply) =>
    isReply
      ? `${sender} 用任期 ${term} 回复了 ${leader} 的消息。`
      : `${leader} 收到 ${sender} 在任期 ${term} 的消息。`,
  asks: (machine, term) => `${machine} 在任期 ${term} 投票给自己，并向其他管理节点请求投票。`,
  voted: (voters, candidate, term) =>
    `${list(voters)} 投票给 ${candidate}：在任期 ${term} 还没有投过票，而且候选者的日志不比自己的旧。`,
  wins: (machine, term, votes, managers) =>
    `${machine} 赢得任期 ${term}，因为它得到了多数票：${managers} 个管理节点中的 ${votes} 票。`,
  oldLog: '日志较旧的候选者得不到选票。',
  twoLeaders: (machine, term, rival, rivalTerm) =>
    `现在有两个领导者：${rival} 还不知道任期 ${term}，仍在任期 ${rivalTerm} 担任领导者。只有 ${machine} 拥有多数，所以只有它能提交。`,
  follows: (machines, leader, term) => `${list(machines)} 收到 ${leader} 的消息，在任期 ${term} 跟随它。`,

  appended: ({ command, index, machine }) =>
    `“${command}”成为日志的条目 ${index}，目前只有领导者 ${machine} 有它。`,
  copied: (machines, { index, holders, managers }, isMajority) =>
    `条目 ${index} 复制到了 ${list(machines)}，${managers} 个管理节点中已有 ${holders} 个持有它：${isMajority ? '达到多数，但领导者还不知道' : '未达到多数'}。`,
  committed: ({ index, machine, command, holders, reachable, managers }) =>
    reachable < managers
      ? `${machine} 虽然联系不到 ${managers - reachable} 个管理节点，仍然提交了条目 ${index}“${command}”：${managers} 个中已有 ${holders} 个保存了它，多数就够了。`
      : `${machine} 得知多数节点已保存条目 ${index}，于是提交它：命令到这时才生效。`,

  excluded: (service, reasons) =>
    `调度器为 ${service} 排除了 ${reasons.map((each) => `${list(each.machines)}：${exclusion(each)}`).join('；以及 ')}。`,
  excludedMachines: (service, machines) => `调度器为 ${service} 排除了 ${machines.join('、')}。`,
  exclusion,
  updateStarted: (service, from, to) => `${service} 开始更新${from === to ? '' : `，从 ${from} 到 ${to}`}。`,
  pace: ({ parallelism, delay, order, monitor = defaultUpdateMonitor }) =>
    `它${parallelism > 0 ? `每次替换 ${parallelism} 个任务` : '一次替换所有任务'}，顺序是 ${order}${delay > 0 && parallelism > 0 ? `，每批间隔 ${timeText(delay)}` : ''}。观察期是 ${timeText(monitor)}。`,
  notReached: (tasks, isRollback) => `${isRollback ? '回滚' : '更新'}还没有轮到 ${list(tasks)}。`,
  outage: (service, replicas) =>
    `${service} 中断了：${replicas === undefined ? '没有任务在运行' : `运行中的任务降到 0/${replicas}`}。`,
  misplaced: ({ names, machines }, isOff) =>
    `${list(machines)} 已经${isOff ? '断电' : '失联'}，但还没有被标记为下线，所以 ${list(names)} 无法在那里启动。`,
  duplicates: (tasks, machines) =>
    `${list(tasks)} 现在有两份在运行：${list(machines)} 已被标记为下线，但自己并不知道，仍在运行旧任务。`,
  requestsAnswered: ({ client, target }, number, servers) => {
    const names = servers.map(
      ({ task, machine, requests }) =>
        `${machine} 上的 ${task}${servers.length > 1 ? `（${requests} 个）` : ''}`,
    );
    return `${client} 发往 ${target} 的 ${number} 个请求得到应答${names.length > 0 ? `，应答者是 ${list(names)}` : ''}。`;
  },
  requestsFail: ({ client, target, outcome }, number) =>
    `${client} 发往 ${target} 的 ${number} 个请求失败了：${networkLabels.outcome(outcome)}。`,
  load: ({ client, target }, sent, failures) => {
    const requests = `${client} 发往 ${target} 的 ${sent} 个请求`;
    if (failures.length === 0) return `${requests}全部得到应答。`;
    return `${requests}中，${failures.map(([outcome, number]) => `${number} 个失败（${networkLabels.outcome(outcome)}）`).join('，')}。`;
  },
  tasks: {
    placed: placement,
    checking: (group) =>
      `${tasksText(group)} 正在等待健康检查，镜像是 ${group.image}，通过之前不算运行。${group.sharesSlot ? '旧任务继续运行。' : ''}`,
    started: (group) => {
      const { names, image, replaced, sharesSlot } = group;
      const places = [...new Set(group.all.map(({ task, machine }) => `${task} 在 ${machine}`))];
      if (replaced === undefined && group.nth > 1)
        return `替代任务已启动，镜像是 ${image}：${list(places, '，')}。`;
      if (replaced === undefined) return `${tasksText(group)} 已启动，镜像是 ${image}。`;
      return names.length === 1
        ? `${tasksText(group)} 现在运行 ${image}，${sharesSlot ? `${replaced} 也还在运行` : `取代了 ${replaced}`}。`
        : `${tasksText(group)} 已先后启动 ${image}，${sharesSlot ? `启动时各自的 ${replaced} 还在运行` : `取代了 ${replaced}`}。`;
    },
    unhealthy: (group) => `${tasksText(group)} 连续未通过 ${group.image} 的健康检查，正在被停止。`,
    stopped: (group) =>
      `${tasksText(group)} ${group.sharesSlot ? '的旧任务已停止，替代它的任务正在运行' : `已停止运行 ${group.image}`}。`,
    finished: (group) => `${tasksText(group)} 已完成${repeats(group)}。`,
    failed: (group) =>
      `${tasksText(group)} ${group.isRejected ? '被拒绝了' : '失败了'}${repeats(group)}，镜像是 ${group.image}：“${group.error}”。`,
  },
};
