// Runs a copy of the world ahead, without further commands, and lists the changes that a user would notice.

import type { Container } from '../../../simulation/agent/container.ts';
import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { minute } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Watcher } from '../../../simulation/sim/world.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import type { Fibers } from '../../base/fibers.ts';
import type { DataObserver } from '../../observe/data/observer.ts';
import { watchCommits } from '../../observe/events/change-feed.ts';
import { ServiceOutages } from '../../observe/outages/service-outages.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { containerOf, type Event, type RunRecord } from '../record.ts';

/** How far a copy runs ahead, in virtual time. */
export const horizon = 3 * minute;
/** The event limit of one copy, so that the user does not wait long for an explanation. */
const maxEvents = 100_000;

/**
 * Steps a world until `isDone`, the end of `span` or the event limit.
 * @param fibers the commands that run in the world meanwhile
 * @returns for how long it has run; `span` only if nothing has ended it sooner
 */
export function runAhead(
  world: SwarmWorld,
  isDone: () => boolean = () => false,
  span = horizon,
  fibers?: Fibers,
): number {
  const [start, lastEvent] = [world.now, world.handled + maxEvents];
  while ((fibers ?? world).step(start + span))
    if (isDone() || world.handled >= lastEvent) return world.now - start;
  return span;
}

/** A change in the future. Its optional members say what it concerns. */
export interface Milestone {
  readonly at: number;
  /** What happens, to follow `In 5.0 s,`. */
  readonly clause: Message;
  /** The machine whose state changes, or on which the task or container is. */
  readonly host?: string;
  readonly task?: Task;
  /** The key of a standalone container. */
  readonly container?: string;
  /** The name of a service whose update changes its state. */
  readonly service?: string;
  readonly isLeadership?: true;
}

export interface Future {
  readonly milestones: readonly Milestone[];
  /** How far the copy has run. */
  readonly length: number;
  /** The copy at that time. */
  readonly world: SwarmWorld;
  readonly data: DataObserver;
}

const futures = new WeakMap<object, Future>();

/** All questions about one record share one copy. */
export function futureOf(record: RunRecord): Future {
  let future = futures.get(record.edition);
  if (future === undefined) {
    const world = record.world.fork();
    const watcher = new MilestoneWatcher(record, world);
    world.watch(watcher);
    const data = record.data.fork(world);
    const length = runAhead(world);
    future = { length, milestones: watcher.milestonesUntil(record.world.now + length), world, data };
    futures.set(record.edition, future);
  }
  return future;
}

class MilestoneWatcher implements Watcher<SwarmTypes> {
  readonly #milestones: Milestone[] = [];
  readonly #outages: ServiceOutages;
  readonly #record: RunRecord;
  readonly #world: SwarmWorld;
  /** The tasks that have changed in the copy, by ID. */
  readonly #tasks = new Map<string, Task>();
  /** The last of `ready` and `down` that each node has had. A new leader marks all nodes unknown for a moment. */
  readonly #nodeStates = new Map<string, string>();
  /** By ID, the tasks that have begun to run, as long as the managers have not recorded that. */
  readonly #unreported = new Map<string, Milestone>();
  /** The container whose timer is being handled, whether it ran before, and its agent's state of its task. */
  #before:
    | { readonly container: Container; readonly wasRunning: boolean; readonly state: TaskState | undefined }
    | undefined;

  constructor(record: RunRecord, world: SwarmWorld) {
    this.#record = record;
    this.#world = world;
    this.#outages = ServiceOutages.watching(world);
    watchCommits(world, ({ events }) => {
      for (const event of events) this.#change(event);
    });
    for (const { id, status } of record.state()?.list('node') ?? []) this.#nodeStates.set(id, status.state);
  }

  /** Includes the programs that begin to listen or to hang, which no event shows. */
  milestonesUntil(end: number): readonly Milestone[] {
    this.#outages.advanceTo(end);
    const programs = this.#outages.timedEdges.map(({ at, task, machine: host, serves }) => {
      const clause = msg(serves ? 'willListen' : 'willHang', this.#record.taskName(task), host);
      return { at, clause, host, task };
    });
    return [...this.#milestones, ...this.#unreported.values(), ...programs].sort((a, b) => a.at - b.at);
  }

