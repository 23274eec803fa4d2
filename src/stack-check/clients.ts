// Those who ask a service from outside, twice a second, at a machine that lives: what a user of it notices.

import type { Reply } from '../lab/traffic.ts';
import { second } from '../model/duration.ts';
import type { Session } from '../session/session.ts';
import type { Running } from './containers.ts';
import type { Measured } from './result.ts';
import type { Member } from './services.ts';

/** From one request to the next. */
export const pace = second / 2;

interface Sent {
  readonly at: number;
  readonly replyTo: () => Reply | undefined;
}

export class Visitors {
  readonly #session: Session;
  readonly #member: Member;
  readonly #port: number;
  readonly #spared: readonly string[];
  /** Requests whose end is not known yet, the oldest first. */
  #waiting: Sent[] = [];
  #sent = 0;
  #lost = 0;
  #silence = 0;
  /** When the first request of those was sent that have failed since the last good answer. */
  #silentSince: number | undefined;
  #turn = 0;

  /** @param spared machines that nothing is done to; the first of them is asked */
  constructor(session: Session, member: Member, port: number, spared: readonly string[]) {
    this.#session = session;
    this.#member = member;
    this.#port = port;
    this.#spared = spared;
  }

  /** Sends the next request, and takes the answers to earlier ones. */
  ask(running: readonly Running[]): void {
    const { now: at } = this.#session.swarm.world;
    this.#hear();
    const machine = this.#machine(running);
    this.#sent += 1;
    const nobody = { task: '', node: '', client: '', error: 'nobody is there', time: 0 };
    const replyTo =
      machine === undefined ? () => nobody : this.#session.outside.send(`${machine}:${this.#port}`, {});
    this.#waiting.push({ at, replyTo });
  }

  #hear(): void {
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

  /** Any machine that is on answers for a port of the swarm. A port of a machine needs a container there: a load balancer in front knows. */
  #machine(running: readonly Running[]): string | undefined {
    const { world } = this.#session.swarm;
    if (this.#member.port?.publishMode !== 'host') return this.#spared.find((name) => world.isUp(name));
    const able = running.filter(({ serviceId }) => serviceId === this.#member.id);
    this.#turn += 1;
    return able[this.#turn % Math.max(1, able.length)]?.machine;
  }

  /** Nobody has had a good answer since. Microseconds; undefined while answers come. */
  get silentSince(): number | undefined {
    return this.#silentSince;
  }

  get measured(): Measured {
    const { now } = this.#session.swarm.world;
    // As often as somebody asks.
    const open = this.#silentSince === undefined ? 0 : Math.floor((now - this.#silentSince) / pace) * pace;
    return {
      sent: this.#sent - this.#waiting.length,
      lost: this.#lost,
      lostSeconds: (this.#lost * pace) / second,
      silence: Math.max(this.#silence, open) / second,
    };
  }
}
