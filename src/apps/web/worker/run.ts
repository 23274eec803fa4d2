// The run behind one branch of the playground: a session, its terminals, the lines typed there, and its past.

import type { Language } from '../../../lab/base/language.ts';
import type { Screen } from '../../../lab/base/screen.ts';
import { scriptFolder } from '../../../lab/base/script-folder.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { formatTime } from '../../../lab/base/time.ts';
import type { Translation } from '../../../lab/base/translation.ts';
import { maskedPassword } from '../../../lab/bash/interact.ts';
import type { CommandFailure } from '../../../lab/bash/shell.ts';
import { RequestTraces } from '../../../lab/observe/view-model/network/request-traces.ts';
import { UpdateHistory } from '../../../lab/observe/view-model/update-history.ts';
import { endLine, interruptLine } from '../../../lab/session/plan/command-history.ts';
import { withInput } from '../../../lab/session/plan/input.ts';
import type { PlanLine } from '../../../lab/session/plan/plan.ts';
import type { PlaygroundState } from '../../../lab/session/saved-session.ts';
import { Session } from '../../../lab/session/session.ts';
import type { WorldSetup } from '../../../lab/setup/world-setup.ts';
import type { AsyncProgram } from '../../../lab/shell/async-programs.ts';
import { promptAt } from '../../../lab/shell/system.ts';
import { Terminals } from '../../../lab/shell/terminals.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Replay } from '../../../tools/lessons/campaign-program.ts';
import type { Catalogue } from '../../../tools/stack-check/catalogue/english.ts';
import { clickMark, maxFileLength, type UserFile } from '../protocol.ts';
import { Flights } from './messages.ts';
import { Past } from './past.ts';
import { PropertyHistory } from './property-history.ts';
import { RequestCounter } from './request-counts.ts';
import { Requests } from './requests.ts';
import type { ServerRun } from './server-run.ts';
import { Timeline } from './timeline.ts';
import { Transcript } from './transcript.ts';
import { restoreSession } from './workspace.ts';

/** Matches a single `lab` command without files or variables, which does the same at every terminal. */
export const runsAnywhere = /^\s*lab [\w ,:=%-]+$/;

/** The starting point of a run. */
export type Base =
  | { readonly kind: 'cluster'; readonly beginning: WorldSetup }
  /** The text of a saved session. `isFile`: the user has opened it, and no run has its past. */
  | { readonly kind: 'session'; readonly text: string; readonly isFile?: true };

/** A typed line. `at` is virtual time in microseconds. */
export interface TypedLine {
  readonly at: number;
  readonly machine: string;
  readonly text: string;
  readonly clicked: boolean;
  /** `command`: a lesson's command that is not shown, nor is its output. `end`: marks the end of a hidden setup. */
  readonly hidden?: 'command' | 'end';
}

/** The data that replays a world up to the moment at which a command replaced it. */
export interface DiscardedWorld {
  readonly base: Base;
  readonly lines: readonly TypedLine[];
  /** How many of the first lines were carried over from the world before it. */
  readonly carriedCount: number;
  readonly end: number;
}

const runsScript = /^\s*(?:(?:bash|sh|source|\.)\s+\S|\.\/)/;
/** Captures the rest of the line. */
const loadsWorld = /\blab\s+load-world\s+\S+\s*(?:;|&&)(.*)$/s;

/** The translation of the page, which all runs of a worker share. Undefined for English. */
let translation: Translation | undefined;

/** Sets the language of what commands print from now on. It falls back to English if the texts cannot be downloaded. */
export async function printIn(language: Language): Promise<void> {
  const loaded =
    language === 'zh'
      ? await import('../../../lab/shell/catalogue/zh/help.ts').catch(() => undefined)
      : undefined;
  translation = loaded?.chinese;
}

/** The texts of the stack check, which are downloaded on first use. */
export async function catalogueOf(language: Language): Promise<Catalogue> {
  return language === 'zh'
    ? (await import('../../../tools/stack-check/catalogue/chinese.ts')).chinese
    : (await import('../../../tools/stack-check/catalogue/english.ts')).english;
}

