// Ties faults to the Engine API requests of the client program under test. It counts the requests, lets the fault
// injector act at a *place* (just before or after a given request), and injects the faults that hit a request itself.

import { attemptFiber, type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import {
  ConnectionLost,
  type Endpoint,
  type Request,
  type Response,
} from '../../../simulation/engine/http.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import type { Session } from '../session.ts';
import {
  isVersioned,
  plainPath,
  type RequestFault,
  type RequestName,
  type RequestPlace,
  routeOf,
} from './request-place.ts';

export interface SeenRequest extends Pick<Request, 'method' | 'target'> {
  /** Microseconds of virtual time. */
  readonly at: number;
  readonly machine: string;
  readonly leader: string | undefined;
  readonly number: number;
  readonly route: string;
  /** The request's number among the requests with the same route, such as `GET /tasks`. */
  readonly numberInRoute: number;
}

export interface RequestHooks {
  /** Resumes the fibers that wait for a request, at once. */
  readonly wake: () => void;
  /** Called when a fault hits a request, with a script comment about it and the number of requests before the fault. */
  readonly onFault: (comment: string, requests: number) => void;
}

export class ClientRequests {
  /** The requests that have reached an engine since faults began. */
  readonly seen: SeenRequest[] = [];
  /** The faults that have hit a request. */
  readonly injected: RequestFault[] = [];
  /** The place that the injector has waited for. Set only while the injector acts there. */
  place: RequestPlace | undefined;
  /** Kills the client. Undefined unless the client is a running program. */
  killProgram: (() => void) | undefined;
  readonly #session: Session;
  readonly #hooks: RequestHooks;
  readonly #countsByRoute = new Map<string, number>();
  #planned: readonly RequestFault[] = [];
  #moment: { readonly when: RequestPlace['when']; readonly request: SeenRequest } | undefined;
  #waiting = 0;
  #haveEnded = false;

  constructor(session: Session, hooks: RequestHooks) {
    this.#session = session;
    this.#hooks = hooks;
  }

  /** Whether the injector waits for a request that has not come yet. */
  get areAwaited(): boolean {
    return this.#waiting > 0;
  }

  /** Passes a request of the client to its engine. */
  *serve(machine: string, engine: Endpoint, request: Request): Fiber<Response> {
    const { swarm, faults } = this.#session;
    if (faults.beganAt === undefined) return yield* engine.request(request);
    const { method, target } = request;
    const route = routeOf(method, target);
    const numberInRoute = (this.#countsByRoute.get(route) ?? 0) + 1;
    this.#countsByRoute.set(route, numberInRoute);
    const number = this.seen.length + 1;
    const seen = { at: swarm.world.now, machine, leader: swarm.leader(), method, target };
    const own = { ...seen, number, route, numberInRoute };
    this.#reach('before', own);
    this.seen.push(own);
    const conflict = isVersioned(route) ? this.#plannedFor('conflict', own) : undefined;
    if (conflict !== undefined && (yield* rewrite(engine, target)))
      this.#record(conflict, own, `another writer updates the object of request ${number} first`);
    const response = yield* attemptFiber(ConnectionLost, engine.request(request));
    const loss = response && this.#plannedFor('lost-response', own);
    if (loss !== undefined) this.#record(loss, own, `the response to request ${number} is lost`);
    const kill = this.killProgram && this.#plannedFor('killed-program', own);
    if (kill !== undefined) {
      this.#record(kill, own, `the program is killed before it has the response to request ${number}`);
      this.killProgram?.();
    }
    this.#reach('after', own);
    if (response !== undefined && (loss ?? kill) === undefined) return response;
    if (typeof response?.body === 'object') response.body.close();
    // Killing takes a moment, in which the program must not react to a closed connection.
    if (kill !== undefined) yield* sleepUntil(Number.POSITIVE_INFINITY, () => this.killProgram === undefined);
    throw new ConnectionLost();
  }

  /** Waits until the client reaches a place. @returns false if the client has ended before that */
  *waitFor(place: RequestPlace): Fiber<boolean> {
    const isReached = (): boolean =>
      this.#moment?.when === place.when && isNamed(this.#moment.request, place);
    yield* this.#wait(isReached);
    if (isReached()) this.place = place;
    return isReached();
  }

  plan(faults: readonly RequestFault[]): void {
    this.#planned = faults;
  }

  /** Waits until all planned faults have hit, or the client has ended. @returns the faults that have hit nothing */
  *missed(): Fiber<readonly RequestFault[]> {
    const left = () => this.#planned.filter((fault) => !this.injected.includes(fault));
    yield* this.#wait(() => this.injected.length === this.#planned.length);
    return left();
  }

  /** Call it when no more requests will come. */
  end(): void {
    this.#haveEnded = true;
    if (this.areAwaited) this.#hooks.wake();
  }

  *#wait(until: () => boolean): Fiber<void> {
    this.#waiting += 1;
    yield* sleepUntil(Number.POSITIVE_INFINITY, () => this.#haveEnded || until());
    this.#waiting -= 1;
  }

  #reach(when: RequestPlace['when'], request: SeenRequest): void {
    if (!this.areAwaited) return;
    this.#moment = { when, request };
    this.#hooks.wake();
    [this.#moment, this.place] = [undefined, undefined];
  }

  #plannedFor(kind: RequestFault['kind'], request: SeenRequest): RequestFault | undefined {
    return this.#planned.find((fault) => fault.kind === kind && isNamed(request, fault.request));
  }

  /**
   * Records a fault, and counts it as a test of the properties of the service that the request changes. If the request
   * changes no service, the fault counts for the properties that depend on its machine.
   */
  #record(fault: RequestFault, { machine, method, target, number }: SeenRequest, text: string): void {
    const { swarm, properties } = this.#session;
    const [, key] = /^\/services\/([^/]+)/.exec(method === 'GET' ? '' : plainPath(target)) ?? [];
    const service = key && (swarm.state()?.get('service', key)?.spec.name ?? key);
    const hosts = service === undefined ? [machine] : swarm.world.hostNames();
    properties.exposures.beforeFault()({ hosts, service, reach: [machine], endsStartup: false });
    this.injected.push(fault);
    this.#hooks.onFault(`# ${text}`, fault.kind === 'conflict' ? number - 1 : number);
  }
}

function isNamed(request: SeenRequest, { number, route }: RequestName): boolean {
  if (route === undefined) return request.number === number;
  return request.route === route && request.numberInRoute === number;
}

/**
 * Acts as a competing writer: reads the object of an update request and writes it back, which gives it a new version.
 * @returns whether the write has succeeded
 */
function* rewrite(engine: Endpoint, update: string): Fiber<boolean> {
  const path = plainPath(update);
  const headers = new Map([['content-type', 'application/json']]);
  const send = (method: string, target: string, body = '') =>
    attemptFiber(ConnectionLost, engine.request({ method, target, headers, body }));
  const read = yield* send('GET', path.replace(/\/update$/, ''));
  const object: unknown = read?.status === 200 && typeof read.body === 'string' && JSON.parse(read.body);
  if (!isRecord(object) || !isRecord(object.Version)) return false;
  const written = yield* send('POST', `${path}?version=${object.Version.Index}`, JSON.stringify(object.Spec));
  return written?.status === 200;
}
