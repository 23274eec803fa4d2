// The `Swarm` facade over a world, for callers outside it: machines, faults, images and saving. It inherits its
// queries from `SwarmView`, and commands and time from `NodeCommands`. Every change enters the world as an input
// and is recorded in its journal.

import type { RegistryState } from '../agent/registry.ts';
import {
  copyBehaviours,
  createBehaviours,
  type ImageBehaviour,
  type ImageBehaviours,
  setBehaviour,
} from '../model/images/image-behaviour.ts';
import type { ServiceProgram } from '../model/images/service-program.ts';
import type { RaceName } from '../model/races.ts';
import { assert } from '../sim/assert.ts';
import type { DiskContent } from '../sim/disk.ts';
import type { Intervention } from '../sim/event.ts';
import type { Fault } from '../sim/fault.ts';
import type { RaceMode } from '../sim/races.ts';
import { isLegacySeed } from '../sim/seed.ts';
import { type SavedWorld, type Watcher, World } from '../sim/world.ts';
import { daemonJsonFiles } from './daemon/daemon-json.ts';
import { memoryForm } from './memory-form.ts';
import { NodeCommands } from './node-commands.ts';
import { swarmProgram } from './program.ts';
import {
  addressOf,
  type ClusterShape,
  describeMachine,
  type MachineShape,
  outsideAddressOf,
  registryHost,
} from './shape.ts';
import { succeedSwarm } from './swarm-under-test.ts';
import type { LoadBalancerConfig } from './traffic/load-balancer.ts';
import type { NodeConfig, SwarmTypes } from './types.ts';

/** A saved world with the few facts that a `Swarm` adds to it. */
export interface SavedSwarm {
  /** The schema hash of the programs' volatile state. */
  readonly memoryForm: string;
  readonly world: SavedWorld<SwarmTypes>;
  readonly shape: readonly MachineShape[];
  readonly preVote: boolean;
  readonly lastCommand: number;
}

/** Maps a `memoryForm` hash to the earlier schemas whose saved state still loads, as it is or after its migration. */
const extendedForms: ReadonlyMap<string, readonly string[]> = new Map([
  [
    '732a16666aca',
    [
      '0bd446601808',
      '4b8e9c15499c',
      'dd2d660571e1',
      'f12845167cca',
      '0166602ee49d',
      'cea8493628ee',
      'cf634b8a8e37',
      '806a8a8fa3d0',
      '27e2dd675eed',
      '8faf625f7c73',
      '5bd0142dff5c',
      'f528fb4a73eb',
      'c048328e18e1',
      'b26fc5761ab8',
      '632c38917566',
      '67a46f9fc08b',
      '9cb966f3ac4c',
      'a25367e2f170',
      '87938e5fe1ab',
      '61870b95281b',
      '7fbf41d3b0a9',
      '554048ac4531',
      'e7105f83e4d7',
      'ff20ea14f567',
      'e55c1ceced49',
      'df6380f5149c',
      '61ca5899aa84',
      'd99ce638ab94',
      'b2e9124df065',
      '2ed7bf6dd747',
      '2ca8a17debf1',
      '48be664af89e',
      '5ffb87a854e1',
      'c36358e7903c',
      '14e5069054ff',
      'f53b12a60d53',
      '3b53f4cdf0e5',
      '835c540bf7e8',
    ],
  ],
]);

/** Whether a note reports a state change, as opposed to traffic, log lines or the reply to a call. */
function isChange(note: SwarmTypes['note']): boolean {
  switch (note.kind) {
    case 'lines':
    case 'request.sent':
    case 'request.path':
    case 'request.hop':
    case 'request.ended':
    case 'container.connection':
    case 'container.files':
    case 'container.refused':
    case 'raft.refused':
    case 'raft.discarded':
      return false;
    case 'answer':
      return 'joined' in note || 'done' in note;
    default:
      return true;
  }
}

export class Swarm extends NodeCommands {
  /** Whether Raft's pre-vote is on. It applies to every machine that is added. */
  readonly #preVote: boolean;
  /** Set once a property is about the swarm under test. */
  hasProperties = false;
  #changes = 0;
  /** The latest time of any journal entry, and how many entries have been scanned for it. */
  #lastInputAt = 0;
  #journalCursor = 0;

  private constructor(world: World<SwarmTypes>, preVote: boolean) {
    super(world);
    this.#preVote = preVote;
    world.watch({
      note: (host, note) => {
        if (isChange(note)) this.#changes += 1;
        if (note.kind === 'answer' && 'joined' in note) succeedSwarm(world, host, this.hasProperties);
      },
    });
  }

