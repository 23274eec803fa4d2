// Records one service update for the update chart. The chart has a *lane* (a row) for each slot, and a *bar* for each
// task. Everything recorded has a time, so the update can be shown as it was at any earlier moment.

import { compareNatural } from '../../../simulation/docker/output/format.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import type { Update } from '../../../simulation/manager/orchestrator/update.ts';
import { minute, second } from '../../../simulation/model/duration.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import type { VersionNumbers } from './task-versions.ts';
import {
  isInProgress,
  type Settings,
  type TaskBar,
  type TaskVerdict,
  type Transition,
  type UpdateViewModel,
} from './update-view.ts';

/** The maximum number of bars in a lane. In a crash loop, only the newest tasks are kept. */
const maxBars = 60;
/** How long tasks are recorded after the last change of the update's status, to show crashes that come too late. */
const aftermath = 5 * minute;
/** How far the time axis reaches beyond the last thing that concerns the update. */
const margin = 5 * second;

/** The work of one updater. A rollback starts a new pass, and so does each new leader. */
interface Pass {
  readonly update: Update;
  readonly from: number;
  /** When the updater stopped evaluating failures. */
  to?: number;
  /**
   * The values of the monitor period over time. At its end, the updater lengthens it if the delay is longer (R-O94).
   */
  readonly windows: { readonly at: number; readonly window: number }[];
  /** When each task was counted as failed, by its ID. */
  readonly failures: Map<string, number>;
  /** The index in `update.slots`, by the key of the slot. */
  readonly indexes: ReadonlyMap<string, number>;
}

interface Bar extends Pick<TaskBar, 'id' | 'image' | 'version' | 'created'> {
  running?: number;
  ended?: number;
  hasFailed?: boolean;
  /** The pass of the updater that created the task. */
  pass?: Pass;
}

interface Lane {
  readonly name: string;
  /** When an updater first took the slot. */
  takenAt?: number;
  readonly bars: Bar[];
}

export class UpdateRecord {
  readonly service: Service;
  readonly from: number;
  readonly #transitions: Transition[];
  readonly #passes: Pass[] = [];
  readonly #lanes = new Map<string, Lane>();
  readonly #slots: number;
  readonly #maxLanes: number;
  readonly #versions: VersionNumbers;

