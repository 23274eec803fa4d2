// Lists the facts behind a cause (cause.ts), most important first. `lab explain` finds each fact's "origin": the
// command or fault that made it true (explain/origins/fact-origins.ts).
//
// For example, db is pinned to worker1 by a label, and has no node. The facts are its constraint, and for every
// node the reason why it does not qualify. Only worker1 has ever had the label, so only its removal is an origin.

import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import type { UpdateVerdict } from '../../../simulation/cluster/waits.ts';
import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { rejectionsIn } from '../../../simulation/manager/scheduler/filter.ts';
import { defaultRestartDelay } from '../../../simulation/model/defaults.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import type { TaskSpec } from '../../../simulation/model/spec.ts';
import { isTerminal } from '../../../simulation/model/state.ts';
import { shouldRun } from '../converged.ts';
import { rolloutOf } from '../quiescence.ts';
import type { SettingKey } from '../service-settings.ts';
import type { Loss, ServiceCause } from './cause.ts';
import { rootOf } from './cause-of.ts';
import { serviceAnswering } from './needs.ts';
import { type Gap, gapOf } from './obstacles.ts';
import { hasLeft, hasSecondObstacle, hostOf, machineOutage } from './outages.ts';
import { containerOf, type ServiceScope, slotsOf } from './slots.ts';
import type { Votes } from './votes.ts';

export type Fact =
  | SettingFact
  /** The service's tasks have this spec. */
  | {
      readonly kind: 'task spec';
      readonly serviceId: string;
      readonly spec: TaskSpec;
    }
  | { readonly kind: 'task ended'; readonly task: Task }
  /** `unavailable`: its machine cannot reach the managers. `inactive`: it is drained or paused. */
  | {
      readonly kind: 'unavailable' | 'inactive' | 'left' | 'misaddressed' | 'uncertified';
      readonly nodeId: string;
      readonly host: string;
    }
  /** Nodes that once met these constraints no longer meet them, or were removed. */
  | {
      readonly kind: 'nodes excluded';
      readonly among: readonly string[];
      readonly constraints: readonly string[];
    }
  /** The number of Raft members, of which `votes` can vote. */
  | { readonly kind: 'members'; readonly members: number; readonly votes: number }
  | {
      readonly kind: 'cluster setting';
      readonly key: 'autoLock' | 'dispatcherHeartbeat' | 'certificateExpiry';
    }
  /** A service, secret or config does not exist. */
  | { readonly kind: 'removed'; readonly name: string }
  | { readonly kind: 'container paused'; readonly task: Task }
  /** The updater that watched the tasks of a service's last update has ended early. */
  | { readonly kind: 'monitor ended'; readonly service: Service };

export interface SettingFact {
  readonly kind: 'setting';
  readonly service: Service;
  readonly key: SettingKey;
  /** For a list: the item that matters. Default: all. */
  readonly item?: string;
  /** Whether the value is worth naming even if the service was created with it. */
  readonly isDecisive: boolean;
}

export function settingFact(service: Service, key: SettingKey, isDecisive = false): SettingFact {
  return { kind: 'setting', service, key, isDecisive };
}

export function quorumFacts({ group, absent }: Votes): readonly Fact[] {
  return [
    ...absent.map(
      ({ why, ...node }): Fact => ({
        kind: why === 'left' || why === 'misaddressed' || why === 'uncertified' ? why : 'unavailable',
        ...node,
      }),
    ),
    ...(absent.some(({ why }) => why === 'locked')
      ? [{ kind: 'cluster setting', key: 'autoLock' } as const]
      : []),
    { kind: 'members', members: group.length + absent.length, votes: group.length },
  ];
}

/** Empty if nothing is wrong, or if the problem can be found only in the history. */
export function serviceFacts(scope: ServiceScope, cause: ServiceCause): readonly Fact[] {
  const { service } = scope;
  switch (cause.kind) {
    case 'shortfall': {
      const gaps = slotsOf(scope).flatMap((slot) => gapOf(scope, slot) ?? []);
      const others = gaps.filter(({ obstacle }) => obstacle.kind !== 'no node');
      return [{ ...cause, task: cause.tasks[0] }, ...others].flatMap((gap) => gapFacts(scope, gap));
    }
    case 'too few wanted':
      return service.spec.mode.kind === 'global'
        ? eligibilityFacts(scope)
        : [settingFact(service, 'deploy.replicas')];
    case 'updating':
      return cause.lost === undefined ? updateFacts(service) : [];
    case 'update stopped':
      return cause.loss === undefined ? [] : lossFacts(scope, cause.loss);
    default:
      return [];
  }
}

export function noRollbackFact(service: Service, { kind }: UpdateVerdict): Fact {
  if (kind === 'unwatched') return { kind: 'monitor ended', service };
  const isLate = kind === 'late' || kind === 'monitored';
  const key = isLate ? 'monitor' : kind === 'tolerated' ? 'max_failure_ratio' : 'failure_action';
  return settingFact(service, `deploy.update_config.${key}`);
}

