// Raft queries on a run record: campaigns, votes, election timers and the last contact with a leader.

import type { ManagerNote } from '../../../simulation/manager/context.ts';
import { second } from '../../../simulation/model/duration.ts';
import { defaultTicks, type RaftTicks } from '../../../simulation/model/raft-ticks.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { isTrigger } from '../origins/root.ts';
import type { Draw, Event, RunRecord } from '../record.ts';

type RaftNoteKind = Extract<ManagerNote, { readonly term: number }>['kind'];

export interface RaftNote {
  readonly at: number;
  readonly seq: number;
  readonly host: string;
  readonly term: number;
}

export function raftNotes(record: RunRecord, kind: RaftNoteKind): readonly RaftNote[] {
  return record.notes.flatMap(({ note, at, seq, host }) =>
    note.kind === kind && 'term' in note ? [{ at, seq, host, term: note.term }] : [],
  );
}

/** The command, fault or timer that triggered an event. */
export function rootBefore(record: RunRecord, seq: number): Event {
  let event = record.eventOf(seq);
  while (!isTrigger(event) && event.cause > 0) event = record.eventOf(event.cause);
  return event;
}

/** The managers that voted for the winner, starting with the winner itself. */
export function votersFor(record: RunRecord, { host, term, seq }: RaftNote): readonly string[] {
  const voters = new Set([host]);
  // A restored backup repeats terms, so only the votes of this campaign count.
  const start = rootBefore(record, seq).seq;
  for (const event of record.events) {
    if (event.kind !== 'message' || event.to !== host || event.body.kind !== 'raft') continue;
    const { message } = event.body;
    if (message.kind !== 'vote-response' || message.term !== term || !message.granted) continue;
    if (record.isBefore(start, event.seq) && !record.isBefore(seq, event.seq)) voters.add(event.from);
  }
  return [...voters];
}

/** The manager that sent the first message of a term. */
export function firstOfTerm(record: RunRecord, term: number): string | undefined {
  return record.events.find(
    ({ kind, body }) => kind === 'message' && body.kind === 'raft' && body.message.term === term,
  )?.from;
}

/** A campaign: its event, and the length in ticks of the election timeout that expired. */
interface Campaign {
  readonly seq: number;
  readonly at: number;
  readonly timeout: number;
}

/** A manager's campaigns between two events. Each one is a tick on which it picked a new election timeout. */
export function campaignsOf(
  record: RunRecord,
  host: string,
  after: number,
  before: number,
): readonly Campaign[] {
  const draws = record.draws.filter(({ stream }) => stream === `election/${host}`);
  return draws.flatMap(({ seq, at }, i) => {
    const ended = draws[i - 1];
    const isCampaign =
      record.eventOf(seq).body.kind === 'manager.tick' &&
      record.isBefore(after, seq) &&
      record.isBefore(seq, before);
    return ended !== undefined && isCampaign ? [{ seq, at, timeout: timeoutTicks(ended) }] : [];
  });
}

/** Whether a manager began a campaign on this tick. */
export function isCampaign({ draws }: RunRecord, tick: Event): boolean {
  return draws.some(({ stream, seq }) => seq === tick.seq && stream === `election/${tick.to}`);
}

/** The random draw that set the election timer that expired in event `seq`. */
export function drawBefore(record: RunRecord, host: string, seq: number): Draw | undefined {
  return record.draws.findLast(
    (draw) => draw.stream === `election/${host}` && record.isBefore(draw.seq, seq),
  );
}

/** The election timeouts of the other running managers. */
export function electionTimeoutsOfOthers(
  record: RunRecord,
  host: string,
  seq: number,
): readonly (readonly [string, number])[] {
  const hosts = new Set(
    record.draws.flatMap(({ stream }) =>
      stream.startsWith('election/') ? [stream.slice('election/'.length)] : [],
    ),
  );
  hosts.delete(host);
  return [...hosts].flatMap((other) => {
    const draw = drawBefore(record, other, seq);
    const silent = lastDisruption(record, other, seq);
    return draw === undefined || silent !== undefined ? [] : [[other, timeoutTicks(draw)] as const];
  });
}

/** The length of an election timeout, in ticks of 1 s. */
export function timeoutTicks({ bound, drawn }: Draw): number {
  return bound + drawn;
}

/** The Raft timers of a machine's daemon. */
export function ticksOn({ world }: RunRecord, host: string): RaftTicks {
  const config = world.configOf(host);
  return (config?.role === 'node' ? config.raft.ticks : undefined) ?? defaultTicks;
}

/** The shortest and the longest election timeout that these managers can have, in ticks. */
export function timeoutRange(record: RunRecord, hosts: readonly string[]): readonly [number, number] {
  const ticks = hosts.map((host) => ticksOn(record, host).electionTick);
  return [Math.min(...ticks), 2 * Math.max(...ticks) - 1];
}

/** The last message from a leader that `host` received before `start`, within a minute or three of its longest timeouts. */
export function lastHeard(record: RunRecord, host: string, start: Event): Event | undefined {
  const window = 6 * Math.max(defaultTicks.electionTick, ticksOn(record, host).electionTick) * second;
  return record.lastEvent(start.seq, (event) => {
    if (event.kind !== 'message' || event.to !== host || event.body.kind !== 'raft') return false;
    const { kind } = event.body.message;
    return (kind === 'append' || kind === 'heartbeat' || kind === 'snapshot') && start.at - event.at < window;
  });
}
