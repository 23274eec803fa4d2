// Judges data safety: whether a service finds its data wherever it runs, and is its only writer.

import { isDataTarget, type Storage } from '../../../lab/observe/data/storage.ts';
import { settingsFileOf } from '../../../simulation/model/images/data-directory.ts';
import {
  holdsEmbeddedDatabase,
  knownDatabasePath,
} from '../../../simulation/model/images/embedded-database.ts';
import { rowOf } from '../../../simulation/model/images/image-profile.ts';
import { isIn } from '../../../simulation/model/images/known-images.ts';
import {
  hidingVolume,
  losesNodeName,
  mountNear,
  unkeptData,
  unkeptPath,
} from '../../../simulation/model/images/persistence.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';
import { hasOldDataMount } from '../../project/services/refusals.ts';
import {
  hasOneAddress,
  localData,
  needsExclusiveAccess,
  type StackService,
  startsFirst,
} from '../../project/services/services.ts';
import { areRivals, volumeSharers } from '../../project/services/sharing.ts';
import { list, type Message, msg, type Text } from '../catalogue/message.ts';
import type { Guess } from '../finding.ts';
import {
  acceptedGuess,
  dataGuess,
  keptFilesGuess,
  scopeGuess,
  severalMachinesGuesses,
  singleWriterGuess,
} from './guesses.ts';
import { hasMountSource } from './paths.ts';
import type { Deployed, Reason, ServiceTrial, Violation } from './violation.ts';

export const dataJudges = [dataLost, twoWriters];

function dataLost(subject: ServiceTrial): Violation | undefined {
  const { service, trial, seen } = subject;
  const unpersisted = whyNotPersisted(subject);
  const isLost = seen.losses.some(({ path }) => path === unkeptPath(service));
  if (unpersisted === undefined || !isLost || trial.group === 'deploy') {
    const hasDataInVolume = unpersisted === undefined || rowOf(service.profile).needsAllData;
    if (!hasDataInVolume) return undefined;
    return trial.group === 'deploy' ? splitVolume(subject) : leftBehind(subject);
  }
  return {
    name: 'data-not-in-volume',
    concern: 'data',
    breaks: msg('losesData', service.name),
    ...unpersisted,
  };
}

/** Explains why a new container cannot find the data of the previous one; undefined if it can. */
function whyNotPersisted(subject: ServiceTrial): Reason | undefined {
  const { service } = subject;
  const { profile, storage } = service;
  if (losesNodeName(service))
    return {
      why: msg('newHostname', profile.kind ?? ''),
      cause: ['hostname'],
    };
  const unkept = unkeptData(service);
  if (unkept === undefined || hasOldDataMount(service)) return undefined;
  const { path } = unkept;
  const inMemory = service.spec.task.container.mounts.find(
    (mount) => backingOf(mount).kind === 'tmpfs' && path !== undefined && isIn(path, mount.target),
  );
  if (inMemory !== undefined)
    return { why: msg('volumeInMemory', inMemory.target), cause: ['volumes', inMemory.target] };
  const { needsAllData, data: usual } = rowOf(profile);
  const directory = path ?? msg('dataDirectory');
  const near = mountNear(service, path);
  const doubts = dataDirectoryGuess(service, directory);
  // Correcting the guess would only exchange this finding for `data-left-behind`.
  const isLostEitherWay = doubts.length > 0 && profile.isDatabase && leavesEveryMountBehind(subject);
  const guesses = isLostEitherWay ? [] : doubts;
  const eitherWay = (why: Message): Message => (isLostEitherWay ? msg('lostEitherWay', why) : why);
  if (path === undefined || near === undefined) {
    const stray = storage.find(({ target, holdsData }) => !holdsData && usual?.includes(target));
    const why = msg('notMounted', directory, Boolean(needsAllData && mountNear(service, undefined)));
    return {
      why: eitherWay(stray ? msg('strayMount', why, stray.name, stray.target) : why),
      guesses,
      cause: ['volumes'],
    };
  }
  return {
    why: eitherWay(
      isIn(path, near.target)
        ? msg('hiddenMount', hidingVolume(service, near.target, path) ?? path, near.name, near.target)
        : msg('mountedBelow', path, near.name, near.target),
    ),
    guesses,
    cause: ['volumes', near.target],
  };
}

/** Whether the service has moved, and all of its writable mounts certainly exist separately on each machine. */
function leavesEveryMountBehind(subject: ServiceTrial): boolean {
  const { service, seen } = subject;
  const writable = service.storage.filter(({ readOnly, scope }) => !readOnly && scope !== 'system');
  return (
    writable.length > 0 &&
    writable.every(({ scope, isScopeGuessed }) => scope === 'local' && !isScopeGuessed) &&
    seen.machines.some((machine) => !service.hosts.includes(machine)) &&
    severalMachinesGuesses(subject).length === 0
  );
}

