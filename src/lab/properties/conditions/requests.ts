// The probes of `SERVICE responds` and `SERVICE.success`, which judge the requests of a client.

import { clientName } from '../../../simulation/cluster/shape.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { formatDuration, millisecond, second } from '../../../simulation/model/duration.ts';
import type { Batch, RequestFailure } from '../../observe/client.ts';
import { quietPeriod } from '../../observe/quiescence.ts';
import { errorText } from '../../observe/traffic.ts';
import { isCertain, isPossible } from './comparison.ts';
import { allRequests, type ConditionOf, type RequestPath } from './condition.ts';
import { Disruptions, type DisruptionsState } from './disruptions.ts';
import { FailureSeries, type FailureSeriesState } from './failure-series.ts';
import type { Probe, ProbeUse } from './probe.ts';
import { hasRun } from './running.ts';
import { listenToRequests, type Spread } from './service-client.ts';

/** A command has not watched the run, so it tries up to this many machines at once. */
const commandWidth = 20;

/** The time in which gossip tells every machine of a new container. */
const gossipTime = second;

const idealBalancer =
  'an ideal load balancer, which leaves out a lost machine at once (`lab balancer` adds a real one)';

export interface RespondsState {
  readonly kind: 'responds';
  readonly series: FailureSeriesState;
  readonly disruptions: DisruptionsState | undefined;
  /**
   * The number of faults so far, if the service was up when the probe began. A fault on the next line overtakes the
   * first request, and the outage that it causes must not pass for a start-up.
   */
  readonly upAt: number | undefined;
  last?: Batch;
  error: string;
  wasIdeal: boolean;
  /** How many more requests it takes until every machine has had one since the last fault. */
  untried: number;
}

export function respondsProbe(path: RequestPath, swarm: Swarm, use: ProbeUse, saved?: RespondsState): Probe {
  const { service } = path;
  const series = new FailureSeries(saved?.series);
  const disruptions = use === 'always' ? new Disruptions(swarm, path, saved?.disruptions) : undefined;
  const state: RespondsState = saved ?? {
    kind: 'responds',
    series: series.state,
    disruptions: disruptions?.state,
    upAt: use === 'always' && hasRun(swarm, service, gossipTime) ? swarm.world.struck : undefined,
    error: '',
    wasIdeal: false,
    untried: 0,
  };
  const pace = { interval: second, width: use === 'command' ? commandWidth : 1 };
  const stop = listenToRequests(swarm, path, pace, (batch, spread) => {
    state.untried = (batch.struck === state.last?.struck ? state.untried : spread.machines) - 1;
    state.last = batch;
    if (batch.failure !== undefined) state.error = failureText(batch.failure, spread);
    state.wasIdeal ||= spread.isIdeal === true;
    series.add(batch, spread);
    disruptions?.add(batch);
  });
  const holds = () => state.last?.failure === undefined && (use === 'never' || !series.isPersistent);
  const incomplete = () => (state.last === undefined ? 'no request has ended yet' : undefined);
  return {
    state,
    unavailable: () =>
      whyClientIsSilent(swarm) ??
      (state.upAt !== undefined && swarm.world.struck !== state.upAt ? undefined : incomplete()),
    holds: () => {
      disruptions?.update();
      return holds();
    },
    assumes: () => (state.wasIdeal ? idealBalancer : undefined),
    found: () => {
      if (holds()) return `${service} responds`;
      return series.isPersistent ? `${series.summary}: ${state.error}` : state.error;
    },
    measurement: {
      incomplete: () => (whyClientIsSilent(swarm) === undefined ? incomplete() : undefined),
      isCurrent: () =>
        state.last?.struck === swarm.world.struck && state.untried <= 0 && !(holds() && series.isOpen),
      ...(disruptions && { disruptions: disruptions.state.list }),
      stop: () => {
        stop();
        disruptions?.stop();
      },
    },
  };
}

/** One request per second would miss most of the losses of a rolling update. */
const losslessInterval = 100 * millisecond;

export interface SuccessState {
  readonly kind: 'success';
  /** A service has to start before it can lose requests. Virtual time; undefined until a request succeeds. */
  countsFrom: number | undefined;
  count: number;
  /** The positions of the failed requests of the window, oldest first. */
  readonly failed: number[];
  last?: Batch;
  lastFailed?: Batch;
  error: string;
  wasIdeal: boolean;
}

export function successProbe(
  condition: ConditionOf<'success'>,
  swarm: Swarm,
  use: ProbeUse,
  saved?: SuccessState,
): Probe {
  const { service, comparison, share, window } = condition;
  const interval = share === allRequests ? losslessInterval : second;
  const size = Math.ceil(window / interval);
  const state: SuccessState = saved ?? {
    kind: 'success',
    countsFrom: use === 'command' || hasRun(swarm, service, gossipTime) ? swarm.world.now : undefined,
    count: 0,
    failed: [],
    error: 'none has ended yet',
    wasIdeal: false,
  };
  const { failed } = state;
  const stop = listenToRequests(swarm, condition, { interval, width: 1 }, (batch, spread) => {
    state.last = batch;
    state.wasIdeal ||= spread.isIdeal === true;
    if (batch.failure === undefined) state.countsFrom ??= batch.sentAt + gossipTime;
    else [state.lastFailed, state.error] = [batch, failureText(batch.failure, spread)];
    if (state.countsFrom === undefined || batch.sentAt < state.countsFrom) return;
    state.count += 1;
    if (batch.failure !== undefined) failed.push(state.count);
    if (failed[0] === state.count - size) failed.shift();
  });
  // Until the first window is full, `always` holds if the rest of it may still make the condition true.
  const compare = use === 'always' ? isPossible : isCertain;
  return {
    state,
    unavailable: () =>
      whyClientIsSilent(swarm) ??
      (state.countsFrom === undefined ? `no request has succeeded: ${state.error}` : undefined),
    holds: () => {
      const [least, most] = [Math.min(state.count, size) - failed.length, size - failed.length];
      return compare(comparison, least * allRequests, most * allRequests, share * size);
    },
    assumes: () => (state.wasIdeal ? idealBalancer : undefined),
    endStartup: () => {
      state.countsFrom ??= swarm.world.now;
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
      // Failures that go on may lower the share further.
      isCurrent: () =>
        state.last?.struck === swarm.world.struck &&
        (state.lastFailed === undefined || state.last.sentAt - state.lastFailed.sentAt >= quietPeriod),
      stop,
    },
  };
}

function whyClientIsSilent({ world }: Swarm): string | undefined {
  return world.isUp(clientName) && !world.isPaused(clientName) ? undefined : 'the client is off or frozen';
}

function failureText({ target, ending, time }: RequestFailure, { problem }: Spread): string {
  if (target === undefined) return problem ?? 'there was nowhere to send a request';
  const host = target.kind === 'port' ? target.host : target.to;
  return errorText(ending, `${host}:${target.port}`, Math.floor(time / millisecond));
}
