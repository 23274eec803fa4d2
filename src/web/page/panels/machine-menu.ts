// What opens at a machine wherever it is shown: what can be done to it, and what could be otherwise.

import { deedsOf } from './actions.ts';
import { openMenu } from './menu.tsx';
import { choicesOf, whatIfsOfMachine } from './what-if.tsx';

/** More would make the menu too long; the reasons have them all. */
const mostWhatIfs = 2;

export function openMachine(opener: HTMLElement, name: string): void {
  openMenu(opener, name, [...deedsOf(name), ...choicesOf(whatIfsOfMachine(name).slice(0, mostWhatIfs))]);
}