/** Guesses that data is in the usual directory. That is certain for a database, unless an unread file may move it. */
function dataDirectoryGuess(service: StackService, path: Text): readonly Guess[] {
  const { profile, spec, storage, hasEnvFile } = service;
  const file = settingsFileOf(profile, spec.task.container);
  const writable = storage.filter(
    ({ readOnly, scope, target }) =>
      !readOnly &&
      scope !== 'system' &&
      isDataTarget(target, { ...profile, data: undefined }) &&
      target !== file,
  );
  const elsewhere = writable.slice(0, 1).map(({ target }) => target);
  if (file !== undefined) return dataGuess(service, msg('fileLeavesData', file, path), elsewhere);
  if (!profile.isDatabase) return dataGuess(service, msg('dataMatters'), elsewhere);
  const mover = hasEnvFile ? 'env_file' : profile.stated.base === undefined ? undefined : 'Dockerfile';
  if (mover !== undefined && elsewhere.length > 0)
    return dataGuess(service, msg('leavesData', mover, path), elsewhere);
  // Without a known directory, the image only has the name of a database.
  return profile.data === undefined && profile.isRebuilt ? dataGuess(service, msg('isDatabase')) : [];
}

/** Finds a local volume that is used on several machines, each of which has its own copy. */
export function splitVolume(subject: Deployed): Violation | undefined {
  const { service, all } = subject;
  const { name, storage, hosts, profile, role } = service;
  for (const volume of storage) {
    const sharers = volumeSharers(service, volume, all);
    const other = sharers.find(
      (each) => new Set([...placesOf(service), ...placesOf(each)]).size > 1 && placesOf(each).length > 0,
    );
    if (other === undefined) continue;
    return {
      name: 'volume-split',
      concern: 'data',
      breaks: msg('seeDifferentFiles', name, other.name, volume.name),
      why: msg(
        'sharersApart',
        msg('separateStorage', volume.type === 'bind'),
        name,
        role === 'job',
        machinesOf(service),
        other.name,
        machinesOf(other),
      ),
      guesses: [
        ...severalMachinesGuesses(subject),
        ...scopeGuess(volume),
        ...sharedFilesGuess(subject, volume),
      ],
      cause: ['volumes', volume.target],
    };
  }
  // Clients expect one set of data behind the name of a server, even if it runs on every machine.
  const isOneServer = role === 'single writer' && hasOneAddress(service);
  const volume = (
    isOneServer
      ? storage.filter(({ scope, holdsData }) => scope === 'local' && holdsData)
      : localData(service)
  ).find(({ source }) => !source.includes('{{'));
  if (
    volume === undefined ||
    new Set(hosts).size < 2 ||
    profile.writer === 'own' ||
    role === 'quorum member' ||
    role === 'proxy'
  )
    return undefined;
  return {
    name: 'data-left-behind',
    concern: 'data',
    breaks: msg('replicasSeeDifferentFiles', name, volume.name),
    ...localDataReason(
      subject,
      volume,
      msg('replicasApart', msg('separateStorage', volume.type === 'bind'), machinesOf(service)),
    ),
  };
}

/** The machines of a service. A job may use any allowed machine, because each run is placed again. */
function placesOf({ role, hosts, allowedHosts }: StackService): readonly string[] {
  return role === 'job' ? allowedHosts : hosts;
}

function machinesOf(service: StackService): Message {
  return list([...new Set(placesOf(service))]);
}

function leftBehind(subject: ServiceTrial): Violation | undefined {
  const { service, seen } = subject;
  const [loss] = seen.losses.flatMap(({ path, ...move }) =>
    service.storage.filter(({ target }) => target === path).map((volume) => ({ volume, ...move })),
  );
  if (loss === undefined) return undefined;
  const { volume, from, to } = loss;
  // A machine that lacks one of its directories rejects the task instead.
  if (!service.storage.every((each) => hasMountSource(subject, each, to))) return undefined;
  // Files that are split from the start are a finding of their own.
  if (!localData(service).includes(volume) && splitVolume(subject) !== undefined) return undefined;
  return {
    name: 'data-left-behind',
    concern: 'data',
    breaks: msg('startsWithoutData', service.name),
    ...localDataReason(
      subject,
      volume,
      msg('staysBehind', volume.type === 'bind', volume.name, from, service.name, to),
    ),
  };
}

