// Container records of a node's daemon: creation, recovery after a crash, and handover to a replacement
// agent. program.ts simulates the program inside a container.

import { defaultStopGracePeriod } from '../model/defaults.ts';
import { second } from '../model/duration.ts';
import { resourceVariables } from '../model/generic-resources.ts';
import { hex16 } from '../model/hex.ts';
import { type ImageBehaviour, imageDigest } from '../model/image-behaviour.ts';
import type { LogLine } from '../model/messages.ts';
import type { Task } from '../model/objects.ts';
import { stopSignalOf } from '../model/signal.ts';
import type { HealthCheck, Mount } from '../model/spec.ts';
import { expandContainerSpec } from '../model/template.ts';
import type { AgentContext, ContainerMoment } from './context.ts';
import { effectiveHealthCheck, type Health, type Probes } from './health.ts';
import { imageIdOf } from './local-images.ts';

/** The exit code of a killed program: 128 + SIGKILL. */
export const killedExitCode = 137;
/** The exit code the daemon reports for a container that ran when the machine died. */
const lostExitCode = 255;

/** A secret or config, as the program sees it. */
export interface ContainerFile {
  readonly path: string;
  readonly content: string;
}

/** Plain data. */
export interface Container {
  readonly taskId: string;
  /** 64 hexadecimal digits. */
  readonly id: string;
  /** The ID of the image that it was created from. */
  readonly imageId: string;
  readonly behaviour: ImageBehaviour;
  readonly healthCheck: HealthCheck | undefined;
  readonly hostname: string;
  readonly env: readonly string[];
  readonly mounts: readonly Mount[];
  /** The secrets and configs that it was started with. */
  files: readonly ContainerFile[];
  /** Whether it is attached to a network other than `bridge`. */
  readonly networked: boolean;
  /**
   * Its host number on `bridge` or `docker_gwbridge`; undefined on `host` and `none`, and before it is
   * started.
   */
  bridgeNumber: number | undefined;
  /** The number of its stop signal. */
  readonly stopSignal: number;
  /** The stop grace period in microseconds, rounded down to whole seconds (R-O7). */
  readonly grace: number;
  phase: 'created' | 'starting' | 'running' | 'exited';
  /** 0 unless it runs. */
  pid: number;
  /** When the program started, by this host's clock. */
  startedAt: number;
  /**
   * A dependency that the program has not reached since it started. While set, the program does not listen.
   */
  lacks: string | undefined;
  exitCode: number;
  /** Whether it was killed because the machine ran out of memory. */
  outOfMemory: boolean;
  /** Why it could not be started; empty otherwise. */
  startError: string;
  health: Health;
  readonly probes: Probes;
  /** Its log, oldest line first. */
  lines: readonly LogLine[];
  /** How many lines it has ever written. */
  written: number;
  /** Its uptime at its last log output; -1 before its first line. */
  wroteAt: number;
  /** Set once its task stops it: the exit code, and whether the program ends only when it is killed. */
  stopping: { exitCode: number; killed: boolean } | undefined;
  /** Whether its task or a user has told it to stop. */
  stopped: boolean;
  /** The signals that the program was sent while it ran. */
  readonly signals: number[];
  /** Whether one of them was a termination signal. */
  signalled: boolean;
  /**
   * The exit code that the program will return after a user's termination signal; undefined before such a
   * signal.
   */
  quitCode: number | undefined;
  /**
   * When the program will be killed after a manual stop, by this host's clock; undefined if no kill is due.
   */
  killAt: number | undefined;
  /** The task is gone: the container is removed as soon as it has stopped. */
  leaving: boolean;
  /** The IDs of its pending timers. */
  readonly timers: Map<ContainerMoment, number>;
}

/**
 * A container that is created but not started.
 * @throws ParseFailure for an unknown placeholder
 */
