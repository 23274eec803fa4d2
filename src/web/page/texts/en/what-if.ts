import type { Happening } from '../../../protocol.ts';
import { capital, few } from './format.ts';

/** Another future: what stands after "What if", and what its branch is called. */
type Imagined = readonly [question: string, name: string];

export const whatIfTexts = {
  // Other futures: a question, and the name of the branch that answers it.
  whatIf: 'What if',
  whatIfMore: 'Plays it beside this one',
  imagines: 'The other future is played …',
  stopImagining: 'Stop',
  undone: (happening: Happening): Imagined | undefined => {
    switch (happening.what) {
      case 'power-lost':
        return [`${happening.machine} had not lost power?`, `${happening.machine} keeps its power`];
      case 'cut-off':
        return [`${happening.machine} had not been cut off?`, `${happening.machine} stays connected`];
      case 'updated':
        return [`you had not updated ${happening.service}?`, `${happening.service} stays as it was`];
      case 'scaled':
        return [
          `you had not asked for ${happening.to} tasks of ${happening.service}?`,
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
  losesPower: (machine: string): Imagined => [`${machine} lost power now?`, `${machine} loses power`],
  comesBack: (machine: string): Imagined => [`${machine} came back now?`, `${machine} comes back`],
  waitsBetween: (service: string): Imagined => [
    'you had waited 6 s between tasks?',
    `${service} is updated with pauses`,
  ],
  goesBack: (service: string): Imagined => [
    'the swarm went back by itself?',
    `${service} goes back by itself`,
  ],
  moreManagers: (n: number): Imagined => [`there were ${few(n)} managers?`, `${capital(few(n))} managers`],
};
