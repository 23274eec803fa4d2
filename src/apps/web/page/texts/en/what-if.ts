// English texts of what-if branches.

import { capital, few } from '../../../../../lab/observe/catalogue/en/format.ts';
import type { TimelineEvent } from '../../../protocol.ts';

/** The text after "What if", and the name of the resulting branch. */
type WhatIfText = readonly [question: string, name: string];

function keepsPower(machine: string): WhatIfText {
  return [`${machine} had not lost power?`, `${machine} keeps its power`];
}

export const whatIfTexts = {
  whatIf: 'What if',
  whatIfMore: 'Runs it in a branch and compares',
  computingWhatIf: 'Computing the branch …',
  cancelWhatIf: 'Stop',
  undone: (timelineEvent: TimelineEvent): WhatIfText | undefined => {
    switch (timelineEvent.what) {
      case 'power-lost':
        return keepsPower(timelineEvent.machine);
      case 'cut-off':
        return [`${timelineEvent.machine} had not been cut off?`, `${timelineEvent.machine} stays connected`];
      case 'updated':
        return [`you had not updated ${timelineEvent.service}?`, `${timelineEvent.service} is not updated`];
      case 'scaled':
        return [
          `you had not scaled ${timelineEvent.service} to ${timelineEvent.to}?`,
          `${timelineEvent.service} stays at ${timelineEvent.from}`,
        ];
      case 'removed':
        return [`you had not removed ${timelineEvent.service}?`, `${timelineEvent.service} stays`];
      case 'fault':
        return ['this had not happened?', `without: ${timelineEvent.text}`];
      default:
        return undefined;
    }
  },
  keepsPower,
  withoutLine: (line: string): WhatIfText => ['you had not run this command?', `without: ${line}`],
  losesPower: (machine: string): WhatIfText => [`${machine} lost power now?`, `${machine} loses power`],
  comesBack: (machine: string): WhatIfText => [`${machine} came back now?`, `${machine} comes back`],
  waitsBetween: (service: string): WhatIfText => [
    'you had waited 6 s between tasks?',
    `${service} is updated with pauses`,
  ],
  goesBack: (service: string): WhatIfText => [
    'the update rolled back automatically?',
    `${service} rolls back automatically`,
  ],
  moreManagers: (n: number): WhatIfText => [`there were ${few(n)} managers?`, `${capital(few(n))} managers`],
};
