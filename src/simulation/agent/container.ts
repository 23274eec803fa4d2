// Container records of a node's daemon: creation, recovery after a crash, and handover to a replacement
// agent. program.ts simulates the program inside a container.

import { hex16 } from '../model/encoding/hex.ts';
import { serviceMemory } from '../model/images/heap.ts';
import {
  type ImageBehaviour,
  imageDigest,
  imageName,
  repositoryOf,
} from '../model/images/image-behaviour.ts';
import { type ImageConfig, imageConfig, serverOf, withServerCommand } from '../model/images/image-config.ts';
import { mayEnd } from '../model/images/jobs.ts';
import { runsOn } from '../model/images/platforms.ts';
import type { StartRefusal } from '../model/images/refusals.ts';
import { serviceProfile } from '../model/images/service-profile.ts';
import { type ProgramInput, programBehaviour } from '../model/images/service-program.ts';
import type { LogLine } from '../model/messages.ts';
import type { Task } from '../model/objects.ts';
import { stopSignalOf } from '../model/signal.ts';
import type { HealthCheck, Mount } from '../model/spec.ts';
import { isTerminal } from '../model/state.ts';
import type { Commands } from './commands/state.ts';
import { type ContainerConfig, type ContainerNetwork, configOfTask, type PortBinding } from './config.ts';
import type { ContainerRecord } from './container-record.ts';
import type { AgentContext, AgentRecord, ContainerMoment } from './context.ts';
import { effectiveHealthCheck, type Health, type Probes, scriptedHealthCheck } from './health.ts';
import { imageIdOf } from './local-images.ts';
import { resolveMounts } from './mounts.ts';
import type { ProxyState } from './proxy/state.ts';
import type { CpuMeter } from './usage.ts';

/** The exit code of a killed program: 128 + SIGKILL. */
export const killedExitCode = 137;
/** The exit code the daemon reports for a container that ran when the machine died. */
export const lostExitCode = 255;

/** A secret or config, as the program sees it. */
export interface ContainerFile {
  readonly path: string;
  readonly content: string;
  /** Default: 0444, owned by root. */
  readonly mode?: number;
  readonly uid?: number;
  readonly gid?: number;
}

/**
 * The files that commands have written, keyed by `/` or the target of a cluster volume, and then by relative
 * path. The key `attributes` holds `Layout.attributes`.
 */
export type Layer = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** A container of the daemon, as plain data. */
export interface Container extends ContainerRun {
  /** Its key among the daemon's containers: its task's ID, or its own ID if it is standalone. */
  readonly key: string;
  /** Empty for a standalone container. */
  readonly taskId: string;
  /** 64 hexadecimal digits. */
  readonly id: string;
  config: ContainerConfig;
  /** The creation time, by this host's clock. */
  readonly createdAt: number;
  /** The ID of the image that it was created from. */
  readonly imageId: string;
  readonly image: ImageConfig;
  /** Fixed at creation, except that the assumed end of a job is added later. */
  behaviour: ImageBehaviour;
  /** Set for a job that the user has not described. It ends by itself if its program is not simulated. */
  readonly isJob?: true;
  /** Whether the image is a well-known server, neither rebuilt nor described by the user, so its table row applies. */
  readonly isOriginal?: boolean;
  /** This member and the next three are the config's values with the defaults applied. */
  readonly healthCheck: HealthCheck | undefined;
  readonly hostname: string;
  readonly env: readonly string[];
  readonly mounts: readonly Mount[];
  /** The secrets and configs that it was started with. */
  files: readonly ContainerFile[];
  /** Undefined until a command writes a file. */
  layer: Layer | undefined;
  /** The networks that it is connected to. */
  networks: readonly ContainerNetwork[];
  /**
   * Whether other nodes may know the container: its task has a network other than `bridge`, or it has had a
   * network attachment.
   */
  networked: boolean;
  /** Its host number on `bridge` or `docker_gwbridge`; undefined on `host` and `none`, and before it is started. */
  bridgeNumber: number | undefined;
  /** The number of its stop signal. */
  readonly stopSignal: number;
  /** The stop grace period in microseconds, rounded down to whole seconds (R-O7). */
  readonly grace: number;
  /** When the program last started, by this host's clock; 0 before its first start. */
  startedAt: number;
  /** When the program last exited, by this host's clock; 0 before its first exit. */
  finishedAt: number;
  /** Its log, oldest line first. */
  lines: readonly LogLine[];
  /** How many lines it has ever written. */
  written: number;
  /** How many starts the daemon has attempted, and how many of those runs it has seen end. */
  starts: number;
  exits: number;
  /** How often its restart policy has restarted it, and the last back-off in microseconds. */
  restartCount: number;
  restartDelay: number;
  /** A user has stopped it since its last start, which suspends its restart policy. */
  manuallyStopped: boolean;
  /** `docker restart` is stopping it. */
  restartRequested: boolean;
  /** The task is gone: the container is removed as soon as it has stopped. */
  leaving: boolean;
  /** The record last written to the disk; undefined for a task's container. */
  saved: ContainerRecord | undefined;
  /** The IDs of its pending timers. */
  readonly timers: Map<ContainerMoment, number>;
}

