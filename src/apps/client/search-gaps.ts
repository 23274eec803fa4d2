// What a client's search has not tested, although all its runs may pass.

import { count, listOf } from '../../lab/base/wording.ts';
import type { SeenRequest } from '../../lab/session/faults/client-requests.ts';
import type { Gap } from '../../tools/sweep/gaps.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';
import { placesAmong } from './places.ts';

/** One gap for all the runs whose fault was aimed at a request that did not come again. */
export function missedFaults(missed: readonly RunOutcome[], prefix = ''): readonly Gap[] {
  if (missed.length === 0) return [];
  const names = missed.map(({ run }) => JSON.stringify(run));
  const message = `${prefix}${count(missed.length, 'fault')} hit nothing, as when a request does not come again: ${listOf(names, 2)}`;
  return [{ id: 'fault-hit-nothing', subject: 'fault injection', message }];
}

/** @param seen the requests of the run without faults */
export function untriedRequests(seen: readonly SeenRequest[]): readonly Gap[] {
  const { chosen, folded } = placesAmong(seen);
  const subject = 'the requests';
  const gaps: Gap[] = [];
  if (folded.length > 0) {
    const routes = listOf([...new Set(folded.map(({ route }) => route))]);
    const message = `${count(folded.length, 'repeated poll')} (${routes}): of identical reads between two writes, the first two and the last get faults`;
    gaps.push({ id: 'repeated-polls', subject, message });
  }
  if (chosen.every(({ machine, leader }) => machine === leader)) {
    const message = 'a manager that does not lead: every request went to the leader';
    gaps.push({ id: 'only-the-leader', subject, message });
  }
  return gaps;
}
