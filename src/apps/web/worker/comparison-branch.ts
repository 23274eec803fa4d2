// A branch that is shown beside another one, at the same moment.

import { ViewModelBuilder } from '../../../lab/observe/view-model/build-view-model.ts';
import type { ViewModel } from '../../../lab/observe/view-model/view-model.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Frame } from '../protocol.ts';
import { compare, type Divergence, divergenceOf } from './compare.ts';
import { replayTo } from './past.ts';
import { type PastView, viewAt } from './past-view.ts';
import type { Run } from './run.ts';

export class ComparisonBranch {
  /** Its index among the branches. */
  readonly branch: number;
  readonly run: Run;
  /** Set if this branch is ahead of the moment that is shown. */
  #past: PastView | undefined;
  /** Cached until either run has a new line or input. `timeline` identifies the shown run and its world. */
  #divergence:
    | { readonly timeline: Run['timeline']; readonly sizes: string; readonly found: Divergence }
    | undefined;

  constructor(branch: number, run: Run) {
    this.branch = branch;
    this.run = run;
  }

  isBehind(now: number): boolean {
    return this.run.now < now;
  }

  /** This branch's part of a frame. @param view the view model of the shown run, at the moment that is shown */
  frameBeside(shown: Run, view: ViewModel): NonNullable<Frame['beside']> {
    const { branch, run } = this;
    this.#seek(view.now);
    const { swarm, requests } = this.#past ?? run;
    const legs = requests.take();
    const picture = new ViewModelBuilder().take(swarm);
    return {
      branch,
      comparison: compare({ run: shown, picture: view }, { run, picture }, this.#divergenceFrom(shown)),
      picture,
      marks: run.timeline.marks,
      ...(legs.length > 0 && { requests: legs }),
    };
  }

  #divergenceFrom(shown: Run): Divergence {
    const { timeline } = shown;
    const sizes = [shown, this.run]
      .map(({ lines, swarm }) => [lines.length, swarm.world.journal.length])
      .join();
    const known = this.#divergence?.timeline === timeline ? this.#divergence : undefined;
    const found = known?.sizes === sizes ? known.found : divergenceOf(shown, this.run, known?.found);
    this.#divergence = { timeline, sizes, found };
    return found;
  }

  #seek(now: number): void {
    const { run } = this;
    const before = this.#past;
    const passed = now - (before?.world.now ?? Number.NEGATIVE_INFINITY);
    if (run.now <= now) {
      // Its requests up to now have been shown already, or are over.
      if (before !== undefined) run.requests.take();
      this.#past = undefined;
    } else if (before === undefined || passed < 0 || passed > second) this.#past = viewAt(run, now);
    else replayTo(before.world, run.swarm.world, now);
  }
}