  /** @param service with the spec that the command asked for */
  constructor(
    state: Reader,
    service: Service,
    first: Transition,
    maxLanes: number,
    versions: VersionNumbers,
  ) {
    this.#versions = versions;
    this.#maxLanes = maxLanes;
    this.service = service;
    this.from = first.at;
    this.#transitions = [first];
    const tasks = state.tasksOfService(service.id).filter((task) => !hasEnded(state, task));
    for (const task of tasks.toSorted((a, b) => a.meta.createdAt - b.meta.createdAt))
      versions.of(service.id, task);
    this.#slots = new Set(tasks.map(keyOf)).size;
    if (this.#slots <= this.#maxLanes) for (const task of tasks) this.#laneOf(state, task);
  }

  isRecording(now: number): boolean {
    const last = this.#transitions.at(-1);
    return last?.to !== undefined && (isInProgress(last.to) || now - last.at < aftermath);
  }

  add(transition: Transition): void {
    this.#transitions.push(transition);
  }

  /** The failures that the latest updater has counted. */
  get failures(): { readonly failed: number; readonly slots: number; readonly maxFailureRatio: number } {
    const update = this.#passes.at(-1)?.update;
    return {
      failed: update?.failedTasks.size ?? 0,
      slots: update?.slots.length ?? 0,
      maxFailureRatio: update?.config.maxFailureRatio ?? 0,
    };
  }

  /** @param task as it is now, or as it was when it was deleted */
  recordTask(state: Reader, task: Task, now: number, isDeleted: boolean): void {
    const isLive = !isDeleted && !hasEnded(state, task);
    const lane =
      this.#lanes.get(keyOf(task)) ??
      (this.#slots <= this.#maxLanes && isLive ? this.#addLane(state, task) : undefined);
    let bar = lane?.bars.find(({ id }) => id === task.id);
    if (lane !== undefined && bar === undefined && isLive) {
      bar = this.#barOf(task, now);
      if (lane.bars.push(bar) > maxBars) lane.bars.shift();
    }
    if (bar === undefined || bar.ended !== undefined) return;
    if (task.status.state === TaskState.Running) bar.running ??= now;
    if (isLive) return;
    bar.ended = now;
    bar.hasFailed = !isDeleted && task.desiredState <= TaskState.Running;
  }

  /** @param update the service's updater on the leader, if it has one */
  recordUpdater(state: Reader, update: Update | undefined, now: number): void {
    const previous = this.#passes.at(-1);
    // An updater can count a failure and end within one event.
    if (previous !== undefined && previous.to === undefined) {
      this.#recordPass(state, previous, now);
      if (previous.update !== update || update.stopped) previous.to = now;
    }
    if (update === undefined || update === previous?.update) return;
    const indexes = new Map(update.slots.flatMap(([task], i) => (task ? [[keyOf(task), i] as const] : [])));
    const pass: Pass = { update, from: now, windows: [], failures: new Map(), indexes };
    this.#passes.push(pass);
    this.#recordPass(state, pass, now);
  }

  #recordPass(state: Reader, pass: Pass, now: number): void {
    const { update, windows, failures, indexes } = pass;
    if (windows.at(-1)?.window !== update.monitoringPeriod)
      windows.push({ at: now, window: update.monitoringPeriod });
    if (failures.size < update.failedTasks.size)
      for (const id of update.failedTasks) if (!failures.has(id)) failures.set(id, now);
    for (const index of update.lanes.keys()) {
      if (this.#lanes.size >= this.#maxLanes) break;
      const task = update.slots[index]?.[0];
      if (task !== undefined) this.#laneOf(state, task);
    }
    for (const [key, lane] of this.#lanes) {
      for (const bar of lane.bars) if (update.createdTasks.has(bar.id)) bar.pass = pass;
      if (update.lanes.has(indexes.get(key) ?? -1)) lane.takenAt ??= now;
    }
  }

  /** Makes sure that the slot of a task has a lane, with the tasks that are there now. */
  #laneOf(state: Reader, task: Task): void {
    if (this.#lanes.has(keyOf(task))) return;
    const { bars } = this.#addLane(state, task);
    for (const each of state.tasksOfService(task.serviceId)) {
      if (keyOf(each) !== keyOf(task) || hasEnded(state, each)) continue;
      const bar = this.#barOf(each, this.from);
      if (each.status.state === TaskState.Running) bar.running = this.from;
      bars.push(bar);
    }
  }

  #addLane(state: Reader, task: Task): Lane {
    const lane: Lane = { name: slotName(state, task), bars: [] };
    this.#lanes.set(keyOf(task), lane);
    return lane;
  }

  #barOf(task: Task, created: number): Bar {
    const version = this.#versions.of(task.serviceId, task);
    return { id: task.id, image: shortImage(task.spec.container.image), version, created };
  }

