// Findings about recovery: whether a service runs and responds again after a failure.

import type { ServiceObservation } from '../observer.ts';
import type { Finding, TrialGroup } from '../result.ts';
import {
  type FindingDetails,
  findingOf,
  firstWhere,
  type ServiceResults,
  type TrialResult,
} from './trial-result.ts';

/** The longest tolerated outage of a single replica, in seconds. */
const maxOutage = 120;
/** The most that a service with several replicas may lose with one machine, in seconds of requests. */
const maxLostSeconds = 10;

const failures: readonly TrialGroup[] = [
  'machine drained',
  'machine lost',
  'power cut',
  'rebooted',
  'asked for',
];

export function judgeRecovery(subject: ServiceResults): readonly Finding[] {
  const match = firstWhere(
    subject,
    failures,
    (seen, result) => notRecovered(subject, seen, result) ?? longOutage(subject, seen, result),
  );
  return match === undefined ? [] : [findingOf(subject, match)];
}

function notRecovered(
  { service }: ServiceResults,
  { shortfall }: ServiceObservation,
  { trial }: TrialResult,
): FindingDetails | undefined {
  // Skip services whose restart condition is `none`.
  if (shortfall === undefined || service.spec.task.restart?.condition === 'none') return undefined;
  const { name, spec, data, directories } = service;
  const { rejected, waiting, isSilent } = shortfall;
  const missing = /bind source path does not exist: (\S+)/.exec(rejected.why)?.[1];
  if (missing !== undefined) {
    return {
      name: 'machine-tied',
      promise: 'back',
      breaks: `${name} is gone until ${trial.touched[0] ?? 'its machine'} is back`,
      why: `${missing} is a directory of ${trial.touched[0] ?? 'one machine'} alone, and every other machine rejects ${name}`,
    };
  }
  // Fewer replicas are only a note as long as the others serve.
  const isServed = service.port === undefined ? waiting.replicas < service.replicas : !isSilent;
  if (waiting.replicas > 0 && isServed) return undefined;
  if (/scheduling constraints/.test(waiting.why)) {
    const pin = spec.task.placement.constraints.find((each) => /node\.(?:hostname|id)\s*==/.test(each));
    // Pinning a service to its data is correct, and the real swarm may have a label on more machines.
    if (data.length > 0 || directories.length > 0 || pin === undefined) return undefined;
    return {
      name: 'machine-tied',
      promise: 'back',
      breaks: `${name} is gone until its machine is back`,
      why: `${pin} allows no other machine, and nothing of ${name} is bound to it`,
    };
  }
  if (/insufficient resources|max replicas/.test(waiting.why)) {
    return {
      name: 'no-room',
      promise: 'back',
      breaks: `${name} does not come back`,
      why: `no other machine has room for it: ${waiting.why}`,
    };
  }
  const { maxAttempts = 0 } = spec.task.restart ?? {};
  return {
    name: 'never-back',
    promise: 'back',
    breaks: `${name} does not run again`,
    why:
      maxAttempts > 0
        ? `its restart policy gives up after ${maxAttempts} attempts`
        : waiting.why || rejected.why || 'its copies do not stay up',
  };
}

/** Finds a long outage, for example because all replicas were on the lost machine. */
function longOutage(
  { service }: ServiceResults,
  { requests, shortfall }: ServiceObservation,
  { trial }: TrialResult,
): FindingDetails | undefined {
  const { name, replicas } = service;
  if (requests === undefined || trial.group === 'power cut') return undefined;
  // The real swarm may have the label on more machines.
  if (/scheduling constraints/.test(shortfall?.waiting.why ?? '')) return undefined;
  const isLong = replicas > 1 ? requests.lostSeconds > maxLostSeconds : requests.silence > maxOutage;
  if (!isLong) return undefined;
  const breaks = `${name} is silent for ${Math.round(requests.silence)} s`;
  const [machine = ''] = trial.touched;
  const isAlone = trial.group === 'rebooted' || service.hosts.every((place) => place === machine);
  if (isAlone && replicas > 1) {
    const why = `${replicas === 2 ? 'both' : `all ${replicas}`} copies run on ${machine}${trial.group === 'rebooted' ? ', and nothing spreads them again' : ''}`;
    return { name: 'one-machine', promise: 'answers', breaks, why, measured: requests };
  }
  const why = 'what is left of it does not answer for all';
  return { name: 'loss-silences', promise: 'answers', breaks, why, measured: requests };
}
