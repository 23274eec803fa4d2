// The summary line of an explanation has room for one cause. This file adds the other obstacles that would each block
// the service or slot by themselves, and the facts without which the line would mislead.

import { closedPortOf } from '../../../simulation/agent/commands/listening.ts';
import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { countTasks } from '../../../simulation/model/service-counts.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { distinctBy } from '../../base/groups.ts';
import type { ServiceCause } from '../../observe/cause/cause.ts';
import { isBlocked, serviceCause, wantedSlots } from '../../observe/cause/cause-of.ts';
import { serviceFacts } from '../../observe/cause/facts.ts';
import { lossOf } from '../../observe/cause/losses.ts';
import { missingAddress } from '../../observe/cause/needs.ts';
import { type Gap, gapOf } from '../../observe/cause/obstacles.ts';
import {
  containerOf,
  hasEndedByItself,
  runs,
  type ServiceScope,
  slotsOf,
} from '../../observe/cause/slots.ts';
import { type Message, mentions, msg } from '../catalogue/message.ts';
import { causeText, lossClause } from '../cause-text.ts';
import { type Draft, withDetails } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { dependencyOf, isAnyName } from '../network/dependencies.ts';
import { isOldEntry, runningContainers } from '../origins/availability.ts';
import { originsOf } from '../origins/fact-origins.ts';
import { list } from '../phrases.ts';
import { explainPendingTask } from '../placement/pending.ts';
import { withLostQuorum } from '../raft/quorum.ts';
import { type RunRecord, containerOf as recordedContainer } from '../record.ts';
import { refusalText } from '../refusal-text.ts';

/** Adds the obstacles that the summary line of a failing service leaves out. */
export function withFurtherObstacles(record: RunRecord, scope: ServiceScope, draft: Draft): Draft {
  const cause = serviceCause(scope);
  if (cause.kind !== 'shortfall') return cause.kind === 'updating' ? withLostQuorum(record, draft) : draft;
  const own = { ...cause, task: cause.tasks[0] };
  const gaps = isJob(scope.service.spec.mode)
    ? []
    : wantedSlots(scope, slotsOf(scope)).flatMap((slot) => gapOf(scope, slot) ?? []);
  const lasting = gaps.filter(
    (gap) => isBlocked(gap) || ['not noticed', 'paused'].includes(gap.obstacle.kind),
  );
  const others = distinctBy([own, ...lasting], ({ obstacle, loss }) =>
    loss === undefined || isBlocked({ obstacle }) ? obstacle.kind : loss.kind,
  ).slice(1, 3);
  const surplus = serviceCause(scope, { about: 'surplus' });
  const details = [
    ...(surplus.kind === 'surplus' && surplus.isCutOff
      ? [msg('because', draft.subject, causeText(surplus).clause)]
      : []),
    ...others.map((gap) => msg('because', record.taskName(gap.task), gapClause(record, cause, gap))),
  ];
  return withSlotObstacles(record, scope, own, withPause(record, scope, withDetails(draft, details)));
}

/** Adds a paused update that the line leaves out, with its origins. */
function withPause(record: RunRecord, scope: ServiceScope, draft: Draft): Draft {
  if (
    !scope.service.updateStatus?.state.endsWith('paused') ||
    mentions(draft.line, 'updateHasStopped', 'updateStopped')
  )
    return draft;
  const cause = serviceCause(scope, { about: 'update' });
  if (cause.kind !== 'update stopped') return draft;
  const origins = [
    ...draft.chain.filter(({ root }) => root === 'fault' || root === 'command').slice(0, 2),
    ...originsOf(record, serviceFacts(scope, cause)).slice(0, 1),
  ];
  return withDetails({ ...draft, chain: chainOf(draft.chain, origins) }, [
    msg('because', draft.subject, causeText(cause).clause),
  ]);
}

/** Says why one slot has no serving task, as a clause. */
export function gapClause(
  record: RunRecord,
  { service, running, wanted, hasHealthCheck }: ServiceCause,
  { task, loss, obstacle }: Gap,
): Message {
  const count = { service, running, wanted, hasHealthCheck };
  const names = [record.taskName(task)];
  return causeText({ ...count, kind: 'shortfall', tasks: [task], names, obstacle, ...(loss && { loss }) })
    .clause;
}

/** Adds details about placement, earlier failures, dependencies and images for a slot in which no task serves. */
export function withSlotObstacles(record: RunRecord, scope: ServiceScope, gap: Gap, draft: Draft): Draft {
  const ofPlacement = gap.obstacle.kind === 'no node' ? placementDetails(record, scope, gap.task, draft) : [];
  const found = withDetails(draft, [
    ...ofPlacement,
    ...earlierFailureDetails(record, scope, gap),
    ...addressDetails(record, gap),
    ...movedTagDetails(record, scope, gap.loss?.task),
  ]);
  // These obstacles can end without the managers, so a lost quorum is not mentioned.
  const isLocal = ['health check', 'program starts', 'paused', 'dependency'].includes(gap.obstacle.kind);
  return isLocal ? found : withLostQuorum(record, found);
}

