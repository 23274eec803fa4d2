// English texts of the terminal.

export const terminalTexts = {
  terminals: 'Terminals',
  typedForYou: 'typed for you',
  typedByClick: 'typed by your click',
  listsCommands: 'examples',
  completes: 'complete',
  history: 'history',
  stopsWaiting: 'interrupt',
  waitsForTime: 'The command is waiting. Resume time',
  anotherMachine: 'another machine',
  linesGoTo: 'Commands go to',
  pastBranches: 'You are in the past. A change starts a branch.',
  outages: { off: 'powered off', stopped: 'Docker is stopped', frozen: 'frozen' },
  switchTo: (machine: string) => `Switch to ${machine}`,
  useInstead: (machine: string) => `The daemon here cannot answer. Use ${machine}.`,
  startsDocker: 'To start it: systemctl start docker',
  terminalHeight: 'Terminal height',
  maximiseTerminal: 'Maximise the terminal',
  restoreTerminal: 'Restore the terminal',
};
