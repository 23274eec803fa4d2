// Which containers run at this moment, which the managers learn only from later reports.

import type { Container } from '../../simulation/agent/container.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { swarmOfMachine } from '../../simulation/cluster/swarm-under-test.ts';
import type { SwarmTypes, SwarmWorld } from '../../simulation/cluster/types.ts';
import { scopeOf } from '../../simulation/invariants/harness/event-scope.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import type { SimEvent } from '../../simulation/sim/event.ts';

/** Whether a task's container runs on a machine. On a frozen machine nothing runs. */
export function runsOn(world: SwarmWorld, host: string, taskId: string): boolean {
  const state = world.stateOf(host);
  if (state?.role !== 'node' || world.isPaused(host)) return false;
  return state.agent?.containers.get(taskId)?.phase === 'running';
}

/** The number of tasks whose container runs, on all machines. */
export function countRunningTasks(world: SwarmWorld): number {
  let count = 0;
  for (const host of world.hostNames()) {
    const state = world.stateOf(host);
    if (state?.role !== 'node' || world.isPaused(host)) continue;
    for (const { taskId, phase } of state.daemon.containers.values()) {
      if (taskId !== '' && phase === 'running') count += 1;
    }
  }
  return count;
}

/** The running container of a task. */
export interface RunningContainer {
  readonly task: Task;
  readonly machine: string;
  readonly swarmId: string;
  readonly container: Container;
  /** It is not paused, and its health check, if it has one, says `healthy`. */
  readonly isHealthy: boolean;
}

/** After a pause, failed probes do not change the status (`Probes.isInterrupted`), so their number decides. */
export function isHealthy({ paused, healthCheck, health: { status, failures } }: Container): boolean {
  if (paused !== undefined) return false;
  return (
    healthCheck === undefined || status === 'none' || (status === 'healthy' && failures < healthCheck.retries)
  );
}

export function runningContainersOn(world: SwarmWorld, machine: string): readonly RunningContainer[] {
  const state = world.stateOf(machine);
  if (state?.role !== 'node' || world.isPaused(machine)) return [];
  const { agent, identity } = state;
  if (agent === undefined || identity === undefined) return [];
  const running: RunningContainer[] = [];
  for (const container of agent.containers.values()) {
    // An entrypoint that refuses its settings never starts the server.
    const runs = container.phase === 'running' && container.refusal === undefined;
    const task = runs ? agent.tasks.get(container.taskId)?.task : undefined;
    if (task === undefined) continue;
    running.push({ task, machine, swarmId: identity.swarmId, container, isHealthy: isHealthy(container) });
  }
  return running;
}

/** Whether load balancers use a container. They drop it when it is told to stop, and never take it back. */
export function isServing({ task, container, isHealthy }: RunningContainer): boolean {
  return isHealthy && container.stopping === undefined && task.status.state === TaskState.Running;
}

/**
 * The service of each container that still runs although its agent has dropped the task, as in an orderly shutdown.
 * A task's container is named after its service, whose name has no dot.
 */
function lingeringOn(world: SwarmWorld, machine: string): readonly string[] {
  const state = world.stateOf(machine);
  if (state?.role !== 'node' || world.isPaused(machine)) return [];
  const services: string[] = [];
  for (const { taskId, phase, config } of state.daemon.containers.values()) {
    if (taskId !== '' && phase === 'running' && !state.agent?.tasks.has(taskId))
      services.push(config.name.slice(0, config.name.indexOf('.')));
  }
  return services;
}

function isSame(known: RunningContainer | undefined, found: RunningContainer): known is RunningContainer {
  return known?.container === found.container && known.isHealthy === found.isHealthy;
}

interface ServiceContainers {
  readonly members: Set<RunningContainer>;
  healthy: number;
  /** The healthy members that were told to stop. */
  readonly stopping: Set<RunningContainer>;
  /** The number of containers without a task, which are not members. */
  lingering: number;
  /** The members in the order of their machines; undefined after a change. */
  list: readonly RunningContainer[] | undefined;
}

