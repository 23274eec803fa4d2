// Formats the lines of `docker service logs`: a prefix that names the task and node, then the message.

import type { Task } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { quote } from '../../model/encoding/quote.ts';
import { type ApiClient, fetchJson } from '../client.ts';
import { CommandFailure } from '../failure.ts';
import { compareText, shortId } from '../output/format.ts';
import { createNameResolver } from '../output/tasks.ts';

export interface LineOptions {
  readonly timestamps: boolean;
  readonly details: boolean;
  readonly resolve: boolean;
  readonly taskIds: boolean;
  readonly noTrunc: boolean;
  /** The number of digits in the highest slot. Shorter prefixes are padded. */
  readonly slotDigits: number;
}

/** The detail keys under which the engine reports the origin of each line. */
const origin = {
  node: 'com.docker.swarm.node.id',
  service: 'com.docker.swarm.service.id',
  task: 'com.docker.swarm.task.id',
} as const;

/**
 * Creates a formatter for frames of the form `[<timestamp> ]<details> <message>`. The formatter throws
 * CommandFailure if the origin is missing.
 */
export function createLineFormatter(
  client: ApiClient,
  options: LineOptions,
): (text: string) => Fiber<string> {
  const names = createNameResolver(client, options.resolve);
  const prefixes = new Map<string, string>();

  function* prefixOf(node: string, service: string, task: string): Fiber<string> {
    const key = [node, service, task].join(' ');
    const known = prefixes.get(key);
    if (known !== undefined) return known;
    const nodeName = yield* names.node(node);
    const serviceName = yield* names.service(service);
    const { ID, Slot = 0 } = yield* fetchJson<Task>(client, `/tasks/${task}`);
    const id = options.taskIds ? `.${options.noTrunc ? ID : shortId(ID)}` : '';
    const padding = ' '.repeat(Math.max(0, options.slotDigits - String(Slot).length));
    const prefix = `${serviceName}.${Slot}${id}@${nodeName}${padding}`;
    prefixes.set(key, prefix);
    return prefix;
  }

  return function* (text) {
    const [, timestamp, context, message] =
      (options.timestamps ? /^([^ ]*) ([^ ]*) (.*)$/s : /^()([^ ]*) (.*)$/s).exec(text) ?? [];
    if (context === undefined || message === undefined) {
      throw new CommandFailure(`invalid context in log message: ${text}`);
    }
    const details = readDetails(context);
    const node = takeOrigin(details, 'node');
    const service = takeOrigin(details, 'service');
    const task = takeOrigin(details, 'task');
    const prefix = yield* prefixOf(node, service, task);
    const detailsText = options.details ? `${formatDetails(details, '=', ',')} ` : '';
    return `${options.timestamps ? `${timestamp} ` : ''}${prefix}    | ${detailsText}${message}`;
  };
}

function takeOrigin(details: Map<string, string>, what: keyof typeof origin): string {
  const id = details.get(origin[what]);
  if (id === undefined) {
    throw new CommandFailure(`missing ${what} id in details: map[${formatDetails(details, ':', ' ')}]`);
  }
  details.delete(origin[what]);
  return id;
}

/** Parses comma-separated, URL-escaped `k=v` pairs. */
function readDetails(text: string): Map<string, string> {
  return new Map(
    text.split(',').map((pair) => {
      const at = pair.indexOf('=');
      if (at < 0) throw new CommandFailure('invalid details format');
      return [decodeDetail(pair.slice(0, at)), decodeDetail(pair.slice(at + 1))];
    }),
  );
}

function decodeDetail(text: string): string {
  const [badEscape] = /%(?![0-9a-fA-F]{2}).{0,2}/s.exec(text) ?? [];
  if (badEscape !== undefined) throw new CommandFailure(`invalid URL escape ${quote(badEscape)}`);
  return decodeURIComponent(text.replaceAll('+', ' '));
}

function formatDetails(details: ReadonlyMap<string, string>, assignment: string, separator: string): string {
  return [...details]
    .sort(([a], [b]) => compareText(a, b))
    .map(([key, value]) => `${key}${assignment}${value}`)
    .join(separator);
}
