// Chinese texts about properties.

import { b, type Sentence, say } from '../../../../../lab/base/sentence.ts';
import type { PropertyEvent } from '../../../property-view.ts';
import { moment } from '../../timeline/format-time.ts';
import type { propertyTexts as english } from '../en/properties.ts';
import { seconds } from './format.ts';

const causes: Readonly<Record<NonNullable<PropertyEvent['causeKind']>, string>> = {
  'data lost': '数据丢失了。',
  'two writers': '两个服务器使用同一个数据目录。',
  'no quorum': '管理节点失去了法定人数。',
  election: '管理节点正在选举领导者。',
  'no node': '有任务在等待可用的机器。',
  'not restarted': '有任务没有被重启。',
  'task error': '有任务失败了。',
  'too slow': '中断时间超过了上限。',
  interrupted: '它不允许任何中断。',
};

const states = {
  'not met yet': '尚未成立',
  'awaits end': '运行“lab verdicts”后才检查',
  holds: '目前成立',
  held: '成立',
};

function reason({ causeKind, wasNeverTrue }: PropertyEvent): string {
  if (wasNeverTrue) return '它从未成立过。';
  return causeKind === undefined ? '它的条件没有得到满足。' : causes[causeKind];
}

export function propertySentence(event: PropertyEvent): Sentence {
  return event.verdict === 'violated'
    ? say`属性 ${b(event.property)} 被违反：${reason(event)}`
    : say`属性 ${b(event.property)} 未经检验：无法判断它的条件。`;
}

export const propertyTexts: typeof english = {
  properties: '属性',
  allProperties: (count) => `全部 ${count} 条`,
  propertyState: (state) => {
    if (state.is === 'in outage') return `已中断 ${seconds(state.lasts)}，上限 ${seconds(state.within)}`;
    if (state.is !== 'failed') return states[state.is];
    return state.failure.verdict === 'violated' ? `在 ${moment(state.failure.at)} 被违反` : '未经检验';
  },
  violationHeadline: (event, trouble) => [
    `属性“${event.property}”被违反。`,
    (trouble?.join('') ?? '') + reason(event),
  ],
  violatedLabel: (property) => `违反：${property}`,
  outageOf: (property, time) => `${property}：中断 ${seconds(time)}`,
  showCauses: '查看原因',
  scenarioNote: '场景只能在 Node.js 中运行。要在这里观看，请在你的电脑上执行：',
};