/** Every run has the `swarmlab` command, so that the branches and links of lessons replay. */
function swarmlab(onReplay: (replay: Replay) => void): AsyncProgram {
  return async function* (call) {
    const { pageProgram } = await import('../../../tools/lessons/campaign-program.ts');
    return yield* pageProgram(call, onReplay, catalogueOf);
  };
}

export class Run {
  readonly session: Session;
  readonly terminals: Terminals;
  /** By machine. */
  readonly transcripts = new Map<string, Transcript>();
  readonly flights = new Flights();
  readonly properties: PropertyHistory;
  /** The run that `swarmlab run` has just produced in a terminal. The caller has to show it. */
  replay: Replay | undefined;
  /** Its width is independent of the page's width, so that a run has the same output everywhere. */
  readonly screen: Screen = {
    columns: () => this.columns,
    rows: () => 24,
    paint: (_colour, text) => text,
    translation: () => (this.isEnglish ? undefined : translation),
  };
  /** The width to which commands wrap their output. */
  columns = 120;
  /** Forces English output, which an English lesson expects even on the Chinese page. */
  isEnglish = false;
  /** Formats the time before a prompt. */
  formatTime = formatTime;
  /** Adapts the output of a command to the terminal. */
  formatOutput = (text: string): string => text;
  base: Base;
  /** The playground's own state in the saved session of `base`. */
  saved: PlaygroundState | undefined;
  lines: TypedLine[] = [];
  /** The plan lines that have led to the session of `base`, if the playground has saved them all. */
  savedLines: readonly PlanLine[] = [];
  /** The world that a command has just replaced. Asking the user about it is up to the caller. */
  discarded: DiscardedWorld | undefined;
  /** Set if this run only mirrors the run of a server. */
  served: ServerRun | undefined;
  /** Receives the output of commands, without the typed lines. */
  onOutput: ((text: string) => void) | undefined;
  /** Receives each failure that a command line does not handle. */
  onFailure: ((failure: CommandFailure) => void) | undefined;
  /** The length of the world's journal before the server's first input. */
  #journalOffset: number | undefined;
  /** The last line was a hidden one. */
  #isMuted = false;
  /** The prompt of the shell at which each line was typed. */
  readonly #prompts = new WeakMap<TypedLine, string>();
  timeline: Timeline;
  updates: UpdateHistory;
  requests: Requests;
  tally: RequestCounter;
  past: Past;

