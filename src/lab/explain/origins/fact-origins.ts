// Finds the origin of a fact, such as "worker1 is drained" (observe/cause/facts.ts): the command or fault that last
// made it true. An explanation starts from the origins of the facts behind a problem. Following the events backwards
// would find only the last trigger, which is often harmless: for example, a `--force` update that merely reveals that a
// label was removed an hour before.

import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { defaultClusterSpec } from '../../../simulation/model/defaults.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Node, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { groupsOf } from '../../base/groups.ts';
import type { Fact, SettingFact } from '../../observe/cause/facts.ts';
import { isMissingInRegistry } from '../../observe/cause/lacks.ts';
import { hasEndedByItself } from '../../observe/cause/slots.ts';
import { shouldRun } from '../../observe/converged.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { serviceSettings } from '../../observe/service-settings.ts';
import { msg } from '../catalogue/message.ts';
import type { ChainLink, Draft } from '../draft.ts';
import { chainOf, isUserCause, maxRoots } from '../explanation.ts';
import { raftNotes } from '../raft/raft-facts.ts';
import type { Change, Event, RunRecord } from '../record.ts';
import { currentOutage } from './availability.ts';
import { causesOf } from './causes.ts';
import { lastDisruption } from './disruptions.ts';
import { linkAt, rootLink } from './links.ts';
import { listenFailureOrigins } from './listen-origins.ts';
import { changeThatMade, commandedChanges, specChange } from './spec-origins.ts';
import { faultThatDeposed } from './timeouts.ts';

interface Origin {
  readonly link: ChainLink;
  /** Says which setting has changed, if the command does not show that. */
  readonly detail?: ChainLink;
  /** Set if the service has had the setting since its creation. Such an origin is shown only if there is no other. */
  readonly isInitial?: boolean;
}

/** Replaces the commands and faults in a chain with the origins of the facts, if any origin is known. */
export function withOrigins(record: RunRecord, draft: Draft, facts: readonly Fact[]): Draft {
  const origins = chosenOrigins(record, facts);
  if (origins.length === 0) return draft;
  const isTrigger = (link: ChainLink | undefined): boolean =>
    (link?.root === 'command' || link?.root === 'fault') &&
    origins.every((each) => each.link.event !== link.event);
  const rest = draft.chain.filter(
    (link, i, all) => !isTrigger(link) && !(link.actor === 'control API' && isTrigger(all[i - 1])),
  );
  // If the chain already has a link for an origin, keep that link's sentence.
  const roots = origins.flatMap(({ link, detail }) => [
    rest.find((each) => isUserCause(each) && each.event === link.event) ?? link,
    ...(detail ? [detail] : []),
  ]);
  return { ...draft, chain: chainOf(rest, roots) };
}

/** The links that describe the origins of the facts, except for settings that a service was created with. */
export function originsOf(record: RunRecord, facts: readonly Fact[]): readonly ChainLink[] {
  return chosenOrigins(record, facts).flatMap(({ link, detail, isInitial }) =>
    isInitial ? [] : [link, ...(detail ? [detail] : [])],
  );
}

function chosenOrigins(record: RunRecord, facts: readonly Fact[]): readonly Origin[] {
  const all = facts.slice(0, maxFacts).flatMap((fact) => originOf(record, fact));
  const later = all.filter(({ isInitial }) => !isInitial);
  const distinct = groupsOf(later.length > 0 ? later : all.slice(0, 1), ({ link }) => link.event).map(
    (same) => same.find(({ detail }) => detail) ?? same[0],
  );
  // One fault on several machines must not crowd out the other origins.
  const moments = groupsOf(distinct, ({ link }) => link.at);
  return [...moments.map(([first]) => first), ...moments.flatMap((each) => each.slice(1))].slice(0, maxRoots);
}

/** How many facts are traced. Each costs a pass over the record, and a large service has a fact for each slot. */
const maxFacts = 60;

