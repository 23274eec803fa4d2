// Finds the faults and commands ("inputs") that caused a harm which the chain of events does not reach, such
// as a lost packet. The run is replayed without the candidate inputs, which are then put back one at a time.
// An input is a cause if the harm returns with it. For example, if a request fails only when worker1 and
// worker2 have both crashed, omitting either crash prevents the harm: the result is two sets of one crash.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isFault, isReverse } from '../../../simulation/faults/records.ts';
import type { PlanStep } from '../../../simulation/sim/event.ts';
import { WorldError } from '../../../simulation/sim/world.ts';
import type { Event, Note, RunRecord } from '../record.ts';

/** Something bad that has happened. */
export interface Harm {
  /** The virtual time of the first input that `isAbsentIn` adds, such as a test request. */
  readonly start: number;
  /** The sequence numbers of inputs that other evidence points to. */
  readonly suspects: ReadonlySet<number>;
  /** Runs a world that has all its inputs scheduled, and says whether the harm stays away. */
  isAbsentIn(world: SwarmWorld): boolean;
}

export interface Causes {
  /**
   * Minimal sets of inputs, each oldest first. Omitting any one whole set prevents the harm. There are several sets if
   * the harm needed several things at once.
   */
  readonly sets: readonly (readonly Event[])[];
  /** `possible` counts the earlier inputs that can do harm, and `untried` those that the replay limits have skipped. */
  readonly possible: number;
  readonly untried: number;
}

const maxCandidates = 12;
/** This many of the latest inputs are tried, whatever they are. */
const alwaysTried = 6;
/** The budget of replayed events for finding one set of causes. All sets together get about twice that. */
const maxEvents = 300_000;

/** Faults that can do harm although `RunRecord.hits` lists no machine for them. */
const uncountedFaults: readonly Event['body']['kind'][] = ['leave-device', 'drop', 'delay'];
const harmfulCalls: readonly string[] = ['service.update', 'service.remove', 'node.update', 'node.remove'];
const harmfulCommands: readonly Event['body']['kind'][] = [
  'node.kill',
  'node.signal',
  'node.stop',
  'node.hang',
  'node.pause-container',
  'node.remove-container',
  'node.disconnect-container',
  'node.stop-daemon',
  'node.leave',
];

/** Finds the inputs that caused a harm. @param record the run up to the harm */
export function inputsBehind(record: RunRecord, harm: Harm): Causes {
  const possible = record.events.filter((event) => canHarm(record, event));
  const isLikely = ({ kind, seq }: Event) => kind === 'fault' || harm.suspects.has(seq);
  const candidates = candidatesAmong(record, possible, isLikely);
  const [first] = candidates;
  if (first === undefined) return { sets: [], possible: possible.length, untried: possible.length };
  const start = Math.min(first.at, harm.start);
  const base = record.worldBefore(start);
  const steps = record.world.journal.filter(({ at }) => at >= start);
  const originalRejections = record.notes.filter(({ at, note }) => at >= start && isRejection(note)).length;
  const sets: (readonly Event[])[] = [];
  let replayedEvents = 0;
  const preventsHarm = (omitted: readonly Event[]): boolean => {
    if (omitted.length === 0) return false;
    const world = base.fork();
    let rejected = 0;
    world.watch({
      event: (event) => {
        if (missesContainer(world, event)) rejected += 1;
      },
      note: (_host, note) => {
        if (isRejection(note)) rejected += 1;
      },
    });
    world.schedule(stepsWithout(record, steps, omitted));
    try {
      // An omission changes the versions of objects and the IDs of containers. A known cause may then be
      // rejected as out of sequence, or miss its container, which proves nothing about the omitted input.
      return harm.isAbsentIn(world) && (sets.length === 0 || rejected <= originalRejections);
    } catch (error) {
      // A later input may need an omitted one, as a wipe needs a crash.
      if (error instanceof WorldError) return false;
      throw error;
    } finally {
      replayedEvents += world.handled - base.handled;
    }
  };
  // Any routine command may have decided a placement, so only likely inputs count as further causes.
  let left = candidates;
  while (left.length > 0 && replayedEvents <= 2 * maxEvents) {
    const needed = smallestSet(left, preventsHarm);
    if (needed.length > 0) sets.push(withoutReverses(needed));
    left = needed.length === 0 ? [] : left.filter((event) => isLikely(event) && !needed.includes(event));
  }
  return { sets, possible: possible.length, untried: possible.length - candidates.length + left.length };
}

