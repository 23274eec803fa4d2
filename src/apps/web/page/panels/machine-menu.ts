// The menu of a machine: its actions and what-if questions.

import { type Action, machineActions } from './actions.ts';
import { type Choice, type MenuOpener, menuOpener } from './menu.tsx';
import { choicesOf, whatIfsOfMachine } from './what-if.tsx';

/** More would make the menu too long; the Why panel has them all. */
const maxWhatIfs = 2;

/** @param branch the comparison branch, if the machine belongs to it. What-ifs are variations of the shown branch */
export function machineEntries(name: string, branch?: number): readonly (Action | Choice)[] {
  const whatIfs = branch === undefined ? whatIfsOfMachine(name).slice(0, maxWhatIfs) : [];
  return [...machineActions(name, branch), ...choicesOf(whatIfs)];
}

export function machineOpener(name: string, branch?: number): MenuOpener {
  return menuOpener(name, () => machineEntries(name, branch));
}
