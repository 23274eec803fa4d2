// The safety rules for fixes that can be checked on a service's spec. lab/explain/future/harm.ts checks what the trials
// show. The rules compare a service with and without the fixes, so they cover any combination of remedies.

import { second } from '../../../simulation/model/duration.ts';
import type { Mount, ServiceSpec } from '../../../simulation/model/spec.ts';
import { type StackService, toleratesOverlap } from '../../project/services/services.ts';

/** @returns the rule that the change from `before` to `after` breaks; undefined if it is safe */
export function brokenRule(before: StackService, after: StackService | undefined): string | undefined {
  if (after?.spec.mode.kind !== before.spec.mode.kind) return 'it changes the mode';
  if (after.replicas < before.replicas || after.hosts.length < before.hosts.length)
    return 'it lowers replicas';
  if (before.role === 'quorum member' && after.replicas !== before.replicas)
    return 'it changes the size of a quorum';
  const { constraints } = after.spec.task.placement;
  if (!before.spec.task.placement.constraints.every((each) => constraints.includes(each)))
    return 'it removes a constraint';
  if (!before.spec.task.container.mounts.every((mount) => isKept(mount, before, after)))
    return 'it removes a volume';
  const times = timesOf(after.spec);
  if (timesOf(before.spec).some((time, i) => (times[i] ?? 0) < time)) return 'it shortens a time';
  return addsWriter(before, after) ? 'it makes two writers' : undefined;
}

/** A config can replace the bind mount of a file that holds no data. */
function isKept(mount: Mount, before: StackService, after: StackService): boolean {
  const { mounts, configs } = after.spec.task.container;
  if (mounts.some((each) => JSON.stringify(each) === JSON.stringify(mount))) return true;
  return (
    mount.type === 'bind' &&
    configs.some(({ target }) => target === mount.target) &&
    !before.storage.some(({ target, holdsData }) => target === mount.target && holdsData)
  );
}

/** Docker's default for `monitor` and for the restart delay. */
const defaultWait = 5 * second;

function timesOf({ task: { container, restart }, update, rollback }: ServiceSpec): readonly number[] {
  const { interval, timeout, startPeriod, startInterval } = container.healthCheck ?? {};
  return [
    ...[interval, timeout, startPeriod, startInterval, container.stopGracePeriod, restart?.window],
    restart?.delay ?? defaultWait,
    ...[update, rollback].flatMap((config) => [config?.delay, config?.monitor || defaultWait]),
  ].map((time) => time ?? 0);
}

/** Whether a change may run two tasks of a program that must run alone. No trial shows that if it has no volume. */
function addsWriter(before: StackService, after: StackService): boolean {
  if (toleratesOverlap(before) && toleratesOverlap(after)) return false;
  const overlaps = ({ spec }: StackService): number =>
    [spec.update, spec.rollback].filter((config) => config?.order === 'start-first').length;
  return after.replicas > before.replicas || overlaps(after) > overlaps(before);
}
