// Tracks the progress of each rolling update from the updater's writes and its tasks' status reports. Shared
// by the update invariants.

import type { Update } from '../../manager/orchestrator/update.ts';
import { defaultUpdateConfig } from '../../model/defaults.ts';
import { second } from '../../model/duration.ts';
import type { Task } from '../../model/objects.ts';
import type { UpdateConfig } from '../../model/spec.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { LeadershipView, Write } from '../harness/watched-leadership.ts';
import { createdTasks, updatedTasks } from './slots.ts';

const defaultMonitor = 5 * second;

/** A task that the updater has created. Times are virtual. */
interface NewTask {
  /** The tasks that it replaces. */
  readonly old: readonly Task[];
  /** When it was first reported as running or ended. */
  upAt?: number;
  endedAt?: number;
}

export interface Rollout {
  readonly updater: Update;
  readonly serviceId: string;
  /** When it was first seen, in virtual time. */
  readonly began: number;
  readonly isRollback: boolean;
  /** The update or rollback config of the current spec (R-O73). */
  readonly config: UpdateConfig;
  readonly monitor: number;
  /** How long the updater monitors after its last slot. Always longer than the delay (R-O85, R-O94). */
  readonly finalMonitor: number;
  readonly newTasks: Map<string, NewTask>;
  /** The new tasks that have not yet been seen up and past the update delay. */
  readonly inProgress: Set<NewTask>;
  /** Whether it has paused or rolled back. */
  hasFailed: boolean;
}

export class Rollouts {
  /** By service, its latest rollout. */
  readonly #latest = new Map<string, Rollout>();
  readonly #leader: LeadershipView;

  constructor(leader: LeadershipView) {
    this.#leader = leader;
  }

  /** The rollout that a write belongs to. */
  forWrite({ reactor, job }: Write): Rollout | undefined {
    if ((reactor !== 'replicated' && reactor !== 'global') || !('update' in job)) return undefined;
    const { serviceId } = job;
    const known = this.#latest.get(serviceId);
    if (known?.updater.id === job.update) return known;
    const updater = this.#leader.components[reactor].updates.active.get(serviceId);
    if (updater?.id !== job.update) return undefined;
    const { spec, updateStatus } = updater.service;
    const isRollback = updateStatus?.state === 'rollback_started';
    const config = (isRollback ? spec.rollback : spec.update) ?? defaultUpdateConfig;
    const { monitor = defaultMonitor, delay } = config;
    const finalMonitor = delay >= monitor ? delay + second : monitor;
    const rollout: Rollout = {
      updater,
      serviceId,
      began: this.#leader.now,
      isRollback,
      config,
      monitor,
      finalMonitor,
      newTasks: new Map(),
      inProgress: new Set(),
      hasFailed: false,
    };
    this.#latest.set(serviceId, rollout);
    return rollout;
  }

  /** The rollout of a service, while its updater runs. */
  running(serviceId: string): Rollout | undefined {
    const rollout = this.#latest.get(serviceId);
    if (rollout === undefined) return undefined;
    const { components } = this.#leader;
    const updater =
      components.replicated.updates.active.get(serviceId) ?? components.global.updates.active.get(serviceId);
    return rollout.updater === updater ? rollout : undefined;
  }

  /** Records a committed write. */
  record(write: Write): void {
    const { job, actions } = write;
    const rollout = this.forWrite(write);
    if (rollout !== undefined) {
      if (job.kind === 'pause' || job.kind === 'roll back') rollout.hasFailed = true;
      if (job.kind === 'complete') this.#latest.delete(rollout.serviceId);
      if (job.kind === 'update slot') {
        for (const { id } of createdTasks(actions)) {
          const newTask = { old: rollout.updater.slots[job.lane] ?? [] };
          rollout.newTasks.set(id, newTask);
          rollout.inProgress.add(newTask);
        }
      }
    }
    if (this.#latest.size === 0) return;
    for (const { after } of updatedTasks(actions)) {
      const newTask = this.#latest.get(after.serviceId)?.newTasks.get(after.id);
      if (newTask === undefined || after.status.state < TaskState.Running) continue;
      newTask.upAt ??= this.#leader.now;
      if (isTerminal(after.status.state)) newTask.endedAt ??= this.#leader.now;
    }
  }
}
