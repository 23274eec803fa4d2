// Drives the shell that somebody types at: asks the terminal for lines, and lets time pass while a command waits. Part of the rim: waits for
// whoever types, and for the wall clock.

import { unpainted } from '../base/screen.ts';
import type { FileTree } from '../bash/files.ts';
import { type Answer, interact, Keyboard } from '../bash/interact.ts';
import { live } from '../bash/lifecycle.ts';
import type { Process } from '../bash/processes.ts';
import { createShell } from '../bash/programs.ts';
import type { Shell as Login } from '../bash/shell.ts';
import { Printer } from '../bash/streams.ts';
import { Tools } from '../bash/tools/tools.ts';
import { second } from '../model/duration.ts';
import { endLine, interruptLine } from '../session/plan/typed-lines.ts';
import type { Session } from '../session/session.ts';
import { brokenText } from '../session/simulator-error.ts';
import { complete } from './completion.ts';
import type { Console } from './console.ts';
import { place } from './machine-files.ts';
import { Interrupt, type Surroundings } from './program-context.ts';
import { LabSystem, loginEnvironment, promptAt } from './system.ts';

/** The wall clock, and the pauses in which the terminal has a turn. */
export interface Wall {
  /** Milliseconds. */
  readonly now: () => number;
  readonly pause: () => Promise<void>;
}

export const realWall: Wall = {
  now: () => performance.now(),
  pause: () => new Promise((resolve) => setTimeout(resolve, 5)),
};

/** A slice of a wait, after which the terminal has a turn, milliseconds. */
const slice = 20;
/** Turns of processes after which it has one, however quick they are. */
const mostTurns = 20;
/** What a command may go on for after Ctrl-C, to end in its own way: virtual time. */
const grace = second;
const endless = Number.MAX_SAFE_INTEGER;

export interface ShellOptions {
  readonly session: Session;
  readonly console: Console;
  /** Virtual seconds in a second; Infinity for as fast as it goes. */
  readonly rate: number;
  /** Fills in the files of the folder that the shell is in, before every line: somebody may change them meanwhile. */
  readonly fill: (files: FileTree) => void;
  readonly withRealFiles?: Surroundings['withRealFiles'];
  readonly wall?: Wall;
}

export class Shell {
  readonly #session: Session;
  readonly #console: Console;
  readonly #rate: number;
  readonly #wall: Wall;
  readonly #tools = new Tools();
  readonly #keyboard = new Keyboard();
  readonly #system: LabSystem;
  readonly #interrupt = new Interrupt();
  readonly #fill: () => void;
  /** The shell that asked last. */
  #at: Login | undefined;

