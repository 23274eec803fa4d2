// Observes one service during a trial: failed requests, ready replicas, and where its data is.

import { ContainerTracker, type RunningContainer } from '../../../lab/observe/running.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import { TaskState, type UpdateState } from '../../../simulation/model/state.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { taskError } from '../../project/deploy/task-error.ts';
import { shareNetwork } from '../../project/services/dependencies.ts';
import {
  localData,
  needsExclusiveAccess,
  type StackService,
  startsFirst,
  volumeSharers,
} from '../../project/services/services.ts';
import type { Storage } from '../../project/services/storage.ts';
import type { RequestStats } from '../result.ts';
import { Clients, requestInterval } from './clients.ts';

/** Times are in seconds. */
export interface ServiceObservation {
  /** Undefined if the service gets no requests. */
  readonly requests: RequestStats | undefined;
  /** The time without a ready replica or, for quorum members, without a ready majority. */
  readonly downtime: number;
  /** When all replicas were ready again; undefined if they are not. */
  readonly backAfter: number | undefined;
  /** The images of the replicas that are ready at the end. */
  readonly readyImages: readonly string[];
  /** Whether a container ran that did not run at the start. */
  readonly wasReplaced: boolean;
  /** The machines on which its containers ran. */
  readonly machines: readonly string[];
  /** Set if a replica ran on a machine without its data. `replicas` is the most that did so at once. */
  readonly lostData: LostData | undefined;
  /** Set if two containers used the same files, and must not. */
  readonly overlap: Overlap | undefined;
  readonly update: UpdateState | undefined;
  /** The error of the first task that a machine rejected; empty if none was. */
  readonly rejection: string;
  /** What was missing when a step ended; undefined if the service had recovered by itself. */
  readonly shortfall: Shortfall | undefined;
}

export interface LostData {
  readonly volume: Storage;
  readonly from: string;
  readonly to: string;
  readonly replicas: number;
}

export interface Overlap {
  readonly storage: Storage;
  readonly machines: readonly string[];
  /** Whether the containers are the old and the new one of the same replica. */
  readonly isReplacement: boolean;
  readonly seconds: number;
}

export interface Shortfall {
  readonly ready: number;
  /** The number of tasks that could not be scheduled. */
  readonly pending: number;
  /** The error of the first of them. */
  readonly pendingError: string;
}

export class ServiceObserver {
  readonly service: StackService;
  readonly #swarm: Swarm;
  readonly #clients: Clients | undefined;
  readonly #began: number;
  /** The tasks at the start, whose machines have the data. */
  readonly #initial: readonly RunningContainer[];
  readonly #localData: readonly Storage[];
  readonly #exclusive: readonly Storage[];
  readonly #machines = new Set<string>();
  #ready: readonly RunningContainer[] = [];
  #isStable = true;
  #backAt: number;
  #downtime = 0;
  #wasReplaced = false;
  #lostData: LostData | undefined;
  #overlap: Overlap | undefined;
  #rejection = '';
  #shortfall: Shortfall | undefined;

  /** @param all the observed services of the stack */
  constructor(swarm: Swarm, service: StackService, all: readonly StackService[]) {
    const initial = ContainerTracker.of(swarm).list(service.fullName);
    const { probe, spec, storage } = service;
    // A container on the host network cannot resolve the names of services.
    const isNeighbour = (other: StackService): boolean =>
      shareNetwork(spec, other.spec) && (other.id === service.id || !other.usesHostNetwork);
    const neighbours = probe?.kind === 'published port' ? [] : all.filter(isNeighbour);
    this.service = service;
    this.#swarm = swarm;
    this.#clients = probe && new Clients(swarm, service, probe, neighbours);
    this.#began = swarm.world.now;
    this.#backAt = swarm.world.now;
    this.#initial = initial;
    // Files that are shared on one machine at first are also lost to a service that only reads them.
    const shared = storage.filter((volume) => {
      const sharers = volumeSharers(service, volume, all);
      return sharers.length > 0 && new Set([service, ...sharers].flatMap(({ hosts }) => hosts)).size === 1;
    });
    this.#localData = initial.length === 0 ? [] : [...new Set([...localData(service), ...shared])];
    this.#exclusive = needsExclusiveAccess(service) ? storage.filter(({ holdsData }) => holdsData) : [];
  }

