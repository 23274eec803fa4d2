// Measures for how long a fault makes some requests fail. The client of `responds` sends one per second, and so
// misses most of the failures while a machine still routes to a lost container.

import type { Swarm } from '../../cluster/swarm.ts';
import { millisecond, second } from '../../model/duration.ts';
import type { Batch } from '../../observe/client.ts';
import type { Outage } from '../result.ts';
import type { RequestPath } from './condition.ts';
import { listenToRequests } from './service-client.ts';

/** The pace of `lab load`. */
const pace = { interval: 100 * millisecond, width: 1 };
/** For how long after a fault that pace is kept. Gossip drops a lost machine sooner. */
const closeWatch = 15 * second;
/** Failures that are no further apart belong to one disruption. */
const maxGap = 3 * second;

export class Disruptions {
  /** From a failed request to the end of the last one of its series. Oldest first. */
  readonly list: Outage[] = [];
  readonly #swarm: Swarm;
  readonly #path: RequestPath;
  #struck: number;
  #hasResponded = false;
  #watch: { until: number; readonly stop: () => void } | undefined;

  constructor(swarm: Swarm, path: RequestPath) {
    this.#swarm = swarm;
    this.#path = path;
    this.#struck = swarm.world.struck;
  }

  readonly add = ({ sentAt, failure }: Batch): void => {
    this.#hasResponded ||= failure === undefined;
    if (failure === undefined || !this.#hasResponded) return;
    const last = this.list.at(-1);
    const to = sentAt + pace.interval;
    if (last?.to !== undefined && sentAt <= last.to + maxGap) last.to = Math.max(last.to, to);
    else this.list.push({ from: sentAt, to });
  };

  /** Call it after every event. */
  update(): void {
    const { now, struck } = this.#swarm.world;
    if (struck !== this.#struck && this.#hasResponded) {
      this.#watch ??= { until: 0, stop: listenToRequests(this.#swarm, this.#path, pace, this.add) };
      this.#watch.until = now + closeWatch;
    }
    this.#struck = struck;
    if (now > (this.#watch?.until ?? now)) this.stop();
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
  }
}
