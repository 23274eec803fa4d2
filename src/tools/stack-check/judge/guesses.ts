// The guesses behind findings. A guess is a fact that the check assumes because the user's files leave it
// open, and comes with the swarmlab.yml setting that corrects it. Each function returns an empty list if the
// files state the fact. A finding with a guess is a warning, and a finding without one is an error.
// `profile.stated` has the facts about an image that are not guessed. `swarm.isReal` marks a copy of the
// user's swarm, whose machines need no guesses.

import type { NoNode } from '../../../lab/observe/cause/cause.ts';
import type { Storage } from '../../../lab/observe/data/storage.ts';
import type { Content } from '../../../lab/observe/service-settings.ts';
import { usableConstraints } from '../../../simulation/model/constraint.ts';
import { parseDuration, second } from '../../../simulation/model/duration.ts';
import { untagged } from '../../../simulation/model/images/image.ts';
import { stackOf } from '../../../simulation/model/images/service-profile.ts';
import { isOneMachine, needsRole, smallestSwarm } from '../../project/cluster/size.ts';
import type { FindingName } from '../../project/load/finding-records.ts';
import type { Settings } from '../../project/load/settings.ts';
import { memoryOf } from '../../project/services/memory.ts';
import {
  hasHealthCheck,
  hasHostPort,
  isPinned,
  ownServices,
  type StackService,
  startsFirst,
} from '../../project/services/services.ts';
import { inEnglish, list, type Message, msg } from '../catalogue/message.ts';
import type { Finding, Guess } from '../finding.ts';
import type { Deployed, ServiceTrial } from './violation.ts';

type Placed = Pick<ServiceTrial, 'service' | 'swarm'>;

/** `message` says what is assumed. Setting `value` at the key path `at` in swarmlab.yml says otherwise. */
function guess(
  isGuessed: boolean,
  message: Message,
  at: readonly string[],
  value: Content,
): readonly Guess[] {
  return isGuessed ? [{ text: inEnglish(message), message, correction: { at, value } }] : [];
}

function imageKey({ image, imageVariable }: StackService, key: string): readonly string[] {
  return ['images', imageVariable ?? untagged(image), key];
}

export function heapGuess(service: StackService): readonly Guess[] {
  const text = msg('usesWholeHeap', service.name);
  return guess(memoryOf(service)?.isGuessed === true, text, imageKey(service, 'memory'), '128m');
}

export function startupGuess(service: StackService): readonly Guess[] {
  const { respondsAfter, stated } = service.profile;
  const text = msg('respondsAfter', service.image, respondsAfter);
  return guess(stated.respondsAfter === undefined, text, imageKey(service, 'responds_after'), '1s');
}

export function healthCheckGuess(service: StackService): readonly Guess[] {
  const isDisabled = service.spec.task.container.healthCheck?.test[0] === 'NONE';
  const isGuessed = service.profile.hasHealthCheck === undefined && !hasHealthCheck(service) && !isDisabled;
  return guess(isGuessed, msg('noOwnCheck'), imageKey(service, 'healthcheck'), true);
}

export function badReleaseGuess(service: StackService): readonly Guess[] {
  const text = msg('releaseCanFail', untagged(service.image));
  return guess(
    service.profile.stated.releasesWork === undefined,
    text,
    imageKey(service, 'releases_work'),
    true,
  );
}

/** The correction, 143, is the exit code of a program that SIGTERM itself ends, such as a JVM. */
export function cleanExitGuess(service: StackService): readonly Guess[] {
  const text = msg('exitsWithZero');
  return guess(service.profile.stated.stopCode === undefined, text, imageKey(service, 'stop_code'), 143);
}

/**
 * Guesses that a stopping task no longer serves. Empty with `stops_in: ignores`, or if the task certainly
 * ends within one poll interval.
 * @param interval between two polls of the proxy, in microseconds
 */
export function stopsServingGuess(service: StackService, interval: number): readonly Guess[] {
  const { stopsIn } = service.profile.stated;
  const { stopGracePeriod = 10 * second } = service.spec.task.container;
  const mayStopSlowly =
    stopsIn === undefined || (stopsIn !== 'ignores' && parseDuration(stopsIn) >= interval);
  const text = msg('stopsServing', service.name);
  return guess(mayStopSlowly && stopGracePeriod >= interval, text, imageKey(service, 'stops_in'), 'ignores');
}

export function earlyExitGuess(service: StackService, store: string): readonly Guess[] {
  const isGuessed = service.profile.stated.retriesConnections === undefined;
  const text = msg('exitsWithout', store);
  return guess(isGuessed, text, imageKey(service, 'retries_connections'), true);
}

