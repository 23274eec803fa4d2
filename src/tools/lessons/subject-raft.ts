// The states behind a lesson's pictures of an election (`vote`) and of a Raft log `entry` (see subject-state.ts).

import type { SwarmEvent } from '../../lab/observe/timeline/swarm-event.ts';
import type { LogCopy, SplitVote, ViewModel } from '../../lab/observe/view-model/view-model.ts';
import type { VoteRefusal } from '../../simulation/manager/context.ts';

/** The past events that the current view model does not show. `at` is virtual time, in microseconds. */
export type RaftEvent = Extract<
  SwarmEvent,
  { readonly what: 'no-leader' | 'asks' | 'leads' | 'refused' | 'discarded' }
>;

/** One manager's attempt to lead one term. */
export interface Candidacy {
  readonly candidate: string;
  readonly term: number;
  readonly refusals: readonly { readonly voter: string; readonly refusal: VoteRefusal }[];
  readonly hasWon: boolean;
}

export interface VoteState {
  readonly kind: 'vote';
  readonly leader: { readonly name: string; readonly term: number } | undefined;
  /** How long the latest period without a leader has lasted, in microseconds. Undefined if none is known. */
  readonly leaderless: number | undefined;
  /** The candidacies since that period began, oldest first. */
  readonly candidacies: readonly Candidacy[];
  readonly split: SplitVote | undefined;
}

export function voteState(picture: ViewModel, events: readonly RaftEvent[]): VoteState | undefined {
  const { managers, split, now } = picture;
  if (managers.length === 0) return undefined;
  const lost = events.findLast(({ what }) => what === 'no-leader');
  const since = lost === undefined ? [] : events.slice(events.indexOf(lost));
  const won = since.find(({ what }) => what === 'leads');
  const leader = managers.find(({ name }) => name === picture.leader);
  return {
    kind: 'vote',
    leader: leader && { name: leader.name, term: leader.term },
    leaderless: lost && (won?.at ?? now) - lost.at,
    candidacies: since.flatMap((event) =>
      event.what === 'asks' ? candidacyOf(event.machine, event.term, since) : [],
    ),
    split,
  };
}

function candidacyOf(candidate: string, term: number, events: readonly RaftEvent[]): Candidacy {
  const ofTerm = events.filter((event) => 'term' in event && event.term === term);
  return {
    candidate,
    term,
    refusals: ofTerm.flatMap((event) =>
      event.what === 'refused' && event.candidate === candidate
        ? { voter: event.machine, refusal: event.refusal }
        : [],
    ),
    hasWon: ofTerm.some((event) => event.what === 'leads' && event.machine === candidate),
  };
}

export interface EntryState {
  readonly kind: 'entry';
  readonly index: number;
  /** The object that it changes, if it is a single one. */
  readonly name: string | undefined;
  /** `conflict`: a newer log has another entry at this index. `discarded`: that other entry has replaced this one. */
  readonly fate: 'committed' | 'uncommitted' | 'conflict' | 'discarded';
  /** The managers that have it, or that have discarded it. */
  readonly holders: readonly string[];
  readonly managers: number;
}

/** @param name an object, an index such as `#21`, or empty for the newest entry */
export function entryState(
  name: string,
  { log, managers }: ViewModel,
  events: readonly RaftEvent[],
): EntryState | undefined {
  const base = { kind: 'entry', name, managers: managers.length } as const;
  const holdersAt = (column: number, isHeld: (copy: LogCopy) => boolean): string[] =>
    managers.flatMap(({ name, copies }) => (copies[column] && isHeld(copies[column]) ? name : []));

  const column = log.findLastIndex(({ subject, index }) => ['', subject, `#${index}`].includes(name));
  const entry = log[column];
  if (entry !== undefined) {
    const isCommitted = holdersAt(column, ({ state }) => state === 'committed').length > 0;
    const isUnconfirmed = holdersAt(column, ({ state }) => state === 'unconfirmed').length > 0;
    return {
      ...base,
      name: entry.subject,
      index: entry.index,
      fate: isCommitted || isUnconfirmed ? 'committed' : 'uncommitted',
      holders: holdersAt(column, ({ state }) => !['absent', 'conflict', 'unknown'].includes(state)),
    };
  }
  for (const [i, { index }] of log.entries()) {
    const holders = holdersAt(i, (copy) => copy.state === 'conflict' && copy.subject === name);
    if (holders.length > 0) return { ...base, index, fate: 'conflict', holders };
  }
  const discard = events.findLast((event) => event.what === 'discarded' && event.subject === name);
  if (discard?.what !== 'discarded') return undefined;
  return { ...base, index: discard.first, fate: 'discarded', holders: [discard.machine] };
}
