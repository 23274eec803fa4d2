// What the programs of a simulated machine (`docker`, `lab`, `ssh`, `sleep` ...) need from the shell's host.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Keyboard } from '../bash/interact.ts';
import { until } from '../bash/processes.ts';
import type { Shell, ShellProgram, System } from '../bash/shell.ts';
import type { Place } from '../bash/status-causes.ts';
import type { Tools } from '../bash/tools/tools.ts';
import type { Session } from '../session/session.ts';
import type { Terminal } from '../session/terminal.ts';
import type { EditRequest, EditResult } from './programs/editors.ts';
import type { Recorder } from './recorder.ts';

/** The state of Ctrl-C. A program that watches it exits gracefully; the rest of its command line is skipped. */
export class Interrupt {
  isPressed = false;
  /** The number of running programs that handle Ctrl-C themselves. */
  watchers = 0;

  /** Returns whether Ctrl-C was pressed, and resets the flag. */
  take(): boolean {
    const { isPressed } = this;
    this.isPressed = false;
    return isPressed;
  }
}

/** What an interactive shell adds. */
export interface Typing {
  readonly keyboard: Keyboard;
  readonly promptOf: (shell: Shell) => string;
  /** Opens the user's editor. Absent, or returns undefined, where there is none. */
  readonly edit?: ((request: EditRequest) => EditResult | undefined) | undefined;
  /** Whether time runs at the prompt. Absent if it never does, or if the host has its own time controls. */
  readonly promptClock?: { isPaused: boolean } | undefined;
}

export interface ProgramContext {
  readonly session: Session;
  readonly tools: Tools;
  readonly interrupt: Interrupt;
  /** Other terminals may run commands at the same time. */
  readonly isShared?: true;
  readonly onFailure?: System['onFailure'];
  readonly onTrace?: System['onTrace'];
  readonly onError?: System['onError'];
  /** A refused `lab` command fails the run, unless its error is handled. */
  readonly checksRefusals?: boolean;
  /** Selects the programs that exit with 1 without doing anything. */
  readonly failsCommand?: ((words: readonly string[], place: Place | undefined) => boolean) | undefined;
  /** Selects `lab` commands, by their arguments, that succeed without doing anything. */
  readonly skipsLab?: ((args: readonly string[]) => boolean) | undefined;
  /** The virtual time before which a `lab` command does not start. */
  readonly holdsLabUntil?: ((args: readonly string[]) => number) | undefined;
  /** Additional programs, by name. */
  readonly programs?: readonly (readonly [string, ShellProgram])[];
  /** For a script: the machine that `ssh` reaches in place of each real host. */
  readonly hostStandIns?: ReadonlyMap<string, string>;
  /** Records the commands of a script as a plan. */
  readonly recorder?: Recorder;
  /** Absent in scripts. */
  readonly typing?: Typing;
  /** The command history, newest first. */
  readonly history?: () => readonly string[];
  /** Lets `lab` use the real disk, or print a notice that it does not. Default: the in-memory files. */
  readonly withRealFiles?: (terminal: Terminal) => Terminal;
}

/**
 * Runs a fiber in the session's world and waits for its result. Killing the caller cancels the fiber.
 * @param hasInput whether input that the fiber waits for has arrived. The fiber then resumes before time advances.
 */
export function* inWorld<R>(session: Session, fiber: Fiber<R>, hasInput = () => false): Fiber<R> {
  const task = session.fibers.start(session.commands.within(fiber));
  try {
    while (task.end === undefined) {
      yield until(() => task.end !== undefined || hasInput());
      if (task.end === undefined) session.fibers.poll();
    }
  } finally {
    task.cancel();
  }
  if ('error' in task.end) throw task.end.error;
  return task.end.result;
}
