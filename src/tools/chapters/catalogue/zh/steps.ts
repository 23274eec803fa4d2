// The sentences of steps in Chinese.

import { list } from '../../../../lab/observe/catalogue/zh/format.ts';
import type { Exclusion } from '../../steps/step.ts';
import type { StepTexts, TaskGroup } from '../en/steps.ts';

const exclusions: Readonly<Record<Exclusion['reason'], (constraints: readonly string[]) => string>> = {
  ready: () => '未被标记为就绪',
  down: () => '已被标记为下线',
  drain: () => '已设为 drain',
  pause: () => '已设为 pause',
  resources: () => '剩余资源不足',
  plugins: () => '缺少插件',
  constraints: (constraints) => `不满足约束 ${constraints.join(' 或 ')}`,
  platform: () => '平台不符',
  'host ports': () => '主机端口已被占用',
  'max replicas': () => '已达到每个节点的副本上限',
  volumes: () => '集群卷不可用',
};

const rules = {
  spread: () => '按照放置偏好',
  'fewest failures': (service: string) => `避开 ${service} 多次失败的节点`,
  'fewest tasks': (service: string) => `在符合条件的节点中优先选择 ${service} 任务少的`,
};

/** A long list ends in a count, which needs its noun. */
const on = (machines: readonly string[]) => `${list(machines)}${machines.length > 4 ? '节点' : ' '}上`;

function tasksText({ names, machines, rule }: TaskGroup): string {
  const hasPlace = rule === 'global' || machines.length === 1;
  return (hasPlace ? `${on(machines)}的 ` : '') + list(names);
}

export const stepTexts: StepTexts = {
  sentences: (sentences, others) => sentences.join('') + (others > 0 ? `（另有 ${others} 个事件。）` : ''),
  start: '这是开始时的集群。',
  end: '运行到此结束。如果当时发生了别的事呢？',
  violated: (property) => `性质“${property}”被违反。`,
  result: (hasFailed) => (hasFailed ? '这条命令失败了。' : '一条命令输出了结果。'),
  longNote: '运行输出了这段文字。',

  timeout: (machine, term, isFirst) =>
    `${machine} 的随机选举超时${isFirst ? '最先' : ''}到期，于是它作为候选人开启任期 ${term}。`,
  asks: (machine, term) => `${machine} 在任期 ${term} 投票给自己，并向其他管理节点请求投票。`,
  timeouts: (machine, times, term) =>
    `${machine} 的选举超时在第一次之后又到期了 ${times} 次，它现在是任期 ${term} 的候选人。`,
  voted: (voters, candidate, term) =>
    `${list(voters)} 投票给 ${candidate}：在任期 ${term} 还没有投过票，而且候选人的日志足够新。`,
  wins: (machine, term, votes, managers) =>
    `${machine} 赢得任期 ${term}，因为它得到了多数票：${managers} 个管理节点中的 ${votes} 票。`,
  follows: (machines, leader, term) => `${list(machines)} 收到 ${leader} 的消息，在任期 ${term} 跟随它。`,

  appended: ({ command, index, machine }) =>
    `“${command}”成为日志的条目 ${index}，目前只有领导者 ${machine} 有它。`,
  copied: (machines, { index, holders, managers }, isMajority) =>
    `条目 ${index} 复制到了 ${list(machines)}，${managers} 个管理节点中已有 ${holders} 个持有它：${isMajority ? '达到多数，但领导者还不知道' : '未达到多数'}。`,
  committed: ({ index, machine }) =>
    `${machine} 得知多数节点已保存条目 ${index}，于是提交它：命令到这时才生效。`,

  excluded: (service, reasons, constraints) =>
    `调度器为 ${service} 排除了 ${reasons.map(({ reason, machines }) => `${list(machines)}：${exclusions[reason](constraints)}`).join('；以及 ')}。`,
  updateStarted: (service, from, to) => `${service} 开始更新${from === to ? '' : `，从 ${from} 到 ${to}`}。`,
  tasks: {
    placed: ({ all, service, machines, rule }) =>
      rule === 'global'
        ? `全局服务 ${service} 在 ${on(machines)}得到任务。`
        : `调度器${rules[rule](service)}，分配如下：${list(
            [...new Set(all.map(({ task, machine }) => `${task} 到 ${machine}`))],
            '，',
          )}。`,
    started: (group) =>
      group.replaced === undefined
        ? `${tasksText(group)} ${group.times > 1 ? `至今已启动 ${group.times} 次` : '已启动'}，镜像是 ${group.image}。`
        : `${tasksText(group)} ${group.names.length === 1 ? '现在运行' : '已先后启动'} ${group.image}，${group.sharesSlot ? `${group.replaced} 也还在运行` : `取代了 ${group.replaced}`}。`,
    stopped: (group) =>
      `${tasksText(group)} ${group.sharesSlot ? '的旧任务已停止，替代它的任务正在运行' : `已停止运行 ${group.image}`}。`,
    finished: (group) =>
      `${tasksText(group)} ${group.times > 1 ? `至今已完成 ${group.times} 次` : '已完成'}。`,
    failed: (group) => {
      const ended = group.isRejected ? '被拒绝了' : '失败了';
      return `${tasksText(group)} ${group.times > 1 ? `至今已${ended} ${group.times} 次` : ended}，镜像是 ${group.image}：“${group.error}”。`;
    },
  },
};
