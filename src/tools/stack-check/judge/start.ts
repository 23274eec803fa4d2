// Violations that show without any failure: a service does not come up, or cannot reach what it needs.

import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { formatDuration, parseDuration } from '../../../simulation/model/duration.ts';
import { isIngressFull, isOutOfAddresses } from '../../project/deploy/task-error.ts';
import { settingsOf } from '../../project/services/data-directory.ts';
import { isStore, rowOf } from '../../project/services/images.ts';
import { certainRefusal } from '../../project/services/refusals.ts';
import { definesHealthCheck, type StackService } from '../../project/services/services.ts';
import type { Storage } from '../../project/services/storage.ts';
import { healthTimeout } from '../../project/services/timing.ts';
import { msg } from '../catalogue/message.ts';
import { acceptedGuess, ingressGuess, roomGuess, workersGuess } from './guesses.ts';
import { refusalReason } from './refusal.ts';
import type { Reason, Subject, Surroundings, Violation } from './violation.ts';

/** @param error the last task error, or an empty string */
export function neverUp(service: StackService, error: string, swarm: Surroundings): Violation {
  const { name, spec, profile } = service;
  const symptom = { promise: 'back', breaks: msg('neverComesUp', name) } as const;
  if (isOutOfAddresses(error)) return { ...networkFull(error, swarm), ...symptom };
  const isUnplaced = error.includes('no suitable node');
  const check = spec.task.container.healthCheck;
  const timeout = check && healthTimeout(check);
  // An assumed startup time is always shorter than the timeout.
  if (!isUnplaced && timeout !== undefined && timeout <= parseDuration(profile.respondsAfter)) {
    return {
      ...symptom,
      name: 'never-comes-up',
      why: msg('checkGivesUp', formatDuration(timeout)),
      cause: ['healthcheck'],
    };
  }
  const refusal = certainRefusal(service);
  if (refusal !== undefined && error.includes('non-zero exit'))
    return {
      ...symptom,
      name: 'never-comes-up',
      breaks: msg('exitsAtStartup', name),
      ...refusalReason(service.image, refusal),
    };
  if (error.includes('unhealthy container'))
    return {
      ...symptom,
      name: 'never-comes-up',
      why: msg('checkFails'),
      cause: ['healthcheck', 'test'],
    };
  const cause = /insufficient resources/.test(error)
    ? ['deploy', 'resources', 'reservations']
    : isUnplaced
      ? ['deploy', 'placement']
      : [];
  return {
    ...symptom,
    name: 'never-comes-up',
    why: error || msg('keepsExiting'),
    cause,
    guesses: [
      ...(isUnplaced ? roomGuess({ service, swarm }, 'never-comes-up', error) : []),
      ...(/no quota support/.test(error)
        ? acceptedGuess(service, 'never-comes-up', msg('noQuotas'), 'our file systems have quotas')
        : []),
    ],
  };
}

export function networkFull(error: string, swarm: Surroundings): Reason & Pick<Violation, 'name'> {
  const why = msg('networkFull', error);
  return isIngressFull(error)
    ? { name: 'network-full', why, cause: ['ports'], guesses: ingressGuess(swarm) }
    : { name: 'network-full', why, cause: ['networks'] };
}

export function unreachableDependency({ service, trial, all }: Subject): Violation | undefined {
  if (trial.group !== 'deploy') return undefined;
  // `depends_on` may only state an order, unless nothing at all can reach the other service.
  const isIsolated = ({ name, spec, port }: StackService): boolean =>
    port === undefined && all.every((other) => other.name === name || !shareNetwork(spec, other.spec));
  const unreachable = service.dependencies.find(
    ({ service: name, cause, sharesNetwork }) =>
      !sharesNetwork &&
      (cause[0] !== 'depends_on' ||
        all.some((other) => other.name === name && isStore(other.profile) && isIsolated(other))),
  );
  if (unreachable === undefined) return undefined;
  const { service: other, cause } = unreachable;
  const place = cause[0] === 'environment' ? cause[1] : cause[0];
  return {
    name: 'no-shared-network',
    promise: 'answers',
    breaks: msg('cannotReach', service.name, other),
    why: msg('doesNotResolve', place ?? '', other),
    guesses: acceptedGuess(
      service,
      'no-shared-network',
      msg('connectsByName', service.name, other),
      `it does not connect to ${other}`,
    ),
    cause,
  };
}

/** A label or a hostname may well select managers. */
function isPlaced({ spec }: StackService): boolean {
  return spec.task.placement.constraints.some((each) => !each.includes('node.platform.'));
}

/** The Docker socket of a service that needs that of a manager, and may run anywhere. */
export function unplacedSocket(service: StackService): Storage | undefined {
  const { profile, spec, storage, proxyFiles } = service;
  const settings = [settingsOf(spec.task.container), ...(proxyFiles?.settings ?? [])].join(' ');
  const [options, unless] = rowOf(profile).needsManager ?? [];
  if (isPlaced(service) || !options?.test(settings) || unless?.test(settings)) return undefined;
  return storage.find(({ source }) => source.endsWith('/docker.sock'));
}

export function needsManager({ service, trial, swarm, all }: Subject): Violation | undefined {
  if (trial.group !== 'deploy' || swarm.workers === 0) return undefined;
  const { name, routing } = service;
  const violation = { name: 'needs-manager', promise: 'answers', guesses: workersGuess(swarm) } as const;
  const socketProxy = all.find((each) => each.name === routing?.socketProxy);
  if (socketProxy !== undefined && !isPlaced(socketProxy))
    return {
      ...violation,
      breaks: msg('blindOnWorker', socketProxy.name),
      why: msg('asksSocketProxy', name, socketProxy.name),
      cause: [],
    };
  const socket = unplacedSocket(service);
  if (socket === undefined) return undefined;
  return {
    ...violation,
    breaks: msg('blindOnWorker', name),
    why: msg('asksSocket'),
    cause: ['volumes', socket.target],
  };
}

/** Finds replicas that discover each other through `tasks.SERVICE`. DNS lists only healthy tasks. */
export function membersApart({ service, trial }: Subject): Violation | undefined {
  if (trial.group !== 'deploy' || !definesHealthCheck(service)) return undefined;
  const { env, command, args } = service.spec.task.container;
  const names = [service.name, service.fullName].map((name) => `tasks.${name}`);
  const name = [...env, ...command, ...args]
    .flatMap((text) => text.split(/[^\w.-]/))
    .find((word) => names.includes(word));
  if (name === undefined) return undefined;
  return {
    name: 'members-apart',
    promise: 'back',
    breaks: msg('membersApart', service.name),
    why: msg('noAddressUntilHealthy', name),
    guesses: acceptedGuess(
      service,
      'members-apart',
      msg('healthyAfterLookup'),
      'a replica is healthy on its own',
    ),
    cause: ['healthcheck'],
  };
}
