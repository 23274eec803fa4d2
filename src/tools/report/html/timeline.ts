// Records the faults, leaders, replicas and requests of a run for the timeline chart. It only watches, so the
// run is the same with and without it. All times are microseconds of virtual time.

import { isFailedRequest } from '../../../lab/observe/client.ts';
import { watchCommits } from '../../../lab/observe/events/change-feed.ts';
import { majorityOf, reachableFrom } from '../../../lab/observe/raft/groups.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import { sendEveryRequest } from '../../../lab/observe/service-client.ts';
import { endOf, type ScheduledFault } from '../../../lab/session/faults/schedule.ts';
import type { Session } from '../../../lab/session/session.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Target } from '../../../simulation/cluster/traffic/requests.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { faultText, isFault, recordOf } from '../../../simulation/faults/records.ts';
import { millisecond } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { countTasks } from '../../../simulation/model/service-counts.ts';
import type { UpdateState } from '../../../simulation/model/state.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Watcher } from '../../../simulation/sim/watcher.ts';

/** A value that applies from `at` until the next entry of its list. */
export interface TimedValue<T> {
  readonly at: number;
  readonly value: T;
}

/** A frozen or cut-off leader remains the leader for a while, but has no quorum and can commit nothing. */
export type Leader = { readonly machine: string; readonly hasQuorum: boolean } | undefined;

export interface Replicas {
  /** Containers that run and are healthy, whatever the managers believe. */
  readonly running: number;
  readonly desired: number;
}

/** Requests that are sent within this time are counted together. */
export const requestPeriod = 100 * millisecond;

export interface RequestCounts {
  sent: number;
  failed: number;
}

export interface TimelineEvent {
  readonly at: number;
  readonly kind: 'fault' | 'repair' | 'command';
  readonly text: string;
}

/** The timeline of a run. If the run replaced its world, only the last world is covered. */
export interface Timeline {
  readonly start: number;
  readonly end: number;
  /** The faults of the schedule. Their starts are the world's time, not the time since faults began. */
  readonly faults: readonly ScheduledFault[];
  /** The commands, faults and repairs outside the schedule. */
  readonly events: readonly TimelineEvent[];
  readonly leaders: readonly TimedValue<Leader>[];
  /** By service. Jobs are left out. */
  readonly replicas: ReadonlyMap<string, readonly TimedValue<Replicas>[]>;
  /** By service. The state is undefined while the service has no update. */
  readonly updates: ReadonlyMap<string, readonly TimedValue<UpdateState | undefined>[]>;
  /** The requests that have ended: by their service or port, and by the period in which they were sent. */
  readonly requests: ReadonlyMap<string, ReadonlyMap<number, Readonly<RequestCounts>>>;
}

/**
 * Call it before the workload starts.
 * @returns a function that gives the timeline so far
 */
export function recordTimeline(session: Session): () => Timeline {
  let recorder = new Recorder(session.swarm);
  session.onWorldReplaced(() => {
    recorder = new Recorder(session.swarm);
  });
  return () => {
    const { start, leaders, replicas, updates, requests } = recorder;
    const { beganAt = 0, schedule } = session.faults;
    const faults = schedule.faults.map((fault) => ({ ...fault, start: beganAt + fault.start }));
    const scheduled = new Set(faults.flatMap((fault) => [fault.start, endOf(fault)]));
    const commands = session.story.flatMap(({ at, kind, text }) =>
      kind === 'command' ? { at, kind, text } : [],
    );
    const events = [...recorder.faults.filter(({ at }) => !scheduled.has(at)), ...commands];
    return { start, end: session.swarm.world.now, faults, events, leaders, replicas, updates, requests };
  };
}

