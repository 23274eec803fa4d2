// Determines why a service is unhealthy, or why the managers have no quorum, for explanations and reports. It
// reads only the current state, not the history: to ask about an earlier time, pass the world of that time.
// cause.ts defines the results, and obstacles.ts examines the individual slots. A slot in which no task serves
// has a "gap": a "loss" (why its last task ended) and an "obstacle" (what holds up the next task). A
// "shortfall" is a group of slots with the same kind of gap, and a "surplus" is an extra running container.

import { wrongTargetPort } from '../../../simulation/agent/commands/listening.ts';
import { hangs } from '../../../simulation/agent/network/serve.ts';
import { espPort, overlayPortOf, receivesEsp } from '../../../simulation/cluster/ports.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import { agentWaitOf, stopReasonOf, updateVerdictOf } from '../../../simulation/cluster/waits.ts';
import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { defaultRestartDelay, defaultStopGracePeriod } from '../../../simulation/model/defaults.ts';
import { mistakeIn } from '../../../simulation/model/health-test.ts';
import type { ClosedPort } from '../../../simulation/model/images/refusals.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Hop } from '../../../simulation/model/networking/traffic.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { groupsOf } from '../../base/groups.ts';
import { byDescending } from '../../base/order.ts';
import { compareStrings } from '../../base/wording.ts';
import { desiredTaskCount, eligibleNodesOf, shouldRun } from '../converged.ts';
import { isUpdating, rolloutOf } from '../quiescence.ts';
import { isHealthy, type RunningContainer, runningContainersOn } from '../running.ts';
import type {
  Cause,
  Loss,
  Obstacle,
  ServiceCause,
  ServiceCount,
  Shortfall,
  StoppedUpdate,
  Surplus,
} from './cause.ts';
import { crowdingOf } from './crowding.ts';
import { dataCause } from './data.ts';
import { faultLoss, lossOf, machineLoss } from './losses.ts';
import { missingAddressOf, serviceAnswering } from './needs.ts';
import { whyNoRollback } from './no-rollback.ts';
import { gapOf, lostMachines, ownObstacleOf } from './obstacles.ts';
import { hostOf, machineOutage, machinesIn, outagesOf } from './outages.ts';
import { findUnreported } from './silence.ts';
import {
  containerOf,
  hasEndedByItself,
  isStoppedWithEngine,
  machineOf,
  runs,
  type ServiceScope,
  type Slot,
  slotsOf,
} from './slots.ts';
import { constraintTypos } from './typos.ts';
import { quorumCause } from './votes.ts';

export interface Question {
  /** Absent for a question about the managers. */
  readonly service?: string | undefined;
  /** Which aspect of the service failed a check. `serving`: whether any task serves. Default: the number of its tasks. */
  readonly about?: 'data' | 'update' | 'requests' | 'serving' | 'surplus' | undefined;
  /** The minimum number of tasks that the check expected. Default: 1. */
  readonly atLeast?: number | undefined;
  /** The hop of its route at which the last failed request failed. */
  readonly hop?: Hop | undefined;
}

/** Picks the service's cause or the lost quorum. Undefined if there is a quorum and no such service. */
export function causeOf(swarm: SwarmState, question: Question): Cause | undefined {
  const state = swarm.state();
  const service = state?.findByName('service', question.service ?? '');
  const scope = state && service && { swarm, state, service };
  const ofService = scope && withRoot(scope, serviceCause(scope, question));
  // Without a quorum no task is replaced, so blame the quorum, unless the problem would remain with a quorum.
  const needsManagers =
    ofService === undefined ||
    ofService.kind === 'updating' ||
    ofService.kind === 'silent manager' ||
    (ofService.kind === 'shortfall' && (!isBlocked(ofService) || awaitsMachine(ofService)));
  const quorum = needsManagers ? quorumCause(swarm) : undefined;
  if (!quorum || !scope || ofService?.kind !== 'shortfall') return quorum ?? ofService;
  // During an election, report the lost task instead: the election only delays its replacement.
  if (quorum.kind === 'election') return ofService;
  const { loss, names, tasks, running, wanted } = ofService;
  const machines = lostMachines(scope, tasks[0]);
  // Prefer unavailable machines as the reason, because they explain more than how the last task ended.
  const why: Loss | undefined = machines
    ? { kind: 'machine', task: tasks[0], times: 1, outages: machines.outages }
    : loss;
  if (why === undefined || running >= wanted) return quorum;
  return {
    ...quorum,
    stranded: { ...ofService, task: names[0] ?? '', loss: why, ...(machines && { machines }) },
  };
}

