// Counts the outcomes of requests, so that two branches can be compared at any time.

import { isFailedRequest } from '../../../lab/observe/client.ts';
import { onRepeatedResult } from '../../../lab/observe/service-client.ts';
import type { RequestSample } from '../../../lab/observe/view-model/update-view.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { millisecond } from '../../../simulation/model/duration.ts';
import type { Watcher } from '../../../simulation/sim/world.ts';

/** Requests that end within this time are counted together. */
const step = 10 * millisecond;

const maxSamples = 100;
const minSampleLength = 500 * millisecond;

/** How many requests have ended by a time, and how many of them failed. */
interface Count {
  readonly at: number;
  lost: number;
  ended: number;
}

export class RequestCounter implements Watcher<SwarmTypes> {
  readonly #world: SwarmWorld;
  readonly #counts: Count[] = [];

  constructor(swarm: Swarm) {
    this.#world = swarm.world;
    onRepeatedResult(swarm, (hasFailed) => this.#add(hasFailed));
  }

  note(_host: string, note: SwarmTypes['note']): void {
    if (note.kind === 'request.ended') this.#add(isFailedRequest(note.ending));
  }

  #add(hasFailed: boolean): void {
    const { now } = this.#world;
    let count = this.#counts.at(-1);
    if (count === undefined || now - count.at >= step) {
      count = { at: now, lost: count?.lost ?? 0, ended: count?.ended ?? 0 };
      this.#counts.push(count);
    }
    count.ended += 1;
    if (hasFailed) count.lost += 1;
  }

  /** The requests between two times, in at most `maxSamples` periods. */
  samples(from: number, to: number): readonly RequestSample[] {
    // The length of a sample grows in steps, so that the samples of a running update do not shift.
    const length = minSampleLength * Math.max(1, Math.ceil((to - from) / maxSamples / minSampleLength));
    const samples = new Map<number, boolean>();
    const first = this.#counts.findLastIndex(({ at }) => at < from) + 1;
    let lostBefore = this.#counts[first - 1]?.lost ?? 0;
    for (const { at, lost } of this.#counts.slice(first)) {
      if (at > to) break;
      const start = at - ((at - from) % length);
      samples.set(start, samples.get(start) || lost > lostBefore);
      lostBefore = lost;
    }
    return [...samples].map(([at, hasFailure]) => ({ at, hasFailure }));
  }

  /** The counts between two times. */
  between(from: number, to: number): readonly [lost: number, ended: number] {
    const upTo = (time: number) => this.#counts.findLast(({ at }) => at <= time) ?? { lost: 0, ended: 0 };
    const [before, after] = [upTo(from), upTo(to)];
    return [after.lost - before.lost, after.ended - before.ended];
  }
}
