// What people noticed while something was tried: whoever asks the services, whoever has written data, and whoever types commands.

import { second } from '../model/duration.ts';
import { TaskState, type UpdateState } from '../model/state.ts';
import type { Session } from '../session/session.ts';
import type { Reader } from '../store/reader.ts';
import { pace, Visitors } from './clients.ts';
import { type Mark, missingMark, type Running, runningOn } from './containers.ts';
import type { Measured } from './result.ts';
import type { Member } from './services.ts';

/** Of one service; times are seconds. */
export interface Seen {
  /** Undefined where nobody outside asks it. */
  readonly requests: Measured | undefined;
  /** Nobody gets an answer at the end. */
  readonly isSilent: boolean;
  /** When all its copies ran again; undefined while they do not. */
  readonly backAfter: number | undefined;
  /** It runs somewhere without what it has written. */
  readonly lostData: { readonly from: string; readonly to: string } | undefined;
  /** So long two programs used the same files. */
  readonly twoWriters: number;
  readonly update: UpdateState | undefined;
  /** What it lacked when nothing moved any more; undefined when it came back before anybody helped. */
  readonly lack: Lack | undefined;
}

export interface Lack {
  /** Copies that find no place, and why. */
  readonly waiting: { readonly copies: number; readonly why: string };
  /** Copies that their machines did not take, and why. */
  readonly rejected: { readonly copies: number; readonly why: string };
  /** Nobody gets an answer. */
  readonly isSilent: boolean;
}

export interface Observed {
  readonly services: ReadonlyMap<string, Seen>;
  /** Nobody took commands for so long, seconds; Infinity when nobody did until somebody helped. */
  readonly refused: number;
  /** It has come to rest; otherwise time was up, or nothing moved any more. */
  readonly isAtRest: boolean;
  /** Seconds it took. */
  readonly took: number;
}

/** What is known of a service while it is looked at. */
interface Watched {
  readonly member: Member;
  readonly visitors: Visitors | undefined;
  /** It does not have what it asks for since; microseconds. */
  lackingSince: number | undefined;
  backAt: number;
  lostData: Seen['lostData'];
  shared: number;
  lack: Lack | undefined;
}

export class Observer {
  readonly #session: Session;
  readonly #marks: readonly Mark[];
  readonly #watched: readonly Watched[];
  readonly #began: number;
  #refused = 0;
  /** No manager led when nothing moved any more. */
  #isHeadless = false;
  /** Since when everything is as it should be. */
  #restSince: number | undefined;
  /** The newest change of the swarm, and when it was seen. */
  #changed = { version: -1, at: 0 };

  /** @param spared machines that nothing is done to */
  constructor(
    session: Session,
    members: readonly Member[],
    marks: readonly Mark[],
    spared: readonly string[],
  ) {
    this.#session = session;
    this.#marks = marks;
    this.#began = session.swarm.world.now;
    this.#watched = members.map((member) => ({
      member,
      visitors: member.port && new Visitors(session, member, member.port.publishedPort, spared),
      lackingSince: undefined,
      backAt: this.#began,
      lostData: undefined,
      shared: 0,
      lack: undefined,
    }));
  }

  /** To be called once every `pace`. */
  look(): void {
    const { lab, swarm } = this.#session;
    const { now } = swarm.world;
    const running = runningOn(swarm);
    const isLed = swarm.leader() !== undefined;
    if (!isLed) this.#refused += pace;
    let isWell = isLed;
    for (const watched of this.#watched) {
      const { member, visitors } = watched;
      visitors?.ask(running);
      watched.lostData ??= this.#lostData(member, running);
      if (sharesFiles(member, running)) watched.shared += pace;
      const isWhole = isLed && lab.converged(member.fullName);
      if (!isWhole) watched.lackingSince ??= now;
      else if (watched.lackingSince !== undefined) {
        watched.lackingSince = undefined;
        watched.backAt = now;
      }
      if (!isWhole || visitors?.silentSince !== undefined) isWell = false;
    }
    if (isWell) this.#restSince ??= now;
    else this.#restSince = undefined;
    const version = Math.max(0, ...swarm.managers().map(([, { store }]) => store.version));
    if (version !== this.#changed.version) this.#changed = { version, at: now };
  }

  /** What was done has had its effect, and nobody has helped yet. */
  conclude(): void {
    const { swarm } = this.#session;
    const state = swarm.state();
    if (swarm.leader() === undefined) this.#isHeadless = true;
    for (const watched of this.#watched)
      if (watched.lackingSince !== undefined) watched.lack ??= this.#lackOf(watched, state);
  }

  /** How long everything has been as it should be, microseconds. */
  get rested(): number {
    return this.#restSince === undefined ? 0 : this.#session.swarm.world.now - this.#restSince;
  }

  /** How long nothing has changed in the swarm, microseconds. */
  get still(): number {
    return this.#session.swarm.world.now - this.#changed.at;
  }

  /** Every update is over, well or not. */
  get areUpdatesOver(): boolean {
    const { swarm } = this.#session;
    const state = swarm.state();
    return this.#watched.every(({ member }) => {
      const update = state?.get('service', member.id)?.updateStatus?.state;
      return update !== undefined && update !== 'updating' && update !== 'rollback_started';
    });
  }

  #lostData(member: Member, running: readonly Running[]): Seen['lostData'] {
    const missing = missingMark(this.#session.swarm, running, member, this.#marks);
    return missing && { from: missing.mark.machine, to: missing.machine };
  }

  /** @param isAtRest whether it has come to rest */
  observed(isAtRest: boolean): Observed {
    const { swarm } = this.#session;
    const state = swarm.state();
    return {
      services: new Map(
        this.#watched.map((watched) => [watched.member.name, this.#seen(watched, state)] as const),
      ),
      refused: this.#isHeadless ? Number.POSITIVE_INFINITY : this.#refused / second,
      isAtRest,
      took: (swarm.world.now - this.#began) / second,
    };
  }

  #seen(
    { member, visitors, lackingSince, backAt, lostData, shared, lack }: Watched,
    state: Reader | undefined,
  ): Seen {
    return {
      requests: visitors?.measured,
      isSilent: visitors?.silentSince !== undefined,
      backAfter: lackingSince === undefined ? (backAt - this.#began) / second : undefined,
      lostData,
      twoWriters: shared / second,
      update: state?.get('service', member.id)?.updateStatus?.state,
      lack,
    };
  }

  #lackOf({ member, visitors }: Watched, state: Reader | undefined): Lack {
    const tasks = state?.tasksOfService(member.id) ?? [];
    const waiting = tasks.filter(
      ({ desiredState, status }) => desiredState <= TaskState.Running && status.state <= TaskState.Pending,
    );
    const rejected = tasks.filter(
      ({ meta, status }) => meta.createdAt >= this.#began && status.state === TaskState.Rejected,
    );
    return {
      waiting: { copies: waiting.length, why: waiting[0]?.status.err ?? '' },
      rejected: { copies: rejected.length, why: rejected[0]?.status.err ?? '' },
      isSilent: visitors?.silentSince !== undefined,
    };
  }
}

/** Whether two programs of a service that allows one run on the same machine with the same data. */
function sharesFiles({ id, nature, data }: Member, running: readonly Running[]): boolean {
  if (nature.writer !== 'single' || data.length === 0) return false;
  const machines = running.filter(({ serviceId }) => serviceId === id).map(({ machine }) => machine);
  return new Set(machines).size < machines.length;
}
