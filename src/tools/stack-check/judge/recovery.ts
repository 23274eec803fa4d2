// Judges whether a service runs and responds again after machines fail. The `ServiceTrial` is one service in one
// trial (a simulated failure or update), and `seen` is what was observed there. `seen.shortfall` is set if
// the service did not recover by itself. In a violation, `concern` names the broken property (`back`: all
// replicas run again), `breaks` is the symptom, and `cause` is the path of the stack file key at fault.

import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { formatDuration, second } from '../../../simulation/model/duration.ts';
import { msg } from '../catalogue/message.ts';
import type { TrialGroup } from '../result.ts';
import { hasUpdateEnded } from '../trials/service-observer.ts';
import { storesNeededBy } from '../trials/trials.ts';
import { acceptedGuess, cleanExitGuess, earlyExitGuess, roomGuess } from './guesses.ts';
import { outageLimit, outageOf, replacementTime } from './outage.ts';
import { networkFull, settingThatLimits } from './start.ts';
import { blocked, type Judgement, type ServiceTrial, type Violation } from './violation.ts';

const machineFailures: readonly TrialGroup[] = [
  'machine drained',
  'machine lost',
  'engine restart',
  'power cut',
  'rebooted',
  'asked for',
];

export function recovery(subject: ServiceTrial): Judgement {
  const { trial, seen } = subject;
  // A service must also be back after an update. update.ts judges an update that is still running, and a
  // plain update that has paused or rolled back.
  const isUpdated =
    trial.group === 'leader lost during an update'
      ? hasUpdateEnded(seen)
      : trial.group === 'new image' && seen.update === 'completed';
  const isMachineFailure = machineFailures.includes(trial.group);
  if (!isMachineFailure && !isUpdated) return undefined;
  if (waitsForMachine(subject)) return needlessPin(subject);
  return notRecovered(subject) ?? longOutage(subject);
}

/**
 * Whether a service is down only because no machine that may run it is available. That is not the cause if a
 * machine has rejected a task, if available machines lack room (`obstacle.lacks`), or after a power cut, when
 * all machines are back. A global service gets no task for a lost machine, so none of its tasks is blocked.
 */
export function waitsForMachine({ service, trial, seen: { shortfall, rejection } }: ServiceTrial): boolean {
  if (shortfall === undefined || shortfall.ready > 0 || rejection !== '' || trial.group === 'power cut')
    return false;
  if (!service.hosts.every((host) => trial.touched.includes(host)) && trial.group !== 'rebooted')
    return false;
  const { obstacle } = shortfall;
  if (service.spec.mode.kind === 'global')
    return obstacle?.kind !== 'no node' && obstacle?.kind !== 'no address';
  const isConstrained = service.spec.task.placement.constraints.length > 0;
  return isConstrained && obstacle?.kind === 'no node' && obstacle.lacks === undefined;
}

/**
 * Finds a service that is pinned to one machine for no visible reason. Valid reasons are local files, the
 * machine's address, and the local data of a service that may only run on the same machine.
 */
