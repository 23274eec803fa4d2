// Read access to the machines of a world, and to the managers and state of its swarm under test
// (swarm-under-test.ts). It takes no virtual time and changes nothing.

import type { Leadership, ManagerState } from '../manager/state.ts';
import type { World } from '../sim/world.ts';
import type { Reader } from '../store/reader.ts';
import { reader } from '../store/store.ts';
import { isDeposed } from './deposed.ts';
import { ManagerHosts } from './manager-hosts.ts';
import { swarmIdOf } from './membership/identity.ts';
import type { MachineShape } from './shape.ts';
import { inSwarm, swarmOfMachine } from './swarm-under-test.ts';
import type { NodeMemory, SwarmTypes } from './types.ts';

/** The queries that need only the world, and not the definitions of its machines (`MachineShape`). */
export type SwarmState = Omit<SwarmView, 'machines'>;

export class SwarmView {
  readonly world: World<SwarmTypes>;
  protected readonly shapes: MachineShape[] = [];
  readonly #managerHosts: ManagerHosts;
  #hosts: readonly Pick<MachineShape, 'name'>[] = this.shapes;

  protected constructor(world: World<SwarmTypes>) {
    this.world = world;
    this.#managerHosts = new ManagerHosts(world);
  }

  /** Creates a view of a world that has no `Swarm` object, such as a replay. It covers the machines that exist now. */
  static of(world: World<SwarmTypes>): SwarmState {
    const view = new SwarmView(world);
    view.#hosts = world.hostNames().map((name) => ({ name }));
    return view;
  }

  get machines(): readonly MachineShape[] {
    return this.shapes;
  }

  /** A node's volatile state; undefined while its machine is down. */
  memoryOf(host: string): NodeMemory | undefined {
    const state = this.world.stateOf(host);
    return state?.role === 'node' ? state : undefined;
  }

  /** The manager of a host; undefined if none runs there. */
  managerOf(host: string): ManagerState | undefined {
    const manager = this.memoryOf(host)?.manager;
    return manager?.expelled ? undefined : manager;
  }

  /** As `managerOf`, but undefined for a manager of another swarm. */
  testedManagerOf(host: string): ManagerState | undefined {
    const memory = this.memoryOf(host);
    if (memory?.manager === undefined || memory.manager.expelled) return undefined;
    const { focus } = this.world;
    return focus === undefined || focus === swarmIdOf(memory) ? memory.manager : undefined;
  }

  /** The managers that run, by host, in the order in which their machines were added. */
  managers(): readonly (readonly [host: string, manager: ManagerState])[] {
    const found: [string, ManagerState][] = [];
    for (const name of this.#managerHosts.among(this.#hosts)) {
      const manager = this.testedManagerOf(name);
      if (manager !== undefined) found.push([name, manager]);
    }
    return found;
  }

  /** As `managers`, for all swarms of the world. */
  allManagers(): ReturnType<SwarmView['managers']> {
    return inSwarm(this.world, undefined, () => this.managers());
  }

  /**
   * The host of the leader that has started its components. If several managers believe that they lead, the one with
   * the highest term wins. A manager that a later leader has replaced does not count.
   */
  leader(): string | undefined {
    let leader: string | undefined;
    let highest = -1;
    for (const name of this.#managerHosts.among(this.#hosts)) {
      const manager = this.testedManagerOf(name);
      // Raft steps down at once, but the leadership ends only when the new term is on the disk.
      const term = manager?.raft.role === 'leader' ? manager.leadership?.term : undefined;
      if (manager === undefined || term === undefined || term <= highest || isDeposed(this, manager))
        continue;
      leader = name;
      highest = term;
    }
    return leader;
  }

  /** The state of that leader and its components; undefined while there is no leader. */
  leadership(): Leadership | undefined {
    const leader = this.leader();
    return leader === undefined ? undefined : this.managerOf(leader)?.leadership;
  }

  /** The most advanced committed state of all running managers; undefined if none runs. */
  state(): Reader | undefined {
    // Code that waits for a condition calls this after every event, so it must not create lists.
    let best: ManagerState | undefined;
    for (const name of this.#managerHosts.among(this.#hosts)) {
      const manager = this.testedManagerOf(name);
      if (manager !== undefined && (best === undefined || manager.store.version > best.store.version)) {
        best = manager;
      }
    }
    return best && reader(best.store);
  }

  /** As `state`, for the swarm of a machine. */
  stateAt(host: string): Reader | undefined {
    return inSwarm(this.world, swarmOfMachine(this.world, host), () => this.state());
  }
}
