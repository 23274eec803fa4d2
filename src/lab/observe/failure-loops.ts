// Records how the tasks of a service keep ending, and what those failures depend on.

import { argvOf, type Container, isServing } from '../../simulation/agent/container.ts';
import { findImage } from '../../simulation/agent/local-images.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { behaviourOf, type ImageBehaviour } from '../../simulation/model/images/image-behaviour.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { lackOf } from './cause/lacks.ts';
import { containerOf, type ServiceScope } from './cause/slots.ts';
import { isNeverPushed } from './unpushed.ts';

/**
 * What could let a later task succeed: nothing, another `machine`, a change in other `containers`, or `chance`.
 */
type Hope = 'none' | 'machine' | 'containers' | 'chance';

/** The commands whose result depends on the time, on random numbers or on the identity of the task. */
const varyingCommand = /random|\b(?:date|hostname|ifconfig|ip|ping|sort)\b|\{\{/i;
const networkCommand = /\b(?:curl|nc|nslookup|wget)\b/;
/** The number of failures in one slot that counts as a loop. */
const minFailures = 3;

export class FailureLoop {
  readonly hopes = new Set<Hope>();
  /** The IDs of the nodes on which tasks have failed. */
  readonly nodes = new Set<string>();
  /** The longest time for which a task counted as running, in microseconds. Undefined if none can get that far. */
  longestRun: number | undefined;
  /** Whether a container may have answered requests before it ended. */
  hasServed = false;
  readonly #failuresBySlot = new Map<string, number>();

  get hasRepeated(): boolean {
    return [...this.#failuresBySlot.values()].some((failures) => failures >= minFailures);
  }

  get isHopeless(): boolean {
    return this.hopes.size === 1 && this.hopes.has('none');
  }

  /** @param before the record of the task before it ended */
  add(scope: ServiceScope, before: Task, task: Task): void {
    const slot = String(task.slot || task.nodeId);
    const earlier = this.#failuresBySlot.get(slot) ?? 0;
    this.#failuresBySlot.set(slot, earlier + 1);
    // The first container may have been created before the last change of its image.
    if (earlier === 0) return;
    const container = containerOf(scope, task);
    const hasStarted = container !== undefined && container.startedAt !== 0;
    const runTime = task.status.timestamp - before.status.timestamp;
    if (before.status.state === TaskState.Running) this.longestRun = Math.max(this.longestRun ?? 0, runTime);
    else if (hasStarted && container.healthCheck === undefined) this.longestRun ??= 0;
    this.hasServed ||= hasStarted && isServing(container);
    this.nodes.add(task.nodeId);
    this.hopes.add(container ? hopeAfterExit(scope, task, container) : hopeAfterRejection(scope, task));
  }
}

function hopeAfterExit(scope: ServiceScope, task: Task, container: Container): Hope {
  const { config, behaviour, healthCheck, files, image, refusal, lacks, startError } = container;
  const command = refusal ? [] : [...argvOf(container), ...(healthCheck?.test ?? [])];
  const text =
    command.length === 0 ? '' : JSON.stringify([command, task.spec.container.env, files, image.files]);
  const hasMounts = config.mounts.length > 0;
  // A command can leave files in a mount, as when it counts its attempts.
  const mayRemember = hasMounts && command.length > 0 && (behaviour.run ?? behaviour.health) === undefined;
  if (mayRemember || varyingCommand.test(text) || lackOf(scope, task)?.kind === 'memory') return 'chance';
  const needsOthers = lacks !== undefined || behaviour.proxy !== undefined || networkCommand.test(text);
  if (needsOthers || hasMounts || /port|address/.test(startError)) return 'containers';
  return config.image.includes('@') && commonScript(scope, task) ? 'none' : 'machine';
}

function hopeAfterRejection(scope: ServiceScope, task: Task): Hope {
  const { swarm } = scope;
  const { image } = task.spec.container;
  if (!task.status.err.startsWith('No such image')) return 'containers';
  const script = commonScript(scope, task);
  const pull = script?.pull?.kind ?? 'time';
  const isMissing = script && (!['time', 'private'].includes(pull) || isNeverPushed(swarm.world, image));
  const hasCopy = (host: string) => findImage(swarm.memoryOf(host)?.images ?? new Map(), image) !== undefined;
  return isMissing && !swarm.world.hostNames().some(hasCopy) ? 'none' : 'machine';
}

/** The script of the task's image. Undefined unless it is the same on every machine. */
function commonScript({ swarm: { world } }: ServiceScope, task: Task): ImageBehaviour | undefined {
  const [first, ...others] = world.hostNames().flatMap((host) => {
    const config = world.configOf(host);
    return config.role === 'node' ? behaviourOf(config.images, host, task.spec.container.image) : [];
  });
  return others.every((script) => equalData(script, first)) ? first : undefined;
}
