// Explains what a manager's listen address has caused: it cannot open its socket, or others dial past it (R-R211).

import {
  hasFailedToListen,
  listenAddress,
  listensAt,
} from '../../../simulation/cluster/membership/listen.ts';
import { msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { linkAt } from '../origins/links.ts';
import { listenFailureOrigins, listenOrigin } from '../origins/listen-origins.ts';
import { quote } from '../phrases.ts';
import type { RunRecord } from '../record.ts';

/** Returns undefined unless the machine's swarm node has stopped because its manager cannot listen. */
export function explainListenFailure(record: RunRecord, host: string, nodeId: string): Draft | undefined {
  const memory = record.swarm.memoryOf(host);
  if (memory?.failure === undefined || !hasFailedToListen(memory)) return undefined;
  const { error } = memory.failure;
  return {
    subject: host,
    line: msg('cannotListen', host, listenAddress(memory.identity)),
    chain: chainOf([
      ...listenFailureOrigins(record, host, nodeId),
      linkAt(record.present, host, msg('swarmNodeStops', host, quote(error))),
    ]),
    rule: sourceRule('R-R211', msg('ruleListenAddress')),
  };
}

/** Why a connection to a port of a manager is refused; empty if it is not, or if the machine runs no manager. */
export function missedSocketLinks(record: RunRecord, host: string, port: number): readonly ChainLink[] {
  const memory = record.world.hasHost(host) ? record.swarm.memoryOf(host) : undefined;
  if (memory?.manager === undefined || listensAt(record.world.addresses, host, memory.identity, port))
    return [];
  const listens = msg('listensOnlyAt', host, listenAddress(memory.identity));
  return [...listenOrigin(record, host), linkAt(record.present, host, listens)];
}
