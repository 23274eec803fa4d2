// The steps that remedies are made of, each a command line or a sentence. trial.ts tests them.

import type { Container } from '../../../simulation/agent/container.ts';
import { listenPort } from '../../../simulation/cluster/membership/listen.ts';
import { managerPortOf } from '../../../simulation/cluster/ports.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import type { NodeSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Remark } from '../../../simulation/sim/event.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import { edits, type SpecEdit } from '../../fixes/catalogue.ts';
import { fileKeys, loginCommand, nodeCommand, updateCommand } from '../../fixes/forms.ts';
import { nodeArgument, renamedFile } from '../../fixes/machine-remedies.ts';
import {
  type Offer,
  type Remedy,
  type RemedyArguments,
  type RemedyName,
  remediesFor,
  remedyDescription,
} from '../../fixes/remedies.ts';
import { observedNeeds } from '../../fixes/values.ts';
import { hasLeft } from '../../observe/cause/outages.ts';
import { shouldRun } from '../../observe/converged.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { PrintedStep } from '../draft.ts';
import { lastDeployOf, stackOf } from '../network/service-names.ts';
import { bootEnd, currentOutage } from '../origins/availability.ts';
import { duration, list } from '../phrases.ts';
import { managerReach } from '../raft/manager-reach.ts';
import { type RunRecord, stateOf } from '../record.ts';
import { tokenCommand } from './console.ts';
import type { Goal, RemedyStep } from './trial.ts';

/** The steps that restore machines that are off, paused, unreachable or locked. Empty if all are available. */
export function restoreHosts(record: RunRecord, hosts: readonly string[]): readonly RemedyStep[] {
  const hostsThatAre = (state: string) =>
    hosts.filter((host) => currentOutage(record, host)?.state === state);
  const repairAll = (
    id: 'restartHosts' | 'resumeHosts',
    kind: 'restart' | 'resume',
    all: readonly string[],
  ) =>
    all.length === 0
      ? []
      : [
          repair(
            msg(id, list(all)),
            all.map((host) => ({ kind, host })),
          ),
        ];
  const [off, cut] = [hostsThatAre('off'), hostsThatAre('cut off')];
  const booting = off.filter((host) => bootEnd(record, host) !== undefined);
  const until = Math.max(...booting.map((host) => bootEnd(record, host) ?? 0));
  const wait = booting.length > 0 && msg('waitForBoot', list(booting), duration(until - record.world.now));
  const firewalled = cut.flatMap((host) => {
    const body = currentOutage(record, host)?.cause?.event.body;
    return body?.kind === 'close' || body?.kind === 'firewall' ? [body.host] : [];
  });
  return [
    ...repairAll(
      'restartHosts',
      'restart',
      off.filter((host) => !booting.includes(host)),
    ),
    ...repairAll('resumeHosts', 'resume', hostsThatAre('frozen')),
    ...(cut.length > firewalled.length ? [repair(msg('repairNetwork'), [{ kind: 'heal' }])] : []),
    ...[...new Set(firewalled)].map((host) => openPort(record, host)),
    ...(wait ? [{ text: wait, inputs: [], until }] : []),
    ...hostsThatAre('locked').map((host, i) => unlock(record, host, i)),
  ];
}

/** @param port default: the port on which the machine's manager listens */
export function openPort(
  { world }: RunRecord,
  host: string,
  port = managerPortOf(world.stateOf(host)),
): RemedyStep {
  return repair(msg('openPort', port, host), [{ kind: 'open', host, port }]);
}

/** @param earlier how many managers are unlocked before this one */
function unlock(record: RunRecord, host: string, earlier: number): RemedyStep {
  const { group, needed } = managerReach(record);
  const step = { text: msg('unlockHost', host), command: 'docker swarm unlock', host };
  return group.length + earlier + 1 < needed
    ? { ...step, isConcurrent: true, note: msg('unlockWaits') }
    : step;
}

