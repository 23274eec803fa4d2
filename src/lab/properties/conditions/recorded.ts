// Probes (evaluators of conditions) that read the managers' store, which can lag behind what really runs.

import { digestOf } from '../../../simulation/agent/registry.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { tryParseImage } from '../../../simulation/model/images/image.ts';
import { behaviourOf, imageName, repositoryOf } from '../../../simulation/model/images/image-behaviour.ts';
import {
  cachedUntilChange,
  finishedUpdateBlocker,
  leaderBlocker,
  nodeBlocker,
  pausedUpdateBlocker,
} from '../../observe/blockers.ts';
import { ManagerChanges } from '../../observe/manager-changes.ts';
import { noteStaleRead } from '../../observe/stale-records.ts';
import { replacementLimit } from '../default-limits.ts';
import type { PropertyHost } from '../host.ts';
import { type Condition, type ConditionOf, conditionOf, nodeOf } from './condition.ts';
import { inputsOf, type Probe } from './probe.ts';

const noManager = 'no manager runs';

/**
 * Whether a property in force has this condition while the managers cannot update their records, because too
 * few of them run to elect a leader.
 */
function readsFrozenRecords(condition: Condition, { swarm, properties }: PropertyHost): boolean {
  if (leaderBlocker(swarm) === undefined) return false;
  return properties.inForce.some(({ property }) => conditionOf(property) === condition);
}

/** Whether the verdict of a property can depend on when the managers detect a loss, because its limit is short. */
function hasShortLimit(condition: Condition, { properties, swarm }: PropertyHost): boolean {
  return properties.inForce.some(
    ({ monitor: { result } }) =>
      result.condition === condition &&
      result.operator === 'always' &&
      result.within < replacementLimit(swarm.machines),
  );
}

/** Adds a caveat if the value of a condition now comes from records that are out of date. */
export function noteStaleRecords(condition: Condition, host: PropertyHost): void {
  const { inspector, swarm } = host;
  const state = swarm.state();
  if (state === undefined) return;
  if (condition.kind === 'node') {
    const nodes = inspector.nodes().filter(({ name }) => name === condition.node);
    // Warn only without a quorum. Otherwise the delay in detecting a lost node is what is being tested.
    noteStaleRead(host, { kind: 'nodes', nodes, allowsDelay: true });
  }
  if (condition.kind !== 'tasks' && condition.kind !== 'image' && condition.kind !== 'failed') return;
  if (state.findByName('service', condition.service) === undefined) return;
  const only = nodeOf(condition);
  const tasks = inspector.running(condition.service).filter(({ node }) => (only ?? node) === node);
  noteStaleRead(host, { kind: 'tasks', service: condition.service, tasks });
}

export function nodeProbe(condition: ConditionOf<'node'>, host: PropertyHost): Probe {
  const { node, state } = condition;
  const { inspector, swarm } = host;
  const status = cachedUntilChange(swarm, () => {
    if (readsFrozenRecords(condition, host)) noteStaleRecords(condition, host);
    return inspector.nodes().find(({ name }) => name === node)?.status;
  });
  return {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    unavailable: () => (swarm.state() === undefined ? noManager : undefined),
    holds: () => status() === state,
    found: () => `${node} is ${status() ?? 'not in the swarm'}`,
    stuck: () => nodeBlocker(swarm, node, state),
  };
}

export function tasksProbe(condition: ConditionOf<'tasks'>, host: PropertyHost): Probe {
  const { service, count, node } = condition;
  const { inspector, swarm } = host;
  const running = cachedUntilChange(swarm, () => {
    const tasks = inspector.running(service).filter((task) => node === undefined || task.node === node);
    if (readsFrozenRecords(condition, host) || hasShortLimit(condition, host))
      noteStaleRecords(condition, host);
    return tasks.length;
  });
  return serviceProbe(service, swarm, {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    holds: () => running() === count,
    found: () =>
      `the managers count ${running()} running ${running() === 1 ? 'task' : 'tasks'}${node === undefined ? '' : ` on ${node}`}`,
  });
}

