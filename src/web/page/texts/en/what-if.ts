// English texts of what-if branches.

import type { Happening } from '../../../protocol.ts';
import { capital, few } from './format.ts';

/** The text after "What if", and the name of the resulting branch. */
type WhatIfText = readonly [question: string, name: string];

export const whatIfTexts = {
  whatIf: 'What if',
  whatIfMore: 'Runs it in a branch and compares',
  computingWhatIf: 'Computing the branch …',
  cancelWhatIf: 'Stop',
  undone: (happening: Happening): WhatIfText | undefined => {
    switch (happening.what) {
      case 'power-lost':
        return [`${happening.machine} had not lost power?`, `${happening.machine} keeps its power`];
      case 'cut-off':
        return [`${happening.machine} had not been cut off?`, `${happening.machine} stays connected`];
      case 'updated':
        return [`you had not updated ${happening.service}?`, `${happening.service} is not updated`];
      case 'scaled':
        return [
          `you had not scaled ${happening.service} to ${happening.to}?`,
          `${happening.service} stays at ${happening.from}`,
        ];
      case 'removed':
        return [`you had not removed ${happening.service}?`, `${happening.service} stays`];
      case 'fault':
        return ['this had not happened?', `without: ${happening.text}`];
      default:
        return undefined;
    }
  },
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
