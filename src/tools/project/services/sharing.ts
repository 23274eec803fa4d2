// Finds the services that share a local volume or host directory, and so must run on the same machine.

import type { Storage } from '../../../lab/observe/data/storage.ts';
import { needsExclusiveAccess, type StackService } from './services.ts';

/**
 * Returns the other services that share this local volume or directory on purpose: both mount it, and at least one
 * writes to it. Excludes global services, and databases whose volumes merely have the same name.
 */
export function volumeSharers(
  service: StackService,
  volume: Storage,
  all: readonly StackService[],
): readonly StackService[] {
  const { scope, source } = volume;
  if (scope !== 'local' || source.includes('{{') || !isReplicated(service)) return [];
  // A bind mount counts as written only if it holds data, because users rarely mark settings as read-only.
  const isWritten = ({ type, readOnly, holdsData }: Storage): boolean =>
    type === 'bind' ? holdsData : !readOnly;
  return all.filter(
    (other) =>
      other.id !== service.id &&
      isReplicated(other) &&
      !areRivals(service, other) &&
      !areSeparateInstances(service, other) &&
      other.storage.some((each) => each.source === source && (isWritten(volume) || isWritten(each))),
  );
}

/** Whether both run the same command, and the file deliberately puts them on different machines. */
function areSeparateInstances(one: StackService, other: StackService): boolean {
  const program = ({ image, spec }: StackService): string =>
    JSON.stringify([image, spec.task.container.command, spec.task.container.args]);
  const hasOwnPin = (a: StackService, b: StackService): boolean =>
    a.spec.task.placement.constraints.some(
      (each) =>
        /^node\.(?:labels\.|hostname|id).*==/.test(each) && !b.spec.task.placement.constraints.includes(each),
    );
  return program(one) === program(other) && hasOwnPin(one, other) && hasOwnPin(other, one);
}

/** Whether both services run the same program, and that program needs exclusive access to its files. */
export function areRivals(one: StackService, other: StackService): boolean {
  const { kind, embeddedDatabase } = one.profile;
  // An application with an embedded database shares its files on purpose: its media, or its database with its workers.
  if (embeddedDatabase !== undefined) return false;
  return kind !== undefined && kind === other.profile.kind && [one, other].every(needsExclusiveAccess);
}

function isReplicated({ spec: { mode } }: StackService): boolean {
  return mode.kind === 'replicated' || mode.kind === 'replicated-job';
}