  /** The update as it was at `now`, which is not before its start. A paused update includes the crashes that follow. */
  at(now: number): UpdateViewModel {
    const transitions = this.#transitions.filter(({ at }) => at <= now);
    const last = transitions.at(-1);
    // Sort the lanes in the order in which the updater takes the slots, so that the batches form a staircase.
    const turnOf = (key: string): number => this.#passes[0]?.indexes.get(key) ?? this.#slots;
    const lanes = [...this.#lanes]
      .sort(([a, one], [b, other]) => turnOf(a) - turnOf(b) || compareNatural(one.name, other.name))
      .map(([, lane]) => lane);
    const ends = lanes.flatMap(({ bars }) =>
      bars.flatMap(({ pass, hasFailed, ended = now }) => (pass && hasFailed && ended <= now ? [ended] : [])),
    );
    const settled = Math.max(this.from, ...transitions.flatMap(({ at, to }) => (to ? [at] : [])), ...ends);
    const cleared = last?.to === undefined ? (last?.at ?? now) : now;
    const status = transitions.findLast(({ to }) => to !== undefined);
    const limit = status?.to?.endsWith('paused') ? status.at + aftermath : settled + margin;
    const to = isInProgress(last?.to) ? now : Math.min(cleared, limit);
    const started = this.#passes.filter(({ from, update }) => from <= now && update.slots.length > 0);
    const hasAllLanes = this.#slots <= this.#maxLanes;
    const shown = lanes.filter(({ takenAt }) => hasAllLanes || (takenAt !== undefined && takenAt <= to));
    return {
      serviceId: this.service.id,
      service: this.service.spec.name,
      image: shortImage(this.service.spec.task.container.image),
      from: this.from,
      to,
      transitions,
      passes: [false, true]
        .flatMap((isRollback) => started.findLast(({ update }) => update.rollingBack === isRollback) ?? [])
        .map((pass) => ({
          ...settingsOf(pass, now),
          from: pass.from,
          failed: [...pass.failures.values()].filter((at) => at <= now).length,
        })),
      lanes: shown
        .map(({ name, bars }) => ({
          name,
          tasks: bars.filter(({ created }) => created <= to).map((bar) => barAt(bar, to, now)),
        }))
        .filter(({ tasks }) => !hasAllLanes || tasks.length > 0),
      otherSlots: hasAllLanes ? 0 : this.#slots - shown.length,
    };
  }
}

function keyOf({ slot, nodeId }: Task): string {
  return slot === 0 ? nodeId : String(slot);
}

export function slotName(state: Reader, { serviceAnnotations, slot, nodeId }: Task): string {
  if (slot !== 0) return `${serviceAnnotations.name}.${slot}`;
  return state.get('node', nodeId)?.description?.hostname ?? nodeId;
}

/** When a pass stopped, as far as that is known at `now`. */
function endOf({ to }: Pass, now: number): number {
  return to !== undefined && to <= now ? to : Number.POSITIVE_INFINITY;
}

function settingsOf({ update, windows }: Pass, now: number): Settings {
  const { parallelism, delay, failureAction, maxFailureRatio } = update.config;
  const monitor = windows.findLast(({ at }) => at <= now)?.window ?? update.monitoringPeriod;
  const { rollingBack: isRollback, slots } = update;
  return { isRollback, parallelism, delay, monitor, failureAction, maxFailureRatio, slots: slots.length };
}

function barAt(bar: Bar, to: number, now: number): TaskBar {
  const { id, image, version, created, pass } = bar;
  const [running, ended] = [bar.running, bar.ended].map((at) =>
    at !== undefined && at <= to ? at : undefined,
  );
  const verdict = ended === undefined ? undefined : verdictOf(bar, ended, now);
  const isMonitored = pass !== undefined && running !== undefined && running < endOf(pass, now);
  return {
    id,
    image,
    version,
    created,
    ...(running !== undefined && { running }),
    ...(ended !== undefined && { ended }),
    ...(isMonitored && {
      monitor: { from: running, to: Math.min(running + settingsOf(pass, now).monitor, endOf(pass, now)) },
    }),
    ...(verdict && { verdict }),
  };
}

function verdictOf(
  { id, pass, running, hasFailed }: Bar,
  ended: number,
  now: number,
): TaskVerdict | undefined {
  if ((pass?.failures.get(id) ?? Number.POSITIVE_INFINITY) <= now) return 'counted';
  if (!hasFailed) return undefined;
  if (pass === undefined) return 'unwatched';
  const { failureAction, monitor } = settingsOf(pass, now);
  if (failureAction === 'continue') return 'ignored';
  // The failure is queued if the updater counts it later, even if the monitor period has yet to be lengthened for it.
  const isQueued = pass.failures.has(id) || (pass.to === undefined && pass.update.endedTasks.includes(id));
  if (isQueued) return 'queued';
  return running !== undefined && ended - running > monitor ? 'late' : 'missed';
}

/** Whether a task has ended, or was given up with its node. In that case no agent reports a final state. */
function hasEnded(state: Reader, { status, desiredState, nodeId }: Task): boolean {
  return (
    isTerminal(status.state) ||
    (desiredState > TaskState.Running && state.get('node', nodeId)?.status.state === 'down')
  );
}