/** Whether a task waits for an unavailable machine. Only the managers can place it there once that machine is back. */
function awaitsMachine({ obstacle }: Shortfall): boolean {
  return obstacle.kind === 'no node' && obstacle.outages.length > 0;
}

function withRoot(scope: ServiceScope, cause: ServiceCause): ServiceCause {
  const address = missingAddressOf(cause);
  const root = address === undefined ? undefined : rootOf(scope, address);
  return root ? { ...cause, root } : cause;
}

/**
 * Follows the chain of dependencies from `address` to the last service that has no serving task. Undefined if the
 * service at `address` serves.
 * @param via the services visited so far, to detect dependency cycles
 */
export function rootOf(
  scope: ServiceScope,
  address: string,
  via: readonly string[] = [],
): ServiceCount['root'] {
  const service = serviceAnswering(scope.state, address.replace(/:\d+$/, ''));
  if (service === undefined || [scope.service.spec.name, ...via].includes(service.spec.name))
    return undefined;
  const cause = serviceCause({ ...scope, service });
  const next = missingAddressOf(cause);
  // A program that waits for an address runs, but does not serve.
  const isWaiting = cause.kind === 'shortfall' && next !== undefined;
  if (cause.running > 0 && !isWaiting) return undefined;
  return (
    (next === undefined ? undefined : rootOf(scope, next, [...via, service.spec.name])) ?? { via, cause }
  );
}

/** Words that show that a check or query is about the managers. */
const aboutManagers: readonly string[] = ['leader', 'quorum', 'converged'];

/**
 * Finds a cause for a check or command that does not state its subject: the first problem of a service named in
 * `words`, or else a lost quorum if `words` are about the managers. Other problems are ignored as unrelated.
 */
export function causeAmong(swarm: SwarmState, words: readonly string[]): Cause | undefined {
  const names = new Set(words.map((word) => word.replace(/=.*/, '')));
  const causes = [...names].flatMap((service) =>
    swarm.state()?.findByName('service', service) ? (causeOf(swarm, { service }) ?? []) : [],
  );
  const isProblem = (cause: Cause) =>
    cause.kind === 'replaced' ? cause.loss.times > 1 : cause.kind !== 'unknown';
  // While no manager runs, service names cannot be looked up, so any word may name a service.
  const needsManagers =
    swarm.state() === undefined ? names.size > 0 : aboutManagers.some((word) => names.has(word));
  return causes.find(isProblem) ?? (needsManagers ? quorumCause(swarm) : undefined);
}

