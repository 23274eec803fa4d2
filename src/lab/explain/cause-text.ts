// Turns a `Cause` (see observe/cause/cause.ts) into translatable messages for explanations and reports: one
// line that names the cause, and further sentences about the settings and Swarm rules behind it.

import type { CountedFailure, UpdateVerdict } from '../../simulation/cluster/waits.ts';
import { shortImage } from '../../simulation/docker/output/tasks.ts';
import { defaultRestartDelay, defaultStopGracePeriod } from '../../simulation/model/defaults.ts';
import { formatDuration } from '../../simulation/model/duration.ts';
import { formatBytes } from '../../simulation/model/encoding/size.ts';
import { isJob } from '../../simulation/model/job.ts';
import type { Hop } from '../../simulation/model/networking/traffic.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { groupsOf } from '../base/groups.ts';
import { timeText } from '../base/time.ts';
import type {
  Cause,
  Crowding,
  Loss,
  NoNode,
  Outage,
  QuorumCause,
  Rollout,
  ServiceCause,
  ServiceCount,
  Shortfall,
  Stranded,
  Surplus,
  Typo,
  WaitingCommand,
} from '../observe/cause/cause.ts';
import { isBlocked } from '../observe/cause/cause-of.ts';
import { isLostToFault, isPeriodic } from '../observe/cause/losses.ts';
import { machinesIn } from '../observe/cause/outages.ts';
import { senderLine } from '../observe/cause/sender.ts';
import type { AbsentMember } from '../observe/cause/votes.ts';
import { rolloutOf } from '../observe/quiescence.ts';
import { type Message, msg } from './catalogue/message.ts';
import { lackClause, lackDetails } from './lack-text.ts';
import { fitLine, list, quantity, quote } from './phrases.ts';
import { refusalText } from './refusal-text.ts';

export interface CauseText {
  /** One sentence. */
  readonly line: Message;
  /** The cause alone, to follow a colon. */
  readonly clause: Message;
  readonly details: readonly Message[];
}

type ClauseAndDetails = readonly [clause: Message, ...details: Message[]];

/**
 * @param hasPhases whether the caller also prints the phases of the outage, which show what the service waited for. The
 * line then says why the old task ended, unless the new task is blocked permanently.
 */
export function causeText(cause: Cause, hasPhases = false): CauseText {
  if (!('service' in cause)) {
    const [clause, ...details] = quorumParts(cause);
    if (cause.stranded !== undefined) return strandedText(cause.stranded, clause, details);
    const line = cause.kind === 'election' ? msg('areElecting') : msg('because', msg('noQuorum'), clause);
    return { line, clause, details };
  }
  const { service, running, wanted } = cause;
  const { name, mode } = service.spec;
  // Omit the task count while an update stops a container: that container still counts as running.
  const isStopping =
    cause.kind === 'shortfall' &&
    [cause.loss, cause.other?.loss].some((loss) => loss?.kind === 'update') &&
    running + (cause.other ? cause.names.length + cause.other.names.length : 1) > wanted;
  const summary = isJob(mode) || isStopping ? name : msg('serviceSummary', name, running, wanted);
  const [clause, ...details] = serviceParts(cause, hasPhases);
  return {
    line: fitLine(msg('because', summary, clause), msg('because', name, clause)),
    clause,
    details: [
      ...(cause.root ? rootDetails(name, cause.root) : []),
      ...details,
      ...(cause.noRollback ? [noRollbackText(cause.noRollback)] : []),
    ],
  };
}

/** Says what the service has lost, and whether a quorum would be enough to replace it. */
function strandedText(stranded: Stranded, votes: Message, details: readonly Message[]): CauseText {
  const { service, running, wanted, task, loss, machines } = stranded;
  const { name } = service.spec;
  const summary = msg('serviceSummary', name, running, wanted);
  return {
    line: msg('because', msg('andAlso', msg('noQuorum'), summary), lossClause(loss, task)),
    clause: votes,
    details: [
      msg('quorumIsLost', votes),
      ...details,
      ...(machines
        ? [
            msg('noMachineWithQuorum', name, outagesClause(machines.outages)),
            ...placementDetails(service.spec, machines.allowed),
          ]
        : []),
    ],
  };
}

