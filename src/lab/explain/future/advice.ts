// Suggested fixes. Each is tried on a copy of the world first, and is offered only if it works there.

import { managersPort } from '../../../simulation/cluster/ports.ts';
import type { NodeCommand, SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { minute, second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import type { NodeSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Input } from '../../../simulation/sim/event.ts';
import { edits, type SpecEdit } from '../../fixes/catalogue.ts';
import { fileKeys, nodeCommand, updateCommand } from '../../fixes/forms.ts';
import { causeOf } from '../../observe/cause/cause-of.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { currentOutage } from '../causes/availability.ts';
import type { Fix } from '../diagnosis.ts';
import { stackOf } from '../network/service-names.ts';
import { list } from '../phrases.ts';
import { leaderOf, type RunRecord, stateOf } from '../record.ts';
import { isSameSlot } from '../tasks/slot.ts';
import { runAhead } from './look-ahead.ts';

/** A suggested fix: its description, and the inputs that carry it out. */
export interface Advice {
  readonly fix: Fix;
  readonly inputs: readonly Input<SwarmTypes>[];
  /** The inputs of a second command, which needs the first to have ended. */
  readonly later?: readonly Input<SwarmTypes>[];
}

/** The time between the two commands of a fix. */
const commandInterval = 30 * second;

/**
 * Tries each fix and returns those that work. Returns undefined if none works, or if the
 * problem resolves itself.
 */
export function verifiedAdvice(
  record: RunRecord,
  advice: readonly Advice[],
  helps: (world: SwarmWorld) => boolean,
): readonly Fix[] | undefined {
  if (advice.length === 0 || comesTrue(record, helps)) return undefined;
  const working = advice.filter((each) => comesTrue(record, helps, each));
  return working.length === 0 ? undefined : working.map(({ fix }) => fix);
}

/** Tries the steps of one fix together, and returns all of them or none. */
export function verifiedSteps(
  record: RunRecord,
  candidates: readonly (Advice | undefined)[],
  helps: (world: SwarmWorld) => boolean,
): readonly Fix[] | undefined {
  const steps = candidates.filter((step) => step !== undefined);
  const [first] = steps;
  if (first === undefined) return undefined;
  const whole = { fix: first.fix, inputs: steps.flatMap(({ inputs }) => inputs) };
  return verifiedAdvice(record, [whole], helps) && steps.map(({ fix }) => fix);
}

/** Whether a condition becomes true in a copy of the world: by itself, or with the fix. */
export function comesTrue(
  record: RunRecord,
  condition: (world: SwarmWorld) => boolean,
  advice?: Advice,
): boolean {
  const world = record.world.fork();
  for (const input of advice?.inputs ?? []) world.inject(input);
  world.schedule(advice?.later?.map((input) => ({ at: world.now + commandInterval, input })) ?? []);
  let isTrue = false;
  // Test the condition only after the first step, because the inputs have had no effect before it.
  runAhead(world, () => {
    isTrue = condition(world);
    return isTrue;
  });
  return isTrue;
}

/** The advice to restore these machines, if a trial shows that it works. */
export function restoreAdvice(record: RunRecord, hosts: readonly string[]): readonly Fix[] | undefined {
  const restore = restoreHosts(record, hosts);
  return restore && verifiedAdvice(record, [restore], haveReconnected(record, hosts));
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

export function leave(host: string): Advice {
  return {
    fix: { text: msg('leaveSwarm'), command: 'docker swarm leave', host },
    inputs: [commandInput(host, { kind: 'node.leave', command: commandId, force: false })],
  };
}

/** Makes a worker leave the swarm, and join it again at the leader. */
export function rejoin(record: RunRecord, host: string): Advice | undefined {
  const [manager] = record.leader() ?? [];
  const token = record.state()?.list('cluster')[0]?.joinTokens.worker;
  if (manager === undefined || token === undefined) return undefined;
  const command = commandId - 1; // The join needs an ID of its own.
  return {
    fix: {
      text: msg('joinAgain'),
      command: `docker swarm leave && docker swarm join --token ${token} ${manager}:2377`,
      host,
    },
    inputs: leave(host).inputs,
    later: [commandInput(host, { kind: 'node.join', command, manager, token, availability: 'active' })],
  };
}

/** A fix that gives a machine the path that a task bind-mounts. */
export function providePath(fix: Fix, host: string, path: string): Advice {
  return {
    fix,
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
function stackFileOf({ world }: RunRecord, service: Service): string {
  const words = world.journal
    .map(({ sender }) => sender?.words ?? [])
    .findLast((each) => ['stack', 'deploy', stackOf(service) ?? ''].every((word) => each.includes(word)));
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

/**
 * Suggests `--force` for a slot that its restart policy leaves empty, if the new task then keeps running.
 * @param repair a fix to apply together with `--force`, if `--force` alone does not help
 */
export function refillAdvice(record: RunRecord, task: Task, repair?: Advice): readonly Fix[] | undefined {
  const service = record.state()?.get('service', task.serviceId);
  const force = service && !isJob(service.spec.mode) ? forceUpdateAdvice(record, service) : undefined;
  if (force === undefined) return undefined;
  const helps = staysInSlot(task);
  return verifiedAdvice(record, [force], helps) ?? (repair && verifiedSteps(record, [repair, force], helps));
}

/** Success condition: one task has been running in this task's slot for a minute. */
function staysInSlot(task: Task): (world: SwarmWorld) => boolean {
  const starts = new WeakMap<SwarmWorld, { readonly id: string; readonly at: number }>();
  return (world) => {
    const running = runningTasks(world, task.serviceId).find((each) => isSameSlot(each, task));
    if (running === undefined) return false;
    const start = starts.get(world);
    if (start?.id === running.id) return world.now - start.at >= minute;
    starts.set(world, { id: running.id, at: world.now });
    return false;
  };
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

/** Success condition: the service has running tasks in more slots than now. */
export function runsMoreSlots(record: RunRecord, serviceId: string): (world: SwarmWorld) => boolean {
  const runningSlots = (world: SwarmWorld) =>
    new Set(runningTasks(world, serviceId).map(({ slot, nodeId }) => (slot === 0 ? nodeId : slot))).size;
  const before = runningSlots(record.world);
  return (world) => runningSlots(world) > before;
}

/** Success condition: a task is running in this task's slot that is not running now. */
export function runsInSlot(record: RunRecord, task: Task): (world: SwarmWorld) => boolean {
  const running = (world: SwarmWorld) =>
    runningTasks(world, task.serviceId).filter((each) => isSameSlot(each, task));
  const before = new Set(running(record.world).map(({ id }) => id));
  return (world) => running(world).some(({ id }) => !before.has(id));
}

function runningTasks(world: SwarmWorld, serviceId: string): readonly Task[] {
  return (stateOf(world)?.tasksOfService(serviceId) ?? []).filter(
    ({ desiredState, status }) => desiredState <= TaskState.Running && status.state === TaskState.Running,
  );
}

/** Success condition: the leader has heard from all these machines again. */
function haveReconnected(record: RunRecord, hosts: readonly string[]): (world: SwarmWorld) => boolean {
  // Each heartbeat starts a new grace period, so the node's timer changes.
  const graceTimerOf = (world: SwarmWorld, host: string) => {
    const [, manager] = leaderOf(world) ?? [];
    const known = manager?.leadership?.reactors?.dispatcher.nodes.get(record.nodeId(host) ?? '');
    return known?.session && `${manager?.leadership?.term}/${known.timer}`;
  };
  const before = new Map(hosts.map((host) => [host, graceTimerOf(record.world, host)]));
  return (world) =>
    hosts.every((host) => {
      const grace = graceTimerOf(world, host);
      return grace !== undefined && grace !== before.get(host);
    });
}

/** Success condition: the service has a running task that is not running now. */
export function runsNewTask(record: RunRecord, serviceId: string): (world: SwarmWorld) => boolean {
  const running = (world: SwarmWorld) =>
    (stateOf(world)?.tasksOfService(serviceId) ?? []).filter(
      ({ status }) => status.state === TaskState.Running,
    );
  const before = new Set(running(record.world).map(({ id }) => id));
  return (world) => running(world).some(({ id }) => !before.has(id));
}

/** Suggests a rollback, if the previous spec's tasks would run. */
export function rollbackAdvice(record: RunRecord, service: Service): readonly Fix[] | undefined {
  const { id, previousSpec, spec } = service;
  const cause = causeOf(record.swarm, { service: spec.name, about: 'update' });
  const loss = cause?.kind === 'update stopped' ? cause.loss : undefined;
  // A task that has done its work and ended, such as a migration, must not run again in its old version.
  if (previousSpec === undefined || (loss?.kind === 'exit' && loss.code === 0)) return undefined;
  const fix = {
    text: msg('rollBack'),
    command: `docker service rollback ${spec.name}`,
    ...(stackOf(service) !== undefined && { note: msg('revertStackFile', stackFileOf(record, service)) }),
  };
  const rollback = callLeader(record, fix, {
    method: 'service.update',
    serviceId: id,
    version: service.meta.version,
    spec,
    rollback: 'previous',
  });
  // A task in a crash loop also runs for a moment, so only new tasks of the previous spec count.
  const known = new Set(
    record
      .state()
      ?.tasksOfService(id)
      .map((task) => task.id),
  );
  const runsPreviousSpec = (world: SwarmWorld) =>
    runningTasks(world, id).some((task) => !known.has(task.id) && equalData(task.spec, previousSpec.task));
  return rollback && verifiedAdvice(record, [rollback], runsPreviousSpec);
}

/** Suggests a rollback if the task belongs to a paused update, or has failed during an update. */
export function failedUpdateAdvice(record: RunRecord, task: Task): readonly Fix[] | undefined {
  const service = record.state()?.get('service', task.serviceId);
  if (service === undefined || !equalData(service.spec.task, task.spec)) return undefined;
  const update = service.updateStatus?.state;
  const hasFailed = task.status.state === TaskState.Failed || task.status.state === TaskState.Rejected;
  return update === 'paused' || (update === 'updating' && hasFailed)
    ? rollbackAdvice(record, service)
    : undefined;
}

/** Suggests the image before the current one, which a rollback does not restore after a further change. */
export function formerImageAdvice(record: RunRecord, service: Service): readonly Fix[] | undefined {
  const image = record
    .changesOf('service')
    .flatMap(({ event }) =>
      event.id === service.id && event.action === 'update' ? event.before.spec.task.container.image : [],
    )
    .findLast((each) => each !== service.spec.task.container.image);
  if (image === undefined) return undefined;
  // The digest stays, because the tag may have moved.
  const advice = changeService(record, msg('restoreImage'), service, edits.image(image));
  return verifiedSteps(record, [advice], (world) => {
    const { spec, updateStatus } = stateOf(world)?.get('service', service.id) ?? {};
    return spec?.task.container.image === image && updateStatus?.state === 'completed';
  });
}
