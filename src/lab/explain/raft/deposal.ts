// Explains how a leader lost its leadership to a higher term.

import { msg } from '../catalogue/message.ts';
import type { ChainLink } from '../draft.ts';
import { type Disruption, lastDisruption, lastRecovery } from '../origins/disruptions.ts';
import { linkAt } from '../origins/links.ts';
import { originLinks } from '../origins/origins.ts';
import { isTrigger } from '../origins/root.ts';
import { repeats } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { campaignsOf, firstOfTerm, type RaftNote, raftNotes, rootBefore } from './raft-facts.ts';

export interface StepDown extends RaftNote {
  /** The sender of the higher term, if it came in a message. */
  readonly by: string | undefined;
}

/** How `previous` lost its leadership up to the event `until`, if it noticed. */
export function stepDownOf(record: RunRecord, previous: RaftNote, until: number): StepDown | undefined {
  const note = raftNotes(record, 'raft.deposed').findLast(
    ({ host, seq }) =>
      host === previous.host && record.isBefore(previous.seq, seq) && !record.isBefore(until, seq),
  );
  if (note === undefined) return undefined;
  let event = record.eventOf(note.seq);
  while (event.kind !== 'message' && !isTrigger(event) && event.cause > 0) {
    event = record.eventOf(event.cause);
  }
  return { ...note, by: event.kind === 'message' && event.from !== note.host ? event.from : undefined };
}

/** The links up to the step-down, and the repair that let the manager with the higher term return. */
export function deposal(
  record: RunRecord,
  previous: RaftNote,
  deposed: StepDown,
): { readonly links: readonly ChainLink[]; readonly healed: Disruption | undefined } {
  const { by } = deposed;
  // The manager that raised the term need not be the one whose message carried it.
  const disruptor = firstOfTerm(record, deposed.term);
  const healed = disruptor === undefined ? undefined : lastRecovery(record, disruptor, deposed.seq);
  const cut =
    disruptor === undefined || healed === undefined
      ? undefined
      : lastDisruption(record, disruptor, record.previous(healed.event.seq));
  const from = cut?.event.seq ?? previous.seq;
  // The disruptor keeps campaigning after the repair, until the connections have recovered (R-R232).
  const failedCampaigns = disruptor === undefined ? [] : campaignsOf(record, disruptor, from, deposed.seq);
  const [first] = failedCampaigns;
  const timers = failedCampaigns.slice(-5).map(({ timeout }) => timeout);
  const campaignLinks: ChainLink[] =
    disruptor === undefined || first === undefined
      ? []
      : [
          linkAt(
            first,
            disruptor,
            msg(
              'failedElections',
              disruptor,
              repeats(failedCampaigns.length),
              timers.join(', '),
              deposed.term,
            ),
            { campaigns: failedCampaigns.length, term: deposed.term },
          ),
        ];
  return {
    healed,
    links: [
      ...(cut ? [cut.link] : originLinks(record, rootBefore(record, deposed.seq)).slice(0, 1)),
      ...campaignLinks,
      ...(healed ? [healed.link] : []),
      linkAt(
        deposed,
        previous.host,
        msg('steppedDownForTerm', previous.host, previous.term, by ?? '', deposed.term),
        { had: previous.term, term: deposed.term },
      ),
    ],
  };
}
