// The playground's web worker: handles the page's messages, advances the shown branch (one of several
// alternative runs), and sends frames to draw. The caller owns the clock and calls `turn` repeatedly.
//
// `branches.run.now` is the present of the shown branch. `branches.now` is the shown moment, and can be
// earlier while `branches.past` is set. A run with `served` mirrors `swarmlab serve`, which sets its pace.

import { interruptLine } from '../../../lab/session/plan/command-history.ts';
import { violationsIn } from '../property-view.ts';
import { type BeginOutcome, clickMark, type Playback, type ToPage, type ToWorker } from '../protocol.ts';
import { nameAfterFirstChange } from './branch-name.ts';
import { Branches } from './branches.ts';
import { bugText } from './bug-text.ts';
import { type ChapterRequest, playbackOf, slowPeriodsOf } from './chapters.ts';
import { Comparison } from './comparison.ts';
import { Frames, objectCount } from './frames.ts';
import type { FrameMasks } from './hidden-values.ts';
import { Lessons } from './lessons.ts';
import { type Line, machineFor } from './line.ts';
import { Pace } from './pace.ts';
import { query } from './query.ts';
import { Questions } from './questions.ts';
import { printIn, Run } from './run.ts';
import { follow } from './server-run.ts';
import { TerminalFeed } from './terminal-feed.ts';
import { focusOf, startOf } from './trial.ts';
import { type Why, whyHere } from './why.ts';
import { hasWork, trialIndex } from './work.ts';
import { openWorld, type PageBranch, runOf } from './worlds.ts';

export { Explainer, whyThere } from './why.ts';