  event({ to, body }: Event): void {
    if (body.kind === 'restart' && !this.#world.isUp(body.host))
      this.#add({ clause: msg('willStartEngine', body.host), host: body.host });
    const container = body.kind === 'agent.container' ? containerOf(this.#world, to, body.taskId) : undefined;
    this.#before = container && {
      container,
      wasRunning: container.phase === 'running',
      state: this.#taskAtAgent(to, container.taskId)?.status.state,
    };
  }

  /** The managers may never learn that a container has exited, or that a task has begun to run. */
  handled({ to: host }: Event): void {
    if (this.#before === undefined) return;
    const { container, wasRunning, state } = this.#before;
    const { phase, key, taskId, exitCode, config } = container;
    const own = state === TaskState.Running ? undefined : this.#taskAtAgent(host, taskId);
    if (phase === 'running' && own?.status.state === TaskState.Running) {
      const clause = msg('willRun', this.#record.taskName(own), host);
      this.#unreported.set(taskId, { at: this.#world.now, clause, host, task: own });
    }
    if (wasRunning === (phase === 'running')) return;
    if (taskId === '') {
      const clause = wasRunning
        ? msg('willExit', config.name, host, exitCode)
        : msg('willRun', config.name, host);
      this.#add({ clause, host, container: key });
      return;
    }
    const task = wasRunning ? (this.#tasks.get(taskId) ?? this.#record.taskOf(taskId)) : undefined;
    if (task !== undefined)
      this.#add({ clause: msg('willExit', this.#record.taskName(task), host, exitCode), host, task });
  }

  note(host: string, note: SwarmTypes['note']): void {
    if (note.kind === 'raft.elected') this.#add({ clause: msg('willLead', host), isLeadership: true });
    else if (note.kind === 'raft.deposed')
      this.#add({ clause: msg('willStepDown', host), isLeadership: true });
  }

  #change(event: StoreEvent): void {
    if (event.action === 'remove') return;
    if (event.kind === 'task') {
      this.#tasks.set(event.id, event.after);
      if (event.action === 'update') this.#taskChange(event.before, event.after);
    } else if (event.kind === 'node') {
      const { state } = event.after.status;
      if ((state !== 'ready' && state !== 'down') || this.#nodeStates.get(event.id) === state) return;
      this.#nodeStates.set(event.id, state);
      const host = event.after.description?.hostname ?? this.#record.nodeName(event.id);
      // The old entry of a machine that has joined again says nothing about the machine.
      if (this.#record.nodeId(host) !== event.id) return;
      this.#add({ clause: msg('willMarkNode', host, msg('state', state)), host });
    } else if (event.kind === 'service' && event.action === 'update') {
      const { spec, updateStatus } = event.after;
      if (updateStatus === undefined || updateStatus.state === event.before.updateStatus?.state) return;
      this.#add({ clause: msg('willUpdate', spec.name, updateStatus.state), service: spec.name });
    }
  }

  #taskChange({ status: before }: Task, task: Task): void {
    const { state, err } = task.status;
    if (task.serviceId === '') return;
    const [name, host] = [this.#record.taskName(task), this.#record.nodeName(task.nodeId)];
    if (state === TaskState.Pending && err !== '' && before.err === '')
      this.#add({ clause: msg('willFindNoNode', name), task });
    if (state === before.state) return;
    if (state === TaskState.Running) {
      this.#unreported.delete(task.id);
      this.#add({ clause: msg('willRun', name, host), host, task });
    } else if (
      state === TaskState.Rejected ||
      (state === TaskState.Failed && !task.status.container?.pid && before.state < TaskState.Running)
    )
      this.#add({ clause: msg('willNotStart', name, host), host, task });
  }

  #taskAtAgent(host: string, taskId: string): Task | undefined {
    const state = this.#world.stateOf(host);
    return state?.role === 'node' ? state.agent?.tasks.get(taskId)?.task : undefined;
  }

  #add(milestone: Omit<Milestone, 'at'>): void {
    this.#milestones.push({ at: this.#world.now, ...milestone });
  }
}
