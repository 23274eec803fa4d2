// Suggests how to get a service running again after a failed release, or after its last restart.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { edits } from '../../fixes/catalogue.ts';
import { msg } from '../catalogue/message.ts';
import type { Fix } from '../draft.ts';
import { stackOf } from '../network/service-names.ts';
import { withNodeRepairs } from '../placement/remedies.ts';
import type { RunRecord } from '../record.ts';
import { releaseExitsCleanly } from '../tasks/own-exit.ts';
import { changeService, forceUpdateAdvice, stackFileOf } from './advice.ts';
import { registryRepair } from './repairs.ts';
import { runningTasks, standingOf } from './standing.ts';
import { type Advice, verifiedAdvice } from './trial.ts';

/** Each earlier image costs a trial. */
const maxFormerImages = 2;

/** Suggests a rollback, or else an earlier image, which a rollback does not restore after a further change. */
export function releaseAdvice(record: RunRecord, service: Service): readonly Fix[] | undefined {
  const candidates = withNodeRepairs(record, service, [
    rollBack(record, service),
    ...formerImages(record, service),
  ]);
  // A migration must not run again in its old version. Unlike a server, that version would exit too.
  const keepsRunning = (world: SwarmWorld): boolean => {
    const standing = standingOf(record, world, service.id);
    return standing?.outlook === 'converged' && runningTasks(standing).length >= standing.wanted;
  };
  return verifiedAdvice(record, [registryRepair(record), ...candidates], {
    serviceId: service.id,
    ...(releaseExitsCleanly(record, service) && { isMet: keepsRunning }),
  });
}

/** Undefined if the previous spec has the same tasks. */
export function rollBack(record: RunRecord, service: Service): Advice | undefined {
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

/** The newest image comes first. Its digest stays, because the tag may have moved. */
function formerImages(record: RunRecord, service: Service): readonly Advice[] {
  const images = record
    .historyOf('service', service.id)
    .flatMap(({ event }) => (event.action === 'update' ? event.before.spec.task.container.image : []))
    .filter((image) => image !== service.spec.task.container.image);
  return [...new Set(images.reverse())]
    .slice(0, maxFormerImages)
    .map((image, age) =>
      changeService(
        record,
        msg(age === 0 ? 'restoreImage' : 'restoreOlderImage'),
        service,
        edits.image(image),
      ),
    );
}

/** The advice for a task that belongs to a paused update, has failed during an update, or has exited since. */
export function failedUpdateAdvice(record: RunRecord, task: Task): readonly Fix[] | undefined {
  const service = record.state()?.get('service', task.serviceId);
  if (service === undefined || !equalData(service.spec.task, task.spec)) return undefined;
  const update = service.updateStatus?.state;
  const hasFailed = task.status.state === TaskState.Failed || task.status.state === TaskState.Rejected;
  return update === 'paused' ||
    (update === 'updating' && hasFailed) ||
    (update === 'completed' && releaseExitsCleanly(record, service))
    ? releaseAdvice(record, service)
    : undefined;
}

/**
 * Suggests `--force` for a slot that its restart policy leaves empty.
 * @param repair a fix to apply together with `--force`, if `--force` alone does not help
 */
export function refillAdvice(
  record: RunRecord,
  { serviceId }: Task,
  repair?: Advice,
): readonly Fix[] | undefined {
  const service = record.state()?.get('service', serviceId);
  const force = service && !isJob(service.spec.mode) ? forceUpdateAdvice(record, service) : undefined;
  return force && verifiedAdvice(record, [force, [repair, force]], { serviceId });
}
