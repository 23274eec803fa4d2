// Judges servers with several replicas. Replication protocols are not simulated, so this reasons from the deployment.

import { settingsFileOf, settingsOf } from '../../../simulation/model/images/data-directory.ts';
import { peerOptions } from '../../../simulation/model/images/known-images.ts';
import { isReadReplica } from '../../../simulation/model/images/service-profile.ts';
import { clusterOf, hasOneAddress } from '../../project/services/services.ts';
import { msg } from '../catalogue/message.ts';
import type { Guess } from '../finding.ts';
import {
  dataGuess,
  noClusterGuess,
  scopeGuess,
  severalMachinesGuesses,
  singleWriterGuess,
} from './guesses.ts';
import type { ServiceTrial, Violation } from './violation.ts';

export const replicaJudges = [divergingReplicas, swappedData];

/** Finds servers that each have their own data, although clients reach them by one name or one port. */
function divergingReplicas(subject: ServiceTrial): Violation | undefined {
  const { name, spec, replicas, storage } = subject.service;
  if (subject.trial.group !== 'deploy' || replicas < 2 || !hasOneAddress(subject.service)) return undefined;
  const guesses = unrelatedGuesses(subject);
  // Replicas of a single writer with files are judged by those files.
  const hasFiles = storage.some(({ holdsData, source }) => holdsData && !source.includes('{{'));
  if (guesses === undefined || (hasFiles && subject.service.role === 'single writer')) return undefined;
  const isGlobal = spec.mode.kind === 'global';
  return {
    name: 'replicas-diverge',
    concern: 'data',
    breaks: msg('dataDiverges', name),
    why: msg('noReplication', isGlobal, replicas),
    guesses: [...guesses, ...(isGlobal ? severalMachinesGuesses(subject) : [])],
    cause: ['deploy', isGlobal ? 'mode' : 'replicas'],
  };
}

/** The guesses needed to conclude that the replicas do not replicate. Undefined if they do, or do not need to. */
function unrelatedGuesses(subject: ServiceTrial): readonly Guess[] | undefined {
  const { service, all, swarm } = subject;
  const { name, role, profile, spec, hasEnvFile } = service;
  const { container } = spec.task;
  const hasUnreadSettings =
    hasEnvFile ||
    profile.isRebuilt ||
    profile.stated.base !== undefined ||
    settingsFileOf(profile, container) !== undefined;
  if (role === 'quorum member') {
    const mayHavePeers =
      hasUnreadSettings || peerOptions.test(settingsOf(container)) || clusterOf(service, all).length > 1;
    return mayHavePeers || swarm.settings.roles.has(name) ? undefined : noClusterGuess(subject);
  }
  if (
    role !== 'single writer' ||
    profile.writer !== 'single' ||
    profile.data?.length === 0 ||
    isReadReplica(profile, container)
  )
    return undefined;
  return hasUnreadSettings || profile.kind === undefined || profile.embeddedDatabase !== undefined
    ? singleWriterGuess(service, msg('nothingReplicates'), 'own')
    : [];
}

const slotTemplate = /\{\{\s*\.Task\.Slot\s*\}\}/;

/** Finds replicas that are named after their slot, while their files belong to a machine. */
function swappedData(subject: ServiceTrial): Violation | undefined {
  const { service, trial } = subject;
  const { name, spec, storage, hosts, profile } = service;
  const { hostname, env } = spec.task.container;
  if (trial.group !== 'power cut' || spec.mode.kind !== 'replicated' || new Set(hosts).size < 2)
    return undefined;
  const variable = env.find((each) => slotTemplate.test(each))?.split('=')[0];
  const volume = storage.find(({ scope, holdsData }) => scope === 'local' && holdsData);
  const identity = slotTemplate.test(hostname) ? 'hostname' : variable;
  if (identity === undefined || volume === undefined) return undefined;
  return {
    name: 'data-swapped',
    concern: 'data',
    breaks: msg('dataSwapped', name, volume.source.includes('.Task.')),
    why: msg('identityFromSlot', identity, volume.name),
    guesses: [
      ...scopeGuess(volume),
      ...(profile.isClustered ? [] : dataGuess(service, msg('oneIdentity', volume.target))),
    ],
    cause: ['volumes', volume.target],
  };
}