  constructor({ session, console, rate, fill, withRealFiles, wall = realWall }: ShellOptions) {
    this.#session = session;
    this.#console = console;
    this.#rate = rate;
    this.#wall = wall;
    this.#system = new LabSystem({
      session,
      tools: this.#tools,
      interrupt: this.#interrupt,
      withoutEngine: new Set(),
      typing: { keyboard: this.#keyboard, promptOf: (shell) => this.#promptOf(shell) },
      history: () => console.history,
      ...(withRealFiles && { withRealFiles }),
    });
    this.#fill = () => fill(this.#system.filesOf(session.swarm.machines[0]?.name ?? ''));
    this.#fill();
    console.onInterrupt(() => {
      this.#interrupt.isPressed = true;
    });
  }

  /** Runs until `exit` or the end of its input. @returns the exit code it ended with */
  async run(): Promise<number> {
    const { out, err, screen } = this.#console;
    const main = this.#system.processes.start((proc) => {
      const host = this.#session.swarm.machines[0]?.name ?? '';
      const start = { name: 'bash', host, cwd: place, env: loginEnvironment, isInteractive: true };
      const shell = createShell(this.#system, proc, start);
      shell.descriptors.set(0, this.#keyboard);
      shell.descriptors.set(1, new Printer(out, screen));
      shell.descriptors.set(2, new Printer(err, screen));
      return live(shell, () => interact(shell, this.#keyboard, (each) => this.#promptOf(each)));
    });
    try {
      await this.#drive(main);
      return main.status ?? 0;
    } catch (error) {
      const text = brokenText(error, this.#session);
      if (text === undefined) throw error;
      err(`${text}\n`);
      return 1;
    } finally {
      this.#console.close();
    }
  }

  /** What Tab may put in the place of the last word of a line. */
  complete(line: string): readonly [found: readonly string[], word: string] {
    return complete(line, this.#session, (path) => this.#filesAt(path));
  }

  #filesAt(path: string): readonly string[] {
    const shell = this.#at;
    if (shell === undefined) return [];
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    const place = shell.path(folder.replace(/^~(?=\/)/, shell.variables.text('HOME') ?? ''));
    const node = shell.files.find(place);
    if (node?.kind !== 'folder') return [];
    return shell.files
      .list(place)
      .filter((name) => !name.startsWith('.') || path.slice(folder.length).startsWith('.'))
      .map((name) => `${folder}${name}${shell.files.find(`${place}/${name}`)?.kind === 'folder' ? '/' : ''}`);
  }

  #promptOf(shell: Login): string {
    this.#at = shell;
    const { paint = unpainted } = this.#console.screen ?? {};
    const [, host = '', rest = ''] = /^([^:]*)(.*)$/s.exec(promptAt(shell)) ?? [];
    return `${paint('dim', this.#session.lab.time)} ${paint('cyan', host)}${rest}`;
  }

  async #drive(main: Process): Promise<void> {
    let [turns, begun] = [0, this.#wall.now()];
    while (main.status === undefined) {
      if (this.#system.processes.advance()) {
        turns += 1;
        if (turns < mostTurns && this.#wall.now() - begun < slice) continue;
        await this.#wall.pause();
        [turns, begun] = [0, this.#wall.now()];
      } else if (this.#tools.isWaiting) {
        this.#tools.runNext();
      } else if (this.#keyboard.prompt !== undefined) {
        // A line is read when everything of its microsecond has happened, as those of plans are.
        if (this.#finishMoment()) continue;
        this.#interrupt.isPressed = false;
        const { prompt } = this.#keyboard;
        const answer = await this.#console.ask(prompt);
        this.#record(prompt, answer);
        this.#fill();
        this.#keyboard.answer(answer);
      } else await this.#wait(main);
    }
  }

  /** Handles one event of this microsecond. @returns whether there was one */
  #finishMoment(): boolean {
    const { fibers, swarm } = this.#session;
    const { now, nextAt = Number.POSITIVE_INFINITY } = swarm.world;
    if (nextAt > now) return false;
    fibers.step(now);
    return true;
  }

  /** Keeps what was typed, for whoever takes the session out as a plan. */
  #record(prompt: string, answer: Answer): void {
    const { typed, swarm } = this.#session;
    const keys = { dropped: interruptLine, end: endLine };
    const text = answer.kind === 'line' ? answer.text : keys[answer.kind];
    typed?.answer(swarm.world.now, swarm.machines[0]?.name ?? '', prompt, text);
  }

  /** A process can go on, or a command asks something. */
  get #isReady(): boolean {
    return this.#system.processes.isReady || this.#keyboard.prompt !== undefined;
  }

  /** Lets time pass until something can go on, with a turn for the terminal after every slice. */
  async #wait(main: Process): Promise<void> {
    let virtual = this.#session.swarm.world.now;
    let wall = this.#wall.now();
    let end: number | undefined;
    while (!this.#isReady) {
      const { fibers, swarm } = this.#session;
      const begun = this.#wall.now();
      const due =
        this.#rate === Number.POSITIVE_INFINITY ? endless : virtual + (begun - wall) * 1_000 * this.#rate;
      let behind = true;
      while (!this.#isReady && this.#wall.now() - begun < slice && behind) {
        behind = fibers.step(Math.min(Math.floor(due), end ?? due));
      }
      if (this.#isReady) return;
      const { now } = swarm.world;
      // What was too much for one slice is not made up for.
      if (behind) {
        virtual = now;
        wall = this.#wall.now();
      }
      await this.#wall.pause();
      if (!this.#interrupt.isPressed) continue;
      if (end === undefined) {
        while (this.#finishMoment());
        this.#record('', { kind: 'dropped' });
        fibers.poll();
        end = now + grace;
        if (this.#isReady) return;
      }
      if (now >= end || this.#interrupt.watchers === 0) {
        main.kill('INT');
        this.#interrupt.isPressed = false;
        return;
      }
      // Whatever it does to end in its own way, it need not be watched.
      virtual = end;
    }
  }
}