function rootDetails(name: string, { via, cause }: NonNullable<ServiceCount['root']>): readonly Message[] {
  const { line, details } = causeText(cause);
  return [msg('needsInTurn', name, [...via, cause.service.spec.name]), line, ...details];
}

export function noRollbackText(verdict: UpdateVerdict): Message {
  switch (verdict.kind) {
    case 'exceeded':
    case 'ignored':
      return msg('noRollbackByAction', verdict.action);
    case 'late':
    case 'monitored':
      return msg('noRollbackByMonitor', formatDuration(verdict.monitor));
    case 'tolerated':
      return msg('noRollbackByLimit', limitText(verdict));
    case 'unwatched':
      return verdict.action === 'rollback'
        ? msg('noRollbackUnwatched')
        : msg('noRollbackByAction', verdict.action);
  }
}

export function limitText({ limit: { flag, value } }: CountedFailure): string {
  return `${flag} ${value}`;
}

/** One sentence for each reason why members cannot vote, with the first of those members. */
export function absenceTexts(absent: readonly AbsentMember[]): readonly (readonly [host: string, Message])[] {
  return groupsOf(absent, ({ why }) => why).map((group) => [
    group[0].host,
    msg(
      'cannotVote',
      list(
        group.map(({ host }) => host),
        3,
      ),
      group.length,
      group[0].why,
    ),
  ]);
}

/**
 * Says which service a running command waits for, and why.
 * @param lostHosts the host names of the command's `lostNodes`
 */
export function waitText(
  { sender, service }: WaitingCommand,
  lostHosts: readonly string[],
  cause: Cause | undefined,
): Message {
  const waits = msg('commandWaits', quote(senderLine(sender)), service);
  if (lostHosts.length > 0)
    return msg('because', waits, msg('countsLostTasks', list(lostHosts), lostHosts.length));
  return cause === undefined || cause.kind === 'unknown'
    ? msg('sentence', waits)
    : msg('because', waits, causeText(cause).clause);
}

function quorumParts({ kind, votes, locked, absent, hasNoManager }: QuorumCause): ClauseAndDetails {
  const clause =
    votes === undefined
      ? msg('hasNoLeader', hasNoManager === true)
      : msg('tooFewVotes', votes.has, votes.of, votes.isSplit);
  return [
    clause,
    ...absenceTexts(absent.filter(({ why }) => why !== 'locked')).map(([, text]) => text),
    msg(kind === 'election' ? 'nothingWithoutLeader' : 'nothingWithoutQuorum'),
    ...(locked.length > 0 ? [msg('autolockKeeps', list(locked))] : []),
  ];
}

