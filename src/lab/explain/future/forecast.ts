// Adds a forecast to an explanation: what will happen to its subject without further commands. The forecast comes from
// running a copy of the world ahead (look-ahead.ts).

import { minute } from '../../../simulation/model/duration.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { desiredTaskCount } from '../../observe/converged.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import type { Focus } from '../focus.ts';
import { runningContainers } from '../origins/availability.ts';
import { duration } from '../phrases.ts';
import { hasQuorumLeader } from '../raft/manager-reach.ts';
import { type RunRecord, stateOf } from '../record.ts';
import { type Future, futureOf, horizon, type Milestone } from './look-ahead.ts';
import { standingOf } from './standing.ts';

/** A subject has settled if it does not change for this long before the copy ends. */
const settledAfter = minute;

export function withForecast(record: RunRecord, focus: Focus, draft: Draft): Draft {
  const future = futureOf(record);
  const milestones = future.milestones.filter(concerns(record, focus));
  const span = future.length === horizon ? msg('minutes', horizon / minute) : duration(future.length);
  const sentences =
    milestones.length > 0
      ? [...changeSentences(record, future, milestones), ...outcomeSentences(record, future, focus, span)]
      : [msg('nothingWithin', span)];
  return {
    ...draft,
    next: msg('sentences', [...sentences, ...(draft.next === undefined ? [] : [draft.next])]),
  };
}

function concerns(record: RunRecord, focus: Focus): (milestone: Milestone) => boolean {
  const awaitsLeader = focus.kind === 'leader' || !hasQuorumLeader(record);
  const isAbout = (task: Task): boolean => {
    if (focus.kind === 'service') return task.serviceAnnotations.name === focus.name;
    const isOfSlot = focus.kind !== 'ended task' && focus.tasks.some((each) => isSameSlot(each, task));
    return isOfSlot || focus.tasks.some(({ id }) => id === task.id);
  };
  return ({ host, task, container, service, isLeadership }) => {
    if (isLeadership) return awaitsLeader && focus.kind !== 'container' && focus.kind !== 'ended task';
    if (service !== undefined) return focus.kind === 'service' && focus.name === service;
    if (container !== undefined) return focus.kind === 'container' && focus.name === container;
    if (task !== undefined) return isAbout(task) || (focus.kind === 'node' && focus.name === host);
    return focus.kind !== 'leader' && focus.hosts.includes(host ?? '');
  };
}

/** Describes up to three changes. Of more, describes the first two, and then the last or that more changes follow. */
function changeSentences(
  { world }: RunRecord,
  future: Future,
  milestones: readonly Milestone[],
): readonly Message[] {
  const all = milestones.map(({ at, clause }) => msg('inTime', duration(at - world.now), clause));
  if (all.length <= 3) return all;
  const hasSettled = world.now + future.length - (milestones.at(-1)?.at ?? 0) >= settledAfter;
  return [...all.slice(0, 2), ...(hasSettled ? all.slice(-1) : [msg('keepsChanging')])];
}

/**
 * Says how many tasks of a service run at the end of the forecast. In a crash loop that number would hold only for a
 * moment, so the sentence then says how many tasks keep restarting. Empty for jobs and other subjects.
 */
function outcomeSentences(
  record: RunRecord,
  { world }: Future,
  focus: Focus,
  span: Message,
): readonly Message[] {
  const state = stateOf(world);
  const service = focus.kind === 'service' ? state?.findByName('service', focus.name) : undefined;
  if (state === undefined || service === undefined || isJob(service.spec.mode)) return [];
  const { looping = 0, wanted = 0 } = standingOf(record, world, service.id) ?? {};
  if (looping > 0) return [msg('afterTime', span, msg('stillLooping', focus.name, looping, wanted))];
  const running = runningContainers(world).filter(
    ({ task, isHealthy }) => isHealthy && task.serviceId === service.id,
  );
  return [
    msg(
      'afterTime',
      span,
      msg('serviceSummary', focus.name, running.length, desiredTaskCount(state, service)),
    ),
  ];
}
