// The outages of a service in a recorded run, and the phases of the latest one.

import { isJob } from '../../../simulation/model/job.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { desiredTaskCount } from '../../observe/converged.ts';
import type { OutagePhases } from '../../observe/outages/phases.ts';
import type { ServiceOutage } from '../../observe/outages/service-outages.ts';
import type { RecordedUpdate, RunRecord } from '../record.ts';
import { replayPhases } from '../replay.ts';

/** Whether a stop-first update has stopped the last old task, and one of its new tasks has ended the outage. */
export function isUpdateGap({ start, end }: ServiceOutage, { at, update }: RecordedUpdate): boolean {
  const { config, createdTasks } = update;
  return (
    config.order === 'stop-first' &&
    at <= start.event.at &&
    createdTasks.has(end.task.id) &&
    !createdTasks.has(start.task.id)
  );
}

/** The current outage, which may be the first start, or else the last one. */
export function latestOutage(record: RunRecord, service: Service): OutagePhases | undefined {
  const state = record.state();
  if (state === undefined || isJob(service.spec.mode) || desiredTaskCount(state, service) === 0)
    return undefined;
  const since = record.outages.downSince(service.id);
  const last = record.outages.ended.findLast(({ start }) => start.task.serviceId === service.id);
  const created = record.changesOf('service').find(({ event }) => event.id === service.id)?.at;
  const from = since === 'starting' ? created : (since ?? last?.start.event.at);
  const to = since === undefined ? last?.end.event.at : undefined;
  return from === undefined ? undefined : replayPhases(record.run, { service: service.spec.name }, from, to);
}