function serviceParts(cause: ServiceCause, hasPhases: boolean): ClauseAndDetails {
  const { spec, updateStatus } = cause.service;
  switch (cause.kind) {
    case 'shortfall': {
      const ofLosses = hasPhases ? firstLossParts(cause) : undefined;
      return [
        ...(ofLosses ?? shortfallParts(cause)),
        ...otherLossDetails(cause, ofLosses !== undefined),
        ...(cause.lost
          ? [msg('updaterAwaitedLost', cause.lost.task, list(machinesIn(cause.lost.outages)))]
          : []),
        ...(cause.crowding ? [crowdingText(cause.crowding)] : []),
      ];
    }
    case 'replaced':
      return [
        msg('wasReplaced', cause.task, lossClause(cause.loss, msg('itsPredecessor'))),
        ...lossDetails(cause.loss, cause),
      ];
    case 'surplus':
      if (cause.why === 'revived') return [msg('oldContainerRevived', cause.name), msg('restartByUpdate')];
      if (cause.why === 'given up')
        return [msg('oldContainerRuns', cause.name, cause.machine, cause.isCutOff), ...stopDetails(cause)];
      return cause.why === 'one slot'
        ? [msg('slotRunsTwice', cause.name), msg('ruleDuplicateSlot')]
        : [msg('startsBeforeStop', cause.name)];
    case 'silent manager':
      return [
        msg('hasStoppedReporting', cause.machine),
        msg('managersDoNotKnow', cause.name, cause.hasEnded),
        msg('reportsWaitFor', cause.oldLeader),
        msg('silenceRemedies', cause.machine),
      ];
    case 'too few wanted':
      if (spec.mode.kind !== 'global') return [msg('isScaledTo', cause.wanted)];
      if (cause.typo !== undefined) return typoParts(cause.typo);
      return [
        cause.outages.length > 0 ? outagesClause(cause.outages) : msg('noFurtherNode'),
        ...placementDetails(spec, cause.allowed ?? []),
        msg('ruleGlobalService'),
      ];
    case 'updating': {
      if (cause.lost !== undefined)
        return [
          msg('updateAwaitsLost', cause.lost.task, outagesClause(cause.lost.outages)),
          msg('updaterKeepsWaiting'),
        ];
      const name = rolloutOf(cause.service);
      const { delay = 0, parallelism = 0 } = spec[name] ?? {};
      const pace =
        delay > 0 && parallelism > 0
          ? [msg('updatePace', quantity(parallelism, 'task'), formatDuration(delay))]
          : [];
      return [msg('updateInProgress', name), ...pace, ...updateDetails({ name, config: spec[name] }, cause)];
    }
    case 'update stopped': {
      const what = msg('updateHasStopped', updateStatus?.state ?? 'paused');
      const { loss, failure } = cause;
      // A manual rollback undoes any kind of change, so the message does not call that change an update.
      if (loss === undefined)
        return [updateStatus?.state === 'rollback_completed' ? msg('lastChangeRolledBack') : what];
      const image = shortImage(loss.task.spec.container.image);
      const who = loss.kind === 'registry' ? spec.name : image;
      // Name the failure ratio only after a fault. A broken release would exceed any sensible ratio.
      if (!isLostToFault(loss))
        return [msg('asClause', what, lossClause(loss, who)), ...lossDetails(loss, cause)];
      return [
        msg('asClause', what, lossClause(loss, msg('newTaskOf', image))),
        ...(failure ? [msg('limitExceeded', failure.failedTasks, failure.slots, limitText(failure))] : []),
      ];
    }
    case 'not serving':
      if (cause.how === 'port') {
        const { clause, remedies } = refusalText(spec.task.container.image, cause.closed);
        return [clause, ...remedies];
      }
      return cause.how === 'proxy' ? proxyTexts(cause.hop) : [msg('notServing', cause.how)];
    case 'unreachable':
      return [outagesClause(cause.outages)];
    case 'data lost': {
      const targets = spec.task.container.mounts.map(({ target }) => target);
      if (targets.length === 0) return [msg('dataIsLost', 'none'), msg('hasNoVolume')];
      return [
        msg('dataIsLost', cause.unmounted ? 'elsewhere' : 'local'),
        cause.unmounted
          ? msg('writesOutsideMounts', cause.unmounted, list(targets))
          : msg('volumeIsLocal', list(targets)),
      ];
    }
    case 'two writers':
      return [msg('serversOnOneDirectory', cause.source), msg('secondServer', cause.rival)];
    case 'unknown':
      return [msg('causeUnknown')];
  }
}

function stopDetails({ stop }: Surplus): readonly Message[] {
  if (stop === undefined) return [msg('givenUpStillRuns')];
  return [
    msg('usesGracePeriod', formatDuration(stop.grace)),
    ...(stop.hasOutlastedWait ? [msg('ruleOldTaskTimeout')] : []),
  ];
}

