// The worlds behind a page: its branches, the moment that is shown, how fast time runs, and the frames that the page draws. Whoever has a clock
// calls `turn` again and again.

import { ScenarioFailure } from '../../base/failure.ts';
import { formatTime } from '../../base/time.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import type { SwarmWorld } from '../../cluster/types.ts';
import { typedCommands } from '../../explain/typed-commands.ts';
import { hour } from '../../model/duration.ts';
import { Photographer } from '../../observe/build-view-model.ts';
import type { Picture } from '../../observe/view-model.ts';
import { complete } from '../../shell/completion.ts';
import { assert } from '../../sim/assert.ts';
import type { Answers, Branch, Frame, Question, ToPage, ToWorker, WorldSource } from '../protocol.ts';
import { clickMark } from '../protocol.ts';
import { nameAfterFirstChange } from './branch-name.ts';
import { defectText } from './bug-text.ts';
import { compare } from './compare.ts';
import { Beside } from './comparison-branch.ts';
import { linksOf } from './links.ts';
import { goOn } from './past.ts';
import { type Look, lookAt } from './past-view.ts';
import { query } from './query.ts';
import { Run } from './run.ts';
import { Told } from './sent-state.ts';
import { follow } from './server-run.ts';
import { TerminalFeed } from './terminal-feed.ts';
import { beginOtherwise, type OtherRun, sameUntil } from './what-if.ts';
import { type Why, whyHere } from './why.ts';
import { openWorld, type PageBranch, saveWorld } from './worlds.ts';

export { Explainer, whyThere } from './why.ts';

/** Until something happens, virtual time: then nothing ever will. */
const longest = hour;
/** Between two frames, milliseconds. */
const leastPause = 12;
/** At which speed an election is watched. */
const slowMotion = 0.001;
/** Below this speed, a read-only command is answered without waiting for virtual time. */
const querySpeed = 0.1;
/** So long an election is watched in slow motion at most, milliseconds of the visitor's time. */
const mostSlowMotion = 15_000;

/** Machines and tasks that fit into the memory of a tab, which no browser tells. */
const mostThings = 60_000;

type Line = Extract<ToWorker, { readonly kind: 'line' }>;

/** Another future, or past, that is being played while time goes on. */
interface Imagined {
  readonly name: string;
  /** The branch from which it parts. */
  readonly from: number;
  readonly other: OtherRun;
  /** Up to when it is played. */
  readonly until: number;
  readonly pieces: ReturnType<Run['play']>;
  readonly answer: (answer: Answers['what-if'] | { readonly refused: string }) => void;
}

export class Playground {
  readonly #post: (message: ToPage) => void;
  /** Milliseconds, and whether this turn may take longer. */
  readonly #clock: () => number;
  readonly #why: Why;
  readonly #most: number;
  #branches: PageBranch[] = [];
  #shown = 0;
  /** The moment that is shown, if it is past. */
  #past: Look | undefined;
  #beside: Beside | undefined;
  #imagined: Imagined | undefined;
  /** Until when the piece of it lasts that is being played, by the visitor's clock. */
  #pieceEnds = 0;
  #speed = 0;
  #slowElections = false;
  /** Until when time runs slowly for an election. */
  #slowUntil = 0;
  /** The campaigns that were seen, so that each is slowed down once. */
  #campaigns = 0;
  #last: number;
  /** What is due of virtual time and has not run yet: parts of a microsecond. */
  #owed = 0;
  #behind = false;
  /** A picture of thousands of machines takes a while: time goes on between two of them. */
  #nextFrame = 0;
  #camera = new Photographer();
  readonly #told = new Told();
  readonly #terminals: TerminalFeed;
  /** The last replay up to a moment in the past. Queries and a new branch at that moment share it. */
  #replay: { readonly of: Run; readonly run: Run } | undefined;

  constructor(post: (message: ToPage) => void, clock: () => number, why: Why = whyHere, most = mostThings) {
    this.#post = post;
    this.#clock = clock;
    this.#why = why;
    this.#terminals = new TerminalFeed(post);
    this.#most = most;
    this.#last = clock();
  }

