// Explains a request that was lost because its address is that of a task on a network that the client is not on.

import { type Message, msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { specLinks } from '../origins/origins.ts';
import { fitLine } from '../phrases.ts';
import { containerOf, type RunRecord } from '../record.ts';
import type { Request } from './recorded-requests.ts';

export function explainForeignAddress(
  record: RunRecord,
  { host, target, ending }: Request,
  outcome: Message,
): Pick<Draft, 'line' | 'chain' | 'rule'> | undefined {
  const state = record.state();
  if (target.kind !== 'container' || ending.kind !== 'silent' || state === undefined) return undefined;
  const attachment = state
    .list('task')
    .flatMap(({ networks }) => networks)
    .findLast(({ addresses }) => addresses.some((each) => each.startsWith(`${target.to}/`)));
  const network = attachment && state.get('network', attachment.networkId);
  const client = containerOf(record.world, host, target.taskId);
  if (network === undefined || client === undefined) return undefined;
  if (client.networks.some(({ networkId }) => networkId === network.id)) return undefined;
  const task = record.taskOf(target.taskId);
  const reason = msg('notOnNetwork', record.taskNameOf(target.taskId), network.spec.name);
  return {
    line: fitLine(msg('because', outcome, reason), msg('sentence', reason)),
    chain: task === undefined ? [] : specLinks(record, task).slice(0, 1),
    rule: sourceRule('R-N17', msg('ruleOverlayAddress')),
  };
}