/** Returns the first cause that applies to a service, or `unknown`. It does not consider the quorum. */
export function serviceCause(scope: ServiceScope, { about, atLeast = 1, hop }: Question = {}): ServiceCause {
  const { swarm, state, service } = scope;
  const slots = slotsOf(scope);
  const running = slots.flat().filter((task) => runs(scope, task));
  const containers = running.flatMap((task) =>
    isStoppedWithEngine(scope, task) ? [] : (containerOf(scope, task) ?? []),
  );
  const wanted = isJob(service.spec.mode) ? 0 : desiredTaskCount(state, service);
  const count: ServiceCount = {
    service,
    running: containers.filter(isHealthy).length + strayContainers(scope).length,
    wanted,
    ...(about === 'requests' && { hasWindow: true }),
    noRollback: whyNoRollback(scope, slots),
    hasHealthCheck:
      service.spec.task.container.healthCheck !== undefined ||
      containers.some(({ health }) => health.status !== 'none'),
  };
  if (about === 'data') return { ...count, ...dataCause(scope) };
  const unreported = findUnreported(scope, slots.flat());
  if (isJob(service.spec.mode))
    return { ...count, ...(unreported ?? unfinishedJob(scope, slots) ?? { kind: 'unknown' }) };
  const surplus = surplusOf(scope, slots, running);
  if (about === 'surplus') return { ...count, ...(surplus ?? { kind: 'unknown' }) };
  const shortfall = shortfallOf(scope, slots);
  const stopped = stoppedUpdate(scope, slots);
  if (stopped && about === 'update' && (stopped.loss || !shortfall)) return { ...count, ...stopped };
  const closed = about === 'requests' ? closedPortOfService(scope, running) : undefined;
  if (closed) return { ...count, kind: 'not serving', how: 'port', closed };
  const how = about === 'requests' ? whyNotServing(scope, running) : undefined;
  // While other tasks serve, an empty slot does not make requests fail, so report the other reason.
  if (
    how &&
    how !== 'host port' &&
    shortfall &&
    count.running > 0 &&
    isBlocked({ obstacle: shortfall.obstacle })
  )
    return { ...count, kind: 'not serving', how };
  // For a question about a running update, skip a shortfall that will go away by waiting.
  if (shortfall && (about !== 'update' || isBlocked(shortfall) || !isUpdating(service)))
    return {
      ...count,
      ...lostSuccessor(scope),
      ...(silenceBehind(scope, slots, shortfall) ?? withCrowding(scope, slots, shortfall, atLeast)),
    };
  const stuck = isUpdating(service) ? stuckSuccessor(scope, slots) : undefined;
  if (stuck) return { ...count, ...stuck };
  if (wanted < atLeast) return { ...count, kind: 'too few wanted', ...whyTooFewNodes(scope) };
  if (how) return { ...count, kind: 'not serving', how };
  const nodes = running.filter(shouldRun).flatMap(({ nodeId }) => state.get('node', nodeId) ?? []);
  const outages = outagesOf(swarm, nodes).filter((each) => each.state === 'cut off');
  if (about === 'requests' && outages.length > 0) return { ...count, kind: 'unreachable', outages };
  if (surplus && surplus.why !== 'start-first' && (about !== 'update' || !isUpdating(service)))
    return { ...count, ...surplus };
  if (unreported) return { ...count, ...unreported };
  if (hop && isFaultOfProxy(scope, hop, running)) return { ...count, kind: 'not serving', how: 'proxy', hop };
  if (isUpdating(service)) return { ...count, kind: 'updating', ...lostSuccessor(scope) };
  return { ...count, ...(stopped ?? lastReplacement(scope, slots) ?? { kind: 'unknown' }) };
}

/** The obstacles that do not go away by waiting. */
const permanentObstacles: readonly Obstacle['kind'][] = [
  'no node',
  'no address',
  'not restarted',
  'not retried',
];

/** All obstacle kinds, most serious first. */
const obstaclesBySeverity: readonly Obstacle['kind'][] = [
  ...permanentObstacles,
  'not noticed',
  'paused',
  'dependency',
  'undecided',
  'restart delay',
  'health check',
  'program starts',
  'starting',
];

/** Whether waiting will not help: the obstacle is permanent, or the slot's tasks keep ending the same way. */
export function isBlocked({ obstacle, loss }: Pick<Shortfall, 'obstacle' | 'loss'>): boolean {
  return permanentObstacles.includes(obstacle.kind) || 'mistake' in obstacle || (loss?.times ?? 0) > 1;
}

