// The outages of a service in a recorded run, and the phases of the latest one.

import { second } from '../../../simulation/model/duration.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { desiredTaskCount, hasRunOnce } from '../../observe/converged.ts';
import { type OutagePhases, shortOutage } from '../../observe/outages/phases.ts';
import type { ServiceOutage } from '../../observe/outages/service-outages.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { secondsText } from '../phase-text.ts';
import { containerOf, type RecordedUpdate, type RunRecord } from '../record.ts';
import { replayPhases } from '../replay.ts';
import { lastReaching } from './circumstances.ts';

/** Whether a stop-first update has stopped the last old task, and one of its new tasks has ended the outage. */
export function isUpdateGap(
  record: RunRecord,
  outage: ServiceOutage,
  { at, update }: RecordedUpdate,
): boolean {
  const { start, end } = outage;
  const { config, createdTasks } = update;
  return (
    config.order === 'stop-first' &&
    slowStartOf(record, outage) === undefined &&
    at <= start.at &&
    createdTasks.has(end.task.id) &&
    !createdTasks.has(start.task.id)
  );
}

/** The time from a task's `running` state until its program listened. Undefined unless that is most of the outage. */
function slowStartOf(record: RunRecord, { start, end }: ServiceOutage): number | undefined {
  const ready = end.event === undefined ? lastReaching(record, [end.task], TaskState.Running) : undefined;
  const wait = end.at - Math.max(start.at, ready?.at ?? end.at);
  return wait >= shortOutage && 2 * wait > end.at - start.at ? wait : undefined;
}

/** Names the missing health check, if a slow program has made up most of the last outage. */
export function slowStartDetails(record: RunRecord, service: Service): readonly Message[] {
  const outage =
    record.outages.downSince(service.id) === undefined ? lastEndedOutage(record, service) : undefined;
  const wait = outage && slowStartOf(record, outage);
  if (outage === undefined || wait === undefined) return [];
  const { task, machine } = outage.end;
  const isChecked =
    (containerOf(record.world, machine, task.id) ?? task.spec.container).healthCheck !== undefined;
  return isChecked
    ? []
    : [msg('listenedLate', record.taskName(task), secondsText(wait / second)), msg('readyWithoutCheck')];
}

/** The last finished outage. A very short outage is returned only if there was no longer one before it. */
export function lastEndedOutage({ outages }: RunRecord, { id }: Service): ServiceOutage | undefined {
  const all = outages.ended.filter(({ start }) => start.task.serviceId === id);
  return all.findLast(({ start, end }) => end.at - start.at >= shortOutage) ?? all.at(-1);
}

/** The phases of the current outage, or else of the last one. The service's first start counts as an outage. */
export function latestOutage(record: RunRecord, service: Service): OutagePhases | undefined {
  const state = record.state();
  if (
    isJob(service.spec.mode) ||
    (state && hasRunOnce(record.world, state, service)) ||
    (state && desiredTaskCount(state, service) === 0 && service.spec.mode.kind !== 'global')
  )
    return undefined;
  const since = record.outages.downSince(service.id);
  const last = lastEndedOutage(record, service);
  const created = record.historyOf('service', service.id)[0]?.at;
  const from = since === 'starting' ? created : (since ?? last?.start.at);
  const question = { service: service.spec.name, about: 'serving' } as const;
  if (from === undefined) return undefined;
  const to = since === undefined ? last?.end.at : undefined;
  return replayPhases(record.run, question, from, to, () => record.worldAtLastEventBefore(from));
}
