// The Chinese sentence for each event on the timeline (timeline/swarm-event.ts).

import type { CountedFailure } from '../../../../simulation/cluster/waits.ts';
import { b, type Sentence, say } from '../../../base/sentence.ts';
import type { ContainerChange } from '../../plain-containers.ts';
import type { DiscardedEntries } from '../../raft/entry-summary.ts';
import { isIgnored } from '../../raft/text.ts';
import type { SwarmEvent } from '../../timeline/swarm-event.ts';
import { whereaboutsText } from './data.ts';
import { faultText } from './faults.ts';
import { list, restoredText } from './format.ts';
import { entryRange, refusalReason, votesText } from './raft.ts';

const beliefs = { ready: '就绪', down: '已下线', unknown: '未知', disconnected: '已断开' };

const objects = { network: '网络', secret: '密钥', config: '配置', volume: '卷' };

const updateEnds = {
  completed: ['完成', '更新'] as const,
  paused: ['暂停', '更新'] as const,
  rollback_paused: ['暂停', '回滚'] as const,
  rollback_completed: ['完成', '回滚'] as const,
};

function failureText(failure: CountedFailure | undefined): string {
  if (failure === undefined) return '失败的任务太多';
  const { failedTasks, slots, limit } = failure;
  return `它把 ${slots} 个任务中的 ${failedTasks} 个计为失败，超过了 ${limit.flag} ${limit.value} 允许的上限`;
}

function effectText({ commands }: DiscardedEntries): string {
  return commands.length === 0 ? '' : `，所以“${commands.join('”、“')}”永远不会生效`;
}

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