/** The state of one run of a container's program. It is reset when the container is started again. */
export interface ContainerRun {
  phase: 'created' | 'starting' | 'running' | 'exited';
  /** Set while it is paused: the program's timers that have come due since. */
  paused: { readonly due: ContainerMoment[] } | undefined;
  /** The ports of the machine that it was given. It holds them until it exits. */
  ports: readonly PortBinding[];
  commands: Commands | undefined;
  /** 0 unless the program is running. */
  pid: number;
  /** A dependency that the program has not reached since it started. While set, the program does not listen. */
  lacks: string | undefined;
  exitCode: number;
  /** Whether it was killed because the machine ran out of memory. */
  outOfMemory: boolean;
  /** Why it could not be started; empty otherwise. */
  startError: string;
  health: Health;
  readonly probes: Probes;
  /** Its uptime at its last log output; -1 before its first line. */
  wroteAt: number;
  /** Set once its task stops it: the exit code, and whether the program ends only when it is killed. */
  stopping: { exitCode: number; killed: boolean } | undefined;
  /** Whether its task or a user has told it to stop. */
  stopped: boolean;
  /** The signals that the program was sent while it ran. */
  readonly signals: number[];
  /** Whether the program has received a termination signal. */
  signalled: boolean;
  /** The exit code that the program will return after a user's termination signal; undefined before such a signal. */
  quitCode: number | undefined;
  /** When the program will be killed after a manual stop, by this host's clock; undefined if no kill is due. */
  killAt: number | undefined;
  /** Why its well-known server exits at its start, or still waits for the lock of its data. */
  refusal?: StartRefusal | undefined;
  /** How many requests the program has accepted. */
  served?: number | undefined;
  /** Undefined while the CPU time can be calculated from the start of the run alone. */
  cpu?: CpuMeter | undefined;
  /** Never reset: only a task's container can be a proxy, and such a container runs only once. */
  proxy?: ProxyState;
}

/**
 * A container that is created but not started.
 * @param task undefined for a standalone container
 */
export function createContainer(
  context: AgentContext,
  config: ContainerConfig,
  task: Task | undefined,
  id = randomContainerId(context),
): Container {
  const taskId = task?.id ?? '';
  const local = context.findImage(config.image);
  const image = imageConfig(local ?? { name: imageName(config.image) });
  const described = context.behaviour(config.image);
  // An image script only decides the results of a check that the image was built with, and does not replace that check.
  const builtCheck = local?.built && image.healthCheck?.test[0] !== 'NONE' ? image.healthCheck : undefined;
  const script = builtCheck && described.healthCheck ? { ...described, healthCheck: builtCheck } : described;
  const program = taskId === '' ? undefined : context.program(ownerOf({ config, taskId }));
  const isDescribed = isStandIn(
    described,
    context.hasProfile(config.image) || (image.server !== undefined && context.hasProfile(image.server)),
  );
  const isOriginal =
    image.server !== undefined && local?.built === undefined && !program?.alwaysWorks && !isDescribed;
  const inferred = program === undefined && !isDescribed ? task : undefined;
  const behaviour =
    foreignBehaviour(context, { config, image }, script) ??
    (program === undefined
      ? withHeap(script, inferred)
      : programBehaviour(program, invocationOf(config, image, task), script));
  const healthCheck = effectiveHealthCheck(
    config.healthCheck,
    builtCheck ?? scriptedHealthCheck(behaviour, config.healthCheck) ?? image.healthCheck,
  );
  return {
    key: taskId === '' ? id : taskId,
    taskId,
    id,
    config,
    createdAt: context.now(),
    imageId: imageIdOf(local?.digest ?? imageDigest(config.image)),
    image,
    behaviour,
    isOriginal,
    ...(inferred && isEndingJob(inferred) && { isJob: true }),
    healthCheck,
    // By default the engine takes the first digits of the ID.
    hostname: config.hostname === '' ? id.slice(0, 12) : config.hostname,
    env: image.env.length === 0 ? config.env : withDefaults(config.env, image.env),
    mounts: resolveMounts(id, config.mounts, image.volumes),
    files: [],
    layer: image.files && new Map(image.files.map(([store, files]) => [store, new Map(files)])),
    networks: config.networks,
    networked: taskId !== '' && isNetworked(config),
    bridgeNumber: undefined,
    stopSignal: stopSignalOf(config.stopSignal || image.stopSignal),
    grace: config.stopTimeout,
    startedAt: 0,
    finishedAt: 0,
    lines: [],
    written: 0,
    starts: 0,
    exits: 0,
    restartCount: 0,
    restartDelay: 0,
    manuallyStopped: false,
    restartRequested: false,
    leaving: false,
    saved: undefined,
    timers: new Map(),
    ...newRun({ behaviour, healthCheck }),
  };
}

