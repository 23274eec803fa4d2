// Violations that show without any failure: a service does not come up, or its replicas do not find each other.

import { formatDuration, parseDuration } from '../../../simulation/model/duration.ts';
import { isIngressFull, isOutOfAddresses } from '../../project/deploy/task-error.ts';
import { certainRefusal } from '../../project/services/refusals.ts';
import { definesHealthCheck, type StackService } from '../../project/services/services.ts';
import { healthTimeout } from '../../project/services/timing.ts';
import { msg } from '../catalogue/message.ts';
import { acceptedGuess, ingressGuess, roomGuess } from './guesses.ts';
import { refusalReason } from './refusal.ts';
import type { Reason, Subject, Surroundings, Violation } from './violation.ts';

export const startJudges = [membersApart];

/** @param error the last task error, or an empty string */
export function neverUp(service: StackService, error: string, swarm: Surroundings): Violation {
  const { name, spec, profile } = service;
  const symptom = { concern: 'back', breaks: msg('neverComesUp', name) } as const;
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

/** Finds replicas that discover each other through `tasks.SERVICE`. DNS lists only healthy tasks. */
function membersApart({ service, trial }: Subject): Violation | undefined {
  if (trial.group !== 'deploy' || !definesHealthCheck(service)) return undefined;
  const { env, command, args } = service.spec.task.container;
  const names = [service.name, service.fullName].map((name) => `tasks.${name}`);
  const name = [...env, ...command, ...args]
    .flatMap((text) => text.split(/[^\w.-]/))
    .find((word) => names.includes(word));
  if (name === undefined) return undefined;
  return {
    name: 'members-apart',
    concern: 'back',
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
