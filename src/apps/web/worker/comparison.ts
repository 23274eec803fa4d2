// Chooses the branch that is drawn beside the shown one, keeps it at the same moment, and types into it.

import type { Branches } from './branches.ts';
import { ComparisonBranch } from './comparison-branch.ts';
import type { Frames } from './frames.ts';
import { type Line, machineFor } from './line.ts';

export class Comparison {
  readonly #branches: Branches;
  readonly #frames: Frames;
  /** Wall-clock time in milliseconds. */
  readonly #clock: () => number;
  #beside: ComparisonBranch | undefined;

  constructor(branches: Branches, frames: Frames, clock: () => number) {
    this.#branches = branches;
    this.#frames = frames;
    this.#clock = clock;
  }

  /** The branch that is drawn beside the shown one. */
  get beside(): ComparisonBranch | undefined {
    return this.#beside;
  }

  /** Whether that branch has not reached the moment that is shown. */
  get isBehind(): boolean {
    return this.#beside?.isBehind(this.#branches.now) ?? false;
  }

  close(): void {
    this.#beside = undefined;
  }

  /** Runs a line in the comparison branch, at the moment that is shown. In its past, a new branch takes its place. */
  async type(line: Line, branch: number): Promise<void> {
    const compared = this.#branches.all[branch]?.run;
    if (compared === undefined) return;
    const { now } = this.#branches;
    const isPresent = compared.now <= now && compared.served === undefined;
    const run = isPresent ? compared : await this.#branches.replayToNow(compared);
    await run.advance(now);
    const machine = machineFor(run, line, isPresent);
    if (!isPresent) {
      const added = this.#branches.add(run, branch, line.text);
      if (this.#beside !== undefined) this.compareWith(added);
      this.#branches.send();
      await run.freeTerminal(machine);
    }
    run.type(machine, line.text, line.clicked);
    await run.advance(run.now);
  }

  compareWith(branch: number | undefined): void {
    const run = branch === this.#branches.shown ? undefined : this.#branches.all[branch ?? -1]?.run;
    this.#beside = branch === undefined || run === undefined ? undefined : new ComparisonBranch(branch, run);
    this.#frames.startOver();
  }

  /** Advances the comparison branch to the moment that is shown. */
  async advance(budget: number): Promise<void> {
    const started = this.#clock();
    if (this.#beside?.isBehind(this.#branches.now))
      await this.#beside.run.advance(this.#branches.now, () => this.#clock() - started < budget);
  }
}
