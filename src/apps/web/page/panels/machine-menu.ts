// The menu of a machine: its actions and what-if questions.

import { type Action, machineActions } from './actions.ts';
import { type Choice, type MenuOpener, menuOpener } from './menu.tsx';
import { choicesOf, whatIfsOfMachine } from './what-if.tsx';

/** More would make the menu too long; the Why panel has them all. */
const maxWhatIfs = 2;

export function machineEntries(name: string): readonly (Action | Choice)[] {
  return [...machineActions(name), ...choicesOf(whatIfsOfMachine(name).slice(0, maxWhatIfs))];
}

export function machineOpener(name: string): MenuOpener {
  return menuOpener(name, () => machineEntries(name));
}
