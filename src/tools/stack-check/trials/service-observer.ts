// Observes one service during a trial: one failure or operation of the stack check, made of steps. The rules
// in ../judge turn the observation into findings. Outages and lost data are measured by the same probes as
// the project's default properties.

import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { lostSuccessor } from '../../../lab/observe/cause/cause-of.ts';
import { findUnreported } from '../../../lab/observe/cause/silence.ts';
import { ConvergenceCache } from '../../../lab/observe/converged.ts';
import type { DataObserver } from '../../../lab/observe/data/observer.ts';
import type { Storage } from '../../../lab/observe/data/storage.ts';
import { type Harm, outageHarm } from '../../../lab/observe/harm.ts';
import type { MemoryKill } from '../../../lab/observe/memory.ts';
import { OutageRecorder } from '../../../lab/observe/outages/recorder.ts';
import { startedContainers } from '../../../lab/observe/programs.ts';
import { isUpdating } from '../../../lab/observe/quiescence.ts';
import { ContainerTracker, type RunningContainer } from '../../../lab/observe/running.ts';
import { type DataProbe, dataProbe } from '../../../lab/properties/conditions/keeps-data.ts';
import type { Probe } from '../../../lab/properties/conditions/probe.ts';
import { runningProbe } from '../../../lab/properties/conditions/running.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import { TaskState, type UpdateState } from '../../../simulation/model/state.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { isUp, sampleInterval } from '../../project/deploy/settle.ts';
import { type Trouble, troubleOf } from '../../project/deploy/trouble.ts';
import { memoryKillOf } from '../../project/services/memory.ts';
import { closedProbePort } from '../../project/services/ports.ts';
import { exclusiveStorage, type StackService, startsFirst } from '../../project/services/services.ts';
import type { RequestStats } from '../result.ts';
import { Clients } from './clients.ts';

/** Times are in seconds. */
export interface ServiceObservation {
  /** How the test requests to the service fared. Undefined if it gets none. */
  readonly requests: RequestStats | undefined;
  /** The time without a ready replica or, for quorum members, without a ready majority. */
  readonly downtime: number;
  /** When all replicas were ready again; undefined if they are not. */
  readonly backAfter: number | undefined;
  /** The images of the replicas that are ready at the end. */
  readonly readyImages: readonly string[];
  /** The worst that happened to the service, such as `stays down`. Undefined if it stayed up. */
  readonly harm: Harm | undefined;
  /** The machines on which its containers ran. */
  readonly machines: readonly string[];
  readonly losses: readonly LostData[];
  /** Set if two containers used the same files, and must not. */
  readonly overlap: Overlap | undefined;
  /** The state of its update at the end. Undefined if no update has started. */
  readonly update: UpdateState | undefined;
  /** The error of the first task that a machine rejected; empty if none was. */
  readonly rejection: string;
  /** The first time that the kernel killed one of its containers. */
  readonly memoryKill: MemoryKill | undefined;
  /** What was missing when a step ended; undefined if the service had recovered by itself. */
  readonly shortfall: Shortfall | undefined;
  /** Set if a step ended while the updater of a global service waited for its task on a lost machine. */
  readonly awaitsLostTask?: true;
  /** Set if a step ended while a silent manager kept the service from recovering, or its update from ending. */
  readonly awaitsSilentManager?: true;
}

/** A container on `to` ran without the files that were at this path on `from`. */
export interface LostData {
  readonly path: string;
  readonly from: string;
  readonly to: string;
}

export interface Overlap {
  readonly storage: Storage;
  readonly machines: readonly string[];
  /** Whether the containers are the old and the new one of the same replica. */
  readonly isReplacement: boolean;
  readonly seconds: number;
}

export interface Shortfall extends Trouble {
  readonly ready: number;
  /** The number of tasks that could not be scheduled. */
  readonly pending: number;
}

export class ServiceObserver {
  readonly service: StackService;
  readonly #swarm: Swarm;
  readonly #clients: Clients | undefined;
  readonly #began: number;
  /** While it is false, the service is down. */
  readonly #running: Probe;
  readonly #downtimes = new OutageRecorder();
  readonly #data: DataProbe;
  readonly #losses = new Map<string, LostData>();
  /** The mounts that only one container at a time may use. */
  readonly #exclusive: readonly Storage[];
  readonly #machines = new Set<string>();
  readonly #convergence = new ConvergenceCache();
  #isStable = true;
  #backAt: number;
  #harmAtEnd: Harm | undefined;
  #overlap: Overlap | undefined;
  #rejection = '';
  #memoryKill: MemoryKill | undefined;
  #shortfall: Shortfall | undefined;
  #awaitsSilentManager = false;
  #awaitsLostTask = false;

