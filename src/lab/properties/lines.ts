// Properties as command lines.

import { quoted } from '../base/shell-words.ts';

export function propertyLine(text: string, isPersistent = false): string {
  return `lab property ${isPersistent ? '--persistent ' : ''}${quoted(text)}`;
}

export function measureLine(condition: string): string {
  return `lab measure ${quoted(condition)}`;
}

export function verdictsLine(skipsRepair = false): string {
  return `lab verdicts${skipsRepair ? ' --no-repair' : ''}`;
}

/** Whether a command line states a property or starts a measurement. */
export function statesProperty(line: string): boolean {
  return /\blab\s+(?:property|measure)\b/.test(line);
}
