// Formats the phases of an outage for explanations and reports. A phase is a period in which recovery waits for one
// thing, such as an election or the restart delay.

import { second } from '../../simulation/model/duration.ts';
import { groupsOf } from '../base/groups.ts';
import { byDescending } from '../base/order.ts';
import { timeText } from '../base/time.ts';
import { type Phase, shortOutage } from '../observe/outages/phases.ts';
import { type Catalogue, english } from './catalogue/english.ts';

/** A summary has this many phases, so that a report stays short. */
const maxShown = 4;

/** Formats a length of time. It is rounded up, so that an outage never exceeds the printed length. */
export function secondsText(seconds: number): string {
  return seconds < 1 ? 'under 1s' : timeText(Math.ceil(seconds) * second);
}

interface PrintedOutage {
  /** The lines add up to this length, rounded up. */
  readonly seconds: number;
  readonly phases: readonly Phase[];
  /** Set if the last phase never ends. Its observed length then means nothing, and is not printed. */
  readonly isEndless?: boolean;
}

/** A line for each of the longest phases, in order, and one for the rest. Empty if no phase is worth naming. */
export function phaseLines(
  { seconds, phases, isEndless = false }: PrintedOutage,
  catalogue: Catalogue = english,
): readonly string[] {
  if (seconds * second < shortOutage) return [];
  // If the only phase is an election or the lack of a quorum, a breakdown adds nothing.
  if (phases.every(({ kind }) => kind === 'election' || kind === 'no quorum') && phases.length === 1)
    return [];
  const last = isEndless ? phases.at(-1) : undefined;
  const ended = last ? phases.slice(0, -1) : phases;
  const shown = mainPhases(ended, last ? maxShown - 1 : maxShown);
  // Print nothing if no phase is worth naming, or if the outage never ends and its last phase has no specific kind.
  if (last ? last.kind === 'other' : shown.length === 0) return [];
  const total = last ? Math.round(sumOf(ended)) : Math.ceil(seconds);
  const lengths = shown.length === 0 ? [] : wholeSeconds(shown, sumOf(ended) - sumOf(shown), total);
  const textOf = (phase: Phase): string => {
    const { setting, value = '' } = phase;
    const argument = typeof value === 'string' ? value : timeText(Math.round(value * second));
    return catalogue.phase(phase, setting === undefined ? '' : `${setting} ${argument}`);
  };
  const { otherSlot } = phases.at(-1) ?? {};
  const lines = [
    ...lengths.map((length, i) => [
      timeText(length * second),
      shown[i] ? textOf(shown[i]) : catalogue.otherPhases(),
    ]),
    ...(last ? [['then', textOf(last)]] : []),
    ...(otherSlot ? [['', catalogue.otherSlot(textOf(otherSlot))]] : []),
  ];
  const width = Math.max(...lines.map(([length = '']) => length.length));
  return lines.map(([length = '', text]) => `${length.padStart(width)}  ${text}`);
}

function sumOf(phases: readonly Phase[]): number {
  return phases.reduce((sum, { seconds }) => sum + seconds, 0);
}

/**
 * The `count` longest phases, in order. Repeated phases, as in a rolling update, are merged into the longest of them.
 */
function mainPhases(phases: readonly Phase[], count: number): readonly Phase[] {
  const named = phases.filter(({ kind, seconds }) => seconds >= 1 && kind !== 'other');
  return groupsOf(named, ({ kind, setting }) => `${kind} ${setting}`)
    .map((alike) => {
      const longest = alike.reduce((most, each) => (each.seconds > most.seconds + 1 ? each : most));
      return { phase: { ...longest, seconds: sumOf(alike) }, position: phases.indexOf(longest) };
    })
    .sort(byDescending(({ phase }) => phase.seconds))
    .slice(0, count)
    .sort(byDescending(({ position }) => -position))
    .map(({ phase }) => phase);
}

/**
 * Rounds the lengths of the phases, followed by `rest`, to whole seconds that add up to `total`. The largest fractions
 * are rounded up. A rest below 1 s is omitted if rounding up the phases covers it. But a phase of exactly 5 s, such as
 * a timer, does not become 6 s for that purpose.
 */
function wholeSeconds(phases: readonly Phase[], rest: number, total: number): readonly number[] {
  const parts = [...phases.map(({ seconds }) => seconds), rest].map((exact, i) => {
    // A timer of 5 s may be measured as 4.9999 s.
    const whole = Math.floor(exact + 0.01);
    return { whole, fraction: i === phases.length && whole === 0 ? 0.05 : exact - whole };
  });
  const order = parts.toSorted(byDescending(({ fraction }) => fraction));
  const missing = total - parts.reduce((sum, { whole }) => sum + whole, 0);
  for (const [i, part] of order.entries()) part.whole += Math.ceil((missing - i) / order.length);
  return parts.map(({ whole }) => whole).filter((whole, i) => whole > 0 || i < phases.length);
}
