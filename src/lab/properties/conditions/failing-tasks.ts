// Detects tasks that keep failing because of their spec. They never reach their desired state, so the check whether a
// swarm has settled (unsettled.ts) skips them.

import { findImage } from '../../../simulation/agent/local-images.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { LedSwarm } from '../../../simulation/invariants/harness/convergence.ts';
import { slotKey } from '../../../simulation/invariants/orchestration/slots.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { mistakeIn } from '../../../simulation/model/health-test.ts';
import { behaviourOf, type ImageBehaviour } from '../../../simulation/model/images/image-behaviour.ts';
import { imageConfig } from '../../../simulation/model/images/image-config.ts';
import { refusalsOf, startSettings } from '../../../simulation/model/images/refusals.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { TaskSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { isNeverPushed } from '../../observe/unpushed.ts';

const failedStates: readonly TaskState[] = [TaskState.Complete, TaskState.Failed, TaskState.Rejected];

/**
 * Whether the spec can make tasks fail, and tasks with it have failed. One failure is enough if the image is known to
 * be broken. Otherwise two in one slot are needed, because a single task may have been killed.
 */
export function keepsFailing(led: LedSwarm, { serviceId, spec }: Pick<Task, 'serviceId' | 'spec'>): boolean {
  const { swarm, state } = led;
  const slots = state
    .tasksOfService(serviceId)
    .filter((task) => failedStates.includes(task.status.state) && equalData(task.spec, spec))
    .map((task) => slotKey(state, task));
  if (slots.length === 0) return false;
  if (!mayFail(led, spec)) return false;
  return new Set(slots).size < slots.length || behavioursOf(swarm, spec).some(isBroken);
}

/** Whether a task can end without a fault. A command or a health check counts, because its result is not known yet. */
export function mayFail({ swarm, state }: LedSwarm, spec: TaskSpec): boolean {
  const { container, networks, attachment } = spec;
  if (networks.some(({ target }) => state.get('network', target) === undefined)) return true;
  // A network attachment has no image.
  if (attachment !== undefined) return false;
  return (
    container.secrets.some(({ id }) => state.get('secret', id) === undefined) ||
    container.configs.some(({ id }) => state.get('config', id) === undefined) ||
    runsCommand(swarm, spec) ||
    refusalsOf(container.image, startSettings(container)).length > 0 ||
    isNeverPushed(swarm.world, container.image) ||
    // A container that becomes healthy only after a while may be killed before then.
    behavioursOf(swarm, spec).some(
      (it) => isBroken(it) || (it.health?.kind === 'passes' ? it.health.after : (it.serves?.after ?? 0)) > 0,
    )
  );
}

function runsCommand(swarm: Swarm, { container: { command, args, healthCheck, image } }: TaskSpec): boolean {
  const hasCheck = !['', 'true'].includes(healthCheck?.test.slice(1).join(' ') ?? '');
  if (command.length + args.length > 0 || hasCheck || mistakeIn(healthCheck?.test)) return true;
  return swarm.machines.some(({ name }) => {
    const images = swarm.memoryOf(name)?.images;
    const local = images?.get(findImage(images, image) ?? '');
    return local !== undefined && (local.built !== undefined || imageConfig(local).commandKnown);
  });
}

/** The image's behaviour on each node. */
function behavioursOf(swarm: Swarm, { container, attachment }: TaskSpec): readonly ImageBehaviour[] {
  return swarm.machines.flatMap(({ name }) => {
    const config = swarm.world.configOf(name);
    return config.role === 'node' && attachment === undefined
      ? behaviourOf(config.images, name, container.image)
      : [];
  });
}

function isBroken({ pull, start, run, health }: ImageBehaviour): boolean {
  return (
    (pull !== undefined && pull.kind !== 'time') ||
    start?.kind === 'error' ||
    (run !== undefined && run.kind !== 'forever') ||
    health?.kind === 'never' ||
    health?.until !== undefined
  );
}