/** Leads with why the old task ended. Undefined if the slots had no earlier task, or are blocked permanently. */
function firstLossParts(cause: Shortfall & ServiceCount): ClauseAndDetails | undefined {
  const { names, loss, other, obstacle, hasHealthCheck } = cause;
  if (loss === undefined || isBlocked({ obstacle })) return undefined;
  const details = lossDetails(loss, cause);
  const clause = titleClause(loss, names, cause);
  const isUnchecked = obstacle.kind === 'program starts' && !hasHealthCheck;
  const mentionsMissingCheck = [...details, ...otherLossDetails(cause, true)].some(
    ({ id }) => id === 'readyWithoutCheck',
  );
  return [
    other ? msg('andAlso', titleClause(other.loss, other.names, cause), clause) : clause,
    ...details,
    ...(isUnchecked && !mentionsMissingCheck ? [msg('readyWithoutCheck')] : []),
  ];
}

/** Says why the old tasks ended, and names the setting or placement that turned their end into an outage. */
function titleClause(loss: Loss, names: readonly string[], cause: Shortfall & ServiceCount): Message {
  if (loss.kind === 'machine' && cause.crowding !== undefined)
    return msg('ranAllReplicas', lossClause(loss, ''));
  if (loss.kind !== 'update') return lossClause(loss, names[0] ?? '');
  const clause = lossClause(loss, list(names, 3));
  if (loss.by === undefined) return clause;
  const { name: rollout, config: { order, parallelism = 1 } = {} } = loss.by;
  if (order === 'start-first')
    return cause.hasHealthCheck ? clause : msg('uncheckedUpdateStops', list(names, 3));
  const isBatch = parallelism !== 1 && cause.wanted > 1;
  const flag = isBatch
    ? `stop-first, --${rollout}-parallelism ${parallelism}`
    : `--${rollout}-order stop-first`;
  return msg('withFlag', clause, flag);
}

/**
 * Describes slots without a serving task. If the replacement is merely taking its usual time, the main clause
 * says why the old task ended (the loss). Otherwise it says what holds up the new task (the obstacle).
 */