/** @param otherwise the data directories if the guess is wrong */
export function dataGuess(
  service: StackService,
  text: Message,
  otherwise: readonly string[] = [],
): readonly Guess[] {
  return guess(service.profile.stated.data === undefined, text, imageKey(service, 'data'), otherwise);
}

/** Guesses that the files in a mount matter, unless the image is a database or has known data directories. */
export function keptFilesGuess(service: StackService, { target }: Storage): readonly Guess[] {
  const { data, isDatabase } = service.profile;
  return data === undefined && !isDatabase ? dataGuess(service, msg('filesMatter', target)) : [];
}

export function singleWriterGuess(
  service: StackService,
  text: Message,
  otherwise: 'own' | 'any',
): readonly Guess[] {
  return guess(service.profile.stated.writer === undefined, text, imageKey(service, 'writer'), otherwise);
}

export function noClusterGuess({ service: { name }, swarm }: Placed): readonly Guess[] {
  const text = msg('formsNoCluster');
  return guess(!swarm.settings.roles.has(name), text, ['roles', name], 'quorum member');
}

export function scopeGuess({ name, scope, isScopeGuessed }: Storage, text?: Message): readonly Guess[] {
  const isShared = scope === 'shared';
  return guess(
    isScopeGuessed,
    text ?? msg('onSharedStorage', name, isShared),
    ['storage', name],
    isShared ? 'local' : 'shared',
  );
}

export function isOnManagers({ spec }: StackService): boolean {
  return needsRole({ constraints: usableConstraints(spec.task.placement.constraints) }, 'manager');
}

export function isOnWorkers({ spec }: StackService): boolean {
  return needsRole({ constraints: usableConstraints(spec.task.placement.constraints) }, 'worker');
}

/** The labels that the constraints of a service require, as `KEY=VALUE`. */
export function labelsOf({ spec }: StackService): readonly string[] {
  return usableConstraints(spec.task.placement.constraints)
    .filter(({ operator, label }) => operator === '==' && label !== '')
    .map(({ label, value }) => `${label}=${value}`);
}

/** Whether its replicas cannot all run on one machine. */
function needsSeveralMachines(service: StackService): boolean {
  const { spec, replicas } = service;
  const perMachine =
    hasHostPort(service) && service.port !== undefined ? 1 : spec.task.placement.maxReplicas || replicas;
  return spec.mode.kind === 'replicated' && replicas > perMachine;
}

/** Guesses that the constraints allow several machines, unless some service could not run otherwise. */
export function severalMachinesGuesses(subject: Deployed): readonly Guess[] {
  if (subject.swarm.isReal) return [];
  const guesses = severalEligibleGuesses(subject);
  return guesses.length > 0 ? guesses : secondMachineGuesses(subject.all, subject.swarm.settings);
}

/** Guesses a second machine for a project that fits on one. Correcting it needs both `managers` and `workers`. */
export function secondMachineGuesses(all: readonly StackService[], settings: Settings): readonly Guess[] {
  if (!isOneMachine(smallestSwarm(all, settings))) return [];
  const text = msg('severalMachines');
  return [
    ...guess(settings.managers === undefined, text, ['managers'], 1),
    ...guess(settings.workers === undefined, text, ['workers'], 0),
  ];
}

export function oneMachineGuess({ workers }: Settings): readonly Guess[] {
  return guess(true, msg('oneMachine'), [workers === undefined ? 'workers' : 'managers'], 3);
}

export function isAboutSize({ correction: { at } }: Guess): boolean {
  return at[0] === 'managers' || at[0] === 'workers';
}

/** The fields of a finding that follow from its guesses. */
export function gradeOf(guesses: readonly Guess[]): Pick<Finding, 'severity' | 'guesses' | 'assumes'> {
  if (guesses.length === 0) return { severity: 'error', guesses };
  return { severity: 'warning', guesses, assumes: [...new Set(guesses.map(({ text }) => text))].join('; ') };
}

export function stackCount(services: readonly StackService[]): number {
  return new Set(ownServices(services).map(({ spec }) => stackOf(spec))).size;
}

function managersGuess(
  { settings }: ServiceTrial['swarm'],
  onManagers: readonly StackService[],
): readonly Guess[] {
  const text = withRiskOfOneMachine(msg('severalManagers'), onManagers);
  return guess(settings.managers === undefined, text, ['managers'], 1);
}

/** The node labels that the service requires and that, as far as the files say, only one machine may have. */
export function guessedLabels({
  service,
  all,
  swarm,
}: Pick<Deployed, 'service' | 'all' | 'swarm'>): readonly string[] {
  const spread = all.filter(needsSeveralMachines).flatMap(labelsOf);
  return labelsOf(service).filter(
    (label) => !swarm.isReal && !spread.includes(label) && !swarm.settings.labels.has(label),
  );
}

