// The playground's web worker: handles the page's messages, advances the shown branch (one of several
// alternative runs), and sends frames to draw. The caller owns the clock and calls `turn` repeatedly.
//
// `branches.run.now` is the present of the shown branch. `branches.now` is the shown moment, and can be
// earlier while `branches.past` is set. A run with `served` mirrors `swarmlab serve`, which sets its pace.

import { interruptLine } from '../../../lab/session/plan/command-history.ts';
import { violationsIn } from '../property-view.ts';
import {
  type BeginOutcome,
  clickMark,
  type LessonMessage,
  type Playback,
  type ToPage,
  type ToWorker,
} from '../protocol.ts';
import { nameAfterFirstChange } from './branch-name.ts';
import { Branches } from './branches.ts';
import { bugText } from './bug-text.ts';
import { type ChapterRequest, playbackOf, slowPeriodsOf } from './chapters.ts';
import { ComparisonBranch } from './comparison-branch.ts';
import { Frames, objectCount } from './frames.ts';
import type { FrameMasks } from './hidden-values.ts';
import { LessonRecorder, withoutLesson } from './lesson-record.ts';
import type { LessonControls, LessonRun } from './lesson-run.ts';
import { Pace } from './pace.ts';
import { query } from './query.ts';
import { Questions } from './questions.ts';
import { printIn, Run, runsAnywhere } from './run.ts';
import { follow } from './server-run.ts';
import { TerminalFeed } from './terminal-feed.ts';
import { focusOf, startOf } from './trial.ts';
import { type Why, whyHere } from './why.ts';
import { asGiven, asOwn, hasWork, keptFromLesson, trialIndex } from './work.ts';
import { openWorld, type PageBranch, runOf } from './worlds.ts';

export { Explainer, whyThere } from './why.ts';

/** The minimum time between two frames, in milliseconds. */
const minFrameGap = 12;
/** Below this speed, a read-only command is answered without waiting for virtual time. */
const querySpeed = 0.1;

/** An estimate of how many machines and tasks fit into the memory of a tab. Browsers do not report the limit. */
const defaultMaxObjects = 60_000;

type Begin = Extract<ToWorker, { readonly kind: 'begin' }>;
type Line = Extract<ToWorker, { readonly kind: 'line' }>;
type ShowTrial = Extract<ToWorker, { readonly kind: 'show-trial' }>;

/**
 * The machine at which to type a line: the first idle one of those that it names, or else the requested one.
 * In the past, every prompt looks idle, so a line that runs anywhere also leaves a busy terminal alone.
 */
function machineFor(run: Run, { machine, text, others = [] }: Line, isPresent: boolean): string {
  const rest = !isPresent && runsAnywhere.test(text) ? run.swarm.machines.map(({ name }) => name) : [];
  return [machine, ...others, ...rest].find((name) => run.isIdle(name)) ?? machine;
}