/** The reason for a finding about data that stays on a machine, with the guesses on which it depends. */
function localDataReason(subject: Deployed, volume: Storage, why: Message): Reason {
  const { service } = subject;
  const cause = ['volumes', volume.target];
  const placement = [...severalMachinesGuesses(subject), ...scopeGuess(volume)];
  const kept = hasKnownDatabase(service, volume) ? [] : keptFilesGuess(service, volume);
  // Correcting those guesses would only exchange this finding for `two-writers`.
  const wouldShareFiles =
    needsExclusiveAccess(service) &&
    exclusiveAccessGuess(service, volume).length === 0 &&
    service.spec.mode.kind === 'replicated' &&
    (service.replicas > 1 || startsFirst(service)) &&
    !volume.source.includes('{{');
  if (!wouldShareFiles || placement.length === 0) return { why, cause, guesses: [...placement, ...kept] };
  return {
    why: msg('wouldShareFiles', why),
    cause,
    guesses: kept,
  };
}

/** Guesses that services read each other's files in a volume. They might use it only for their logs or caches. */
function sharedFilesGuess({ service, all }: Deployed, volume: Storage): readonly Guess[] {
  const mounts = [service, ...volumeSharers(service, volume, all)].flatMap(({ storage }) =>
    storage.filter(({ source }) => source === volume.source),
  );
  return mounts.some(({ readOnly, holdsData }) => readOnly || holdsData)
    ? []
    : acceptedGuess(service, 'volume-split', msg('readEachOther'), 'each has files of its own there');
}

/** Any overlap is a violation, because it can corrupt the files. */
function twoWriters({ service, trial, seen: { overlap }, all }: ServiceTrial): Violation | undefined {
  if (overlap === undefined) return trial.group === 'deploy' ? secondWriter(service, all) : undefined;
  // A new leader can start a task before the old one has stopped. No stack file prevents that.
  if (trial.group === 'leader lost during an update' && !startsFirst(service)) return undefined;
  const { storage, machines } = overlap;
  // Skip a server that locks its files: the simulated bad image takes no lock, so the good image's trial decides.
  if (trial.group === 'bad image' && machines.length === 1 && service.profile.build?.lock) return undefined;
  const guesses = [
    ...exclusiveAccessGuess(service, storage, machines.length > 1),
    ...(machines.length > 1 ? scopeGuess(storage) : []),
  ];
  const violation = { name: 'two-writers', concern: 'data', guesses } as const;
  const breaks = msg('twoContainersWrite', service.name, storage.name);
  if (overlap.isReplacement) {
    const why = msg(
      'containersOverlap',
      startsFirst(service),
      overlap.seconds,
      service.profile.embeddedDatabase !== undefined,
    );
    const cause = startsFirst(service) ? ['deploy', 'update_config', 'order'] : ['volumes', storage.target];
    return { ...violation, breaks, why, cause };
  }
  const why = msg('replicasShareFiles', list(machines));
  return {
    ...violation,
    breaks,
    why,
    cause: ['deploy', service.spec.mode.kind === 'global' ? 'mode' : 'replicas'],
  };
}

function hasKnownDatabase({ profile }: StackService, { target }: Storage): boolean {
  return knownDatabasePath(profile) !== undefined && holdsEmbeddedDatabase(profile, target);
}

/**
 * Guesses that only one process may use the files. No guess is needed for a known server that keeps its data in that
 * mount. SQLite needs one if the writers share a machine, where its locks work, or if unread settings may name a
 * database server.
 */
function exclusiveAccessGuess(
  service: StackService,
  storage: Storage,
  areMachinesApart = false,
): readonly Guess[] {
  const { profile, spec, hasEnvFile } = service;
  const { kind, data, isDatabase, embeddedDatabase, stated } = profile;
  const hasUnreadSettings =
    hasEnvFile || stated.base !== undefined || settingsFileOf(profile, spec.task.container) !== undefined;
  const isCertain =
    embeddedDatabase === undefined
      ? kind !== undefined && (isDatabase || data !== undefined)
      : areMachinesApart && hasKnownDatabase(service, storage) && !hasUnreadSettings;
  return isCertain ? [] : singleWriterGuess(service, msg('oneProcess', storage.target), 'any');
}

/** Finds another service that runs the same program on the same files. */
function secondWriter(service: StackService, all: readonly StackService[]): Violation | undefined {
  for (const volume of service.storage.filter(({ holdsData }) => holdsData)) {
    const { name, source, target, scope } = volume;
    const other = all
      .filter((each) => each !== service && areRivals(each, service))
      .filter(({ hosts }) => hosts.some((host) => scope === 'shared' || service.hosts.includes(host)))
      .find(({ storage }) => storage.some((each) => each.holdsData && each.source === source));
    if (other === undefined || source.includes('{{')) continue;
    return {
      name: 'two-writers',
      concern: 'data',
      breaks: msg('twoServicesWrite', service.name, other.name, name),
      why: msg('bothShareFiles'),
      guesses: exclusiveAccessGuess(service, volume),
      cause: ['volumes', target],
    };
  }
  return undefined;
}