/** A minimal set of inputs whose omission prevents the harm. Empty if none is found. */
function smallestSet(
  candidates: readonly Event[],
  preventsHarm: (omitted: readonly Event[]) => boolean,
): readonly Event[] {
  // If omitting all candidates fails, omit only the faults: the good outcome may need one of the commands.
  const faults = candidates.filter(({ kind }) => kind === 'fault');
  const tiers = faults.length < candidates.length ? [candidates, faults] : [candidates];
  let needed = tiers.find(preventsHarm) ?? [];
  for (const event of needed) {
    const others = needed.filter((other) => other !== event);
    if (preventsHarm(others)) needed = others;
  }
  return needed;
}

/** Drops the second of the two faults with which one command changes a link in both directions. */
function withoutReverses(events: readonly Event[]): readonly Event[] {
  return events.filter(({ body }, i) => {
    const previous = events[i - 1]?.body;
    return !(isFault(body) && previous !== undefined && isFault(previous) && isReverse(body, previous));
  });
}

/** Chooses as many inputs as the replay limits allow: the latest, then the likely ones, then the rest. Oldest first. */
function candidatesAmong(
  { events }: RunRecord,
  possible: readonly Event[],
  isLikely: (event: Event) => boolean,
): readonly Event[] {
  const affordable: Event[] = [];
  for (const event of possible.toReversed()) {
    const replays = Math.min(affordable.length, maxCandidates - 1) + 3;
    if ((events.length - 1 - events.lastIndexOf(event)) * replays > maxEvents) break;
    affordable.push(event);
  }
  const ranked = new Set([
    ...affordable.slice(0, alwaysTried),
    ...affordable.filter(isLikely),
    ...affordable,
  ]);
  const chosen = new Set([...ranked].slice(0, maxCandidates));
  return possible.filter((event) => chosen.has(event));
}

function canHarm(record: RunRecord, { kind, body, seq, cause }: Event): boolean {
  if (cause !== 0) return false;
  if (kind === 'fault')
    return record.hits.has(seq) || record.registryOutages.has(seq) || uncountedFaults.includes(body.kind);
  return body.kind === 'node.call'
    ? harmfulCalls.includes(body.call.method)
    : harmfulCommands.includes(body.kind);
}

function isRejection(note: Note['note']): boolean {
  return note.kind === 'answer' && 'reply' in note && note.reply.method === 'control.failed';
}

function missesContainer(world: SwarmWorld, event: Event): boolean {
  if (event.kind !== 'command' || !('taskId' in event.body)) return false;
  const state = world.stateOf(event.to);
  return state?.role === 'node' && !state.daemon.containers.has(event.body.taskId);
}

/**
 * Returns the steps without the omitted inputs. Every change to the registry, such as a push, carries the registry's
 * whole state, so an omitted registry outage is also removed from the changes made during it.
 */
function stepsWithout(
  record: RunRecord,
  steps: readonly PlanStep<SwarmTypes>[],
  omitted: readonly Event[],
): readonly PlanStep<SwarmTypes>[] {
  let isOutageOmitted = false;
  return steps.flatMap((step): readonly PlanStep<SwarmTypes>[] => {
    const event = omitted.find((each) => isEventOf(step, each));
    if (event !== undefined) {
      isOutageOmitted ||= record.registryOutages.has(event.seq);
      return [];
    }
    const fault = step.input.kind === 'fault' ? step.input.fault : undefined;
    if (fault?.kind !== 'configure' || fault.config.role !== 'registry') return [step];
    isOutageOmitted &&= fault.config.state.down;
    if (!isOutageOmitted) return [step];
    const config = { ...fault.config, state: { ...fault.config.state, down: false } };
    return [{ at: step.at, input: { kind: 'fault', fault: { ...fault, config } } }];
  });
}

function isEventOf({ at, input }: PlanStep<SwarmTypes>, event: Event): boolean {
  return at === event.at && (input.kind === 'fault' ? input.fault : input.body) === event.body;
}
