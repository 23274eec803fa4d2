// The rules of `swarmlab check` for bind mounts. Swarm neither creates nor copies the source of a bind mount, so the
// mount can tie a service to the machines that have the path.

import { isSettingsFile, type Storage } from '../../../lab/observe/data/storage.ts';
import { isPinned } from '../../project/services/services.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import { scopeGuess, severalMachinesGuesses } from './guesses.ts';
import type { ServiceTrial, Violation } from './violation.ts';

export const pathJudges = [pathOnSeveralMachines, missingPath];

/** Whether a machine is assumed to have a mount's source in reality. False if only ../host-paths.ts has created it. */
export function hasMountSource(
  { swarm }: Pick<ServiceTrial, 'swarm'>,
  { type, scope, source }: Storage,
  machine: string,
): boolean {
  return type !== 'bind' || scope !== 'local' || swarm.suppliedPaths.get(machine)?.includes(source) !== true;
}

/** Finds a task on a machine that would reject it, because it lacks the source of a bind mount. */
export function missingPath(subject: ServiceTrial): Violation | undefined {
  const { name, storage, hosts } = subject.service;
  const lacking = storage.filter((each) =>
    subject.seen.machines.some((machine) => !hasMountSource(subject, each, machine)),
  );
  const mount = worstOf(lacking);
  if (mount === undefined || subject.trial.group === 'bad image') return undefined;
  const why = isSettingsFile(mount.target)
    ? msg('fileNotCopied', mount.name)
    : msg('pathMissing', mount.name, name);
  return tiedBy(subject, mount, why, msg('onlyWhereItRan', mount.name, list([...new Set(hosts)]), name));
}

/**
 * Finds a service on several machines that mounts files from one: a relative path is next to the stack file.
 * The simulation has put the path wherever a replica started, so no task was rejected.
 */
function pathOnSeveralMachines(subject: ServiceTrial): Violation | undefined {
  const { service, trial } = subject;
  const { name, spec, storage, hosts } = service;
  const machines = new Set(hosts).size;
  // Skip a pinned service: an operator who chooses its machines has also prepared their files.
  if (trial.group !== 'deploy' || machines < 2 || isPinned(service)) return undefined;
  const isFromOneMachine = ({ name: path, holdsData }: Storage): boolean =>
    /^(?:\.|\$\{?PWD\b)/.test(path) ||
    (spec.mode.kind === 'replicated' && !holdsData && service.profile.writer === 'any');
  const mount = worstOf(
    storage.filter((each) => each.type === 'bind' && each.scope === 'local' && isFromOneMachine(each)),
  );
  if (mount === undefined) return undefined;
  const why = msg('pathNotCopied', name, machines, mount.name);
  return tiedBy(subject, mount, why, msg('onlyWhereCreated', mount.name));
}

/** Picks the mount to report, preferably one with data, because a service gets one finding for all its bind mounts. */
function worstOf(mounts: readonly Storage[]): Storage | undefined {
  return mounts.find(({ holdsData }) => holdsData) ?? mounts[0];
}

/** @param holders the text of the guess about which machines have the path */
function tiedBy(subject: ServiceTrial, mount: Storage, why: Message, holders: Message): Violation {
  const { name, hosts, profile } = subject.service;
  const isSplit = mount.holdsData && profile.writer !== 'own' && new Set(hosts).size > 1;
  return {
    name: 'machine-tied',
    concern: 'back',
    breaks: msg('cannotMove', name),
    ...(isSplit && {
      alsoBreaks: msg('copiesDiffer', mount.name, name),
    }),
    why,
    guesses: [...scopeGuess(mount, holders), ...severalMachinesGuesses(subject)],
    cause: ['volumes', mount.target],
  };
}
