// Chinese messages for messages between machines.

import type { messages as english } from '../en/messages.ts';
import { zh } from './spacing.ts';

export const messages: typeof english = {
  sendsHeartbeat: (from, to) => zh`${from} 向 ${to} 发送领导者心跳。`,
  ruleLeaderHeartbeat: (interval, shortest, longest) =>
    zh`领导者每${interval === 1 ? '' : ` ${interval} `}秒发送一次心跳。${shortest} 到 ${longest} 秒没有收到心跳的节点会请求投票。`,
  acknowledgesHeartbeat: (from, to) => zh`${from} 确认 ${to} 的心跳。`,
  sendsEntries: (from, to) => zh`${from} 向 ${to} 发送日志的更新。`,
  acknowledgesEntries: (from, to) => zh`${from} 告诉 ${to}，它已接受日志的更新。`,
  rejectsEntries: (from, to) => zh`${from} 告诉 ${to} 自己的日志缺少前面的条目。`,
  requestsVote: (from, to) => zh`${from} 请求 ${to} 投票。`,
  ruleRequestVote: () => '候选者向每个有投票权的节点请求投票，并说明自己的日志到哪里为止。',
  grantsVote: (from, to) => zh`${from} 把票投给 ${to}。`,
  ruleOneVote: () => '管理节点每个任期投一票，投给第一个日志不落后于自己的节点。',
  deniesVote: (from, to) => zh`${from} 拒绝投票给 ${to}。`,
  sendsSnapshot: (from, to) => zh`${from} 把全部状态的快照发给 ${to}。`,
  sendsAssignments: (from, to) => zh`${from} 告诉 ${to} 它有哪些任务。`,
  sendsReport: (from, to) => zh`${from} 的 agent 向 ${to} 报告。`,
  sendsMessage: (from, to) => zh`${from} 向 ${to} 发送消息。`,
};
