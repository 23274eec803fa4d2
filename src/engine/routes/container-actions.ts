// Routes that kill, stop, remove and wait for a container. Its task notices the exit and the swarm reacts.
// Routes that would create or restart a container are rejected.

import type { Container } from '../../agent/container.ts';
import { second } from '../../model/duration.ts';
import { ParseFailure } from '../../model/failure.ts';
import { isSignal, killSignal, parseSignal } from '../../model/signal.ts';
import { fullTaskName } from '../../model/task-name.ts';
import { RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import type { Stream } from '../http.ts';
import { encodeJson } from '../json.ts';
import { findContainer, type LocalContainer } from '../local-containers.ts';
import { type Engine, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import { boolParameter, type Query } from '../query.ts';
import { empty, type Reply, type Route, type RouteCall } from '../route.ts';
import { isOlder } from '../version.ts';

const noCreate = 'standalone containers are not simulated: use docker service create';
const noRestart =
  'a task container cannot be restarted: the swarm replaces it according to the restart policy of its service, or use docker service update --force';
const noProcesses =
  'container processes are not simulated: they cannot be started, attached to, paused or inspected';

export const containerActionRoutes: readonly Route[] = [
  { method: 'POST', path: '/containers/{}/kill', handle: kill },
  { method: 'POST', path: '/containers/{}/stop', handle: stop },
  { method: 'POST', path: '/containers/{}/wait', handle: wait },
  { method: 'DELETE', path: '/containers/{}', handle: remove },
  { method: 'POST', path: '/containers/create', handle: () => reject(noCreate) },
  ...['start', 'restart'].map((action) => rejectedRoute('POST', action, noRestart)),
  ...['exec', 'attach', 'pause', 'unpause'].map((action) => rejectedRoute('POST', action, noProcesses)),
  ...['top', 'stats'].map((action) => rejectedRoute('GET', action, noProcesses)),
];

function rejectedRoute(method: 'GET' | 'POST', action: string, reason: string): Route {
  return {
    method,
    path: `/containers/{}/${action}`,
    handle: (engine, { params: [key = ''] }) => {
      findContainer(engine, key);
      return reject(reason);
    },
  };
}

function reject(reason: string): never {
  throw new RequestFailure(501, reason);
}

/** Sends a signal, SIGKILL by default. Waits for the exit only after SIGKILL. */
function* kill(engine: Engine, { params: [key = ''], query }: RouteCall): Fiber<Reply> {
  const errorPrefix = `cannot kill container: ${key}`;
  const signalName = query.get('signal') ?? '';
  const signal = signalName === '' ? killSignal : readSignal(signalName, errorPrefix);
  if (!isSignal(signal)) {
    throw new RequestFailure(400, `${errorPrefix}: the linux daemon does not support signal ${signal}`);
  }
  const { container } = yield* findSettled(engine, key, errorPrefix);
  if (container.phase !== 'running') {
    throw new RequestFailure(409, `${errorPrefix}: container ${container.id} is not running`);
  }
  if (signal === killSignal) yield* killNow(engine, container);
  else sendCommand(engine, { kind: 'node.signal', taskId: container.taskId, signal });
  return empty(204);
}

function* killNow(engine: Engine, container: Container): Fiber<void> {
  sendCommand(engine, { kind: 'node.kill', taskId: container.taskId });
  yield* waitForExit(engine, container);
}

/**
 * Sends the stop signal, then SIGKILL after `t` seconds. The node completes this even if the client
 * disconnects.
 */
function* stop(engine: Engine, { params: [key = ''], query, version }: RouteCall): Fiber<Reply> {
  const grace = graceOf(query);
  const { container } = yield* findSettled(engine, key);
  // Already stopped.
  if (container.phase !== 'running') return empty(304);
  const signalName = isOlder(version, '1.42') ? '' : (query.get('signal') ?? '');
  const signal = signalName === '' ? undefined : readSignal(signalName, `cannot stop container: ${key}`);
  sendCommand(engine, {
    kind: 'node.stop',
    taskId: container.taskId,
    ...(signal !== undefined && { signal }),
    ...(grace !== undefined && { grace }),
  });
  yield* waitForExit(engine, container);
  return empty(204);
}

/** Longer than any run, but still within the range of the clocks. */
const maxGraceSeconds = 1_000_000_000;

/** The grace period in microseconds: negative for no limit, undefined if `t` is absent. */
function graceOf(query: Query): number | undefined {
  const text = query.get('t') ?? '';
  if (text === '') return undefined;
  const seconds = Number(text);
  const isNumber = /^[+-]?[0-9]+$/.test(text);
  if (isNumber && Number.isSafeInteger(seconds))
    return Math.max(Math.min(seconds, maxGraceSeconds), -1) * second;
  const reason = isNumber ? 'value out of range' : 'invalid syntax';
  throw new RequestFailure(500, `strconv.Atoi: parsing ${JSON.stringify(text)}: ${reason}`);
}

function readSignal(text: string, errorPrefix: string): number {
  try {
    return parseSignal(text);
  } catch (error) {
    if (error instanceof ParseFailure) throw new RequestFailure(400, `${errorPrefix}: ${error.message}`);
    throw error;
  }
}

const conditions = ['not-running', 'next-exit', 'removed'];

/** Sends the headers immediately, and the exit code once the condition is met. */
function wait(engine: Engine, { params: [key = ''], query, version }: RouteCall): Reply {
  const condition = (isOlder(version, '1.30') ? '' : query.get('condition')) || 'not-running';
  if (!conditions.includes(condition)) {
    throw new RequestFailure(400, `invalid condition: ${JSON.stringify(condition)}`);
  }
  const { container } = findContainer(engine, key);
  // An exited container never exits again, so `next-exit` ends only on its removal.
  const untilGone = condition === 'removed' || (condition === 'next-exit' && container.phase === 'exited');
  const isMet = (): boolean => {
    if (untilGone) return isGone(engine, container);
    return condition === 'next-exit' ? container.phase === 'exited' : !isUp(container);
  };
  let closed = false;
  const body: Stream = {
    *next(): Fiber<Uint8Array | undefined> {
      if (!closed) yield* waitFor(engine, () => closed || isMet());
      if (closed) return undefined;
      closed = true;
      return new TextEncoder().encode(`${encodeJson({ StatusCode: container.exitCode })}\n`);
    },
    close: () => {
      closed = true;
    },
  };
  return { status: 200, type: 'application/json', body };
}

/** A running container is removed only with `force`, which kills it. The swarm keeps the task record. */
function* remove(engine: Engine, { params: [key = ''], query }: RouteCall): Fiber<Reply> {
  const { container, task } = yield* findSettled(engine, key);
  if (boolParameter(query, 'link')) {
    throw new RequestFailure(500, 'Conflict, cannot remove the default link name of the container');
  }
  if (container.phase === 'running' && boolParameter(query, 'force')) yield* killNow(engine, container);
  if (container.phase !== 'running') {
    sendCommand(engine, { kind: 'node.remove-container', taskId: container.taskId });
    // It may have been started meanwhile.
    yield* waitFor(engine, () => isGone(engine, container) || isUp(container));
    if (isGone(engine, container)) return empty(204);
  }
  const name = JSON.stringify(`/${fullTaskName(task)}`);
  throw new RequestFailure(
    409,
    `cannot remove container ${name}: container is running: stop the container before removing or force remove`,
  );
}

/**
 * Finds a container and waits while it is starting, because the daemon does nothing else to it until then.
 */
function* findSettled(engine: Engine, key: string, errorPrefix = ''): Fiber<LocalContainer> {
  const found = find(engine, key, errorPrefix);
  yield* waitFor(engine, () => found.container.phase !== 'starting');
  return found;
}

function find(engine: Engine, key: string, errorPrefix: string): LocalContainer {
  try {
    return findContainer(engine, key);
  } catch (error) {
    if (errorPrefix === '' || !(error instanceof RequestFailure)) throw error;
    throw new RequestFailure(error.status, `${errorPrefix}: ${error.message}`);
  }
}

function isUp({ phase }: Container): boolean {
  return phase === 'starting' || phase === 'running';
}

function* waitForExit(engine: Engine, container: Container): Fiber<void> {
  yield* waitFor(engine, () => container.phase !== 'running');
}

function isGone(engine: Engine, container: Container): boolean {
  return volatileStateOf(engine).agent?.containers.get(container.taskId) !== container;
}
