// Violations of recovery: whether a service runs and responds again after machines fail.

import { formatDuration, parseDuration, second } from '../../model/duration.ts';
import { shareNetwork } from '../dependencies.ts';
import { seconds } from '../report/format.ts';
import type { TrialGroup } from '../result.ts';
import type { StackService } from '../services.ts';
import { isSettingsFile } from '../storage.ts';
import { isOutOfAddresses } from '../task-error.ts';
import { storesNeededBy } from '../trials.ts';
import { networkFull } from './start.ts';
import { blocked, type Judgement, type Subject, type Violation } from './violation.ts';

/** The longest tolerated outage of a single replica in addition to its startup time, in seconds. */
const maxOutage = 120;
/** The most that a service with several replicas may lose with one machine, in seconds of requests. */
const maxLostSeconds = 10;

const machineFailures: readonly TrialGroup[] = [
  'machine drained',
  'machine lost',
  'power cut',
  'rebooted',
  'asked for',
];

export function recovery(subject: Subject): Judgement {
  const { trial, seen } = subject;
  // Without a machine failure, an update that did not complete is judged as an update.
  const isUpdated =
    trial.group === 'leader lost during an update'
      ? hasUpdateEnded(seen)
      : trial.group === 'new image' && seen.update === 'completed';
  const isMachineFailure = machineFailures.includes(trial.group);
  if (!isMachineFailure && !isUpdated) return undefined;
  if (waitsForMachine(subject)) return needlessPin(subject);
  return notRecovered(subject) ?? (isMachineFailure ? longOutage(subject) : undefined);
}

export function hasUpdateEnded({ update }: Subject['seen']): boolean {
  return update !== undefined && update !== 'updating' && update !== 'rollback_started';
}

/** Whether a service is down only because its constraints allow no machine that is available. */
export function waitsForMachine({ service, trial, seen: { shortfall, rejection } }: Subject): boolean {
  if (shortfall === undefined || shortfall.ready > 0 || rejection !== '' || trial.group === 'power cut')
    return false;
  if (!service.hosts.every((host) => trial.touched.includes(host)) && trial.group !== 'rebooted')
    return false;
  if (service.spec.mode.kind === 'global') return shortfall.pendingError === '';
  return /scheduling constraints/.test(shortfall.pendingError) && !lacksRoom.test(shortfall.pendingError);
}

const lacksRoom = /insufficient resources|max replicas|host-mode port/;

/** It is correct to pin a service to its files, to the address of its machine, or next to the stack's data. */
function needlessPin({ service, all }: Subject): Violation | undefined {
  const { name, spec, storage, port, hosts, usesHostNetwork } = service;
  const isNextToData = all.some(
    (other) =>
      shareNetwork(spec, other.spec) &&
      other.hosts.every((host) => hosts.includes(host)) &&
      other.storage.some(({ scope, holdsData }) => scope === 'local' && holdsData),
  );
  const pin = spec.task.placement.constraints.find((each) => /node\.(?:hostname|id)\s*==/.test(each));
  const isBound =
    isNextToData ||
    usesHostNetwork ||
    port?.publishMode === 'host' ||
    storage.some(
      ({ scope, source }) => scope !== 'shared' && !/^\/etc\/(?:localtime|timezone)$/.test(source),
    );
  // The real swarm may have a label on more machines.
  if (pin === undefined || isBound) return undefined;
  return {
    name: 'machine-tied',
    promise: 'back',
    breaks: `${name} is down until its machine is back`,
    why: `the constraint ${pin} allows no other machine, although ${name} has no files on that one`,
    cause: ['deploy', 'placement', 'constraints', pin],
  };
}

/** Explains a task that was rejected because its machine lacks the source of a bind mount. */
export function missingPath({ service, seen }: Subject): Violation | undefined {
  const { name, storage, hosts } = service;
  const mount = storage.find(({ source }) => seen.rejection.endsWith(`does not exist: ${source}`));
  if (mount === undefined) return undefined;
  const machines = [...new Set(hosts)].join(', ');
  const symptom = {
    name: 'machine-tied',
    promise: 'back',
    breaks: `${name} cannot start on another machine`,
  } as const;
  const why = isSettingsFile(mount.target)
    ? `other machines reject it without the file ${mount.name}; swarm copies configs and secrets to every machine, but not bind mounts`
    : `${mount.name} is a directory or file on the host, and every machine without it rejects ${name}`;
  return {
    ...symptom,
    why,
    assumes: `the path exists only on ${machines}, where ${name} first ran (set storage in swarmlab.yml)`,
    cause: ['volumes', mount.target],
  };
}

