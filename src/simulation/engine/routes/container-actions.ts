// Routes that start, stop, pause, remove and wait for a container. If the container belongs to a task, the agent
// notices its exit and the swarm reacts.

import { addressInUseError, configOnlyError } from '../../agent/attachments.ts';
import { type Container, isUp } from '../../agent/container.ts';
import { isRestarting } from '../../agent/lifecycle.ts';
import type { ContainerCommand } from '../../cluster/types.ts';
import { notSimulatedExitCode } from '../../container/not-simulated.ts';
import { awaitsInput } from '../../container/sessions.ts';
import { mainSession } from '../../container/system.ts';
import { second } from '../../model/duration.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { ParseFailure } from '../../model/failure.ts';
import { isSignal, killSignal, parseSignal } from '../../model/signal.ts';
import { maxGraceSeconds } from '../containers/config.ts';
import {
  findContainer,
  isGone,
  isRunning,
  type LocalContainer,
  stateOf,
} from '../containers/local-containers.ts';
import { encodeJson } from '../encoding/json.ts';
import { boolParameter, type Query } from '../encoding/query.ts';
import { invalid, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import type { Stream } from '../http.ts';
import { localNetworks } from '../networks/local-networks.ts';
import { type Engine, sendCommand, waitFor } from '../node.ts';
import { empty, type Reply, type Route, type RouteCall } from '../route.ts';
import { timesAbandoned } from './attach.ts';

export const containerActionRoutes: readonly Route[] = [
  { method: 'POST', path: '/containers/{}/kill', handle: kill },
  { method: 'POST', path: '/containers/{}/stop', handle: stop },
  { method: 'POST', path: '/containers/{}/wait', handle: wait },
  { method: 'DELETE', path: '/containers/{}', handle: remove },
  { method: 'POST', path: '/containers/{}/start', handle: start },
  { method: 'POST', path: '/containers/{}/restart', handle: restart },
  { method: 'POST', path: '/containers/{}/pause', handle: pause },
  { method: 'POST', path: '/containers/{}/unpause', handle: unpause },
];

/** Sends a signal, SIGKILL by default. Waits for the exit only after SIGKILL. */
function* kill(engine: Engine, { params: [key = ''], query }: RouteCall): Fiber<Reply> {
  const errorPrefix = `cannot kill container: ${key}`;
  const signalName = query.get('signal') ?? '';
  const signal = signalName === '' ? killSignal : readSignal(signalName, errorPrefix);
  if (!isSignal(signal)) {
    throw invalid(`${errorPrefix}: the linux daemon does not support signal ${signal}`);
  }
  const { container } = yield* findSettled(engine, key, errorPrefix);
  if (!isRunning(container)) throw notRunning(container, `${errorPrefix}: `);
  if (signal === killSignal) yield* killNow(engine, container);
  else sendCommand(engine, { kind: 'node.signal', taskId: container.key, signal });
  return empty(204);
}

function notRunning({ id }: Container, errorPrefix = ''): RequestFailure {
  return new RequestFailure(409, `${errorPrefix}container ${id} is not running`);
}

function* killNow(engine: Engine, container: Container): Fiber<void> {
  sendCommand(engine, { kind: 'node.kill', taskId: container.key });
  yield* waitForStop(engine, container);
}

/**
 * Sends the stop signal, then SIGKILL after `t` seconds. The node completes this even if the client
 * disconnects.
 */
function* stop(engine: Engine, call: RouteCall): Fiber<Reply> {
  const [key = ''] = call.params;
  const grace = graceOf(call.query);
  const { container } = yield* findSettled(engine, key);
  // Already stopped.
  if (!isRunning(container)) return empty(304);
  sendCommand(engine, stopCommand(container, call, grace, `cannot stop container: ${key}`));
  yield* waitForStop(engine, container);
  return empty(204);
}

function stopCommand(
  { key }: Container,
  { query, version }: RouteCall,
  grace: number | undefined,
  errorPrefix: string,
): Extract<ContainerCommand, { readonly kind: 'node.stop' }> {
  const signalName = isOlder(version, '1.42') ? '' : (query.get('signal') ?? '');
  const signal = signalName === '' ? undefined : readSignal(signalName, errorPrefix);
  return {
    kind: 'node.stop',
    taskId: key,
    ...(signal !== undefined && { signal }),
    ...(grace !== undefined && { grace }),
  };
}

function* start(engine: Engine, { request, query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  // The daemon tolerates a short body, such as `{}` or `null`.
  if (request.body.length > 7) {
    throw invalid(
      'starting container with non-empty request body was deprecated since API v1.22 and removed in v1.24',
    );
  }
  if (query.get('checkpoint')) throw invalid('checkpoint is only supported in experimental mode');
  const { container } = yield* findSettled(engine, key);
  if (container.paused !== undefined) {
    throw new RequestFailure(409, 'cannot start a paused container, try unpause instead');
  }
  if (isRunning(container)) return empty(304);
  checkLocalNetworks(engine, container);
  yield* startWith(engine, container, { kind: 'node.start-container', taskId: container.key }, '');
  return empty(204);
}

/** Stops a container if it runs, and starts it. A task's container then runs on without its task. */
function* restart(engine: Engine, call: RouteCall): Fiber<Reply> {
  const [key = ''] = call.params;
  const errorPrefix = `Cannot restart container ${key}`;
  const grace = graceOf(call.query);
  const { container } = yield* findSettled(engine, key);
  checkLocalNetworks(engine, container);
  const command = { ...stopCommand(container, call, grace, errorPrefix), restart: true } as const;
  yield* startWith(engine, container, command, `${errorPrefix}: `);
  return empty(204);
}

/** Sends a command that starts a container, and waits until its program runs or the start has failed. */
function* startWith(
  engine: Engine,
  container: Container,
  command: ContainerCommand,
  errorPrefix: string,
): Fiber<void> {
  const { starts } = container;
  sendCommand(engine, command);
  // Another client may cancel a restart by stopping the container.
  let wasRequested = false;
  const isCancelled = (): boolean => {
    wasRequested ||= container.restartRequested;
    return wasRequested && !container.restartRequested;
  };
  yield* waitFor(engine, () => container.starts > starts || isCancelled() || isGone(engine, container));
  if (container.starts === starts && isGone(engine, container)) {
    throw new RequestFailure(409, `${errorPrefix}container is marked for removal and cannot be started`);
  }
  yield* waitFor(engine, () => container.phase !== 'starting' || isGone(engine, container));
  const { startError } = container;
  if (startError !== '') throw new RequestFailure(startErrorStatus(startError), errorPrefix + startError);
}

/** The HTTP status for the error of a failed start (moby: daemon/errors.go, setExitCodeFromError). */
function startErrorStatus(error: string): number {
  if (/network \S+ not found$/.test(error)) return 404;
  if (error.endsWith(addressInUseError) || error.endsWith(configOnlyError)) return 403;
  return /exec: .*(executable file not found|no such file or directory|permission denied|is a directory)/.test(
    error,
  )
    ? 400
    : 500;
}

/** Throws 404 if one of the container's local networks was removed while the container was stopped. */
function checkLocalNetworks(engine: Engine, { networks }: Container): void {
  const existing = localNetworks(engine);
  const missing = networks.find(
    ({ scope, networkId }) => scope === 'local' && !existing.some(({ Id }) => Id === networkId),
  );
  if (missing === undefined) return;
  throw new RequestFailure(
    404,
    `failed to set up container networking: network ${missing.networkId} not found`,
  );
}

function* pause(engine: Engine, { params: [key = ''] }: RouteCall): Fiber<Reply> {
  const { container } = yield* findSettled(engine, key);
  const { id } = container;
  switch (stateOf(container)) {
    case 'running':
      return yield* setPaused(engine, container, true);
    case 'paused':
      throw new RequestFailure(409, `Container ${id} is already paused`);
    case 'restarting':
      throw new RequestFailure(409, `Container ${id} is restarting, wait until the container is running`);
    default:
      throw notRunning(container);
  }
}

function* unpause(engine: Engine, { params: [key = ''] }: RouteCall): Fiber<Reply> {
  const { container } = yield* findSettled(engine, key);
  if (container.paused === undefined)
    throw new RequestFailure(500, `Container ${container.id} is not paused`);
  return yield* setPaused(engine, container, false);
}

function* setPaused(engine: Engine, container: Container, paused: boolean): Fiber<Reply> {
  sendCommand(engine, { kind: 'node.pause-container', taskId: container.key, paused });
  yield* waitFor(engine, () => paused === (container.paused !== undefined) || container.phase !== 'running');
  return empty(204);
}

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
    if (error instanceof ParseFailure) throw invalid(`${errorPrefix}: ${error.message}`);
    throw error;
  }
}