function isEndingJob(task: Task): boolean {
  return mayEnd(task.jobIteration !== undefined, task.spec) && serviceProfile(task).ends;
}

/** Sets the program's memory use if it certainly exceeds the task's limit, as with a heap that is taken at startup. */
function withHeap(script: ImageBehaviour, task: Task | undefined): ImageBehaviour {
  const limit = task?.spec.limits.memoryBytes;
  const use = task && limit ? serviceMemory(serviceProfile(task), task.spec.container) : undefined;
  return use && limit && !use.isGuessed && use.bytes > limit
    ? { ...script, usage: { memoryBytes: use.bytes } }
    : script;
}

/** Whether the user's description replaces the image's server. Its pull, platforms or one-off exit alone do not. */
function isStandIn(
  { pull, platforms, oneOffExit: _, ...program }: ImageBehaviour,
  isDescribed: boolean,
): boolean {
  return Object.keys(program).length > 0 || (isDescribed && (pull ?? platforms) === undefined);
}

/** The behaviour of an image for another platform, which exits with `exec format error`. Undefined for other images. */
function foreignBehaviour(
  context: AgentContext,
  container: Pick<Container, 'config' | 'image'>,
  script: ImageBehaviour,
): ImageBehaviour | undefined {
  const { platforms } = container.image;
  if (platforms === undefined || runsOn(script.platforms ?? platforms, context.description().platform))
    return undefined;
  const text = `exec ${shownArgvOf(container)[0]}: exec format error`;
  return {
    run: { kind: 'exit', after: 0, code: 255 },
    logs: [{ kind: 'once', after: 0, stream: 'stderr', text }],
  };
}

/** Adds the image's variables that the config does not set. */
function withDefaults(env: readonly string[], defaults: readonly string[]): readonly string[] {
  const names = new Set(env.map((entry) => entry.split('=')[0]));
  return [...env, ...defaults.filter((entry) => !names.has(entry.split('=')[0]))];
}

/**
 * The entrypoint and its arguments. An entrypoint of the config also discards the image's command (moby:
 * daemon/commit.go, merge). Empty if neither is known.
 */
export function argvOf({ config, image }: Pick<Container, 'config' | 'image'>): readonly string[] {
  if (config.entrypoint.length > 0)
    return [...(config.entrypoint.join() === '' ? [] : config.entrypoint), ...config.cmd];
  return [...image.entrypoint, ...(config.cmd.length > 0 ? config.cmd : image.cmd)];
}

/**
 * The command line that Docker shows. If the command is unknown, it is the image's name in brackets, as `ps`
 * shows a command line that it cannot read.
 */
export function shownArgvOf({ config, image }: Pick<Container, 'config' | 'image'>): readonly string[] {
  const argv = argvOf({ config, image: withServerCommand(image) });
  return argv.length > 0 ? argv : [`[${repositoryOf(config.image).replace(/.*\//, '')}]`];
}