export function createContainer(
  context: AgentContext,
  task: Task,
  id = randomContainerId(context),
): Container {
  const container = expandContainerSpec(task.spec.container, task, context.description());
  const behaviour = context.behaviour(container.image);
  const grace = container.stopGracePeriod ?? defaultStopGracePeriod;
  const healthCheck = effectiveHealthCheck(container.healthCheck, behaviour.healthCheck);
  return {
    taskId: task.id,
    id,
    imageId: imageIdOf(context.findImage(container.image)?.digest ?? imageDigest(container.image)),
    behaviour,
    healthCheck,
    // By default the engine takes the first digits of the ID.
    hostname: container.hostname === '' ? id.slice(0, 12) : container.hostname,
    env: [...container.env, ...resourceVariables(task.assignedGenericResources)],
    mounts: container.mounts,
    files: [],
    networked: isNetworked(task),
    bridgeNumber: undefined,
    stopSignal: stopSignalOf(container.stopSignal),
    grace: Math.floor(grace / second) * second,
    phase: 'created',
    pid: 0,
    startedAt: 0,
    lacks: behaviour.needs?.services[0]?.name,
    exitCode: 0,
    outOfMemory: false,
    startError: '',
    health: { status: healthCheck === undefined ? 'none' : 'starting', failures: 0 },
    probes: { count: 0, begunAt: undefined, log: [] },
    lines: [],
    written: 0,
    wroteAt: -1,
    stopping: undefined,
    stopped: false,
    signals: [],
    signalled: false,
    quitCode: undefined,
    killAt: undefined,
    leaving: false,
    timers: new Map(),
  };
}

/** Whether a task is attached to a network other than `bridge`, and so may be known to load balancers. */
export function isNetworked({ networks }: Task): boolean {
  return networks.some(({ name }) => name !== 'bridge');
}

/**
 * The container of a task as the daemon finds it after the machine died: a program that ran has exited, its
 * lines are kept.
 */
export function recoverContainer(
  context: AgentContext,
  task: Task,
  ran: boolean,
  lines: readonly LogLine[],
): Container {
  const newId = randomContainerId(context);
  return {
    ...createContainer(context, task, task.status.container?.id ?? newId),
    phase: ran ? 'exited' : 'created',
    exitCode: ran ? lostExitCode : 0,
    lines,
    written: lines.length,
  };
}

/**
 * A container as one agent hands it to the next, when the node's program is replaced while its containers
 * keep running.
 */
export interface KeptContainer
  extends Pick<
    Container,
    | 'taskId'
    | 'id'
    | 'behaviour'
    | 'healthCheck'
    | 'files'
    | 'pid'
    | 'startedAt'
    | 'exitCode'
    | 'outOfMemory'
    | 'health'
    | 'written'
    | 'wroteAt'
  > {
  readonly bridgeNumber?: number;
  readonly lacks?: string;
  readonly phase: 'running' | 'exited';
}

/** Undefined for a container that has not run yet, because its task creates another one. */
export function keepContainer(container: Container): KeptContainer | undefined {
  const { taskId, id, behaviour, healthCheck, files, pid, startedAt, exitCode, outOfMemory, health } =
    container;
  const { phase, written, wroteAt, quitCode, killAt, startError, bridgeNumber, lacks } = container;
  if (phase === 'created' || phase === 'starting' || startError !== '') return undefined;
  const common = {
    taskId,
    id,
    behaviour,
    healthCheck,
    files,
    startedAt,
    outOfMemory,
    health,
    written,
    wroteAt,
    ...(bridgeNumber !== undefined && { bridgeNumber }),
    ...(lacks !== undefined && { lacks }),
  };
  // A container that a user is stopping is handed over as already exited.
  const quits = phase === 'running' && (quitCode !== undefined || killAt !== undefined);
  if (quits) return { ...common, phase: 'exited', pid: 0, exitCode: quitCode ?? killedExitCode };
  return { ...common, phase, pid, exitCode };
}

function randomContainerId(context: AgentContext): string {
  const stream = `container/${context.host}`;
  let id = '';
  while (id.length < 64) id += hex16(context.random(stream, 2 ** 16));
  return id;
}

/** The disk key of a container's log. */
export function logKey(taskId: string): string {
  return `log/${taskId}`;
}
