// Chinese texts of the Story panel.

import type { storyTexts as english } from '../en/story.ts';
import { b, type Sentence, say } from '../sentence.tsx';
import { faultIn } from './format.ts';

const beliefs = { ready: '就绪', down: '已下线', unknown: '未知', disconnected: '已断开' };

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
  election: (machine) => `${machine} 的时钟最先走完。`,
  electionMore:
    '管理节点在 10 到 19 秒内听不到领导者，就会请求其他节点投票。得到半数以上选票的节点成为领导者。',

  happening: (happening): Sentence => {
    switch (happening.what) {
      case 'line':
        return say`${happening.machine} $ ${b(happening.line)}`;
      case 'created':
        return happening.wanted === 0
          ? say`你创建了 ${b(happening.service)}，每台机器一个任务。`
          : say`你创建了 ${b(happening.service)}：需要 ${happening.wanted} 个任务。`;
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
        return say`所有隔断都已修复。`;
      case 'fault':
        return say`${faultIn(happening.text)}。`;
      case 'believed':
        return say`管理节点认为 ${b(happening.machine)} ${beliefs[happening.belief]}。`;
      case 'asks':
        return say`${b(happening.machine)} 在任期 ${happening.term} 请求投票。`;
      case 'leads':
        return say`${b(happening.machine)} 在任期 ${happening.term} 成为领导者。`;
      case 'no-leader':
        return say`没有领导者。`;
    }
  },
};