  /**
   * Creates machines that are in no swarm yet, and a registry. Watchers passed here see the world from its
   * first event on.
   */
  static create(seed: string, shape: ClusterShape, watchers: readonly Watcher<SwarmTypes>[] = []): Swarm {
    const swarm = new Swarm(new World(swarmProgram, seed), shape.preVote ?? false);
    for (const watcher of watchers) swarm.watch(watcher);
    const state: RegistryState = { down: false, missing: new Map() };
    swarm.#intervene({
      kind: 'add',
      host: registryHost,
      config: { role: 'registry', state, images: createBehaviours() },
    });
    for (const machine of shape.machines) swarm.addMachine(machine);
    return swarm;
  }

  /**
   * Loads a saved swarm. If the schema of the volatile state has changed, the programs restart and their
   * containers keep running.
   */
  static load(saved: SavedSwarm): Swarm {
    const fits = saved.memoryForm === memoryForm || extendedForms.get(memoryForm)?.includes(saved.memoryForm);
    const world = World.load(swarmProgram, saved.world, !fits);
    const swarm = new Swarm(world, saved.preVote);
    swarm.shapes.push(...saved.shape);
    swarm.lastCommand = saved.lastCommand;
    return swarm;
  }

  save(): SavedSwarm {
    return {
      memoryForm,
      world: this.world.save(),
      shape: this.shapes,
      preVote: this.#preVote,
      lastCommand: this.lastCommand,
    };
  }

  /**
   * A new swarm at the start of this run, or at the point where it was loaded. `World.catchUp` replays the run
   * in it.
   */
  rewound(): Swarm {
    const { origin, seed } = this.world;
    const swarm = this.at(origin ? World.load(swarmProgram, origin) : new World(swarmProgram, seed));
    swarm.watch({
      handled: ({ body }) => {
        if (body.kind !== 'add') return;
        swarm.shapes.push(...this.shapes.filter(({ name }) => name === body.host));
      },
    });
    return swarm;
  }

  /** A read-only view of this swarm at another point of its run. */
  at(world: World<SwarmTypes>): Swarm {
    const swarm = new Swarm(world, this.#preVote);
    const hosts = new Set(world.hostNames());
    swarm.shapes.push(...this.shapes.filter(({ name }) => hosts.has(name)));
    swarm.lastCommand = this.lastCommand;
    return swarm;
  }

  watch(watcher: Watcher<SwarmTypes>): void {
    this.world.watch(watcher);
  }

  /**
   * A counter that increases whenever an engine's view of the swarm may have changed. Callers can skip a poll
   * while it is unchanged.
   */
  get changes(): number {
    return this.#changes + this.world.struck;
  }

  /** Makes another swarm the one under test. */
  focusOn(swarmId: string | undefined): void {
    this.world.focus = swarmId;
    this.#changes += 1;
  }

  #intervene(fault: Intervention<SwarmTypes>): void {
    this.world.inject({ kind: 'fault', fault });
  }

  /** Intervenes, and handles everything that is due now. */
  #apply(fault: Intervention<SwarmTypes>): void {
    this.#intervene(fault);
    this.advance(0);
  }

  fault(fault: Fault): void {
    this.#apply(fault);
  }

  /** Schedules a fault `delay` microseconds from now. */
  faultLater(fault: Fault, delay: number): void {
    const at = this.world.now + delay;
    this.world.schedule([{ at, input: { kind: 'fault', fault } }]);
  }

  /** Whether an input is scheduled for the future, or a machine or its daemon is about to restart. */
  get hasScheduledInputs(): boolean {
    const { journal, now } = this.world;
    for (; this.#journalCursor < journal.length; this.#journalCursor++) {
      this.#lastInputAt = Math.max(this.#lastInputAt, journal[this.#journalCursor]?.at ?? 0);
    }
    const willRestart = ({ name }: MachineShape): boolean =>
      this.world.willRestart(name) || this.memoryOf(name)?.shutdown?.restart === true;
    return this.#lastInputAt > now || this.shapes.some(willRestart);
  }

  /** Adds a machine, running and in no swarm. */
  addMachine(machine: MachineShape): void {
    // The first machines are added together with the registry, before any image has a script.
    const isFirst = this.world.hostCount === 0;
    const config: NodeConfig = {
      role: 'node',
      addr: this.#freeAddress(),
      description: describeMachine(machine),
      raft: { preVote: this.#preVote, ...(machine.ticks && { ticks: machine.ticks }) },
      images: isFirst ? createBehaviours() : copyBehaviours(this.#registry.images),
      registry: registryHost,
      ...(machine.bootTime !== undefined && { bootTime: machine.bootTime }),
    };
    // The watchers of events that are due now must not see a machine that has no host yet.
    if (!isFirst) this.advance(0);
    this.shapes.push(machine);
    this.#apply({ kind: 'add', host: machine.name, config });
  }

  /** Registers the machines of a replayed run. The inputs that add them are in its journal. */
  registerMachines(machines: readonly MachineShape[]): void {
    for (const machine of machines.slice(this.shapes.length)) this.shapes.push(machine);
  }

  /** A machine outside the swarm that sends requests. */
  addClient(name: string): void {
    this.#apply({ kind: 'add', host: name, config: { role: 'client', addr: this.#outsideAddress(1) } });
  }

  /** A load balancer that already has this name restarts with the new config, and keeps its address. */
  addLoadBalancer(name: string, config: Omit<LoadBalancerConfig, 'role' | 'addr'>): void {
    const old = this.world.hasHost(name) ? this.world.configOf(name) : undefined;
    // The first address is left for the client, which a watcher may add earlier than the workload would.
    const addr = old?.role === 'load-balancer' ? old.addr : this.#outsideAddress(2);
    const fullConfig = { role: 'load-balancer', addr, ...config } as const;
    const amended = this.amendBalancer?.(fullConfig) ?? fullConfig;
    if (old === undefined) this.#apply({ kind: 'add', host: name, config: amended });
    else {
      this.#apply({ kind: 'crash', host: name });
      this.#apply({ kind: 'configure', host: name, config: amended });
      this.#apply({ kind: 'restart', host: name });
    }
  }

  /** The next address for a machine. It skips addresses that another machine has changed to. */
  #freeAddress(): string {
    let number = this.shapes.length;
    while (this.world.addresses.isKnown(addressOf(number))) number += 1;
    return addressOf(number);
  }

  /** The first free address outside the swarm, from this number on. */
  #outsideAddress(first: number): string {
    let number = first;
    while (this.world.addresses.isKnown(outsideAddressOf(number))) number += 1;
    return outsideAddressOf(number);
  }

  /** Replaces files on the disk of a machine whose engine is stopped. */
  writeFiles(host: string, files: DiskContent<SwarmTypes['record']>): void {
    assert(!this.world.isUp(host), `${host} must be down before its files are replaced`);
    this.#apply({ kind: 'write-files', host, files });
    succeedSwarm(this.world, host, this.hasProperties);
  }

  /** Replaces the daemon.json that the engine of a machine reads at its next start. Undefined removes the file. */
  writeDaemonJson(host: string, text: string | undefined): void {
    this.#apply({ kind: 'write-files', host, files: daemonJsonFiles(text) });
  }

  /** Chooses the side that the run takes in a race from now on. */
  setRace(name: RaceName, mode: RaceMode): void {
    this.#intervene({ kind: 'race', name, mode });
  }

  /** Gives the periodic timers random phases (phases.ts), unless the seed keeps them in step. */
  drawPhases(): void {
    if (!isLegacySeed(this.world.seed)) this.#apply({ kind: 'rephase' });
  }

  /** Sets the script of an image on all machines and in the registry, or only on one machine. */
  scriptImage(image: string, behaviour: ImageBehaviour, host?: string): void {
    this.#changeImages((old) => {
      const images = copyBehaviours(old);
      setBehaviour(images, image, behaviour, host);
      return images;
    });
  }

  /** Sets the program of a service, which need not exist yet, for the containers that are created from now on. */
  setProgram(service: string, program: ServiceProgram): void {
    const programs = new Map(this.#registry.images.programs).set(service, program);
    this.#changeImages((images) => ({ ...images, programs }));
  }

  #changeImages(change: (images: ImageBehaviours) => ImageBehaviours): void {
    for (const name of this.world.hostNames()) {
      const config = this.world.configOf(name);
      if (config.role !== 'node' && config.role !== 'registry') continue;
      this.#intervene({
        kind: 'configure',
        host: name,
        config: { ...config, images: change(config.images) },
      });
    }
    this.world.runUntil(this.world.now);
  }

  get #registry(): Extract<SwarmTypes['config'], { readonly role: 'registry' }> {
    const config = this.world.configOf(registryHost);
    assert(config.role === 'registry', 'the registry host is the registry');
    return config;
  }

  /** While the registry is down, it refuses all requests. */
  get isRegistryDown(): boolean {
    return this.#registry.state.down;
  }

  setRegistryDown(down: boolean): void {
    this.changeRegistry((state) => ({ ...state, down }));
  }

  /** Replaces the state of the registry. `change` must not modify its argument. */
  changeRegistry(change: (state: RegistryState) => RegistryState): void {
    const config = this.#registry;
    this.#apply({
      kind: 'configure',
      host: registryHost,
      config: { ...config, state: change(config.state) },
    });
  }
}
