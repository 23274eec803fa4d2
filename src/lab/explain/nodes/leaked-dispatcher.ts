// Explains the effects of the race `leaked-dispatcher` (R-R246). A leader that is deposed within milliseconds leaves
// its dispatcher running. If that manager leads again, the old ("leaked") heartbeat timers mark healthy nodes down, and
// a node that was lost before the election stays ready.

import type { Node, Service } from '../../../simulation/model/objects.ts';
import { shouldRun } from '../../observe/converged.ts';
import { msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { currentOutage } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { leakLinks, leakRule } from '../origins/leak.ts';
import type { Change, RunRecord } from '../record.ts';

/**
 * Explains a node that the race has marked down or kept ready. Returns undefined for any other node.
 * @param stateChange the last change of the node's state
 */
export function explainLeak(
  record: RunRecord,
  host: string,
  node: Node,
  stateChange: Change<'node'>,
): Draft | undefined {
  if (isByLeakedTimer(record, stateChange)) {
    const line = msg('downByLeak', host, stateChange.host);
    return { subject: host, line, chain: chainOf(causesOf(record, stateChange)), rule: leakRule };
  }
  const leader = overlookingLeader(record, node.id);
  if (leader === undefined) return undefined;
  const line = msg('overlookedByLeak', host, msg('state', node.status.state), leader);
  return { subject: host, line, chain: chainOf(leakLinks(record, leader)), rule: leakRule };
}

/**
 * Adds the race to a service's explanation, if the race has caused a task to be replaced, or to stay on a lost node.
 */
export function withLeak(record: RunRecord, service: Service, draft: Draft): Draft {
  const tasks = (record.state()?.tasksOfService(service.id) ?? []).filter(shouldRun);
  const leaked = record.changesOf('node').filter((change) => isByLeakedTimer(record, change));
  const creations = record
    .changesOf('task')
    .filter(
      ({ event }) =>
        leaked.length > 0 && event.action === 'create' && tasks.some(({ id }) => id === event.id),
    );
  const links = [...draft.chain, ...creations.flatMap((change) => causesOf(record, change))];
  const marked = leaked.filter(({ seq }) => links.some(({ event }) => event === seq));
  const [leader] = [
    ...marked.map(({ host }) => host),
    ...tasks.flatMap(({ nodeId }) => overlookingLeader(record, nodeId) ?? []),
  ];
  if (leader === undefined) return draft;
  const markedDown = links.filter(({ event }) => event === marked[0]?.seq).slice(0, 1);
  const chain = chainOf(draft.chain, [...leakLinks(record, leader), ...markedDown]);
  return { ...draft, chain, rule: leakRule };
}

/** Whether a leaked timer has marked the node down. */
function isByLeakedTimer(record: RunRecord, { event, seq }: Change<'node'>): boolean {
  if (event.action !== 'update' || event.after.status.state !== 'down') return false;
  const body = record.lastEvent(
    seq,
    ({ body }) =>
      body.kind === 'manager.reactor' && body.timer.kind === 'expire' && body.timer.nodeId === event.id,
  )?.body;
  return body?.kind === 'manager.reactor' && body.timer.kind === 'expire' && body.timer.isLeaked === true;
}

/** Returns the leader if the node is lost and the leader's dispatcher will never notice that; otherwise undefined. */
function overlookingLeader(record: RunRecord, nodeId: string): string | undefined {
  const [leader, manager] = record.leader() ?? [];
  const dispatcher = manager?.leadership?.reactors?.dispatcher;
  const status = record.state()?.get('node', nodeId)?.status;
  if (dispatcher?.leaked === undefined || status === undefined || status.state === 'down') return undefined;
  const isAwaited = dispatcher.nodes.has(nodeId) || dispatcher.leaked.has(nodeId);
  return isAwaited || currentOutage(record, record.nodeName(nodeId)) === undefined ? undefined : leader;
}
