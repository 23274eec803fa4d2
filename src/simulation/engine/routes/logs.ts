// Streams the logs of services, tasks and containers as frames (R-D7).

import { type Container, isUp } from '../../agent/container.ts';
import { detailsOf, hasUnsimulatedLog, keepsLogs } from '../../agent/logs.ts';
import { concat } from '../../model/encoding/bytes.ts';
import { escapeQuery } from '../../model/encoding/quote.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { imageName } from '../../model/images/image-behaviour.ts';
import type { LogLine, LogRequest, LogStream, TaskLog } from '../../model/messages.ts';
import type { Labels } from '../../model/spec.ts';
import type { LocalContainer } from '../containers/local-containers.ts';
import { frame, terminalText, writtenText } from '../encoding/frames.ts';
import { boolParameter, type Query } from '../encoding/query.ts';
import { formatInstantPadded, parseUnixTime } from '../encoding/time.ts';
import { managerFailure, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { ConnectionLost, type Stream, unsimulatedLogHeader } from '../http.ts';
import { findService, findTask } from '../lookup.ts';
import {
  type Engine,
  instantOf,
  queryTables,
  requireManager,
  requireWritable,
  volatileStateOf,
  waitFor,
} from '../node.ts';
import type { Reply, RouteCall } from '../route.ts';

export function* serviceLogs(engine: Engine, call: RouteCall): Fiber<Reply> {
  const [key = ''] = call.params;
  checkStreams(call.query);
  requireManager(engine);
  const { service } = yield* queryTables(engine, 'service');
  const { id, spec } = findService(key, service);
  return open(engine, call, { kind: 'service', id }, spec.task.container.tty === true);
}

export function* taskLogs(engine: Engine, call: RouteCall): Fiber<Reply> {
  const [key = ''] = call.params;
  checkStreams(call.query);
  requireManager(engine);
  const { task } = yield* queryTables(engine, 'task');
  const { id, spec } = findTask(key, task);
  return open(engine, call, { kind: 'task', id }, spec.container.tty === true);
}

/** Clients before API 1.42 know only the raw stream type. */
function streamType(tty: boolean, version: string): string {
  return `application/vnd.docker.${tty || isOlder(version, '1.42') ? 'raw' : 'multiplexed'}-stream`;
}

/** Streams a local container's logs directly, without the agent or a manager. */
export function containerLogs(
  engine: Engine,
  { container }: LocalContainer,
  { query, version }: RouteCall,
): Reply {
  if (!keepsLogs(container.config))
    throw new RequestFailure(501, 'configured logging driver does not support reading');
  const since = sinceOf(engine, query);
  const until = untilOf(engine, query);
  const { tty } = container.config;
  const options = { tty, timestamps: boolParameter(query, 'timestamps') };
  const details = boolParameter(query, 'details') ? attributesOf(detailsOf(container)) : undefined;
  // A container that is not running has nothing to follow.
  const follow = boolParameter(query, 'follow') && isUp(container);
  const { starts } = container;
  const hasEnded = (): boolean => container.starts > starts || !isUp(container);
  const tail = lineCountOf(query);
  let sent = tail === undefined ? 0 : Math.max(container.written - tail, 0);
  let closed = false;
  const body: Stream = {
    *next(): Fiber<Uint8Array | undefined> {
      while (!closed) {
        const unsent = container.lines.slice(
          Math.max(container.lines.length - (container.written - sent), 0),
        );
        sent = container.written;
        const end = unsent.findIndex(({ at }) => at > until);
        if (end >= 0) closed = true;
        const wanted = (end < 0 ? unsent : unsent.slice(0, end)).filter(
          ({ at, stream }) => at >= since && boolParameter(query, stream),
        );
        if (wanted.length > 0) return concat(wanted.map((line) => frameOf(engine, line, options, details)));
        if (!follow || hasEnded()) return undefined;
        yield* waitFor(engine, () => closed || container.written > sent || hasEnded());
      }
      return undefined;
    },
    isPassive: () => follow,
    close: () => {
      closed = true;
    },
  };
  return { status: 200, type: streamType(tty, version), headers: headersOf([container]), body };
}

/** The `tail` parameter of container logs; undefined (all lines) if it is negative or not a number. */
function lineCountOf(query: Query): number | undefined {
  const text = query.get('tail') ?? '';
  const count = /^[-+]?[0-9]+$/.test(text) ? Number(text) : -1;
  return count < 0 || !Number.isSafeInteger(count) ? undefined : count;
}

/** The `until` parameter in machine time. The stream ends at the first later line. */
function untilOf(engine: Engine, query: Query): number {
  const text = query.get('until') ?? '';
  return text === '' || text === '0' ? Number.POSITIVE_INFINITY : machineTime(engine, text);
}

/** @param status the HTTP status if neither stdout nor stderr is requested */
export function checkStreams(query: Query, status = 500): void {
  if (boolParameter(query, 'stdout') || boolParameter(query, 'stderr')) return;
  throw new RequestFailure(status, 'Bad parameters: you must choose at least one stream');
}

function open(engine: Engine, { query, version }: RouteCall, of: LogRequest['of'], tty: boolean): Reply {
  const streams: LogStream[] = [];
  if (boolParameter(query, 'stdout')) streams.push('stdout');
  if (boolParameter(query, 'stderr')) streams.push('stderr');
  const request = {
    of,
    streams,
    follow: boolParameter(query, 'follow'),
    since: sinceOf(engine, query),
    ...tailOf(query),
  };
  requireWritable(engine);
  const stream = engine.swarm.openLogs(engine.host, request);
  const options = { tty, timestamps: boolParameter(query, 'timestamps') };
  return {
    status: 200,
    type: streamType(tty, version),
    headers: headersOf(containersOf(engine, of)),
    body: {
      ...streamOf(engine, stream, options, boolParameter(query, 'details')),
      isPassive: () => request.follow,
    },
  };
}

/** The containers of a service or a task, on all machines that are up. */
function containersOf({ swarm }: Engine, { kind, id }: LogRequest['of']): readonly Container[] {
  return swarm.machines.flatMap(({ name }) => {
    const agent = swarm.memoryOf(name)?.agent;
    return [...(agent?.tasks.values() ?? [])].flatMap(({ task }) =>
      (kind === 'service' ? task.serviceId : task.id) === id ? (agent?.containers.get(task.id) ?? []) : [],
    );
  });
}

function headersOf(containers: readonly Container[]): NonNullable<Reply['headers']> {
  const silent = containers.every(({ written }) => written === 0)
    ? containers.findLast(hasUnsimulatedLog)
    : undefined;
  return silent === undefined ? [] : [[unsimulatedLogHeader, imageName(silent.config.image)]];
}

function tailOf(query: Query): { readonly tail?: number } {
  const text = query.get('tail') ?? '';
  if (text === '' || text === 'all') return {};
  const tail = Number(text);
  if (!/^[-+]?[0-9]+$/.test(text) || !Number.isSafeInteger(tail)) {
    throw new RequestFailure(500, 'tail value must be a positive integer or "all"');
  }
  if (tail < 0) throw new RequestFailure(500, 'negative tail values not supported');
  return { tail };
}

/** The `since` parameter in machine time, which counts from virtual time 0. */
function sinceOf(engine: Engine, query: Query): number {
  const text = query.get('since') ?? '';
  if (text === '' || text === '0') return 0;
  return Math.max(0, machineTime(engine, text));
}

function machineTime(engine: Engine, text: string): number {
  const instant = parseUnixTime(text);
  if (instant !== undefined) return engine.view.calendar.timeOf(instant);
  throw new RequestFailure(500, `strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`);
}

interface Options {
  readonly tty: boolean;
  readonly timestamps: boolean;
}

function streamOf(engine: Engine, stream: number, options: Options, details: boolean): Stream {
  const { swarm, host } = engine;
  let ended = false;
  const memoryAtOpen = volatileStateOf(engine);
  return {
    *next(): Fiber<Uint8Array | undefined> {
      if (ended) return undefined;
      if (swarm.memoryOf(host) !== memoryAtOpen) throw new ConnectionLost();
      yield* waitFor(engine, () => swarm.hasLines(stream) || swarm.isAnswered(stream));
      if (swarm.hasLines(stream)) {
        return concat(
          swarm.takeLines(stream).flatMap((log) => {
            const attributes = details ? attributesOf(taskDetailsOf(log)) : undefined;
            return log.lines.map((line) => frameOf(engine, line, options, attributes));
          }),
        );
      }
      ended = true;
      const answer = swarm.answerTo(stream);
      swarm.closeLogs(host, stream);
      const message = answer === undefined ? '' : endErrorOf(answer);
      return message === '' ? undefined : frame('error', `Error grabbing logs: ${message}\n`);
    },
    close: () => {
      if (!ended) swarm.closeLogs(host, stream);
      ended = true;
    },
  };
}

/** The error that explains missing lines; empty if there is none. */
function endErrorOf(answer: NonNullable<ReturnType<Engine['swarm']['answerTo']>>): string {
  if ('error' in answer) return managerFailure(answer.error).message;
  if (!('logs' in answer) || answer.logs.warning === '') return '';
  return managerFailure({ code: 'Unknown', message: answer.logs.warning }).message;
}

/** @param attributes printed before the line, if given */
function frameOf(
  engine: Engine,
  line: LogLine,
  options: Options,
  attributes: string | undefined,
): Uint8Array {
  const time = options.timestamps ? `${formatInstantPadded(instantOf(engine, line.at))} ` : '';
  const details = attributes === undefined ? '' : `${attributes} `;
  const text = `${time}${details}${writtenText(line)}`;
  return options.tty ? new TextEncoder().encode(terminalText(text)) : frame(line.stream, text);
}

/** The details of a task's lines: the log driver's attributes and the node, service and task IDs. */
function taskDetailsOf({ taskId, serviceId, nodeId, details }: TaskLog): Labels {
  return [
    ...details,
    ['com.docker.swarm.node.id', nodeId],
    ['com.docker.swarm.service.id', serviceId],
    ['com.docker.swarm.task.id', taskId],
  ];
}

/** Formats attributes sorted by key. The last duplicate wins. */
function attributesOf(attributes: Labels): string {
  return [...new Map(attributes)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${escapeQuery(key)}=${escapeQuery(value)}`)
    .join(',');
}
