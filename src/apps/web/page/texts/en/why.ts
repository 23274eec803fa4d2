// English texts of the Why panel.

import type { Refusal } from '../../../protocol.ts';
import { moment } from '../../timeline/format-time.ts';

const refusals = {
  'begun elsewhere': 'this swarm did not begin in this page, so its past can only be looked at',
  'branch gone': 'one of these branches is gone',
};

export const whyTexts = {
  nothingChosen: 'Click a task, a message or a line of the story to see what caused it.',
  underWay: 'In flight',
  asOf: (at: number) => `At ${moment(at, 1)}`,
  refusal: (reason: Refusal['refused']) => (typeof reason === 'string' ? reason : refusals[reason.id]),
  cannotExplain: 'There is no explanation for this at this time.',
  thinking: 'Looking for the causes …',
  roots: { command: 'you', fault: 'a fault', image: 'the image', draw: 'chance' },
  rule: 'Rule',
  ruleUnavailable: 'The rule could not be loaded.',
  faultsInForce: 'Also in force',
  nextFact: 'Next',
  ifOnly: 'If only',
  youCan: 'You can',
  whereElse: 'Why not on another machine?',
  chosenNode: 'chosen',
  fits: 'fits',
  /** What would have to change for a machine to get a task. */
  would: {
    qualifies: (changes: readonly string[]) => `would fit with ${changes.join(', ')}`,
    'comes first': (changes: readonly string[]) => `would rank first with ${changes.join(', ')}`,
  },
};
