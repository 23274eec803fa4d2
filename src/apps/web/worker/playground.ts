// The playground's web worker: handles the page's messages, advances the shown branch (one of several
// alternative runs), and sends frames to draw. The caller owns the clock and calls `turn` repeatedly.
//
// `branches.run.now` is the present of the shown branch. `branches.now` is the shown moment, and can be
// earlier while `branches.past` is set. A run with `served` mirrors `swarmlab serve`, which sets its pace.

import type { BeginOutcome, ToPage, ToWorker } from '../protocol.ts';
import { nameAfterFirstChange } from './branch-name.ts';
import { Branches } from './branches.ts';
import { bugText } from './bug-text.ts';
import { Comparison } from './comparison.ts';
import { DiscardGuard } from './discard-guard.ts';
import { Frames, objectCount } from './frames.ts';
import type { FrameMasks } from './hidden-values.ts';
import { Lessons } from './lessons.ts';
import { Pace } from './pace.ts';
import { PastPlayer } from './past-player.ts';
import { Questions } from './questions.ts';
import { printIn, Run } from './run.ts';
import { follow } from './server-run.ts';
import { TerminalFeed } from './terminal-feed.ts';
import { focusOf, startOf } from './trial.ts';
import { Typing } from './typing.ts';
import { restoreDiscarded } from './what-if.ts';
import { type Why, whyHere } from './why.ts';
import { hasWork, trialIndex } from './work.ts';
import { openWorld, type PageBranch, runOf } from './worlds.ts';

export { Explainer, whyThere } from './why.ts';

/** The minimum time between two frames, in milliseconds. */
const minFrameGap = 12;

/** An estimate of how many machines and tasks fit into the memory of a tab. Browsers do not report the limit. */
const defaultMaxObjects = 60_000;

type Begin = Extract<ToWorker, { readonly kind: 'begin' }>;
type ShowTrial = Extract<ToWorker, { readonly kind: 'show-trial' }>;

export class Playground {
  readonly #post: (message: ToPage) => void;
  /** Wall-clock time in milliseconds. */
  readonly #clock: () => number;
  readonly #maxObjects: number;
  readonly #branches: Branches;
  readonly #pace: Pace;
  readonly #questions: Questions;
  readonly #comparison: Comparison;
  readonly #lessons: Lessons;
  readonly #pastPlayer: PastPlayer;
  readonly #typing: Typing;
  readonly #discardGuard: DiscardGuard;
  /** Whether the simulation cannot keep up with the chosen speed. */
  #isTooSlow = false;
  /**
   * The wall-clock time of the next frame. The gap is at least as long as the last frame took to build, so
   * that slow frames of thousands of machines leave the simulation half of the time.
   */
  #nextFrameAt = 0;
  readonly #terminals: TerminalFeed;
  readonly #frames = new Frames();
  #masks: FrameMasks | undefined;

