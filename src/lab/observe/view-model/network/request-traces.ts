// Records the paths of the requests that users send: with `curl` or `lab load`, or by a command in a
// container. Those of health checks and properties are left out, because they would hide the others.

import { probeSession } from '../../../../simulation/agent/commands/state.ts';
import type { PathNote } from '../../../../simulation/agent/network/path-note.ts';
import { requestKey } from '../../../../simulation/agent/network/serve.ts';
import type { SwarmTypes, SwarmWorld } from '../../../../simulation/cluster/types.ts';
import { minute, second } from '../../../../simulation/model/duration.ts';
import type { SimEvent } from '../../../../simulation/sim/event.ts';
import type { Watcher } from '../../../../simulation/sim/world.ts';
import { maxDetailedMachines } from '../view-model.ts';
import { Exchange, type Opening, type PathMessage } from './exchange.ts';
import type { SentMessage } from './failures.ts';
import type { RequestTrace, TraceOutcome } from './network-view.ts';
import { daemonOf, hostStop, stopOn } from './stops.ts';

/** How many requests are kept for the past, and how many of them one moment shows. */
const maxKept = 500;
const maxShown = 8;
/** How many requests of one source are followed at once. */
const maxOpen = 16;
/** For this long, a source's further requests on the same path are only counted. */
const repeatTime = 10 * second;
/** A request that is open for longer has lost its client. */
const maxWait = 5 * minute;

type Note = SwarmTypes['note'];
type ConnectionNote = Extract<Note, { readonly kind: 'container.connection' }>;
type Noted = { readonly host: string; readonly note: Note };
type Sent = SentMessage & { readonly body: PathMessage };

interface OpenTrace {
  readonly root: Exchange;
  /** The requests that were made for it. */
  readonly calls: string[];
  readonly source: string;
  readonly at: number;
  /** Whether it is shown before it ends. Those of a stream would flicker. */
  readonly isFirst: boolean;
}

interface KeptTrace {
  readonly trace: RequestTrace;
  /** Equal for requests with the same steps. */
  readonly path: string;
  /** The later requests that it stands for. */
  readonly repeats: Pick<RequestTrace, 'id' | 'at'>[];
}

const recorders = new WeakMap<SwarmWorld, RequestTraces>();

export class RequestTraces implements Watcher<SwarmTypes> {
  /** Receives each request that was followed, when it has ended. */
  onEnd: ((trace: RequestTrace) => void) | undefined;
  readonly #world: SwarmWorld;
  /** What the present event has done. A command reports its connection only after it has sent the request. */
  #seen: (Noted | Sent)[] = [];
  /** The source of each request that a stream has announced in the present event. */
  readonly #announced = new Map<string, string>();
  readonly #exchanges = new Map<string, { readonly exchange: Exchange; readonly trace: OpenTrace }>();
  readonly #open = new Set<OpenTrace>();
  readonly #kept: KeptTrace[] = [];
  /** The sources of which some requests were not followed. */
  readonly #sampled = new Set<string>();
  /** The number of nodes; undefined if it must be counted again. */
  #nodes: number | undefined;

  /** The recorder of a world. It records from the first call on. */
  static of({ world }: { readonly world: SwarmWorld }): RequestTraces {
    const recorder = recorders.get(world) ?? new RequestTraces(world);
    recorders.set(world, recorder);
    return recorder;
  }

  private constructor(world: SwarmWorld) {
    this.#world = world;
    world.watch(this);
  }