const trackers = new WeakMap<Swarm, ContainerTracker>();

/**
 * The running containers of all services. It is read after every event, so it rescans only the machines that
 * have handled an event since the last read. Do not read it while an event is being handled.
 */
export class ContainerTracker {
  readonly #swarm: Swarm;
  readonly #byMachine = new Map<string, readonly RunningContainer[]>();
  readonly #lingering = new Map<string, readonly ServiceContainers[]>();
  /** The containers whose program waited for a dependency at the last scan. */
  readonly #lacking = new WeakSet<Container>();
  /** By swarm ID and service name. */
  readonly #byService = new Map<string | undefined, Map<string, ServiceContainers>>();
  #focus: string | undefined;
  readonly #staleMachines = new Set<string>();
  /** The number of faults at the last full scan. A fault may affect any machine. */
  #struck = -1;
  #version = 0;
  /** How many healthy containers have been told to stop. */
  #stops = 0;
  #events = 0;

  /** A swarm has one tracker, because a watcher stays for the life of its world. */
  static of(swarm: Swarm): ContainerTracker {
    const tracker = trackers.get(swarm) ?? new ContainerTracker(swarm);
    trackers.set(swarm, tracker);
    return tracker;
  }

  private constructor(swarm: Swarm) {
    this.#swarm = swarm;
    swarm.watch({
      event: ({ kind, to, body }) => {
        if (isBackgroundTraffic(body)) return;
        if (kind === 'fault' || scopeOf(body) !== 'nothing') this.#staleMachines.add(to);
        this.#events += 1;
      },
    });
  }

  /** The containers of a service of the swarm under test, by its name. The array stays the same until one of them changes. */
  list(service: string): readonly RunningContainer[] {
    this.#refresh();
    const containers = this.#containersOf(service);
    if (containers.list !== undefined) return containers.list;
    const list: RunningContainer[] = [];
    for (const onMachine of this.#byMachine.values())
      for (const each of onMachine) if (containers.members.has(each)) list.push(each);
    containers.list = list;
    return list;
  }

  /** The containers on a machine. */
  on(machine: string): readonly RunningContainer[] {
    this.#refresh();
    return this.#byMachine.get(machine) ?? [];
  }

  /** Increases whenever a container starts, exits, changes `isHealthy` or finds its dependencies. */
  get version(): number {
    this.#refresh();
    return this.#version;
  }

  /** Like `version`, but it also increases when a container is told to stop. */
  get versionWithStops(): number {
    return this.version + this.#stops;
  }

  /** Counts the events that may have changed a machine or its containers. */
  get events(): number {
    return this.#events;
  }

  /** How many of a service's healthy containers were told to stop. Load balancers have dropped them. */
  countStopping(service: string): number {
    this.#refresh();
    return this.#containersOf(service).stopping.size;
  }

  /** `total` includes the containers that have lost their task and are still stopping. */
  count(service: string): { readonly healthy: number; readonly total: number } {
    this.#refresh();
    const { members, healthy, lingering } = this.#containersOf(service);
    return { healthy, total: members.size + lingering };
  }

  /** Makes the next read scan every machine. Call it after a read that was made just before an event takes effect. */
  invalidate(): void {
    this.#struck = -1;
  }

  #containersOf(service: string, swarmId = this.#focus): ServiceContainers {
    const services = this.#byService.get(swarmId);
    const known = services?.get(service);
    if (known !== undefined) return known;
    const created: ServiceContainers = {
      members: new Set(),
      healthy: 0,
      stopping: new Set(),
      lingering: 0,
      list: [],
    };
    this.#byService.set(swarmId, (services ?? new Map<string, ServiceContainers>()).set(service, created));
    return created;
  }

