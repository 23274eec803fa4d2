// Plans the faults for testing a Docker client. From the client's requests in a run without faults, it
// chooses the places for faults (before or after a request), and the faults to inject at each place.

import type { SeenRequest } from '../../lab/session/faults/client-requests.ts';
import {
  isVersioned,
  type RequestFault,
  type RequestName,
  type RequestPlace,
} from '../../lab/session/faults/request-place.ts';
import type { FaultSchedule } from '../../lab/session/faults/schedule.ts';
import type { Layout } from '../../lab/setup/layout.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import { type FaultKind, kindOf } from '../../simulation/faults/kinds.ts';
import { second } from '../../simulation/model/duration.ts';
import type { FaultOptions } from '../../tools/search/fault-options.ts';
import { parseDurationRange } from '../../tools/search/fault-options.ts';
import { allowedMachines } from '../../tools/search/fault-targets.ts';

export function isWrite({ method }: SeenRequest): boolean {
  return method !== 'GET' && method !== 'HEAD';
}

/** The docker client sends a ping before each command, and ignores its failure. */
export function isPing({ route }: SeenRequest): boolean {
  return route.endsWith(' /_ping');
}

export interface Places {
  /** The requests that get faults, in order. */
  readonly chosen: readonly SeenRequest[];
  /** The repeated polls that get no faults. */
  readonly folded: readonly SeenRequest[];
}

/** Of identical reads between two writes, only the first two and the last are chosen. */
export function placesAmong(seen: readonly SeenRequest[]): Places {
  const requests = seen.filter((request) => !isPing(request));
  const polls = new Map<string, SeenRequest[]>();
  let writes = 0;
  for (const request of requests) {
    if (isWrite(request)) writes += 1;
    // Strip timestamps from the query, so that polls that differ only in the time count as identical.
    const key = `${writes} ${request.machine} ${request.method} ${request.target.replace(/=[\d.]{10,}/g, '=')}`;
    if (!polls.get(key)?.push(request)) polls.set(key, [request]);
  }
  const folded = new Set([...polls.values()].flatMap((same) => same.slice(2, -1)));
  return {
    chosen: requests.filter((request) => !folded.has(request)),
    folded: requests.filter((request) => folded.has(request)),
  };
}

/**
 * Identifies a request across runs. If time follows the wall clock (`isPaced`), the number of polls and the
 * order of concurrent requests vary, so a request is numbered within its route.
 */
export function nameOf({ number, route, numberInRoute }: SeenRequest, isPaced: boolean): RequestName {
  return isPaced ? { number: numberInRoute, route } : { number };
}

/** Both matter: a connection to a crashed machine fails, but an isolated leader answers with stale data. */
const defaultKinds: readonly FaultKind[] = ['crash', 'cut'];
/** Long enough for an election, and for a call to time out. */
const defaultDuration = 30 * second;
/**
 * A read gets faults after it only if no request follows within this time. Otherwise they would duplicate the
 * faults before the next request.
 */
const shortestGap = second;

export interface PlacedFault {
  readonly schedule: FaultSchedule;
  readonly request: SeenRequest;
}

/**
 * One schedule for each fault at each chosen request. The writes come first.
 * @param isRestartable whether the client is restarted if it is killed, so that killing it is a fault to try
 */
export function faultsAt(
  seen: readonly SeenRequest[],
  layout: Layout,
  options: FaultOptions,
  isPaced: boolean,
  isRestartable = false,
): readonly PlacedFault[] {
  const { chosen } = placesAmong(seen);
  const kinds = [...new Set(options.kinds?.map(kindOf) ?? defaultKinds)];
  const range = options.duration === undefined ? undefined : parseDurationRange('duration', options.duration);
  const durations = range === undefined ? [defaultDuration] : [...new Set([range.max, range.min])];
  const schedulesAt = (request: SeenRequest, next: SeenRequest | undefined): readonly FaultSchedule[] => {
    const name = nameOf(request, isPaced);
    const { machine, leader, route } = request;
    const allowed = allowedMachines({ ...layout, leader }, options).map((each) => each.name);
    const losses = (when: RequestPlace['when'], machines: readonly (string | undefined)[]): FaultSchedule[] =>
      allowed
        .filter((target) => machines.includes(target))
        .flatMap((target) =>
          kinds.map((kind) => ({ kind, targets: [target], start: 0, request: { ...name, when } })),
        )
        .flatMap((fault) =>
          lasts(fault.kind) ? durations.map((duration) => ({ ...fault, duration })) : fault,
        )
        .map((fault) => ({ faults: [fault] }));
    const requestFault = (kind: RequestFault['kind']): FaultSchedule => ({
      faults: [],
      requestFaults: [{ kind, request: name }],
    });
    const needsFaultsAfter = isWrite(request) || next === undefined || next.at - request.at >= shortestGap;
    return [
      ...losses('before', [machine, leader]),
      requestFault('lost-response'),
      ...(needsFaultsAfter ? losses('after', [leader]) : []),
      ...(isVersioned(route) ? [requestFault('conflict')] : []),
      ...(isRestartable ? [requestFault('killed-program')] : []),
    ];
  };
  const all = chosen.flatMap((request, i) =>
    schedulesAt(request, chosen[i + 1]).map((schedule) => ({ schedule, request })),
  );
  return all.toSorted((one, other) => Number(isWrite(other.request)) - Number(isWrite(one.request)));
}