function shortfallParts(cause: Shortfall & ServiceCount): ClauseAndDetails {
  const { names, loss, obstacle } = cause;
  const { spec } = cause.service;
  const [first = ''] = names;
  const who = names.length > 3 ? quantity(names.length, 'task') : list(names);
  const n = names.length;
  const whyLost = loss && lossClause(loss, first);
  const remedies = loss?.kind === 'refusal' ? lossDetails(loss, cause) : [];
  const obstacleFirst = (clause: Message, ...details: Message[]): ClauseAndDetails => [
    clause,
    ...(whyLost && loss.kind !== 'update' ? [msg('previousEnded', whyLost)] : []),
    ...remedies,
    ...details,
  ];
  const lossFirst = (clause: Message, ...details: Message[]): ClauseAndDetails =>
    loss && whyLost
      ? [
          whyLost,
          ...lossDetails(loss, cause),
          ...(loss.times > 1 ? [] : [msg('successorWaits', clause)]),
          ...details,
        ]
      : [clause, ...details];
  switch (obstacle.kind) {
    case 'no node':
      return noNodeParts(obstacle, msg('about', who, msg('tasksAwaitNode', n)), spec);
    case 'no address': {
      const { error } = obstacle;
      const networks = obstacle.networks.map(({ name }) => name);
      if (networks.length > 0 && error === '')
        return [msg('about', who, msg('tasksAwaitAttachment', n, list(networks)))];
      const waits =
        networks.length === 0 ? msg('tasksAwaitAllocator', n) : msg('tasksAwaitAddress', n, list(networks));
      return [msg('about', who, waits), ...(error === '' ? [] : [msg('allocatorSays', quote(error))])];
    }
    case 'not restarted': {
      const { by, policy } = obstacle.refusal;
      return obstacleFirst(
        msg('policyForbids', who, policy.condition, by === 'condition' ? 0 : policy.maxAttempts),
      );
    }
    case 'not retried':
      return [msg('schedulerDropped', who), msg('ruleOutdated')];
    case 'not noticed':
      return lossFirst(msg('notNoticedYet'));
    case 'undecided':
      return lossFirst(msg('notReplacedYet', who));
    case 'restart delay': {
      const clause = msg('about', who, msg('tasksAwaitDelay', n, formatDuration(obstacle.time)));
      // Lead with a delay above the default, unless the slot's tasks keep failing in the same way.
      return obstacle.time > defaultRestartDelay && ((loss?.times ?? 1) < 2 || (loss && isPeriodic(loss)))
        ? obstacleFirst(clause)
        : lossFirst(clause);
    }
    case 'paused':
      return [msg('containerIsPaused', first)];
    case 'dependency':
      if (!obstacle.exits) return [msg('waitsForAddress', first, obstacle.address)];
      return [
        msg('lacksDependency', first, loss?.kind === 'dependency' ? 'again' : 'soon', obstacle.address),
      ];
    case 'health check': {
      if (obstacle.mistake) return [msg('testMistake', obstacle.mistake), msg('testForms')];
      if (obstacle.interval !== undefined)
        return obstacleFirst(msg('awaitsProbe', first, timeText(obstacle.interval)));
      const clause = msg(
        'healthCheckOpen',
        first,
        obstacle.command === '' ? '' : quote(obstacle.command),
        obstacle.isFailing && loss?.kind !== 'update',
      );
      if (loss?.kind === 'update') return [clause, ...lossDetails(loss, cause)];
      if (loss?.kind === 'new leader') return lossFirst(clause);
      // A failing check is the whole cause. Lead with a pending check, unless the loss has repeated.
      return obstacle.isFailing
        ? [clause]
        : (loss?.times ?? 1) > 1
          ? lossFirst(clause)
          : obstacleFirst(clause);
    }
    case 'program starts': {
      const clause = msg('programNeedsTime', first, formatDuration(obstacle.time));
      return obstacleFirst(clause, ...(cause.hasHealthCheck ? [] : [msg('readyWithoutCheck')]));
    }
    case 'starting': {
      if (obstacle.step === 'overlay join') return obstacleFirst(msg('awaitsOverlay', first));
      if (loss === undefined || obstacle.step === undefined)
        return lossFirst(msg('about', who, msg('tasksInState', n, msg('state', 'starting'))));
      const grace = loss.task.spec.container.stopGracePeriod ?? defaultStopGracePeriod;
      if (obstacle.step === 'old task') return lossFirst(msg('awaitsOldTask', first, formatDuration(grace)));
      const image = shortImage(cause.tasks[0].spec.container.image);
      const clause = obstacle.step === 'pull' ? msg('pullsImage', first, image) : msg('startsSlowly', first);
      const isBrief = obstacle.step === 'container start';
      return loss.kind === 'update' || loss.times > 1 || isBrief ? lossFirst(clause) : obstacleFirst(clause);
    }
  }
}

function otherLossDetails(cause: Shortfall & ServiceCount, isInTitle: boolean): readonly Message[] {
  if (cause.other === undefined) return [];
  const { loss, names } = cause.other;
  const details = lossDetails(loss, cause);
  return isInTitle ? details : [msg('inAnotherSlot', lossClause(loss, names[0] ?? '')), ...details];
}

/** Says where the replicas ran, and why there. */
export function crowdingText({ place, descriptor = '', why }: Crowding): Message {
  return msg('because', msg('allRanIn', place, descriptor !== ''), msg('whyCrowded', why, descriptor));
}

