// Asks the user before a typed command discards their work, as `lab cluster`, `lab seed` and `lab load-world` do.
//
// A script can run such a command at any time, so the text of a line does not show it. The guard therefore lets the
// command run, but the page sees nothing of the new world until the user has answered. If the user declines, a replay
// without the command restores the old world.

import type { ToPage, ToWorker } from '../protocol.ts';
import type { Branches } from './branches.ts';
import type { Lessons } from './lessons.ts';
import type { DiscardedWorld } from './run.ts';
import { hadWork } from './work.ts';

interface DiscardQuestion {
  readonly world: DiscardedWorld;
  /** The messages that have arrived since the question was asked. */
  readonly held: ToWorker[];
}

export class DiscardGuard {
  readonly #branches: Branches;
  readonly #lessons: Lessons;
  readonly #post: (message: ToPage) => void;
  #question: DiscardQuestion | undefined;

  constructor(branches: Branches, lessons: Lessons, post: (message: ToPage) => void) {
    this.#branches = branches;
    this.#lessons = lessons;
    this.#post = post;
  }

  /** Asks the user if the shown branch has just discarded their work. @returns whether a question is open */
  askIfDue(): boolean {
    if (this.#branches.all.length === 0) return false;
    const { branch } = this.#branches;
    const world = branch.run.discarded;
    branch.run.discarded = undefined;
    // Do not ask in a lesson, which tells the learner to type such commands, and can restart its step.
    if (world !== undefined && this.#lessons.shown === undefined && hadWork(branch, world)) {
      this.#question = { world, held: [] };
      this.#post({ kind: 'may-discard' });
    }
    return this.#question !== undefined;
  }

  /** Keeps a message until the open question is answered. */
  hold(message: ToWorker): void {
    this.#question?.held.push(message);
  }

  /** Closes the question. @returns undefined if none is open */
  close(): DiscardQuestion | undefined {
    const question = this.#question;
    this.#question = undefined;
    return question;
  }
}
