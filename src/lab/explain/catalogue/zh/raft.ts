// Chinese messages for elections and quorum.

import { refusalReason } from '../../../observe/catalogue/zh/raft.ts';
import { isIgnored } from '../../../observe/raft/text.ts';
import type { raft as english } from '../en/raft.ts';
import { zh } from './spacing.ts';

const refusals = {
  voted: '它已经投过票',
  'old log': '候选者的日志落后于自己',
  'has leader': '该任期已有领导者',
  lease: '它仍有领导者',
  'later term': '该任期已经过去',
};

export const raft: typeof english = {
  reachesFewManagers: (reached, members) => zh`只能联系到 ${members} 个管理节点中的 ${reached} 个`,
  staleLeader: (host, reason) => zh`${host} 仍以为自己是领导者，但它 ${reason}。`,
  ruleCheckQuorum: () => '领导者连续 10 个 1 秒的时钟周期没有得到超过半数的管理节点的响应，就会卸任。',
  onlyManager: (host) => zh`${host} 是领导者：它是唯一的管理节点。`,
  leaderWithQuorum: (host, followers, members, reason) =>
    zh`${host} 是领导者，得到超过半数的支持（${members} 个管理节点中的 ${followers} 个）：${reason}。`,
  electedAlone: () => '当选时只有它一个管理节点',
  electedByTransfer: (from) => zh`${from} 把领导权交给了它`,
  electedInTerm: (term) => zh`它赢得了任期 ${term} 的选举`,
  electionWonWith: (host, term, votes, members, voters) =>
    zh`${host} 在任期 ${term} 的选举中以 ${votes}/${members} 票获胜：${voters}。`,
  otherTimeout: (host, seconds) => zh`${host} 为 ${seconds} 秒`,
  electionTimeout: (host, seconds, range) => zh`${host} 的随机选举超时为 ${seconds} 秒（范围 ${range} 秒）。`,
  electionTimeouts: (host, seconds, range, others) =>
    zh`${host} 的随机选举超时为 ${seconds} 秒（范围 ${range} 秒）；${others}。`,
  singleManagerElected: (host, term) => zh`${host} 在任期 ${term} 担任领导者：它是唯一的管理节点，立即当选。`,
  ruleSingleManager: () => '成员列表里只有自己的管理节点会立即发起选举。',
  wonByTransfer: (host, term, votes, members, from) =>
    zh`${host} 以 ${votes}/${members} 票赢得任期 ${term}：${from} 把领导权交给了它。`,
  timeoutNow: (from, to) => zh`${from} 让 ${to} 立即发起选举。`,
  ruleTransfer: () => '领导者在不再担任管理节点之前，会先交出领导权。',
  failedElections: (host, repeats, timeouts, term) =>
    zh`${host} 发起选举 ${repeats}，没有成功（超时 ${timeouts} 秒），任期升到 ${term}。`,
  deposedAndElected: (previous, term, higherTerm, winner, wonTerm, votes, members) =>
    zh`${previous} 从任期 ${term} 转到任期 ${higherTerm}；${winner} 以 ${votes}/${members} 票赢得任期 ${wonTerm}。`,
  steppedDownForTerm: (host, term, sender, higherTerm) =>
    zh`${host} 在任期 ${term} 卸任：收到了${sender && ` ${sender} 发来的`}任期 ${higherTerm} 的消息。`,
  ruleHigherTerm: () => '领导者见到更高的任期就会变成跟随者；swarm 的 Raft 没有预投票（pre-vote）。',
  unavailableFor: (elapsed) => zh`${elapsed}内无法执行命令。`,
  unavailableRepeatedly: (longest, outages, total) =>
    zh`${outages} 次无法执行命令，最长 ${longest}，共 ${total}。`,
  timedOutFirst: () => '它的选举超时最先到期',
  timedOutFirstAfter: (previous, event) => zh`${previous} ${event}后，它的选举超时最先到期`,
  lastLeaderContact: (host, leader) => zh`${host} 最后一次收到领导者 ${leader} 的消息。`,
  electionStarts: (host, term) => zh`${host} 等待领导者超时，于是在任期 ${term} 请求投票。`,
  wonByTimeout: (host, term, votes, members) =>
    zh`${host} 以 ${votes}/${members} 票赢得任期 ${term}：它的选举超时最先到期。`,
  ruleElectionTimeout: (shortest, longest) =>
    zh`跟随者在 ${shortest} 到 ${longest} 个 1 秒的时钟周期内收不到领导者的消息，就会请求投票；得票超过半数才能当选。`,
  electionWon: (host, term) => zh`${host} 赢得任期 ${term} 的选举。`,
  electionTimeoutExpires: (host, silent) => zh`${host} 选举超时：已有 ${silent}没有收到领导者的消息。`,
  electionDue: (available, members) =>
    zh`还没有领导者：${members} 个管理节点中有 ${available} 个在线，即将选举。`,
  electionFails: (available, members) =>
    zh`没有领导者：${members} 个管理节点中有 ${available} 个在线，但选举都不成功。`,
  leaderLost: (host, outage, available, members) =>
    zh`原来的领导者 ${host} ${outage}；${members} 个管理节点中剩下的 ${available} 个将选出新的领导者。`,
  quorumLost: (available, members, needed) =>
    zh`没有领导者：${members} 个管理节点中只有 ${available} 个可达；法定人数需要 ${needed} 个。`,
  steppedDownWithoutQuorum: (host, members, needed) =>
    zh`${host} 未通过法定人数检查，于是卸任：它需要 ${members} 个管理节点中的 ${needed} 个。`,
  votesWithoutQuorum: (hosts, _candidates, repeats, term) =>
    zh`${hosts} 请求投票 ${repeats}，没有成功，任期升到 ${term}。`,
  notReconnected: (host, peer) => zh`还没有领导者：${host} 尚未重新连上 ${peer}。`,
  ruleReconnect: () => '与失联管理节点的连接要等到下一次 TCP 重传才会恢复；重传间隔最长 53 秒。',
  ruleQuorum: () => '所有更改和查询都要经过领导者，而领导者需要管理节点达到法定人数。',
  withoutQuorum: () =>
    '没有法定人数时，运行中的容器和它们发布的端口继续工作。自愈、扩缩容和加入节点都无法进行。',
  oldMemberCannotVote: (host) =>
    zh`${host} 已作为新节点重新加入。它的旧条目不会再投票，但仍被计为 Raft 成员。`,
  managersUnreachable: (hosts, causes) => zh`${hosts} 不可达：${causes}。`,
  staleRead: (host) => zh`${host} 用自己的副本回答了列表请求：它仍以为自己是领导者。`,
  operatorExpiresTimeout: (host) => zh`你让 ${host} 的选举超时立即到期。`,
  voteIsSplit: (term, candidates) => zh`任期 ${term} 的选票被 ${candidates} 瓜分：无人当选。`,
  splitTheVote: (candidates, term, votes, needed) =>
    zh`${candidates} 以 ${votes} 瓜分了任期 ${term} 的选票。当选需要 ${needed} 票。`,
  wonAfterSplit: (host, term, votes, members, splitTerm) =>
    zh`任期 ${splitTerm} 的选票被瓜分之后，${host} 以 ${votes}/${members} 票赢得任期 ${term}。`,
  voteRefused: (host, candidate, term, reason) =>
    zh`${host} 在任期 ${term} 没有投票给 ${candidate}：${reason}。`,
  refusalInBrief: (reason) => refusals[reason],
  refusesVote: (host, candidate, term, refusal) =>
    isIgnored(refusal)
      ? zh`${host} 忽略 ${candidate} 在任期 ${term} 的投票请求：${refusalReason(host, refusal)}。`
      : zh`${host} 在任期 ${term} 拒绝投票给 ${candidate}：${refusalReason(host, refusal)}。`,
  ruleUpToDate: () => '管理节点只投票给日志不落后于自己的候选者。先比较最后一个条目的任期，再比较长度。',
  ruleLease: () => '在 10 个 1 秒的时钟周期内收到过领导者消息的管理节点会忽略投票请求。',
  ruleOldTerm: () => '管理节点会忽略更早任期的投票请求。',
  appendsUncommitted: (host, index, term) =>
    zh`${host} 追加条目 ${index}（任期 ${term}），但保存了它的管理节点没有超过半数。`,
  discardsEntry: (host, index, term, leader) =>
    zh`${host} 丢弃条目 ${index}（任期 ${term}）：领导者 ${leader} 的日志在这里不同。`,
  commandDiscarded: (command, host, index) => zh`${command} 丢失了：${host} 丢弃了条目 ${index}。`,
  ruleOverwrite: () => '跟随者会替换与领导者冲突的条目。已提交的条目永远不会冲突。',
  entryNumber: (index) => zh`条目 ${index}`,
  committedUnknown: (entry, host) => zh`${entry} 已提交，但 ${host} 还不知道。`,
  canBeLost: (entry, host) => zh`${entry} 在 ${host} 的日志里，仍可能丢失。`,
  ruleCommit: () => '领导者任期内的条目一旦由超过半数的管理节点保存，领导者就提交它，之后才通知其他节点。',
  commandRejected: (host, error) => zh`${host} 拒绝了一条命令：${error}。`,
  severalLeaders: (hosts) => zh`${hosts} 各自领导一个独立的集群，并且都接受写入。`,
  leadsOwnGroup: (host, followers, members) =>
    zh`${host} 是领导者，它自己的成员列表中 ${members} 个管理节点有 ${followers} 个支持它。`,
  swarmsNeverMerge: () => '这些集群的状态不会合并。要保留其中一个，请让其他机器离开，再加入它。',
  inOtherSwarm: (hosts) => zh`${hosts} 属于另一个集群，它与本集群不共享选票、命令和路由。`,
  stillClaimsToLead: (host) => zh`${host} 也认为自己是领导者，但无法提交任何内容。`,
};