/** A sentence that asks the user to undo injected faults. */
export function repair(text: Message, undo: readonly Fault[]): RemedyStep {
  return { text, inputs: undo.map((fault) => ({ kind: 'fault', fault })) };
}

/** The recovery from a permanent loss of quorum. */
export function forceNewCluster(host: string, members: readonly string[]): RemedyStep {
  const note = msg('newClusterLoses', list([...new Set(members)].filter((each) => each !== host)), host);
  return { text: msg('forceNewCluster'), command: 'docker swarm init --force-new-cluster', host, note };
}

/** Makes a worker join the swarm again at the leader. It leaves first, unless it has done so. */
export function rejoin(record: RunRecord, host: string): RemedyStep | undefined {
  const [manager] = record.leader() ?? [];
  if (manager === undefined) return undefined;
  // Reports and explanations redact join tokens, so the command fetches the token from the manager.
  const token = `$(ssh ${manager} ${tokenCommand})`;
  const leave = record.swarm.memoryOf(host)?.identity === undefined ? '' : 'docker swarm leave && ';
  return {
    text: msg('joinAgain'),
    command: `${leave}docker swarm join --token ${token} ${manager}:${listenPort(record.swarm.memoryOf(manager)?.identity)}`,
    host,
  };
}

/** The table of remedies for a service. @param task the failed task, whose container shows what the program needs */
export function offerFor({ swarm }: RunRecord, service: Service, task?: Task): Offer {
  const state = swarm.state();
  return remediesFor(service.spec, state && observedNeeds({ swarm, state, service }, task));
}

/** The command for a remedy from the table. Undefined if the remedy does not apply. */
export function stepFor(record: RunRecord, remedy: Remedy | false, edit?: SpecEdit): CommandStep | undefined {
  const service = remedy && record.state()?.findByName('service', remedy.spec.name);
  if (!service) return undefined;
  return withDrawback(
    remedy,
    changeService(record, msg('remedy', remedyDescription(remedy)), service, edit ?? remedy.edit),
  );
}

function withDrawback(remedy: Remedy, step: CommandStep): CommandStep {
  if (remedy.drawback === undefined) return step;
  return {
    ...step,
    note: msg('sentences', [...(step.note ? [step.note] : []), msg('drawback', remedyDescription(remedy))]),
  };
}

/** Looks up a remedy that needs no facts about the program, and returns its command. */
export function remedyStep<Name extends RemedyName>(
  record: RunRecord,
  { spec }: Service,
  name: Name,
  ...values: RemedyArguments[Name]
): CommandStep | undefined {
  return stepFor(record, remediesFor(spec)(name, ...values));
}

type CommandStep = RemedyStep & { readonly command: string };

/** The `docker service update` step for an edit. In a stack, a note says what to change in the stack file. */
export function changeService(
  record: RunRecord,
  text: Message,
  service: Service,
  edit: SpecEdit,
): CommandStep {
  const keys = stackOf(service) === undefined ? '' : fileKeys(service.spec, edit);
  return {
    text,
    command: updateCommand(service.spec, edit),
    ...(keys !== '' && { note: msg('changeStackFile', stackFileOf(record, service), keys) }),
  };
}

/** Logs in to the registry of a service's image, and updates the service with that login and further flags. */
export function sendLogin({ spec }: Service, ...flags: readonly string[]): RemedyStep | undefined {
  const remedy = remediesFor(spec)('registryLogin');
  const update = ['docker service update --with-registry-auth', ...flags, spec.name].join(' ');
  const command = `${loginCommand(spec.task.container.image)} && ${update}`;
  return remedy
    ? withDrawback(remedy, { text: msg('remedy', remedyDescription(remedy)), command })
    : undefined;
}

/**
 * The last YAML file in the last deploy of the service's stack. Empty unless a script ran that deploy, because a
 * project is deployed from copies of its files that have other names.
 */
