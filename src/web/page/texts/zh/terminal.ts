// Chinese texts of the terminal.

import type { terminalTexts as english } from '../en/terminal.ts';

export const terminalTexts: typeof english = {
  typedByClick: '由你的点击输入',

  completes: '补全',
  history: '历史',
  stopsWaiting: '停止等待',
  waitsForTime: '时间已暂停，命令在等待：播放',
  anotherMachine: '另一台机器',
  linesGoTo: '命令输入到',
  pastBranches: '现在输入命令会开始一个分支。',
};