function hasError(obstacle: Obstacle): boolean {
  return 'error' in obstacle && obstacle.error !== '';
}

/** The slots in which a task has to serve. */
export function wantedSlots(scope: ServiceScope, slots: readonly Slot[]): readonly Slot[] {
  const { state, service } = scope;
  const wanted = desiredTaskCount(state, service);
  const filled = slots.filter((slot) => slot.some(shouldRun));
  const eligible =
    service.spec.mode.kind === 'global' ? eligibleNodesOf(state, service).map(({ id }) => id) : undefined;
  // Slots in which no task should run, but which the service still needs in order to have `wanted` tasks.
  const vacant = slots
    .filter((slot) => !slot.some(shouldRun) && slot[0].desiredState !== TaskState.Remove)
    .filter(([{ nodeId }]) => eligible?.includes(nodeId) ?? true)
    .slice(0, Math.max(0, wanted - filled.length));
  return [...filled, ...vacant];
}

/**
 * Groups the slots that have no serving task by cause, and returns the most serious group. For example, if
 * web.1 waits for its restart delay while no node fits web.2 and web.3, the result is `no node` for web.2 and
 * web.3. Undefined if a task serves in every slot.
 */
function shortfallOf(scope: ServiceScope, slots: readonly Slot[]): Shortfall | undefined {
  const gaps = wantedSlots(scope, slots).flatMap((slot) => gapOf(scope, slot) ?? []);
  const [worst] = groupsOf(gaps, ({ obstacle, loss }) => [
    obstacle.kind,
    hasError(obstacle),
    loss?.kind,
  ]).toSorted(
    byDescending(
      ([gap]) => isBlocked(gap),
      ([{ obstacle }]) => -obstaclesBySeverity.indexOf(obstacle.kind),
      ([{ obstacle }]) => hasError(obstacle),
      ({ length }) => length,
    ),
  );
  if (worst === undefined) return undefined;
  const [{ task, loss, obstacle }, ...others] = worst;
  const all = worst.flatMap((gap) => (gap.loss?.kind === 'machine' ? gap.loss.outages : []));
  const outages = groupsOf(all, (each) => [each.state, each.isBooting]).map((group) => ({
    ...group[0],
    machines: machinesIn(group).toSorted(compareStrings),
  }));
  const shared = loss?.kind === 'machine' ? { ...loss, outages } : loss;
  const tasks = [task, ...others.map((gap) => gap.task)] as const;
  const [other, ...alike] = gaps.filter((gap) => loss && gap.loss && !isSameEvent(gap.loss, loss));
  const otherTasks = [other, ...alike].flatMap((gap) =>
    gap && gap.loss?.kind === other?.loss?.kind ? gap.task : [],
  );
  return {
    kind: 'shortfall',
    tasks,
    names: namesOf(scope, tasks),
    obstacle,
    ...(shared && { loss: shared }),
    ...(other?.loss && { other: { loss: other.loss, names: namesOf(scope, otherTasks) } }),
  };
}

/** Whether two losses are of one kind. `machine` equals `given up`, which it becomes once the machine is back. */
export function isSameEvent(one: Loss, other: Loss): boolean {
  const kindOf = ({ kind }: Loss): string => (kind === 'given up' ? 'machine' : kind);
  return kindOf(one) === kindOf(other);
}

function withCrowding(
  scope: ServiceScope,
  slots: readonly Slot[],
  shortfall: Shortfall,
  atLeast: number,
): Shortfall {
  const isLoss = shortfall.loss?.kind === 'machine' && shortfall.obstacle.kind !== 'no node';
  const crowding = isLoss ? crowdingOf(scope, slots, atLeast) : undefined;
  return { ...shortfall, ...(crowding && { crowding }) };
}

