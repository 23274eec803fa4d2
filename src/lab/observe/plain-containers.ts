// Containers that belong to no service, such as those of `docker run`. The managers know nothing about them.

import { type Container, isStandalone } from '../../simulation/agent/container.ts';
import type { SwarmTypes, SwarmWorld } from '../../simulation/cluster/types.ts';
import { shortImage } from '../../simulation/docker/output/tasks.ts';
import type { SimEvent } from '../../simulation/sim/event.ts';
import type { ContainerViewModel } from './view-model/view-model.ts';

type HostState = SwarmTypes['state'] | undefined;

function plainContainersOf(state: HostState): readonly Container[] {
  return state?.role === 'node' ? [...state.daemon.containers.values()].filter(isStandalone) : [];
}

/** Empty while the machine's daemon does not run. */
export function plainContainersOn(world: SwarmWorld, host: string): readonly Container[] {
  return plainContainersOf(world.stateOf(host));
}

export function containerView(container: Container): ContainerViewModel {
  const { id, config, phase, paused, health, exitCode } = container;
  const known = { id, name: config.name, image: shortImage(config.image) };
  if (phase === 'exited') return { ...known, state: 'exited', exitCode };
  if (phase !== 'running') return { ...known, state: 'created' };
  if (paused !== undefined) return { ...known, state: 'paused' };
  return { ...known, state: health.status === 'unhealthy' ? 'unhealthy' : 'running' };
}

export type ContainerChange = { readonly machine: string; readonly container: string } & (
  | { readonly change: 'started'; readonly image: string }
  | { readonly change: 'exited'; readonly exitCode: number }
  | { readonly change: 'removed' }
);

interface SeenContainer {
  readonly container: Container;
  /** Its last start and exit that were reported. */
  readonly startedAt: number;
  readonly finishedAt: number;
}

const noChanges: readonly ContainerChange[] = [];

/** Finds the starts, exits and removals of plain containers. It looks only at machines that have had one. */
export class PlainContainerChanges {
  /** By machine, then by container ID. */
  readonly #seen = new Map<string, Map<string, SeenContainer>>();

  /** Takes note of the containers that exist already, without reporting them. */
  resume(world: SwarmWorld): void {
    for (const host of world.hostNames()) {
      const containers = plainContainersOn(world, host);
      if (containers.length > 0) this.#seen.set(host, snapshot(containers));
    }
  }

  /** Call it after every event. @param state of the host that has handled the event */
  after({ to: machine, body }: SimEvent<SwarmTypes>, state: HostState): readonly ContainerChange[] {
    if (body.kind === 'node.create-container' && !this.#seen.has(machine)) this.#seen.set(machine, new Map());
    const seen = this.#seen.size === 0 ? undefined : this.#seen.get(machine);
    if (seen === undefined || state === undefined) return noChanges;
    const present = state.role === 'node' ? state.daemon.containers : undefined;
    const changes: ContainerChange[] = [];
    const report = (container: Container, known: SeenContainer | undefined): void => {
      const { id, config, phase, startedAt, finishedAt, exitCode } = container;
      const subject = { machine, container: config.name };
      if (startedAt !== (known?.startedAt ?? 0))
        changes.push({ ...subject, change: 'started', image: shortImage(config.image) });
      if (phase === 'exited' && finishedAt !== (known?.finishedAt ?? 0))
        changes.push({ ...subject, change: 'exited', exitCode });
      if (present?.has(id)) seen.set(id, { container, startedAt, finishedAt });
      else if (seen.delete(id)) changes.push({ ...subject, change: 'removed' });
    };
    // This runs after every event, so it allocates nothing for a container that has not changed.
    for (const known of seen.values()) {
      const now = present?.get(known.container.id);
      if (now !== known.container || now.startedAt !== known.startedAt || now.finishedAt !== known.finishedAt)
        report(now ?? known.container, known);
    }
    if (present?.size === seen.size) return changes;
    for (const container of plainContainersOf(state))
      if (!seen.has(container.id)) report(container, undefined);
    return changes;
  }
}

function snapshot(containers: readonly Container[]): Map<string, SeenContainer> {
  return new Map(
    containers.map((container) => {
      const { id, startedAt, finishedAt } = container;
      return [id, { container, startedAt, finishedAt }];
    }),
  );
}
