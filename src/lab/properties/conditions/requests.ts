// The probes of `SERVICE responds` and `SERVICE.success`, which judge the requests of a client.

import { clientName } from '../../../simulation/cluster/shape.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { formatDuration, millisecond, second } from '../../../simulation/model/duration.ts';
import type { Hop } from '../../../simulation/model/networking/traffic.ts';
import { type Batch, type RequestFailure, recordedRequest } from '../../observe/client.ts';
import { brokenService, hopText } from '../../observe/hops.ts';
import type { RecordedRequest } from '../../observe/outages/recorder.ts';
import { quietPeriod } from '../../observe/quiescence.ts';
import { type Entrance, entranceOf, type RequestPath } from '../../observe/request-routes.ts';
import { ContainerTracker } from '../../observe/running.ts';
import {
  createServiceClientState,
  fastInterval,
  gossipTime,
  type Pace,
  ServiceClient,
  type ServiceClientState,
  type Spread,
} from '../../observe/service-client.ts';
import { errorText } from '../../observe/traffic.ts';
import { isCertain, isPossible } from './comparison.ts';
import { allRequests, type ConditionOf, errorBudgetOf } from './condition.ts';
import { inputsOf, type Probe, type ProbeUse } from './probe.ts';
import { hasRun } from './running.ts';

const idealBalancer =
  'an ideal load balancer, which leaves out a lost machine at once (`lab balancer` adds a real one)';

/** What both probes remember of their requests. */
interface RequestsState {
  readonly client: ServiceClientState;
  /** The virtual time from which requests count, because a service must start first. Unset until one succeeds. */
  countsFrom: number | undefined;
  last?: Batch;
  /** The error message of the last failed request. */
  error: string;
  hop?: Hop | undefined;
  wasIdeal: boolean;
  /** Set if the route of the requests is unknown: explains why they prove nothing. */
  unknown?: string | undefined;
}

function whyUnknown(path: RequestPath, entrance: Entrance | undefined): string | undefined {
  if (path.presumesRoute || entrance?.unknown === undefined) return undefined;
  return `the route is unknown behind ${entrance.entry}: ${entrance.unknown}; to test the known part, end the condition with "if routed"`;
}

function createState(path: RequestPath, swarm: Swarm, hasStarted: boolean): RequestsState {
  return {
    client: createServiceClientState(),
    countsFrom: hasStarted ? swarm.world.now : undefined,
    error: 'none has ended yet',
    wasIdeal: false,
    unknown: whyUnknown(path, entranceOf(path, swarm)),
  };
}

function remember(state: RequestsState, path: RequestPath, batch: Batch, spread: Spread): void {
  state.last = batch;
  state.unknown = whyUnknown(path, state.client.entrance);
  if (batch.failure === undefined) state.countsFrom ??= batch.sentAt + gossipTime;
  if (batch.failure !== undefined)
    [state.error, state.hop] = [failureText(batch.failure, spread), batch.failure.hop];
  // A load balancer may be added after the property.
  if (spread.problem === undefined) state.wasIdeal = spread.isIdeal === true;
}

function commonProbe(state: RequestsState, path: RequestPath, swarm: Swarm): Partial<Probe> {
  const brokenAt = () => brokenService(state.hop, entranceOf(path, swarm), swarm);
  return {
    assumes: () => (state.wasIdeal ? idealBalancer : undefined),
    brokenAt,
    hop: () => state.hop,
    untested: () => state.unknown,
    impossible: () => state.unknown,
    subject: () => (state.hop === undefined ? brokenAt() : 'request'),
  };
}

/** Whether the start-up is over: the entry and the target have run, and each proxy has a route to the target. */
function hasServed(path: RequestPath, swarm: Swarm): boolean {
  const { entry = '', service = '' } = entranceOf(path, swarm) ?? {};
  const proxies = entry === service ? [] : ContainerTracker.of(swarm).list(entry);
  return (
    hasRun(swarm, entry, gossipTime) &&
    hasRun(swarm, service, gossipTime) &&
    proxies.every(
      ({ container: { behaviour, proxy } }) =>
        behaviour.proxy?.product === undefined || proxy?.routes.some((route) => route.service === service),
    )
  );
}

export interface RespondsState extends RequestsState {
  readonly kind: 'responds';
  /** The requests that the probe's monitor has yet to record. */
  readonly ended: RecordedRequest[];
  /**
   * The world's fault count when the probe began, if the service was up then. A fault on the script's next line comes
   * before the first request ends, and the outage that it causes must not count as a start-up.
   */
  upAt?: number;
  /** How many more requests are needed until every machine has received one since the last fault. */
  untried: number;
}