  #refresh(): void {
    if (this.#focus !== this.#swarm.world.focus) {
      this.#focus = this.#swarm.world.focus;
      this.#version += 1;
    }
    if (this.#staleMachines.size > 0 || this.#swarm.world.struck !== this.#struck) this.#scanStale();
  }

  #scanStale(): void {
    const { world, machines } = this.#swarm;
    if (world.struck !== this.#struck) for (const { name } of machines) this.#scan(name);
    else for (const host of this.#staleMachines) if (this.#byMachine.has(host)) this.#scan(host);
    this.#struck = world.struck;
    this.#staleMachines.clear();
  }

  #scan(machine: string): void {
    const before = this.#byMachine.get(machine);
    const found = runningContainersOn(this.#swarm.world, machine);
    const isUnchanged = before?.length === found.length && found.every((each, i) => isSame(before[i], each));
    for (const each of isUnchanged ? before : this.#replace(machine, found)) {
      const { container } = each;
      if (container.lacks !== undefined) this.#lacking.add(container);
      else if (this.#lacking.delete(container)) this.#version += 1;
      if (each.isHealthy && container.stopping !== undefined) this.#noteStop(each);
    }
    const lingering = lingeringOn(this.#swarm.world, machine);
    if (lingering.length > 0 || this.#lingering.get(machine)?.length)
      this.#replaceLingering(machine, lingering);
  }

  /** Returns the machine's new list, in which a container that has not changed keeps its entry. */
  #replace(machine: string, found: readonly RunningContainer[]): readonly RunningContainer[] {
    const before = this.#byMachine.get(machine) ?? [];
    const after = found.map((each, i) => (isSame(before[i], each) ? before[i] : each));
    this.#byMachine.set(machine, after);
    for (const gone of before.filter((each, i) => after[i] !== each)) this.#update(gone, -1);
    for (const added of after.filter((each, i) => before[i] !== each)) this.#update(added, 1);
    return after;
  }

  #replaceLingering(machine: string, names: readonly string[]): void {
    const before = this.#lingering.get(machine) ?? [];
    const swarmId = swarmOfMachine(this.#swarm.world, machine);
    const services = names.map((name) => this.#containersOf(name, swarmId));
    for (const service of before) service.lingering -= 1;
    for (const service of services) service.lingering += 1;
    if (services.length !== before.length) this.#version += 1;
    this.#lingering.set(machine, services);
  }

  #noteStop(running: RunningContainer): void {
    const { stopping } = this.#containersOf(running.task.serviceAnnotations.name, running.swarmId);
    if (!stopping.has(running)) this.#stops += 1;
    stopping.add(running);
  }

  #update(running: RunningContainer, change: 1 | -1): void {
    const containers = this.#containersOf(running.task.serviceAnnotations.name, running.swarmId);
    if (change > 0) containers.members.add(running);
    else containers.members.delete(running);
    containers.stopping.delete(running);
    if (running.isHealthy) containers.healthy += change;
    containers.list = undefined;
    this.#version += 1;
  }
}

/** The most frequent events of a swarm that only serves requests. None of them changes what the tracker reads. */
export function isBackgroundTraffic(body: SimEvent<SwarmTypes>['body']): boolean {
  switch (body.kind) {
    case 'gossip.ping':
    case 'gossip.pong':
    case 'gossip.news':
    case 'manager.tick':
    case 'raft':
    case 'call':
    case 'request':
    case 'overlay.request':
    case 'overlay.answered':
    case 'requests.start':
    case 'requests.stop':
    case 'requests.alarm':
    case 'requests.next':
    case 'requests.timeout':
    case 'agent.heartbeat':
    case 'manager.saved':
    case 'manager.reactor':
    case 'manager.retry':
      return true;
    case 'reply':
      return body.route.length > 0 || body.reply.method === 'dispatcher.heartbeat';
    case 'request.answered':
      return body.probe !== undefined;
    case 'agent.network':
      return body.what === 'probe' || body.what === 'news' || body.what === 'served' || body.what === 'asks';
    default:
      return false;
  }
}