function originOf(record: RunRecord, fact: Fact): readonly Origin[] {
  const ofChange = (change: Change | undefined) => changeOrigins(record, change);
  const ofEvent = (event: Event | undefined): readonly Origin[] =>
    event ? [{ link: rootLink(record, event) }] : [];
  const ofNode = (id: string) => record.historyOf('node', id);
  switch (fact.kind) {
    case 'setting': {
      const change = settingChange(record, fact);
      const isInitial = change?.event.action === 'create' && !fact.isDecisive;
      return ofChange(change).map(({ link }) => ({
        link,
        isInitial,
        ...(change && settingDetail(record, fact, change, link)),
      }));
    }
    case 'task spec':
      return ofChange(specChange(record, fact.serviceId, fact.spec));
    case 'task ended':
      return endOrigins(record, fact.task);
    case 'unavailable': {
      const isMachine = record.world.hasHost(fact.host);
      const unbound = isMachine ? listenFailureOrigins(record, fact.host, fact.nodeId) : [];
      if (unbound.length > 0) return unbound.map((link) => ({ link }));
      const disruption = isMachine
        ? (currentOutage(record, fact.host)?.cause ?? lastDisruption(record, fact.host, record.last.seq))
        : undefined;
      return disruption
        ? [disruption]
        : ofChange(changeThatMade(ofNode(fact.nodeId), ({ status }) => status.state === 'down'));
    }
    case 'inactive': {
      const now = record.state()?.get('node', fact.nodeId)?.spec.availability;
      return ofChange(changeThatMade(ofNode(fact.nodeId), ({ spec }) => spec.availability === now));
    }
    case 'misaddressed': {
      const isOrigin = ({ body, to }: Event): boolean =>
        body.kind === 'address' ? body.host === fact.host : body.kind === 'node.join' && to === fact.host;
      return ofEvent(
        record.events.findLast(isOrigin) ??
          record.events.findLast(({ body, to }) => to === fact.host && body.kind === 'node.init'),
      );
    }
    case 'uncertified':
      return ofEvent(
        record.events.findLast(
          ({ body }) => body.kind === 'clock' && body.host === fact.host && body.offset !== 0,
        ),
      );
    case 'left':
      return ofEvent(record.departures.get(fact.nodeId));
    case 'nodes excluded':
      return excludingChanges(record, fact.constraints)
        .filter(({ event }) => event.action === 'remove' || fact.among.includes(event.id))
        .flatMap(ofChange);
    case 'members':
      return ofChange(decisiveMemberChange(record, fact));
    case 'cluster setting': {
      const value = record.clusterSpec(record.last.seq)[fact.key];
      if (value === defaultClusterSpec[fact.key]) return [];
      return ofChange(changeThatMade(record.changesOf('cluster'), ({ spec }) => spec[fact.key] === value));
    }
    case 'removed':
      return ofChange(
        record.changes.findLast(
          ({ event }) =>
            event.action === 'remove' && event.kind !== 'task' && event.before.spec.name === fact.name,
        ),
      );
    case 'container paused':
      return ofEvent(
        record.events.findLast(
          ({ body }) => body.kind === 'node.pause-container' && body.taskId === fact.task.id,
        ),
      );
    case 'monitor ended': {
      const { startedAt = 0, completedAt = 0 } = fact.service.updateStatus ?? {};
      const [previous, next] = raftNotes(record, 'raft.elected')
        .filter(({ at }) => at <= completedAt)
        .slice(-2);
      return previous && next && next.at > startedAt
        ? ofEvent(faultThatDeposed(record, previous, record.eventOf(next.seq)))
        : [];
    }
  }
}

function changeOrigins(record: RunRecord, change: Change | undefined): readonly Origin[] {
  const links = causesOf(record, change);
  return links.filter(({ root }) => root === 'command' || root === 'fault').map((link) => ({ link }));
}

function endOrigins(record: RunRecord, task: Task): readonly Origin[] {
  const { id, serviceId, spec, status } = task;
  const changes = record.changesOf('task');
  const endOf = (taskId: string) =>
    changeThatMade(
      record.historyOf('task', taskId),
      (each) => !shouldRun(each) || isTerminal(each.status.state),
    );
  const started = changes.flatMap(({ event }) =>
    event.action === 'update' &&
    event.after.status.state === TaskState.Running &&
    isSameSlot(event.after, task)
      ? event.after
      : [],
  );
  const ended = endOf(id);
  if (started.some((each) => each.id === id) || !hasEndedByItself(task)) return changeOrigins(record, ended);
  // The task could not start. If an earlier task of its slot ran with the same spec, the origin is whatever ended that
  // task. Otherwise it is the change that set the spec.
  const earlier = started.findLast(
    (each) => each.meta.createdAt < task.meta.createdAt && equalData(each.spec, spec),
  );
  const isMissing = isMissingInRegistry(record.swarm, record.nodeName(task.nodeId), spec.container.image);
  const pull =
    status.err.startsWith('No such image') && !isMissing
      ? registryFault(record, task, ended ?? record.last)
      : undefined;
  return [
    ...(pull ? [{ link: rootLink(record, pull) }] : []),
    ...changeOrigins(record, earlier ? endOf(earlier.id) : specChange(record, serviceId, spec, status)),
  ];
}