const conditions = ['not-running', 'next-exit', 'removed'];

/** Sends the headers immediately, and the exit code once the condition is met. */
function wait(engine: Engine, { params: [key = ''], query, version }: RouteCall): Reply {
  const condition = (isOlder(version, '1.30') ? '' : query.get('condition')) || 'not-running';
  if (!conditions.includes(condition)) {
    throw invalid(`invalid condition: ${JSON.stringify(condition)}`);
  }
  const { container } = findContainer(engine, key);
  const { exits } = container;
  const isIdle = !isUp(container) && !isRunning(container);
  const abandoned = timesAbandoned(container);
  const isAbandoned = (): boolean => timesAbandoned(container) > abandoned;
  const isMet = (): boolean => {
    if (isGone(engine, container) || isAbandoned()) return true;
    return condition !== 'removed' && (container.exits > exits || (condition === 'not-running' && isIdle));
  };
  let closed = false;
  const body: Stream = {
    *next(): Fiber<Uint8Array | undefined> {
      if (!closed) yield* waitFor(engine, () => closed || isMet());
      if (closed) return undefined;
      closed = true;
      const StatusCode = isAbandoned() ? notSimulatedExitCode : container.exitCode;
      return new TextEncoder().encode(`${encodeJson({ StatusCode })}\n`);
    },
    // The request is passive until the container starts, because a client sends it before the start request. It is also
    // passive while the container's command waits for input.
    isPassive: () =>
      (container.exits === exits && !isUp(container) && !isRunning(container)) ||
      (container.commands !== undefined && awaitsInput(container.commands.table, mainSession)),
    close: () => {
      closed = true;
    },
  };
  return { status: 200, type: 'application/json', body };
}

