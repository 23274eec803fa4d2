// Chinese texts of the Why panel.

import { moment } from '../../timeline/format-time.ts';
import type { whyTexts as english } from '../en/why.ts';
import { told } from '../reasons.zh.ts';

function changesIn(text: string): string {
  const words = told('changes', text) ?? text;
  return /^[\w-]/.test(words) ? ` ${words}` : words;
}

export const whyTexts: typeof english = {
  nothingChosen: '点任务、消息或经过中的一行，就能看到它为什么是这样。',
  underWay: '正在途中',
  asOf: (at) => `${moment(at, 1)} 时`,
  told,
  thinking: '正在寻找原因……',
  roots: { command: '你', fault: '故障', timer: '定时器', draw: '偶然' },
  rule: '规则',
  nextFact: '接下来',
  ifOnly: '如果',
  youCan: '你可以',
  whereElse: '为什么不在别的机器上？',
  chosenNode: '选中',
  fits: '合适',
  would: {
    qualifies: (changes) => `如果${changesIn(changes)}，就合适`,
    'comes first': (changes) => `如果${changesIn(changes)}，就排在最前`,
  },
};
