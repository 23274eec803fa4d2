// Explains a node or service that the managers do not know, although nobody has removed it: no manager runs, or
// the swarm's state was replaced. What was last recorded about it may be outdated, so its containers are listed.

import { replacedBy } from '../../simulation/cluster/daemon/daemon-json.ts';
import type { Service } from '../../simulation/model/objects.ts';
import { msg } from './catalogue/message.ts';
import type { ChainLink, Draft } from './draft.ts';
import { chainOf } from './explanation.ts';
import { currentOutage, runningContainers } from './origins/availability.ts';
import { rootLink } from './origins/links.ts';
import { fitLine, list } from './phrases.ts';
import { explainLeader } from './raft/election.ts';
import { leadersOf, managerOn, type RunRecord } from './record.ts';
import { taskOf } from './tasks/task.ts';

/** The services that were never removed, as they were last stored by any swarm of the run. The newest is last. */
export function recordedServices(record: RunRecord): readonly Service[] {
  const services = new Map<string, Service>();
  for (const { event } of record.changesOf('service')) {
    if (event.action === 'remove') services.delete(event.id);
    else services.set(event.id, event.after);
  }
  return [...services.values()];
}

/** Undefined if the most up-to-date manager knows the subject, unless there are leaders and none of them knows it. */
export function explainUnknown(
  record: RunRecord,
  kind: 'node' | 'service',
  id: string,
  subject: string,
): Draft | undefined {
  const { world } = record;
  const managers = world.hostNames().flatMap((host) => {
    const manager = managerOn(world, host);
    return manager ? { host, knows: manager.store.tables[kind].has(id), store: manager.store } : [];
  });
  const unaware = managers.flatMap(({ host, knows }) => (knows ? [] : host));
  const leaders = leadersOf(world).map(([host]) => host);
  const isLedElsewhere = leaders.length > 0 && leaders.every((host) => unaware.includes(host));
  if (record.state()?.get(kind, id) !== undefined && !isLedElsewhere) return undefined;

  const containers = runningContainers(record.world).flatMap(({ task, machine }) => {
    if (kind === 'node') return machine === subject ? record.taskName(task) : [];
    return task.serviceId === id ? msg('withDetail', record.taskName(task), machine) : [];
  });
  const outage = kind === 'node' ? currentOutage(record, subject) : undefined;
  const withOldEntry = managers.flatMap(({ host, knows, store }) => {
    const isListed = [...store.tables.node.values()].some((node) => node.description?.hostname === subject);
    return isListed && !knows ? host : [];
  });
  const unknown =
    withOldEntry.length > 0
      ? msg('knownAsOldEntry', subject, list(withOldEntry, 2))
      : msg('unknownTo', subject, unaware.length < managers.length ? list(unaware, 2) : '');
  const lineWith = (max: number) =>
    msg('sentences', [
      unknown,
      outage && outage.state !== 'cut off'
        ? msg('sentence', msg('about', subject, outage.text))
        : msg('runningContainers', containers.length > 0 ? list(containers, max) : ''),
    ]);
  const line = fitLine(lineWith(6), lineWith(2));
  if (leaders.length === 0) {
    const leader = explainLeader(record);
    return { ...leader, subject, line, chain: chainOf(leader.chain, lostMachineLinks(record, id)) };
  }
  const resets = record.events.filter(
    (event) => replacedBy(event.body) === 'swarm folder' || record.foundings.includes(event),
  );
  const reset = resets.findLast(({ to }) => to === subject) ?? resets.at(-1);
  const chain = [...(reset ? [rootLink(record, reset)] : []), ...(outage?.cause ? [outage.cause.link] : [])];
  return { subject, line, chain: chainOf(chain) };
}

/** The faults of the unavailable machines that have had a task of a service, the latest task first. */
function lostMachineLinks(record: RunRecord, serviceId: string): readonly ChainLink[] {
  const hosts = record
    .changesOf('task')
    .map(taskOf)
    .flatMap(({ serviceId: id, nodeId }) =>
      id === serviceId && nodeId !== '' ? record.nodeName(nodeId) : [],
    );
  return [...new Set(hosts.toReversed())]
    .filter((host) => record.world.hasHost(host))
    .flatMap((host) => currentOutage(record, host)?.cause?.link ?? [])
    .slice(0, 2);
}
