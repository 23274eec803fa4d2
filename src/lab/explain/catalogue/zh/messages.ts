// Chinese messages for messages between machines.

import type { messages as english } from '../en/messages.ts';
import { zh } from './spacing.ts';

export const messages: typeof english = {
  messageLost: (sentence) => zh`${sentence}消息丢失了。`,
  senderNotNotified: (sender) => zh`不会有变化：消息丢失了，${sender} 不会得知。`,
  sendsHeartbeat: (from, to) => zh`${from} 向 ${to} 发送领导者心跳。`,
  electionTimerReset: (host) => zh`${host} 重置选举定时器。`,
  ruleLeaderHeartbeat: (interval, shortest, longest) =>
    zh`领导者每${interval === 1 ? '' : ` ${interval} `}秒发送一次心跳。${shortest} 到 ${longest} 秒没有收到心跳的节点会请求投票。`,
  acknowledgesHeartbeat: (from, to) => zh`${from} 确认 ${to} 的心跳。`,
  staysLeader: (host) => zh`只要超过半数的管理节点响应，${host} 就继续担任领导者。`,
  sendsEntries: (from, to) => zh`${from} 把日志中的新条目发给 ${to}。`,
  persistsEntries: (host) => zh`${host} 把条目写入磁盘，然后回复。`,
  acknowledgesEntries: (from, to) => zh`${from} 告诉 ${to} 条目已写入磁盘。`,
  entriesCommit: () => '超过半数的管理节点写入后，它们才被提交。',
  rejectsEntries: (from, to) => zh`${from} 告诉 ${to} 自己的日志缺少前面的条目。`,
  resendsEntries: (host) => zh`${host} 把缺少的部分发给它。`,
  requestsVote: (from, to) => zh`${from} 请求 ${to} 投票。`,
  majorityWins: () => '得到超过半数的选票，它就成为领导者。',
  ruleRequestVote: () => '候选者向每个有投票权的节点请求投票，并说明自己的日志到哪里为止。',
  grantsVote: (from, to) => zh`${from} 把票投给 ${to}。`,
  ruleOneVote: () => '管理节点每个任期投一票，投给第一个日志不落后于自己的节点。',
  deniesVote: (from, to) => zh`${from} 拒绝投票给 ${to}。`,
  needsOtherVotes: (host) => zh`只有超过半数同意，${host} 才能成为领导者。`,
  sendsSnapshot: (from, to) => zh`${from} 把全部状态的快照发给 ${to}。`,
  restoresSnapshot: (host) => zh`${host} 从快照继续：更早的条目不再保留。`,
  sendsAssignments: (from, to) => zh`${from} 告诉 ${to} 它有哪些任务。`,
  appliesAssignments: (host) => zh`${host} 的 agent 启动新增的任务，停止列表里不再有的任务。`,
  sendsReport: (from, to) => zh`${from} 的 agent 向 ${to} 报告。`,
  forwardsReport: (host) => zh`${host} 把它转给领导者；如果自己就是领导者，就写入日志。`,
  sendsMessage: (from, to) => zh`${from} 向 ${to} 发送消息。`,
  nothingVisible: () => '画面上看不到变化。',
};
