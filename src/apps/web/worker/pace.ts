// Controls the speed of virtual time in the playground: the chosen speed, or slow motion during an election
// and when a node is marked down (a "loss"). It also pauses when a property is violated.

import type { Run } from './run.ts';
import type { Timeline } from './timeline.ts';

/** The speed during an election. */
export const slowMotion = 0.001;
/** The maximum duration of slow motion, in wall-clock milliseconds. */
const maxSlowMotion = 15_000;
/** Wall-clock milliseconds of slow motion after a node is marked down, before its tasks are placed again. */
const lossShown = 2_500;

export class Pace {
  /** Virtual time per wall-clock time; 0 while paused. */
  speed = 0;
  /** Whether slow motion is enabled, for losses as well as elections. */
  slowsElections = false;
  /** Wall-clock time in milliseconds. */
  readonly #clock: () => number;
  /** The wall-clock time at which the slow motion for an election ends. */
  #electionShownUntil = 0;
  /** The number of elections seen, so that each is slowed down only once. */
  #electionsSeen = 0;
  /** The number of losses seen, and the wall-clock time at which the slow motion for a loss ends. */
  #losses = { seen: 0, shownUntil: 0 };
  /** The number of violations seen, so that each pauses only once. */
  #violationsSeen = 0;
  /** Virtual time that is due but has not run yet: a fraction of a microsecond. */
  #remainder = 0;
  /** The wall-clock time of the last turn. */
  #lastTurnAt: number;

  constructor(clock: () => number) {
    this.#clock = clock;
    this.#lastTurnAt = clock();
  }

  /** The chosen speed, or less during slow motion. */
  get slowedSpeed(): number {
    return this.#clock() < Math.max(this.#electionShownUntil, this.#losses.shownUntil)
      ? Math.min(slowMotion, this.speed)
      : this.speed;
  }

  /** The wall-clock milliseconds from the last turn to the turn that starts at `now`. */
  takeElapsed(now: number): number {
    const elapsed = now - this.#lastTurnAt;
    this.#lastTurnAt = now;
    return elapsed;
  }

  /** Discards the wall-clock time since the last turn, so that no virtual time becomes due for it. */
  skipElapsed(): void {
    this.#lastTurnAt = this.#clock();
  }

  /** The whole microseconds of virtual time that are due after `elapsed` wall-clock milliseconds at `speed`. */
  takeDue(elapsed: number, speed: number): number {
    this.#remainder += elapsed * 1_000 * speed;
    const due = Math.floor(this.#remainder);
    this.#remainder -= due;
    return due;
  }

  /** Switches to another branch. Its past elections and violations cause no slow motion or pause. */
  switchTo({ timeline, properties }: Run): void {
    this.#remainder = 0;
    this.#electionsSeen = timeline.campaigns;
    this.#losses = { seen: timeline.losses, shownUntil: 0 };
    this.#violationsSeen = properties.violations;
  }

  /** Pauses if a property has just been violated. @returns whether it did */
  detectViolation({ properties: { violations } }: Run): boolean {
    if (violations === this.#violationsSeen) return false;
    this.#violationsSeen = violations;
    this.speed = 0;
    return true;
  }

  /** Starts slow motion if a node has just been marked down at speed 1. @returns whether it did */
  detectLoss({ losses }: Timeline): boolean {
    const isShown = losses > this.#losses.seen && this.slowsElections && this.speed === 1;
    this.#losses.seen = losses;
    if (isShown) this.#losses.shownUntil = this.#clock() + lossShown;
    return isShown;
  }

  endSlowMotion(): void {
    this.#electionShownUntil = 0;
  }

  /** Starts slow motion if an election has just started and the page shows it. @returns whether it did */
  detectElection(timeline: Timeline, showsRaft: boolean): boolean {
    const { campaigns } = timeline;
    const isNew = campaigns > this.#electionsSeen;
    this.#electionsSeen = campaigns;
    if (this.#electionShownUntil > 0 && timeline.hasWorkingLeader) this.endSlowMotion();
    if (!isNew || !showsRaft || !this.slowsElections || this.speed <= slowMotion) return false;
    this.#electionShownUntil = this.#clock() + maxSlowMotion;
    this.#remainder = 0;
    return true;
  }
}
