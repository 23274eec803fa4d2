// Finds the effects of each typed command line, for the titles of compared branches and for what-if questions.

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

/**
 * Removes one machine from a line that crashes several. Undefined if the line has had other effects, or does not list
 * the machines side by side.
 * @param machine one of those machines
 */
export function crashWithout(
  line: string,
  effects: readonly TimelineEvent[],
  machine: string,
): string | undefined {
  const words = line.split(' ');
  const positions = effects.map((effect) =>
    effect.what === 'power-lost' ? words.indexOf(effect.machine) : -1,
  );
  const [first, last] = [Math.min(...positions), Math.max(...positions)];
  const isList = first >= 0 && last > first && last - first === positions.length - 1;
  return isList ? words.toSpliced(words.indexOf(machine), 1).join(' ') : undefined;
}
