// A branch that is shown beside another one, at the same moment.

import { ViewModelBuilder } from '../../../lab/observe/view-model/build-view-model.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Frame } from '../protocol.ts';
import { replayTo } from './past.ts';
import { type PastView, viewAt } from './past-view.ts';
import type { Run } from './run.ts';

export class ComparisonBranch {
  readonly run: Run;
  /** Set if this branch is ahead of the moment that is shown. */
  #past: PastView | undefined;

  constructor(run: Run) {
    this.run = run;
  }

  isBehind(now: number): boolean {
    return this.run.now < now;
  }

  /** Its part of a frame. */
  frameAt(now: number): NonNullable<Frame['beside']> {
    this.#seek(now);
    const { swarm, requests } = this.#past ?? this.run;
    const legs = requests.take();
    return {
      picture: new ViewModelBuilder().take(swarm),
      marks: this.run.timeline.marks,
      ...(legs.length > 0 && { requests: legs }),
    };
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
