// Explains failures that a manager's `--listen-addr` has caused: the manager cannot open its socket, or other nodes
// connect to an address at which it does not listen (R-R211).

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

/** Explains a swarm node that has stopped because its manager cannot listen. Returns undefined for any other node. */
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

/** Explains that the manager on `host` does not listen at `port`. Empty if it does, or if no manager runs there. */
export function missedSocketLinks(record: RunRecord, host: string, port: number): readonly ChainLink[] {
  const memory = record.world.hasHost(host) ? record.swarm.memoryOf(host) : undefined;
  if (memory?.manager === undefined || listensAt(record.world.addresses, host, memory.identity, port))
    return [];
  const listens = msg('listensOnlyAt', host, listenAddress(memory.identity));
  return [...listenOrigin(record, host), linkAt(record.present, host, listens)];
}
