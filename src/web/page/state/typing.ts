// Lines that a click types.

import { signal } from '@preact/signals';
import { part, phone, terminal } from './preferences.ts';
import { prompts } from './terminals.ts';
import { tell } from './worker-link.ts';
import { machines, swarm } from './world.ts';

/** The line of what is pointed at: the terminal shows it greyed. */
export const ghost = signal('');

/**
 * Types a line where somebody listens: at the open terminal, or at another if its machine has no power or a command runs there. Only managers
 * answer most of docker's commands about a swarm. @param at the machine that it must be
 */
export function typeLine(text: string, at?: string): void {
  ghost.value = '';
  const managers = swarm.value?.managers.map(({ name }) => name) ?? [];
  const powered = machines.value.filter(({ truth }) => truth === 'on').map(({ name }) => name);
  const fitting =
    managers.length > 0 && text.startsWith('docker')
      ? powered.filter((name) => managers.includes(name))
      : powered;
  const isFree = (name: string) => prompts.value.get(name) !== undefined;
  const wishes = [terminal.value, ...managers, ...powered].filter((name) => fitting.includes(name));
  const machine = at ?? wishes.find(isFree) ?? wishes[0] ?? terminal.value;
  const others = at === undefined ? wishes.filter((name) => name !== machine) : [];
  terminal.value = machine;
  if (phone.value && part.value === 'story') part.value = 'picture';
  tell({ kind: 'line', machine, text, clicked: true, others });
}
