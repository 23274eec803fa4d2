// Finds the commands and faults that have set a manager's `--listen-addr`, or have made that address unusable.

import { hasFailedToListen, listenIp } from '../../../simulation/cluster/membership/listen.ts';
import type { ChainLink } from '../draft.ts';
import { isUserCause } from '../explanation.ts';
import type { RunRecord } from '../record.ts';
import { causesOf } from './causes.ts';
import { rootLink } from './links.ts';

/** The last successful `docker swarm init` or `join` on a machine, which has set its listen address. */
export function listenOrigin(record: RunRecord, host: string): readonly ChainLink[] {
  const command = record.events.findLast(
    ({ body, to }) =>
      to === host &&
      (body.kind === 'node.init' || body.kind === 'node.join') &&
      !record.notes.some(
        ({ note }) => note.kind === 'answer' && note.command === body.command && 'error' in note,
      ),
  );
  return command === undefined ? [] : [rootLink(record, command)];
}

/**
 * The commands and faults that keep a manager from listening: its `init` or `join`, an address change and a promotion.
 * Empty unless the machine's swarm node has stopped for that reason.
 */
export function listenFailureOrigins(record: RunRecord, host: string, nodeId: string): readonly ChainLink[] {
  const memory = record.swarm.memoryOf(host);
  if (memory === undefined || !hasFailedToListen(memory)) return [];
  const { addresses } = record.world;
  const ip = listenIp(memory.identity);
  const hasMoved = ip !== addresses.current(host) && ip === addresses.first(host);
  const move = record.events.findLast(
    ({ body }) => hasMoved && body.kind === 'address' && body.host === host,
  );
  const promotion = record
    .historyOf('node', nodeId)
    .findLast(({ event }) => event.action === 'update' && event.before.spec.role !== event.after.spec.role);
  return [
    ...listenOrigin(record, host),
    ...(move ? [rootLink(record, move)] : []),
    ...causesOf(record, promotion).filter(isUserCause),
  ];
}
