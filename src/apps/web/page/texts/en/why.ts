// English texts of the Why panel.

import type { Explanation } from '../../../../../lab/explain/explanation.ts';
import type { PageExplanation } from '../../../protocol.ts';
import { moment } from '../../timeline/format-time.ts';

export const whyTexts = {
  nothingChosen: 'Click a task, a message or a line of the story to see what caused it.',
  underWay: 'In flight',
  asOf: (at: number) => `At ${moment(at, 1)}`,
  /** An explanation in this language. */
  localize: (explanation: PageExplanation): Explanation => explanation,
  /** The worker's reason for rejecting a request, in this language if a translation exists. */
  refusal: (reason: string) => reason,
  cannotExplain: 'There is no explanation for this at this time.',
  thinking: 'Looking for the causes …',
  roots: { command: 'you', fault: 'a fault', image: 'the image', timer: 'a timer', draw: 'chance' },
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
