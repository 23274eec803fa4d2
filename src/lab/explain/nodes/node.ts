// Explains a node's status: down (missed heartbeats), ready but empty (tasks are not rebalanced), or ready.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Grace } from '../../../simulation/cluster/waits.ts';
import { graceNormal, graceUnknown, periodJitter } from '../../../simulation/manager/dispatcher/nodes.ts';
import { demandOf, rejections } from '../../../simulation/manager/scheduler/filter.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { formatTime } from '../../base/time.ts';
import { shouldRun } from '../../observe/converged.ts';
import { runningContainersOn } from '../../observe/running.ts';
import { mentions, msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type Draft, docsRule, sourceRule, withDetails } from '../draft.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { faultRepairs, restoreRemedy } from '../future/repairs.ts';
import { forceUpdate, isReady, isUsable, restoreHosts } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { currentOutage, type Unavailability } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { lastDisruption, lastRecovery } from '../origins/disruptions.ts';
import { originsOf } from '../origins/fact-origins.ts';
import { linkAt } from '../origins/links.ts';
import { heartbeatSilence, timerOrigin } from '../origins/origins.ts';
import { changeThatMade } from '../origins/spec-origins.ts';
import { duration, list, quantity } from '../phrases.ts';
import { activate } from '../placement/remedies.ts';
import { schedulerViewOf } from '../placement/scheduler-view.ts';
import { explainLeader } from '../raft/election.ts';
import { managerReach } from '../raft/manager-reach.ts';
import { type Change, containerOf, type Event, type RunRecord, stateOf } from '../record.ts';
import { isIdOf } from '../tasks/task.ts';
import { explainUnknown } from '../unknown-subject.ts';
import { explainExpiredCertificate } from './certificate.ts';
import { explainLeak } from './leaked-dispatcher.ts';
import { explainListenFailure } from './listen-address.ts';
import { explainLocked } from './lock.ts';
import { explainLostManagers } from './lost-managers.ts';
import { explainOutsider } from './outsider.ts';
import { explainLeft, explainOldEntry, removalIfGone, removalRemedy } from './removal.ts';
import { withRotationWait } from './root-rotation.ts';
import { explainSilentNode } from './silent-manager.ts';
import { explainWrongAddress } from './wrong-address.ts';

/** Returns undefined if the machine has no engine. */
export function explainNode(record: RunRecord, host: string): Draft | undefined {
  const id = record.nodeId(host);
  if (id === undefined) return explainOutsider(record, host);
  const draft = explainMember(record, host, id);
  if (draft === undefined) return undefined;
  const availability = record.state()?.get('node', id)?.spec.availability ?? 'active';
  const lineOmitsAvailability =
    availability !== 'active' && !mentions(draft.line, 'nodeInactive', 'drainedWithContainers');
  const inactive = msg(
    'sentence',
    msg('nodeIs', host, msg('state', availability === 'drain' ? 'drained' : 'paused')),
  );
  return withRotationWait(record, id, withDetails(draft, lineOmitsAvailability ? [inactive] : []));
}

function explainMember(record: RunRecord, host: string, id: string): Draft | undefined {
  const changes = record.historyOf('node', id);
  const last = changes.at(-1);
  if (last === undefined) return undefined;
  if (last.event.action === 'remove') {
    return {
      subject: host,
      line: msg('nodeWasRemoved', host),
      chain: chainOf(causesOf(record, last)),
    };
  }
  const blocked =
    (record.state() && explainUnknown(record, 'node', id, host)) ??
    explainLeft(record, host, id) ??
    explainListenFailure(record, host, id) ??
    explainWrongAddress(record, host, id) ??
    explainLocked(record, host) ??
    explainExpiredCertificate(record, host);
  if (blocked !== undefined) return blocked;
  const node = record.state()?.get('node', id) ?? last.event.after;
  const stateChange = changes.findLast(
    ({ event }) =>
      event.action === 'create' ||
      (event.action === 'update' && event.before.status.state !== event.after.status.state),
  );
  if (stateChange === undefined) return undefined;
  const leak = explainLeak(record, host, node, stateChange);
  if (leak !== undefined) return leak;
  const outage = currentOutage(record, host);
  if (outage !== undefined && (node.status.state !== 'down' || record.leader() === undefined))
    return explainUnnoticed(record, host, node, outage, stateChange);
  if (record.leader() === undefined) {
    const line = msg(
      'nodeStateWithoutLeader',
      host,
      quantity(runningContainersOn(record.world, host).length, 'task'),
    );
    return { ...explainLeader(record), subject: host, line };
  }
  switch (node.status.state) {
    case 'down':
      // Blame the failing manager: the missed heartbeats are only the effect of its restarts.
      if (outage?.state === 'failing')
        return { ...explainDown(record, host, node, stateChange), line: msg('downAsManagerFails', host) };
      return (
        (outage === undefined && explainLostManagers(record, host)) ||
        explainDown(record, host, node, stateChange)
      );
    case 'ready':
      return (
        explainSilentNode(record, host) ??
        explainOldEntry(record, host, stateChange) ??
        explainReady(record, host, node, stateChange)
      );
    default:
      return explainAwaited(record, host, node, stateChange);
  }
}

