// Random faults come in rounds: a round hits some machines, one after the other, and then repairs them all. A
// round is generated as numbers that fit any swarm, in which 0 is the mildest choice. It gets its machines
// only when it runs (fault-targets.ts).

import { defaultFaultKinds, type FaultKind, kindOf } from '../../../simulation/faults/kinds.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import { Streams } from '../../../simulation/sim/random.ts';
import { defaultRounds, type FaultOptions, parseDurationRange } from '../fault-options.ts';

/**
 * What a fault is aimed at: any worker or manager, the leader, a machine that runs the service of a property,
 * or all machines of a zone. Repeated entries are more likely.
 */
export const aims = [
  ...['worker', 'worker', 'worker', 'manager', 'manager', 'leader'],
  ...['service', 'service', 'service', 'domain'],
] as const;

export interface FaultPick {
  readonly kind: FaultKind;
  readonly aim: (typeof aims)[number];
  /** Chooses among the machines that fit the aim, modulo their number. */
  readonly index: number;
  /** Seconds until the next fault of the round, from 0 to `maxGap`. */
  readonly gap: number;
}

export interface Round {
  readonly picks: readonly FaultPick[];
  /** From 0 to `maxLength`. `timingOf` turns it into the time for which all faults are in effect together. */
  readonly length: number;
  /** From 0 to `maxMoment`. `startOf` turns it into the time at which the round starts. */
  readonly moment: number;
}

export const maxGap = 10;
export const maxLength = 99;
export const maxMoment = 99_999;

/** A crash is the most common failure, so it is three times as likely as another default kind. */
export function kindsOf({ kinds }: FaultOptions): readonly FaultKind[] {
  return kinds?.map(kindOf) ?? ['crash', 'crash', ...defaultFaultKinds];
}

/** The rounds of one seed. A change to the order or range of the draws changes the run of every seed. */
export function randomRounds(seed: string, options: FaultOptions, maxPicks: number): readonly Round[] {
  const random = new Streams(seed, () => {}).stream('trouble');
  const kinds = kindsOf(options);
  const oneTo = <T>(most: number, item: () => T): T[] => Array.from({ length: 1 + random.draw(most) }, item);
  return oneTo(options.rounds ?? defaultRounds, () => ({
    picks: oneTo(maxPicks, () => ({
      kind: kinds[random.draw(kinds.length)] ?? 'crash',
      aim: aims[random.draw(aims.length)] ?? 'worker',
      index: random.draw(2 ** 24),
      gap: Math.max(0, random.draw(2 * maxGap + 1) - maxGap),
    })),
    length: random.draw(maxLength + 1),
    moment: random.draw(maxMoment + 1),
  }));
}

/** Times are in microseconds. */
export interface RoundTiming {
  /** When each fault starts, counted from the start of the round. */
  readonly starts: readonly number[];
  /** From the last start to the repair. `outlast` is longer than every limit of the properties. */
  readonly hold: number | 'outlast';
}

export function timingOf({ picks, length }: Round, { duration }: FaultOptions): RoundTiming {
  const range = duration === undefined ? undefined : parseDurationRange('duration', duration);
  // With a `duration`, the lengths 90 to 99 (a tenth of the rounds) all give its maximum.
  const hold =
    range === undefined ? defaultHold(length) : between(range.min, range.max, Math.min(1, length / 90));
  // All faults end together, so limit the starts to keep the first fault within the maximum duration.
  const latest = range === undefined || hold === 'outlast' ? Number.POSITIVE_INFINITY : range.max - hold;
  let next = 0;
  const starts = picks.map(({ gap }) => {
    const start = Math.min(next, latest);
    next += gap * second;
    return start;
  });
  return { starts, hold };
}

/** A blip that Swarm misses, an outage that ends while Swarm reacts, or one that it must recover from. */
function defaultHold(length: number): RoundTiming['hold'] {
  if (length < 25) return between(0, 5 * second, length / 25);
  return length < 65 ? between(5 * second, 55 * second, (length - 25) / 40) : 'outlast';
}

const precision = 100 * millisecond;

function between(min: number, max: number, share: number): number {
  return share === 1 ? max : min + Math.floor(((max - min) * share) / precision) * precision;
}

/** The part of a workload that follows `lab faults begin`. Times are in microseconds from there. */
export interface FaultWindow {
  readonly length: number;
  /** When the workload changed something. */
  readonly commands: readonly number[];
}

/** Delays from a command to a round: within its Raft commit, or while its containers start and stop. */
const delays = [0, 2, 20, 100, 300, 1_000, 2_000, 4_000, 6_000].map((time) => time * millisecond);

/**
 * The earliest start of a round. An odd `moment` selects a time anywhere in the window. An even `moment`, or
 * any in an empty window, selects a command (time 0 if there is none) and one of the `delays` after it.
 */
export function startOf({ moment }: Round, { length, commands }: FaultWindow): number {
  const choice = Math.floor(moment / 2);
  if (moment % 2 === 1 && length > 0) return between(0, length, moment / (maxMoment + 1));
  const command = commands[Math.floor(choice / delays.length) % commands.length] ?? 0;
  return command + (delays[choice % delays.length] ?? 0);
}
