// Chinese texts of the Story panel.

import { faultText } from '../../../../../lab/explain/catalogue/zh/faults.ts';
import { refusalReason } from '../../../../../lab/observe/catalogue/zh/raft.ts';
import type { ContainerChange } from '../../../../../lab/observe/plain-containers.ts';
import type { storyTexts as english } from '../en/story.ts';
import { b, type Sentence, say } from '../sentence.tsx';
import { list, restoredText } from './format.ts';
import { propertySentence } from './properties.ts';
import { entryRange, votesText } from './raft.ts';

const beliefs = { ready: '就绪', down: '已下线', unknown: '未知', disconnected: '已断开' };

const objects = { network: '网络', secret: '密钥', config: '配置', volume: '卷' };

const updateEnds = {
  completed: ['完成', '更新'] as const,
  paused: ['暂停', '更新：失败的新任务太多'] as const,
  rollback_paused: ['暂停', '回滚：失败的任务太多'] as const,
  rollback_completed: ['完成', '回滚'] as const,
};

function containerSentence(event: ContainerChange): Sentence {
  const container = b(event.container);
  switch (event.change) {
    case 'started':
      return say`容器 ${container} 在 ${event.machine} 上启动。它不属于任何服务，所以集群不管理它。`;
    case 'exited':
      return say`${event.machine} 上的容器 ${container} 退出，退出码 ${event.exitCode}。`;
    case 'removed':
      return say`${event.machine} 上的容器 ${container} 已移除。`;
  }
}

