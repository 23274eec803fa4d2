// What the page's `swarmlab` command prints about the runs that it repeats, in Chinese.

import type { ReplayTexts } from '../en/replay.ts';

export const replay: ReplayTexts = {
  usage: (line) => `此终端中的用法：${line}`,
  noFile: (file) => `${file}：没有这个文件；请点击“打开”，或把它拖到页面上`,
  noFlag: (flag) =>
    `页面不支持 ${flag}。在你的电脑上，\`swarmlab play\` 接受重放命令的所有选项，并在这里打开那次运行。`,
  noScenario: (file) =>
    `场景只能在 Node.js 中运行。在你的电脑上执行 \`swarmlab play ${file}\`，它会运行场景并在这里打开。`,
  noTolerance: `容错搜索不能在页面中运行。可以改用：
  堆栈文件：打开它，然后点击“故障检查”
  脚本：    swarmlab campaign SCRIPT
  单个故障：swarmlab run FILE --faults 'crash worker1'
在你的电脑上，\`swarmlab tolerance FILE\` 会为每个原因给出一条 \`swarmlab run\` 命令，这些命令可以在这里运行。`,
  outcome: (file, hasPassed) => `${file}：${hasPassed ? '通过' : '失败'}`,
  isOnBranch: '这次运行显示在一个新分支上。通过分支菜单可以回到这里。',
};
