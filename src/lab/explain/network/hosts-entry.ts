// Explains a request that was lost because `--host` or `extra_hosts` gives its name an address that nothing has.

import { addressInHosts } from '../../../simulation/model/networking/hosts-file.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { specLinks } from '../origins/origins.ts';
import { fitLine } from '../phrases.ts';
import { containerOf, type RunRecord } from '../record.ts';
import type { Request } from './recorded-requests.ts';

export function explainHostsEntry(
  record: RunRecord,
  { host, target }: Request,
  outcome: Message,
): Pick<Draft, 'line' | 'chain'> | undefined {
  if (target.kind !== 'container') return undefined;
  const { taskId, to } = target;
  const address = addressInHosts(containerOf(record.world, host, taskId)?.config.extraHosts ?? [], to);
  const isLost = record.notes.some(
    ({ note }) =>
      note.kind === 'request.path' &&
      note.step === 'sent' &&
      note.container === taskId &&
      note.address === address &&
      (note.networkId ?? note.machine) === undefined,
  );
  if (address === undefined || !isLost) return undefined;
  const task = record.taskOf(taskId);
  return {
    line: fitLine(msg('because', outcome, msg('hostsEntry', to, address)), msg('sentence', outcome)),
    chain: task === undefined ? [] : specLinks(record, task).slice(0, 1),
  };
}