/** The spec that an update rolls out, and the settings that set its pace. */
function updateFacts(service: Service): readonly Fact[] {
  const { id, spec } = service;
  const kind = rolloutOf(service);
  return [
    { kind: 'task spec', serviceId: id, spec: spec.task },
    ...(spec[kind]?.delay ? [settingFact(service, `deploy.${kind}_config.delay`, true)] : []),
    ...(
      [
        `deploy.${kind}_config.parallelism`,
        `deploy.${kind}_config.order`,
        'stop_grace_period',
        `deploy.${kind}_config.monitor`,
      ] as const
    ).map((key) => settingFact(service, key)),
  ];
}

const healthKeys = [
  'healthcheck.test',
  'healthcheck.interval',
  'healthcheck.start_period',
  'healthcheck.timeout',
  'healthcheck.retries',
] as const;

export function gapFacts(scope: ServiceScope, { task, loss, obstacle }: Gap): readonly Fact[] {
  const { service } = scope;
  const spec: Fact = { kind: 'task spec', serviceId: service.id, spec: task.spec };
  const lost = loss === undefined ? [] : lossFacts(scope, loss);
  switch (obstacle.kind) {
    case 'no node':
      return placementFacts(scope, task, obstacle.isBesideOldTask);
    case 'not restarted': {
      const key = obstacle.refusal.by === 'condition' ? 'condition' : 'max_attempts';
      return [settingFact(service, `deploy.restart_policy.${key}`, true), ...lost];
    }
    case 'restart delay':
      return obstacle.time > defaultRestartDelay
        ? [settingFact(service, 'deploy.restart_policy.delay', true), ...lost]
        : lost;
    case 'not noticed':
      return [...lost, { kind: 'cluster setting', key: 'dispatcherHeartbeat' }];
    case 'paused':
      return [{ kind: 'container paused', task }];
    case 'dependency':
      return dependencyFacts(scope, obstacle.address);
    case 'health check':
      return [...(loss === undefined ? [spec] : lost), ...healthKeys.map((key) => settingFact(service, key))];
    case 'no address':
      return [
        settingFact(service, 'networks'),
        settingFact(service, 'ports'),
        settingFact(service, 'deploy.replicas'),
      ];
    case 'not retried':
      return [];
    default:
      return lost;
  }
}

export function lossFacts(scope: ServiceScope, loss: Loss): readonly Fact[] {
  const { task } = loss;
  // Use the task's own spec, because after a rollback the service no longer has those settings.
  const service = { ...scope.service, spec: { ...scope.service.spec, task: task.spec } };
  const ended: Fact = { kind: 'task ended', task };
  const node = scope.state.get('node', task.nodeId);
  const lacks = containerOf(scope, task)?.lacks;
  if (lacks !== undefined) return [...dependencyFacts(scope, lacks), ended];
  switch (loss.kind) {
    case 'machine':
    case 'node left':
      return node === undefined ? [ended] : nodeFacts(scope.swarm, node);
    case 'update':
    case 'new leader':
      return updateFacts(scope.service);
    case 'out of memory':
      return [ended, settingFact(service, 'deploy.resources.limits.memory')];
    case 'lack': {
      const users = loss.lack.kind === 'memory' ? loss.lack.users : [];
      const moves = users.flatMap(({ earlier }): Fact[] =>
        earlier ? [{ kind: 'task ended', task: earlier.task }] : [],
      );
      return [...moves, ended];
    }
    case 'unhealthy':
      return [ended, ...healthKeys.map((key) => settingFact(service, key))];
    case 'removed file':
      return [{ kind: 'removed', name: loss.name }, ended];
    default:
      return [ended];
  }
}

/** Why a program cannot reach `address`. */
function dependencyFacts(scope: ServiceScope, address: string): readonly Fact[] {
  const name = address.replace(/:\d+$/, '');
  const service = serviceAnswering(scope.state, name);
  if (service === undefined) return [{ kind: 'removed', name }];
  const { cause } = rootOf(scope, address) ?? {};
  if (cause === undefined) return [settingFact(scope.service, 'networks'), settingFact(service, 'networks')];
  const root = { ...scope, service: cause.service };
  // If that service lacks a dependency too, the dependencies may form a cycle, which has no root.
  const waitsToo = slotsOf(root)
    .flat()
    .some((task) => containerOf(root, task)?.lacks !== undefined);
  return waitsToo ? [] : serviceFacts(root, cause);
}

/** Why a node takes no task. Empty if it is available. */
function nodeFacts(swarm: SwarmState, node: Node): readonly Fact[] {
  const place = { nodeId: node.id, host: hostOf(swarm, node) };
  if (hasLeft(swarm, place.host, node.id)) return [{ kind: 'left', ...place }];
  const outage = place.host === '' ? undefined : machineOutage(swarm, place.host);
  return [
    ...(outage !== undefined || node.status.state === 'down'
      ? [{ kind: 'unavailable', ...place } as const]
      : []),
    ...(outage === 'locked' ? [{ kind: 'cluster setting', key: 'autoLock' } as const] : []),
    ...(node.spec.availability === 'active' ? [] : [{ kind: 'inactive', ...place } as const]),
  ];
}

