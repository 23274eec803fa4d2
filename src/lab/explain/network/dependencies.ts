// Explains names that a container cannot reach: a program that waits for a dependency, or a request to a
// service on another network.

import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { edits } from '../../fixes/catalogue.ts';
import { serviceAnswering } from '../../observe/cause/facts.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type Draft, type Fix, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { changeService } from '../future/advice.ts';
import { verifiedAdvice } from '../future/trial.ts';
import { linkAt } from '../origins/links.ts';
import { specLinks } from '../origins/origins.ts';
import { list } from '../phrases.ts';
import { containerOf, type RunRecord, stateOf } from '../record.ts';

/** A client task and a service that have no network in common. */
export interface NetworkGap {
  readonly link: ChainLink;
  readonly youCan: readonly Fix[] | undefined;
}

/** Returns undefined if the task shares a network with the service. */
export function networkGap(record: RunRecord, client: Task, target: Service): NetworkGap | undefined {
  const own = client.spec.networks.map((network) => network.target);
  const theirs = target.spec.task.networks.map((network) => network.target);
  if (own.some((id) => theirs.includes(id))) return undefined;
  const names = (ids: readonly string[]) =>
    ids.length === 0 ? msg('noOverlayNetwork') : list(ids.map((id) => record.nameOf('network', id)));
  const task = record.taskName(client);
  const [missing] = theirs;
  const service = record.state()?.get('service', client.serviceId);
  const edit = missing === undefined ? undefined : edits.network(record.nameOf('network', missing));
  const attach = service && edit && changeService(record, msg('attachNetwork'), service, edit);
  return {
    link: linkAt(
      record.present,
      task,
      msg('noSharedNetwork', task, names(own), target.spec.name, names(theirs)),
    ),
    youCan: verifiedAdvice(record, [attach], {
      serviceId: client.serviceId,
      isMet: (world) =>
        (stateOf(world)?.tasksOfService(client.serviceId) ?? []).some(
          ({ networks, status }) =>
            status.state === TaskState.Running && networks.some(({ networkId }) => networkId === missing),
        ),
    }),
  };
}

/** Explains a task whose program is still waiting for a dependency; undefined if it is not. */
export function explainDependency(record: RunRecord, task: Task): Draft | undefined {
  const container = containerOf(record.world, record.nodeName(task.nodeId), task.id);
  const address = container?.phase === 'running' ? container.lacks : undefined;
  if (address === undefined || container?.behaviour.needs?.without !== 'waits') return undefined;
  const name = record.taskName(task);
  const [dnsName = address] = address.split(':');
  const target = serviceAnswering(record.state(), dnsName);
  const gap = target && networkGap(record, task, target);
  const link = (sentence: Message): ChainLink => linkAt(record.present, name, sentence, { address });
  const reason = gap?.link ?? (target?.id === task.serviceId ? link(msg('waitsForPeers', name)) : undefined);
  return {
    subject: name,
    line: msg('waitsForDependency', name, address),
    chain: chainOf([
      ...specLinks(record, task),
      { ...link(msg('imageNeeds', name, address)), root: 'image' },
      ...(reason ? [reason] : []),
    ]),
    rule: nameRule,
    ...(gap?.youCan !== undefined && { youCan: gap.youCan }),
  };
}

export const nameRule: CitedRule = sourceRule('R-N12', msg('ruleNameResolution'));
