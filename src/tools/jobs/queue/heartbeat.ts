// Detects outages of Redis with PING. A frozen server keeps its connections open, so the state of the socket
// is not enough.

import { EventEmitter } from 'node:events';
import type { Redis } from 'ioredis';

/** In milliseconds. */
export interface OutageLimits {
  /** Redis counts as down when a PING has had no reply for this long. Default: 5 seconds. */
  readonly silence: number;
  /**
   * How long an outage may last, from its first unanswered PING: time for a restart or a failover. Default:
   * 30 seconds.
   */
  readonly patience: number;
}

/** Emits `down` when an outage begins, `up` when it ends, and `gone` when it has lasted too long. */
export class Heartbeat extends EventEmitter<{ down: []; up: []; gone: [] }> {
  readonly #redis: Redis;
  readonly #limits: OutageLimits;
  readonly #timer: NodeJS.Timeout;
  /**
   * How long the current PING has waited; undefined if none waits. Summed from ticks, so that a suspended
   * process is no outage.
   */
  #waited: number | undefined;
  #isDown = false;

  constructor(redis: Redis, limits: OutageLimits) {
    super();
    this.#redis = redis;
    this.#limits = limits;
    const interval = Math.min(limits.silence, limits.patience) / 5;
    this.#timer = setInterval(() => this.#tick(interval), interval);
    redis.on('close', this.#goDown);
  }

  get isDown(): boolean {
    return this.#isDown;
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#redis.off('close', this.#goDown);
    this.removeAllListeners();
  }

  #tick(interval: number): void {
    if (this.#waited === undefined) {
      this.#waited = 0;
      // While the connection is closed, ioredis keeps the PING and sends it after reconnecting. An error
      // reply is a reply too.
      this.#redis.ping().then(this.#answered, this.#answered);
      return;
    }
    this.#waited += interval;
    if (this.#waited >= this.#limits.silence) this.#goDown();
    if (this.#isDown && this.#waited >= this.#limits.patience) this.emit('gone');
  }

  readonly #goDown = (): void => {
    if (this.#isDown) return;
    this.#isDown = true;
    this.emit('down');
  };

  readonly #answered = (): void => {
    // A connection that is closed for good rejects the PING itself.
    if (this.#redis.status === 'end') return;
    this.#waited = undefined;
    if (!this.#isDown) return;
    this.#isDown = false;
    this.emit('up');
  };
}