  constructor(
    post: (message: ToPage) => void,
    clock: () => number,
    why: Why = whyHere,
    maxObjects = defaultMaxObjects,
  ) {
    this.#post = post;
    this.#clock = clock;
    this.#branches = new Branches(post);
    this.#pace = new Pace(clock);
    this.#terminals = new TerminalFeed(post);
    this.#pastPlayer = new PastPlayer(this.#branches, this.#pace, this.#terminals);
    this.#questions = new Questions(this.#branches, post, clock, why);
    this.#comparison = new Comparison(this.#branches, this.#frames, clock);
    this.#lessons = new Lessons(this.#branches, this.#pace, {
      post,
      clock,
      take: (move) => this.take(move),
      seek: (to) => this.#pastPlayer.seek(to),
      show: (branch) => this.#show(branch),
      showAlone: (branch) => {
        this.#questions.cancelWhatIf();
        this.#comparison.close();
        this.#show(branch);
      },
      replace: (branches) => this.#replace(branches, 0),
    });
    this.#typing = new Typing(this.#branches, {
      post,
      show: (branch) => this.#show(branch),
      lessons: this.#lessons,
      pastPlayer: this.#pastPlayer,
      terminals: this.#terminals,
    });
    this.#discardGuard = new DiscardGuard(this.#branches, this.#lessons, post);
    this.#maxObjects = maxObjects;
  }

  /** Handles a message from the page. */
  async take(message: ToWorker): Promise<void> {
    if (message.kind !== 'discard' && this.#discardGuard.askIfDue()) return this.#discardGuard.hold(message);
    if (message.kind === 'begin') {
      let outcome: BeginOutcome = 'failed';
      try {
        outcome = await this.#begin(message);
      } finally {
        this.#post({ kind: 'begun', outcome });
      }
      return;
    }
    if (message.kind === 'language') {
      await printIn(message.language);
      return;
    }
    // The speed may be set before there is a world.
    if (message.kind === 'speed') this.#pace.speed = message.speed;
    if (message.kind === 'slow-elections') this.#pace.slowsElections = message.on;
    if (message.kind === 'watch-network') this.#frames.network.watch(message.on);
    if (message.kind === 'hide-values') {
      this.#masks = message.on ? new (await import('./hidden-values.ts')).FrameMasks() : undefined;
      this.#frames.startOver();
    }
    if (this.#branches.all.length === 0) return;
    if (message.kind === 'speed' && this.#lessons.shown !== undefined) this.#lessons.recorder.add(message);
    if (message.kind === 'speed' || message.kind === 'step') this.#lessons.open?.releaseClock();
    switch (message.kind) {
      case 'line':
        await (message.beside === undefined
          ? this.#typing.type(message)
          : this.#comparison.type(message, message.beside));
        break;
      case 'discard':
        await this.#answerDiscard(message.discards);
        break;
      case 'interrupt':
        this.#typing.interrupt(message);
        break;
      case 'speed':
        this.#pace.endSlowMotion();
        // A run that mirrors a server (`served`) cannot be paused, so the page stays at this moment.
        if (message.speed === 0 && this.#branches.run.served !== undefined) this.#branches.freeze();
        break;
      case 'slow-elections':
      case 'watch-network':
      case 'hide-values':
        break;
      case 'seek':
        this.#pastPlayer.seek(message.to);
        break;
      case 'catch-up':
        if (message.to > this.#branches.run.now) await this.#branches.run.advance(message.to);
        break;
      case 'chapter':
        this.#pastPlayer.playChapter(message);
        break;
      case 'play':
        this.#pastPlayer.playStep(message);
        break;
      case 'step':
        this.#pace.speed = 0;
        this.#terminals.dropQueries();
        await this.#branches.step(message.by);
        break;
      case 'branch':
        if (message.branch === this.#comparison.beside?.branch) this.#swapCompared(message.branch);
        else this.#show(message.branch);
        break;
      case 'rename': {
        const branch = this.#branches.all[message.branch];
        if (branch !== undefined) Object.assign(branch, { name: message.name, unchangedUntil: undefined });
        this.#branches.send();
        break;
      }
      case 'beside':
        this.#comparison.compareWith(message.branch);
        break;
      case 'show-trial':
        await this.#showTrial(message);
        break;
      case 'cancel-what-if':
        this.#questions.cancelWhatIf();
        break;
      case 'ask': {
        const { id, question } = message;
        const answered = this.#questions
          .answer(question)
          .then((answer) => this.#post({ kind: 'answer', id, answer }));
        // Explanations and what-if branches are computed while time continues.
        if (question.about === 'why' || question.about === 'what-if') answered.catch(this.#reportBug);
        else await answered;
        return;
      }
      default:
        await this.#lessons.take(message);
    }
    this.#sendFrame();
  }

  /** Advances virtual time by what is due, for at most `budget` milliseconds, and sends a frame. */
  async turn(budget: number): Promise<void> {
    const started = this.#clock();
    const elapsed = this.#pace.takeElapsed(started);
    if (this.#branches.all.length === 0 || this.#discardGuard.askIfDue()) return;
    const { served } = this.#branches.run;
    const player = this.#lessons.shown ?? this.#branches.run;
    // Compared branches advance together.
    const waitsForComparison = this.#comparison.isBehind;
    if (served !== undefined) this.#branches.run.follow(served, () => this.#clock() - started < budget);
    if (served !== undefined && this.#branches.past === undefined) {
      // The server sets the speed.
    } else if (waitsForComparison) {
      this.#isTooSlow = this.#pace.speed > 0;
    } else if (this.#pace.speed > 0) {
      const due = this.#pace.takeDue(elapsed, this.#pastPlayer.actualSpeed);
      if (this.#branches.past !== undefined) this.#pastPlayer.advance(this.#branches.now + due);
      else {
        const showsRaft = this.#lessons.shown?.showsElections ?? true;
        const isDone = await player.advance(
          this.#branches.run.now + due,
          () =>
            this.#clock() - started < budget &&
            !this.#pace.detectViolation(this.#branches.run) &&
            !this.#pace.detectLoss(this.#branches.run.timeline) &&
            !this.#pace.detectElection(this.#branches.run.timeline, showsRaft),
        );
        // Time that did not fit into this turn is dropped.
        this.#isTooSlow = !isDone && this.#clock() - started >= budget;
      }
    } else if (this.#branches.past === undefined)
      await player.advance(this.#branches.run.now, () => this.#clock() - started < budget);
    await this.#showReplay();
    await this.#comparison.advance(budget);
    await this.#questions.advanceWhatIf(budget);
    if (this.#clock() >= this.#nextFrameAt) this.#sendFrame();
  }

  /** Shows the run that `swarmlab run` has made, on a new branch. */
  async #showReplay(): Promise<void> {
    const { run } = this.#branches;
    const { replay } = run;
    if (replay === undefined) return;
    run.replay = undefined;
    const { name, plan, watched } = replay;
    const replayed = await runOf(plan, run.files);
    this.#branches.all.push({ name, run: replayed, ...(watched && { trial: focusOf(watched, replayed) }) });
    this.#comparison.close();
    this.#pace.speed = 0;
    this.#show(this.#branches.all.length - 1);
    this.#pastPlayer.pauseAtFirstViolation();
  }

  /** Follows the live run of a server. */
  #followServer(address: string): void {
    const served = follow(address, (news) => {
      const run = new Run(news.base);
      run.served = news;
      this.#replace([{ name: 'live', run }], 0);
    });
    served.catch((error: unknown) => {
      const reason = error instanceof Error ? error.message : String(error);
      this.#post({ kind: 'notice', notice: { what: 'damaged', reason } });
    });
  }

  async #begin({ world, speed = this.#pace.speed, keepsWork }: Begin): Promise<BeginOutcome> {
    if (world.kind === 'live') {
      this.#pace.speed = speed;
      this.#followServer(world.address);
      return 'opened';
    }
    const { notice, branches, shown = 0, isRestored, pausedAt } = await openWorld(world);
    if (branches !== undefined && keepsWork && hasWork(this.#branches.all)) return 'has work';
    if (notice !== undefined) this.#post({ kind: 'notice', notice });
    if (branches === undefined) return 'failed';
    this.#replace(branches, shown);
    this.#pace.speed = speed;
    this.#pace.skipElapsed();
    this.#pastPlayer.playChapter({ kind: 'chapter', to: -1, skipsWaits: true });
    if (pausedAt !== undefined) {
      this.#pace.speed = 0;
      this.#pastPlayer.seek(pausedAt);
    } else if (!isRestored) this.#pastPlayer.pauseAtFirstViolation();
    this.#sendFrame();
    return 'opened';
  }

  /** Replays a trial, one failure test of a stack check. Its branch replaces that of an earlier trial. */
  async #showTrial({ name, replay, skipsWaits }: ShowTrial): Promise<void> {
    const { stagedPlan } = await import('../../../tools/stack-check/grid/staged-plan.ts');
    const { plan, watched } = await stagedPlan(replay);
    const { notice, branches: [opened] = [] } = await openWorld({ kind: 'plan', plan });
    if (notice !== undefined) this.#post({ kind: 'notice', notice });
    if (opened === undefined) return;
    const index = trialIndex(this.#branches.all);
    this.#questions.cancelWhatIf();
    const { run } = opened;
    this.#branches.all[index] = { ...opened, name, trial: focusOf(watched, run) };
    this.#comparison.close();
    this.#show(index);
    if (skipsWaits) {
      this.#pace.speed = 0;
      this.#pastPlayer.pauseAtFirstViolation();
    } else this.#pastPlayer.seek(startOf(replay));
    // Skip the wall-clock time that opening the plan has taken, so that virtual time does not jump ahead.
    this.#pace.skipElapsed();
  }

  /** Applies the user's answer. If they decline, lines typed since are dropped: they were meant for the new world. */
  async #answerDiscard(discards: boolean): Promise<void> {
    const question = this.#discardGuard.close();
    if (question === undefined) return;
    if (!discards) {
      const { all, shown, branch } = this.#branches;
      all[shown] = { ...branch, run: await restoreDiscarded(question.world) };
      this.#show(shown);
      // Skip the wall-clock time that the replay has taken, so that virtual time does not jump ahead.
      this.#pace.skipElapsed();
    }
    for (const message of question.held) if (discards || message.kind !== 'line') await this.take(message);
  }

  /** Shows the comparison branch, with the shown branch beside it. */
  #swapCompared(branch: number): void {
    const { shown, now } = this.#branches;
    this.#show(branch);
    this.#pastPlayer.seek(now);
    this.#comparison.compareWith(shown);
  }

  #show(branch: number): void {
    if (this.#branches.all[branch] === undefined) return;
    this.#branches.show(branch);
    this.#pastPlayer.reset();
    this.#pace.switchTo(this.#branches.run);
    // Restoring the branch may have run its `swarmlab run` or `lab cluster` command again, which needs no reaction.
    this.#branches.run.replay = undefined;
    this.#branches.run.discarded = undefined;
    this.#frames.startOver();
  }

  /** Replaces all branches. */
  #replace(branches: readonly PageBranch[], shown: number): void {
    this.#questions.cancelWhatIf();
    this.#lessons.close();
    this.#branches.all = [...branches];
    this.#comparison.close();
    this.#show(shown);
  }

  readonly #reportBug = (error: unknown): void => {
    this.#post({ kind: 'notice', notice: { what: 'broken', text: bugText(error) } });
  };

  #sendFrame(): void {
    if (this.#lessons.recorder.isRepeating || this.#discardGuard.askIfDue()) return;
    const started = this.#clock();
    const run = this.#branches.run;
    this.#pace.detectViolation(run);
    if (this.#branches.all.filter(nameAfterFirstChange).length > 0) this.#branches.send();
    this.#terminals.update(run, this.#typing.staysInPresent ? run.now : this.#branches.now);
    const view = this.#frames.viewOf(this.#branches);
    if (this.#branches.past === undefined && this.#pace.speed > 0 && objectCount(view) > this.#maxObjects) {
      this.#pace.speed = 0;
      this.#post({ kind: 'notice', notice: { what: 'full' } });
    }
    const { beside } = this.#comparison;
    const frame = this.#frames.next(this.#branches, view, this.#lessons.shown !== undefined, {
      speed: this.#pastPlayer.actualSpeed,
      behind: this.#isTooSlow,
      ...(beside && { beside: beside.frameBeside(run, view) }),
    });
    if (frame !== undefined)
      this.#post({ kind: 'frame', frame: this.#masks?.apply(frame, this.#branches.branch) ?? frame });
    const end = this.#clock();
    this.#nextFrameAt = end + Math.max(minFrameGap, end - started);
  }
}