function needlessPin({ service, all }: ServiceTrial): Violation | undefined {
  const { name, spec, storage, port, hosts, usesHostNetwork } = service;
  const isNextToData = all.some(
    (other) =>
      shareNetwork(spec, other.spec) &&
      other.allowedHosts.every((host) => hosts.includes(host)) &&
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
  // Only a pin by host name or ID is reported, because the real swarm may have a label on more machines.
  if (pin === undefined || isBound) return undefined;
  return {
    name: 'machine-tied',
    concern: 'back',
    breaks: msg('downWithMachine', name),
    why: msg('needlessPin', pin, name),
    // The finding assumes that the pin is needless. The last argument is the user's reason for accepting it.
    guesses: acceptedGuess(service, 'machine-tied', msg('needsNoMachine', name), 'it needs that machine'),
    cause: ['deploy', 'placement', 'constraints', pin],
  };
}

function notRecovered(subject: ServiceTrial): Judgement {
  const { service, trial, seen, all } = subject;
  const { shortfall, rejection } = seen;
  if (shortfall === undefined) return undefined;
  const { name } = service;
  const { ready, pending, obstacle, wait, error } = shortfall;
  // Replicas that cannot be scheduled are only a note in the report, as long as other replicas serve.
  if (pending > 0 && ready > 0) return undefined;
  const symptom = {
    concern: 'back',
    breaks: msg('notBack', name, ready > 0),
  } as const;
  const full = networkFull(shortfall, subject.swarm);
  if (full !== undefined) return { ...symptom, ...full };
  if (obstacle?.kind === 'no node' && obstacle.lacks !== undefined)
    return {
      ...symptom,
      name: 'no-room',
      why: msg('noRoom', error),
      cause: settingThatLimits(obstacle),
      guesses: roomGuess(subject, 'no-room', obstacle),
    };
  if (shortfall.refusal?.reason === 'locked')
    return {
      ...symptom,
      name: 'never-back',
      why: msg('whyImageExits', service.image, shortfall.refusal),
      cause: ['deploy', 'replicas'],
    };
  const refusal = obstacle?.kind === 'not restarted' ? obstacle.refusal : undefined;
  const policy = ['deploy', 'restart_policy'];
  const neverBack = { ...symptom, name: 'never-back' } as const;
  if (refusal?.by === 'condition' && refusal.policy.condition === 'none')
    return { ...neverBack, why: msg('conditionNone'), cause: [...policy, 'condition'] };
  if (refusal?.by === 'condition' && trial.group === 'engine restart')
    return {
      ...neverBack,
      breaks: msg('mayNotBeBack', name, ready > 0),
      why: msg('exitsCleanly'),
      guesses: cleanExitGuess(service),
      cause: [...policy, 'condition'],
    };
  // A crash loop also passes through these waits, so only a long one is the reason.
  const waited =
    typeof wait?.value === 'number' && 2 * wait.value > replacementTime
      ? formatDuration(wait.value * second)
      : '';
  if (waited !== '' && wait?.kind === 'restart delay')
    return { ...neverBack, why: msg('restartWaits', waited), cause: [...policy, 'delay'] };
  if (waited !== '' && wait?.setting === '--health-interval')
    return { ...neverBack, why: msg('awaitsHealthCheck', waited), cause: ['healthcheck', 'interval'] };
  const [database] = trial.group === 'power cut' ? storesNeededBy(service, all) : [];
  if (refusal?.by === 'max attempts') {
    return {
      ...neverBack,
      why: msg('restartGivesUp', refusal.policy.maxAttempts),
      guesses: database === undefined ? [] : earlyExitGuess(service, database),
      cause: [...policy, 'max_attempts'],
    };
  }
  // If a database or queue that the service needs has not recovered either, report only that one.
  if (
    database !== undefined &&
    storesNeededBy(service, all).some((each) => subject.others.get(each)?.shortfall)
  )
    return blocked(msg('needNotBack'));
  return {
    ...neverBack,
    why: error || rejection || msg('notReplaced'),
    cause: policy,
  };
}

/** Finds an outage that is longer than swarm needs to replace a task. */
function longOutage(subject: ServiceTrial): Violation | undefined {
  const { service, trial, seen } = subject;
  const { requests } = seen;
  if (requests === undefined || trial.group === 'power cut' || trial.group === 'new image') return undefined;
  // Skip a cluster that waits for a lost member: its outage only reflects how long the trial lasted.
  if (service.role === 'quorum member' && seen.shortfall !== undefined) return undefined;
  const outageSeconds = outageOf(subject) ?? 0;
  if (outageSeconds <= outageLimit(subject)) return undefined;
  return {
    name: 'loss-silences',
    concern: 'answers',
    breaks: msg('losesRequests', service.name, outageSeconds),
    why: msg('replacedLate'),
    cause: ['deploy', 'restart_policy'],
    measured: requests,
  };
}
