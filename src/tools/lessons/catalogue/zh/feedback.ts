// Chinese texts that tell a learner how a step is going.

import type { Damage } from '../../safeguard.ts';
import type { feedback as english } from '../en/feedback.ts';
import { text } from '../sentence.ts';
import { observed } from './observed.ts';

export const feedback: typeof english = {
  notRun: '这条命令还没有运行。',
  noOutput: '没有输出。',
  untrue: '这一点还不成立。',
  counted: (found) => `这一点不成立：实际数量是 ${found}。`,
  laterStepsWork: '后面的步骤能从你留下的状态继续。',
  laterStepFails: (step) => `这一步的目标已经达到，但在你的集群的副本中，第 ${step} 步随后无法完成。`,
  commandsSucceed: '建议的命令执行成功。',
  noFile: '没有这个文件。',
  relapse: '此刻成立，但不能持续。',
  restart: '此刻成立，但如果容器被杀掉，就无法恢复。',
  broken: '在这一步中，这一点曾经不成立。',
  unharmed: '所有服务照常运行，应用和数据都不变。',
  startAgain: '这无法撤销，请重新开始。',
  damage: damageText,
  noManager: '没有管理节点在运行。',
  inOtherSwarm: (machine) => `${machine} 现在属于另一个集群。`,
  noSuchName: (kind, name, closest) =>
    `没有名为 ${name} 的${kind === 'service' ? '服务' : '机器'}${closest === undefined ? '' : `，只有名称相近的 ${closest}`}。`,
  observed,

  otherTiming: text`你的命令运行的时机或顺序不同。`,
  alsoRan: (command) => text`你还运行了 ${command}。`,
  ranWithout: (name, missing) => text`你运行 ${name} 时少了 ${missing}。`,
  ranWith: (name, added) => text`你运行 ${name} 时多了 ${added}。`,
  ranInstead: (name, added, missing) => text`你运行 ${name} 时用了 ${added}，而题目是 ${missing}。`,

  askTheSimulator: '问问模拟器：',
  explanationLocked: '在练习中，查看最后一条提示之后才能使用；请先用 docker 命令排查，或依次查看提示',
};

function damageText(damage: Damage): string {
  switch (damage.kind) {
    case 'swarm replaced':
      return '整个集群被替换了。';
    case 'image redefined':
      return `${damage.image} 被 lab image 改动过。这只改变了模拟，并不能修好真实的镜像。`;
    case 'stopped':
      return `服务 ${damage.service} 不再运行了。`;
    case 'application replaced':
      return `服务 ${damage.service} 现在运行的是另一个应用。`;
    case 'workers given up':
      return `这些工作节点不再接受任务：${damage.workers.join('、')}。`;
    case 'data lost':
      return `${damage.volume} 中的数据被删除了。`;
  }
}
