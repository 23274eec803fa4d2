// Finds the command that gave a service or a node one of its settings.

import { equalData } from '../../../simulation/model/equal.ts';
import type { Kind, Records, Task } from '../../../simulation/model/objects.ts';
import type { TaskSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { hasEndedByItself } from '../../observe/cause/slots.ts';
import type { Change, RunRecord } from '../record.ts';

/** The last change that made `holds` true for an object in the store. The object's creation counts as such a change. */
export function changeThatMade<K extends Kind>(
  changes: readonly Change<K>[],
  holds: (record: Records[K]) => boolean,
): Change<K> | undefined {
  return changes.findLast(
    ({ event }) =>
      event.action !== 'remove' && holds(event.after) && (event.action === 'create' || !holds(event.before)),
  );
}

/**
 * The changes that commands have made to a service. Automatic rollbacks are left out: they only restore an old spec.
 */
export function commandedChanges(record: RunRecord, serviceId: string): readonly Change<'service'>[] {
  return record.historyOf('service', serviceId).filter(({ origin }) => origin?.job.reactor === 'control');
}

/**
 * The change that gave the tasks of a service this spec. If tasks of the previous spec also ended with `ending`, the
 * change to that spec is returned instead, and so on: a `--force` during a crash loop has not caused the loop.
 * @param before the index of a change that the result must precede
 */
export function specChange(
  record: RunRecord,
  serviceId: string,
  spec: TaskSpec,
  ending?: Task['status'],
  before = record.changes.length,
): Change<'service'> | undefined {
  const alike = record.changesOf('task').flatMap(({ event }) => {
    if (event.action !== 'update' || event.after.serviceId !== serviceId) return [];
    const { state, err } = event.after.status;
    // Another image is another program, which exits for a reason of its own.
    const isSameProgram =
      state === TaskState.Rejected || event.after.spec.container.image === spec.container.image;
    return state === ending?.state && err === ending.err && hasEndedByItself(event.after) && isSameProgram
      ? event.after.spec
      : [];
  });
  const specs = [...new Set([spec, ...alike])];
  const changes = commandedChanges(record, serviceId).filter(({ index }) => index < before);
  const own = changeThatMade(changes, (service) => equalData(service.spec.task, spec));
  return changeThatMade(
    changes.filter(({ index }) => index <= (own?.index ?? -1)),
    (service) => specs.some((each) => equalData(each, service.spec.task)),
  );
}
