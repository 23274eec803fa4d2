// Explains names that a container cannot reach: a program that waits for a dependency, or a request to a
// service on another network.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import type { TaskSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Loss, Obstacle, ServiceCause } from '../../observe/cause/cause.ts';
import { serviceCause } from '../../observe/cause/cause-of.ts';
import { missingAddress, serviceAnswering } from '../../observe/cause/needs.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type Draft, type PrintedStep, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { remedyStep } from '../future/steps.ts';
import { type RemedySteps, testedRemedy } from '../future/trial.ts';
import { linkAt } from '../origins/links.ts';
import { specLinks } from '../origins/origins.ts';
import { list } from '../phrases.ts';
import { containerOf, type RunRecord, stateOf } from '../record.ts';

/** Why a slot has no serving task. */
export interface Gap {
  readonly loss?: Loss;
  readonly obstacle?: Obstacle;
}

/** The service that a task's program is waiting for, or whose absence made the program fail. */
export function dependencyOf(record: RunRecord, gap: Gap): Service | undefined {
  const address = missingAddress(gap);
  return address === undefined ? undefined : serviceAnswering(record.state(), address.replace(/:.*/, ''));
}

function networksOf({ networks }: TaskSpec): readonly string[] {
  return networks.map(({ target }) => target);
}

export function sharesNetwork(client: TaskSpec, target: Service): boolean {
  return networksOf(client).some((id) => networksOf(target.spec.task).includes(id));
}

/** Attaches two services to a common network, creating one if neither has any. Undefined if they share one. */
export function attachRemedy(record: RunRecord, client: Service, target: Service): RemedySteps {
  if (sharesNetwork(client.spec.task, target)) return undefined;
  const attach = (service: Service, network: string) => remedyStep(record, service, 'attach', network);
  const [own, theirs] = [client, target].map(({ spec }) => networksOf(spec.task)[0]);
  if (theirs !== undefined) return attach(client, record.nameOf('network', theirs));
  if (own !== undefined) return attach(target, record.nameOf('network', own));
  const network = `${target.spec.name}-net`;
  const first = attach(target, network);
  if (first === undefined) return undefined;
  const command = `docker network create --driver overlay ${network} && ${first.command}`;
  return [{ ...first, command }, ...(client.id === target.id ? [] : [attach(client, network)])];
}

/** Says that a task and a service have no network in common. Undefined if they have one. */
export function gapLink(record: RunRecord, client: Task, target: Service): ChainLink | undefined {
  if (sharesNetwork(client.spec, target)) return undefined;
  const names = (spec: TaskSpec) =>
    spec.networks.length === 0
      ? msg('noOverlayNetwork')
      : list(networksOf(spec).map((id) => record.nameOf('network', id)));
  const task = record.taskName(client);
  const sentence = msg(
    'noSharedNetwork',
    task,
    names(client.spec),
    target.spec.name,
    names(target.spec.task),
  );
  return linkAt(record.present, task, sentence);
}

/** Explains a request to a service with which the client shares no network. Undefined if they share one. */
export function networkGap(
  record: RunRecord,
  client: Task,
  target: Service,
): { readonly link: ChainLink; readonly youCan: readonly PrintedStep[] | undefined } | undefined {
  const link = gapLink(record, client, target);
  if (link === undefined) return undefined;
  const service = record.state()?.get('service', client.serviceId);
  const isAttached = (world: SwarmWorld): boolean => {
    const state = stateOf(world);
    const changed = state?.get('service', target.id) ?? target;
    return (state?.tasksOfService(client.serviceId) ?? []).some(
      ({ spec, status }) => status.state === TaskState.Running && sharesNetwork(spec, changed),
    );
  };
  const goal = { serviceId: client.serviceId, isMet: isAttached };
  return { link, youCan: testedRemedy(record, [service && attachRemedy(record, service, target)], goal) };
}

/** Why a service runs no task. Undefined if it runs one. */
export function absenceOf(record: RunRecord, service: Service): ServiceCause | undefined {
  const state = record.state();
  const cause = state && serviceCause({ swarm: record.swarm, state, service });
  return cause?.running === 0 && ['shortfall', 'too few wanted'].includes(cause.kind) ? cause : undefined;
}

/** Explains a task whose program is still waiting for a dependency; undefined if it is not. */
export function explainDependency(record: RunRecord, task: Task): Draft | undefined {
  const container = containerOf(record.world, record.nodeName(task.nodeId), task.id);
  const address = container?.phase === 'running' ? container.lacks : undefined;
  if (address === undefined || container?.behaviour.needs?.without !== 'waits') return undefined;
  const name = record.taskName(task);
  const target = dependencyOf(record, { obstacle: { kind: 'dependency', address } });
  const link = (sentence: Message): ChainLink => linkAt(record.present, name, sentence, { address });
  const peers =
    target?.id === task.serviceId ? [gapLink(record, task, target) ?? link(msg('waitsForPeers', name))] : [];
  return {
    subject: name,
    line: msg('waitsForDependency', name, address),
    chain: chainOf([
      ...specLinks(record, task),
      { ...link(msg('imageNeeds', name, address)), root: 'image' },
      ...peers,
    ]),
    rule: nameRule,
  };
}

export const nameRule: CitedRule = sourceRule('R-N12', msg('ruleNameResolution'));

/** Whether a name ever belonged to a service or a container, as its name, short ID, hostname or alias. */
export function isAnyName(record: RunRecord, dnsName: string): boolean {
  const [name = ''] = dnsName
    .toLowerCase()
    .replace(/^tasks\./, '')
    .split('.');
  const ofTasks = record.changesOf('task').flatMap(({ event }) => {
    if (event.action === 'remove') return [];
    const { serviceAnnotations, spec, status } = event.after;
    return [
      serviceAnnotations.name,
      spec.container.hostname,
      status.container?.id.slice(0, 12),
      ...spec.networks.flatMap(({ aliases }) => aliases),
    ];
  });
  const ofContainers = record.standalone.all.flatMap(({ container: { config, hostname, networks } }) => [
    config.name,
    hostname,
    ...networks.flatMap(({ aliases }) => aliases),
  ]);
  // A template such as `{{.Node.Hostname}}` is not expanded here, so it matches every name.
  return [...ofTasks, ...ofContainers].some((each) => each?.toLowerCase() === name || each?.includes('{{'));
}
