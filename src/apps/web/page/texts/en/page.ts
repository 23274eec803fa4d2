// English texts of the top bar, dialogs and notices.

import type { TermName } from '../../../../../lab/explain/catalogue/en/glossary.ts';
import { list } from '../../../../../lab/observe/catalogue/en/format.ts';
import type { Notice } from '../../../protocol.ts';
import type { Loss } from '../../state/replace.ts';
import { moment } from '../../timeline/format-time.ts';

type IntroPart = string | { readonly term: TermName; readonly text: string };

export const pageTexts = {
  /** The value of the `lang` attribute. */
  language: 'en',
  // The top bar.
  branch: 'Branch',
  branches: 'Branches',
  share: 'Share',
  save: 'Save',
  open: 'Open',
  dark: 'Dark',
  light: 'Light',
  otherLanguage: '中文',
  keys: 'Keys',
  menu: 'Menu',
  close: 'Close',
  page: 'Page',
  parts: 'Parts of the page',
  picture: 'Picture',
  terminal: 'Terminal',
  terminalInput: 'Terminal input',
  words: 'Details',
  linkCopied: 'Link copied. It contains your commands and files.',
  linkShown: 'Copy this link. It contains your commands and files.',
  localLink:
    'The link works only on this computer. For other people, download the same content as one file that opens in a browser.',
  downloadOneFile: 'Download the file',
  oneFileFailed: [
    'The file could not be made.',
    'Parts of the page could not be downloaded. Check that its server is reachable, and try again.',
  ] as readonly [what: string, more: string],
  licenses: 'Licenses',
  rename: 'Rename',
  renameIt: (name: string) => `Rename ${name}`,
  nameOfBranch: 'Branch name',
  compareWith: (name: string) => `Compare with ${name}`,
  stopComparing: 'Stop comparing',
  startOver: 'Start over',
  startOverMore: 'Three managers, three workers, no services',
  buildSwarm: 'Build a swarm',
  buildSwarmMore: 'Machines without a swarm: run init and join yourself',
  machineCounts: { managers: 'Managers', workers: 'Workers', zones: 'Zones' },
  zonesNote:
    'You run init and join yourself. With zones, each machine gets an engine label such as zone=a, which a constraint reads as engine.labels.zone.',
  createMachines: 'Create the machines',
  loss: (loss: Loss): readonly [question: string, warning: string, confirm: string] => {
    const discard = 'Discard and continue';
    switch (loss.what) {
      case 'swarm':
        return [
          'Discard this swarm?',
          'Its commands, branches and files will be lost. To keep the current branch, save or share it first.',
          discard,
        ];
      case 'commands':
        return [
          'Discard this swarm?',
          'Your command starts another swarm, so the commands and the past of this branch will be lost. Files and other branches stay.',
          discard,
        ];
      case 'deletion':
        return [`Delete ${list(loss.names)}?`, 'Its content will be lost.', 'Delete'];
      case 'check':
        return [
          'Discard the failure grid?',
          'Its fixes, edits and answers will be lost. To keep its files, download them first.',
          discard,
        ];
      case 'edits':
        return ['Undo the fix?', `Your later edits of ${list(loss.names)} will be lost with it.`, discard];
      case 'files':
        return [
          `Replace ${list(loss.names)}?`,
          'A file of the same name already exists, and its content will be lost.',
          'Replace',
        ];
    }
  },
  cancel: 'Cancel',
  partedAt: (at: number) => `branched at ${moment(at, 1)}`,
  wentOn: 'Continues unchanged',
  firstBranch: 'from the beginning',
  savePlan: 'Plan',
  savePlanMore: 'Your commands with their times, to edit and replay',
  saveScript: 'Script',
  saveScriptMore: 'The same commands for bash, or wrapped as a plan if they need a terminal',
  saveSession: 'Session',
  saveSessionOf: (branch: string) => `Session of the branch “${branch}”`,
  saveSessionMore: 'The complete state of this branch, without other branches',
  saveOneFile: 'Playground, HTML',
  saveOneFileMore: 'Works offline. Has all that you typed, also passwords',
  saveSvg: 'Picture, SVG',
  savePng: 'Picture, PNG',
  savePictureMore: 'The diagram as shown',
  openFile: 'Open a file',
  dropHere: 'Drop a stack file, script, plan or session here.',

  opening: 'Opening the swarm …',

  // The first visit.
  manual: 'Manual',
  lessons: 'Lessons',
  present: 'Present',
  diagramCover: [
    'Find the fault in the terminal.',
    'The diagram would give it away. It returns with the last hint, or when you have repaired the swarm.',
  ] as readonly [title: string, more: string],
  firstStep: [
    'This simulated swarm runs five copies of a web server.',
    'What happens when a machine fails?',
  ] as readonly [situation: string, question: string],
  startFirstLesson: 'Start lesson 1',
  lessonLinkCopied: 'The link to this step is copied.',
  lessonsNotLoaded: [
    'The lessons could not be loaded.',
    'Check your connection and reload the page.',
  ] as readonly [string, string],
  newToSwarm: 'New to Swarm?',
  intro: [
    'You ask the ',
    { term: 'manager', text: 'managers' },
    ' for a ',
    { term: 'service', text: 'service' },
    '. Their ',
    { term: 'leader', text: 'leader' },
    ' starts its ',
    { term: 'task', text: 'tasks' },
    ' on managers and ',
    { term: 'worker', text: 'workers' },
    ', and replaces those that fail, as long as it has a ',
    { term: 'quorum', text: 'quorum' },
    '. Everything is simulated in this tab, so you can break whatever you like.',
  ] as readonly IntroPart[],
  ownStack: 'Try your own stack',

  // Separators between clauses and between sentences.
  comma: ', ',
  stop: '. ',

  // The tabs of the side panel.
  story: 'Story',
  why: 'Why',
  compare: 'Compare',

  // Notices.
  notice: (notice: Notice): readonly [what: string, more: string] => {
    switch (notice.what) {
      case 'damaged':
        return [
          'This link or file cannot be read.',
          `${notice.reason.replace(/\.?$/, '.')} Your swarm is unchanged.`,
        ];
      case 'newer':
        return [`This comes from swarmlab ${notice.release}, which is newer.`, 'Your swarm is unchanged.'];
      case 'differs':
        return [
          `swarmlab ${notice.release} produced a different run.`,
          notice.at === undefined
            ? 'What you see may differ from what the sender saw.'
            : `The runs are the same up to ${moment(notice.at, 1)}.`,
        ];
      case 'full':
        return [
          'The swarm is too large for this tab.',
          'Time is paused. You can still inspect, rewind and save it.',
        ];
      case 'broken':
        return [
          'You found a bug in swarmlab.',
          `${notice.text} You can still inspect, rewind and save the swarm.`,
        ];
    }
  },
  notSaved: [
    'This swarm could not be stored in the browser.',
    'A reload would lose your latest changes. Save the session as a file to keep them.',
  ] as readonly [what: string, more: string],
  noWorkers: [
    'This browser cannot run the swarm.',
    'It does not support module workers. Open the same link in a recent Chrome, Firefox or Safari.',
  ] as readonly [what: string, more: string],
  tooLarge: (name: string, megabytes: number) => `${name} is larger than ${megabytes} MB.`,
  notEditable: (name: string, kilobytes: number) =>
    `${name} is not a plan, a session, or a text file of at most ${kilobytes} kB.`,
  refused: 'Not possible:',

  // Keys.
  keyList: [
    ['Space', 'play and pause'],
    [', .', 'previous event, next event'],
    ['n', 'run until something happens'],
    ['+ -', 'faster, slower'],
    ['← →', 'on the timeline, in a scenario or a lesson: back, forward'],
    ['t', 'focus the terminal; Esc leaves it'],
    ['Alt Enter', 'in the terminal: maximise or restore it'],
    ['p', 'present the run'],
    ['e', 'edit files'],
    ['Ctrl M', 'in the terminal: next machine'],
    ['/', 'find a machine, task or service'],
    ['s  y', 'story, why'],
    ['?', 'show these keys'],
  ] as readonly (readonly [keys: string, does: string])[],
};
