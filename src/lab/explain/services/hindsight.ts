// Extends the explanation of a service that is healthy now with the likely reason for the user's question:
// the service was down earlier, its newest task lacks the old data, a placement preference has no effect, its
// name is ambiguous, or a task was replaced. An "outage" is a period in which no container served.

import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import type { ServiceCause } from '../../observe/cause/cause.ts';
import { serviceCause } from '../../observe/cause/cause-of.ts';
import type { ServiceOutage } from '../../observe/outages/service-outages.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { crowdingText, lossClause } from '../cause-text.ts';
import type { ChainLink, Draft } from '../draft.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { startupRemedy } from '../future/prevention.ts';
import { withChangedSpec } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { explainSharedName, sharedNameAround, sharingClause } from '../network/service-names.ts';
import { returnLinks } from '../nodes/node.ts';
import { causesOf } from '../origins/causes.ts';
import { withOrigins } from '../origins/fact-origins.ts';
import { linkAt } from '../origins/links.ts';
import { originLinks, specLinks } from '../origins/origins.ts';
import { secondsText } from '../phase-text.ts';
import { fitLine } from '../phrases.ts';
import { missedPreference } from '../placement/near-misses.ts';
import { type Change, isExternal, type RunRecord } from '../record.ts';
import { findTask } from '../tasks/task.ts';
import { isUpdateGap, lastEndedOutage } from './outages.ts';

/**
 * @param well the draft of the current state, which found nothing wrong
 * @param dataLinks the links that report data which the newest task lacks
 */
export function withHindsight(
  record: RunRecord,
  cause: ServiceCause,
  summary: Message,
  well: Draft,
  dataLinks: readonly ChainLink[],
): Draft {
  const { service } = cause;
  const absence = absenceLinks(record, well);
  const chain = [...absence, ...well.chain];
  const outage = lastOutageOf(record, service);
  const dataLine = dataLinks.length > 0 ? msg('but', summary, msg('startedWithoutData')) : undefined;
  if (outage !== undefined) {
    const { start, end } = outage;
    const update = updateBehind(record, outage);
    // What happened before the update can only have delayed the updater.
    const causes = outageCauses(record, outage).filter(({ at }) => at >= (update[0]?.at ?? 0));
    const youCan = well.youCan ?? startupRemedy(record, service, outage);
    // Drop the chain's faults: the last task change can stem from a later fault that did not prolong the outage.
    const recovery = [...absence, ...well.chain.filter(({ root }) => root !== 'fault')];
    const recovered = msg('recovered', secondsText((end.at - start.at) / second));
    return {
      ...well,
      line: dataLine ?? msg('because', summary, recovered),
      chain: chainOf(
        [
          ...causes,
          ...recovery.filter(({ at }) => at >= (causes[0]?.at ?? 0)),
          ...crowdingLinks(record, outage),
        ],
        update,
      ),
      ...(youCan && { youCan }),
      isNoteworthy: true,
    };
  }
  if (dataLine !== undefined) return { ...well, line: dataLine, chain: chainOf(chain), isNoteworthy: true };
  const preference = missedPreference(record, service);
  if (preference !== undefined) {
    const youCan = testedRemedy(record, [preference.correction], withChangedSpec(service));
    return {
      ...well,
      line: msg('but', summary, msg('preferenceIgnored', preference.written)),
      chain: chainOf([...chain, linkAt(record.last, 'scheduler', preference.sentence)]),
      ...(youCan && { youCan }),
      isNoteworthy: true,
    };
  }
  const shared = sharedNameAround(record, service);
  if (shared === undefined) {
    const draft = { ...well, chain: chainOf(chain) };
    if (cause.kind !== 'replaced' || cause.loss.kind === 'update' || well.line.id !== 'converged')
      return draft;
    // Trace the old task's end: the last task change may stem from a later fault that only delayed the replacement.
    const ended = { kind: 'task ended', task: cause.loss.task } as const;
    return withOrigins(record, { ...draft, line: replacementLine(record, summary, cause) }, [ended]);
  }
  const ambiguity = explainSharedName(record, shared);
  return {
    ...ambiguity,
    subject: well.subject,
    line: fitLine(msg('but', summary, sharingClause(shared)), ambiguity.line),
    chain: chainOf([...chain, ...ambiguity.chain.slice(-1)]),
    isWell: true,
    isNoteworthy: true,
  };
}

