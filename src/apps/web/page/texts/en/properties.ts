// English texts about properties.

import { b, type Sentence, say } from '../../../../../lab/base/sentence.ts';
import type { PropertyEvent, PropertyState } from '../../../property-view.ts';
import { moment } from '../../timeline/format-time.ts';
import { seconds } from './format.ts';

const causes: Readonly<Record<NonNullable<PropertyEvent['causeKind']>, string>> = {
  'data lost': 'Data is lost.',
  'two writers': 'Two servers use one data directory.',
  'no quorum': 'The managers have no quorum.',
  election: 'The managers are electing a leader.',
  'no node': 'A task waits for a machine.',
  'not restarted': 'A task is not restarted.',
  'task error': 'A task has failed.',
  'too slow': 'The outage outlasts its limit.',
  interrupted: 'No outage is allowed.',
};

export function propertySentence({ property, verdict, cause }: PropertyEvent): Sentence {
  return say`The property ${b(property)} ${verdict === 'violated' ? 'is violated' : 'was not tested'}: ${cause}.`;
}

export const propertyTexts = {
  properties: 'Properties',
  allProperties: (count: number) => `all ${count}`,
  propertyState: (state: PropertyState): string => {
    switch (state.is) {
      case 'failed':
        return `${state.failure.verdict} at ${moment(state.failure.at)}`;
      case 'in outage':
        return `outage of ${seconds(state.lasts)}, limit ${seconds(state.within)}`;
      case 'awaits end':
        return 'not checked until “lab verdicts”';
      case 'holds':
        return 'holds so far';
      default:
        return state.is;
    }
  },
  /** @param trouble the headline that the swarm would have otherwise, if something is wrong */
  violationHeadline: (
    { property, causeKind, wasNeverTrue }: PropertyEvent,
    trouble: readonly [head: string, more: string] | undefined,
  ): readonly [head: string, more: string] => [
    `“${property}” is violated.`,
    [trouble?.[0], wasNeverTrue ? 'It was never true.' : causeKind && causes[causeKind]].join(' ').trim(),
  ],
  violatedLabel: (property: string) => `violated: ${property}`,
  outageOf: (property: string, time: number) => `${property}: outage of ${seconds(time)}`,
  showCauses: 'Show the causes',
  scenarioNote: 'A scenario runs only in Node.js. To watch it here, run this on your computer:',
};
