// What each updater has done so far, as its writes and the reports of its tasks show it. The invariants about updates share this record.

import type { Update } from '../manager/orchestrator/update.ts';
import { defaultUpdateConfig } from '../model/defaults.ts';
import { second } from '../model/duration.ts';
import type { Task } from '../model/objects.ts';
import type { UpdateConfig } from '../model/spec.ts';
import { isTerminal, TaskState } from '../model/state.ts';
import type { OfficeView, Write } from './office.ts';
import { created, updated } from './places.ts';

const usualMonitor = 5 * second;

/** A task that the updater has made. Times are virtual. */
interface Made {
  /** The tasks that it is to replace. */
  readonly old: readonly Task[];
  /** When it was first reported as running or ended. */
  upAt?: number;
  endedAt?: number;
}

export interface Rollout {
  readonly updater: Update;
  readonly serviceId: string;
  readonly isRollback: boolean;
  /** Those of the spec in force, for an update or for a rollback (R-O73). */
  readonly config: UpdateConfig;
  readonly monitor: number;
  /** How long it watches after its last slot: longer than the delay (R-O85, R-O94). */
  readonly lastWatch: number;
  readonly made: Map<string, Made>;
  /** Those of them that were not yet seen to be up and past the delay. */
  readonly busy: Set<Made>;
  /** Whether it has paused or rolled back. */
  hasFailed: boolean;
}

export class Rollouts {
  /** By service, the latest. */
  readonly #latest = new Map<string, Rollout>();
  readonly #office: OfficeView;

  constructor(office: OfficeView) {
    this.#office = office;
  }

  /** The rollout that a write belongs to. */
  of({ reactor, job }: Write): Rollout | undefined {
    if ((reactor !== 'replicated' && reactor !== 'global') || !('update' in job)) return undefined;
    const { serviceId } = job;
    const known = this.#latest.get(serviceId);
    if (known?.updater.id === job.update) return known;
    const updater = this.#office.parts[reactor].updates.active.get(serviceId);
    if (updater?.id !== job.update) return undefined;
    const { spec, updateStatus } = updater.service;
    const isRollback = updateStatus?.state === 'rollback_started';
    const config = (isRollback ? spec.rollback : spec.update) ?? defaultUpdateConfig;
    const { monitor = usualMonitor, delay } = config;
    const lastWatch = delay >= monitor ? delay + second : monitor;
    const rollout: Rollout = {
      updater,
      serviceId,
      isRollback,
      config,
      monitor,
      lastWatch,
      made: new Map(),
      busy: new Set(),
      hasFailed: false,
    };
    this.#latest.set(serviceId, rollout);
    return rollout;
  }

  /** The rollout of a service, while its updater runs. */
  running(serviceId: string): Rollout | undefined {
    const rollout = this.#latest.get(serviceId);
    if (rollout === undefined) return undefined;
    const { parts } = this.#office;
    const updater =
      parts.replicated.updates.active.get(serviceId) ?? parts.global.updates.active.get(serviceId);
    return rollout.updater === updater ? rollout : undefined;
  }

  /** Follows a write that is committed. */
  follow(write: Write): void {
    const { job, actions } = write;
    const rollout = this.of(write);
    if (rollout !== undefined) {
      if (job.kind === 'pause' || job.kind === 'roll back') rollout.hasFailed = true;
      if (job.kind === 'complete') this.#latest.delete(rollout.serviceId);
      if (job.kind === 'update slot') {
        for (const { id } of created(actions)) {
          const made = { old: rollout.updater.slots[job.lane] ?? [] };
          rollout.made.set(id, made);
          rollout.busy.add(made);
        }
      }
    }
    if (this.#latest.size === 0) return;
    for (const { after } of updated(actions)) {
      const made = this.#latest.get(after.serviceId)?.made.get(after.id);
      if (made === undefined || after.status.state < TaskState.Running) continue;
      made.upAt ??= this.#office.now;
      if (isTerminal(after.status.state)) made.endedAt ??= this.#office.now;
    }
  }
}
