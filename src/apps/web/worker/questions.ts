// Answers the page's questions: completions, explanations, what-if branches and files to save.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { complete } from '../../../lab/shell/completion.ts';
import type { Answers, Question, Refusal, ToPage } from '../protocol.ts';
import type { Branches } from './branches.ts';
import type { Run } from './run.ts';
import { canVary, type PreparedRun, prepareVariation } from './what-if.ts';
import type { Why } from './why.ts';
import { saveWorld } from './worlds.ts';

/** A what-if branch that is computed in slices while time continues. */
interface PendingWhatIf {
  readonly name: string;
  /** The parent branch. */
  readonly from: number;
  readonly other: PreparedRun;
  /** The virtual time at which it is complete. */
  readonly until: number;
  readonly slices: ReturnType<Run['play']>;
  readonly answer: (answer: Answers['what-if'] | Refusal) => void;
}

export class Questions {
  readonly #branches: Branches;
  readonly #post: (message: ToPage) => void;
  /** Wall-clock time in milliseconds. */
  readonly #clock: () => number;
  readonly #why: Why;
  #whatIf: PendingWhatIf | undefined;
  /** The wall-clock time at which the current slice of the what-if branch ends. */
  #sliceEnd = 0;

  constructor(branches: Branches, post: (message: ToPage) => void, clock: () => number, why: Why) {
    this.#branches = branches;
    this.#post = post;
    this.#clock = clock;
    this.#why = why;
  }

  /** Computes one slice of the what-if branch, for half of a turn. */
  async advanceWhatIf(budget: number): Promise<void> {
    const whatIf = this.#whatIf;
    if (whatIf === undefined) return;
    const { name, from, other, until, slices, answer } = whatIf;
    this.#sliceEnd = this.#clock() + budget / 2;
    const { run, at, line } = other;
    try {
      const { done } = await slices.next();
      const { begins } = run.past;
      this.#post({ kind: 'what-if-progress', part: (run.now - begins) / Math.max(1, until - begins) });
      if (done !== true) return;
    } catch (error) {
      this.#whatIf = undefined;
      answer({ refused: error instanceof Error ? error.message : String(error) });
      if (error instanceof ScenarioFailure) return;
      throw error;
    }
    this.#whatIf = undefined;
    this.#branches.all.push({ name, run, parted: { from, at }, ...(line !== undefined && { line }) });
    this.#branches.send();
    answer({ branch: this.#branches.all.length - 1 });
  }

  cancelWhatIf(): void {
    this.#whatIf?.answer({ refused: 'it was stopped' });
    this.#whatIf = undefined;
  }

  async answer(question: Question): Promise<Answers[keyof Answers] | Refusal> {
    const run = this.#branches.run;
    try {
      switch (question.about) {
        case 'completion': {
          const { session } = this.#branches.past === undefined ? run : await this.#branches.replayToNow();
          const [candidates, word] = complete(question.line, session);
          return { word, candidates };
        }
        case 'why': {
          const { branch, at, subject } = question;
          const asked = this.#branches.all[branch]?.run;
          if (asked === undefined) return { refused: { id: 'branch gone' } };
          const { session, swarm, past, now } = asked;
          if (session.secrets.explanations.refusal !== undefined)
            return { refused: session.secrets.explanations.refusal };
          return await this.#why(at < now ? past.at(swarm.world, at) : swarm.world, subject);
        }
        case 'steps': {
          const { refusal } = run.session.secrets.explanations;
          if (refusal !== undefined) return { refused: refusal };
          const { presentationOf } = await import('./steps.ts');
          return await presentationOf(this.#branches, question.entrySince);
        }
        case 'what-if': {
          this.cancelWhatIf();
          if (!canVary(run, question.variation)) return { refused: { id: 'begun elsewhere' } };
          const until = this.#branches.now;
          const other = prepareVariation(run, until, question.variation);
          const slices = other.run.play(other.lines, until, () => this.#clock() < this.#sliceEnd);
          return await new Promise((answer) => {
            this.#whatIf = { name: question.name, from: this.#branches.shown, other, until, slices, answer };
          });
        }
        case 'file':
          return await saveWorld(question, this.#branches);
      }
    } catch (error) {
      if (error instanceof ScenarioFailure) return { refused: error.message };
      throw error;
    }
  }
}
