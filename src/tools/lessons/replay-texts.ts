// What the page's `swarmlab` command prints about the runs that it repeats.

const en = {
  usage: (line: string) => `usage in this shell: ${line}`,
  noFile: (file: string) => `${file}: there is no such file; press Open, or drop it on the page`,
  noFlag: (flag: string) =>
    `the page does not take ${flag}. On your computer, \`swarmlab play\` takes all flags of a replay and opens the run here.`,
  noScenario: (file: string) =>
    `a scenario runs only in Node.js. On your computer, \`swarmlab play ${file}\` runs it and opens the run here.`,
  noTolerance: `a tolerance search does not run in the page. Instead:
  for a stack file: open it, and press "Check against failures"
  for a script:     swarmlab campaign SCRIPT
  for one failure:  swarmlab run FILE --faults 'crash worker1'
On your computer, \`swarmlab tolerance FILE\` prints a \`swarmlab run\` command for each cause. Those work here.`,
  outcome: (file: string, hasPassed: boolean) => `${file}: ${hasPassed ? 'passed' : 'failed'}`,
  isOnBranch: 'The run is shown on a new branch. The branch menu leads back here.',
};

const zh: typeof en = {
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

export type ReplayTexts = typeof en;

export const replayTexts = { en, zh };
