// Adds data incidents, such as a task that started without its data, to an explanation: to its chain of causes, its
// summary line, its `Data:` line and its forecast.

import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { isGone } from '../../observe/data/disks.ts';
import type { DataLoss } from '../../observe/data/homes.ts';
import { type DataIncident, incidentsOf, isWorthKeeping, returnOf } from '../../observe/data/incidents.ts';
import type { DataAccess } from '../../observe/data/observer.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { fateClause, incidentSentences } from '../data-text.ts';
import type { ChainLink, Draft } from '../draft.ts';
import { isUserCause } from '../explanation.ts';
import { futureOf } from '../future/look-ahead.ts';
import { stackOf } from '../network/service-names.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import type { RunRecord } from '../record.ts';
import { lastReaching } from './circumstances.ts';
import type { Surprise } from './surprises.ts';

/** @param asked the subject as the user gave it. Empty for the whole swarm. */
export function withData(record: RunRecord, asked: string, draft: Draft): Draft {
  const names = [asked, draft.subject];
  const isAbout = (incident: DataIncident): boolean => {
    const { service, slot, source, machine } = incident.access;
    const current = record.state()?.findByName('service', service);
    if (current === undefined && record.state() !== undefined) return names.includes(source);
    const own = [service, slot, source, machine, current && stackOf(current)];
    if (incident.kind === 'loss') own.push(incident.loss.machine);
    if (incident.kind === 'writers')
      own.push(...incident.writers.flatMap((each) => [each.service, each.slot]));
    return asked === '' || names.some((name) => name !== '' && own.includes(name));
  };
  const past = incidentsOf(record.data).filter(isAbout);
  // Look ahead only if the subject has a forecast, because the copy of the world then exists already.
  const coming = (
    draft.next === undefined || record.data.history.homes.length === 0
      ? []
      : incidentsOf(futureOf(record).data)
  ).filter((each) => each.at > record.world.now && isAbout(each));
  return {
    ...draft,
    ...(past.length > 0 && { data: msg('sentences', incidentSentences(past, true)) }),
    ...(draft.next &&
      coming.length > 0 && { next: msg('sentences', [draft.next, ...incidentSentences(coming, false)]) }),
  };
}

/** Reports if the newest task has started without the data of its slot. */
export function volumeLinks(record: RunRecord, running: readonly Task[]): readonly ChainLink[] {
  const started = lastReaching(record, running, TaskState.Running);
  const task = running.find(({ id }) => id === started?.event.id);
  const losses = task === undefined ? [] : record.data.lossesOf(task);
  const loss = losses.find(
    ({ finds, home }) => finds !== 'newer data' && (isWorthKeeping(home) || isAnonymous(home)),
  );
  return started && loss ? [linkAt(started, 'agent', lossSentence(record, loss))] : [];
}

function isAnonymous({ mount, task }: DataAccess): boolean {
  const declared = task.spec.container.mounts.find(({ target }) => target === mount?.target);
  return mount?.type === 'volume' && !declared?.source;
}

function lossSentence(record: RunRecord, { home, task, machine }: DataLoss): Message {
  const [name, fate] = [record.taskName(task), record.data.fateOf(home)];
  const own = record.data.accessesOf(task).find(({ path }) => path === home.path);
  if (own !== undefined && isAnonymous(own) && isAnonymous(home))
    return msg('newAnonymousVolume', machine, name, home.path);
  if (home.source !== '' && own?.source === home.source && own.mount?.type === 'volume' && !isGone(fate))
    return msg('otherLocalVolume', machine, name, own.source, home.machine);
  return msg('startsTaskWithoutData', machine, name, fateClause(home, fate));
}

/** Reports a data loss. An earlier loss gets its own links, because a service's chain covers only its last change. */
function lossSurprise(record: RunRecord, loss: DataLoss, incidents: readonly DataIncident[]): Surprise {
  const isBack = incidents.every(
    ({ kind, access }) => kind !== 'loss' || returnOf(access, incidents) !== undefined,
  );
  const clause = msg('hasLostData', isBack);
  const lost = lastReaching(record, [loss.task], TaskState.Running);
  const isLastTask = record.data.homes.lastOf(loss.home.slot)?.task.id === loss.task.id;
  if (lost === undefined || isLastTask) return { clause, links: [] };
  const origins = [
    ...causesOf(record, lost).filter(isUserCause).slice(0, 1),
    linkAt(lost, 'agent', lossSentence(record, loss)),
  ];
  const back = returnOf(loss.home, incidents);
  const returned = back && lastReaching(record, [back.task], TaskState.Running);
  if (back && returned)
    origins.push(
      linkAt(returned, 'agent', msg('startsTaskOnData', back.machine, record.taskName(back.task))),
    );
  return { clause, links: [], origins };
}

/** The first data incident that is worth reporting even if the service runs all its tasks. */
export function dataSurprise(record: RunRecord, { id, spec }: Service): Surprise | undefined {
  const incidents = incidentsOf(record.data).filter(({ access }) => access.service === spec.name);
  for (const incident of incidents) {
    const { task, source, slot, machine, needsOwnFiles } = incident.access;
    if (incident.kind === 'back') continue;
    if (incident.kind === 'loss') return lossSurprise(record, incident.loss, incidents);
    if (incident.kind === 'gone') return { clause: msg('hasGoneData'), links: [] };
    const { update } = record.updates.findLast((each) => each.update.service.id === id) ?? {};
    const started = lastReaching(record, [task], TaskState.Running);
    const isReplacement =
      incident.kind === 'writers' && incident.writers.filter((each) => each.slot === slot).length > 1;
    if (
      isReplacement &&
      started &&
      update?.config.order === 'start-first' &&
      update.createdTasks.has(task.id)
    ) {
      const link = linkAt(started, 'agent', msg('startsOnSharedMount', machine, slot, source));
      return { clause: msg('sharedMount', source), links: [link] };
    }
    if (needsOwnFiles)
      return {
        clause: msg(incident.kind === 'writers' ? 'hasTwoWriters' : 'hasSeparateCopies', source),
        links: [],
      };
  }
  return undefined;
}
