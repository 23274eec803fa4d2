// A branch that is shown beside another one, at the same moment.

import { second } from '../../model/duration.ts';
import { Photographer } from '../../observe/build-view-model.ts';
import type { Frame } from '../protocol.ts';
import { goOn } from './past.ts';
import { type Look, lookAt } from './past-view.ts';
import type { Run } from './run.ts';

export class Beside {
  readonly run: Run;
  /** The moment that is shown, if this branch has come further. */
  #past: Look | undefined;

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
      picture: new Photographer().take(swarm),
      marks: this.run.chronicle.marks,
      ...(legs.length > 0 && { requests: legs }),
    };
  }

  #seek(now: number): void {
    const { run } = this;
    const before = this.#past;
    const passed = now - (before?.world.now ?? Number.NEGATIVE_INFINITY);
    if (run.now <= now) {
      // What it has sent until now was seen, or is over.
      if (before !== undefined) run.requests.take();
      this.#past = undefined;
    } else if (before === undefined || passed < 0 || passed > second) this.#past = lookAt(run, now);
    else goOn(before.world, run.swarm.world, now);
  }
}