function notRecovered(subject: Subject): Judgement {
  const { service, trial, seen, all } = subject;
  const { shortfall, rejection } = seen;
  if (shortfall === undefined) return undefined;
  const { name, spec } = service;
  const { ready, pending, pendingError } = shortfall;
  const missing = missingPath(subject);
  if (missing !== undefined) return missing;
  // Fewer replicas are only a note as long as the others serve.
  if (pending > 0 && ready > 0) return undefined;
  const symptom = {
    promise: 'back',
    breaks: ready > 0 ? `${name} does not get all of its replicas back` : `${name} does not come back`,
  } as const;
  if (isOutOfAddresses(pendingError)) return { ...symptom, ...networkFull(pendingError) };
  if (lacksRoom.test(pendingError)) {
    const cause = pendingError.includes('resources')
      ? ['deploy', 'resources', 'reservations']
      : ['deploy', 'placement'];
    return { ...symptom, name: 'no-room', why: `no other machine has room for it: ${pendingError}`, cause };
  }
  const { condition = 'any', maxAttempts = 0, delay = 0 } = spec.task.restart ?? {};
  const policy = ['deploy', 'restart_policy'];
  const neverBack = { ...symptom, name: 'never-back' } as const;
  if (condition === 'none')
    return { ...neverBack, why: 'its restart condition is none', cause: [...policy, 'condition'] };
  if (delay > maxOutage * second)
    return {
      ...neverBack,
      why: `its restart policy waits ${formatDuration(delay)} before it replaces a task`,
      cause: [...policy, 'delay'],
    };
  const [store] = trial.group === 'power cut' ? storesNeededBy(service, all) : [];
  if (maxAttempts > 0) {
    return {
      ...neverBack,
      why: `its restart policy gives up after ${maxAttempts === 1 ? 'one attempt' : `${maxAttempts} attempts`}`,
      ...(store !== undefined && { assumes: `it exits at startup while ${store} is unavailable` }),
      cause: [...policy, 'max_attempts'],
    };
  }
  // The cause is reported for the service that it needs.
  if (store !== undefined && storesNeededBy(service, all).some((each) => subject.others.get(each)?.shortfall))
    return blocked('a service that it needs does not come back');
  return {
    ...neverBack,
    why: pendingError || rejection || 'its tasks are not replaced in time',
    cause: policy,
  };
}

/** Finds a long outage, for example because all replicas were on the lost machine. */
function longOutage(subject: Subject): Violation | undefined {
  const { service, trial } = subject;
  const { requests } = subject.seen;
  const { name, replicas, role, probe } = service;
  if (requests === undefined || trial.group === 'power cut') return undefined;
  // The clients of a cluster know all of its members.
  if (role === 'quorum member' && probe?.kind === 'dependency') return undefined;
  const isLong =
    replicas > 1 ? requests.lostSeconds > maxLostSeconds : requests.silence > outageLimit(service);
  if (!isLong) return undefined;
  const symptom = {
    promise: 'answers',
    breaks: `${name} loses ${seconds(requests.lostSeconds)} of requests`,
    measured: requests,
  } as const;
  const [machine = ''] = trial.touched;
  const wasTogether =
    trial.group === 'rebooted'
      ? requests.silence > maxLostSeconds
      : service.hosts.every((host) => host === machine);
  if (wasTogether && replicas > 1) {
    const why = `${replicas === 2 ? 'both' : `all ${replicas}`} replicas run on ${machine}${trial.group === 'rebooted' ? ', because swarm does not rebalance tasks' : ''}`;
    return { ...symptom, name: 'one-machine', why, cause: ['deploy', 'placement'] };
  }
  // Each machine that rejects the replacement costs another restart delay.
  const missing = missingPath(subject);
  if (missing !== undefined) return missing;
  return replicas > 1
    ? {
        ...symptom,
        name: 'loss-silences',
        why: 'requests go to replicas that are gone, or that do not respond yet',
        cause: ['healthcheck'],
      }
    : {
        ...symptom,
        name: 'loss-silences',
        why: 'its only replica is replaced too late',
        cause: ['deploy', 'restart_policy'],
      };
}

function outageLimit({ profile }: StackService): number {
  return maxOutage + parseDuration(profile.respondsAfter) / second;
}
