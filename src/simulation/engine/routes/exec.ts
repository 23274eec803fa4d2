// Routes that create, start, resize and inspect execs. An exec enters the world only when it is started.

import { unknownUserError } from '../../agent/commands/start.ts';
import { type Container, killedExitCode } from '../../agent/container.ts';
import { resolveUser } from '../../container/sessions.ts';
import { encodeBase64 } from '../../model/encoding/base64.ts';
import { sha256 } from '../../model/encoding/sha256.ts';
import { execOptions, execStartOptions } from '../api/exec.ts';
import type { TypeOf } from '../api/schema.ts';
import { onCommandNote } from '../containers/command-notes.ts';
import { findContainer, listLocalContainers, stateOf } from '../containers/local-containers.ts';
import { hijackedReply, ProcessStream } from '../containers/process-stream.ts';
import { areDetachKeys, charactersOfKeys, readSize } from '../containers/terminal-options.ts';
import { readBody } from '../encoding/body.ts';
import { invalid, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { type Engine, requireWritable, sendCommand, waitFor } from '../node.ts';
import { empty, json, type Reply, type Route, type RouteCall } from '../route.ts';
import { shownPid } from '../view.ts';

export const execRoutes: readonly Route[] = [
  { method: 'POST', path: '/containers/{}/exec', handle: create },
  { method: 'POST', path: '/exec/{}/start', handle: start },
  { method: 'POST', path: '/exec/{}/resize', handle: resize },
  { method: 'GET', path: '/exec/{}/json', handle: inspect },
];

interface Exec {
  readonly id: string;
  readonly container: Container;
  readonly options: TypeOf<typeof execOptions>;
  /** `container.exits` when the exec was started, which identifies the container's run; undefined until then. */
  startedInRun: number | undefined;
  /** How the exec ended. `error` says why it could not be started, and is empty if it ran. */
  end: { readonly exitCode: number; readonly error: string } | undefined;
}

/** The execs of each container, by ID. As in Docker, they are lost with the container or the daemon. */
const execs = new WeakMap<Container, Map<string, Exec>>();

function create(engine: Engine, { request, params: [key = ''] }: RouteCall): Reply {
  requireWritable(engine);
  const options = readBody(request, execOptions);
  if (!options.Cmd?.length) throw invalid('No exec command specified');
  const { container } = findContainer(engine, key);
  requireActive(container, key);
  const { contents } = container.image;
  if (resolveUser(contents === 'unknown' ? undefined : contents, options.User) === undefined) {
    throw invalid(unknownUserError({ user: options.User }));
  }
  if (!areDetachKeys(options.DetachKeys)) {
    throw new RequestFailure(500, `Invalid escape keys (${options.DetachKeys}) provided`);
  }
  const known = execs.get(container) ?? new Map<string, Exec>();
  const id = newId(container, known);
  execs.set(container, known.set(id, { id, container, options, startedInRun: undefined, end: undefined }));
  return json({ Id: id }, 201);
}

/**
 * Returns an unused exec ID, which is the same in a replay. It also avoids the IDs of running execs, because a loaded
 * world may have some that are not in `known`.
 */
function newId(container: Container, known: ReadonlyMap<string, Exec>): string {
  for (let count = known.size; ; count++) {
    const id = sha256(`exec ${count} of ${container.id}`);
    if (!known.has(id) && !container.commands?.table.sessions.has(id)) return id;
  }
}

function* start(engine: Engine, call: RouteCall): Fiber<Reply> {
  const { Detach: isDetached, Tty: isRaw } = readBody(call.request, execStartOptions);
  const exec = findActiveExec(engine, call);
  const { id, container, options } = exec;
  const conflict =
    exec.startedInRun === undefined
      ? undefined
      : `exec command ${id} ${endOf(exec) ? 'has already run' : 'is already running'}`;
  if (isDetached) {
    if (conflict !== undefined) throw new RequestFailure(409, conflict);
    launch(engine, exec, undefined);
    yield* waitFor(
      engine,
      () => endOf(exec) !== undefined || container.commands?.table.sessions.has(id) === true,
    );
    const error = exec.end?.error;
    if (error)
      throw new RequestFailure(/not found|no such file|permission denied/.test(error) ? 400 : 500, error);
    return empty();
  }
  const stream = new ProcessStream(engine, {
    container,
    session: id,
    tty: options.Tty,
    isRaw,
    detachKeys: options.DetachKeys,
    streams: { stdin: options.AttachStdin, stdout: options.AttachStdout, stderr: options.AttachStderr },
    closesStdin: true,
    hasEnded: () => conflict !== undefined || endOf(exec) !== undefined,
    followsLog: false,
  });
  // Docker has hijacked the connection before it can fail, so errors go into the stream.
  if (conflict === undefined) launch(engine, exec, stream);
  else stream.printError(conflict);
  return hijackedReply(call, stream, isRaw);
}

function launch(engine: Engine, exec: Exec, stream: ProcessStream | undefined): void {
  const { id, container, options } = exec;
  sendCommand(engine, {
    kind: 'node.exec',
    taskId: container.key,
    exec: {
      id,
      argv: options.Cmd ?? [],
      env: options.Env ?? [],
      workingDir: options.WorkingDir,
      user: options.User,
      tty: options.Tty,
      openStdin: options.AttachStdin && stream !== undefined,
    },
  });
  exec.startedInRun = container.exits;
  const stopListening = onCommandNote(engine, container, (note) => {
    if (!('session' in note) || note.session !== id) return;
    if (note.kind === 'container.output') {
      stream?.print(note.stream, note.text);
      return;
    }
    if (note.kind !== 'container.exec-ended') return;
    if (note.error !== '') stream?.printError(note.error);
    exec.end = note;
    stopListening();
  });
}

/** The result of an exec; undefined until it has ended. An exec counts as killed once its container has exited. */
function endOf({ end, startedInRun, container }: Exec): Exec['end'] {
  const isKilled = startedInRun !== undefined && container.exits > startedInRun;
  return end ?? (isKilled ? { exitCode: killedExitCode, error: '' } : undefined);
}

/** The IDs of a container's execs that have not ended. */
export function pendingExecs(container: Container): readonly string[] {
  return [...(execs.get(container)?.values() ?? [])]
    .filter((exec) => endOf(exec) === undefined)
    .map(({ id }) => id);
}

/** Only validates the request, because no simulated program depends on the terminal's size. */
function resize(engine: Engine, call: RouteCall): Reply {
  readSize(call.query);
  findActiveExec(engine, call);
  return empty();
}

function inspect(engine: Engine, call: RouteCall): Reply {
  const exec = findExec(engine, call);
  const { id, container, options, startedInRun } = exec;
  const [entrypoint, ...args] = options.Cmd ?? [];
  const end = endOf(exec);
  const hasProcess = startedInRun !== undefined && !end?.error;
  return json({
    ID: id,
    Running: startedInRun !== undefined && end === undefined,
    ExitCode: end?.exitCode ?? null,
    ProcessConfig: {
      tty: options.Tty,
      entrypoint,
      arguments: args,
      privileged: options.Privileged,
      user: options.User || container.config.user || container.image.user || undefined,
    },
    OpenStdin: options.AttachStdin,
    OpenStderr: options.AttachStderr,
    OpenStdout: options.AttachStdout,
    CanRemove: false,
    ContainerID: container.id,
    DetachKeys: encodeBase64(charactersOfKeys(options.DetachKeys)),
    Pid: hasProcess ? shownPid(engine.view, execPid(id)) : 0,
  });
}

/** A plausible PID for an exec, derived from its ID. The machine's processes are not simulated. */
export function execPid(id: string): number {
  return 10_000 + Number.parseInt(id.slice(0, 4), 16);
}

/** @throws RequestFailure 404 */
function findExec(engine: Engine, { params: [id = ''] }: RouteCall): Exec {
  for (const { container } of listLocalContainers(engine)) {
    const exec = execs.get(container)?.get(id);
    if (exec !== undefined) return exec;
  }
  throw new RequestFailure(404, `No such exec instance: ${id}`);
}

function findActiveExec(engine: Engine, call: RouteCall): Exec {
  const exec = findExec(engine, call);
  requireActive(exec.container, exec.container.id);
  return exec;
}

/** @throws RequestFailure 409 unless the container is running */
export function requireActive(container: Container, name: string): void {
  const state = stateOf(container);
  if (state === 'running') return;
  if (state === 'paused')
    throw new RequestFailure(409, `Container ${name} is paused, unpause the container before exec`);
  if (state === 'restarting') {
    throw new RequestFailure(
      409,
      `Container ${container.id} is restarting, wait until the container is running`,
    );
  }
  throw new RequestFailure(409, `container ${container.id} is not running`);
}
