// Finds the problems that the stack check sees without injecting any failure: a service never comes up, or
// its replicas cannot discover each other. judge.ts turns each `Violation` into a finding of the report.

import type { NoNode } from '../../../lab/observe/cause/cause.ts';
import { noAttachments } from '../../../simulation/agent/task.ts';
import { formatDuration, parseDuration } from '../../../simulation/model/duration.ts';
import { mistakeIn } from '../../../simulation/model/health-test.ts';
import { isIngressFull, type Trouble } from '../../project/deploy/trouble.ts';
import { certainRefusal } from '../../project/services/refusals.ts';
import { definesHealthCheck, type StackService } from '../../project/services/services.ts';
import { healthTimeout } from '../../project/services/timing.ts';
import { msg } from '../catalogue/message.ts';
import { acceptedGuess, ingressGuess, roomGuess } from './guesses.ts';
import { refusalReason } from './refusal.ts';
import type { Reason, ServiceTrial, Surroundings, Violation } from './violation.ts';

export const startJudges = [membersApart];

/**
 * Explains why a service did not come up. Tries the specific causes first, and else quotes the task's error.
 */
export function neverUp(service: StackService, trouble: Trouble, swarm: Surroundings): Violation {
  const { obstacle, loss, error } = trouble;
  const { name, spec, profile } = service;
  const symptom = { concern: 'back', breaks: msg('neverComesUp', name) } as const;
  const full = networkFull(trouble, swarm);
  if (full !== undefined) return { ...full, ...symptom };
  if (obstacle?.kind === 'no node')
    return {
      ...symptom,
      name: 'never-comes-up',
      why: error,
      cause: settingThatLimits(obstacle),
      guesses: roomGuess({ service, swarm }, 'never-comes-up', obstacle),
    };
  const check = spec.task.container.healthCheck;
  const mistake = mistakeIn(check?.test);
  if (mistake !== undefined)
    return {
      ...symptom,
      name: 'never-comes-up',
      why: msg('testMistake', mistake),
      cause: ['healthcheck', 'test'],
    };
  const timeout = check && healthTimeout(check);
  // The health check gives up before the program responds. This needs no guess, because a startup time that
  // is only assumed is always shorter than the timeout.
  if (timeout !== undefined && timeout <= parseDuration(profile.respondsAfter)) {
    return {
      ...symptom,
      name: 'never-comes-up',
      why: msg('checkGivesUp', formatDuration(timeout)),
      cause: ['healthcheck'],
    };
  }
  if (trouble.refusal?.reason === 'locked')
    return {
      ...symptom,
      name: 'never-comes-up',
      why: msg('whyImageExits', service.image, trouble.refusal),
      cause: ['deploy', 'replicas'],
    };
  const refusal = certainRefusal(service);
  if (refusal !== undefined && (loss === 'refusal' || loss === 'error'))
    return {
      ...symptom,
      name: 'never-comes-up',
      breaks: msg('exitsAtStartup', name),
      ...refusalReason(service.image, refusal),
    };
  if (loss === 'unhealthy')
    return {
      ...symptom,
      name: 'never-comes-up',
      why: msg('checkFails'),
      cause: ['healthcheck', 'test'],
    };
  return {
    ...symptom,
    name: 'never-comes-up',
    why: error || msg('keepsExiting'),
    cause: [],
    guesses: /no quota support/.test(error)
      ? acceptedGuess(service, 'never-comes-up', msg('noQuotas'), 'our file systems have quotas')
      : [],
  };
}

/** The path of the stack file key that keeps the scheduler from finding a node. */
export function settingThatLimits({ lacks }: NoNode): readonly string[] {
  return lacks === 'resources' ? ['deploy', 'resources', 'reservations'] : ['deploy', 'placement'];
}

/** Explains a task that cannot start because a network has no free IP address. Undefined for other causes. */
export function networkFull(
  trouble: Trouble,
  swarm: Surroundings,
): (Reason & Pick<Violation, 'name'>) | undefined {
  const { obstacle, error } = trouble;
  const networks = obstacle?.kind === 'no address' ? obstacle.networks : [];
  if (networks.length === 0 && error !== noAttachments) return undefined;
  const names = networks.map(({ name, subnets }) => (subnets ? `${name} (${subnets})` : name));
  const why = names.length > 0 ? msg('networkFull', names.join(', ')) : error;
  return isIngressFull(trouble)
    ? { name: 'network-full', why, cause: ['ports'], guesses: ingressGuess(swarm) }
    : { name: 'network-full', why, cause: ['networks'] };
}

/**
 * Finds a service that has a health check and looks up its own `tasks.SERVICE` name. DNS lists only healthy
 * tasks, so replicas that need their peers in order to become healthy never find each other.
 */
function membersApart({ service, trial }: ServiceTrial): Violation | undefined {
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
