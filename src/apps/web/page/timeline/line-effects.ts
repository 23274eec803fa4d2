// Finds what each typed line has done, for the titles of compared branches and for what-if questions.

import type { TimelineEvent } from '../../protocol.ts';
import { isChange } from '../state/last-change.ts';
import { second } from './format-time.ts';

export type LineEvent = Extract<TimelineEvent, { readonly what: 'line' }>;

/** The changes that follow a line within a second, and before the next line. */
export function effectsOf(events: readonly TimelineEvent[], line: LineEvent): readonly TimelineEvent[] {
  const later = events.slice(events.indexOf(line) + 1);
  const end = later.findIndex(({ what, at }) => what === 'line' || at - line.at >= second);
  return (end < 0 ? later : later.slice(0, end)).filter(isChange);
}

/** The lines that were typed in the second up to a moment, oldest first. */
export function linesBefore(events: readonly TimelineEvent[], moment: number): readonly LineEvent[] {
  return events.filter(
    (event): event is LineEvent => event.what === 'line' && event.at <= moment && moment - event.at < second,
  );
}

/** The effect of a line, if it has had exactly one by `now`. */
export function onlyEffectOf(
  events: readonly TimelineEvent[],
  { at, text }: { readonly at: number; readonly text: string },
  now: number,
): TimelineEvent | undefined {
  const line = linesBefore(events, at).findLast((event) => event.line === text);
  const [effect, ...others] = line === undefined ? [] : effectsOf(events, line);
  return effect !== undefined && effect.at <= now && others.length === 0 ? effect : undefined;
}

/** For a `lab crash` of several named machines, the same line without one of them. Undefined for any other line. */
export function crashWithout(line: string, machine: string): string | undefined {
  const [, names = '', flags = ''] =
    /^\s*lab\s+crash((?:\s+\w[\w.-]*){2,})(\s+--[\w\s=.-]*)?\s*$/.exec(line) ?? [];
  const machines = names.trim().split(/\s+/);
  const others = machines.filter((name) => name !== machine);
  return machines.includes(machine) && others.length > 0
    ? `lab crash ${others.join(' ')}${flags}`
    : undefined;
}