/** Says if only the old entry of a rejoined machine meets the constraints, and lists what the best node lacks. */
function placementDetails(
  record: RunRecord,
  { state }: ServiceScope,
  task: Task,
  draft: Draft,
): readonly Message[] {
  const rows = draft.nodes ?? explainPendingTask(record, task).nodes ?? [];
  const allowed = state
    .list('node')
    .filter((node) => meetsConstraints(task.spec.placement.constraints, node));
  const hosts = allowed.flatMap((node) => (isOldEntry(state, node) ? [] : record.nodeName(node.id)));
  const rejoined = allowed.map(({ id }) => record.nodeName(id)).filter((host) => !hosts.includes(host));
  const [best] = rows
    .filter(({ node }) => hosts.length === 0 || hosts.includes(node))
    .map(({ node, rejected, ifOnly }) => ({
      node,
      rejected,
      count: ifOnly?.changes.length ?? rejected.length,
    }))
    .sort((a, b) => a.count - b.count);
  return [
    ...rejoined.slice(0, 1).map((host) => msg('onlyOldEntryMatches', host)),
    ...(best && best.count > 1
      ? [msg('severalObstacles', best.node, msg('semicolonSeparated', best.rejected))]
      : []),
  ];
}

/** Reports that a slot's tasks were already failing repeatedly before the slot lost its machine. */
function earlierFailureDetails(
  record: RunRecord,
  scope: ServiceScope,
  { task, loss }: Gap,
): readonly Message[] {
  const downSince = record.outages.downSince(task.serviceId);
  if (loss?.kind !== 'machine' || downSince === undefined || scope.service.updateStatus?.state === 'paused')
    return [];
  const slot = slotsOf(scope).find((each) => each.some(({ id }) => id === task.id)) ?? [];
  const earlier = lossOf(
    scope,
    slot.filter((each) => hasEndedByItself(each) && each.specVersion === task.specVersion),
  );
  const isLoop =
    earlier !== undefined &&
    earlier.times > 1 &&
    (downSince === 'starting' || downSince < earlier.task.status.timestamp);
  return isLoop ? [msg('failedBefore', lossClause(earlier, record.taskName(task)))] : [];
}

/** Says what is wrong with the address that a program lacks: its name or its port. */
function addressDetails(record: RunRecord, gap: Gap): readonly Message[] {
  const [name, port] = missingAddress(gap)?.split(':') ?? [];
  if (name === undefined) return [];
  if (!isAnyName(record, name)) return [msg('because', name, msg('nothingHasName'))];
  const target = dependencyOf(record, gap);
  const server = runningContainers(record.world).find(({ task }) => task.serviceId === target?.id);
  const closed = server && port !== undefined ? closedPortOf(server.container, Number(port)) : undefined;
  if (server === undefined || closed === undefined || closed.open.includes(closed.port)) return [];
  return [msg('because', name, refusalText(server.task.spec.container.image, closed).clause)];
}

/** Says that a task has failed with another image than the first task that ran with the same tag. */
function movedTagDetails(
  record: RunRecord,
  scope: ServiceScope,
  failed: Task | undefined,
): readonly Message[] {
  const imageId = failed && hasEndedByItself(failed) ? containerOf(scope, failed)?.imageId : undefined;
  if (failed === undefined || imageId === undefined || failed.spec.container.image.includes('@')) return [];
  const { image } = failed.spec.container;
  const first = record
    .changesOf('task')
    .find(
      ({ event }) =>
        event.action === 'update' &&
        event.after.serviceId === failed.serviceId &&
        event.after.spec.container.image === image &&
        event.after.status.state === TaskState.Running,
    );
  if (first?.event.action !== 'update' || first.event.id === failed.id) return [];
  const host = record.nodeName(first.event.after.nodeId);
  const earlier = recordedContainer(record.worldAfter(first.seq), host, first.event.id)?.imageId ?? imageId;
  return earlier === imageId ? [] : [msg('tagMeansOtherImage', scope.service.spec.name, image)];
}

/** Says why `docker service ls` shows other numbers than the summary line. */
export function countDetails(record: RunRecord, scope: ServiceScope): readonly Message[] {
  const { state, service } = scope;
  if (isJob(service.spec.mode) || record.leader() === undefined) return [];
  const tasks = state.tasksOfService(service.id);
  const [listed, { running, wanted }] = [countTasks(service, tasks), serviceCause(scope)];
  if (listed.running === running && listed.desired === wanted) return [];
  const stale = tasks.flatMap((task) => {
    if (task.status.state !== TaskState.Running || runs(scope, task)) return [];
    const node = state.get('node', task.nodeId);
    const host = record.nodeName(task.nodeId);
    return msg(
      'taskOnNode',
      record.taskName(task),
      node && isOldEntry(state, node) ? msg('oldEntryOf', host) : host,
    );
  });
  const reason =
    listed.running > running && stale.length > 0
      ? msg('countsStaleTasks', list(stale, 2))
      : msg(listed.running === running ? 'countsOnlyDueTasks' : 'countsReports');
  return [msg('serviceListShows', listed.running, listed.desired, reason)];
}