/** A running container is removed only with `force`, which kills it. The swarm keeps the task record. */
function* remove(engine: Engine, { params: [key = ''], query }: RouteCall): Fiber<Reply> {
  const { container } = yield* findSettled(engine, key);
  if (boolParameter(query, 'link')) {
    throw new RequestFailure(500, 'Conflict, cannot remove the default link name of the container');
  }
  if (isRunning(container) && boolParameter(query, 'force')) yield* killNow(engine, container);
  if (!isRunning(container)) {
    sendCommand(engine, {
      kind: 'node.remove-container',
      taskId: container.key,
      ...(boolParameter(query, 'v') && { volumes: true }),
    });
    // Another client may have started the container meanwhile, and then it is not removed.
    yield* waitFor(engine, () => isGone(engine, container) || isUp(container));
    if (isGone(engine, container)) return empty(204);
  }
  const state = isRestarting(container) ? 'restarting' : 'running';
  const reason =
    container.paused === undefined
      ? `container is ${state}: stop the container before removing or force remove`
      : 'container is paused and must be unpaused first';
  throw new RequestFailure(409, `cannot remove container ${JSON.stringify(key)}: ${reason}`);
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

/** Waits until the current run has ended and no restart is due, or another run has begun. */
function* waitForStop(engine: Engine, container: Container): Fiber<void> {
  const { starts } = container;
  yield* waitFor(engine, () => container.starts > starts || !(isUp(container) || isRestarting(container)));
}
