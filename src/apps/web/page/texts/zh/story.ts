// Chinese texts of the Story panel.

import { b, type Sentence, say } from '../../../../../lab/base/sentence.ts';
import { eventSentence } from '../../../../../lab/observe/catalogue/zh/timeline.ts';
import type { storyTexts as english } from '../en/story.ts';
import { propertySentence } from './properties.ts';

export const storyTexts: typeof english = {
  welcome: '这些是模拟的 Docker 主机。输入 docker 命令，或点下面任一项。',
  next: '你现在可以',
  happened: '发生了什么',
  earlier: (n) => `更早还有 ${n} 件`,
  election: (machine) => `${machine} 的选举超时已到期。`,
  startsElection: (machine) => say`${b(machine)} 发起选举。`,
  becomesLeader: (machine) => say`${b(machine)} 成为领导者。`,
  electionMore:
    '管理节点在选举超时（默认 10 到 19 秒）内收不到领导者的消息，就会请求其他节点投票。得票超过半数的节点成为领导者。',
  restoreQuorum: '如何恢复法定人数',
  restoreQuorumMore: '让管理节点恢复运行。如果它们无法恢复，就在剩下的管理节点上强制新建集群。',

  timelineEvent: (event): Sentence =>
    event.what === 'property' ? propertySentence(event) : eventSentence(event),
};
