// The headline in Chinese.

import { whereaboutsText } from '../../../../../lab/observe/catalogue/zh/data.ts';
import { list } from '../../../../../lab/observe/catalogue/zh/format.ts';
import { entryRange, votesText } from '../../../../../lab/observe/catalogue/zh/raft.ts';
import type { OutageView, Shortage } from '../../../../../lab/observe/view-model/view-model.ts';
import type { Headline, Members } from '../../diagram/headline.ts';
import type { headlineTexts as english } from '../en/headline.ts';
import { seconds } from './format.ts';

function membersUp({ managers, machines }: Members): string {
  return `${machines} 个节点在线，其中 ${managers} 个是管理节点。`;
}

function runningCount({ running, wanted }: { readonly running: number; readonly wanted: number }): string {
  return `${wanted} 个任务中有 ${running} 个在运行。`;
}

const outageWords = {
  off: '已断电',
  stopped: '上的 Docker 已停止',
  frozen: '已冻结',
  locked: '已锁定',
  cut: '被网络隔断',
  down: '被标记为已下线',
};

function outagesText(outages: readonly OutageView[]): string {
  return `${outages.map(({ state, machines }) => `${list(machines)} ${outageWords[state]}`).join('，')}。`;
}

/** What is wrong with the nodes; undefined if nothing is. */
function nodeTrouble({ outages, oldNodes }: Members): string | undefined {
  if (outages.length > 0) return outagesText(outages);
  return oldNodes.length === 0 ? undefined : `${list(oldNodes)} 的旧条目仍在节点列表中。`;
}

function reasonOf(shortage: Shortage, running: number): string {
  switch (shortage.why) {
    case 'pending':
      return `没有合适的节点，${shortage.tasks} 个任务在等待。`;
    case 'lost':
      return outagesText(shortage.outages);
    case 'stranded':
      return '任务所在的节点已离开集群。';
    case 'paused':
      return '有容器已暂停。';
    case 'unhealthy':
      return `健康检查“${shortage.command}”失败。`;
    case 'rejected':
      return `任务被拒绝：${shortage.error}。`;
    case 'restarting':
      return '任务已退出，正在被替换。';
    case 'not restarted':
      return '任务已退出，重启策略不允许替换。';
    case 'stopped':
      return '任务已停止。';
    case 'unallocated':
      return '任务在等待网络地址。';
    case 'checking':
      return '任务通过健康检查后才算在运行。';
    case 'starting':
      return running === 0 ? '任务正在启动。' : '其余的正在启动。';
  }
}

/** The sentence about the rest of the swarm, below a headline about data. */
function otherTrouble(rest: Headline): string {
  return rest.what === 'well' ? (nodeTrouble(rest) ?? '') : headlineTexts.headline(rest)[0];
}

export const headlineTexts: typeof english = {
  ofServices: (names, head) => `${list(names)}：${head}`,
  headline: (fact) => {
    switch (fact.what) {
      case 'without data': {
        const { lacks, rest } = fact;
        const owner = lacks.length === 1 ? '' : `${lacks[0].slot}：`;
        return [
          `${list(lacks.map(({ slot }) => slot))} 在运行，却没有原来的数据。`,
          `${owner}${whereaboutsText(lacks[0].data)}。${otherTrouble(rest)}`,
        ];
      }
      case 'data back':
        return [
          `${fact.slot} 已在 ${fact.machine} 上重新使用原来的数据。`,
          nodeTrouble(fact) ?? membersUp(fact),
        ];
      case 'no swarm':
        return ['还没有集群。', `${fact.machines} 台机器在等待 docker swarm init。`];
      case 'no manager':
        return ['没有可用的管理节点。', '正在运行的继续运行，但什么都不能更改。'];
      case 'swarms':
        return [
          `现在有 ${fact.count} 个集群。`,
          `每个集群都有自己的管理节点和服务。${fact.withoutQuorum === 0 ? '' : `其中 ${fact.withoutQuorum} 个失去了法定人数。`}`,
        ];
      case 'no quorum':
        return [
          '集群失去了法定人数。',
          `再恢复 ${fact.needed - fact.reachable} 个管理节点才能选出领导者。${fact.wanted === 0 ? '' : runningCount(fact)}`,
        ];
      case 'asks':
        return [
          `${fact.machine} 请求投票。`,
          fact.silent === undefined
            ? '还没有领导者。'
            : `已有 ${seconds(fact.silent)}没有领导者。正在运行的继续运行。`,
        ];
      case 'split':
        return [`任期 ${fact.term} 的选票被瓜分。`, `${votesText(fact)}。`];
      case 'discarded':
        return [
          `${fact.machine} 丢弃了${entryRange(fact.first, fact.last)}。`,
          fact.commands[0] === undefined ? '已提交的内容没有丢失。' : `“${fact.commands[0]}”永远不会生效。`,
        ];
      case 'no leader':
        return [
          fact.silent === undefined ? '还没有领导者。' : `${seconds(fact.silent)}没有领导者。`,
          '正在运行的继续运行，但什么都不能更改。',
        ];
      case 'elected':
        return [`${fact.machine} 赢得了选举。`, '超过半数的管理节点确认后，它就开始领导。'];
      case 'two leaders':
        return [`${fact.machine} 是新的领导者。`, `${fact.old} 仍以为自己是领导者，但无法提交。`];
      case 'leader lost':
        return [`领导者 ${outagesText([fact.outage])}`, '在其他管理节点选出新的领导者之前，什么都不能更改。'];
      case 'paused':
        return [
          `${fact.service} 的${fact.isRollback ? '回滚' : '更新'}已暂停。`,
          `${runningCount(fact)}${fact.shortage === undefined ? '' : reasonOf(fact.shortage, fact.running)}`,
        ];
      case 'down':
        return [
          `${list(fact.services)} 不可用。`,
          `${fact.services.length === 1 ? reasonOf(fact.shortage, 0) : ''}${runningCount(fact)}`,
        ];
      case 'updating':
        return [
          `${fact.service} 正在${fact.isRollback ? '回滚' : '更新'}。`,
          `${fact.isRollback ? '运行先前版本的有' : '已完成'} ${fact.updated}/${fact.wanted}。${runningCount(fact)}`,
        ];
      case 'given up': {
        const counts = `${fact.wanted} 个任务对应 ${fact.running} 个运行中的容器。`;
        const cause = `${list(fact.machines)} 被网络隔断，仍在运行管理节点已放弃的任务。`;
        return fact.twice.length === 0
          ? [counts, cause]
          : [`${list(fact.twice)} 运行了两份。`, counts + cause];
      }
      case 'missing':
        return [runningCount(fact), reasonOf(fact.shortage, fact.running)];
      case 'well':
        return [`${fact.tasks} 个任务全部运行中。`, nodeTrouble(fact) ?? membersUp(fact)];
      case 'jobs':
        return [
          `${list(fact.jobs)}：已完成 ${fact.completed[0]}/${fact.completed[1]}。`,
          nodeTrouble(fact) ?? membersUp(fact),
        ];
      case 'outside':
        return [
          `集群有 ${fact.members} 个节点。`,
          `${fact.outside} 台机器不在集群中。${nodeTrouble(fact) ?? ''}`,
        ];
      case 'empty':
        return [
          nodeTrouble(fact) ?? '集群已就绪。',
          `${membersUp(fact)}${fact.isIdle ? '目前没有任务。' : '剩余的任务都应停止。'}`,
        ];
    }
  },
};
