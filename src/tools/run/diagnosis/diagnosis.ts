// What a report says about a violation, in Docker's words.

import type { causeKinds } from '../cause.ts';

/** Each text consists of whole sentences. */
export interface Diagnosis {
  readonly title: string;
  readonly why?: string;
  /** A change that removes the cause. It has not been tested, and never loosens a property. */
  readonly fix?: string;
  /** Equal for violations with one cause. Default: the title. */
  readonly key?: string;
}

const moreReplicas = 'Run more replicas on separate machines, so that enough remain while one is replaced.';

/** What helps if only the kind of a cause is known. */
export const remedies: Readonly<Record<keyof typeof causeKinds, string>> = {
  'data lost':
    'Keep the data in a volume: on shared storage, or with the service pinned to the machine that has the data. A new volume is empty, so back up and restore.',
  'no quorum':
    'Keep a majority of the managers up and connected: 3 managers survive the loss of 1, and 5 the loss of 2.',
  'no node':
    'Give the service another machine that it may run on. If it has data, first share or replicate that.',
  'not restarted': 'Set its restart condition to any, without a maximum of attempts.',
  'task error': 'Remove the cause of that error: Swarm only starts the same task again.',
  'too slow': moreReplicas,
  interrupted: moreReplicas,
};
