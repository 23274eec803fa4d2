// Moves through the recorded past of the shown branch: to a moment, or through a chapter or a step of a presentation.

import { violationsIn } from '../property-view.ts';
import type { Playback } from '../protocol.ts';
import type { Branches } from './branches.ts';
import { type ChapterRequest, playbackOf, slowPeriodsOf } from './chapters.ts';
import type { Pace } from './pace.ts';
import type { TerminalFeed } from './terminal-feed.ts';

export class PastPlayer {
  readonly #branches: Branches;
  readonly #pace: Pace;
  readonly #terminals: TerminalFeed;
  /** The end of the chapter that is being played. Time pauses there. */
  #chapterEnd: number | undefined;
  /** The elections in that chapter, which are played in slow motion. */
  #slowPeriods: readonly Playback[] = [];
  /** The time of the step that is being played. Violations on the way do not pause time. */
  #stepAt: number | undefined;

  constructor(branches: Branches, pace: Pace, terminals: TerminalFeed) {
    this.#branches = branches;
    this.#pace = pace;
    this.#terminals = terminals;
  }

  /** The speed of the shown moment. The past is slowed down only for the elections of a chapter. */
  get actualSpeed(): number {
    const { past, now } = this.#branches;
    if (past === undefined) return this.#pace.slowedSpeed;
    const slow = this.#slowPeriods.filter(
      ({ from, to }) => this.#pace.slowsElections && from <= now && now < to,
    );
    return Math.min(this.#pace.speed, ...slow.map(({ speed }) => speed));
  }

  /** Whether a step is being played, or time has paused at its end. */
  get isInStep(): boolean {
    return this.#branches.now <= (this.#stepAt ?? -1);
  }

  /** The virtual times at which the shown branch violates a property or loses data, in order. */
  get #violationTimes(): readonly number[] {
    const { run, trial } = this.#branches.branch;
    if (trial?.loss !== undefined) return [trial.loss.at];
    return violationsIn(run.timeline.marks.properties).map(({ at }) => at);
  }

  seek(to: number): void {
    this.#stepAt = undefined;
    this.#terminals.dropQueries();
    this.#branches.seek(to);
  }

  /** Plays the past up to `due`, but pauses at a violation or the end of a chapter on the way. */
  advance(due: number): void {
    const { now } = this.#branches;
    const to = Math.min(due, ...this.#slowPeriods.map(({ from }) => from).filter((at) => at > now));
    const violations = now < (this.#stepAt ?? 0) ? [] : this.#violationTimes;
    const stops = [...violations, this.#chapterEnd ?? 0].filter((at) => at > now && at <= to);
    if (stops.length > 0) this.#pace.speed = 0;
    this.#branches.playPast(Math.min(to, ...stops));
  }

  playChapter(request: ChapterRequest): void {
    const { narration } = this.#branches.branch;
    const playback = narration && playbackOf(narration, this.#branches.now, request);
    if (playback === undefined) return;
    const { timelineEvents } = this.#branches.run.timeline.marks;
    this.#play(playback, slowPeriodsOf(timelineEvents, playback.from, playback.to));
  }

  playStep(playback: Playback): void {
    this.#play(playback, []);
    this.#stepAt = playback.to;
  }

  #play({ from, to, speed }: Playback, slowPeriods: readonly Playback[]): void {
    this.seek(from);
    this.#chapterEnd = to;
    this.#slowPeriods = slowPeriods;
    this.#pace.speed = speed;
    this.#pace.skipElapsed();
  }

  pauseAtFirstViolation(): void {
    const [first] = this.#violationTimes;
    if (first === undefined) return;
    this.#pace.speed = 0;
    this.seek(first);
  }

  /** Resets the speed when the user takes over from a scenario, whose chapters have set the speed so far. */
  handOver(): void {
    if (this.#chapterEnd !== undefined) this.#pace.speed = 1;
    this.#chapterEnd = undefined;
  }

  /** Forgets the chapter or step, which belongs to the branch that was shown before. */
  reset(): void {
    this.#chapterEnd = undefined;
    this.#stepAt = undefined;
    this.#slowPeriods = [];
  }
}