function noNodeParts(
  { error, lacks, rooms = [], allowed, outages, typo, isBesideOldTask }: NoNode,
  waits: Message,
  spec: ServiceSpec,
): ClauseAndDetails {
  if (typo !== undefined) return typoParts(typo);
  const platforms = spec.task.placement.platforms.map(({ os, architecture }) => `${os}/${architecture}`);
  // If a machine that meets the constraints is available, it must lack room for the task.
  const hasAvailableMachine = machinesIn(outages).length < allowed.length;
  const details = [
    ...placementDetails(spec, allowed),
    ...(lacks === 'platform' ? [msg('runsOnlyOn', list(platforms))] : []),
    ...(hasAvailableMachine ? demandDetails(spec) : []),
    ...freeResourceDetails(rooms, spec),
    ...(hasAvailableMachine && (isBesideOldTask || outages.length > 0)
      ? [msg('schedulerSays', quote(error))]
      : []),
  ];
  if (isBesideOldTask && hasAvailableMachine) return [msg('noRoomBesideOld'), ...details];
  if (outages.length > 0) return [msg('asClause', waits, outagesClause(outages)), ...details];
  return [msg('schedulerFinds', quote(error)), ...details];
}

function placementDetails({ task }: ServiceSpec, allowed: readonly string[]): readonly Message[] {
  const { constraints } = task.placement;
  if (constraints.length === 0) return [];
  return [msg('placementAllows', constraints.join(', '), allowed.length > 0 ? list(allowed) : '')];
}

/** Names the machines that have less unreserved memory or CPU than a task reserves. */
function freeResourceDetails(
  rooms: NonNullable<NoNode['rooms']>,
  { task: { reservations } }: ServiceSpec,
): readonly Message[] {
  const short = rooms.flatMap(({ machine, memoryBytes, nanoCpus }) => {
    if (memoryBytes < reservations.memoryBytes)
      return msg('amountOn', formatBytes(Math.max(0, memoryBytes)), machine);
    return nanoCpus < reservations.nanoCpus
      ? msg('amountOn', `${Math.max(0, nanoCpus) / 1e9} CPU`, machine)
      : [];
  });
  return short.length === 0 ? [] : [msg('onlyUnreserved', list(short, 3))];
}

/** Describes the settings that limit how many tasks fit on a machine. */
function demandDetails({ task: { placement, reservations }, endpoint }: ServiceSpec): readonly Message[] {
  const { memoryBytes, nanoCpus, generic } = reservations;
  const reserved = [
    ...generic.map(({ kind }) => kind),
    ...(memoryBytes > 0 ? [formatBytes(memoryBytes)] : []),
    ...(nanoCpus > 0 ? [`${nanoCpus / 1e9} CPU`] : []),
  ];
  const port = endpoint?.ports.find((each) => each.publishMode === 'host' && each.publishedPort > 0);
  return [
    ...(placement.maxReplicas > 0 ? [msg('replicasPerNode', placement.maxReplicas)] : []),
    ...(reserved.length > 0 ? [msg('taskReserves', list(reserved))] : []),
    ...(port ? [msg('oneTaskPerPort', port.publishedPort)] : []),
  ];
}

/** Describes a constraint that no node meets (a `Typo`), with its correction if it looks like a typo. */
function typoParts({ written, meant, host = '' }: Typo): ClauseAndDetails {
  const clause = msg('noNodeMeets', written);
  return meant === undefined ? [clause] : [clause, msg('constraintNearlyMet', written, host, meant)];
}

function outagesClause(outages: readonly Outage[]): Message {
  return msg(
    'allOf',
    groupsOf(outages, ({ machines }) => machines).map(
      ([{ state, machines, isOver = false, isBooting }, second]) => {
        const names = list(machines, 3);
        if (isBooting) return msg('machinesReboot', names, machines.length, isOver);
        const clause = msg('machinesAre', names, machines.length, state, isOver);
        return second ? msg('andAre', clause, second.state) : clause;
      },
    ),
  );
}

