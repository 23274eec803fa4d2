// Finds the faults and commands that caused something which the chain of events does not reach, such as a lost
// packet: the run is replayed without them, and each is put back until the harm returns.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isFault, isReverse } from '../../../simulation/faults/records.ts';
import type { PlanStep } from '../../../simulation/sim/event.ts';
import { WorldError } from '../../../simulation/sim/world.ts';
import type { Event, RunRecord } from '../record.ts';

/** Something bad that has happened. */
export interface Harm {
  /** The event in which it showed. */
  readonly seq: number;
  /** When the trial's own inputs begin. */
  readonly start: number;
  /** Runs a world that has all its inputs scheduled, and says whether the harm stays away. */
  isAbsentIn(world: SwarmWorld): boolean;
}

const maxCandidates = 12;
/** Of all replays together, estimated from the run itself. */
const maxEvents = 300_000;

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

/** The inputs without which the harm stays away, and none of which can be put back. Oldest first; empty if none is found. */
export function inputsBehind(record: RunRecord, harm: Harm): readonly Event[] {
  const candidates = candidatesBefore(record, harm.seq);
  const [first] = candidates;
  if (first === undefined) return [];
  const start = Math.min(first.at, harm.start);
  const base = record.worldBefore(start);
  const steps = record.world.journal.filter(({ at }) => at >= start);
  const helps = (omitted: readonly Event[]): boolean => {
    const world = base.fork();
    world.schedule(steps.filter((step) => !omitted.some((event) => isEventOf(step, event))));
    try {
      return harm.isAbsentIn(world);
    } catch (error) {
      // A later input may need an omitted one, as a wipe needs a crash.
      if (error instanceof WorldError) return false;
      throw error;
    }
  };
  // A command may also be what makes the good outcome possible.
  const faults = candidates.filter(({ kind }) => kind === 'fault');
  const tiers = faults.length > 0 && faults.length < candidates.length ? [candidates, faults] : [candidates];
  let needed = tiers.find(helps) ?? [];
  for (const event of needed) {
    const others = needed.filter((other) => other !== event);
    if (helps(others)) needed = others;
  }
  return needed.filter(({ body }, i) => {
    const previous = needed[i - 1]?.body;
    return !(isFault(body) && previous !== undefined && isFault(previous) && isReverse(body, previous));
  });
}

/** The latest inputs before event `seq` that can do harm, as many as the bounds allow. Oldest first. */
function candidatesBefore(record: RunRecord, seq: number): readonly Event[] {
  const end = record.events.findIndex((event) => event.seq === seq);
  const found: Event[] = [];
  for (let i = end; found.length < maxCandidates && (end - i) * (found.length + 3) <= maxEvents; i--) {
    const event = record.events[i];
    if (event === undefined) break;
    if (canHarm(record, event)) found.unshift(event);
  }
  return found;
}

function canHarm(record: RunRecord, { kind, body, seq, cause }: Event): boolean {
  if (cause !== 0) return false;
  if (kind === 'fault') return record.hits.has(seq);
  return body.kind === 'node.call'
    ? harmfulCalls.includes(body.call.method)
    : harmfulCommands.includes(body.kind);
}

function isEventOf({ at, input }: PlanStep<SwarmTypes>, event: Event): boolean {
  return at === event.at && (input.kind === 'fault' ? input.fault : input.body) === event.body;
}
