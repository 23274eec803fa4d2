// Which services use the same files.

import type { Storage } from '../../../lab/observe/data/storage.ts';
import { needsExclusiveAccess, type StackService } from './services.ts';

/**
 * The other services with which a service means to share a local volume or directory: at least one of the two
 * writes to it. Databases that only use the same name do not, and neither do per-machine agents.
 */
export function volumeSharers(
  service: StackService,
  volume: Storage,
  all: readonly StackService[],
): readonly StackService[] {
  const { scope, source } = volume;
  if (scope !== 'local' || source.includes('{{') || !isReplicated(service)) return [];
  // Host directories with settings are rarely marked read-only.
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

/** Whether both run the same program, which needs its files to itself. */
export function areRivals(one: StackService, other: StackService): boolean {
  const { kind, embeddedDatabase } = one.profile;
  // Applications share media and downloads, and their workers share the database.
  if (embeddedDatabase !== undefined) return false;
  return kind !== undefined && kind === other.profile.kind && [one, other].every(needsExclusiveAccess);
}

function isReplicated({ spec: { mode } }: StackService): boolean {
  return mode.kind === 'replicated' || mode.kind === 'replicated-job';
}