export function updateProbe(
  { service, state }: ConditionOf<'update'>,
  { inspector, swarm }: PropertyHost,
): Probe {
  const current = () => inspector.updateStatus(service)?.state;
  const hasEnded = () => ![undefined, 'updating', 'rollback_started'].includes(current());
  return serviceProbe(service, swarm, {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    holds: state === 'ended' ? hasEnded : () => current() === state,
    found: () => (current() === undefined ? `${service} has no update` : `the update is ${current()}`),
    impossible: () => pausedUpdateBlocker(inspector.inspect(service), state),
    stuck: () => finishedUpdateBlocker(current(), state),
  });
}

export function failedProbe({ service }: ConditionOf<'failed'>, { inspector, swarm }: PropertyHost): Probe {
  const failed = cachedUntilChange(swarm, () =>
    inspector.tasks(service).find(({ state }) => state === 'failed' || state === 'rejected'),
  );
  return serviceProbe(service, swarm, {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    holds: () => failed() !== undefined,
    found: () => {
      const task = failed();
      return task === undefined ? 'no task has failed' : `${task.name}: ${task.error}`;
    },
  });
}

export function imageProbe(condition: ConditionOf<'image'>, host: PropertyHost): Probe {
  const { service, image } = condition;
  const { inspector, swarm } = host;
  const isWanted = (other: string): boolean => isImage(other, image) || isDigestOf(other, image, swarm);
  const images = cachedUntilChange(swarm, () => {
    if (readsFrozenRecords(condition, host)) noteStaleRecords(condition, host);
    return [...new Set(inspector.running(service).map((task) => task.image))];
  });
  return serviceProbe(service, swarm, {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    holds: () => images().length > 0 && images().every(isWanted),
    truePart: () => (images().some(isWanted) ? `some tasks of ${service} ran ${image}` : undefined),
    found: () => (images().length === 0 ? 'no task runs' : `the tasks run ${images().join(' and ')}`),
    stuck: () => {
      const { spec, updateStatus } = inspector.inspect(service);
      const update = updateStatus?.state;
      const desired = inspector
        .tasks(service)
        .filter((task) => task.desired === 'ready' || task.desired === 'running');
      // The tasks that an update created before it paused still start.
      if (desired.length > 0 && desired.every((task) => isWanted(task.image))) return undefined;
      const isInProgress = update === 'updating' || update === 'rollback_started';
      const specified = spec.task.container.image;
      if (!isWanted(specified) && !isInProgress) return `its spec has the image ${specified}`;
      return update === 'paused' || update === 'rollback_paused' ? `its update is ${update}` : undefined;
    },
  });
}

/** Compares image references. `nginx` matches `docker.io/library/nginx:latest` with any digest. */
function isImage(actual: string, wanted: string): boolean {
  const [one, other] = [tryParseImage(actual), tryParseImage(wanted)];
  if (one === undefined || other === undefined) return actual === wanted;
  return (
    imageName(actual) === imageName(wanted) && (other.digest ?? one.digest) === (one.digest ?? other.digest)
  );
}

/** Whether `actual` has no tag, and is the digest that the registry has for `wanted`. */
function isDigestOf(actual: string, wanted: string, { world }: Swarm): boolean {
  const image = tryParseImage(actual);
  if (image === undefined || image.tag !== undefined || tryParseImage(wanted) === undefined) return false;
  const registry = world.configOf(registryHost);
  if (registry.role !== 'registry' || repositoryOf(actual) !== repositoryOf(wanted)) return false;
  return (
    image.digest === digestOf(registry.state, wanted, behaviourOf(registry.images, registryHost, wanted))
  );
}

/**
 * Guards a probe that reads the record of a service: it needs a manager and the service, and is stuck without
 * a leader.
 */
export function serviceProbe(service: string, swarm: Swarm, probe: Probe): Probe {
  const unavailable = (): string | undefined => {
    const state = swarm.state();
    if (state === undefined) return noManager;
    return state.findByName('service', service) === undefined ? `there is no service ${service}` : undefined;
  };
  return {
    ...probe,
    unavailable,
    impossible: () => {
      if (swarm.state() === undefined) return undefined;
      return unavailable() === undefined ? probe.impossible?.() : `${service} was removed`;
    },
    stuck: () => leaderBlocker(swarm) ?? (unavailable() === undefined ? probe.stuck?.() : undefined),
  };
}