  /** @param isConverged whether the managers run the desired tasks, with no update in progress */
  sample(spared: readonly string[], isConverged: boolean): void {
    const { fullName, role, replicas } = this.service;
    const running = ContainerTracker.of(this.#swarm).list(fullName);
    this.#ready = running.filter((each) => isReady(each, this.#swarm.world.now));
    const isStable = isConverged && running.length > 0 && this.#ready.length === running.length;
    if (isStable && !this.#isStable) this.#backAt = this.#swarm.world.now;
    this.#isStable = isStable;
    this.#clients?.send(spared, isStable);
    const needed = role === 'quorum member' && replicas > 2 ? majority(replicas) : 1;
    if (this.#ready.length < needed) this.#downtime += requestInterval;
    this.#wasReplaced ||= running.some(({ task }) => !this.#initial.some((old) => old.task.id === task.id));
    for (const { machine } of running) this.#machines.add(machine);
    for (const volume of this.#localData) this.#checkData(volume, running);
    for (const storage of this.#exclusive) this.#checkOverlap(storage, running);
  }

  #checkData(volume: Storage, running: readonly RunningContainer[]): void {
    const moved = running.filter((task) => !this.#initial.some((old) => seeSameFiles(volume, old, task)));
    const [first] = moved;
    if (first === undefined || moved.length <= (this.#lostData?.replicas ?? 0)) return;
    const from = this.#initial.find(({ task }) => task.slot === first.task.slot)?.machine ?? 'its machine';
    this.#lostData = { volume, from, to: first.machine, replicas: moved.length };
  }

  #checkOverlap(storage: Storage, running: readonly RunningContainer[]): void {
    if (this.#overlap !== undefined && this.#overlap.storage !== storage) return;
    const writers = running.filter((task) =>
      running.some((other) => other !== task && seeSameFiles(storage, task, other)),
    );
    if (writers.length === 0) return;
    const isGlobal = this.service.spec.mode.kind === 'global';
    const replicas = new Set(writers.map(({ task, machine }) => (isGlobal ? machine : task.slot)));
    const machines = [...new Set(writers.map(({ machine }) => machine))];
    const isReplacement = replicas.size === 1;
    // A machine that is reactivated right after a drain may still be stopping its global task.
    if (isGlobal && isReplacement && !startsFirst(this.service)) return;
    const first = this.#overlap ?? { storage, machines, isReplacement, seconds: 0 };
    this.#overlap = { ...first, seconds: first.seconds + requestInterval / second };
  }

  /** Whether all replicas are ready and requests succeed. */
  get isHealthy(): boolean {
    return this.#isStable && this.#clients?.isFailing !== true;
  }

  /** Records what is still missing at the end of a step, before the next step can repair it. */
  endStep(state: Reader | undefined): void {
    const tasks = state?.tasksOfService(this.service.id) ?? [];
    const rejected = tasks.find(
      ({ meta, status }) => meta.createdAt >= this.#began && status.state === TaskState.Rejected,
    );
    this.#rejection ||= rejected?.status.err ?? '';
    if (this.#isStable) return;
    const pending = tasks.filter(
      ({ desiredState, status }) => desiredState <= TaskState.Running && status.state <= TaskState.Pending,
    );
    this.#shortfall ??= {
      ready: this.#ready.length,
      pending: pending.length,
      pendingError: pending.map((task) => taskError(this.#swarm, task)).find((error) => error !== '') ?? '',
    };
  }

  observed(state: Reader | undefined): ServiceObservation {
    return {
      requests: this.#clients?.measured,
      downtime: this.#downtime / second,
      backAfter: this.#isStable ? (this.#backAt - this.#began) / second : undefined,
      readyImages: this.#ready.map(({ task }) => task.spec.container.image),
      wasReplaced: this.#wasReplaced,
      machines: [...this.#machines],
      lostData: this.#lostData,
      overlap: this.#overlap,
      update: state?.get('service', this.service.id)?.updateStatus?.state,
      rejection: this.#rejection,
      shortfall: this.#shortfall,
    };
  }
}

/** Whether its program has finished starting. One that is about to crash at startup never has. */
function isReady({ container: { lacks, startedAt, behaviour } }: RunningContainer, now: number): boolean {
  return lacks === undefined && now - startedAt >= (behaviour.serves?.after ?? 0);
}

/** A source with a template, such as `data-{{.Task.Slot}}`, names other files for each slot or machine. */
function seeSameFiles({ source, scope }: Storage, one: RunningContainer, other: RunningContainer): boolean {
  if (source.includes('.Task.') && one.task.slot !== other.task.slot) return false;
  return one.machine === other.machine || (scope === 'shared' && !source.includes('.Node.'));
}
