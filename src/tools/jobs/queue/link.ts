// The connection to the Redis that holds the shards of campaigns. BullMQ is loaded only here, when the user
// asks for a queue.

import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { release } from '../../../lab/base/release.ts';
import { Heartbeat, type OutageLimits } from './heartbeat.ts';

/**
 * Between two attempts to reconnect, and the longest wait for Redis to acknowledge a disconnect,
 * milliseconds.
 */
const retryDelay = 500;

/**
 * Each release has a queue of its own, because another release generates other swarms and simulates them
 * differently.
 */
export const queueName = release;

const prefix = 'swarmlab';

export interface Link {
  readonly bullmq: typeof import('bullmq');
  readonly redis: Redis;
  /** The options for each BullMQ object. */
  readonly settings: { readonly connection: Redis; readonly prefix: string };
  /** The address, without the password. */
  readonly place: string;
  /** Resolves with a message when an outage has lasted too long. */
  readonly gone: Promise<string>;
  /** Resolves when Redis stops responding, or at once during an outage. */
  readonly outage: () => Promise<void>;
  /** Closes every connection, including those of BullMQ, without waiting for Redis. */
  readonly close: () => void;
}

export interface LinkOptions extends Partial<OutageLimits> {
  /** Cuts short the wait for the first reply. */
  readonly stop?: AbortSignal;
}

/**
 * @param onMessage called when Redis stops responding, and when it is back
 * @throws ScenarioFailure if Redis does not respond, or BullMQ is not installed
 */
export async function openLink(
  address: string,
  onMessage: (text: string) => void,
  { silence = 5_000, patience = 30_000, stop }: LinkOptions = {},
): Promise<Link> {
  const place = printableAddress(address);
  const { bullmq, Client } = await load();
  // The first connection is not retried.
  let reconnects = false;
  let reason: string | undefined;
  const redis = new Client(address, {
    lazyConnect: true,
    maxRetriesPerRequest: null,
    disconnectTimeout: retryDelay,
    retryStrategy: () => (reconnects ? Math.min(retryDelay, patience / 10) : null),
  });
  redis.on('error', (error: Error & { readonly code?: string }) => {
    reason = error.code ?? error.message;
  });
  const disconnect = trackDuplicates(redis);
  try {
    const connected = redis.connect().then(() => redis.ping());
    const timeout = setTimeout(2 * silence, undefined, { ref: false });
    const cancelled = aborted(stop).then(() => setTimeout(retryDelay, undefined, { ref: false }));
    if ((await Promise.race([connected, timeout, cancelled])) === undefined) throw new Error('no reply');
  } catch (error) {
    disconnect();
    throw new ScenarioFailure(
      connectionError(place, reason ?? (error instanceof Error ? error.message : '')),
    );
  }
  reconnects = true;
  const heartbeat = new Heartbeat(redis, { silence, patience });
  heartbeat.on('down', () =>
    onMessage(`${place} does not answer: it has ${patience / 1_000} seconds to come back`),
  );
  heartbeat.on('up', () => {
    reason = undefined;
    onMessage(`${place} is back`);
  });
  return {
    bullmq,
    redis,
    settings: { connection: redis, prefix },
    place,
    gone: once(heartbeat, 'gone').then(
      () => `${place} has not come back (${reason ?? 'no reply'}): start it again`,
    ),
    outage: async () => {
      if (!heartbeat.isDown) await once(heartbeat, 'down');
    },
    close: () => {
      reconnects = false;
      heartbeat.stop();
      disconnect();
    },
  };
}

/** Resolves when the signal is aborted, and never without one. */
export async function aborted(signal: AbortSignal = new AbortController().signal): Promise<undefined> {
  if (signal.aborted) return;
  if (!abortions.has(signal)) abortions.set(signal, once(signal, 'abort'));
  await abortions.get(signal);
}

/** One listener for each signal, because a search opens the queue again for each of its phases. */
const abortions = new WeakMap<AbortSignal, Promise<unknown>>();

/**
 * BullMQ duplicates the connection for its blocking commands, and closes the copies with QUIT, which a frozen
 * Redis never answers.
 * @returns a function that closes the connection and its copies for good
 */
function trackDuplicates(redis: Redis): () => void {
  const connections = [redis];
  const duplicate = redis.duplicate.bind(redis);
  redis.duplicate = (options) => {
    const copy = duplicate(options);
    connections.push(copy);
    return copy;
  };
  return () => {
    for (const connection of connections) {
      connection.disconnect();
      // BullMQ reconnects when a pause ends, and the open socket would keep the process alive.
      connection.connect = () => Promise.reject(new Error('Connection is closed.'));
    }
  };
}

/**
 * The releases of the workers in this database of Redis; undefined if the server does not list its clients.
 */
export async function releasesAt({ redis }: Link): Promise<ReadonlySet<string> | undefined> {
  const clients = await redis.client('LIST').catch(() => undefined);
  if (typeof clients !== 'string') return undefined;
  // The list has the clients of all databases. BullMQ names the connection of a worker after its queue.
  const worker = new RegExp(` name=${prefix}:([A-Za-z0-9+/=]+) .*\\bdb=${redis.options.db ?? 0} `, 'g');
  return new Set(
    Array.from(clients.matchAll(worker), ([, name = '']) => Buffer.from(name, 'base64').toString()),
  );
}

async function load() {
  try {
    // ioredis has no export named `Redis` before 5.2.5.
    return { bullmq: await import('bullmq'), Client: (await import('ioredis')).default.default };
  } catch {
    throw new ScenarioFailure('--queue needs BullMQ, which is not installed: npm install bullmq ioredis');
  }
}

/**
 * The part of an address that may be printed.
 * @throws ScenarioFailure
 */
function printableAddress(address: string): string {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (url === undefined || !/^rediss?:$/.test(url.protocol) || url.hostname === '') {
    throw new UsageError('--queue must be the address of a Redis, such as redis://localhost:6379');
  }
  return `${url.protocol}//${url.host}${url.pathname}`;
}

function connectionError(place: string, reason: string): string {
  return /NOAUTH|WRONGPASS|NOPERM/.test(reason)
    ? `${place} rejected the credentials: give the password in the address, as in redis://:PASSWORD@localhost:6379`
    : `${place} does not answer (${reason}): start Redis there, or give another address`;
}