class Recorder implements Watcher<SwarmTypes> {
  readonly start: number;
  readonly faults: TimelineEvent[] = [];
  readonly leaders: TimedValue<Leader>[] = [];
  readonly replicas = new Map<string, TimedValue<Replicas>[]>();
  readonly updates = new Map<string, TimedValue<UpdateState | undefined>[]>();
  readonly requests = new Map<string, Map<number, RequestCounts>>();
  readonly #swarm: Swarm;
  /** The desired number of replicas of each service, as the managers last knew it. */
  readonly #desired = new Map<string, number>();
  #hasStoreChanged = true;
  /** What each stream of requests goes to, by its machine and ID. */
  readonly #streams = new Map<string, string>();
  /** The service of each published port. */
  readonly #ports = new Map<number, string>();

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    this.start = swarm.world.now;
    sendEveryRequest(swarm);
    this.handled();
    watchCommits(swarm.world, () => {
      this.#hasStoreChanged = true;
    });
    swarm.watch(this);
  }

  event({ at, to, kind, body }: SimEvent<SwarmTypes>): void {
    if (body.kind === 'requests.start') this.#streams.set(`${to} ${body.stream}`, this.#nameOf(body.target));
    if (kind !== 'fault' || !isFault(body)) return;
    // Maintenance is drawn as a repair, except `stop`, which takes a machine or its engine down.
    const isRepair = recordOf(body).isMaintenance?.(body) === true && body.kind !== 'stop';
    this.faults.push({ at, kind: isRepair ? 'repair' : 'fault', text: faultText(body) });
  }

  note(host: string, note: SwarmTypes['note']): void {
    if (note.kind !== 'request.ended') return;
    const target = this.#streams.get(`${host} ${note.stream}`) ?? 'other targets';
    const byPeriod = this.requests.get(target) ?? new Map<number, RequestCounts>();
    const sentAt = Math.floor((this.#swarm.world.now - note.time) / requestPeriod) * requestPeriod;
    const counts = byPeriod.get(sentAt) ?? { sent: 0, failed: 0 };
    counts.sent += 1;
    if (isFailedRequest(note.ending)) counts.failed += 1;
    this.requests.set(target, byPeriod.set(sentAt, counts));
  }

  handled(): void {
    if (this.#hasStoreChanged) this.#readServices();
    this.#step(this.leaders, this.#leader());
    const tracker = ContainerTracker.of(this.#swarm);
    for (const [service, desired] of this.#desired) {
      const steps = this.replicas.get(service) ?? [];
      this.#step(steps, { running: tracker.count(service).healthy, desired });
      this.replicas.set(service, steps);
    }
  }

  #step<T>(steps: TimedValue<T>[], value: T): void {
    const last = steps.at(-1);
    if (last === undefined || !equalData(last.value, value)) steps.push({ at: this.#swarm.world.now, value });
  }

  #leader(): Leader {
    const machine = this.#swarm.leader();
    const manager = machine === undefined ? undefined : this.#swarm.managerOf(machine);
    if (machine === undefined || manager === undefined) return undefined;
    return { machine, hasQuorum: reachableFrom(this.#swarm, machine, manager) >= majorityOf(manager) };
  }

  #readServices(): void {
    const state = this.#swarm.state();
    if (state === undefined) return;
    this.#hasStoreChanged = false;
    // Reset all counts first, so that a removed service stays at 0.
    for (const name of this.#desired.keys()) this.#desired.set(name, 0);
    for (const service of state.list('service')) {
      const { id, spec, endpoint } = service;
      if (!this.updates.has(spec.name)) this.updates.set(spec.name, []);
      if (spec.mode.kind === 'replicated' || spec.mode.kind === 'global')
        this.#desired.set(spec.name, countTasks(service, state.tasksOfService(id)).desired);
      for (const { publishedPort } of endpoint?.ports ?? []) this.#ports.set(publishedPort, spec.name);
    }
    for (const [name, steps] of this.updates)
      this.#step(steps, state.findByName('service', name)?.updateStatus?.state);
  }

  #nameOf(target: Target): string {
    if (target.kind === 'container') return target.to;
    return this.#ports.get(target.port) ?? `port ${target.port}`;
  }
}