function settingChange(
  record: RunRecord,
  { service, key, item }: SettingFact,
): Change<'service'> | undefined {
  const { read } = serviceSettings[key];
  return changeThatMade(commandedChanges(record, service.id), ({ spec }) =>
    item === undefined ? equalData(read(spec), read(service.spec)) : [read(spec)].flat().includes(item),
  );
}

/**
 * Returns a link with the old and the new value of a setting, if the command line does not name the setting. That is
 * the case for a deploy, a rollback or an API client.
 */
function settingDetail(
  record: RunRecord,
  { key }: SettingFact,
  change: Change<'service'>,
  link: ChainLink,
): Pick<Origin, 'detail'> {
  const { event } = change;
  const { flag, read } = serviceSettings[key];
  const words = record.senderOf(record.eventOf(link.event))?.words ?? [];
  if (event.action !== 'update' || words.some((word) => word.startsWith(flag) || word === 'scale')) return {};
  const [before, after] = [read(event.before.spec), read(event.after.spec)];
  if (typeof before === 'object' || before === '' || key === 'healthcheck.test') return {};
  return {
    detail: linkAt(
      change,
      'control API',
      msg('settingChanged', flag, event.after.spec.name, `${before}`, `${after}`),
    ),
  };
}

/** The outage of the registry, if it was down when a pull failed. */
function registryFault(
  record: RunRecord,
  { meta }: Task,
  { seq }: { readonly seq: number },
): Event | undefined {
  const outage = record.lastEvent(seq, (event) => record.registryOutages.has(event.seq));
  const isOver =
    outage &&
    record
      .eventsBetween(outage.seq, seq)
      .some(
        ({ at, body }) =>
          at < meta.createdAt &&
          body.kind === 'configure' &&
          body.config.role === 'registry' &&
          !body.config.state.down,
      );
  return isOver ? undefined : outage;
}

/** For each machine that no longer meets the constraints, the change after which it stopped doing so. Newest first. */
function excludingChanges(record: RunRecord, constraints: readonly string[]): readonly Change[] {
  // Use the role in the spec, which a command sets. The actual role changes later, and cannot be traced to a command.
  const meets = (node: Node): boolean =>
    node.description !== undefined && meetsConstraints(constraints, { ...node, role: node.spec.role });
  const byHost = new Map<string, Change>();
  for (const change of record.changesOf('node')) {
    const { event } = change;
    if (event.action !== 'remove' && meets(event.after)) byHost.delete(record.nodeName(event.id));
    else if (event.action !== 'create' && meets(event.before)) byHost.set(record.nodeName(event.id), change);
  }
  return [...byHost.values()].reverse();
}

/** The last promotion, demotion or join of a manager, if the quorum is lost and would hold without that change. */
function decisiveMemberChange(
  record: RunRecord,
  { members, votes }: Extract<Fact, { readonly kind: 'members' }>,
): Change | undefined {
  const change = record
    .changesOf('node')
    .findLast(({ event }) =>
      event.action === 'update'
        ? event.before.spec.role !== event.after.spec.role
        : event.action === 'create' && event.after.spec.role === 'manager',
    );
  if (change === undefined || change.event.action === 'remove' || votes >= majority(members))
    return undefined;
  const step = change.event.after.spec.role === 'manager' ? -1 : 1;
  const host = record.nodeName(change.event.id);
  const isUp = record.world.hasHost(host) && lastDisruption(record, host, record.last.seq) === undefined;
  return votes + (isUp ? step : 0) >= majority(members + step) ? change : undefined;
}
