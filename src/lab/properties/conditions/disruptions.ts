// Measures for how long a fault makes some requests fail. The client of `responds` sends one per second, and so
// misses most of the failures while a machine still routes to a lost container.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import type { Batch } from '../../observe/client.ts';
import type { Outage } from '../../observe/outages/recorder.ts';
import type { RequestPath } from '../../observe/request-routes.ts';
import { listenToRequests, type Pace } from './service-client.ts';

/** The pace of `lab load`. */
const pace: Pace = { interval: 100 * millisecond, width: 1, sends: 'examples' };
/** For how long after a fault that pace is kept. Gossip drops a lost machine sooner. */
const closeWatch = 15 * second;
/** Failures that are no further apart belong to one disruption. */
const maxGap = 3 * second;

export interface DisruptionsState {
  /** From a failed request to the end of the last one of its series. Oldest first. */
  readonly list: Outage[];
  struck: number;
  hasResponded: boolean;
  /** Until when requests are sent at the higher pace; undefined while none are. */
  watchesUntil?: number | undefined;
}

export class Disruptions {
  readonly state: DisruptionsState;
  readonly #swarm: Swarm;
  readonly #path: RequestPath;
  #stopWatching: (() => void) | undefined;

  constructor(swarm: Swarm, path: RequestPath, saved?: DisruptionsState) {
    this.#swarm = swarm;
    this.#path = path;
    this.state = saved ?? { list: [], struck: swarm.world.struck, hasResponded: false };
    if (this.state.watchesUntil !== undefined) this.#watch();
  }

  readonly add = ({ sentAt, failure }: Batch): void => {
    const { state } = this;
    state.hasResponded ||= failure === undefined;
    if (failure === undefined || !state.hasResponded) return;
    const last = state.list.at(-1);
    const to = sentAt + pace.interval;
    if (last?.to !== undefined && sentAt <= last.to + maxGap) last.to = Math.max(last.to, to);
    else state.list.push({ from: sentAt, to });
  };

  /** Call it after every fault, and after the first event that is later than `watchesUntil`. */
  update(): void {
    const { state } = this;
    const { now, struck } = this.#swarm.world;
    if (struck !== state.struck && state.hasResponded) {
      this.#watch();
      state.watchesUntil = now + closeWatch;
    }
    state.struck = struck;
    if (now > (state.watchesUntil ?? now)) this.stop();
  }

  #watch(): void {
    this.#stopWatching ??= listenToRequests(this.#swarm, this.#path, pace, this.add);
  }

  stop(): void {
    this.#stopWatching?.();
    this.#stopWatching = undefined;
    this.state.watchesUntil = undefined;
  }
}