/** Finds a task that keeps a slot of the shortfall empty, because its end has not been reported. */
function silenceBehind(scope: ServiceScope, slots: readonly Slot[], { tasks, obstacle }: Shortfall) {
  if (!['undecided', 'starting', 'restart delay'].includes(obstacle.kind)) return undefined;
  // A replacement waits for the end of its predecessor, but also for its restart delay.
  if (obstacle.kind === 'restart delay' && obstacle.time > defaultRestartDelay) return undefined;
  return findUnreported(scope, slots.filter((slot) => slot.some((task) => tasks.includes(task))).flat());
}

/** Finds a new task of an update that cannot start. `shortfallOf` misses it while the old task serves. */
function stuckSuccessor(scope: ServiceScope, slots: readonly Slot[]): Shortfall | undefined {
  for (const slot of slots) {
    const waiting = slot
      .filter(shouldRun)
      .filter(
        ({ status: { state }, spec }) =>
          state <= TaskState.Pending ||
          (state === TaskState.Starting && mistakeIn(spec.container.healthCheck?.test) !== undefined),
      );
    const gap = waiting.length === 0 ? undefined : gapOf(scope, slot, waiting);
    if (gap === undefined || !isBlocked({ obstacle: gap.obstacle })) continue;
    return {
      kind: 'shortfall',
      tasks: [gap.task],
      names: namesOf(scope, [gap.task]),
      obstacle: gap.obstacle,
    };
  }
  return undefined;
}

/** Finds a new task whose node went down before it ran. The updater awaits it even after it is replaced. */
export function lostSuccessor(scope: ServiceScope) {
  const { swarm, state, service } = scope;
  const reactors = swarm.leadership()?.reactors;
  const update =
    reactors?.replicated.updates.active.get(service.id) ?? reactors?.global.updates.active.get(service.id);
  for (const { taskId } of update?.lanes.values() ?? []) {
    const task = state.get('task', taskId);
    const node = task && task.status.state < TaskState.Running ? state.get('node', task.nodeId) : undefined;
    const outages = node?.status.state === 'down' ? outagesOf(swarm, [node]) : [];
    if (task && outages.length > 0)
      return { lost: { task: taskName(task, machineOf(scope, task)), outages } };
  }
  return {};
}

/** Finds the first slot of a job's current run whose task is blocked or has failed. */
function unfinishedJob(scope: ServiceScope, slots: readonly Slot[]): Shortfall | undefined {
  const isCurrent = ({ jobIteration }: Task) => jobIteration === scope.service.jobStatus?.iteration;
  const hasCompleted = (task: Task) => isCurrent(task) && task.status.state === TaskState.Complete;
  const gap = slots
    .filter((slot) => isCurrent(slot[0]) && !slot.some(hasCompleted))
    .flatMap((slot) => gapOf(scope, slot, [slot[0]]) ?? [])
    .find((each) => isBlocked(each) || (each.loss !== undefined && isCurrent(each.loss.task)));
  if (gap === undefined) return undefined;
  const { task, ...why } = gap;
  return { kind: 'shortfall', tasks: [task], names: namesOf(scope, [task]), ...why };
}

/** The service's healthy containers whose node or task the managers do not know, as after a forced new cluster. */
export function strayContainers({
  swarm: { world },
  state,
  service,
}: ServiceScope): readonly RunningContainer[] {
  const members = new Set(state.list('node').map(({ description }) => description?.hostname));
  return world
    .hostNames()
    .flatMap((host) => runningContainersOn(world, host))
    .filter((each) => each.isHealthy && each.task.serviceId === service.id)
    .filter(({ machine, task }) => !members.has(machine) || state.get('task', task.id) === undefined);
}

function namesOf(scope: ServiceScope, tasks: readonly Task[]): readonly string[] {
  return tasks.map((task) => taskName(task, machineOf(scope, task))).sort(compareStrings);
}

