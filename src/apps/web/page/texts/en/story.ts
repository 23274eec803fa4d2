// English texts of the Story panel.

import { b, type Sentence, say } from '../../../../../lab/base/sentence.ts';
import { eventSentence } from '../../../../../lab/observe/catalogue/en/timeline.ts';
import type { TimelineEvent } from '../../../protocol.ts';
import { propertySentence } from './properties.ts';

export const storyTexts = {
  welcome: 'These are simulated Docker hosts. Type docker commands, or press one of these.',
  next: 'What you can do now',
  happened: 'What happened',
  earlier: (n: number) => `${n} earlier`,
  election: (machine: string) => `The election timeout of ${machine} has expired.`,
  startsElection: (machine: string) => say`${b(machine)} starts an election.`,
  becomesLeader: (machine: string) => say`${b(machine)} becomes the leader.`,
  electionMore:
    'A manager that gets no heartbeat for its election timeout, by default 10 to 19 seconds, asks the others for votes. The one with more than half of all votes leads.',
  restoreQuorum: 'How to restore the quorum',
  restoreQuorumMore:
    'Bring managers back. If they are lost for good, force a new cluster on one that is left.',

  timelineEvent: (event: TimelineEvent): Sentence =>
    event.what === 'property' ? propertySentence(event) : eventSentence(event),
};