  constructor(base: Base) {
    this.base = base;
    const first: WorldSetup = { seed: '1', cluster: { managers: 1 }, fresh: true };
    this.session = new Session(base.kind === 'cluster' ? base.beginning : first);
    if (base.kind === 'session') this.saved = this.session.load(base.text);
    if (this.saved?.hasAllLines) this.savedLines = this.session.plan.lines;
    this.properties = new PropertyHistory(this.session);
    this.terminals = new Terminals({
      session: this.session,
      print: (machine, text, isTyped) => {
        if (!this.#isMuted) this.print(machine, isTyped ? text : this.formatOutput(text));
        if (!isTyped) this.onOutput?.(text);
      },
      onFailure: (_machine, failure) => this.onFailure?.(failure),
      onPassword: (machine, password) => this.#maskTypedAhead(machine, password),
      screen: this.screen,
      formatTime: (now) => this.formatTime(now),
      programs: {
        swarmlab: swarmlab((replay) => {
          this.replay = replay;
        }),
      },
    });
    [this.timeline, this.updates, this.requests, this.tally, this.past] = this.#observe();
    if (base.kind === 'session' && base.isFile) restoreSession(this);
    let { world } = this.swarm;
    let carriedCount = 0;
    // `lab cluster` and similar commands switch to another world, whose time starts again.
    this.session.onWorldReplaced(() => {
      const { session } = this;
      if (this.lines.length > carriedCount)
        this.discarded = { base: this.base, lines: this.lines, carriedCount, end: world.now };
      world = session.swarm.world;
      this.saved = undefined;
      this.savedLines = [];
      this.base =
        world.origin === undefined
          ? { kind: 'cluster', beginning: session.beginning }
          : { kind: 'session', text: session.save() };
      this.lines = [...this.#linesThatWriteFiles(), ...this.#restOfLine()];
      carriedCount = this.lines.length;
      for (const transcript of this.transcripts.values()) transcript.restartClock();
      [this.timeline, this.updates, this.requests, this.tally, this.past] = this.#observe();
    });
  }

  /**
   * The lines that replay the rest of the command that started this world. `lab cluster 5; docker node ls` is
   * typed again in full: it starts the same world and continues. What preceded `lab load-world` cannot be
   * replayed.
   */
  #restOfLine(): TypedLine[] {
    const { now } = this;
    if (this.base.kind === 'cluster') {
      const begun = this.session.history?.until(now) ?? [];
      const machine = this.#firstMachine;
      const last = this.lines.at(-1);
      // A script has started the world, so the script is run again.
      if (last !== undefined && runsScript.test(last.text)) return [{ ...last, at: now, machine }];
      return begun.map(({ on = machine, type }) => ({ at: now, machine: on, text: type, clicked: false }));
    }
    const line = this.lines.findLast(({ text }) => loadsWorld.test(text));
    const rest = line && loadsWorld.exec(line.text)?.[1]?.trim();
    return line === undefined || !rest ? [] : [{ ...line, at: now, text: rest }];
  }

  /** Lines that write the current files. Files outlive their world, so a replay of the new world needs them first. */
  #linesThatWriteFiles(): TypedLine[] {
    return this.files.map(({ name, text }) => ({
      at: this.now,
      machine: this.#firstMachine,
      text: withInput(`cat > ${quoted(name)}`, text),
      clicked: false,
    }));
  }