  /** The last requests that were sent in a period, oldest first, each as far as it has come by now. */
  between(from: number, to: number): readonly RequestTrace[] {
    const open = [...this.#open].filter(({ isFirst }) => isFirst).map((each) => traceOf(each, undefined));
    return [...this.#kept, ...open.map((trace) => ({ trace, repeats: [] }))]
      .filter(({ trace: { at } }) => from <= at && at <= to)
      .sort((a, b) => a.trace.at - b.trace.at)
      .slice(-maxShown)
      .map(({ trace, repeats }) => {
        const times = [trace, ...repeats].map(({ at }) => at).filter((at) => at <= to);
        const lastAt = times.reduce((a, b) => Math.max(a, b));
        return { ...trace, lastAt, ...(!this.#sampled.has(trace.source) && { count: times.length }) };
      });
  }

  /** A request that has ended, or an earlier one with the same steps. Undefined if it was not followed. */
  find(id: string): RequestTrace | undefined {
    return this.#kept.findLast(({ trace, repeats }) => [trace, ...repeats].some((each) => each.id === id))
      ?.trace;
  }

  event({ at, kind, to, body }: SimEvent<SwarmTypes>): void {
    if (this.#open.size === 0) return;
    for (const trace of this.#open) if (at - trace.at > maxWait) this.#close(trace, undefined);
    for (const { exchange } of this.#exchanges.values()) exchange.advance(at);
    if (kind === 'message' && isPathMessage(body)) this.#exchangeOf(keyOf(body, to))?.arrive(body);
  }

  note(host: string, note: Note): void {
    if (note.kind.startsWith('request.') || note.kind === 'container.connection') this.#see({ host, note });
  }

  sent(from: string, to: string, body: SwarmTypes['body'], due: number | undefined): void {
    if (isPathMessage(body)) this.#see({ from, to, body, due });
  }

  handled({ body }: SimEvent<SwarmTypes>): void {
    if (body.kind === 'add') this.#nodes = undefined;
    if (this.#seen.length === 0) return;
    const seen = this.#seen;
    this.#seen = [];
    const notes = seen.filter((each) => 'note' in each);
    for (const { host, note } of notes)
      if (note.kind === 'container.connection') this.#beginCommand(host, note, notes);
    const served = body.kind === 'agent.network' && body.what === 'asks' ? body.key : undefined;
    for (const each of seen) {
      if ('note' in each) this.#takeNote(each, served);
      else this.#takeMessage(each);
    }
    this.#announced.clear();
  }

  #see(seen: Noted | Sent): void {
    const world = this.#world;
    this.#nodes ??= world.hostNames().filter((host) => world.configOf(host).role === 'node').length;
    if (this.#nodes <= maxDetailedMachines) this.#seen.push(seen);
  }

  #exchangeOf(key: string | undefined): Exchange | undefined {
    return this.#exchanges.get(key ?? '')?.exchange;
  }

  #beginCommand(host: string, note: ConnectionNote, notes: readonly Noted[]): void {
    const { container, session, id, name, port, address, outcome } = note;
    if (session === probeSession || (id !== undefined && outcome !== undefined)) return;
    const [networkId] = notes.flatMap(({ note: other }) =>
      other.kind === 'request.path' && other.step === 'sent' && other.id === id ? [other.networkId] : [],
    );
    const world = this.#world;
    const client = stopOn(world, host, container, networkId);
    if (client === undefined) return;
    // A request that was never sent has no number.
    const key = `${host}/${id ?? `${world.handled}/${name}`}`;
    const opening = { key, client, name, port, address: address || undefined, networkId };
    const trace = this.#begin(`${container}/${session}`, opening);
    if (trace !== undefined && outcome !== undefined) this.#close(trace, outcomeOf(outcome));
  }

  /** @param served the request whose server is making its first call in this event */
  #takeNote({ host, note }: Noted, served: string | undefined): void {
    switch (note.kind) {
      case 'request.sent':
        // The streams of properties have negative IDs.
        if (note.stream >= 0) this.#announced.set(`${host}/${note.id}`, `${host}/${note.stream}`);
        return;
      case 'request.hop':
        this.#exchangeOf(served)?.takeHop(host, note.hop);
        return;
      case 'request.path':
        if (note.step === 'sent') this.#beginInContainer(host, note);
        this.#exchangeOf(requestKey(note))?.takeNote(host, note);
        return;
      case 'request.ended':
        this.#end(`${host}/${note.id}`, outcomeOf(note.ending));
        return;
      case 'container.connection':
        if (note.outcome !== undefined) this.#end(`${host}/${note.id}`, outcomeOf(note.outcome));
    }
  }

  #takeMessage(message: Sent): void {
    const { from, to, body } = message;
    const key = keyOf(body, to);
    if (body.kind === 'request' && !this.#exchanges.has(key)) {
      const world = this.#world;
      const { address } = hostStop(world, to);
      const opening = {
        key,
        client: hostStop(world, from),
        name: body.http?.site?.host ?? to,
        port: body.port,
        address,
        networkId: undefined,
      };
      const state = world.stateOf(from);
      const passed = state?.role === 'load-balancer' ? state.pending.get(body.id)?.passed : undefined;
      if (passed === undefined) this.#begin(this.#announced.get(key), opening);
      else this.#beginCall(requestKey(passed.request), { ...opening, name: to, role: 'proxy' });
    }
    this.#exchangeOf(key)?.takeMessage(message);
  }

  #beginInContainer(host: string, note: Extract<PathNote, { readonly step: 'sent' }>): void {
    const { container, served, to: name, port, address, networkId } = note;
    const key = requestKey(note);
    const isFollowed = served === undefined ? this.#announced.has(key) : this.#exchanges.has(served);
    if (!isFollowed || this.#exchanges.has(key)) return;
    const world = this.#world;
    const client = stopOn(world, host, container, networkId);
    if (client === undefined) return;
    const opening = { key, client, name, port, address, networkId };
    if (served === undefined) this.#begin(this.#announced.get(key), opening);
    else {
      const isProxy = daemonOf(world, host)?.containers.get(container)?.behaviour.proxy !== undefined;
      this.#beginCall(served, { ...opening, role: isProxy ? 'proxy' : 'service' });
    }
  }

  /** @param source undefined if the request is not followed */
  #begin(source: string | undefined, opening: Omit<Opening, 'role'>): OpenTrace | undefined {
    if (source === undefined) return undefined;
    const open = [...this.#open].filter((each) => each.source === source).length;
    if (open >= maxOpen) {
      this.#sampled.add(source);
      return undefined;
    }
    const world = this.#world;
    const root = new Exchange(world, { ...opening, role: 'client' });
    const isFirst = open === 0 && !this.#kept.some((each) => each.trace.source === source);
    const trace = { root, calls: [], source, at: world.now, isFirst };
    this.#open.add(trace);
    this.#exchanges.set(opening.key, { exchange: root, trace });
    return trace;
  }

  #beginCall(served: string, opening: Opening): void {
    const parent = this.#exchanges.get(served);
    if (parent === undefined) return;
    const exchange = new Exchange(this.#world, opening);
    if (!parent.exchange.adopt(opening.client.host, exchange)) return;
    parent.trace.calls.push(opening.key);
    this.#exchanges.set(opening.key, { exchange, trace: parent.trace });
  }

  #end(key: string, outcome: TraceOutcome): void {
    const trace = this.#exchanges.get(key)?.trace;
    if (trace !== undefined) this.#close(trace, outcome);
  }

  #close(open: OpenTrace, outcome: TraceOutcome | undefined): void {
    const { root, calls, source, at } = open;
    this.#open.delete(open);
    for (const key of [root.opening.key, ...calls]) this.#exchanges.delete(key);
    const trace = traceOf(open, outcome);
    this.onEnd?.(trace);
    const path = JSON.stringify(trace.steps);
    const same = this.#kept.findLast((each) => each.trace.source === source && each.path === path);
    if (same !== undefined && at - same.trace.at < repeatTime) same.repeats.push({ id: trace.id, at });
    else this.#kept.push({ trace, path, repeats: [] });
    if (this.#kept.length > maxKept) this.#kept.shift();
  }
}

function traceOf({ root, at, source }: OpenTrace, outcome: TraceOutcome | undefined): RequestTrace {
  const { key, client, name, port } = root.opening;
  const timeout = outcome === 'timeout' ? [{ from: client, to: client, kind: outcome }] : [];
  return {
    id: key,
    at,
    lastAt: at,
    source,
    client: client.kind === 'container' ? client.name : client.host,
    target: `${name}:${port}`,
    steps: [...root.steps, ...timeout],
    ...(outcome !== undefined && { outcome }),
  };
}

export function outcomeOf(
  ending:
    | Extract<Note, { readonly kind: 'request.ended' }>['ending']
    | NonNullable<ConnectionNote['outcome']>,
): TraceOutcome {
  if (ending.kind === 'response') return ending.status;
  if (ending.kind === 'silent') return 'timeout';
  return ending.kind === 'unknown' ? 'unresolved' : ending.kind;
}

export function isPathMessage(body: SimEvent<SwarmTypes>['body']): body is PathMessage {
  const { kind } = body;
  return (
    kind === 'request' ||
    kind === 'overlay.request' ||
    kind === 'overlay.answered' ||
    kind === 'request.answered'
  );
}

/** The last host that a response passes is the client's. */
export function keyOf({ id, route }: PathMessage, to: string): string {
  return `${route[0] ?? to}/${id}`;
}
