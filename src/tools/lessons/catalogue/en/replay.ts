// What the page's `swarmlab` command prints about the runs that it repeats.

export const replay = {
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

export type ReplayTexts = typeof replay;