export function eventSentence(event: SwarmEvent): Sentence {
  switch (event.what) {
    case 'line':
      return say`${event.machine} $ ${b(event.line)}`;
    case 'created':
      return event.wanted === undefined
        ? say`你创建了全局服务 ${b(event.service)}。`
        : say`你创建了 ${b(event.service)}，有 ${event.wanted} 个副本。`;
    case 'removed':
      return say`你移除了 ${b(event.service)}。`;
    case 'scaled':
      return say`${b(event.service)} 需要 ${event.to} 个任务，不再是 ${event.from} 个。`;
    case 'updated':
      return say`你把 ${b(event.service)} 更新到 ${event.image}。`;
    case 'whole':
      return say`${b(event.service)} 运行中，${event.running}/${event.wanted}。`;
    case 'rolled-back':
      return event.by === 'user'
        ? say`你把 ${b(event.service)} 回滚到${restoredText(event.restored)}。`
        : say`更新器把 ${b(event.service)} 回滚到${restoredText(event.restored)}：${failureText(event.failure)}，而失败动作是 rollback。`;
    case 'update-ended': {
      const [verb, what] = updateEnds[event.how];
      return say`更新器${verb}了 ${b(event.service)} 的${what}${event.how === 'paused' || event.how === 'rollback_paused' ? `：${failureText(event.failure)}` : ''}。`;
    }
    case 'timed-out':
      return say`你让 ${b(event.machine)} 的选举超时立即到期。`;
    case 'refused': {
      const { machine, candidate, term, refusal } = event;
      const action = isIgnored(refusal)
        ? `忽略 ${candidate} 在任期 ${term} 的投票请求`
        : `在任期 ${term} 拒绝投票给 ${candidate}`;
      return say`${b(machine)} ${action}：${refusalReason(machine, refusal)}。`;
    }
    case 'split':
      return say`任期 ${event.term} 出现${b('选票瓜分')}：${votesText(event)}。`;
    case 'discarded': {
      const { machine, first, last, term, leader } = event;
      return say`${b(machine)} 丢弃${entryRange(first, last)}（任期 ${term}）：领导者 ${leader} 的日志与之不同${effectText(event)}。`;
    }
    case 'task-failed':
      return say`${b(event.task)} 在 ${event.machine} 上失败：${event.error}。`;
    case 'power-lost':
      return say`${b(event.machine)} 断电。`;
    case 'power-back':
      return say`${b(event.machine)} 恢复供电。`;
    case 'daemon-stopped':
      return say`${b(event.machine)} 上的 Docker 停止。`;
    case 'daemon-started':
      return say`${b(event.machine)} 上的 Docker 重新启动。`;
    case 'container':
      return containerSentence(event);
    case 'unknown-image':
      return say`模拟的镜像仓库中任何名称的镜像都存在，${b(event.image)} 也不例外。要让它不存在：lab image ${event.image} --missing`;
    case 'cut-off':
      return say`${b(event.machine)} 被网络隔断。`;
    case 'healed':
      return say`网络已恢复。`;
    case 'fault':
      return say`${faultText(event.fault)}。`;
    case 'believed':
      return say`管理节点认为 ${b(event.machine)} ${beliefs[event.belief]}。`;
    case 'asks':
      if (event.isPreVote) return say`${b(event.machine)} 为任期 ${event.term} 发起预投票，自己的任期不变。`;
      return say`${b(event.machine)} 在任期 ${event.term} 请求投票。`;
    case 'leads':
      return say`${b(event.machine)} 在任期 ${event.term} 成为领导者。${event.votes ? `它得到 ${event.votes.of} 票中的 ${event.votes.voters.length} 票：${event.votes.voters.join('、')}。` : ''}`;
    case 'steps-down':
      return say`${b(event.machine)} ${event.higherTerm ? `得知更高的任期 ${event.higherTerm}，因此卸任` : '联系不到多数节点，主动退位'}。`;
    case 'no-leader':
      return say`没有领导者。`;
    case 'stack':
      return say`你${event.change === 'created' ? '部署' : '移除'}了堆栈 ${b(event.stack)} 的 ${event.services} 个服务。`;
    case 'reconfigured':
      return say`${b(event.service)} 的定义已更改。`;
    case 'pending':
      return say`${b(event.service)} 的任务在等待：没有合适的节点。`;
    case 'tasks-lost':
      return say`${b(list(event.tasks))} 随 ${event.machine} 一起丢失。`;
    case 'moved':
      return say`${event.from} 上的 ${b(list(event.tasks))} 已由 ${list(event.to)} 上的新任务替换。`;
    case 'without-data':
      return say`${b(event.slot)} 在 ${event.machine} 上运行，却没有它原来的数据：${whereaboutsText(event.data)}。`;
    case 'data-back':
      return say`${b(event.slot)} 已在 ${event.machine} 上重新使用它原来的数据。`;
    case 'initialized':
      return say`${b(event.machine)} 创建了新集群。`;
    case 'forced': {
      const { machine, discarded } = event;
      const dropped =
        discarded &&
        `它丢弃了未提交的${entryRange(discarded.first, discarded.last)}${effectText(discarded)}。`;
      return say`${b(machine)} 成为唯一的管理节点，并保留集群的状态。${dropped ?? ''}`;
    }
    case 'joined':
      return say`${b(event.machine)} 加入集群。`;
    case 'left':
      return say`${b(event.machine)} 离开了它的集群。`;
    case 'node-removed':
      return say`你移除了节点 ${b(event.machine)}。`;
    case 'availability':
      return say`你把 ${b(event.machine)} 设为 ${event.availability}。`;
    case 'role':
      return say`你把 ${b(event.machine)} 设为${event.role === 'manager' ? '管理' : '工作'}节点。`;
    case 'labels':
      return event.labels.length === 0
        ? say`你移除了 ${b(event.machine)} 的标签 ${event.removed.join('、')}。`
        : say`你设置了 ${b(event.machine)} 的标签：${event.labels.join('、')}。`;
    case 'object':
      return say`你${event.action === 'create' ? '创建' : '移除'}了${objects[event.kind]} ${b(event.name)}。`;
    case 'quorum-lost':
      return say`集群失去了${b('法定人数')}。`;
    case 'quorum-back':
      return event.hasLeader
        ? say`${b('法定人数')}已恢复。`
        : say`可用的管理节点又达到了${b('法定人数')}，但还没有选出领导者。`;
  }
}
