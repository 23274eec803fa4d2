// English texts of the terminal.

export const terminalTexts = {
  // Deeds: each types its line.
  typedByClick: 'typed by your click',

  // The terminal.
  completes: 'completes',
  history: 'history',
  stopsWaiting: 'stops waiting',
  waitsForTime: 'The command waits, for time is paused: play',
  anotherMachine: 'another machine',
  linesGoTo: 'lines go to',
  pastBranches: 'A line typed now begins a branch.',
};