/** The state of a run that has not started. */
export function newRun({
  behaviour,
  healthCheck,
}: Pick<Container, 'behaviour' | 'healthCheck'>): ContainerRun {
  return {
    phase: 'created',
    paused: undefined,
    ports: [],
    commands: undefined,
    pid: 0,
    lacks: behaviour.needs?.without === 'starts' ? undefined : behaviour.needs?.services[0]?.name,
    exitCode: 0,
    outOfMemory: false,
    startError: '',
    health: { status: healthCheck === undefined ? 'none' : 'starting', failures: 0 },
    probes: { count: 0, begunAt: undefined, log: [] },
    wroteAt: -1,
    stopping: undefined,
    stopped: false,
    signals: [],
    signalled: false,
    quitCode: undefined,
    killAt: undefined,
    refusal: undefined,
    served: undefined,
    cpu: undefined,
  };
}

/**
 * The container of a task, created but not started.
 * @throws ParseFailure for an unknown placeholder
 */
export function createTaskContainer(context: AgentContext, task: Task, id?: string): Container {
  return createContainer(context, configOfTask(task, context.description()), task, id);
}

/** Whether the container was created through the Engine API, and not for a task. */
export function isStandalone({ taskId }: Pick<Container, 'taskId'>): boolean {
  return taskId === '';
}

export function isUp({ phase }: Container): boolean {
  return phase === 'starting' || phase === 'running';
}

/** False for a program that refuses its settings, or lacks a dependency. */
export function isServing({ refusal, lacks }: Container): boolean {
  return refusal === undefined && lacks === undefined;
}

/** Whether a task is attached to a network other than `bridge`, and so may be known to load balancers. */
export function isNetworked({ networks }: Pick<Task, 'networks'>): boolean {
  return networks.some(({ name }) => name !== 'bridge');
}

/** Rebuilds a task's container after the machine died. A program that ran has exited, and its log lines are kept. */
export function recoverContainer(
  context: AgentContext,
  task: Task,
  ran: boolean,
  lines: readonly LogLine[],
): Container {
  const newId = randomContainerId(context);
  return {
    ...createTaskContainer(context, task, task.status.container?.id ?? newId),
    createdAt: task.meta.createdAt,
    finishedAt: ran ? (isTerminal(task.status.state) ? task.status.timestamp : context.now()) : 0,
    starts: Number(ran),
    exits: Number(ran),
    phase: ran ? 'exited' : 'created',
    exitCode: ran
      ? ((isTerminal(task.status.state) ? task.status.container?.exitCode : undefined) ?? lostExitCode)
      : 0,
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

/** Prepares a container for the handover. Undefined if it has not run yet, because its task then creates a new one. */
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

/** The disk keys of standalone containers begin with this. They are not part of the node's swarm state. */
export const standalonePrefix = 'container/';

/** The disk key of a record that belongs to a container. */
export function diskKey(
  container: Pick<Container, 'id' | 'taskId'>,
  record: 'log' | 'state' | 'layer',
): string {
  return isStandalone(container)
    ? `${standalonePrefix}${container.id}/${record}`
    : `${record}/${container.taskId}`;
}

/** Restores from the disk the files that the container's commands have written. */
export function restoreLayer(container: Container, saved: ReadonlyMap<string, AgentRecord>): void {
  const record = saved.get(diskKey(container, 'layer'));
  if (record?.kind === 'layer') container.layer = record.layer;
}

/** The disk key of a record of a task's container, for use while the container does not exist. */
export function taskContainerKey(taskId: string, record: 'log' | 'layer' | 'exit'): string {
  return `${record}/${taskId}`;
}

/** The service name of a task's container (which is named SERVICE.SLOT.TASK), or a standalone container's name. */
export function ownerOf({ config, taskId }: Pick<Container, 'config' | 'taskId'>): string {
  const { name } = config;
  return taskId === '' ? name : name.slice(0, name.lastIndexOf('.', name.lastIndexOf('.') - 1));
}

function invocationOf(config: ContainerConfig, image: ImageConfig, task: Task | undefined): ProgramInput {
  const { configs = [], secrets = [] } = task?.spec.container ?? {};
  const fileTargets = [...configs, ...secrets].map(({ target }) => target);
  const { env, mounts, healthCheck } = config;
  const argv = argvOf({ config, image });
  const hasSettings = fileTargets.length + argv.length + env.length + mounts.length > 0;
  return {
    argv,
    env,
    mounts: [...mounts.map(({ target }) => target), ...fileTargets],
    healthTest: healthCheck?.test ?? [],
    hasKnownPort: !hasSettings && serverOf(image)?.ports?.length === 1,
  };
}
