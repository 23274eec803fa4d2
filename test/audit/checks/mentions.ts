// Checks that a text mentions each task that has started, or will start, without its data.
//
// A run that fails because its faults changed nothing has no report, and need not mention an empty start.

import type { Findings } from '../findings.ts';
import type { Snapshot } from '../polling.ts';
import { emptyStarts } from './data.ts';

/** A further replica has lost nothing of its own, so its empty volume is called a separate one. */
const phrases = ['without (?:its|the old) data', 'the old data stays', 'a separate ', 'has lost its data'];

/**
 * @param kind the text, for the name of the check
 * @param until in seconds. Later starts do not count
 * @param isBrief whether the text need not name the machines
 */
export function checkMentions(
  findings: Findings,
  kind: string,
  text: string,
  snapshots: readonly Snapshot[],
  until = Number.POSITIVE_INFINITY,
  isBrief = false,
): void {
  const machines = emptyStarts(snapshots).flatMap(({ at, place }) =>
    at <= until ? place.split(' on ').slice(1) : [],
  );
  for (const machine of new Set(machines)) {
    const name = isBrief ? '' : `\\b${machine}\\b`;
    const mention = new RegExp(`${name}(?:[^.]|\\.\\S)* (?:${phrases.join('|')})|more such case`);
    findings.checkGrave(
      `empty start in ${kind}`,
      mention.test(text.replace(/\s+/g, ' ')),
      `a task starts with an empty volume on ${machine}, and that is not mentioned`,
    );
  }
}
