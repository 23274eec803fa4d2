// Holds the page's branches, and which branch and moment are shown. A branch is one run of the simulation. A command
// that is typed in the past starts a new branch from that moment.

import { messageChange } from '../../../lab/observe/raft/messages.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { hour, minute } from '../../../simulation/model/duration.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import type { Branch, ToPage, ToWorker } from '../protocol.ts';
import { replayTo, replayUntil } from './past.ts';
import { type PastView, viewAt } from './past-view.ts';
import type { Run } from './run.ts';
import { sameUntil } from './what-if.ts';
import type { PageBranch } from './worlds.ts';

/** How far "run until something happens" looks ahead, in virtual time. */
const maxLookAhead = hour;

export class Branches {
  /** Empty until a world has started. */
  all: PageBranch[] = [];
  readonly #post: (message: ToPage) => void;
  #shown = 0;
  #past: PastView | undefined;
  /** The last replay up to a moment in the past. Queries and a new branch at that moment share it. */
  #replay: { readonly of: Run; readonly run: Run } | undefined;

  constructor(post: (message: ToPage) => void) {
    this.#post = post;
  }

  /** The index of the branch that is shown. */
  get shown(): number {
    return this.#shown;
  }

  get branch(): PageBranch {
    const branch = this.all[this.#shown];
    assert(branch !== undefined, 'a world has started');
    return branch;
  }

  get run(): Run {
    return this.branch.run;
  }

  /** Set while a past moment is shown. */
  get past(): PastView | undefined {
    return this.#past;
  }

  /** The moment that is shown. */
  get now(): number {
    return this.#past?.world.now ?? this.run.now;
  }

  /** The swarm at that moment. */
  get swarm(): Swarm {
    return this.#past?.swarm ?? this.run.swarm;
  }

  /** Shows the present of a branch. */
  show(branch: number): void {
    this.#shown = branch;
    this.#replay = undefined;
    this.#past = undefined;
    this.send();
  }

  seek(to: number): void {
    this.#past = to >= this.run.now ? undefined : viewAt(this.run, Math.max(0, to));
  }

  /** Keeps showing the current moment while the run continues. */
  freeze(): void {
    this.#past = viewAt(this.run, this.now);
  }

  /** Moves forward through the past, at most to the present. */
  playPast(to: number): void {
    const { world } = this.run.swarm;
    if (to >= world.now) this.#past = undefined;
    else if (this.#past !== undefined) replayTo(this.#past.world, world, to);
  }

  /** Moves to a neighbouring event. In the present, moving forward runs the world. */
  async step(by: Extract<ToWorker, { readonly kind: 'step' }>['by']): Promise<void> {
    const { run, now } = this;
    const { world } = run.swarm;
    if (by === 'timelineEvent') {
      const next = run.timeline.marks.timelineEvents.find(({ at }) => at > now);
      if (next !== undefined) this.seek(next.at);
      else {
        this.#past = undefined;
        const { happened } = run.timeline;
        await run.advance(run.now + maxLookAhead, () => run.timeline.happened === happened);
      }
    } else if (by === 'message') await this.#stepToMessage();
    else if (by === 'event-back') this.seek(run.past.around(world, now).before);
    else if (this.#past === undefined) await run.advance(world.nextAt ?? world.now);
    else this.seek(run.past.around(world, now).after);
  }

  /** Moves on until a Raft message is sent, arrives or is lost, for at most a minute. */
  async #stepToMessage(): Promise<void> {
    const { run } = this;
    const { world } = this.swarm;
    const hasChanged = messageChange(world);
    if (this.#past !== undefined) {
      replayUntil(world, run.swarm.world, hasChanged);
      this.playPast(world.now);
      return;
    }
    await run.advance(run.now + minute, () => !hasChanged());
    // Finish all events of this moment, because a replay would type a line only after them.
    await run.advance(run.now);
  }

  /** Replays `of` as a separate run that ends at the moment that is shown, with the shells and files of that moment. */
  async replayToNow(of = this.run): Promise<Run> {
    if (this.#replay?.of !== of || this.#replay.run.now !== this.now)
      this.#replay = { of, run: await sameUntil(of, this.now) };
    return this.#replay.run;
  }

  /** Adds the replay of a branch as a new branch, which starts with the typed `text`. @returns its index */
  add(run: Run, from: number, text: string): number {
    const [line = ''] = text.split('\n');
    const unchangedUntil = run.swarm.world.journal.length;
    this.#replay = undefined;
    return this.all.push({ name: line, run, parted: { from, at: run.now }, line, unchangedUntil }) - 1;
  }

  /** Sends the list of branches to the page. */
  send(): void {
    const branches = this.all.map(
      ({ name, parted, line, isLesson, trial, narration }, id): Branch => ({
        id,
        name,
        ...(parted && { parted }),
        ...(isLesson && { isLesson }),
        ...(trial && { trial }),
        ...(narration && { narration }),
        ...(line !== undefined && { line }),
      }),
    );
    this.#post({ kind: 'branches', branches, shown: this.#shown });
  }
}
