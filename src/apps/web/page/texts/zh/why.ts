// Chinese texts of the Why panel.

import { common } from '../../../../../lab/explain/catalogue/zh/common.ts';
import { zh } from '../../../../../lab/explain/catalogue/zh/spacing.ts';
import { moment } from '../../timeline/format-time.ts';
import type { whyTexts as english } from '../en/why.ts';

const refusals = {
  'begun elsewhere': '这个集群不是在本页面创建的，所以它的过去只能查看',
  'branch gone': '其中一个分支已不存在',
};

export const whyTexts: typeof english = {
  nothingChosen: '点击一个任务、一条消息或“经过”中的一行，查看它的起因。',
  underWay: '正在途中',
  asOf: (at) => `${moment(at, 1)} 时`,
  refusal: (reason) => (typeof reason === 'string' ? reason : refusals[reason.id]),
  cannotExplain: '此刻无法解释它。',
  thinking: '正在寻找原因……',
  roots: { command: '你', fault: '故障', image: '镜像', draw: '随机' },
  rule: '规则',
  ruleUnavailable: '无法加载这条规则。',
  faultsInForce: '仍在生效的故障',
  nextFact: '接下来',
  ifOnly: '假设',
  youCan: '你可以',
  whereElse: '为什么不在别的机器上？',
  chosenNode: '选中',
  fits: '符合条件',
  would: {
    qualifies: (changes) => zh`只要${common.allOf(changes)}，就符合条件`,
    'comes first': (changes) => zh`只要${common.allOf(changes)}，就排在最前`,
  },
};
