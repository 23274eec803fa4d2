// Runs the lines that the user types into the shown branch.

import { interruptLine } from '../../../lab/session/plan/command-history.ts';
import { clickMark, type ToPage, type ToWorker } from '../protocol.ts';
import type { Branches } from './branches.ts';
import type { Lessons } from './lessons.ts';
import { type Line, machineFor } from './line.ts';
import type { PastPlayer } from './past-player.ts';
import { query } from './query.ts';
import type { TerminalFeed } from './terminal-feed.ts';

/** Below this speed, a read-only command is answered without waiting for virtual time. */
const querySpeed = 0.1;

/** What typing needs of the playground. */
interface Host {
  readonly post: (message: ToPage) => void;
  readonly show: (branch: number) => void;
  readonly lessons: Lessons;
  readonly pastPlayer: PastPlayer;
  readonly terminals: TerminalFeed;
}

export class Typing {
  readonly #branches: Branches;
  readonly #host: Host;

  constructor(branches: Branches, host: Host) {
    this.#branches = branches;
    this.#host = host;
  }

  /** Whether the terminals stay in the present while a lesson shows the past, to prove an answer or play a step. */
  get staysInPresent(): boolean {
    const { past, now } = this.#branches;
    const { lessons, pastPlayer } = this.#host;
    const lesson = lessons.shown;
    return past !== undefined && lesson !== undefined && (now === lesson.provedAt || pastPlayer.isInStep);
  }

  /**
   * Runs a typed line. In the past, or on a server's run, a read-only command is answered at once, and any
   * other line starts a new branch, in which it does not wait for the command that was running.
   */
  async type(line: Line): Promise<void> {
    const { post, show, lessons, pastPlayer, terminals } = this.#host;
    const { machine: requested, text, clicked } = line;
    if (this.staysInPresent) pastPlayer.seek(this.#branches.run.now);
    const isPresent = this.#branches.past === undefined && this.#branches.run.served === undefined;
    const run = isPresent ? this.#branches.run : await this.#branches.replayToNow();
    const machine = machineFor(run, line, isPresent);
    if (machine !== requested) post({ kind: 'typed', machine });
    // In the present, answer at once only if time (nearly) stands still and the terminal is at a `$ ` prompt.
    const mayQuery = !isPresent || (pastPlayer.actualSpeed < querySpeed && run.isIdle(machine));
    const output = mayQuery ? query(run, machine, text) : undefined;
    const lesson = isPresent ? lessons.shown : undefined;
    if (lesson !== undefined) lessons.recorder.add({ kind: 'line', machine, text, clicked });
    lesson?.onLine(machine, text, output);
    if (output === undefined) {
      pastPlayer.handOver();
      if (!isPresent) {
        show(this.#branches.add(run, this.#branches.shown, text));
        await run.freeTerminal(machine);
      }
      run.type(machine, text, clicked);
      const { swarm, now } = run;
      // A program that runs its own simulations continues in later turns, so the page can show and stop it.
      const mayContinue = (): boolean => !run.terminals.isComputing;
      if (lesson !== undefined) await lesson.advance(now, mayContinue);
      // Stop if the line starts a new world: its time starts again, and must not advance to the old world's time.
      else await run.advance(now, () => mayContinue() && run.swarm === swarm);
      // Nothing is discarded on a new branch, because its parent keeps the old world.
      if (!isPresent) run.discarded = undefined;
      return;
    }
    const { formatTime, formatOutput } = this.#branches.run;
    const echo = `${clicked ? clickMark : ''}${formatTime(run.now)} ${run.shellPromptAt(machine, run.now)}${text}\n`;
    if (isPresent) run.print(machine, echo + formatOutput(output));
    else terminals.showQuery(machine, echo + formatOutput(output));
  }

  /** Presses Ctrl-C, which has no effect in the past. */
  interrupt(message: Extract<ToWorker, { readonly kind: 'interrupt' }>): void {
    if (this.#branches.past !== undefined) return;
    const { lessons } = this.#host;
    if (lessons.shown !== undefined) lessons.recorder.add(message);
    this.#branches.run.type(message.machine, interruptLine, /* clicked */ false);
  }
}