export const storyTexts: typeof english = {
  welcome: '这些是模拟的 Docker 主机。输入 docker 命令，或点下面任一项。',
  next: '你现在可以',
  happened: '发生了什么',
  earlier: (n) => `更早还有 ${n} 件`,
  election: (machine) => `${machine} 的选举超时已到期。`,
  startsElection: (machine) => say`${b(machine)} 发起选举。`,
  becomesLeader: (machine) => say`${b(machine)} 成为领导者。`,
  electionMore:
    '管理节点在 10 到 19 秒内收不到领导者的消息，就会请求其他节点投票。得票超过半数的节点成为领导者。',
  restoreQuorum: '如何恢复法定人数',
  restoreQuorumMore: '让管理节点恢复运行。如果它们无法恢复，就在剩下的管理节点上强制新建集群。',

  timelineEvent: (timelineEvent): Sentence => {
    switch (timelineEvent.what) {
      case 'line':
        return say`${timelineEvent.machine} $ ${b(timelineEvent.line)}`;
      case 'created':
        return timelineEvent.wanted === 0
          ? say`你创建了 ${b(timelineEvent.service)}，每台机器一个任务。`
          : say`你创建了 ${b(timelineEvent.service)}，有 ${timelineEvent.wanted} 个副本。`;
      case 'removed':
        return say`你移除了 ${b(timelineEvent.service)}。`;
      case 'scaled':
        return say`${b(timelineEvent.service)} 需要 ${timelineEvent.to} 个任务，不再是 ${timelineEvent.from} 个。`;
      case 'updated':
        return say`你把 ${b(timelineEvent.service)} 更新到 ${timelineEvent.image}。`;
      case 'whole':
        return say`${b(timelineEvent.service)} 运行中，${timelineEvent.running}/${timelineEvent.wanted}。`;
      case 'rolled-back':
        return timelineEvent.by === 'user'
          ? say`你把 ${b(timelineEvent.service)} 回滚到${restoredText(timelineEvent.restored)}。`
          : say`更新器把 ${b(timelineEvent.service)} 回滚到${restoredText(timelineEvent.restored)}：失败的新任务太多，而失败动作是 rollback。`;
      case 'update-ended': {
        const [verb, what] = updateEnds[timelineEvent.how];
        return say`更新器${verb}了 ${b(timelineEvent.service)} 的${what}。`;
      }
      case 'timed-out':
        return say`你让 ${b(timelineEvent.machine)} 的选举超时立即到期。`;
      case 'refused': {
        const { machine, candidate, term, refusal } = timelineEvent;
        return say`${b(machine)} 在任期 ${term} 没有投票给 ${candidate}：${refusalReason(machine, refusal)}。`;
      }
      case 'split':
        return say`任期 ${timelineEvent.term} 出现${b('选票瓜分')}：${votesText(timelineEvent)}。`;
      case 'discarded': {
        const { machine, first, last, term, leader, commands } = timelineEvent;
        const effect = commands.length === 0 ? '' : `，所以“${commands.join('”、“')}”永远不会生效`;
        return say`${b(machine)} 丢弃${entryRange(first, last)}（任期 ${term}）：领导者 ${leader} 的日志与之不同${effect}。`;
      }
      case 'task-failed':
        return say`${b(timelineEvent.task)} 在 ${timelineEvent.machine} 上失败：${timelineEvent.error}。`;
      case 'power-lost':
        return say`${b(timelineEvent.machine)} 断电。`;
      case 'power-back':
        return say`${b(timelineEvent.machine)} 恢复供电。`;
      case 'daemon-stopped':
        return say`${b(timelineEvent.machine)} 上的 Docker 停止。`;
      case 'daemon-started':
        return say`${b(timelineEvent.machine)} 上的 Docker 重新启动。`;
      case 'container':
        return containerSentence(timelineEvent);
      case 'unknown-image':
        return say`模拟的镜像仓库中任何名称的镜像都存在，${b(timelineEvent.image)} 也不例外。要让它不存在：lab image ${timelineEvent.image} --missing`;
      case 'cut-off':
        return say`${b(timelineEvent.machine)} 被网络隔断。`;
      case 'healed':
        return say`网络已恢复。`;
      case 'fault':
        return say`${faultText(timelineEvent.fault)}。`;
      case 'believed':
        return say`管理节点认为 ${b(timelineEvent.machine)} ${beliefs[timelineEvent.belief]}。`;
      case 'asks':
        return say`${b(timelineEvent.machine)} 在任期 ${timelineEvent.term} 请求投票。`;
      case 'leads':
        return say`${b(timelineEvent.machine)} 在任期 ${timelineEvent.term} 成为领导者。`;
      case 'property':
        return propertySentence(timelineEvent);
      case 'steps-down':
        return say`${b(timelineEvent.machine)} 联系不到多数节点，主动退位。`;
      case 'no-leader':
        return say`没有领导者。`;
      case 'stack':
        return say`你${timelineEvent.change === 'created' ? '部署' : '移除'}了堆栈 ${b(timelineEvent.stack)} 的 ${timelineEvent.services} 个服务。`;
      case 'reconfigured':
        return say`${b(timelineEvent.service)} 的定义已更改。`;
      case 'pending':
        return say`${b(timelineEvent.service)} 的任务在等待：没有合适的节点。`;
      case 'tasks-lost':
        return say`${b(list(timelineEvent.tasks))} 随 ${timelineEvent.machine} 一起丢失。`;
      case 'moved':
        return say`${timelineEvent.from} 上的 ${b(list(timelineEvent.tasks))} 已由 ${list(timelineEvent.to)} 上的新任务替换。`;
      case 'initialized':
        return say`${b(timelineEvent.machine)} 创建了新集群。`;
      case 'joined':
        return say`${b(timelineEvent.machine)} 加入集群。`;
      case 'left':
        return say`${b(timelineEvent.machine)} 离开了它的集群。`;
      case 'node-removed':
        return say`你移除了节点 ${b(timelineEvent.machine)}。`;
      case 'availability':
        return say`你把 ${b(timelineEvent.machine)} 设为 ${timelineEvent.availability}。`;
      case 'role':
        return say`你把 ${b(timelineEvent.machine)} 设为${timelineEvent.role === 'manager' ? '管理' : '工作'}节点。`;
      case 'labels':
        return timelineEvent.labels.length === 0
          ? say`你移除了 ${b(timelineEvent.machine)} 的标签 ${timelineEvent.removed.join('、')}。`
          : say`你设置了 ${b(timelineEvent.machine)} 的标签：${timelineEvent.labels.join('、')}。`;
      case 'object':
        return say`你${timelineEvent.action === 'create' ? '创建' : '移除'}了${objects[timelineEvent.kind]} ${b(timelineEvent.name)}。`;
      case 'quorum-lost':
        return say`集群失去了${b('法定人数')}。`;
      case 'quorum-back':
        return say`${b('法定人数')}已恢复。`;
    }
  },
};