/** Why each node is unavailable to the service, or fails its constraints. */
export function eligibilityFacts(
  { swarm, state, service }: ServiceScope,
  nodes = state.list('node'),
  { constraints } = service.spec.task.placement,
): readonly Fact[] {
  // A paused or drained node takes no new task, so the state of its machine is usually irrelevant. It does matter if
  // the node was drained after the machine failed, because the node then still has the service's lost task.
  const allowed = nodes.filter((node) => meetsConstraints(constraints, node));
  const dependsOnMachine = (node: Node): boolean =>
    node.spec.availability === 'active' ||
    hasSecondObstacle(swarm, node, allowed) ||
    (node.spec.availability === 'drain' &&
      state
        .tasksOfNode(node.id)
        .some(({ serviceId, status }) => serviceId === service.id && !isTerminal(status.state)));
  return [
    ...allowed.flatMap((node) =>
      nodeFacts(swarm, node).filter(({ kind }) => kind !== 'unavailable' || dependsOnMachine(node)),
    ),
    { kind: 'nodes excluded', constraints, among: nodes.map(({ id }) => id) },
    ...constraints
      .filter((each) => nodes.some((node) => !meetsConstraints([each], node)))
      .map((item) => ({ ...settingFact(service, 'deploy.placement.constraints'), item })),
  ];
}

/** The facts that make the scheduler's filters reject every node for a pending task. */
export function placementFacts(scope: ServiceScope, task: Task, isBesideOldTask: boolean): readonly Fact[] {
  const { state } = scope;
  const { reservations, placement } = task.spec;
  const service = { ...scope.service, spec: { ...scope.service.spec, task: task.spec } };
  const isLargeEnough = ({ description }: Node): boolean =>
    (description?.resources.memoryBytes ?? 0) >= reservations.memoryBytes &&
    (description?.resources.nanoCpus ?? 0) >= reservations.nanoCpus;
  const nodes = state
    .list('node')
    .filter((node) => [node.id, ''].includes(task.nodeId) && isLargeEnough(node));
  const neighbours = nodes
    .filter((node) => meetsConstraints(placement.constraints, node))
    .flatMap(({ id }) => state.tasksOfNode(id).filter(shouldRun))
    .flatMap(({ serviceId }) => state.get('service', serviceId) ?? []);
  const demands = contestedSettings(task).flatMap(([key, isHeldBy]): readonly Fact[] => [
    settingFact(service, key),
    ...[...new Set(neighbours)]
      .filter(isHeldBy)
      .flatMap((holder) => [
        settingFact(holder, key, holder.meta.createdAt > service.meta.createdAt),
        settingFact(holder, 'deploy.replicas'),
      ]),
  ]);
  return [
    ...(isBesideOldTask
      ? [
          settingFact(service, `deploy.${rolloutOf(service)}_config.order`),
          { kind: 'task spec', serviceId: service.id, spec: task.spec } as const,
        ]
      : []),
    ...demands,
    ...(nodes.length > 0 ? eligibilityFacts(scope, nodes, placement) : []),
  ];
}

/**
 * The settings for which the scheduler rejected nodes, each with a predicate for services that compete for the same
 * resource. They are parsed from the task's error, the only place where Swarm keeps the scheduler's reasons.
 */
function contestedSettings({
  status: { err },
  spec: { reservations },
  endpoint,
  serviceId,
}: Task): readonly (readonly [SettingKey, (service: Service) => boolean])[] {
  const contested: [SettingKey, (service: Service) => boolean][] = [];
  const filters = rejectionsIn(err).map(({ filter }) => filter);
  if (filters.includes('resources')) {
    if (reservations.memoryBytes > 0)
      contested.push([
        'deploy.resources.reservations.memory',
        ({ spec }) => spec.task.reservations.memoryBytes > 0,
      ]);
    if (reservations.nanoCpus > 0)
      contested.push([
        'deploy.resources.reservations.cpus',
        ({ spec }) => spec.task.reservations.nanoCpus > 0,
      ]);
    if (reservations.generic.length > 0)
      contested.push([
        'deploy.resources.reservations.generic_resources',
        ({ spec }) => spec.task.reservations.generic.length > 0,
      ]);
  }
  const ports = endpoint?.ports.map(({ publishedPort }) => publishedPort) ?? [];
  if (filters.includes('host ports'))
    contested.push([
      'ports',
      ({ spec }) => spec.endpoint?.ports.some(({ publishedPort }) => ports.includes(publishedPort)) === true,
    ]);
  if (filters.includes('max replicas'))
    contested.push(['deploy.placement.max_replicas_per_node', ({ id }) => id === serviceId]);
  if (filters.includes('platform')) contested.push(['image', () => false]);
  if (filters.includes('plugins') || filters.includes('volumes')) contested.push(['volumes', () => false]);
  return contested;
}
