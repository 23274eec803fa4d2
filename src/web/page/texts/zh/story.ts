// Chinese texts of the Story panel.

import { faultText } from '../../../../explain/catalogue/zh/faults.ts';
import type { storyTexts as english } from '../en/story.ts';
import { b, type Sentence, say } from '../sentence.tsx';
import { list } from './format.ts';

const beliefs = { ready: '就绪', down: '已下线', unknown: '未知', disconnected: '已断开' };

const objects = { network: '网络', secret: '密钥', config: '配置', volume: '卷' };

const updateEnds = {
  completed: '已完成',
  paused: '已暂停',
  rollback_paused: '已回滚，但回滚暂停了',
  rollback_completed: '已回滚',
};

export const storyTexts: typeof english = {
  welcome: '这是一个 Docker Swarm。输入 docker 命令，或点下面任一项。',
  next: '你现在可以',
  happened: '发生了什么',
  earlier: (n) => `更早还有 ${n} 件`,
  election: (machine) => `${machine} 的选举最先超时。`,
  electionMore:
    '管理节点在 10 到 19 秒内听不到领导者，就会请求其他节点投票。得到半数以上选票的节点成为领导者。',
  restoreQuorum: '如何恢复法定人数',
  restoreQuorumMore: '让管理节点恢复运行。如果它们无法恢复，就在剩下的管理节点上强制新建集群。',

  happening: (happening): Sentence => {
    switch (happening.what) {
      case 'line':
        return say`${happening.machine} $ ${b(happening.line)}`;
      case 'created':
        return happening.wanted === 0
          ? say`你创建了 ${b(happening.service)}，每台机器一个任务。`
          : say`你创建了 ${b(happening.service)}，有 ${happening.wanted} 个副本。`;
      case 'removed':
        return say`你移除了 ${b(happening.service)}。`;
      case 'scaled':
        return say`${b(happening.service)} 需要 ${happening.to} 个任务，不再是 ${happening.from} 个。`;
      case 'updated':
        return say`你把 ${b(happening.service)} 更新到 ${happening.image}。`;
      case 'whole':
        return say`${b(happening.service)} 运行中，${happening.running}/${happening.wanted}。`;
      case 'update-ended':
        return say`${b(happening.service)} 的更新${updateEnds[happening.how]}。`;
      case 'task-failed':
        return say`${b(happening.task)} 在 ${happening.machine} 上失败：${happening.error}。`;
      case 'power-lost':
        return say`${b(happening.machine)} 断电。`;
      case 'power-back':
        return say`${b(happening.machine)} 恢复供电。`;
      case 'cut-off':
        return say`${b(happening.machine)} 被网络隔断。`;
      case 'mended':
        return say`网络已恢复。`;
      case 'fault':
        return say`${faultText(happening.fault)}。`;
      case 'believed':
        return say`管理节点认为 ${b(happening.machine)} ${beliefs[happening.belief]}。`;
      case 'asks':
        return say`${b(happening.machine)} 在任期 ${happening.term} 请求投票。`;
      case 'leads':
        return say`${b(happening.machine)} 在任期 ${happening.term} 成为领导者。`;
      case 'no-leader':
        return say`没有领导者。`;
      case 'stack':
        return say`你${happening.change === 'created' ? '部署' : '移除'}了堆栈 ${b(happening.stack)} 的 ${happening.services} 个服务。`;
      case 'reconfigured':
        return say`${b(happening.service)} 的配置已更改。`;
      case 'pending':
        return say`${b(happening.service)} 的任务在等待：没有合适的节点。`;
      case 'tasks-lost':
        return say`${b(list(happening.tasks))} 随 ${happening.machine} 一起丢失。`;
      case 'moved':
        return say`${happening.from} 上的 ${b(list(happening.tasks))} 已由 ${list(happening.to)} 上的新任务替换。`;
      case 'initialized':
        return say`${b(happening.machine)} 创建了新集群。`;
      case 'joined':
        return say`${b(happening.machine)} 加入集群。`;
      case 'left':
        return say`${b(happening.machine)} 离开了它的集群。`;
      case 'node-removed':
        return say`你移除了节点 ${b(happening.machine)}。`;
      case 'availability':
        return say`你把 ${b(happening.machine)} 设为 ${happening.availability}。`;
      case 'role':
        return say`你把 ${b(happening.machine)} 设为${happening.role === 'manager' ? '管理' : '工作'}节点。`;
      case 'labels':
        return happening.labels.length === 0
          ? say`你移除了 ${b(happening.machine)} 的标签。`
          : say`你设置了 ${b(happening.machine)} 的标签：${happening.labels.join('、')}。`;
      case 'object':
        return say`你${happening.action === 'create' ? '创建' : '移除'}了${objects[happening.kind]} ${b(happening.name)}。`;
      case 'quorum-lost':
        return say`集群失去了${b('法定人数')}。`;
      case 'quorum-back':
        return say`${b('法定人数')}已恢复。`;
    }
  },
};