function replacementLine(
  record: RunRecord,
  summary: Message,
  { task, loss }: Extract<ServiceCause, { kind: 'replaced' }>,
): Message {
  const plain = msg('because', summary, msg('isNewTask', task));
  const isOfMachine =
    loss.kind === 'machine' ||
    loss.kind === 'node left' ||
    (loss.kind === 'given up' && loss.why !== 'restart');
  const clause = isOfMachine ? nodeLossClause(record, loss.task) : lossClause(loss, msg('itsPredecessor'));
  if (clause === undefined) return plain;
  const reason = msg('wasReplaced', task, clause);
  return fitLine(msg('because', summary, reason), fitLine(msg('sentence', reason), plain));
}

/** Says if a task's node was drained or down when the task was given up. Its current problem may have begun later. */
function nodeLossClause(record: RunRecord, task: Task): Message | undefined {
  const stateOf = (node: Node | undefined) =>
    node?.spec.availability === 'drain' ? 'drained' : node?.status.state === 'down' ? 'down' : undefined;
  const state = stateOf(record.nodeBefore(task.nodeId, endOf(record, task)?.seq ?? 0));
  const isOver = stateOf(record.state()?.get('node', task.nodeId)) !== state;
  return state && msg('machinesAre', record.nodeName(task.nodeId), 1, state, isOver);
}

/** The service's last finished outage. Undefined if it was the gap of a stop-first update, which the spec asks for. */
export function lastOutageOf(record: RunRecord, service: Service): ServiceOutage | undefined {
  const outage = lastEndedOutage(record, service);
  return outage && !record.updates.some((each) => isUpdateGap(record, outage, each)) ? outage : undefined;
}

/** Traces why the task ended, unless a fault or command began the outage directly, or the task recovered. */
export function outageCauses(record: RunRecord, { start, end }: ServiceOutage): readonly ChainLink[] {
  const { at, event, task } = start;
  if (event === undefined) {
    const sentence = msg('beginsToHang', record.taskName(task), shortImage(task.spec.container.image));
    const seq = record.events.findLast((each) => each.at <= at)?.seq ?? record.last.seq;
    return [
      ...specLinks(record, task),
      { ...linkAt({ at, seq }, record.taskName(task), sentence), root: 'image' },
    ];
  }
  if (isExternal(event) || task.id === end.task.id) return originLinks(record, event);
  const ended = endOf(record, task);
  return ended === undefined ? originLinks(record, event) : causesOf(record, ended);
}

/** The change in which a task was told to stop, or ended. */
function endOf(record: RunRecord, { id }: Task): Change<'task'> | undefined {
  return findTask(record, id).find(
    ({ event }) =>
      event.action === 'remove' ||
      event.after.desiredState > TaskState.Running ||
      isTerminal(event.after.status.state),
  );
}

/** The update command, if an updater stopped the last serving task. A fault can only have changed the timing. */
function updateBehind(record: RunRecord, { start, end }: ServiceOutage): readonly ChainLink[] {
  const { at, origin } = endOf(record, start.task) ?? {};
  const job = origin && 'job' in origin.job ? origin.job.job.kind : undefined;
  const isUpdater = (job === 'update slot' || job === 'stop old') && at !== undefined && at <= start.at;
  return isUpdater ? specLinks(record, end.task).slice(0, 1) : [];
}

/**
 * Says where the replicas ran, if that is why the outage took them all. The link is dated at the end of the outage,
 * because `chainOf` keeps the latest links when it shortens a chain.
 */
function crowdingLinks(
  record: RunRecord,
  { start: { event, task }, end }: ServiceOutage,
): readonly ChainLink[] {
  const { mode } = record.state()?.get('service', task.serviceId)?.spec ?? {};
  if (event === undefined || mode?.kind !== 'replicated' || mode.replicas < 2) return [];
  const swarm = SwarmView.of(record.worldAfter(event.seq));
  const state = swarm.state();
  const service = state?.get('service', task.serviceId);
  const cause = state && service && serviceCause({ swarm, state, service });
  const crowding = cause?.kind === 'shortfall' ? cause.crowding : undefined;
  return crowding === undefined
    ? []
    : [linkAt({ at: end.at, seq: (end.event ?? event).seq }, 'scheduler', crowdingText(crowding))];
}

/** For each node that comes back up in the chain, the faults or commands that took it down and back up. */
function absenceLinks(record: RunRecord, { chain }: Draft): readonly ChainLink[] {
  return record
    .changesOf('node')
    .filter(({ event }) => event.action === 'update' && event.before.status.state === 'down')
    .filter(({ seq }) => chain.some(({ event }) => event === seq))
    .flatMap((change) => returnLinks(record, change).filter(isUserCause));
}