/** @param who the subject of the clause: the task, or its image */
export function lossClause(loss: Loss, who: string | Message): Message {
  switch (loss.kind) {
    case 'machine':
      return outagesClause(loss.outages);
    case 'node left':
      return msg('nodeHasLeft', who);
    case 'update':
      return msg('updateStops', who);
    case 'given up':
      return loss.why
        ? msg('lostWithMachine', who, loss.machine, loss.why)
        : msg('managersGaveUp', who, loss.machine);
    case 'new leader':
      return msg('newLeaderStops', loss.leader, who);
    case 'dependency':
      return msg('lacksDependency', who, loss.times > 1 ? 'again' : 'once', loss.address);
    case 'unhealthy':
      if (loss.mistake) return msg('testMistake', loss.mistake);
      return msg('healthCheckOpen', who, loss.command === '' ? '' : quote(loss.command), true);
    case 'registry':
      return msg('lacksRegistry', who, shortImage(loss.task.spec.container.image));
    case 'killed':
      return msg('wasKilled', who);
    case 'out of memory':
      return msg('runsOutOfMemory', who, limitOf(loss));
    case 'exit':
      return msg('commandEnds', who, loss.times > 1, loss.code);
    case 'refusal':
      return refusalText(loss.task.spec.container.image, loss.refusal).clause;
    case 'removed file':
      return msg('needsRemovedFile', who, loss.file, loss.name);
    case 'lack':
      return lackClause(loss.lack, loss.task, who);
    case 'error':
      return msg('failsWith', who, loss.times > 1, quote(loss.error));
  }
}

function proxyTexts({ from = '', service, problem }: Hop): readonly [Message, ...Message[]] {
  if (problem === 'no manager') return [msg('hopNoManager', from, service), msg('proxyOnWorker')];
  if (problem === 'other network') return [msg('hopOtherNetwork', from, service)];
  return [msg('hopStale', from, service), msg('ruleProxyPolls')];
}

/** Empty if the task has no memory limit. */
function limitOf({ task }: Loss): string {
  const { memoryBytes } = task.spec.limits;
  return memoryBytes > 0 ? formatBytes(memoryBytes) : '';
}

function lossDetails(loss: Loss, cause: ServiceCount): readonly Message[] {
  if (loss.kind === 'update') return loss.by ? updateDetails(loss.by, cause) : [];
  if (loss.kind === 'new leader') return [msg('keepsOnlyNewTask')];
  if (loss.kind === 'lack') return lackDetails(loss.lack, loss.task);
  if (loss.kind === 'refusal') return refusalText(loss.task.spec.container.image, loss.refusal).remedies;
  if (loss.kind === 'unhealthy') return unhealthyDetails(loss);
  return loss.kind === 'exit' && loss.code === 0 ? [msg('exitEndsTask')] : [];
}

function unhealthyDetails({
  mistake,
  shortStartPeriod,
  lacks,
}: Loss & { kind: 'unhealthy' }): readonly Message[] {
  if (mistake) return [msg('testForms')];
  if (lacks !== undefined) return [msg('stillWaiting', lacks), msg('unhealthyIsStopped')];
  const early =
    shortStartPeriod === undefined ? [] : [msg('stillStarting', formatDuration(shortStartPeriod))];
  return [...early, msg('unhealthyIsStopped')];
}

function updateDetails({ config }: Rollout, { hasHealthCheck, wanted }: ServiceCount): readonly Message[] {
  const { parallelism = 1, order } = config ?? {};
  const batch = Math.min(parallelism || wanted, wanted);
  if (order !== 'start-first')
    return [msg('stopsBeforeStart'), ...(batch > 1 ? [msg('stopsAtOnce', parallelism, batch)] : [])];
  return hasHealthCheck ? [] : [msg('readyWithoutCheck')];
}
