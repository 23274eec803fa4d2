// Records the phase changes of standalone containers (`docker run`). Managers do not store these containers, so the
// committed changes do not show them.

import { type Container, isStandalone } from '../../../simulation/agent/container.ts';
import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';

/** A change of a container's phase. `lost`: its daemon or machine has gone down under it. */
export interface Transition {
  readonly event: SimEvent<SwarmTypes>;
  readonly phase: Container['phase'] | 'lost' | 'removed';
  readonly startError: string;
}

export interface StandaloneContainer {
  readonly host: string;
  /** The container as it was last seen. */
  container: Container;
  /** Oldest first. Empty for a container that has not changed since the record began. */
  readonly transitions: Transition[];
}

export class ContainerHistory {
  readonly #world: SwarmWorld;
  /** By ID, oldest first. */
  readonly #byId = new Map<string, StandaloneContainer>();
  /** The containers that have not been removed, by machine. */
  readonly #byHost = new Map<string, Set<StandaloneContainer>>();

  constructor(world: SwarmWorld) {
    this.#world = world;
    for (const host of world.hostNames()) this.#discover(host);
  }

  get all(): readonly StandaloneContainer[] {
    return [...this.#byId.values()];
  }

  get(id: string): StandaloneContainer | undefined {
    return this.#byId.get(id);
  }

  /** Records the transitions that an event has caused. Call it after every event. */
  update(event: SimEvent<SwarmTypes>): void {
    const { body } = event;
    const host = event.kind === 'fault' && 'host' in body ? body.host : event.to;
    if (body.kind === 'node.create-container' || body.kind === 'restart') this.#discover(host);
    const existing = this.#byHost.get(host);
    for (const each of existing ?? []) {
      const containers = this.#containersOn(host);
      const current = containers?.get(each.container.key);
      if (current !== undefined) each.container = current;
      const last = each.transitions.at(-1);
      const { phase: lastSeen, startError } = each.container;
      const wasUp = lastSeen === 'running' || lastSeen === 'starting';
      const phase = containers === undefined && wasUp ? 'lost' : lastSeen;
      // A restarted daemon marks a lost container as exited. That is not a new transition.
      const isKnown = last?.phase === phase || (last?.phase === 'lost' && phase === 'exited');
      if (!isKnown || last.startError !== startError) each.transitions.push({ event, phase, startError });
      if (containers === undefined || current !== undefined) continue;
      each.transitions.push({ event, phase: 'removed', startError: '' });
      existing?.delete(each);
    }
  }

  #containersOn(host: string): ReadonlyMap<string, Container> | undefined {
    const memory = this.#world.stateOf(host);
    return memory?.role === 'node' ? memory.daemon.containers : undefined;
  }

  #discover(host: string): void {
    for (const container of this.#containersOn(host)?.values() ?? []) {
      if (!isStandalone(container) || this.#byId.has(container.id)) continue;
      const found = { host, container, transitions: [] };
      this.#byId.set(container.id, found);
      this.#byHost.set(host, (this.#byHost.get(host) ?? new Set<StandaloneContainer>()).add(found));
    }
  }
}
