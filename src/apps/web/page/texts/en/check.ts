// English labels of the stack check. Its findings and caveats come from the report.

import type { CellState } from '../../../../../tools/stack-check/grid/grid-cell.ts';
import type { TrialGroup } from '../../../../../tools/stack-check/result.ts';

const groups: Readonly<Record<TrialGroup, string>> = {
  deploy: 'deploy',
  'new image': 'new image',
  'bad image': 'bad image',
  'machine drained': 'machine drained',
  'machine lost': 'machine lost',
  'leader lost during an update': 'leader lost',
  'engine restart': 'engine restart',
  'power cut': 'power cut',
  rebooted: 'after reboots',
  'asked for': 'your failures',
};

const states: Readonly<Record<Exclude<CellState, 'down for a time'>, string>> = {
  'data is lost': 'data is lost',
  'stays down': 'stays down',
  'waits for its machine': 'waits for its machine',
  violated: 'finding',
  'update is paused': 'update is paused',
  up: 'ok',
  unknown: 'route unknown',
  'not tested': 'not tested',
  'not applicable': 'n/a',
};

export const checkTexts = {
  title: 'Check against failures',
  allFiles: 'Check all files together',
  openFolder: 'Check a folder',
  back: 'Failure grid',
  testing: 'Trying failures in a separate swarm. Nothing leaves your browser.',
  searching: 'Searching for fixes …',
  cancelled: 'Cancelled. The trials are incomplete, so there is no verdict.',
  cancelledSearch: 'The search for fixes was cancelled.',
  failed: 'The check did not finish.',
  notLoaded: 'The check could not be loaded. Check your connection and try again.',
  outdated: 'This is the result for an earlier version of the files.',
  again: 'Check again',
  byMachine: 'Addresses and services',
  byGroup: 'The worst of each kind of failure',
  legend:
    'Click a cell to watch it. ✕ is a finding: a warning rests on a guess, an error does not. ! is no finding, but not well either. A time is the total of the outages. “Back in” runs from the first failed request to the last, and some in between may succeed.',
  sideways: 'The tables scroll sideways.',
  groups,
  states,
  severities: { error: 'error', warning: 'warning', accepted: 'accepted' },
  lost: (machine: string) => `${machine} lost`,
  downFor: (seconds: number) => `${seconds} s`,
  backIn: (seconds: number) => `back in ${seconds} s`,
  redCells: (count: number) => (count === 1 ? '1 cell' : `${count} cells`),
  noReplay: 'This finding follows from the file. No run shows it.',
  pending: 'not run yet',
  swarm: '(swarm)',
  playCell: (row: string, failure: string) => `Watch ${row}: ${failure}`,
  findings: 'Findings',
  details: 'Cause and fix',
  play: 'Watch it',
  apply: 'Apply the fix',
  applyAll: 'Apply all fixes',
  applied: 'Applied fixes',
  undo: 'Undo',
  commands: 'On a real swarm, also run this on a manager:',
  download: 'Download',
  toEditor: 'Open in the editor',
};
