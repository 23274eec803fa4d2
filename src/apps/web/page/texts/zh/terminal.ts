// Chinese texts of the terminal.

import type { terminalTexts as english } from '../en/terminal.ts';

export const terminalTexts: typeof english = {
  terminals: '各机器的终端',
  typedForYou: '自动输入',
  typedByClick: '由你的点击输入',
  listsCommands: '示例',
  completes: '补全',
  history: '历史',
  stopsWaiting: '中断',
  waitsForTime: '命令在等待，点此继续播放',
  anotherMachine: '另一台机器',
  linesGoTo: '命令输入到',
  pastBranches: '你正在查看过去。做出变更会开始一个分支。',
  outages: { off: '已断电', stopped: 'Docker 已停止', frozen: '已冻结' },
  switchTo: (machine) => `切换到 ${machine}`,
  useInstead: (machine) => `这里的 Docker 守护进程无法响应，请使用 ${machine}。`,
  startsDocker: '启动它：systemctl start docker',
  terminalHeight: '终端高度',
  maximiseTerminal: '最大化终端',
  restoreTerminal: '还原终端',
};
