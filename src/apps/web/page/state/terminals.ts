// The output, prompt and command history of each machine's terminal.

import { signal } from '@preact/signals';
import type { ToPage } from '../../protocol.ts';
import { marks } from './world.ts';

/** Characters of output that are kept for each terminal. */
const maxLength = 400_000;

const outputs = new Map<string, string>();
/** Commands entered since the page was loaded. Read-only ones are not part of the run. */
const entered: { readonly machine: string; readonly line: string }[] = [];

/** By machine; undefined while a command runs there. */
export const prompts = signal<ReadonlyMap<string, string | undefined>>(new Map());
/** Machines whose terminals have been used, in order of first use. */
export const usedMachines = signal<readonly string[]>([]);

/** The screen that displays one machine's output. */
interface Display {
  readonly machine: string;
  /** @param all replace the screen's content */
  print(text: string, all: boolean): void;
}

let display: Display | undefined;

export function attach(next: Display | undefined): void {
  display = next;
  next?.print(outputs.get(next.machine) ?? '', true);
}

export function takeOutput({ machine, text, all }: Extract<ToPage, { kind: 'output' }>): void {
  const output = all ? text : (outputs.get(machine) ?? '') + text;
  const start = output.length > maxLength ? output.indexOf('\n', output.length - maxLength / 2) + 1 : 0;
  outputs.set(machine, output.slice(start));
  if (display?.machine === machine) display.print(text, all);
  if (text !== '') markUsed(machine);
}

export function takePrompt({ machine, prompt }: Extract<ToPage, { kind: 'prompt' }>): void {
  prompts.value = new Map(prompts.value).set(machine, prompt);
}

/** Whether the shell is waiting for a new command, and not for input or the rest of a command. */
export function isIdle(machine: string): boolean {
  return prompts.value.get(machine)?.endsWith('$ ') === true;
}

export function markUsed(machine: string): void {
  if (!usedMachines.value.includes(machine)) usedMachines.value = [...usedMachines.value, machine];
}

export function remember(machine: string, line: string): void {
  entered.push({ machine, line });
}

/** The distinct one-line commands of a terminal, newest first. */
export function historyOf(machine: string): readonly string[] {
  const replayed = marks.value.timelineEvents.flatMap((each) => (each.what === 'line' ? [each] : []));
  const lines = [...replayed, ...entered].filter((each) => each.machine === machine).map(({ line }) => line);
  return [...new Set(lines.reverse())].filter((line) => line !== '' && !line.includes('\n'));
}
