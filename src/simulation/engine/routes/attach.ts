// Routes that attach to a container's main process, and resize its TTY.

import { type Container, isStandalone } from '../../agent/container.ts';
import { runsKnownServer } from '../../agent/known-server.ts';
import { mainSession } from '../../container/system.ts';
import { onCommandNote } from '../containers/command-notes.ts';
import { findContainer, isGone, stateOf } from '../containers/local-containers.ts';
import { hijackedReply, ProcessStream } from '../containers/process-stream.ts';
import { areDetachKeys, readSize } from '../containers/terminal-options.ts';
import { writtenText } from '../encoding/frames.ts';
import { boolParameter } from '../encoding/query.ts';
import { addRequestEvent } from '../events/events.ts';
import { containerEvent } from '../events/exec-events.ts';
import { invalid, RequestFailure } from '../failure.ts';
import { type Engine, requireWritable } from '../node.ts';
import { empty, type Reply, type Route, type RouteCall } from '../route.ts';

export const attachRoutes: readonly Route[] = [
  { method: 'POST', path: '/containers/{}/attach', handle: attach },
  { method: 'POST', path: '/containers/{}/resize', handle: resize },
];

const abandonedRuns = new WeakMap<Container, number>();

/**
 * How often attached clients were told that the container's command is not simulated. When this count rises, pending
 * attach and wait requests end, because the container will not exit by itself.
 */
export function timesAbandoned(container: Container): number {
  return abandonedRuns.get(container) ?? 0;
}

/** Attaches a client. The stream ends when the container next exits, even if it has not been started yet. */
function attach(engine: Engine, call: RouteCall): Reply {
  const { query, params } = call;
  const [key = ''] = params;
  requireWritable(engine);
  const keys = query.get('detachKeys') ?? '';
  if (!areDetachKeys(keys)) throw invalid(`Invalid detach keys (${keys}) provided`);
  const local = findContainer(engine, key);
  const { container } = local;
  const state = stateOf(container);
  if (state === 'paused')
    throw new RequestFailure(409, `container ${key} is paused, unpause the container before attach`);
  if (state === 'restarting') {
    throw new RequestFailure(409, `container ${key} is restarting, wait until the container is running`);
  }
  const { config, exits, behaviour } = container;
  const abandoned = timesAbandoned(container);
  const isStreaming = boolParameter(query, 'stream');
  const followsLog =
    isStreaming && (!isStandalone(container) || behaviour.logs !== undefined || runsKnownServer(container));
  const stream = new ProcessStream(engine, {
    container,
    session: mainSession,
    tty: config.tty,
    isRaw: config.tty,
    detachKeys: keys,
    streams: {
      stdin: boolParameter(query, 'stdin') && config.openStdin,
      stdout: boolParameter(query, 'stdout'),
      stderr: boolParameter(query, 'stderr'),
    },
    closesStdin: config.stdinOnce,
    hasEnded: () =>
      !isStreaming ||
      container.exits > exits ||
      isGone(engine, container) ||
      timesAbandoned(container) > abandoned,
    followsLog,
  });
  if (boolParameter(query, 'logs'))
    for (const line of container.lines) stream.print(line.stream, writtenText(line));
  stream.onClose = onCommandNote(engine, container, (note) => {
    if (container.exits > exits) return;
    if (note.kind === 'container.output' && note.session === mainSession)
      stream.print(note.stream, note.text);
    else if (note.kind === 'container.not-simulated' && note.role === 'command') {
      stream.print(
        'stderr',
        `swarmlab: ${note.what} is not simulated; the container runs until it is stopped\n`,
      );
      abandonedRuns.set(container, timesAbandoned(container) + 1);
    }
  });
  addRequestEvent(engine, containerEvent(engine, local, 'attach'));
  return hijackedReply(call, stream, config.tty);
}

/** Only validates the request and emits its event, because no simulated program depends on the terminal's size. */
function resize(engine: Engine, { query, params: [key = ''] }: RouteCall): Reply {
  const [height, width] = readSize(query);
  const local = findContainer(engine, key);
  const { phase, id } = local.container;
  if (phase !== 'running') throw new RequestFailure(409, `container ${id} is not running`);
  const size = [
    ['height', String(height)],
    ['width', String(width)],
  ] as const;
  addRequestEvent(engine, containerEvent(engine, local, 'resize', size));
  return empty();
}
