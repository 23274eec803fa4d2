// Test harness that sends client requests to the engines of a simulated swarm.

import { Fibers } from '../../../src/lab/base/fibers.ts';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { createEngine } from '../../../src/simulation/engine/engine.ts';
import type { Fiber } from '../../../src/simulation/engine/fiber.ts';
import type { Endpoint, Response, Stream } from '../../../src/simulation/engine/http.ts';
import { calendarFrom } from '../../../src/simulation/engine/view.ts';
import { ordinaryCluster } from '../cluster/shape.ts';

/** 2026-01-05T10:00:00Z, microseconds. */
export const epoch = 1_767_607_200_000_000;

/** Lets the world run until a fiber ends. */
export function drive<R>(swarm: Swarm, fiber: Fiber<R>): R {
  for (;;) {
    const step = fiber.next();
    if (step.done) return step.value;
    const { until, deadline } = step.value;
    const { world } = swarm;
    while (!until() && world.now < deadline) {
      const limit = Math.min(deadline, world.nextAt ?? deadline);
      if (!Number.isFinite(limit)) throw new Error('a fiber is waiting, but no event or deadline is left');
      if (!world.step(limit)) world.runUntil(limit);
    }
  }
}

export interface TestResponse {
  readonly status: number;
  readonly headers: Response['headers'];
  /** The body; for a stream, everything up to its end. */
  readonly text: string;
  readonly bytes: Uint8Array;
}

/** The status and message of an error response. */
export function statusAndMessage({
  status,
  text,
}: Pick<TestResponse, 'status' | 'text'>): readonly [number, string] {
  const { message }: { message: string } = JSON.parse(text);
  return [status, message];
}

/** A swarm with an engine on every machine. */
export class EngineHarness {
  readonly swarm: Swarm;
  readonly #engines = new Map<string, Endpoint>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
    for (const { name } of swarm.machines) {
      this.#engines.set(name, createEngine(swarm, name, { calendar: calendarFrom(epoch), pidOffset: 0 }));
    }
  }

  /** Machines that have not joined a swarm. */
  static bare(managers: number, workers: number, seed = 'engine'): EngineHarness {
    return new EngineHarness(Swarm.create(seed, ordinaryCluster(managers, workers)));
  }

  static assembled(managers: number, workers: number, seed = 'engine'): EngineHarness {
    const bench = EngineHarness.bare(managers, workers, seed);
    assembleSwarm(bench.swarm);
    return bench;
  }

  engine(host: string): Endpoint {
    const engine = this.#engines.get(host);
    if (engine === undefined) throw new Error(`there is no engine on ${host}`);
    return engine;
  }

  /** Starts a request without waiting for the response. */
  start(
    host: string,
    method: string,
    target: string,
    body?: unknown,
    headers: readonly [string, string][] = [],
  ): Fiber<Response> {
    const text = body === undefined ? '' : typeof body === 'string' ? body : JSON.stringify(body);
    const type: [string, string][] = body === undefined ? [] : [['content-type', 'application/json']];
    return this.engine(host).request({ method, target, headers: new Map([...type, ...headers]), body: text });
  }

  send(
    host: string,
    method: string,
    target: string,
    body?: unknown,
    headers: readonly [string, string][] = [],
  ): TestResponse {
    const response = drive(this.swarm, this.start(host, method, target, body, headers));
    if (typeof response.body === 'string') {
      return { ...response, text: response.body, bytes: new TextEncoder().encode(response.body) };
    }
    const parts: number[] = [];
    for (;;) {
      const part = drive(this.swarm, response.body.next());
      if (part === undefined) break;
      parts.push(...part);
    }
    const bytes = new Uint8Array(parts);
    return {
      status: response.status,
      headers: response.headers,
      text: new TextDecoder().decode(bytes),
      bytes,
    };
  }

  /** Reads a stream as text for `duration` microseconds. */
  readFor(stream: Stream, duration: number, encoding: BufferEncoding = 'utf8'): string {
    const fibers = new Fibers(this.swarm);
    const end = this.swarm.world.now + duration;
    let text = '';
    const read = (): void => {
      fibers.start(stream.next(), (ended) => {
        if ('error' in ended || ended.result === undefined) return;
        text += Buffer.from(ended.result).toString(encoding);
        read();
      });
    };
    read();
    while (fibers.step(end)) {}
    return text;
  }

  /** Sends GET requests concurrently. */
  sendAll(host: string, targets: readonly string[]): readonly Response[] {
    const fibers = new Fibers(this.swarm);
    const answers = targets.map((target) => fibers.start(this.start(host, 'GET', target)));
    while (answers.some(({ end }) => end === undefined)) fibers.step(this.swarm.world.now + 1_000_000);
    return answers.map(({ end }) => {
      if (end === undefined || 'error' in end) throw new Error('a request has failed');
      return end.result;
    });
  }

  /** Sends a GET request and parses the JSON body. Throws unless the status is 200. */
  get<T>(host: string, target: string): T {
    const { status, text } = this.send(host, 'GET', target);
    if (status !== 200) throw new Error(`GET ${target}: ${status} ${text}`);
    return JSON.parse(text);
  }
}
