// Commands that a click types into a terminal.

import { signal } from '@preact/signals';
import { other, pictureOf } from './comparison.ts';
import { part, phone, terminal } from './preferences.ts';
import { isIdle, remember } from './terminals.ts';
import { tell } from './worker-link.ts';

/** The command of the button under the pointer. The terminal previews it in grey. */
export const previewedLine = signal('');

/** Commands whose only result is their output. */
const onlyPrints = /^(?:docker (?:\w+ )?(?:ls|ps|logs|inspect|info)|lab (?:explain|status|story)|help)\b/;

/** The running machines that can take a command, best first: idle ones, then the open terminal, then managers. */
export function machinesFor(text: string, isBeside = false): readonly string[] {
  const picture = pictureOf(isBeside);
  const managers = picture?.managers.map(({ name }) => name) ?? [];
  const powered = picture?.machines.filter(({ truth }) => truth === 'on').map(({ name }) => name) ?? [];
  const needsManager = managers.length > 0 && text.startsWith('docker');
  const suitable = [...new Set([terminal.value, ...managers, ...powered])].filter(
    (name) => powered.includes(name) && (!needsManager || managers.includes(name)),
  );
  return [...suitable.filter(isIdle), ...suitable.filter((name) => !isIdle(name))];
}

/**
 * Types a command and opens its terminal.
 * @param at the machine to use; default: the best of `machinesFor`
 * @param isBeside it is for the comparison branch, whose terminals are not shown
 */
export function typeLine(text: string, at?: string, isBeside = false): void {
  previewedLine.value = '';
  const [machine = terminal.value, ...others] = at === undefined ? machinesFor(text, isBeside) : [at];
  if (isBeside && other.value !== undefined) {
    tell({ kind: 'line', machine, text, clicked: true, others, beside: other.value });
    return;
  }
  terminal.value = machine;
  if (phone.value && onlyPrints.test(text)) part.value = 'terminal';
  else if (phone.value && part.value === 'story') part.value = 'picture';
  remember(machine, text);
  tell({ kind: 'line', machine, text, clicked: true, others });
}