  get #firstMachine(): string {
    return this.swarm.machines[0]?.name ?? '';
  }

  /** The files at the top of the folder that all machines share. */
  get files(): readonly UserFile[] {
    const folder = this.terminals.filesOf(this.#firstMachine).find(scriptFolder);
    if (folder?.kind !== 'folder') return [];
    return [...folder.entries].flatMap(([name, node]) =>
      node.kind === 'file' && node.text.length <= maxFileLength ? [{ name, text: node.text }] : [],
    );
  }

  get swarm(): Swarm {
    return this.session.swarm;
  }

  get now(): number {
    return this.session.swarm.world.now;
  }

  /** The prompt of a machine's shell at a moment, even if a command runs there. Only a line changes it. */
  shellPromptAt(machine: string, time: number): string {
    const next = this.lines.find((line) => line.machine === machine && line.at > time);
    const prompt = (next && this.#prompts.get(next)) ?? this.terminals.promptOf(machine);
    if (prompt?.endsWith('$ ')) return prompt;
    return promptAt(this.terminals.shellAt(machine) ?? { host: machine, cwd: scriptFolder });
  }

  /** Masks a password that was typed before its prompt. It is known to be a password only when the program reads it. */
  #maskTypedAhead(machine: string, password: string): void {
    const index = this.lines.findLastIndex(
      (line) => line.machine === machine && line.text.split(/\r?\n/).includes(password),
    );
    const line = this.lines[index];
    if (line === undefined) return;
    const rows = line.text.split(/\r?\n/);
    this.lines[index] = { ...line, text: rows.with(rows.lastIndexOf(password), maskedPassword).join('\n') };
  }

  type(machine: string, typed: string, clicked: boolean, hidden?: TypedLine['hidden']): void {
    const text = this.terminals.masked(machine, typed);
    const line = { at: this.now, machine, text, clicked, ...(hidden && { hidden }) };
    this.#prompts.set(line, this.shellPromptAt(machine, this.now));
    this.lines.push(line);
    this.#isMuted = hidden !== undefined;
    if (hidden === undefined) {
      this.timeline.typed(machine, text, clicked);
      if (clicked && this.terminals.promptOf(machine) !== undefined) this.print(machine, clickMark);
    }
    if (hidden === 'end') this.#concealPast();
    else this.terminals.type(machine, text);
  }

  /** Whether a terminal waits for a new command, and not for a running one, its input or the rest of a line. */
  isIdle(machine: string): boolean {
    return this.terminals.promptOf(machine)?.endsWith('$ ') === true;
  }

  /**
   * Stops the command at a terminal, and advances until it has exited. `docker run` gives up only at the third
   * Ctrl-C, and a container's shell needs Ctrl-D.
   */
  async freeTerminal(machine: string): Promise<void> {
    for (let presses = 1; presses <= 4 && !this.isIdle(machine); presses++) {
      const isReading = presses > 1 && this.terminals.promptOf(machine) !== undefined;
      this.type(machine, isReading ? endLine : interruptLine, false);
      await this.advance(this.now + second / 4, () => !this.isIdle(machine));
    }
  }

  /** Hides everything that has happened so far: the story, the timeline and the past start at this moment. */
  #concealPast(): void {
    this.session.concealPast();
    this.timeline = new Timeline(this.swarm);
    this.swarm.watch(this.timeline);
    this.past = new Past(this.swarm.world);
  }

  /** Advances to `limit`, or until `shouldContinue` returns false. @returns whether `limit` was reached */
  advance(limit: number, shouldContinue: () => boolean = () => true): Promise<boolean> {
    return this.terminals.advance(limit, () => {
      this.past.keep(this.session.swarm.world);
      this.properties.update(this.timeline);
      return shouldContinue();
    });
  }

  /** Catches up with the server's run, or stops when `shouldContinue` returns false. */
  follow({ base, entries, machines, now }: ServerRun, shouldContinue: () => boolean): void {
    const { swarm } = this.session;
    const { world } = swarm;
    this.#journalOffset ??= base.kind === 'cluster' ? 0 : world.journal.length;
    swarm.registerMachines(machines);
    while (shouldContinue()) {
      const entry = entries[world.journal.length - this.#journalOffset];
      if (entry !== undefined) world.repeat(entry);
      else if (!world.step(now)) {
        world.runUntil(now);
        return;
      }
      this.past.keep(world);
    }
  }

  /** Types lines at their times and advances to `end`. */
  async repeat(lines: readonly TypedLine[], end: number): Promise<void> {
    await this.play(lines, end, () => true).next();
  }

  /** Like `repeat`, but yields whenever `shouldContinue` returns false. */
  async *play(
    lines: readonly TypedLine[],
    end: number,
    shouldContinue: () => boolean,
  ): AsyncGenerator<undefined, void, void> {
    for (const { at, machine, text, clicked, hidden } of lines) {
      if (at > end) break;
      while (!(await this.advance(at, shouldContinue))) yield;
      this.type(machine, text, clicked, hidden);
    }
    while (!(await this.advance(end, shouldContinue))) yield;
  }

  /** Attaches the observers to the world that the session has just entered. */
  #observe(): readonly [Timeline, UpdateHistory, Requests, RequestCounter, Past] {
    const { swarm } = this.session;
    RequestTraces.of(swarm);
    const watchers = [
      new Timeline(swarm),
      new UpdateHistory(swarm),
      new Requests(swarm.world),
      new RequestCounter(swarm),
    ] as const;
    for (const watcher of [...watchers, this.flights]) swarm.watch(watcher);
    return [...watchers, new Past(swarm.world)];
  }

  /** Adds text to a machine's transcript. */
  print(machine: string, text: string): void {
    const transcript = this.transcripts.get(machine) ?? new Transcript();
    this.transcripts.set(machine, transcript);
    transcript.append(this.now, text);
  }
}
