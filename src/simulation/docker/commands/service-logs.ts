// docker service logs

import type { Task } from '../../engine/api.ts';
import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { type ApiClient, call, fetchJson } from '../client.ts';
import { type Command, exactly, type Invocation } from '../command-line/command.ts';
import { logFlags } from '../command-line/common-flags.ts';
import { bool } from '../command-line/flag.ts';
import { flagTimestamp } from '../command-line/timestamp.ts';
import { CommandFailure, NotFoundError } from '../failure.ts';
import { findService } from '../service/find.ts';
import { type ChunkReader, copyChunks, readFrames, withChunks } from '../service/log-frames.ts';
import { createLineFormatter } from '../service/log-lines.ts';

export const serviceLogs: Command = {
  name: 'logs',
  usage: '[OPTIONS] SERVICE|TASK',
  short: 'Fetch the logs of a service or task',
  arity: exactly(1),
  version: '1.29',
  flags: [
    { name: 'details', kind: bool, usage: 'Show extra details provided to logs', version: '1.30' },
    { name: 'no-resolve', kind: bool, usage: 'Do not map IDs to Names in output' },
    { name: 'no-task-ids', kind: bool, usage: 'Do not include task IDs in output' },
    { name: 'no-trunc', kind: bool, usage: 'Do not truncate output' },
    { name: 'raw', kind: bool, usage: 'Do not neatly format logs', version: '1.30' },
    ...logFlags,
  ],
  run,
};

/** The service or task whose logs are requested. */
interface Source {
  readonly path: string;
  readonly isTerminal: boolean;
  readonly slotDigits: number;
}

function* run(invocation: Invocation): Fiber<number> {
  const { args, flags, client, host } = invocation;
  const { path, isTerminal, slotDigits } = yield* findSource(client, args[0] ?? '');
  if (isTerminal && !flags.on('raw')) throw new CommandFailure('tty service logs only supported with --raw');
  const response = yield* call(client, { method: 'GET', path: `${path}/logs`, query: logQuery(invocation) });
  yield* withChunks(response, (nextPiece) =>
    isTerminal ? copyChunks(nextPiece, host) : printLines(nextPiece, slotDigits, invocation),
  );
  return 0;
}

function* printLines(
  nextPiece: ChunkReader,
  slotDigits: number,
  { flags, client, host }: Invocation,
): Fiber<void> {
  const lineOf = createLineFormatter(client, {
    timestamps: flags.on('timestamps'),
    details: flags.on('details'),
    resolve: !flags.on('no-resolve'),
    taskIds: !flags.on('no-task-ids'),
    noTrunc: flags.on('no-trunc'),
    slotDigits,
  });
  const nextFrame = readFrames(nextPiece);
  for (let frame = yield* nextFrame(); frame !== undefined; frame = yield* nextFrame()) {
    const line = flags.on('raw') ? frame.text : yield* lineOf(frame.text);
    if (frame.stream === 'stdout') host.out(line);
    else host.err(line);
  }
}

/**
 * Looks for a service first, then for a task with this ID.
 * @throws CommandFailure if neither exists
 */
function* findSource(client: ApiClient, ref: string): Fiber<Source> {
  const service = yield* attemptFiber(NotFoundError, findService(client, ref));
  if (service !== undefined) {
    const { Mode, TaskTemplate } = service.Spec;
    const replicas = Mode.Replicated?.Replicas;
    return {
      path: `/services/${ref.trim()}`,
      isTerminal: TaskTemplate.ContainerSpec?.TTY === true,
      slotDigits: replicas === undefined ? 1 : String(replicas).length,
    };
  }
  const path = `/tasks/${ref.trim()}`;
  const task = yield* attemptFiber(NotFoundError, fetchJson<Task>(client, path));
  if (task === undefined) throw new CommandFailure(`no such task or service: ${ref}`);
  const { Spec, Slot = 0 } = task;
  return { path, isTerminal: Spec.ContainerSpec?.TTY === true, slotDigits: String(Slot).length };
}

/** Details are always requested without `--raw`, because the line prefix is built from them. */
function logQuery({ flags, host }: Invocation): Record<string, string | undefined> {
  const queryFlag = (on: boolean): string | undefined => (on ? '1' : undefined);
  return {
    stdout: '1',
    stderr: '1',
    since: flagTimestamp(flags, 'since', host.now()),
    timestamps: queryFlag(flags.on('timestamps')),
    details: queryFlag(flags.on('details') || !flags.on('raw')),
    follow: queryFlag(flags.on('follow')),
    tail: flags.text('tail'),
  };
}
