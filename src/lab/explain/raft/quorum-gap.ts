// For how long before an election no leader had a majority, and why. An outage may end with several elections, and
// a frozen leader steps down only when it is over, so neither of those times says when it began.

import { second } from '../../../simulation/model/duration.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import type { ChainLink } from '../draft.ts';
import { lastDisruption, lastRecovery } from '../origins/disruptions.ts';
import type { RunRecord } from '../record.ts';
import { type RaftNote, raftNotes, ticksOn } from './raft-facts.ts';

/** A leadership that lasts this long separates two outages. */
const stable = 30 * second;

interface QuorumGap {
  /** Microseconds without a majority. */
  readonly length: number;
  /** What took the managers away, oldest first, and the last repair. */
  readonly links: readonly ChainLink[];
}

/** Undefined if no fault or command had taken a manager away when the gap began. */
export function quorumGapBefore(
  record: RunRecord,
  won: RaftNote,
  managers: readonly string[],
): QuorumGap | undefined {
  // A follower answers each heartbeat, so this much silence is no accident.
  const silence = (2 + Math.max(1, ...managers.map((host) => ticksOn(record, host).heartbeatTick))) * second;
  let length = 0;
  let start = won.at;
  let next = won.at;
  for (const contact of majorityContacts(record, won, managers.length, silence).toReversed()) {
    if (start - next >= stable) break;
    if (next - contact > silence) {
      length += next - contact;
      start = contact;
    }
    next = contact;
  }
  const begun = record.lastEvent(won.seq, ({ at }) => at <= start + silence)?.seq ?? won.seq;
  const byTime = (a: ChainLink, b: ChainLink) => a.at - b.at;
  const causes = managers.flatMap((host) => lastDisruption(record, host, begun)?.link ?? []).sort(byTime);
  if (causes.length === 0) return undefined;
  const repairs = managers
    .flatMap((host) => lastRecovery(record, host, won.seq)?.link ?? [])
    .filter(({ at }) => at > start);
  return { length, links: [...causes, ...repairs.sort(byTime).slice(-1)] };
}

/** The times before an election at which a leader had recent answers from a majority. */
function majorityContacts(
  record: RunRecord,
  won: RaftNote,
  members: number,
  silence: number,
): readonly number[] {
  const leaders = new Map(raftNotes(record, 'raft.elected').map(({ term, host }) => [term, host]));
  const lastAnswers = new Map<string, number>();
  const contacts: number[] = [];
  for (const { at, seq, from, to, body } of record.events) {
    if (seq === won.seq) break;
    if (body.kind !== 'raft' || leaders.get(body.message.term) !== to) continue;
    if (body.message.kind !== 'heartbeat-response' && body.message.kind !== 'append-response') continue;
    lastAnswers.set(from, at).set(to, at);
    const recent = [...lastAnswers.values()].filter((time) => at - time <= silence);
    if (recent.length >= majority(members)) contacts.push(at);
  }
  return contacts;
}