function surplusOf(
  scope: ServiceScope,
  slots: readonly Slot[],
  running: readonly Task[],
): Surplus | undefined {
  // The second newest running task of a slot in which several tasks should run.
  const doubled = slots
    .map((slot) => slot.filter((task) => shouldRun(task) && runs(scope, task))[1])
    .find(Boolean);
  const task = running.find((each) => !shouldRun(each)) ?? doubled;
  if (task === undefined) return undefined;
  const { service, swarm } = scope;
  const machine = machineOf(scope, task);
  const stop = stopOf(scope, slots, task);
  const isCutOff = stop === undefined && machineOutage(swarm, machine) === 'cut off';
  const isStartFirst =
    isUpdating(service) && service.spec[rolloutOf(service)]?.order === 'start-first' && !isCutOff;
  const isRevived = [TaskState.Complete, TaskState.Failed, TaskState.Shutdown].some(
    (state) => state === task.status.state,
  );
  const ofManagers = isStartFirst ? 'start-first' : shouldRun(task) ? 'one slot' : 'given up';
  const why = isRevived ? 'revived' : ofManagers;
  return {
    kind: 'surplus',
    task,
    name: taskName(task, machine),
    machine,
    why,
    isCutOff,
    ...(stop && { stop }),
  };
}

/** Describes a stop in progress. Undefined unless the agent has sent the stop signal and awaits the container. */
function stopOf(scope: ServiceScope, slots: readonly Slot[], task: Task): Surplus['stop'] {
  const { swarm, service } = scope;
  if (agentWaitOf(swarm, machineOf(scope, task), task.id)?.kind !== 'stop') return undefined;
  const grace = task.spec.container.stopGracePeriod ?? defaultStopGracePeriod;
  const hasSuccessor = slots.some(
    (slot) => slot.includes(task) && slot.some((each) => shouldRun(each) && runs(scope, each)),
  );
  // Only a stop-first update or a drain makes the successor wait for this task.
  const reason = stopReasonOf(swarm, task.id);
  const hasWaited =
    reason === 'drain' || (reason === 'update' && service.spec[rolloutOf(service)]?.order !== 'start-first');
  return { grace, hasOutlastedWait: hasSuccessor && hasWaited };
}

function stoppedUpdate(scope: ServiceScope, slots: readonly Slot[]): StoppedUpdate | undefined {
  const { state, startedAt = 0 } = scope.service.updateStatus ?? {};
  if (state === undefined || state === 'updating' || state === 'completed') return undefined;
  const verdict = updateVerdictOf(scope.swarm, scope.service.id);
  const failure = verdict?.kind === 'exceeded' ? verdict : undefined;
  // Only the updater's verdict shows that failures caused a rollback. Treat a user's rollback as a normal update.
  if (state !== 'paused' && state !== 'rollback_paused' && (!failure || verdict?.action !== 'rollback'))
    return state === 'rollback_started' ? undefined : { kind: 'update stopped' };
  const isOfUpdate = (task: Task): boolean => task.meta.createdAt >= startedAt;
  const counted = slots.flat().find((task) => task.id === failure?.taskId && isOfUpdate(task));
  const fault = counted && (machineLoss(scope, counted) ?? faultLoss(scope, counted));
  // The newest failure of a slot also shows how often it has repeated.
  const hasFailed = (task: Task): boolean => hasEndedByItself(task) && isOfUpdate(task);
  const slot = slots.find((each) => each.some(hasFailed));
  const newest = slot && lossOf(scope, slot.slice(slot.findIndex(hasFailed)));
  // If a later task failed in another way, report the counted task, because its failure stopped the update.
  const own = counted && hasFailed(counted) ? lossOf(scope, [counted]) : undefined;
  const loss = fault ?? (own === undefined || own.kind === newest?.kind ? newest : own);
  return { kind: 'update stopped', ...(loss && { loss }), ...(counted && failure && { failure }) };
}

