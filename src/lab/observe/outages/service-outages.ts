// Records the outages of each service: the periods in which none of its tasks served. A task *serves* while the load
// balancers use its container, and its program listens and does not hang. The managers notice an outage late, or never.
//
// The short runs of a crash loop do not end an outage, because a client gains little from them.

import type { Container } from '../../../simulation/agent/container.ts';
import { hangs } from '../../../simulation/agent/network/serve.ts';
import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { readClock, worldTime } from '../../../simulation/sim/clock.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import { hasStarted, startTimeOf } from '../programs.ts';
import { quietPeriod } from '../quiescence.ts';
import { isBackgroundTraffic, isServing, type RunningContainer, runningContainersOn } from '../running.ts';
import { OutageRecorder } from './recorder.ts';

/** The moment at which a task began or ceased to serve. */
export interface Edge {
  readonly at: number;
  readonly task: Task;
  readonly machine: string;
  readonly serves: boolean;
  /** Absent if only time has passed: the program has begun to listen, or to hang. */
  readonly event?: SimEvent<SwarmTypes> | undefined;
}

/** An outage that is over. */
export interface ServiceOutage {
  readonly start: Edge;
  readonly end: Edge;
}

interface ServiceState {
  /** The number of its tasks that serve. */
  count: number;
  readonly recorder: OutageRecorder;
  /** The start of its latest outage. */
  start?: Edge;
  /** Whether that outage has continued after a task served only briefly, as in a crash loop. */
  isLoop?: boolean;
}

/** A container that the load balancers use. Its program answers from `from` until `to`. */
interface Backend extends RunningContainer {
  readonly from: number;
  readonly to: number;
  serves: boolean;
}

export class ServiceOutages {
  /** In the order in which they ended. */
  readonly ended: ServiceOutage[] = [];
  /** The edges that no event has caused, only the passing of time. */
  readonly timedEdges: Edge[] = [];
  readonly #world: SwarmWorld;
  /** By machine and task ID. */
  readonly #backends = new Map<string, ReadonlyMap<string, Backend>>();
  /** The backends whose program will begin to listen, or to hang. */
  readonly #changing = new Set<Backend>();
  /** By ID, the services that have served. */
  readonly #services = new Map<string, ServiceState>();

  private constructor(world: SwarmWorld) {
    this.#world = world;
    for (const host of world.hostNames()) this.#scan(host, undefined);
  }

  /** Follows a world from now on. */
  static watching(world: SwarmWorld): ServiceOutages {
    const outages = new ServiceOutages(world);
    world.watch({
      isFirst: true,
      event: ({ at }) => outages.advanceTo(at),
      handled: (event) => outages.#update(event),
    });
    return outages;
  }

  /** Since when a service has been down; `starting` if it has never served, and undefined if it serves. */
  downSince(serviceId: string): number | 'starting' | undefined {
    const state = this.#services.get(serviceId);
    return state === undefined ? 'starting' : state.recorder.open?.from;
  }

  /**
   * Records the programs that have begun to listen or to hang by `now`. Call it when time has passed without events.
   */
  advanceTo(now: number): void {
    while (this.#changing.size > 0) {
      const next = [...this.#changing].reduce((one, other) => (turnOf(other) < turnOf(one) ? other : one));
      const { task, machine, serves } = next;
      const edge = { at: turnOf(next), task, machine, serves: !serves };
      if (edge.at > now) return;
      next.serves = !serves;
      if (serves || next.to === never) this.#changing.delete(next);
      this.timedEdges.push(edge);
      this.#count(edge, next.container);
    }
  }

  #update(event: SimEvent<SwarmTypes>): void {
    const host = affectedHost(event);
    if (host !== undefined) this.#scan(host, event);
  }

  #scan(machine: string, event: SimEvent<SwarmTypes> | undefined): void {
    const world = this.#world;
    const before = this.#backends.get(machine);
    const found = runningContainersOn(world, machine).filter(isServing);
    const after = new Map(found.map((each) => [each.task.id, backendOf(each, world)]));
    this.#backends.set(machine, after);
    const count = ({ task, container }: Backend, serves: boolean): void =>
      this.#count({ at: world.now, task, machine, serves, event }, container);
    for (const [id, backend] of after) {
      if (backend.serves && !before?.get(id)?.serves) count(backend, true);
      if (backend.serves ? backend.to < never : backend.from < backend.to && world.now < backend.to)
        this.#changing.add(backend);
    }
    for (const [id, backend] of before ?? []) {
      this.#changing.delete(backend);
      if (backend.serves && !after.get(id)?.serves) count(backend, false);
    }
  }

  #count(edge: Edge, container: Container): void {
    const state = this.#services.get(edge.task.serviceId) ?? { count: 0, recorder: new OutageRecorder() };
    this.#services.set(edge.task.serviceId, state);
    state.count += edge.serves ? 1 : -1;
    const last = state.recorder.outages.at(-1);
    const isBrief = state.count === 0 && last?.to !== undefined && edge.at - last.to < quietPeriod;
    if (isBrief && (state.isLoop || hasFailedByItself(edge, container))) {
      delete last.to;
      this.ended.splice(
        this.ended.findLastIndex(({ start }) => start === state.start),
        1,
      );
      state.isLoop = true;
      return;
    }
    const outage = state.recorder.record(state.count > 0, edge.at);
    if (outage === undefined) return;
    if (outage.to === undefined) [state.start, state.isLoop] = [edge, false];
    else if (state.start !== undefined) this.ended.push({ start: state.start, end: edge });
  }
}

const never = Number.POSITIVE_INFINITY;

function turnOf({ serves, from, to }: Backend): number {
  return serves ? to : from;
}

function backendOf(running: RunningContainer, world: SwarmWorld): Backend {
  const { container, machine } = running;
  const { clock } = world.hostOf(machine);
  const now = readClock(clock, world.now);
  const { health } = container.behaviour;
  const until = health?.kind === 'passes' ? health.until : undefined;
  const from = hasStarted(running, world) ? world.now : startTimeOf(running, world);
  const to = hangs(now, container)
    ? world.now
    : until === undefined
      ? never
      : world.now + worldTime(clock, container.startedAt + until - now);
  return { ...running, from, to, serves: from <= world.now && world.now < to };
}

/** False if a fault, a command or the managers have stopped the container. */
function hasFailedByItself({ event }: Edge, { phase, health, signals }: Container): boolean {
  if (event === undefined) return true;
  return (
    event.kind === 'timer' && (health.status === 'unhealthy' || (phase === 'exited' && signals.length === 0))
  );
}

/** The machine on which an event may have started, stopped or ended a container. */
function affectedHost({ kind, body, to }: SimEvent<SwarmTypes>): string | undefined {
  if (kind === 'fault') return 'host' in body ? body.host : undefined;
  return isBackgroundTraffic(body) ? undefined : to;
}
