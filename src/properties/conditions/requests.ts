// The probes of `SERVICE responds` and `SERVICE.success`, which judge the requests of a client.

import { clientName } from '../../cluster/shape.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import { errorText } from '../../lab/traffic.ts';
import { formatDuration, millisecond, second } from '../../model/duration.ts';
import type { Batch, RequestFailure } from '../../observe/client.ts';
import { quietPeriod } from '../../observe/quiescence.ts';
import { isCertain, isPossible } from './comparison.ts';
import { allRequests, type ConditionOf, type RequestPath } from './condition.ts';
import { Disruptions } from './disruptions.ts';
import { FailureSeries } from './failure-series.ts';
import type { Probe, ProbeUse } from './probe.ts';
import { hasRun } from './running.ts';
import { listenToRequests, type Spread } from './service-client.ts';

/** A command has not watched the run, so it tries up to this many machines at once. */
const commandWidth = 20;

/** The time in which gossip tells every machine of a new container. */
const gossipTime = second;

const idealBalancer =
  'an ideal load balancer, which leaves out a lost machine at once (`lab balancer` adds a real one)';

export function respondsProbe(path: RequestPath, swarm: Swarm, use: ProbeUse): Probe {
  const { service } = path;
  const series = new FailureSeries();
  let last: Batch | undefined;
  let error = '';
  let wasIdeal = false;
  /** How many more requests it takes until every machine has had one since the last fault. */
  let untried = 0;
  const disruptions = use === 'always' ? new Disruptions(swarm, path) : undefined;
  const pace = { interval: second, width: use === 'command' ? commandWidth : 1 };
  const stop = listenToRequests(swarm, path, pace, (batch, spread) => {
    untried = (batch.struck === last?.struck ? untried : spread.machines) - 1;
    last = batch;
    if (batch.failure !== undefined) error = failureText(batch.failure, spread);
    wasIdeal ||= spread.isIdeal === true;
    series.add(batch, spread);
    disruptions?.add(batch);
  });
  const holds = () => last?.failure === undefined && (use === 'never' || !series.isPersistent);
  const incomplete = () => (last === undefined ? 'no request has ended yet' : undefined);
  // A fault on the next line overtakes the first request. The outage that it causes must not pass for a start-up.
  const { struck } = swarm.world;
  const wasUp = use === 'always' && hasRun(swarm, service, gossipTime);
  return {
    unavailable: () =>
      whyClientIsSilent(swarm) ?? (wasUp && swarm.world.struck !== struck ? undefined : incomplete()),
    holds: () => {
      disruptions?.update();
      return holds();
    },
    assumes: () => (wasIdeal ? idealBalancer : undefined),
    found: () => {
      if (holds()) return `${service} responds`;
      return series.isPersistent ? `${series.summary}: ${error}` : error;
    },
    measurement: {
      incomplete: () => (whyClientIsSilent(swarm) === undefined ? incomplete() : undefined),
      isCurrent: () => last?.struck === swarm.world.struck && untried <= 0 && !(holds() && series.isOpen),
      ...(disruptions && { disruptions: disruptions.list }),
      stop: () => {
        stop();
        disruptions?.stop();
      },
    },
  };
}

/** One request per second would miss most of the losses of a rolling update. */
const losslessInterval = 100 * millisecond;

export function successProbe(condition: ConditionOf<'success'>, swarm: Swarm, use: ProbeUse): Probe {
  const { service, comparison, share, window } = condition;
  const interval = share === allRequests ? losslessInterval : second;
  const size = Math.ceil(window / interval);
  /** A service has to start before it can lose requests. Virtual time; undefined until a request succeeds. */
  let countsFrom = use === 'command' || hasRun(swarm, service, gossipTime) ? swarm.world.now : undefined;
  let count = 0;
  /** The positions of the failed requests of the window, oldest first. */
  const failed: number[] = [];
  let last: Batch | undefined;
  let lastFailed: Batch | undefined;
  let error = 'none has ended yet';
  let wasIdeal = false;
  const stop = listenToRequests(swarm, condition, { interval, width: 1 }, (batch, spread) => {
    last = batch;
    wasIdeal ||= spread.isIdeal === true;
    if (batch.failure === undefined) countsFrom ??= batch.sentAt + gossipTime;
    else [lastFailed, error] = [batch, failureText(batch.failure, spread)];
    if (countsFrom === undefined || batch.sentAt < countsFrom) return;
    count += 1;
    if (batch.failure !== undefined) failed.push(count);
    if (failed[0] === count - size) failed.shift();
  });
  // Until the first window is full, `always` holds if the rest of it may still make the condition true.
  const compare = use === 'always' ? isPossible : isCertain;
  return {
    unavailable: () =>
      whyClientIsSilent(swarm) ??
      (countsFrom === undefined ? `no request has succeeded: ${error}` : undefined),
    holds: () => {
      const [least, most] = [Math.min(count, size) - failed.length, size - failed.length];
      return compare(comparison, least * allRequests, most * allRequests, share * size);
    },
    assumes: () => (wasIdeal ? idealBalancer : undefined),
    endStartup: () => {
      countsFrom ??= swarm.world.now;
    },
    found: () => {
      if (failed.length > 0)
        return `${failed.length} of the last ${Math.min(count, size)} requests failed: ${error}`;
      return count < size ? `${count} of the ${size} requests of the window have ended` : 'no request failed';
    },
    measurement: {
      incomplete: () => {
        const isMeasuring =
          count < size && countsFrom !== undefined && whyClientIsSilent(swarm) === undefined;
        return isMeasuring ? `its window of ${formatDuration(window)} was not full` : undefined;
      },
      // Failures that go on may lower the share further.
      isCurrent: () =>
        last?.struck === swarm.world.struck &&
        (lastFailed === undefined || last.sentAt - lastFailed.sentAt >= quietPeriod),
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