/** Explains a node by its ID, as an old entry if its machine has joined again. Undefined if no node has that ID. */
export function explainNodeId(record: RunRecord, subject: string): Draft | undefined {
  const last = record.changesOf('node').findLast(({ event }) => isIdOf(subject, event.id));
  if (last === undefined) return undefined;
  const { id } = last.event;
  const host = record.nodeName(id);
  if (record.nodeId(host) === id) return explainNode(record, host);
  const state = record.state()?.get('node', id)?.status.state;
  const youCan = removalRemedy(record, id);
  return withRotationWait(record, id, {
    subject,
    line: msg('oldEntry', subject, host, state ? msg('state', state) : ''),
    chain: chainOf(causesOf(record, last), originsOf(record, [{ kind: 'left', host, nodeId: id }])),
    ...(youCan && { youCan }),
  });
}

/** The machine is unavailable, but no manager has noticed yet. */
function explainUnnoticed(
  record: RunRecord,
  host: string,
  node: Node,
  { textWithDuration, cause }: Unavailability,
  stateChange: Change<'node'>,
): Draft {
  const grace = currentGrace(record, node);
  const advice = restoreRemedy(record, host);
  if (record.leader() === undefined) {
    // Drop the advice for the leader: restoring a leader does not necessarily restore this machine.
    const { youCan: _, ...noLeader } = explainLeader(record);
    return {
      ...noLeader,
      subject: host,
      line: msg('outageWithoutLeader', host, textWithDuration),
      chain: chainOf([
        ...(cause && !managerReach(record).members.includes(host) ? [cause.link] : []),
        ...noLeader.chain,
      ]),
      ...(advice !== undefined && { youCan: advice }),
    };
  }
  return {
    subject: host,
    line: msg('outageUnnoticed', host, textWithDuration, msg('state', node.status.state)),
    chain: chainOf(
      [
        ...(cause ? [cause.link] : causesOf(record, stateChange)),
        ...(grace ? graceLinks(grace, record.world.now) : []),
      ],
      originsOf(record, [{ kind: 'cluster setting', key: 'dispatcherHeartbeat' }]),
    ),
    ...(cause && { since: { at: cause.event.at, what: cause.what } }),
    rule: ruleOf(grace?.periods ?? graceNormal),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** A grace period: from the last heartbeat that the dispatcher accepted to the timer's expiry. */
interface GracePeriod extends Grace {
  readonly host: string;
  readonly begun: Event;
}

/** The node's current grace period. It is longer while a new leader waits for the node. */
function currentGrace(record: RunRecord, node: Node): GracePeriod | undefined {
  const [leader, manager] = record.leader() ?? [];
  const { timer, grace } = manager?.leadership?.reactors?.dispatcher.nodes.get(node.id) ?? {};
  const draw = record.draws.findLast(
    ({ stream, seq }) => stream === `heartbeat/${node.id}` && record.eventOf(seq).to === leader,
  );
  if (timer === undefined || grace === undefined || draw === undefined) return undefined;
  return { ...grace, host: record.nodeName(node.id), begun: record.eventOf(draw.seq) };
}

function ruleOf(periods: number): CitedRule {
  return periods === graceUnknown
    ? sourceRule('R-R156', msg('ruleGraceAfterElection'))
    : sourceRule('R-R169', msg('ruleGrace'));
}

/** The start of a grace period, and the heartbeat period that applies at time `at`. */
function graceLinks({ host, begun, period, base }: GracePeriod, at: number): readonly ChainLink[] {
  const isHeartbeat = begun.body.kind === 'call' && begun.body.call.method === 'dispatcher.heartbeat';
  const range = { from: base - periodJitter, to: base + periodJitter };
  return [
    linkAt(
      begun,
      'dispatcher',
      isHeartbeat ? msg('heartbeatAccepted', host) : msg('gracePeriodStarts', host),
    ),
    {
      at,
      actor: 'dispatcher',
      sentence: msg('heartbeatPeriod', duration(period, 2), duration(range.from), duration(range.to)),
      facts: { period, ...range, drawn: period - range.from },
      event: begun.seq,
      root: 'draw',
    },
  ];
}

function explainDown(record: RunRecord, host: string, node: Node, stateChange: Change<'node'>): Draft {
  const expired = record.lastEvent(
    stateChange.seq,
    ({ body }) =>
      body.kind === 'manager.reactor' && body.timer.kind === 'expire' && body.timer.nodeId === node.id,
  );
  const ended = expired && record.graces.get(expired.seq);
  const grace = expired && ended && { ...ended, host, begun: record.eventOf(expired.cause) };
  if (expired === undefined || grace === undefined) {
    return {
      subject: host,
      line: msg('nodeMarked', host, msg('state', 'down')),
      chain: chainOf(causesOf(record, stateChange)),
    };
  }
  const { isHealthy } = heartbeatSilence(record, host, expired);
  const disruption = lastDisruption(record, host, expired.seq);
  const outage = currentOutage(record, host);
  const recovery = restoreHosts(record, [host]);
  const isMet = (world: SwarmWorld) => isReady(world, node.id);
  const repair = testedRemedy(record, [recovery, ...faultRepairs(record)], { isMet });
  const removal = removalIfGone(record, host, node);
  const advice = removal.length > 0 ? [...(repair ?? []), ...removal] : repair;
  const { periods } = grace;
  const limit = periods * grace.period;
  const silent = expired.at - grace.begun.at;
  const chain: ChainLink[] = [
    ...timerOrigin(record, expired),
    // Show the start of the grace period only if nothing disconnected the node itself.
    ...graceLinks(grace, expired.at).slice(isHealthy ? 0 : -1),
    linkAt(
      expired,
      'dispatcher',
      msg('gracePeriodEnds', periods, duration(grace.period, 2), duration(limit, 2)),
      { periods, period: grace.period, limit, silent },
    ),
    linkAt(stateChange, 'dispatcher', msg('nodeMarked', host, msg('state', 'down')), {
      message: node.status.message,
    }),
  ];
  return {
    subject: host,
    line: outage
      ? msg('outageMarkedDown', host, outage.textWithDuration, formatTime(stateChange.at))
      : msg('nodeDownAfterSilence', host, formatTime(stateChange.at), duration(silent), duration(limit)),
    chain: chainOf(chain),
    ...(disruption && { since: { at: disruption.event.at, what: disruption.what } }),
    rule: ruleOf(periods),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** Explains a node that has yet to register with the leader, as after an election. */
function explainAwaited(record: RunRecord, host: string, node: Node, stateChange: Change<'node'>): Draft {
  const [leader] = record.leader() ?? [stateChange.host];
  return {
    subject: host,
    line: msg('nodeAwaited', leader, host, msg('state', node.status.state)),
    chain: chainOf(causesOf(record, stateChange)),
    rule: ruleOf(graceUnknown),
  };
}

function explainReady(record: RunRecord, host: string, node: Node, stateChange: Change<'node'>): Draft {
  const state = record.state();
  const tasks = (state?.tasksOfNode(node.id) ?? []).filter(isMeantToRun);
  if (node.spec.availability !== 'active')
    return explainInactive(
      record,
      host,
      node,
      stateChange,
      Math.max(tasks.length, runningContainersOn(record.world, host).length),
    );
  const recovery = lastRecovery(record, host, stateChange.seq);
  const services = (state?.list('service') ?? []).filter((service) => couldRun(record, service, node));
  // The node may have become usable again by reconnecting, or by no longer being drained.
  const activated = record
    .historyOf('node', node.id)
    .findLast(
      ({ event }) =>
        event.action === 'update' &&
        event.before.spec.availability === 'drain' &&
        event.after.spec.availability !== 'drain',
    );
  const wasUnavailable = stateChange.event.action === 'update' && recovery !== undefined;
  if (tasks.length === 0 && services.length > 0 && (wasUnavailable || activated !== undefined)) {
    const empty = explainEmpty(
      record,
      host,
      activated ?? stateChange,
      wasUnavailable ? recovery : undefined,
      services,
    );
    if (empty !== undefined) return empty;
  }
  const grace = currentGrace(record, node);
  if (grace?.periods === graceUnknown) return explainAwaited(record, host, node, stateChange);
  const silent = record.world.now - (grace?.begun.at ?? 0);
  const limit = graceNormal * (grace?.period ?? 0);
  return {
    subject: host,
    // The silence can exceed the limit if the leader is frozen. The line then omits both numbers.
    line:
      grace && silent <= limit
        ? msg('nodeReady', host, duration(silent), duration(limit))
        : msg('nodeMarked', host, msg('state', 'ready')),
    chain: chainOf([
      ...returnLinks(record, stateChange),
      ...(grace ? graceLinks(grace, grace.begun.at) : []),
    ]),
    rule: sourceRule('R-R168', msg('ruleGrace')),
    isWell: true,
  };
}

/** The causes of a node's change. If the node has come back up, they begin with why it went down. */
export function returnLinks(record: RunRecord, change: Change<'node'>): readonly ChainLink[] {
  const { event } = change;
  const links = causesOf(record, change);
  if (event.action !== 'update' || event.before.status.state !== 'down') return links;
  const down = record.lastChange(
    change,
    ({ event: earlier }) =>
      earlier.kind === 'node' &&
      earlier.id === event.id &&
      earlier.action === 'update' &&
      earlier.before.status.state !== 'down',
  );
  if (down === undefined) return links;
  const why = causesOf(record, down).filter((link) => isUserCause(link) || isHeartbeatTimeout(link));
  return [...why, ...links.filter(({ at }) => at > down.at)];
}

export function isHeartbeatTimeout({ sentence }: ChainLink): boolean {
  return sentence.id === 'heartbeatTimeout';
}

function isMeantToRun({ status, desiredState }: Task): boolean {
  return !isTerminal(status.state) && desiredState <= TaskState.Running;
}

/** Whether the scheduler's filters would accept one more task of the service on this node. */
export function couldRun(record: RunRecord, service: Service, node: Node): boolean {
  const view = schedulerViewOf(record.world);
  const info = view?.scheduler.nodes.get(node.id);
  const [task] = view?.store.tasksOfService(service.id) ?? [];
  if (view === undefined || info === undefined || task === undefined) return false;
  return rejections(demandOf(task, view.store), info).length === 0;
}

/** Explains a node that an operator has drained or paused. */
function explainInactive(
  record: RunRecord,
  host: string,
  node: Node,
  stateChange: Change<'node'>,
  taskCount: number,
): Draft {
  const { availability } = node.spec;
  const drained = availability === 'drain';
  const changes = record.historyOf('node', node.id);
  const change = changeThatMade(changes, ({ spec }) => spec.availability === availability) ?? stateChange;
  const active = activate(record, node);
  const advice = testedRemedy(record, [active], { isMet: (world) => isUsable(world, node.id) });
  const standalone = record.standalone.all
    .filter(({ container }) => containerOf(record.world, host, container.key)?.phase === 'running')
    .map(({ container }) => container.config.name);
  const keepsContainers = drained && standalone.length > 0;
  const since = formatTime(change.at);
  return {
    subject: host,
    line: keepsContainers
      ? msg('drainedWithContainers', host, since, standalone.length)
      : msg('nodeInactive', host, drained, since, taskCount),
    chain: chainOf([
      ...causesOf(record, change),
      ...(keepsContainers
        ? [linkAt(record.last, host, msg('drainSparesContainers', host, list(standalone)))]
        : []),
    ]),
    rule: drained ? docsRule('R-O45', msg('ruleDrain')) : docsRule('R-R191', msg('rulePause')),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** Explains why a node got no tasks when it came back. Undefined unless all tasks of the services run. */
function explainEmpty(
  record: RunRecord,
  host: string,
  change: Change<'node'>,
  recovery: ReturnType<typeof lastRecovery>,
  services: readonly Service[],
): Draft | undefined {
  const state = record.state();
  const counts = services.map((service) => {
    const wanted = (state?.tasksOfService(service.id) ?? []).filter(shouldRun);
    const running = wanted.filter(({ status }) => status.state === TaskState.Running).length;
    return {
      name: service.spec.name,
      wanted: service.spec.mode.kind === 'replicated' ? service.spec.mode.replicas : wanted.length,
      running,
      waiting: wanted.length - running,
    };
  });
  const running = counts.reduce((sum, each) => sum + each.running, 0);
  const wanted = counts.reduce((sum, each) => sum + each.wanted, 0);
  const waiting = counts.reduce((sum, each) => sum + each.waiting, 0);
  // A machine that has just returned still runs the tasks that the managers have replaced.
  if (running < wanted || waiting > 0 || runningContainersOn(record.world, host).length > 0) return undefined;
  const names = counts.map(({ name }) => name);
  const [name = ''] = names;
  const [service] = services;
  const id = change.event.id;
  const force = service && forceUpdate(record, service, msg('rebalance'));
  const advice = testedRemedy(record, [force], {
    serviceId: service?.id,
    isMet: (world) => (stateOf(world)?.tasksOfNode(id) ?? []).some(isMeantToRun),
  });
  return {
    subject: host,
    line: msg('nodeStaysEmpty', host, running, counts.length === 1 ? name : ''),
    chain: chainOf([
      ...(recovery ? [recovery.link] : []),
      ...returnLinks(record, change),
      linkAt(change, 'orchestrator', msg('orchestratorCompares', wanted, running, list(names)), {
        wanted,
        running,
      }),
      linkAt(change, 'scheduler', msg('nothingToSchedule'), { waiting }),
    ]),
    ...(recovery && { since: { at: recovery.event.at, what: recovery.what } }),
    rule: docsRule('R-O47', msg('ruleNoRebalance')),
    ...(advice !== undefined && { youCan: advice }),
  };
}
