// Whether a task can run at all. A swarm converges even if some programs fail, but their tasks never do.

import { findImage } from '../../agent/local-images.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import { equalData } from '../../model/equal.ts';
import { behaviourOf, type ImageBehaviour } from '../../model/image-behaviour.ts';
import { imageConfig } from '../../model/image-config.ts';
import type { Task } from '../../model/objects.ts';
import type { TaskSpec } from '../../model/spec.ts';
import { TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';

/** Whether the image works on every machine, and all of the task's secrets, configs and networks exist. */
export function isRunnable(swarm: Swarm, state: Reader, spec: TaskSpec): boolean {
  const { container, networks, attachment } = spec;
  return (
    // A network attachment has no image.
    (attachment !== undefined || hasWorkingImage(swarm, state, spec)) &&
    container.secrets.every(({ id }) => state.get('secret', id) !== undefined) &&
    container.configs.every(({ id }) => state.get('config', id) !== undefined) &&
    networks.every(({ target }) => state.get('network', target) !== undefined)
  );
}

function hasWorkingImage(swarm: Swarm, state: Reader, spec: TaskSpec): boolean {
  return (
    !hasFailingCommand(swarm, state, spec) &&
    swarm.machines.every(({ name }) => {
      const config = swarm.world.configOf(name);
      return config.role !== 'node' || isWorking(behaviourOf(config.images, name, spec.container.image));
    })
  );
}

/**
 * Whether a command or health check decides how the spec's containers do, and one of them has ended or is not
 * healthy yet. What a command will do cannot be known beforehand.
 */
function hasFailingCommand(swarm: Swarm, state: Reader, spec: TaskSpec): boolean {
  const { command, args, healthCheck, image } = spec.container;
  const hasCheck = !['', 'true'].includes(healthCheck?.test.slice(1).join(' ') ?? '');
  const hasOwnCommand = (): boolean =>
    swarm.machines.some(({ name }) => {
      const node = swarm.world.stateOf(name);
      const local = node?.role === 'node' ? node.images.get(findImage(node.images, image) ?? '') : undefined;
      return local !== undefined && (local.built !== undefined || imageConfig(local).commandKnown);
    });
  if (command.length + args.length === 0 && !hasCheck && !hasOwnCommand()) return false;
  const unfinished: readonly TaskState[] = [TaskState.Starting, TaskState.Complete, TaskState.Failed];
  return [...state.list('task')].some(
    (task) => unfinished.includes(task.status.state) && equalData(task.spec, spec),
  );
}

function isWorking({ pull, start, run, health }: ImageBehaviour): boolean {
  return (
    (pull === undefined || pull.kind === 'time') &&
    start?.kind !== 'error' &&
    (run === undefined || run.kind === 'forever') &&
    // A container that becomes healthy only after a while may be killed before then.
    (health === undefined || (health.kind === 'passes' && health.after === 0 && health.until === undefined))
  );
}

/** Whether one of the task's networks ran out of addresses before its node got one. The task never starts. */
export function lacksAddress(state: Reader, { nodeId, networks }: Task): boolean {
  const node = state.get('node', nodeId);
  if (node === undefined) return false;
  const attached = new Set(node.attachments.map(({ networkId }) => networkId));
  return networks.some(({ networkId }) => !attached.has(networkId));
}

/**
 * Whether one of the task's volumes is not published on its node. SwarmKit's scheduler also assigns a volume
 * that is being deleted, or unpublished from that same node (`applySchedulingDecisions`). The task then waits
 * forever.
 */
export function lacksVolume(state: Reader, { nodeId, volumes = [] }: Task): boolean {
  return volumes.some(
    ({ volumeId }) => !state.get('volume', volumeId)?.publish.some((on) => on.nodeId === nodeId),
  );
}

/**
 * The scheduler may unpublish a cluster volume that a preassigned task needs, which then waits forever
 * (R-S44).
 */
export function mayLoseVolume({ container }: TaskSpec): boolean {
  return container.mounts.some(({ type }) => type === 'cluster');
}
