// Service convergence: the rules by which docker keeps waiting, succeeds or fails (O-E116). Pure, like
// task-progress.ts; progress.ts polls the engine and sleeps.

import type { Service } from '../../engine/api.ts';
import { second } from '../../model/duration.ts';
import type { Told } from '../progress.ts';
import { hasKnownMode, lookAt, noProgress, type Sight, type TaskProgress } from './task-progress.ts';

/** The state carried from one poll to the next. Times are in microseconds. */
export interface Watch {
  /** The service at the first poll. */
  readonly first: Service | undefined;
  readonly progress: TaskProgress;
  readonly converged: boolean;
  /** When the service converged; undefined while it is not converged. */
  readonly convergedAt: number | undefined;
  /** How long the service must stay converged. */
  readonly monitor: number;
  readonly rollingBack: boolean;
  /** Printed after the service has converged. */
  readonly farewell: Told | undefined;
}

export interface Round {
  readonly watch: Watch;
  readonly told: readonly Told[];
  /** Undefined to keep polling. */
  readonly end: 'done' | { readonly failure: string } | undefined;
}

/** The monitoring period if the update config sets none, regardless of the orchestrator's own period. */
const defaultMonitor = 5 * second;

export const newWatch: Watch = {
  first: undefined,
  progress: noProgress,
  converged: false,
  convergedAt: undefined,
  monitor: defaultMonitor,
  rollingBack: false,
  farewell: undefined,
};

/**
 * The first half of a poll: evaluates the service and its update status.
 * @param ref the service name or ID as the user gave it
 */
export function seeService(before: Watch, service: Service, ref: string, now: number): Round {
  const monitor = service.Spec.UpdateConfig?.Monitor;
  const watch: Watch = {
    ...before,
    first: before.first ?? service,
    monitor: monitor ? Math.trunc(Number(monitor) / 1_000) : before.monitor,
  };
  if (before.first === undefined && !hasKnownMode(service)) {
    return { watch, told: [], end: { failure: 'unrecognized service mode' } };
  }
  const result = checkUpdateStatus(watch, service);
  if (result.end !== undefined) return result;
  const { converged, convergedAt = now, farewell } = result.watch;
  if (!converged || now - convergedAt < result.watch.monitor) return result;
  const last = farewell === undefined ? [] : [farewell];
  const verified: Told = { id: 'verify', text: `Service ${ref} converged` };
  return { ...result, told: [...result.told, verified, ...last], end: 'done' };
}

function checkUpdateStatus(watch: Watch, { UpdateStatus }: Service): Round {
  const { State: state, Message: message = '' } = UpdateStatus ?? {};
  const keepPolling = (change: Partial<Watch>, output: readonly Told[] = []): Round => ({
    watch: { ...watch, ...change },
    told: output,
    end: undefined,
  });
  switch (state) {
    case 'updating':
      return keepPolling({ rollingBack: false });
    case 'completed':
      return watch.converged ? keepPolling({}) : { watch, told: [], end: 'done' };
    case 'paused':
      return { watch, told: [], end: { failure: `service update paused: ${message}` } };
    case 'rollback_paused':
      return { watch, told: [], end: { failure: `service rollback paused: ${message}` } };
    case 'rollback_started':
      return keepPolling(
        { rollingBack: true },
        watch.rollingBack || message === '' ? [] : [{ id: 'rollback', text: message }],
      );
    case 'rollback_completed':
      return keepPolling({
        rollingBack: true,
        ...(!watch.converged && { farewell: { text: `rollback: ${message}` } }),
      });
    default:
      return keepPolling({});
  }
}

/** The second half of a poll: evaluates the service's tasks. */
export function seeTasks(
  before: Watch,
  service: Service,
  snapshot: Omit<Sight, 'rollingBack'>,
  now: number,
): Round {
  const { rollingBack, monitor } = before;
  const report = lookAt(before.progress, before.first ?? service, service, { ...snapshot, rollingBack });
  const { progress, told: output, converged } = report;
  const watch: Watch = { ...before, progress, converged };
  if (!converged) {
    const lost = before.convergedAt === undefined ? [] : [{ id: 'verify', text: 'Detected task failure' }];
    return { watch: { ...watch, convergedAt: undefined }, told: [...output, ...lost], end: undefined };
  }
  // A completed job needs no monitoring period.
  if (service.JobStatus !== undefined)
    return { watch, told: [...output, { text: 'job complete' }], end: 'done' };
  const convergedAt = before.convergedAt ?? now;
  const left = monitor - (now - convergedAt);
  // Docker rounds down and adds one. On a real clock some time has always passed, so that equals rounding up.
  const text = `Waiting ${Math.ceil(left / second)} seconds to verify that tasks are stable...`;
  return {
    watch: { ...watch, convergedAt },
    told: left > 0 ? [...output, { id: 'verify', text }] : output,
    end: undefined,
  };
}
