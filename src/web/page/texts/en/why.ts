// English texts of the Why panel.

import { moment } from '../../timeline/format-time.ts';

/**
 * What the engine tells: sentences; who acts; why a machine gets no task; what was done to machines; why something cannot be done.
 */
export type ToldWords = 'text' | 'part' | 'reasons' | 'fault' | 'refusal';

export const whyTexts = {
  nothingChosen: 'Click a task, a message or a line of the story to read why it is as it is.',
  underWay: 'On their way',
  asOf: (at: number) => `At ${moment(at, 1)}`,
  /** What the engine tells in English; undefined for what nobody has translated. */
  told: (_kind: ToldWords, words: string): string | undefined => words,
  thinking: 'Looking for the causes …',
  roots: { command: 'you', fault: 'a fault', timer: 'a timer', draw: 'chance' },
  rule: 'Rule',
  nextFact: 'Next',
  ifOnly: 'If only',
  youCan: 'You can',
  whereElse: 'Why not on another machine?',
  chosenNode: 'chosen',
  fits: 'fits',
  /** What would have to change for a machine to get a task. */
  would: {
    qualifies: (changes: string) => `would fit with ${changes}`,
    'comes first': (changes: string) => `would come first with ${changes}`,
  },
};