  get #branch(): PageBranch {
    const branch = this.#branches[this.#shown];
    assert(branch !== undefined, 'a world has begun');
    return branch;
  }

  get #run(): Run {
    return this.#branch.run;
  }

  /** The moment that is shown. */
  get #now(): number {
    return this.#past?.world.now ?? this.#run.now;
  }

  /** At that moment. */
  get #swarm(): Swarm {
    return this.#past?.swarm ?? this.#run.swarm;
  }

  /** The chosen speed, or less during an election. */
  get #actualSpeed(): number {
    const isSlow = this.#past === undefined && this.#clock() < this.#slowUntil;
    return isSlow ? Math.min(slowMotion, this.#speed) : this.#speed;
  }

  async take(message: ToWorker): Promise<void> {
    if (message.kind === 'begin') {
      if (message.world.kind === 'live') this.#follow(message.world.address);
      else await this.#begin(message.world);
      return;
    }
    // How time is to run is said before there is a world.
    if (message.kind === 'speed') this.#speed = message.speed;
    if (message.kind === 'slow-elections') this.#slowElections = message.on;
    if (this.#branches.length === 0) return;
    switch (message.kind) {
      case 'line':
        await this.#type(message);
        break;
      case 'interrupt':
        if (this.#past === undefined) this.#run.type(message.machine, '^C', false);
        break;
      case 'speed':
        this.#slowUntil = 0;
        // What goes on elsewhere does not stand still; what is shown of it does.
        if (message.speed === 0 && this.#run.heard !== undefined) this.#past = lookAt(this.#run, this.#now);
        break;
      case 'slow-elections':
        break;
      case 'seek':
        this.#seek(message.to);
        break;
      case 'step':
        await this.#step(message.by);
        break;
      case 'branch':
        this.#show(message.branch);
        break;
      case 'rename': {
        const branch = this.#branches[message.branch];
        if (branch !== undefined) Object.assign(branch, { name: message.name, unchangedUntil: undefined });
        this.#tellBranches();
        break;
      }
      case 'beside': {
        const branch = message.branch === undefined ? undefined : this.#branches[message.branch];
        this.#beside = branch && new Beside(branch.run);
        this.#told.forget();
        break;
      }
      case 'stop-imagining':
        this.#stopImagining();
        break;
      case 'ask': {
        const { id, question } = message;
        const answered = this.#answer(question).then((answer) => this.#post({ kind: 'answer', id, answer }));
        // Causes are looked for, and other futures played, while time goes on.
        if (question.about === 'why' || question.about === 'what-if') answered.catch(this.#break);
        else await answered;
        return;
      }
    }
    this.#frame();
  }

  /** Lets time pass as it is due, for at most `most` milliseconds, and tells the page. */
  async turn(most: number): Promise<void> {
    const begun = this.#clock();
    const elapsed = begun - this.#last;
    this.#last = begun;
    if (this.#branches.length === 0) return;
    const { heard } = this.#run;
    // Two branches that are compared go on together.
    const waits = this.#beside?.isBehind(this.#now) ?? false;
    if (heard !== undefined) this.#run.follow(heard, () => this.#clock() - begun < most);
    if (heard !== undefined && this.#past === undefined) {
      // It is as fast as it is there.
    } else if (waits) {
      this.#behind = this.#speed > 0;
    } else if (this.#speed > 0) {
      this.#owed += elapsed * 1_000 * this.#actualSpeed;
      const due = Math.floor(this.#owed);
      this.#owed -= due;
      if (this.#past !== undefined) this.#playPast(this.#now + due);
      else {
        const run = this.#run;
        const limit = run.now + due;
        const isDone = await run.advance(limit, () => this.#clock() - begun < most && !this.#seesElection());
        // What was too much for one turn is not made up for.
        this.#behind = !isDone && this.#clock() - begun >= most;
      }
    } else if (this.#past === undefined)
      await this.#run.advance(this.#run.now, () => this.#clock() - begun < most);
    await this.#followBeside(most);
    await this.#imagine(most);
    if (this.#clock() >= this.#nextFrame) this.#frame();
  }

  /** Whether somebody has just asked for votes: from now on time runs slowly. */
  #seesElection(): boolean {
    const { campaigns, isLed } = this.#run.chronicle;
    const isNew = campaigns > this.#campaigns;
    this.#campaigns = campaigns;
    if (isLed) this.#slowUntil = 0;
    if (!isNew || !this.#slowElections || this.#speed <= slowMotion) return false;
    this.#slowUntil = this.#clock() + mostSlowMotion;
    this.#owed = 0;
    return true;
  }

  /** Shows the run of a server as it goes on there. */
  #follow(address: string): void {
    const heard = follow(address, (news) => {
      const run = new Run(news.base);
      run.heard = news;
      this.#stopImagining();
      this.#branches = [{ name: 'live', run }];
      this.#beside = undefined;
      this.#show(0);
    });
    heard.catch((error: unknown) => {
      const reason = error instanceof Error ? error.message : String(error);
      this.#post({ kind: 'notice', notice: { what: 'damaged', reason } });
    });
  }

  async #begin(source: Exclude<WorldSource, { kind: 'live' }>): Promise<void> {
    const { notice, branches, shown = 0 } = await openWorld(source);
    if (notice !== undefined) this.#post({ kind: 'notice', notice });
    // What was there stays when nothing comes instead.
    if (branches === undefined) return;
    this.#stopImagining();
    this.#branches = [...branches];
    this.#beside = undefined;
    this.#show(shown);
    this.#frame();
  }

  async #type({ machine: requested, text, clicked, others = [] }: Line): Promise<void> {
    const isPresent = this.#past === undefined && this.#run.heard === undefined;
    const run = isPresent ? this.#run : await this.#replayToNow();
    const machine =
      [requested, ...others].find((name) => run.terminals.promptOf(name) !== undefined) ?? requested;
    if (machine !== requested) this.#post({ kind: 'typed', machine });
    const prompt = run.terminals.promptOf(machine);
    const mayQuery = !isPresent || (this.#actualSpeed < querySpeed && prompt?.endsWith('$ ') === true);
    const output = mayQuery ? query(run, machine, text) : undefined;
    if (output === undefined) {
      if (!isPresent) this.#startBranch(run, text);
      run.type(machine, text, clicked);
      await run.advance(run.now);
      return;
    }
    const echo = `${clicked ? clickMark : ''}${formatTime(run.now)} ${prompt ?? `${machine}:~$ `}${text}\n`;
    if (isPresent) run.print(machine, echo + output);
    else this.#terminals.showQuery(machine, echo + output);
  }

  /** A run of its own that ends at the moment that is shown, with the shells and files of that moment. */
  async #replayToNow(): Promise<Run> {
    const of = this.#run;
    if (this.#replay?.of !== of || this.#replay.run.now !== this.#now) {
      this.#replay = { of, run: await sameUntil(of, this.#now, this.#swarm) };
    }
    return this.#replay.run;
  }

  #startBranch(run: Run, text: string): void {
    const [line = ''] = text.split('\n');
    const parted = { from: this.#shown, at: run.now };
    this.#branches.push({ name: line, run, parted, line, unchangedUntil: run.swarm.world.journal.length });
    this.#show(this.#branches.length - 1);
  }

  #show(branch: number): void {
    if (this.#branches[branch] === undefined) return;
    this.#shown = branch;
    this.#replay = undefined;
    this.#past = undefined;
    this.#owed = 0;
    this.#campaigns = this.#run.chronicle.campaigns;
    this.#camera = new Photographer();
    this.#told.forget();
    this.#tellBranches();
  }

  #seek(to: number): void {
    const run = this.#run;
    this.#terminals.dropQueries();
    if (to >= run.now) this.#past = undefined;
    else this.#past = lookAt(run, Math.max(0, to));
  }

  #playPast(to: number): void {
    const past = this.#past;
    const { world } = this.#run.swarm;
    if (past === undefined) return;
    if (to >= world.now) this.#past = undefined;
    else goOn(past.world, world, to);
  }

  async #step(by: 'event' | 'event-back' | 'happening'): Promise<void> {
    this.#speed = 0;
    const run = this.#run;
    const { world } = run.swarm;
    if (by === 'happening') {
      const isNext = ({ at }: { readonly at: number }): boolean => at > this.#now;
      const next = run.chronicle.marks.happenings.find(isNext);
      if (next !== undefined) this.#seek(next.at);
      else {
        this.#past = undefined;
        const { happened } = run.chronicle;
        await run.advance(run.now + longest, () => run.chronicle.happened === happened);
      }
      return;
    }
    if (by === 'event-back') {
      this.#seek(run.past.around(world, this.#now).before);
      return;
    }
    if (this.#past === undefined) await run.advance(world.nextAt ?? world.now);
    else this.#seek(run.past.around(world, this.#now).after);
  }

  /** The branch beside goes on as far as the one that is shown. */
  async #followBeside(most: number): Promise<void> {
    const begun = this.#clock();
    if (this.#beside?.isBehind(this.#now))
      await this.#beside.run.advance(this.#now, () => this.#clock() - begun < most);
  }

  /** Plays a piece of another future. It has at least half of a turn. */
  async #imagine(most: number): Promise<void> {
    const imagined = this.#imagined;
    if (imagined === undefined) return;
    const { name, from, other, until, pieces, answer } = imagined;
    this.#pieceEnds = this.#clock() + most / 2;
    const { run, at, line } = other;
    try {
      const { done } = await pieces.next();
      const { begins } = run.past;
      this.#post({ kind: 'imagined', part: (run.now - begins) / Math.max(1, until - begins) });
      if (done !== true) return;
    } catch (error) {
      this.#imagined = undefined;
      answer({ refused: error instanceof Error ? error.message : String(error) });
      if (error instanceof ScenarioFailure) return;
      throw error;
    }
    this.#imagined = undefined;
    this.#branches.push({ name, run, parted: { from, at }, ...(line !== undefined && { line }) });
    this.#tellBranches();
    answer({ branch: this.#branches.length - 1 });
  }

  #stopImagining(): void {
    this.#imagined?.answer({ refused: 'it was stopped' });
    this.#imagined = undefined;
  }

  async #answer(question: Question): Promise<Answers[keyof Answers] | { readonly refused: string }> {
    const run = this.#run;
    try {
      switch (question.about) {
        case 'completion': {
          const [candidates, word] = complete(question.line, run.session);
          return { word, candidates };
        }
        case 'why': {
          const { story } = (this.#branches[question.branch ?? this.#shown]?.run ?? run).session;
          return await this.#why(this.#worldOf(question), question.subject, typedCommands(story));
        }
        case 'compare': {
          const [a, b] = [this.#branches[question.a], this.#branches[question.b]];
          if (a === undefined || b === undefined) return { refused: 'one of these branches is gone' };
          return compare(a.run, b.run, this.#now);
        }
        case 'what-if': {
          this.#stopImagining();
          const until = this.#now;
          const other = beginOtherwise(run, until, this.#swarm, question.otherwise);
          const pieces = other.run.play(other.lines, until, () => this.#clock() < this.#pieceEnds);
          return await new Promise((answer) => {
            this.#imagined = { name: question.name, from: this.#shown, other, until, pieces, answer };
          });
        }
        case 'file':
          return await saveWorld(question.as, this.#branches, this.#shown);
      }
    } catch (error) {
      if (error instanceof ScenarioFailure) return { refused: error.message };
      throw error;
    }
  }

  #worldOf({ branch = this.#shown, at }: Extract<Question, { readonly about: 'why' }>): SwarmWorld {
    const run = this.#branches[branch]?.run ?? this.#run;
    if (at === undefined && run === this.#run) return this.#swarm.world;
    return run.past.at(run.swarm.world, Math.min(at ?? this.#now, run.now));
  }

  /** Tells of a defect. */
  readonly #break = (error: unknown): void => {
    this.#post({ kind: 'notice', notice: { what: 'broken', text: defectText(error) } });
  };

  #tellBranches(): void {
    const branches = this.#branches.map(
      ({ name, run, parted, line }, id): Branch => ({
        id,
        name,
        end: run.now,
        ...(parted && { parted }),
        ...(line !== undefined && { line }),
      }),
    );
    this.#post({ kind: 'branches', branches, shown: this.#shown });
  }

  #frame(): void {
    const begun = this.#clock();
    const run = this.#run;
    const swarm = this.#swarm;
    if (nameAfterFirstChange(this.#branch)) this.#tellBranches();
    this.#terminals.update(run, this.#now);
    const { machines, ...picture } = this.#camera.take(swarm);
    if (this.#past === undefined && this.#speed > 0 && thingsIn(machines, picture) > this.#most) {
      this.#speed = 0;
      this.#post({ kind: 'notice', notice: { what: 'full' } });
    }
    const { flights, requests } = this.#past ?? run;
    const legs = requests.take();
    const frame: Frame = {
      now: swarm.world.now,
      end: run.now,
      speed: this.#actualSpeed,
      behind: this.#behind,
      ...this.#told.news(swarm.world, picture, machines, run.chronicle.marks, linksOf(swarm)),
      machineCount: machines.length,
      flights: flights.take(),
      ...(legs.length > 0 && { requests: legs }),
      ...(this.#beside && { beside: this.#beside.frameAt(this.#now) }),
    };
    if (this.#told.isNew(frame)) this.#post({ kind: 'frame', frame });
    const end = this.#clock();
    this.#nextFrame = end + Math.max(leastPause, end - begun);
  }
}

function thingsIn(machines: Picture['machines'], { waiting }: Pick<Picture, 'waiting'>): number {
  return machines.reduce((sum, { tasks }) => sum + 1 + tasks.length, waiting.length);
}
