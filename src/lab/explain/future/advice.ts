// The steps that fixes are made of, as commands and as inputs. trial.ts tests them.

import { managersPort } from '../../../simulation/cluster/ports.ts';
import type { NodeCommand, SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import type { NodeSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Input } from '../../../simulation/sim/event.ts';
import { edits, type SpecEdit } from '../../fixes/catalogue.ts';
import { fileKeys, nodeCommand, updateCommand } from '../../fixes/forms.ts';
import { shouldRun } from '../../observe/converged.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Fix } from '../draft.ts';
import { lastDeployOf, stackOf } from '../network/service-names.ts';
import { currentOutage } from '../origins/availability.ts';
import { list } from '../phrases.ts';
import { leaderOf, type RunRecord, stateOf } from '../record.ts';
import { type Advice, type Goal, verifiedAdvice } from './trial.ts';

/**
 * The advice to restore a machine, if a trial shows that it works.
 * @param serviceId the service that needs the machine. If it needs other lost machines too, they are included.
 */
export function restoreAdvice(
  record: RunRecord,
  host: string,
  serviceId?: string,
): readonly Fix[] | undefined {
  const restore = restoreHosts(record, [host]);
  const tasks = record.state()?.tasksOfService(serviceId ?? '') ?? [];
  const hosts = record.world
    .hostNames()
    .filter((name) => name === host || tasks.some(({ nodeId }) => record.nodeName(nodeId) === name));
  const all = serviceId === undefined ? undefined : restoreHosts(record, hosts);
  return (
    restore && verifiedAdvice(record, [restore, all], { serviceId, isMet: hasReconnected(record, host) })
  );
}

/** The fix for machines that are off, paused, locked or unreachable. Undefined if all of them are available. */
export function restoreHosts(record: RunRecord, hosts: readonly string[]): Advice | undefined {
  const outages = hosts.flatMap((host) => {
    const found = currentOutage(record, host);
    return found === undefined ? [] : [{ host, ...found }];
  });
  const off = outages.filter(({ state }) => state === 'off').map(({ host }) => host);
  const frozen = outages.filter(({ state }) => state === 'frozen').map(({ host }) => host);
  const locked = outages.filter(({ state }) => state === 'locked').map(({ host }) => host);
  const cut = outages.filter(({ state }) => state === 'cut off');
  const firewalledHosts = cut.flatMap(({ cause }) => {
    const body = cause?.event.body;
    return body?.kind === 'close' || body?.kind === 'firewall' ? [body.host] : [];
  });
  const closedPorts = [...new Set(firewalledHosts)].map((host) => ({ host, port: managersPort }));
  const hasCutLinks = cut.length > firewalledHosts.length;
  const texts = [
    ...(off.length > 0 ? [msg('restartHosts', list(off))] : []),
    ...(frozen.length > 0 ? [msg('resumeHosts', list(frozen))] : []),
    ...(locked.length > 0 ? [msg('unlockHosts', list(locked))] : []),
    ...(hasCutLinks ? [msg('repairNetwork')] : []),
    ...closedPorts.map(({ host, port }) => msg('openPort', port, host)),
  ];
  if (texts.length === 0) return undefined;
  return {
    fix: { text: msg('sentences', texts) },
    inputs: [
      ...off.map((host) => fault({ kind: 'restart', host })),
      ...frozen.map((host) => fault({ kind: 'resume', host })),
      ...locked.map((host) => unlock(record, host)),
      ...(hasCutLinks ? [fault({ kind: 'heal' })] : []),
      ...closedPorts.map(({ host, port }) => fault({ kind: 'open', host, port })),
    ],
  };
}

function fault(given: Extract<Input<SwarmTypes>, { readonly kind: 'fault' }>['fault']): Input<SwarmTypes> {
  return { kind: 'fault', fault: given };
}

/** A command ID that no operator's command uses. */
const commandId = Number.MAX_SAFE_INTEGER;

function commandInput(host: string, body: NodeCommand): Input<SwarmTypes> {
  return { kind: 'command', host, body };
}

function unlock({ world }: RunRecord, host: string): Input<SwarmTypes> {
  const memory = world.stateOf(host);
  const key = (memory?.role === 'node' && memory.locked) || '';
  return commandInput(host, { kind: 'node.unlock', command: commandId, key });
}

/** The recovery from a permanent loss of quorum. */
export function forceNewCluster(host: string, members: readonly string[]): Advice {
  const note = msg('newClusterLoses', list([...new Set(members)].filter((each) => each !== host)), host);
  return {
    fix: { text: msg('forceNewCluster'), command: 'docker swarm init --force-new-cluster', host, note },
    inputs: [commandInput(host, { kind: 'node.init', command: commandId, forceNewCluster: true })],
  };
}

export function restartEngine(host: string): Advice {
  return {
    fix: { text: msg('restartEngine', host), command: 'systemctl restart docker', host },
    inputs: [commandInput(host, { kind: 'node.stop-daemon', restart: true })],
  };
}

export function leave(host: string): Advice {
  return {
    fix: { text: msg('leaveSwarm'), command: 'docker swarm leave', host },
    inputs: [commandInput(host, { kind: 'node.leave', command: commandId, force: false })],
  };
}

/** Makes a worker join the swarm again at the leader. It leaves first, unless it has done so. */
export function rejoin(record: RunRecord, host: string): Advice | undefined {
  const [manager] = record.leader() ?? [];
  const token = record.state()?.list('cluster')[0]?.joinTokens.worker;
  if (manager === undefined || token === undefined) return undefined;
  const command = commandId - 1; // The join needs an ID of its own.
  const join = [commandInput(host, { kind: 'node.join', command, manager, token, availability: 'active' })];
  const fix = { text: msg('joinAgain'), command: `docker swarm join --token ${token} ${manager}:2377`, host };
  if (record.swarm.memoryOf(host)?.identity === undefined) return { fix, inputs: join };
  return {
    fix: { ...fix, command: `docker swarm leave && ${fix.command}` },
    inputs: leave(host).inputs,
    later: join,
  };
}

/** A fix that gives a machine the path that a task bind-mounts. */
export function providePath(fix: Fix, host: string, path: string): Advice {
  return {
    fix,
    copies: path,
    inputs: [commandInput(host, { kind: 'node.make-volume', name: path, options: [], labels: [] })],
  };
}

/**
 * A fix from the catalogue. For a service of a stack, it also says what to change in the stack file.
 * @param typed the edit as the user gives it, if the client resolves a name in it to an ID or a digest
 */
export function changeService(
  record: RunRecord,
  text: Message,
  service: Service,
  edit: SpecEdit,
  typed = edit,
): Advice | undefined {
  const {
    id: serviceId,
    meta: { version },
    spec,
  } = service;
  const keys = stackOf(service) === undefined ? '' : fileKeys(spec, typed);
  const fix = {
    text,
    command: updateCommand(spec, typed),
    ...(keys !== '' && { note: msg('changeStackFile', stackFileOf(record, service), keys) }),
  };
  return callLeader(record, fix, { method: 'service.update', serviceId, version, spec: edit(spec) });
}

/** The last file in the last deploy of the service's stack. Empty if it is not known. */
export function stackFileOf(record: RunRecord, service: Service): string {
  const words = lastDeployOf(record, service)?.words;
  return words?.findLast((word) => /\.ya?ml$/.test(word))?.replace(/^-[^=]*=/, '') ?? '';
}

export function callLeader(
  record: RunRecord,
  fix: Fix,
  call: Extract<NodeCommand, { readonly kind: 'node.call' }>['call'],
): Advice | undefined {
  const [leader] = record.leader() ?? [];
  if (leader === undefined) return undefined;
  return { fix, inputs: [commandInput(leader, { kind: 'node.call', command: commandId, call })] };
}

/** Replaces all tasks of a service without changing anything else. */
export function forceUpdateAdvice(
  record: RunRecord,
  service: Service,
  text = msg('forceUpdate'),
): Advice | undefined {
  return changeService(record, text, service, edits.force());
}

export function changeNode(
  record: RunRecord,
  text: Message,
  { id, meta: { version }, spec: old }: Node,
  change: Partial<Pick<NodeSpec, 'labels' | 'availability'>>,
): Advice | undefined {
  const spec = { ...old, ...change };
  const fix = { text, command: nodeCommand(record.nodeName(id), old, spec) };
  return callLeader(record, fix, { method: 'node.update', nodeId: id, version, spec });
}

export function isReady(world: SwarmWorld, nodeId: string): boolean {
  return stateOf(world)?.get('node', nodeId)?.status.state === 'ready';
}

/** Whether a node is ready and active. */
export function isUsable(world: SwarmWorld, nodeId: string): boolean {
  const node = stateOf(world)?.get('node', nodeId);
  return node?.status.state === 'ready' && node.spec.availability === 'active';
}

/** Whether the leader has heard from a machine again. */
function hasReconnected(record: RunRecord, host: string): (world: SwarmWorld) => boolean {
  // Each heartbeat starts a new grace period, so the node's timer changes.
  const graceTimerIn = (world: SwarmWorld) => {
    const [, manager] = leaderOf(world) ?? [];
    const known = manager?.leadership?.reactors?.dispatcher.nodes.get(record.nodeId(host) ?? '');
    return known?.session && `${manager?.leadership?.term}/${known.timer}`;
  };
  const before = graceTimerIn(record.world);
  return (world) => (graceTimerIn(world) ?? before) !== before;
}

/** The goal for a service that has converged, but to the wrong spec: it must converge to the changed one. */
export function withChangedSpec({ id: serviceId, spec }: Service): Goal {
  const isChanged = (task: Task) =>
    task.status.state === TaskState.Running && !equalData(task.spec, spec.task) && shouldRun(task);
  return { serviceId, isMet: (world) => stateOf(world)?.tasksOfService(serviceId).some(isChanged) === true };
}
