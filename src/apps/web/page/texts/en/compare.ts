// English texts of the comparison of two branches.

import { list, many } from '../../../../../lab/observe/catalogue/en/format.ts';
import type { ComparisonRow } from '../../../protocol.ts';
import { moment } from '../../timeline/format-time.ts';
import { seconds } from './format.ts';

export const compareTexts = {
  // Two branches.
  theyParted: (at: number) => `They diverged at ${moment(at, 3)}.`,
  beganDifferently: 'They began differently.',
  afterParting: (time: number) => `${seconds(time)} after they diverged.`,
  beforeParting: (time: number) => `${seconds(time)} before they diverge.`,
  catchesUp: (at: number) => `B is catching up, and is at ${moment(at)}.`,
  tasksRun: (running: number, wanted: number) =>
    `${running} of ${wanted} ${wanted === 1 ? 'task' : 'tasks'} ${running === 1 || wanted === 1 ? 'runs' : 'run'}.`,
  bothWhole: 'All tasks run in both.',
  oneWhole: (whole: string, other: string, missing: number) =>
    `All tasks run in ${whole}; ${other} is missing ${many(missing, 'task')}.`,
  neitherWhole: 'Both are missing tasks.',
  withoutData: (slots: readonly string[], branch: string | undefined) =>
    `${list(slots)} ${slots.length === 1 ? 'runs without its' : 'run without their'} data in ${branch ?? 'both'}.`,
  rows: {
    data: 'Without its data',
    tasks: 'Running tasks',
    images: 'Images',
    leader: 'Leader',
    managers: 'Managers reachable',
    leaderless: 'Without a leader',
    noticed: 'Loss noticed',
    moved: 'Now on another machine',
    requests: 'Requests lost',
  } satisfies Record<ComparisonRow['what'], string>,
  noticed: { 'not yet': 'not yet', back: 'back before it was noticed', 'no loss': 'no loss' },
  never: 'never',
  nobody: 'none',
  after: (time: number) => `after ${seconds(time)}`,
  lasting: (time: number) => seconds(time),
  led: (machine: string, term: number) => `${machine}, term ${term}`,
  of: (part: number, all: number) => `${part} of ${all}`,
  sameInBoth: 'The same in both',
  whyTheyDiffer: 'Why they differ',
  what: 'What',
};
