// English labels of the stack check. Its findings and caveats come from the report.

import { list } from '../../../../../lab/observe/catalogue/en/format.ts';
import type { CellState } from '../../../../../tools/stack-check/grid/grid-cell.ts';
import type { TrialGroup } from '../../../../../tools/stack-check/result.ts';
import type { DataState } from '../../../replay-subjects.ts';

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
  unknown: 'unknown',
  'not tested': 'not tested',
  'not applicable': 'n/a',
};

function dataCaption(service: string, { is, holders, empty }: DataState): string {
  const [old, fresh] = [list(holders), list(empty)];
  return {
    'in container': `${service} keeps its data in its container, without a volume.`,
    kept: `${service} has its data on ${old}.`,
    'out of reach': `${service} does not run, and its data is on ${old}.`,
    'left behind': `${service} has started empty on ${fresh}, and its data stays behind on ${old}.`,
    'in old volume': `${service} has started with a new, empty volume, and its data stays in the old one.`,
    gone: `The data of ${service} is gone with its container, and the next one starts empty.`,
  }[is];
}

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
  clickToWatch: 'Click a cell to watch it.',
  legend: {
    error: {
      name: 'error',
      meaning: 'An outage or a loss that you can avoid, however short it is. See its finding.',
    },
    warning: {
      name: 'warning',
      meaning: 'An outage or a loss that you can avoid, if what was assumed is right.',
    },
    down: {
      name: 'no finding',
      meaning: 'It lasts until a machine is back or you act, or you have accepted it.',
    },
    expected: {
      name: 'expected',
      meaning: 'Swarm needs this time to recover, or the file asks for it, as with one replica.',
    },
    untested: { name: 'not known', meaning: 'The check cannot say. The notes below have the reason.' },
  },
  sideways: 'The tables scroll sideways.',
  groups,
  states,
  severities: { error: 'error', warning: 'warning', accepted: 'accepted' },
  lost: (machine: string) => `${machine} lost`,
  avoidable: 'avoidable outage',
  behind: (proxy: string) => `behind ${proxy}`,
  seconds: (seconds: number) => `${seconds}\u00a0s`,
  downFor: (seconds: number) => `down ${seconds}\u00a0s`,
  backIn: (seconds: number) => `back in ${seconds}\u00a0s`,
  redCells: (count: number) => (count === 1 ? '1 cell' : `${count} cells`),
  noReplay: 'This finding follows from the file. No run shows it.',
  pending: 'not run yet',
  swarm: '(swarm)',
  playCell: (row: string, failure: string) => `Watch ${row}: ${failure}`,
  questions: 'Tell the check about your swarm',
  question: (number: number) => `question ${number}`,
  howManyMachines: 'How many machines are there?',
  amounts: { managers: 'Managers', workers: 'Workers', cpus: 'CPUs', memory: 'Memory' },
  stackName: 'Name of the stack',
  nameFormat: 'Letters, digits, - and _',
  variables: (count: number) => `Values of the variables (${count})`,
  submit: 'Check with these answers',
  assumed: 'Assumed (correct these with your answers, or in swarmlab.yml)',
  dataCaption,
  findings: 'Findings',
  details: 'Cause and fix',
  play: 'Watch it',
  apply: 'Apply the fix',
  applyAll: 'Apply all fixes',
  applied: 'Applied fixes',
  undo: 'Undo',
  commands: 'Before you deploy the fixed files, here or on a real swarm, run this on a manager:',
  download: 'Download',
  toEditor: 'Open in the editor',
};