export function stackFileOf(record: RunRecord, service: Service): string {
  const { words = [], location } = lastDeployOf(record, service) ?? {};
  if (location === undefined) return '';
  return words.findLast((word) => /\.ya?ml$/.test(word))?.replace(/^-[^=]*=/, '') ?? '';
}

/** The remedy for a deploy that tried to change a secret or config. No trial tests it, as it edits the user's file. */
export function deployRemedy(remark: Remark): readonly PrintedStep[] | undefined {
  const file = remark.kind === 'error' ? renamedFile(remark.text) : undefined;
  return file && [{ text: msg('renameFile', file.kind, file.name, file.next) }];
}

/** Replaces all tasks of a service without changing anything else. */
export function forceUpdate(record: RunRecord, service: Service, text = msg('forceUpdate')): RemedyStep {
  return changeService(record, text, service, edits.force());
}

export function unpause(host: string, containers: readonly Container[]): RemedyStep {
  const names = containers.map(({ config }) => config.name);
  return { text: msg('unpause', names.length), command: `docker unpause ${names.join(' ')}`, host };
}

/** Undefined without a leader, so that the other steps of a remedy are tried alone. */
export function changeNode(
  record: RunRecord,
  text: Message,
  node: Node,
  change: Partial<Pick<NodeSpec, 'labels' | 'availability'>>,
): RemedyStep | undefined {
  const command = nodeCommand(nodeArgument(node, record.state()?.list('node') ?? []), node.spec, {
    ...node.spec,
    ...change,
  });
  return record.leader() && { text, command };
}

/** The steps that `docker node rm` needs first, and the command itself. */
export function removeNode(record: RunRecord, node: Node): readonly RemedyStep[] {
  const [host, argument] = [record.nodeName(node.id), nodeArgument(node, record.state()?.list('node') ?? [])];
  // Without a leader, the steps follow a repair, after which the managers need time for an election.
  const demote = `${record.leader() ? '' : 'sleep 30 && '}docker node demote ${argument}`;
  const first: readonly RemedyStep[] =
    node.spec.role === 'manager'
      ? [{ text: msg('demoteNode'), command: demote }]
      : hasLeft(record.swarm, host, node.id) || isWiped(record, node.id)
        ? []
        : [{ text: msg('leaveSwarm'), command: 'docker swarm leave', host }];
  // The machine has left by this step, but Docker needs `--force` until the node is marked down.
  const force = node.status.state === 'down' ? '' : '--force ';
  return [...first, { text: msg('removeNode'), command: `docker node rm ${force}${argument}` }];
}

export function isWiped({ departures }: RunRecord, nodeId: string): boolean {
  return departures.get(nodeId)?.body.kind === 'wipe';
}

/** The managers whose machine has left the swarm, and perhaps joined again as a new node. They still count in Raft. */
export function departedManagers(record: RunRecord): readonly Node[] {
  return (record.state()?.list('node') ?? []).filter(
    ({ id, spec }) => spec.role === 'manager' && hasLeft(record.swarm, record.nodeName(id), id),
  );
}

export function isReady(world: SwarmWorld, nodeId: string): boolean {
  return stateOf(world)?.get('node', nodeId)?.status.state === 'ready';
}

/** Whether a node is ready and active. */
export function isUsable(world: SwarmWorld, nodeId: string): boolean {
  const node = stateOf(world)?.get('node', nodeId);
  return node?.status.state === 'ready' && node.spec.availability === 'active';
}

/** The goal for a service that has converged, but to the wrong spec: it must converge to the changed one. */
export function withChangedSpec({ id: serviceId, spec }: Service): Goal {
  const isChanged = (task: Task) =>
    task.status.state === TaskState.Running && !equalData(task.spec, spec.task) && shouldRun(task);
  return { serviceId, isMet: (world) => stateOf(world)?.tasksOfService(serviceId).some(isChanged) === true };
}
