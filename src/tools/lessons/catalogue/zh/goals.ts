// Chinese sentences for the conditions of a goal.

import type { Comparison } from '../../../../lab/properties/conditions/comparison.ts';
import { allRequests, type Condition } from '../../../../lab/properties/conditions/condition.ts';
import type { goals as english } from '../en/goals.ts';
import { type Sentence, text } from '../sentence.ts';

const comparisons: Readonly<Record<Comparison, Sentence>> = {
  '=': [],
  '>=': text`至少`,
  '<=': text`至多`,
  '>': text`多于`,
  '<': text`少于`,
};

function conditionSentence(condition: Condition): Sentence {
  switch (condition.kind) {
    case 'running': {
      const { service, count, comparison } = condition;
      return text`${service} 有${comparisons[comparison]} ${count} 个容器在运行。`;
    }
    case 'tasks': {
      const { service, count, node } = condition;
      return text`${service} ${node ? text`在 ${node} 上` : []}有 ${count} 个任务在运行。`;
    }
    case 'responds':
      return text`${condition.service} 能响应请求。`;
    case 'success': {
      const percent = (condition.share * 100) / allRequests;
      return text`${condition.service} 能响应${comparisons[condition.comparison]} ${percent}% 的请求。`;
    }
    case 'keeps its data':
      return text`${condition.service} 的数据没有丢失。`;
    case 'has quorum':
      return text`领导者能联系上超过半数的管理节点。`;
    case 'converged': {
      const { service } = condition;
      return text`${service ? text`${service} 的` : []}所有任务都在运行，也没有进行中的更新。`;
    }
    case 'all converged':
      return text`所有任务都在运行，并且有领导者。`;
    case 'all settled':
      return text`集群已经稳定，不再有变化。`;
    case 'leader':
      return condition.node ? text`${condition.node} 是领导者。` : text`集群有领导者。`;
    case 'managers':
      return text`有 ${condition.count} 个管理节点在运行。`;
    case 'node':
      return text`${condition.node} 是集群的节点，状态为 ${condition.state}。`;
    case 'update': {
      const { service, state } = condition;
      return text`${service} 的更新${state === 'ended' ? text`已经结束` : text`状态为 ${state}`}。`;
    }
    case 'failed':
      return text`${condition.service} 有任务失败过。`;
    case 'image':
      return text`${condition.service} 正在运行的任务都使用镜像 ${condition.image}。`;
  }
}

export const goals: typeof english = {
  condition: conditionSentence,
  noLonger: (condition) => text`以下情况不再成立：${condition}`,
  printsLine: (command, pattern, isWanted) =>
    text`${command} 的输出中${isWanted ? text`有` : text`没有`}匹配 ${pattern} 的行。`,
  hasLine: (file, pattern, isWanted) =>
    text`${file} 中${isWanted ? text`有` : text`没有`}匹配 ${pattern} 的行。`,
  printsValue: (command, comparison, value) => text`${command} 的输出${comparisons[comparison]}为 ${value}。`,
  fileExists: (file) => text`文件 ${file} 存在。`,
  succeeds: (command) => text`${command} 执行成功。`,
  fails: (command) => text`${command} 执行失败。`,
};