  /** @param all the observed services of the stack */
  constructor(swarm: Swarm, service: StackService, all: readonly StackService[], data: DataObserver) {
    const { probe, spec, fullName } = service;
    // A container on the host network cannot resolve the names of services.
    const isNeighbour = (other: StackService): boolean =>
      shareNetwork(spec, other.spec) && (other.id === service.id || !other.usesHostNetwork);
    const neighbours = probe?.kind === 'published port' ? [] : all.filter(isNeighbour);
    this.service = service;
    this.#swarm = swarm;
    // A closed port has a finding of its own. Its requests would fail in every trial.
    this.#clients =
      probe && !closedProbePort(service) ? new Clients(swarm, service, probe, neighbours) : undefined;
    this.#began = swarm.world.now;
    this.#backAt = swarm.world.now;
    const count = minRunning(service);
    const condition = { kind: 'running', service: fullName, comparison: '>=', count } as const;
    this.#running = runningProbe(condition, swarm, 'always', Number.POSITIVE_INFINITY);
    this.#downtimes.record(this.#running.holds(), swarm.world.now);
    this.#data = dataProbe(fullName, swarm, data);
    this.#exclusive = exclusiveStorage(service);
  }

  /** @param spared the machines that the trial does not affect, or all if it affects every machine */
  sample(spared: readonly string[]): void {
    const running = ContainerTracker.of(this.#swarm).list(this.service.fullName);
    const isStable = isUp(this.#swarm, this.service, this.#convergence);
    if (isStable && !this.#isStable) this.#backAt = this.#swarm.world.now;
    this.#isStable = isStable;
    this.#clients?.send(spared, isStable);
    this.#downtimes.record(this.#running.holds(), this.#swarm.world.now);
    for (const { machine } of running) this.#machines.add(machine);
    for (const {
      home: { path, machine: from },
      machine: to,
    } of this.#data.losses())
      if (!this.#losses.has(path)) this.#losses.set(path, { path, from, to });
    for (const storage of this.#exclusive) this.#checkOverlap(storage, running);
  }

  get #ready(): readonly RunningContainer[] {
    return startedContainers(this.#swarm, this.service.fullName);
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
    this.#overlap = { ...first, seconds: first.seconds + sampleInterval / second };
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
    this.#memoryKill ??= memoryKillOf(this.service, this.#swarm, this.#began);
    const service = state?.get('service', this.service.id);
    if (state && service && (!this.#isStable || isUpdating(service))) {
      const scope = { swarm: this.#swarm, state, service };
      this.#awaitsSilentManager ||= findUnreported(scope, tasks) !== undefined;
      this.#awaitsLostTask ||= service.spec.mode.kind === 'global' && lostSuccessor(scope).lost !== undefined;
    }
    if (this.#isStable) return;
    if (this.#downtimes.open) this.#harmAtEnd ??= outageHarm(this.#swarm, this.service.fullName);
    const pending = tasks.filter(
      ({ desiredState, status }) => desiredState <= TaskState.Running && status.state <= TaskState.Pending,
    );
    this.#shortfall ??= {
      ready: this.#ready.length,
      pending: pending.length,
      ...troubleOf(this.#swarm, this.service.id),
    };
  }

  observed(state: Reader | undefined): ServiceObservation {
    const downtime = this.#downtimes.seconds(this.#swarm.world.now).total;
    const outage = this.#harmAtEnd ?? (downtime > 0 ? 'down for a time' : undefined);
    return {
      requests: this.#clients?.measured,
      downtime,
      backAfter: this.#isStable ? (this.#backAt - this.#began) / second : undefined,
      readyImages: this.#ready.map(({ task }) => task.spec.container.image),
      harm: this.#losses.size > 0 ? 'data is lost' : outage,
      machines: [...this.#machines],
      losses: [...this.#losses.values()],
      overlap: this.#overlap,
      update: state?.get('service', this.service.id)?.updateStatus?.state,
      memoryKill: this.#memoryKill,
      rejection: this.#rejection,
      shortfall: this.#shortfall,
      ...(this.#awaitsLostTask && { awaitsLostTask: true }),
      ...(this.#awaitsSilentManager && { awaitsSilentManager: true }),
    };
  }
}

/** How many replicas must run for a service to be up. A cluster needs its majority, but one of only two is enough. */
export function minRunning({ role, replicas }: StackService): number {
  return role === 'quorum member' && replicas > 2 ? majority(replicas) : 1;
}

/** A source with a template, such as `data-{{.Task.Slot}}`, names other files for each slot or machine. */
function seeSameFiles({ source, scope }: Storage, one: RunningContainer, other: RunningContainer): boolean {
  if (source.includes('.Task.') && one.task.slot !== other.task.slot) return false;
  return one.machine === other.machine || (scope === 'shared' && !source.includes('.Node.'));
}

export function hasUpdateEnded({ update }: Pick<ServiceObservation, 'update'>): boolean {
  return update !== undefined && update !== 'updating' && update !== 'rollback_started';
}
