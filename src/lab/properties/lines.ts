// Properties as command lines.

import { quoted } from '../base/shell-words.ts';

export function propertyLine(text: string, isPersistent = false): string {
  return `lab property ${isPersistent ? '--persistent ' : ''}${quoted(text)}`;
}

export function verdictsLine(skipsRepair = false): string {
  return `lab verdicts${skipsRepair ? ' --no-repair' : ''}`;
}

/** Whether a command line states a property, under either name of the command. */
export function statesProperty(line: string): boolean {
  return /\blab\s+(?:property|promise)\b/.test(line);
}
