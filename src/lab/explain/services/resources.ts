// Explains what tasks use: on which nodes an overlay network exists, and where a config or secret is mounted.

import { swarmNetworksOnNode } from '../../../simulation/agent/network/network.ts';
import type { Network, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { formatTime } from '../../base/time.ts';
import { msg } from '../catalogue/message.ts';
import { causesOf } from '../causes/causes.ts';
import { linkAt, rootLink } from '../causes/links.ts';
import { inputBefore } from '../causes/origins.ts';
import type { ChainLink, Diagnosis } from '../diagnosis.ts';
import { chainOf } from '../explanation.ts';
import { list, quantity } from '../phrases.ts';
import type { Change, RunRecord } from '../record.ts';
import { lastReaching } from './circumstances.ts';

/** Undefined if no overlay network, config or secret has this name. */
export function explainResource(record: RunRecord, name: string): Diagnosis | undefined {
  const state = record.state();
  const network = state?.findByName('network', name);
  if (network !== undefined) return explainNetwork(record, network);
  const file = state?.findByName('config', name) ?? state?.findByName('secret', name);
  return file && explainFile(record, file.id, name);
}

function explainNetwork(record: RunRecord, { id, spec: { name, ingress } }: Network): Diagnosis | undefined {
  const created = record.changes.find(({ event }) => event.id === id);
  if (created === undefined) return undefined;
  const hosts = record.world.hostNames().filter((host) => {
    const memory = record.world.stateOf(host);
    const agent = memory?.role === 'node' ? memory.agent : undefined;
    return agent !== undefined && swarmNetworksOnNode(agent).some((network) => network.id === id);
  });
  const users = ingress
    ? []
    : liveTasks(record, ({ networks }) => networks.some((each) => each.networkId === id));
  const prepared = lastReaching(record, users, TaskState.Preparing);
  const task = users.find((each) => each.id === prepared?.event.id);
  return {
    subject: name,
    line: hosts.length === 0 ? msg('networkUnused', name) : msg('networkSetUpOn', name, list(hosts), ingress),
    chain: chainOf([
      commandLink(record, created),
      ...(prepared === undefined || task === undefined
        ? []
        : [
            ...causesOf(record, prepared),
            linkAt(
              prepared,
              'agent',
              msg('networkSetUpFor', record.nodeName(task.nodeId), name, record.taskName(task)),
            ),
          ]),
    ]),
    rule: { text: msg('ruleNetworkOnDemand'), tag: 'src', reference: 'R-N21' },
  };
}

function explainFile(record: RunRecord, id: string, name: string): Diagnosis | undefined {
  const created = record.changes.find(({ event }) => event.id === id);
  if (created === undefined) return undefined;
  const time = formatTime(created.at);
  const users = liveTasks(record, ({ spec: { container } }) =>
    [...container.configs, ...container.secrets].some((file) => file.id === id),
  );
  const started = lastReaching(record, users, TaskState.Running);
  const task = users.find((each) => each.id === started?.event.id);
  return {
    subject: name,
    line: msg('fileUnchanged', name, time, quantity(users.length, 'task')),
    chain: chainOf([
      commandLink(record, created),
      linkAt(created, 'control API', msg('fileStored', name)),
      ...(started === undefined || task === undefined
        ? []
        : [
            ...causesOf(record, started).slice(0, 1),
            linkAt(
              started,
              'agent',
              msg('runsWithFile', record.nodeName(task.nodeId), record.taskName(task), name, time),
            ),
          ]),
    ]),
    next: msg('contentNeverChanges'),
  };
}

function liveTasks(record: RunRecord, test: (task: Task) => boolean): readonly Task[] {
  return (record.state()?.list('task') ?? []).filter(
    (task) => !isTerminal(task.status.state) && task.desiredState <= TaskState.Complete && test(task),
  );
}

function commandLink(record: RunRecord, { origin, seq }: Change): ChainLink {
  return rootLink(record, inputBefore(record, origin?.requested ?? seq));
}
