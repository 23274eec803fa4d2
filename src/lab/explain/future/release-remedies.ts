// Remedies that undo a change of a service: a rollback, or an update to earlier settings.

import { equalData } from '../../../simulation/model/equal.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import type { ServiceSpec, TaskSpec } from '../../../simulation/model/spec.ts';
import { groupsOf } from '../../base/groups.ts';
import { allEdits, edits, type SpecEdit } from '../../fixes/catalogue.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { stackOf } from '../network/service-names.ts';
import type { RunRecord } from '../record.ts';
import { changeService, stackFileOf } from './steps.ts';
import type { RemedyStep } from './trial.ts';

/** How many earlier specs are tried. Each costs several trials. */
const maxEarlierSpecs = 2;

/** Undefined unless there is a previous spec, and it has a different task template or endpoint. */
export function rollBack(record: RunRecord, service: Service): RemedyStep | undefined {
  const { previousSpec, spec } = service;
  if (
    previousSpec === undefined ||
    equalData([previousSpec.task, previousSpec.endpoint], [spec.task, spec.endpoint])
  )
    return undefined;
  return {
    text: msg('rollBack'),
    command: `docker service rollback ${spec.name}`,
    ...(stackOf(service) !== undefined && { note: msg('revertStackFile', stackFileOf(record, service)) }),
  };
}

/**
 * Remedies to restore earlier values that a rollback no longer reaches, newest first: the image alone, and then all
 * settings that can keep a task from running. An image keeps its digest, because its tag may have moved.
 */
export function earlierSettings(
  record: RunRecord,
  service: Service,
): readonly { readonly advice: RemedyStep; readonly spec: ServiceSpec }[] {
  const earlier = record
    .historyOf('service', service.id)
    .flatMap(({ event }) => (event.action === 'update' ? event.before.spec.task : []))
    .reverse();
  const returns = (editFor: (old: TaskSpec) => SpecEdit, text: (age: number) => Message) =>
    groupsOf(earlier.map(editFor), (edit) => edit(service.spec))
      .filter(([edit]) => !equalData(edit(service.spec), service.spec))
      .slice(0, maxEarlierSpecs)
      .map(([edit], age) => ({
        advice: changeService(record, text(age), service, edit),
        spec: edit(service.spec),
      }));
  return [
    ...returns(
      ({ container }) => edits.image(container.image),
      (age) => msg(age === 0 ? 'restoreImage' : 'restoreOlderImage'),
    ),
    ...returns(
      ({ container, placement, reservations }) =>
        allEdits(
          edits.image(container.image),
          edits.removeConstraints(...service.spec.task.placement.constraints),
          edits.addConstraints(...placement.constraints),
          edits.reservations(reservations),
        ),
      () => msg('restoreSettings'),
    ),
  ];
}