/** The condition is true while the latest request has succeeded. Its monitor finds the outages in all requests. */
export function respondsProbe(path: RequestPath, swarm: Swarm, use: ProbeUse, saved?: RespondsState): Probe {
  const { service } = path;
  const hasOutages = use === 'always' || use === 'eventually';
  const state: RespondsState = saved ?? {
    kind: 'responds',
    ...createState(path, swarm, use !== 'always' || hasServed(path, swarm)),
    ended: [],
    untried: 0,
  };
  const pace: Pace = hasOutages ? 'outages' : use === 'command' ? 'all machines' : 'steady';
  const source = { version: 0 };
  const onResult = (batch: Batch, spread: Spread): void => {
    // Right after the first response, some machines do not know the service yet.
    if (batch.failure !== undefined && batch.sentAt < (state.countsFrom ?? 0)) return;
    source.version += 1;
    state.untried = (batch.struck === state.last?.struck ? state.untried : spread.machines) - 1;
    remember(state, path, batch, spread);
    if (hasOutages) state.ended.push(recordedRequest(batch));
  };
  const isUp = saved === undefined && use === 'always' && state.countsFrom !== undefined;
  const client = new ServiceClient(swarm, path, pace, onResult, state.client);
  // The first client adds a machine to the world, which counts as a fault.
  if (isUp) state.upAt = swarm.world.struck;
  const holds = () => state.last?.failure === undefined;
  const incomplete = () => (state.last === undefined ? 'no request has ended yet' : undefined);
  return {
    state,
    inputs: inputsOf(source),
    unavailable: () =>
      whyClientIsSilent(swarm) ??
      state.unknown ??
      (state.upAt !== undefined && swarm.world.struck !== state.upAt ? undefined : incomplete()),
    holds,
    ...commonProbe(state, path, swarm),
    truePart: () => (state.last?.hasSuccess ? `${service} responded through some machines` : undefined),
    found: () => (holds() ? `${service} responds` : state.error),
    blocker: () => state.error,
    measurement: {
      incomplete: () => (whyClientIsSilent(swarm) === undefined ? incomplete() : undefined),
      isCurrent: () => state.last?.struck === swarm.world.struck && state.untried <= 0,
      ended: state.ended,
      stop: () => client.close(),
    },
  };
}

export interface SuccessState extends RequestsState {
  readonly kind: 'success';
  count: number;
  /** The positions of the failed requests of the window, oldest first. */
  readonly failed: number[];
  lastFailed?: Batch;
}

export function successProbe(
  condition: ConditionOf<'success'>,
  swarm: Swarm,
  use: ProbeUse,
  saved?: SuccessState,
): Probe {
  const { comparison, share, window } = condition;
  // One request per second would miss most of the losses of a rolling update.
  const isLossless = errorBudgetOf(condition) < second;
  const size = Math.ceil(window / (isLossless ? fastInterval : second));
  const state: SuccessState = saved ?? {
    kind: 'success',
    ...createState(condition, swarm, use === 'command' || hasServed(condition, swarm)),
    count: 0,
    failed: [],
  };
  const { failed } = state;
  const source = { version: 0 };
  const onResult = (batch: Batch, spread: Spread): void => {
    source.version += 1;
    remember(state, condition, batch, spread);
    if (batch.failure !== undefined) state.lastFailed = batch;
    if (state.countsFrom === undefined || batch.sentAt < state.countsFrom) return;
    state.count += 1;
    if (batch.failure !== undefined) failed.push(state.count);
    if (failed[0] === state.count - size) failed.shift();
  };
  const client = new ServiceClient(
    swarm,
    condition,
    isLossless ? 'lossless' : 'steady',
    onResult,
    state.client,
  );
  // Until the first window is full, `always` holds if the rest of it may still make the condition true.
  const compare = use === 'always' ? isPossible : isCertain;
  return {
    state,
    inputs: inputsOf(source),
    unavailable: () =>
      whyClientIsSilent(swarm) ??
      state.unknown ??
      (state.countsFrom === undefined ? `no request has succeeded: ${state.error}` : undefined),
    holds: () => {
      const [least, most] = [Math.min(state.count, size) - failed.length, size - failed.length];
      return compare(comparison, least * allRequests, most * allRequests, share * size);
    },
    ...commonProbe(state, condition, swarm),
    endStartup: () => {
      state.countsFrom ??= swarm.world.now;
      source.version += 1;
    },
    found: () => {
      if (failed.length > 0)
        return `${failed.length} of the last ${Math.min(state.count, size)} requests failed: ${state.error}`;
      return state.count < size
        ? `${state.count} of the ${size} requests of the window have ended`
        : 'no request failed';
    },
    measurement: {
      incomplete: () => {
        const isMeasuring =
          state.count < size && state.countsFrom !== undefined && whyClientIsSilent(swarm) === undefined;
        return isMeasuring ? `its window of ${formatDuration(window)} was not full` : undefined;
      },
      // The value is not final while failures continue, because they may lower the share further.
      isCurrent: () =>
        state.last?.struck === swarm.world.struck &&
        (state.lastFailed === undefined || state.last.sentAt - state.lastFailed.sentAt >= quietPeriod),
      stop: () => client.close(),
    },
  };
}

function whyClientIsSilent({ world }: Swarm): string | undefined {
  return world.isUp(clientName) && !world.isPaused(clientName) ? undefined : 'the client is off or frozen';
}

function failureText({ target, ending, time, hop }: RequestFailure, { problem }: Spread): string {
  if (target === undefined) return problem ?? 'there was nowhere to send a request';
  const host = target.http?.site?.host ?? (target.kind === 'port' ? target.host : target.to);
  const error = errorText(ending, `${host}:${target.port}`, Math.floor(time / millisecond));
  return hop === undefined ? error : `${error} (${hopText(hop)})`;
}
