// Notices when a run reaches a simplification that can turn a violation into a pass (docs/reference/caveats.md).
// If only a simulated program can detect the simplification, that program reports it with a note.

import { managerPortOf } from '../../../simulation/cluster/ports.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { maxReconnectDelay } from '../../../simulation/manager/connection.ts';
import { defaultMtu } from '../../../simulation/model/networking/traffic.ts';
import type { Simplification } from '../../../simulation/model/not-simulated.ts';
import type { Intervention, SimEvent } from '../../../simulation/sim/event.ts';
import type { Watcher } from '../../../simulation/sim/watcher.ts';
import { type Commit, watchCommits } from '../events/change-feed.ts';
import { networkChecks, type Site, startChecks } from './containers.ts';
import { ForeignAddresses } from './foreign-addresses.ts';
import { simplificationsOfChange } from './store.ts';

/** A link's MTU does not say whether ICMP tells senders to use smaller packets, so that is assumed (R-N18). */
const sparedByMtu: Simplification = {
  id: 'mtu-spares-connections',
  isIncidental: true,
  what: "a link's MTU drops only responses on overlay networks, but a real path that blocks ICMP also stalls joins, agents, Raft and other connections",
  remedy: 'test that with `lab cut`',
};

export class SimplificationWatcher implements Watcher<SwarmTypes> {
  readonly #swarm: Swarm;
  readonly #onFound: (found: Simplification) => void;
  readonly #addresses: ForeignAddresses;
  /** Since when a firewall keeps another manager from each manager. */
  readonly #filteredSince = new Map<string, number>();
  readonly handledKinds = ['agent.container'] as const;

  /** @param original the watcher of the world that `swarm` is a copy of */
  constructor(swarm: Swarm, onFound: (found: Simplification) => void, original?: SimplificationWatcher) {
    this.#swarm = swarm;
    this.#onFound = onFound;
    this.#addresses = new ForeignAddresses(swarm);
    watchCommits(swarm.world, (commit) => this.#onCommit(commit));
    if (original === undefined) return;
    for (const [host, since] of original.#filteredSince) this.#filteredSince.set(host, since);
  }

  handled(event: SimEvent<SwarmTypes>, state: SwarmTypes['state'] | undefined): void {
    if (event.kind === 'fault') this.#afterFault(event.body);
    else if (event.kind === 'command') this.#addresses.touch(event.to);
    else if (
      event.body.kind === 'agent.container' &&
      event.body.what === 'started' &&
      state?.role === 'node'
    ) {
      const container = state.daemon.containers.get(event.body.taskId);
      if (container?.phase === 'running')
        this.#afterStart({ swarm: this.#swarm, host: event.to, memory: state, container });
    }
  }

  #onCommit({ events }: Commit): void {
    for (const event of events) {
      const isJoin = event.kind === 'node' && event.action === 'create';
      const all = isJoin ? this.#addresses.atJoin() : simplificationsOfChange(this.#swarm, event);
      for (const found of all) this.#onFound(found);
    }
  }

  #report(found: Simplification | undefined): void {
    if (found !== undefined) this.#onFound(found);
  }

  #afterFault(fault: Intervention<SwarmTypes>): void {
    if ('host' in fault) this.#addresses.touch(fault.host);
    if (fault.kind === 'link' && (fault.settings.mtu ?? defaultMtu) < defaultMtu) this.#onFound(sparedByMtu);
    if (['cut', 'partition', 'close', 'open', 'firewall', 'heal', 'address'].includes(fault.kind)) {
      this.#report(this.#filteredManager());
      for (const { name: host } of this.#swarm.machines) {
        const memory = this.#swarm.memoryOf(host);
        if (memory === undefined) continue;
        for (const container of memory.daemon.containers.values()) {
          if (container.phase !== 'running') continue;
          for (const check of networkChecks)
            this.#report(check({ swarm: this.#swarm, host, memory, container }));
        }
      }
    }
  }

  #afterStart(site: Site): void {
    for (const check of startChecks) this.#report(check(site));
    for (const check of networkChecks) this.#report(check(site));
  }

  /** Up to `maxReconnectDelay`, TCP retransmits at the same times with and without ARP (R-R232). */
  #filteredManager(): Simplification | undefined {
    const { world } = this.#swarm;
    const managers = this.#swarm.managers().map(([host]) => host);
    let longest = 0;
    for (const host of managers) {
      const since = this.#filteredSince.get(host) ?? world.now;
      if (
        managers.some(
          (other) => other !== host && world.isClosed(host, managerPortOf(world.stateOf(host)), other),
        )
      ) {
        this.#filteredSince.set(host, since);
      } else {
        this.#filteredSince.delete(host);
        longest = Math.max(longest, world.now - since);
      }
    }
    return longest > maxReconnectDelay
      ? {
          id: 'slow-reconnect',
          isIncidental: true,
          what: 'managers reconnect within 53 s after a firewall has kept them apart, but real ones can need 120 s',
        }
      : undefined;
  }
}