function severalEligibleGuesses({ service, all, swarm }: Deployed): readonly Guess[] {
  const { settings } = swarm;
  const labels = guessedLabels({ service, all, swarm });
  const mayHaveOneWorker =
    isOnWorkers(service) && settings.workers === undefined && smallestSwarm(all, settings).workers === 1;
  const mayHaveOneManager = isOnManagers(service) && smallestSwarm(all, settings).managers === 1;
  return [
    ...labels.flatMap((label) => {
      const labelled = all.filter((each) => labelsOf(each).includes(label));
      const text = withRiskOfOneMachine(msg('severalLabelled', label), labelled);
      return guess(true, text, ['labels', label], 1);
    }),
    ...guess(mayHaveOneWorker, msg('severalWorkers'), ['workers'], 1),
    ...(mayHaveOneManager ? managersGuess(swarm, all.filter(isOnManagers)) : []),
  ];
}

/**
 * Adds a warning to the guess if a start-first update would hang on a single machine. Correcting the guess
 * would reveal that error, which is real on such a swarm.
 */
function withRiskOfOneMachine(text: Message, services: readonly StackService[]): Message {
  const stuck = services.filter(
    (each) =>
      each.spec.mode.kind === 'replicated' &&
      startsFirst(each) &&
      ((hasHostPort(each) && each.port !== undefined) ||
        each.spec.task.placement.maxReplicas === each.replicas),
  );
  const names = stuck.map(({ name }) => name);
  return names.length === 0 ? text : msg('wouldHang', text, list(names));
}

export function workersGuess({ isReal, settings }: ServiceTrial['swarm']): readonly Guess[] {
  return guess(!isReal && settings.workers === undefined, msg('hasWorkers'), ['workers'], 0);
}

export const largeIngress = '10.11.0.0/16';

export function ingressGuess({ isReal, settings }: ServiceTrial['swarm']): readonly Guess[] {
  const isGuessed = !isReal && settings.ingress === undefined;
  return guess(isGuessed, msg('ingressNoLarger'), ['ingress'], largeIngress);
}

/** Guesses that the user's machines have no more room than the simulated ones. */
export function roomGuess(
  { service, swarm }: Placed,
  finding: FindingName,
  { lacks }: NoNode,
): readonly Guess[] {
  if (swarm.isReal) return [];
  const placed = { service, swarm };
  if (lacks !== 'resources') return moreMachinesGuess(placed);
  return [
    ...machineSizeGuesses(placed, finding),
    ...(fitsOneMachine(placed) ? moreMachinesGuess(placed) : []),
  ];
}

function fitsOneMachine({ service, swarm }: Placed): boolean {
  const { cpus = 0, memory = 0 } = swarm.machineSize ?? {};
  const { nanoCpus, memoryBytes } = service.spec.task.reservations;
  return nanoCpus <= cpus * 1e9 && memoryBytes <= memory * 1024 ** 3;
}

function moreMachinesGuess({ service, swarm }: Placed): readonly Guess[] {
  // More machines do not help a global service, or a service that is pinned to its local data.
  if (
    service.spec.mode.kind === 'global' ||
    service.storage.some(({ scope, holdsData }) => scope === 'local' && holdsData && isPinned(service))
  )
    return [];
  if (isPinned(service))
    return labelsOf(service).flatMap((label) =>
      guess(
        !swarm.settings.labels.has(label),
        msg('noMoreLabelled', label),
        ['labels', label],
        service.replicas + 1,
      ),
    );
  const role = isOnManagers(service) ? 'managers' : 'workers';
  const text = msg('noMoreNodes', swarm[role], role);
  return guess(swarm.settings[role] === undefined, text, [role], swarm[role] + 2);
}

function machineSizeGuesses({ service, swarm }: Placed, finding: FindingName): readonly Guess[] {
  const { settings, machineSize: { cpus = 0, memory = 0 } = {} } = swarm;
  const { nanoCpus, memoryBytes } = service.spec.task.reservations;
  const text = msg('machinesNoLarger');
  // The task reserves only generic resources. swarmlab.yml has no setting for them, so offer `accept:`.
  if (nanoCpus + memoryBytes === 0) return acceptedGuess(service, finding, text, 'our machines have room');
  return [
    ...guess(nanoCpus > 0 && settings.cpus === undefined, text, ['cpus'], 2 * cpus),
    ...guess(memoryBytes > 0 && settings.memory === undefined, text, ['memory'], `${Math.ceil(2 * memory)}g`),
  ];
}

/** A guess that no setting describes. The user corrects it by accepting the finding. */
export function acceptedGuess(
  { name }: StackService,
  finding: FindingName,
  message: Message,
  reason: string,
): readonly Guess[] {
  const value = { finding, service: name, severity: 'warning', reason };
  return [{ text: inEnglish(message), message, correction: { at: ['accept'], value, adds: true } }];
}
