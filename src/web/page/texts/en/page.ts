// English texts of the top bar, dialogs and notices.

import type { Notice } from '../../../protocol.ts';
import { moment } from '../../timeline/format-time.ts';

export const pageTexts = {
  /** As elements name it in `lang`. */
  language: 'en',
  // The top of the page.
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
  words: 'Words',
  linkCopied: 'The link is copied. It holds everything that was typed.',
  linkShown: 'Copy this link. It holds everything that was typed.',
  rename: 'Rename',
  renameIt: (name: string) => `Rename ${name}`,
  nameOfBranch: 'Name of the branch',
  compareWith: (name: string) => `Compare with ${name}`,
  stopComparing: 'Stop comparing',
  beginAnew: 'Begin anew',
  beginAnewMore: 'Three managers, three workers, nothing runs',
  partedAt: (at: number) => `parted at ${moment(at, 1)}`,
  wentOn: 'Goes on as it was',
  firstBranch: 'from the beginning',
  savePlan: 'Plan',
  savePlanMore: 'What was typed, and when: to read, edit and play again',
  saveScript: 'Script',
  saveScriptMore: 'The same lines for bash',
  saveSession: 'Session',
  saveSessionMore: 'The whole world as it is now',
  saveSvg: 'Picture, SVG',
  savePng: 'Picture, PNG',
  savePictureMore: 'What is seen now',
  openFile: 'Open a file',
  dropHere: 'Drop a plan, script or session here to open it.',

  opening: 'Your swarm is played up to where it was …',

  // Between two parts of a sentence, and between two sentences.
  comma: ', ',
  stop: '. ',

  // Words at the right.
  story: 'Story',
  why: 'Why',
  compare: 'Compare',

  // Notices.
  notice: (notice: Notice): readonly [what: string, more: string] => {
    switch (notice.what) {
      case 'damaged':
        return ['This link or file cannot be read.', `${notice.reason} Your swarm is as it was.`];
      case 'newer':
        return [`This comes from swarmlab ${notice.release}, which is newer.`, 'Your swarm is as it was.'];
      case 'differs':
        return [
          `swarmlab ${notice.release} played this differently.`,
          notice.at === undefined
            ? 'What you see may not be what was sent.'
            : `Up to ${moment(notice.at, 1)} it is the same.`,
        ];
      case 'full':
        return ['The swarm has outgrown this tab.', 'Time stands still. You can look, go back and save.'];
      case 'broken':
        return ['swarmlab has a defect.', `${notice.text} You can look, go back and save.`];
    }
  },
  noWorkers: [
    'This browser cannot run the swarm.',
    'It lacks module workers. A Chrome, Firefox or Safari of the last three years has them, and opens the same link.',
  ] as readonly [what: string, more: string],
  tooLarge: (name: string, megabytes: number) => `${name} is larger than ${megabytes} MB.`,
  refused: 'Not possible:',

  // Keys.
  keyList: [
    ['Space', 'play and pause'],
    [', .', 'one event back, one event on'],
    ['n', 'on until something happens'],
    ['+ -', 'faster, slower'],
    ['← →', 'on the time line: back and on'],
    ['t', 'to the terminal; Esc leaves it'],
    ['Ctrl M', 'in the terminal: another machine'],
    ['/', 'find a machine, task or service'],
    ['s  y', 'story, why'],
    ['?', 'these keys'],
  ] as readonly (readonly [keys: string, does: string])[],
};
