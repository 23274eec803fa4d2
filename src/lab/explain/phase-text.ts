// The phases of an outage as text, for explanations and reports.

import { second } from '../../simulation/model/duration.ts';
import { timeText } from '../base/time.ts';
import { mainPhases, type Phase, shortOutage } from '../observe/outages/phases.ts';
import { type Catalogue, english } from './catalogue/english.ts';

/** Rounded up, so that the text is a limit that the outage meets. */
export function secondsText(seconds: number): string {
  return seconds < 1 ? 'under 1s' : timeText(Math.ceil(seconds) * second);
}

/**
 * A line for each of the longest phases, and one for the rest. Empty if no phase is worth naming.
 * @param isEndless the last phase has no end, so the time for which it was observed says nothing
 */
export function phaseLines(
  phases: readonly Phase[],
  catalogue: Catalogue = english,
  isEndless = false,
): readonly string[] {
  if (phases.reduce((sum, { seconds }) => sum + seconds, 0) * second < shortOutage) return [];
  // The outage of a quorum is one wait by its nature.
  if (phases.every(({ kind }) => kind === 'election' || kind === 'no quorum') && phases.length === 1)
    return [];
  const last = isEndless ? phases.at(-1) : undefined;
  // Nothing that is waited for would end the outage, so the earlier waits do not explain it.
  if (last?.kind === 'other') return [];
  const { shown, rest } = mainPhases(phases);
  const lengthOf = (seconds: number): string => timeText(Math.round(seconds) * second);
  const textOf = ({ kind, task = '', awaited = '', setting, value = '' }: Phase): string => {
    const argument = typeof value === 'string' ? value : timeText(Math.round(value * second));
    return catalogue.phase(kind, task, awaited, setting === undefined ? '' : `${setting} ${argument}`);
  };
  const { otherSlot } = phases.at(-1) ?? {};
  const lines: readonly (readonly [length: string, text: string])[] = [
    ...shown.flatMap((phase) =>
      phase.kind === last?.kind ? [] : [[lengthOf(phase.seconds), textOf(phase)] as const],
    ),
    ...(shown.length > 0 && rest >= 1 ? [[lengthOf(rest), catalogue.otherPhases()] as const] : []),
    ...shown.flatMap((phase) => (phase.kind === last?.kind ? [['then', textOf(phase)] as const] : [])),
    ...(otherSlot ? [['', catalogue.otherSlot(textOf(otherSlot))] as const] : []),
  ];
  const width = Math.max(...lines.map(([length]) => length.length));
  return lines.map(([length, text]) => `${length.padStart(width)}  ${text}`);
}
