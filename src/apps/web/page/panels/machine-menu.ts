// The menu of a machine: its actions and what-if questions.

import { machineActions } from './actions.ts';
import { openMenu } from './menu.tsx';
import { choicesOf, whatIfsOfMachine } from './what-if.tsx';

/** More would make the menu too long; the Why panel has them all. */
const maxWhatIfs = 2;

export function openMachine(opener: HTMLElement, name: string): void {
  openMenu(opener, name, [
    ...machineActions(name),
    ...choicesOf(whatIfsOfMachine(name).slice(0, maxWhatIfs)),
  ]);
}