export class Playground {
  readonly #post: (message: ToPage) => void;
  /** Wall-clock time in milliseconds. */
  readonly #clock: () => number;
  readonly #maxObjects: number;
  readonly #branches: Branches;
  readonly #pace: Pace;
  readonly #questions: Questions;
  /** The branch that is drawn beside the shown one. */
  #comparison: ComparisonBranch | undefined;
  #lesson: LessonRun | undefined;
  readonly #recorder = new LessonRecorder({
    lesson: () => this.#lesson,
    isRunning: () => this.#pace.speed > 0,
    perform: (move) => {
      this.#seek(this.#branches.run.now);
      return this.take(move);
    },
    onView: (view) => this.#post({ kind: 'lesson', view }),
  });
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
    this.#terminals = new TerminalFeed(post);
    this.#maxObjects = maxObjects;
    this.#lastTurnAt = clock();
  }

  /** The open lesson, if its branch is shown. */
  get #shownLesson(): LessonRun | undefined {
    return this.#lesson?.run === this.#branches.run ? this.#lesson : undefined;
  }

  /** Whether a lesson shows the past, to prove an answer or to follow an entry. The terminals stay in the present. */
  get #showsProof(): boolean {
    const { past, now } = this.#branches;
    const lesson = this.#shownLesson;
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
    if (message.kind === 'speed' && this.#shownLesson !== undefined) this.#recorder.add(message);
    if (message.kind === 'speed' || message.kind === 'step') await this.#lesson?.releaseClock();
    switch (message.kind) {
      case 'line':
        await (message.beside === undefined
          ? this.#type(message)
          : this.#typeBeside(message, message.beside));
        break;
      case 'interrupt':
        if (this.#shownLesson !== undefined && this.#branches.past === undefined) this.#recorder.add(message);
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
        if (message.branch === this.#comparison?.branch) this.#swapCompared(message.branch);
        else this.#show(message.branch);
        break;
      case 'rename': {
        const branch = this.#branches.all[message.branch];
        if (branch !== undefined) Object.assign(branch, { name: message.name, unchangedUntil: undefined });
        this.#branches.send();
        break;
      }
      case 'beside':
        this.#compareWith(message.branch);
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
        await this.#takeLesson(message);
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
    const player = this.#shownLesson ?? this.#branches.run;
    // Compared branches advance together.
    const waitsForComparison = this.#comparison?.isBehind(this.#branches.now) ?? false;
    if (served !== undefined) this.#branches.run.follow(served, () => this.#clock() - started < budget);
    if (served !== undefined && this.#branches.past === undefined) {
      // The server sets the speed.
    } else if (waitsForComparison) {
      this.#isTooSlow = this.#pace.speed > 0;
    } else if (this.#pace.speed > 0) {
      const due = this.#pace.takeDue(elapsed, this.#actualSpeed);
      if (this.#branches.past !== undefined) this.#playPast(this.#branches.now + due);
      else {
        const showsRaft = this.#shownLesson?.showsElections ?? true;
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
    await this.#advanceComparison(budget);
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
    this.#comparison = undefined;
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

  async #takeLesson(message: LessonMessage): Promise<void> {
    const lesson = this.#lesson;
    switch (message.kind) {
      case 'open-lesson': {
        const [{ LessonRun }, { readLesson }] = await Promise.all([
          import('./lesson-run.ts'),
          import('./read-lesson.ts'),
        ]);
        const { file, position, seed = '1', skipsWaits } = message;
        const read = readLesson(file);
        if ('error' in read)
          return this.#post({ kind: 'notice', notice: { what: 'damaged', reason: read.error } });
        const choice = { name: file.name, lesson: read, seed, isTest: position === 'test' };
        const opened = await LessonRun.open(choice, position, { ...this.#lessonControls, skipsWaits });
        // With `work`, the same lesson is played again.
        if (lesson?.hasFreePlay && message.work === undefined) this.#releaseLessonBranch(lesson);
        return await this.#recorder.open(message, () => this.#showLesson(opened));
      }
      case 'translate-lesson': {
        const translated = this.#recorder.translation(message.file);
        const { shown } = this.#branches;
        if (translated !== undefined) await this.#takeLesson(translated);
        if (shown !== this.#branches.shown) this.#show(shown);
        return;
      }
      case 'go-to-step':
        this.#recorder.restart(message.position);
        if (lesson !== undefined) this.#showLesson(await lesson.goTo(message.position));
        return;
      case 'solve-step':
        this.#recorder.solve();
        if (lesson !== undefined) this.#showLesson(await lesson.solve());
        return;
      case 'lesson-action':
        if (lesson === undefined) return;
        if (this.#shownLesson === undefined) this.#showLesson(lesson);
        if (this.#branches.past !== undefined) this.#seek(lesson.run.now);
        this.#recorder.add(message);
        await lesson.act(message.action);
        return;
      case 'close-lesson':
        // The swarm of a test item would give its answer away.
        if (this.#recorder.isTest) this.#replace(withoutLesson(this.#branches.all), 0);
        else this.#closeLesson();
    }
  }

  readonly #lessonControls: Omit<LessonControls, 'skipsWaits'> = {
    clock: () => this.#clock(),
    setSpeed: (speed) => {
      this.#pace.speed = speed;
    },
    seek: (to) => this.#seek(to),
    onView: (view) => this.#recorder.onView(view),
  };

  #showLesson(lesson: LessonRun): void {
    this.#branches.all = this.#branches.all.map(keptFromLesson);
    const found = this.#branches.all.findIndex(({ isLesson }) => isLesson);
    const index = found < 0 ? this.#branches.all.length : found;
    this.#questions.cancelWhatIf();
    this.#branches.all[index] = {
      name: 'lesson',
      run: lesson.run,
      isLesson: true,
      isTest: this.#recorder.isTest,
    };
    this.#lesson = lesson;
    this.#comparison = undefined;
    this.#pace.speed = 0;
    this.#show(index);
    lesson.sendView();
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
    this.#comparison = undefined;
    this.#show(index);
    if (skipsWaits) {
      this.#pace.speed = 0;
      this.#pauseAtFirstViolation();
    } else this.#seek(startOf(replay));
    // Opening the plan has taken wall-clock time, which must not count as watched.
    this.#lastTurnAt = this.#clock();
  }

  /** The next lesson replaces this branch, unless the learner has work of their own in it, now or later. */
  #releaseLessonBranch({ hasFreePlay, hasOpenAttempt }: LessonRun): void {
    const release = hasFreePlay || hasOpenAttempt ? asOwn : asGiven;
    this.#branches.all = this.#branches.all.map((branch) => (branch.isLesson ? release(branch) : branch));
  }

  #closeLesson(): void {
    if (this.#lesson === undefined) return;
    this.#lesson.close();
    this.#releaseLessonBranch(this.#lesson);
    this.#recorder.close();
    this.#lesson = undefined;
    this.#post({ kind: 'lesson', view: undefined });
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
    const lesson = isPresent ? this.#shownLesson : undefined;
    if (lesson !== undefined) this.#recorder.add({ kind: 'line', machine, text, clicked });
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

  /** Runs a line in the comparison branch, at the moment that is shown. In its past, a new branch takes its place. */
  async #typeBeside(line: Line, branch: number): Promise<void> {
    const compared = this.#branches.all[branch]?.run;
    if (compared === undefined) return;
    const { now } = this.#branches;
    const isPresent = compared.now <= now && compared.served === undefined;
    const run = isPresent ? compared : await this.#branches.replayToNow(compared);
    await run.advance(now);
    const machine = machineFor(run, line, isPresent);
    if (!isPresent) {
      const added = this.#branches.add(run, branch, line.text);
      if (this.#comparison !== undefined) this.#compareWith(added);
      this.#branches.send();
      await run.freeTerminal(machine);
    }
    run.type(machine, line.text, line.clicked);
    await run.advance(run.now);
  }

  #compareWith(branch: number | undefined): void {
    const run = branch === this.#branches.shown ? undefined : this.#branches.all[branch ?? -1]?.run;
    this.#comparison =
      branch === undefined || run === undefined ? undefined : new ComparisonBranch(branch, run);
    this.#frames.startOver();
  }

  /** Shows the comparison branch, with the shown branch beside it. */
  #swapCompared(branch: number): void {
    const { shown, now } = this.#branches;
    this.#show(branch);
    this.#seek(now);
    this.#compareWith(shown);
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
    this.#closeLesson();
    this.#branches.all = [...branches];
    this.#comparison = undefined;
    this.#show(shown);
  }

  #seek(to: number): void {
    this.#stepAt = undefined;
    this.#terminals.dropQueries();
    this.#branches.seek(to);
  }

  /** Advances the comparison branch to the moment that is shown. */
  async #advanceComparison(budget: number): Promise<void> {
    const started = this.#clock();
    if (this.#comparison?.isBehind(this.#branches.now))
      await this.#comparison.run.advance(this.#branches.now, () => this.#clock() - started < budget);
  }

  readonly #reportBug = (error: unknown): void => {
    this.#post({ kind: 'notice', notice: { what: 'broken', text: bugText(error) } });
  };

  #sendFrame(): void {
    if (this.#recorder.isRepeating) return;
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
    const frame = this.#frames.next(this.#branches, view, this.#shownLesson !== undefined, {
      speed: this.#actualSpeed,
      behind: this.#isTooSlow,
      ...(this.#comparison && { beside: this.#comparison.frameBeside(run, view) }),
    });
    if (frame !== undefined)
      this.#post({ kind: 'frame', frame: this.#masks?.apply(frame, this.#branches.branch) ?? frame });
    const end = this.#clock();
    this.#nextFrameAt = end + Math.max(minFrameGap, end - started);
  }
}
