// Simulated clients that send two requests per second to a published port, and count the failures.

import type { Reply } from '../lab/traffic.ts';
import { second } from '../model/duration.ts';
import type { Session } from '../session/session.ts';
import type { RunningTask } from './containers.ts';
import type { RequestStats } from './result.ts';
import type { StackService } from './services.ts';

/** The time between two requests, in microseconds. */
export const requestInterval = second / 2;

interface PendingRequest {
  readonly at: number;
  readonly replyTo: () => Reply | undefined;
}

export class Clients {
  readonly #session: Session;
  readonly #service: StackService;
  readonly #port: number;
  readonly #spared: readonly string[];
  /** Requests without a reply yet, oldest first. */
  #waiting: PendingRequest[] = [];
  #sent = 0;
  #lost = 0;
  #silence = 0;
  /** When the first request after the last success was sent, if it failed. */
  #silentSince: number | undefined;
  #turn = 0;

  /** @param spared machines that the trial does not affect; requests go to the first one that is up */
  constructor(session: Session, service: StackService, port: number, spared: readonly string[]) {
    this.#session = session;
    this.#service = service;
    this.#port = port;
    this.#spared = spared;
  }

  /** Collects the replies to earlier requests, and sends the next one. */
  send(running: readonly RunningTask[]): void {
    const { now: at } = this.#session.swarm.world;
    this.#collectReplies();
    const machine = this.#machine(running);
    this.#sent += 1;
    const unreachable = { task: '', node: '', client: '', error: 'nobody is there', time: 0 };
    const replyTo =
      machine === undefined ? () => unreachable : this.#session.outside.send(`${machine}:${this.#port}`, {});
    this.#waiting.push({ at, replyTo });
  }

  #collectReplies(): void {
    for (;;) {
      const [first] = this.#waiting;
      const reply = first?.replyTo();
      if (first === undefined || reply === undefined) return;
      this.#waiting.shift();
      if (reply.error === '') {
        if (this.#silentSince !== undefined)
          this.#silence = Math.max(this.#silence, first.at - this.#silentSince);
        this.#silentSince = undefined;
      } else {
        this.#lost += 1;
        this.#silentSince ??= first.at;
      }
    }
  }

  /**
   * Any machine that is up serves an ingress port. A host-mode port needs a local container, so requests
   * rotate over those machines, as behind an external load balancer.
   */
  #machine(running: readonly RunningTask[]): string | undefined {
    const { world } = this.#session.swarm;
    if (this.#service.port?.publishMode !== 'host') return this.#spared.find((name) => world.isUp(name));
    const tasks = running.filter(({ serviceId }) => serviceId === this.#service.id);
    this.#turn += 1;
    return tasks[this.#turn % Math.max(1, tasks.length)]?.machine;
  }

  /** The start of the current outage, in microseconds; undefined while requests succeed. */
  get silentSince(): number | undefined {
    return this.#silentSince;
  }

  get measured(): RequestStats {
    const { now } = this.#session.swarm.world;
    // An outage in progress is rounded down to whole request intervals.
    const open =
      this.#silentSince === undefined
        ? 0
        : Math.floor((now - this.#silentSince) / requestInterval) * requestInterval;
    return {
      sent: this.#sent - this.#waiting.length,
      lost: this.#lost,
      lostSeconds: (this.#lost * requestInterval) / second,
      silence: Math.max(this.#silence, open) / second,
    };
  }
}