/** The minimum time between two frames, in milliseconds. */
const minFrameGap = 12;
/** Below this speed, a read-only command is answered without waiting for virtual time. */
const querySpeed = 0.1;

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
  /** The end of the chapter that is being played, at which time pauses. */
  #chapterEnd: number | undefined;
  /** The elections of that chapter. */
  #slowPeriods: readonly Playback[] = [];
  /** The time of the step that is being played. Violations on the way do not pause time. */
  #stepAt: number | undefined;
  /** The wall-clock time of the last turn. */
  #lastTurnAt: number;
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
    this.#questions = new Questions(this.#branches, post, clock, why);
    this.#comparison = new Comparison(this.#branches, this.#frames, clock);
    this.#lessons = new Lessons(this.#branches, this.#pace, {
      post,
      clock,
      take: (move) => this.take(move),
      seek: (to) => this.#seek(to),
      show: (branch) => this.#show(branch),
      showAlone: (branch) => {
        this.#questions.cancelWhatIf();
        this.#comparison.close();
        this.#show(branch);
      },
      replace: (branches) => this.#replace(branches, 0),
    });
    this.#terminals = new TerminalFeed(post);
    this.#maxObjects = maxObjects;
    this.#lastTurnAt = clock();
  }

  /** Whether a lesson shows the past, to prove an answer or to follow an entry. The terminals stay in the present. */
  get #showsProof(): boolean {
    const { past, now } = this.#branches;
    const lesson = this.#lessons.shown;
    return (
      past !== undefined && lesson !== undefined && (now === lesson.provedAt || now <= (this.#stepAt ?? -1))
    );
  }

  /** The past is slowed down only for the elections of a chapter. */
  get #actualSpeed(): number {
    const { past, now } = this.#branches;
    if (past === undefined) return this.#pace.slowedSpeed;
    const slow = this.#slowPeriods.filter(
      ({ from, to }) => this.#pace.slowsElections && from <= now && now < to,
    );
    return Math.min(this.#pace.speed, ...slow.map(({ speed }) => speed));
  }

  /** Handles a message from the page. */
  async take(message: ToWorker): Promise<void> {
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
    if (message.kind === 'speed' || message.kind === 'step') await this.#lessons.open?.releaseClock();
    switch (message.kind) {
      case 'line':
        await (message.beside === undefined
          ? this.#type(message)
          : this.#comparison.type(message, message.beside));
        break;
      case 'interrupt':
        if (this.#lessons.shown !== undefined && this.#branches.past === undefined)
          this.#lessons.recorder.add(message);
        if (this.#branches.past === undefined)
          this.#branches.run.type(message.machine, interruptLine, /* clicked */ false);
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
        this.#seek(message.to);
        break;
      case 'catch-up':
        if (message.to > this.#branches.run.now) await this.#branches.run.advance(message.to);
        break;
      case 'chapter':
        this.#playChapter(message);
        break;
      case 'play':
        this.#play(message, []);
        this.#stepAt = message.to;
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
    const elapsed = started - this.#lastTurnAt;
    this.#lastTurnAt = started;
    if (this.#branches.all.length === 0) return;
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
      const due = this.#pace.takeDue(elapsed, this.#actualSpeed);
      if (this.#branches.past !== undefined) this.#playPast(this.#branches.now + due);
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

  /** The virtual times at which the shown branch violates a property or loses data, in order. */
  get #violationTimes(): readonly number[] {
    const { run, trial } = this.#branches.branch;
    if (trial?.loss !== undefined) return [trial.loss.at];
    return violationsIn(run.timeline.marks.properties).map(({ at }) => at);
  }

  /** Plays the recorded past up to `due`, but pauses at a violation or the end of a chapter on the way. */
  #playPast(due: number): void {
    const to = Math.min(
      due,
      ...this.#slowPeriods.map(({ from }) => from).filter((at) => at > this.#branches.now),
    );
    const violations = this.#branches.now < (this.#stepAt ?? 0) ? [] : this.#violationTimes;
    const stops = [...violations, this.#chapterEnd ?? 0].filter((at) => at > this.#branches.now && at <= to);
    if (stops.length > 0) this.#pace.speed = 0;
    this.#branches.playPast(Math.min(to, ...stops));
  }

  #playChapter(request: ChapterRequest): void {
    const { narration } = this.#branches.branch;
    const playback = narration && playbackOf(narration, this.#branches.now, request);
    if (playback === undefined) return;
    const { timelineEvents } = this.#branches.run.timeline.marks;
    this.#play(playback, slowPeriodsOf(timelineEvents, playback.from, playback.to));
  }

  #play({ from, to, speed }: Playback, slowPeriods: readonly Playback[]): void {
    this.#seek(from);
    this.#chapterEnd = to;
    this.#slowPeriods = slowPeriods;
    this.#pace.speed = speed;
    this.#lastTurnAt = this.#clock();
  }

  #pauseAtFirstViolation(): void {
    const [first] = this.#violationTimes;
    if (first === undefined) return;
    this.#pace.speed = 0;
    this.#seek(first);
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
    this.#pauseAtFirstViolation();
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
    this.#lastTurnAt = this.#clock();
    this.#playChapter({ kind: 'chapter', to: -1, skipsWaits: true });
    if (pausedAt !== undefined) {
      this.#pace.speed = 0;
      this.#seek(pausedAt);
    }
    if (!isRestored) this.#pauseAtFirstViolation();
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
      this.#pauseAtFirstViolation();
    } else this.#seek(startOf(replay));
    // Opening the plan has taken wall-clock time, which must not count as watched.
    this.#lastTurnAt = this.#clock();
  }

  /**
   * Runs a typed line. In the past, or on a server's run, a read-only command is answered at once, and any
   * other line starts a new branch, in which it does not wait for the command that was running.
   */
  async #type(line: Line): Promise<void> {
    const { machine: requested, text, clicked } = line;
    if (this.#showsProof) this.#seek(this.#branches.run.now);
    const isPresent = this.#branches.past === undefined && this.#branches.run.served === undefined;
    const run = isPresent ? this.#branches.run : await this.#branches.replayToNow();
    const machine = machineFor(run, line, isPresent);
    if (machine !== requested) this.#post({ kind: 'typed', machine });
    // In the present, answer at once only if time (nearly) stands still and the terminal is at a `$ ` prompt.
    const mayQuery = !isPresent || (this.#actualSpeed < querySpeed && run.isIdle(machine));
    const output = mayQuery ? query(run, machine, text) : undefined;
    const lesson = isPresent ? this.#lessons.shown : undefined;
    if (lesson !== undefined) this.#lessons.recorder.add({ kind: 'line', machine, text, clicked });
    lesson?.onLine(machine, text, output);
    if (output === undefined) {
      // The user takes over from a scenario, whose chapters have set the speed so far.
      if (this.#chapterEnd !== undefined) this.#pace.speed = 1;
      this.#chapterEnd = undefined;
      if (!isPresent) {
        this.#show(this.#branches.add(run, this.#branches.shown, text));
        await run.freeTerminal(machine);
      }
      run.type(machine, text, clicked);
      // A program that runs its own simulations continues in later turns, so the page can show and stop it.
      await (lesson ?? run).advance(run.now, () => !run.terminals.isComputing);
      return;
    }
    const { formatTime, formatOutput } = this.#branches.run;
    const echo = `${clicked ? clickMark : ''}${formatTime(run.now)} ${run.shellPromptAt(machine, run.now)}${text}\n`;
    if (isPresent) run.print(machine, echo + formatOutput(output));
    else this.#terminals.showQuery(machine, echo + formatOutput(output));
  }

  /** Shows the comparison branch, with the shown branch beside it. */
  #swapCompared(branch: number): void {
    const { shown, now } = this.#branches;
    this.#show(branch);
    this.#seek(now);
    this.#comparison.compareWith(shown);
  }

  #show(branch: number): void {
    if (this.#branches.all[branch] === undefined) return;
    this.#branches.show(branch);
    this.#chapterEnd = undefined;
    this.#stepAt = undefined;
    this.#slowPeriods = [];
    this.#pace.switchTo(this.#branches.run);
    // Drop a pending replay: restoring the branch may have run its `swarmlab run` command again.
    this.#branches.run.replay = undefined;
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

  #seek(to: number): void {
    this.#stepAt = undefined;
    this.#terminals.dropQueries();
    this.#branches.seek(to);
  }

  readonly #reportBug = (error: unknown): void => {
    this.#post({ kind: 'notice', notice: { what: 'broken', text: bugText(error) } });
  };

  #sendFrame(): void {
    if (this.#lessons.recorder.isRepeating) return;
    const started = this.#clock();
    const run = this.#branches.run;
    this.#pace.detectViolation(run);
    if (this.#branches.all.filter(nameAfterFirstChange).length > 0) this.#branches.send();
    this.#terminals.update(run, this.#showsProof ? run.now : this.#branches.now);
    const view = this.#frames.viewOf(this.#branches);
    if (this.#branches.past === undefined && this.#pace.speed > 0 && objectCount(view) > this.#maxObjects) {
      this.#pace.speed = 0;
      this.#post({ kind: 'notice', notice: { what: 'full' } });
    }
    const { beside } = this.#comparison;
    const frame = this.#frames.next(this.#branches, view, this.#lessons.shown !== undefined, {
      speed: this.#actualSpeed,
      behind: this.#isTooSlow,
      ...(beside && { beside: beside.frameBeside(run, view) }),
    });
    if (frame !== undefined)
      this.#post({ kind: 'frame', frame: this.#masks?.apply(frame, this.#branches.branch) ?? frame });
    const end = this.#clock();
    this.#nextFrameAt = end + Math.max(minFrameGap, end - started);
  }
}