function lastReplacement(scope: ServiceScope, slots: readonly Slot[]) {
  const [task, ...older] = slots.find((slot) => slot.length > 1 && shouldRun(slot[0])) ?? [];
  const loss = lossOf(scope, older);
  return task && loss && ({ kind: 'replaced', task: taskName(task, machineOf(scope, task)), loss } as const);
}

/** Why a global service wants too few tasks: unavailable machines, or a constraint that no node meets. */
function whyTooFewNodes({ swarm, state, service: { spec } }: ServiceScope) {
  if (spec.mode.kind !== 'global') return { outages: [] };
  const { constraints } = spec.task.placement;
  const [typo] = constraintTypos(constraints, state.list('node'));
  const allowed = state.list('node').filter((node) => meetsConstraints(constraints, node));
  const names = allowed.flatMap(({ description }) => description?.hostname ?? []).sort(compareStrings);
  return { allowed: names, outages: outagesOf(swarm, allowed), ...(typo && { typo }) };
}

/** Finds a published port whose target port the service's well-known image does not listen on. */
export function closedPortOfService(scope: ServiceScope, tasks: readonly Task[]): ClosedPort | undefined {
  for (const task of tasks.filter(shouldRun)) {
    const container = containerOf(scope, task);
    const agent = container && scope.swarm.memoryOf(machineOf(scope, task))?.agent;
    const closed = agent && wrongTargetPort(agent, container);
    if (closed !== undefined) return closed;
  }
  return undefined;
}

function whyNotServing(scope: ServiceScope, running: readonly Task[]) {
  const containers = running.flatMap((task) => containerOf(scope, task) ?? []);
  if (containers.some(({ behaviour }) => behaviour.serves?.loopback)) return 'loopback';
  const isEarly = (task: Task): boolean => ownObstacleOf(scope, task, [task])?.kind === 'program starts';
  if (running.filter(shouldRun).some(isEarly)) return 'early';
  if (containers.some((container) => hangs(scope.swarm.world.now, container))) return 'hangs';
  if (containers.some(({ behaviour }) => behaviour.serves?.fails?.num)) return 'errors';
  const { world } = scope.swarm;
  const isBehindFirewall = (host: string): boolean =>
    [overlayPortOf(world.stateOf(host)), '7946/udp'].some((port) => world.isClosed(host, port)) ||
    (receivesEsp(world.stateOf(host)) && world.isClosed(host, espPort));
  // Check every node, because a request can enter the routing mesh at any of them.
  if (
    running.length > 0 &&
    scope.state
      .list('node')
      .map((node) => hostOf(scope.swarm, node))
      .some((host) => host !== '' && isBehindFirewall(host))
  )
    return 'firewall';
  if (balancerWithDeadBackend(scope.swarm)) return 'balancer';
  const hasHostPort = scope.service.spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'host');
  return hasHostPort && running.length < scope.state.list('node').length ? 'host port' : undefined;
}

/** Whether the proxy is to blame. One on a manager is not, because it can read the services once quorum returns. */
function isFaultOfProxy({ state }: ServiceScope, { problem }: Hop, running: readonly Task[]): boolean {
  if (problem !== 'no manager') return problem === 'stale address' || problem === 'other network';
  return running.length > 0 && running.every(({ nodeId }) => state.get('node', nodeId)?.role === 'worker');
}

/** An external load balancer that has yet to notice that one of its machines is off or frozen. */
export function balancerWithDeadBackend({
  world,
}: SwarmState): { name: string; checkEvery: number } | undefined {
  for (const name of world.hostNames()) {
    const [config, memory] = [world.configOf(name), world.stateOf(name)];
    if (config.role !== 'load-balancer' || memory?.role !== 'load-balancer') continue;
    const isLost = (host: string): boolean =>
      world.hasHost(host) && (!world.isUp(host) || world.isPaused(host));
    if (config.backends.some(({ host }, i) => memory.backends[i]?.up && isLost(host)))
      return { name, checkEvery: config.checkEvery };
  }
  return undefined;
}
