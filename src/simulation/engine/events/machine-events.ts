// Local events of one machine: the lifecycle of its containers, images, volumes and networks. Objects that
// already exist when the engine starts produce no events.

import type { AgentState } from '../../agent/agent.ts';
import { probeArgv } from '../../agent/commands/start.ts';
import type { Container } from '../../agent/container.ts';
import { killedExitCode } from '../../agent/container.ts';
import type { ProbeResult } from '../../agent/health.ts';
import { swarmNetworksOnNode } from '../../agent/network/network.ts';
import type { ImageNote, PruneNote } from '../../cluster/daemon/images.ts';
import type { NodeMemory } from '../../cluster/types.ts';
import { hexOf } from '../../model/encoding/hex.ts';
import { mistakeIn } from '../../model/health-test.ts';
import { lookupLabel } from '../../model/labels.ts';
import { driverOf } from '../../model/networking/network.ts';
import { predefinedLabel } from '../../model/validate.ts';
import { labelsOf } from '../containers/local-containers.ts';
import { findLocalNetwork } from '../networks/local-networks.ts';
import { type Attributes, emitEvent, type RecordingEngine } from './emit-event.ts';

/** A network as events describe it. */
interface SeenNetwork {
  readonly id: string;
  readonly name: string;
  readonly driver: string;
}

/** The state of a container as of the last poll. */
interface SeenContainer {
  readonly container: Container;
  attributes: Attributes;
  /** The config that `attributes` was derived from. */
  config: Container['config'];
  /** The networks reported as connected. `connections` is the container's own list, from which they were derived. */
  networks: readonly SeenNetwork[];
  connections: Container['networks'] | undefined;
  /** How many times the container has been started. */
  starts: number;
  finishedAt: number;
  paused: boolean;
  /** `docker restart` is in progress. */
  restarting: boolean;
  phase: Container['phase'];
  health: string;
  /** The number of health probes reported as started, and whether the last one's end is still unreported. */
  probes: number;
  probing: boolean;
  /** The number of signals reported. */
  signals: number;
  /** When the current run started, in microseconds of virtual time; undefined before the container runs. */
  startedAt: number | undefined;
}

export class LocalEventWatcher {
  readonly #engine: RecordingEngine;
  #memory: NodeMemory | undefined;
  #agent: AgentState | undefined;
  readonly #containers = new Map<string, SeenContainer>();
  /** Named volumes with their drivers. */
  #volumes: ReadonlyMap<string, string> = new Map();
  /** Local networks, by name. */
  #networks: ReadonlyMap<string, SeenNetwork> = new Map();
  /** Swarm networks present on this node, by ID. */
  #overlays: ReadonlyMap<string, SeenNetwork> = new Map();

  constructor(engine: RecordingEngine) {
    this.#engine = engine;
  }

  /** Takes the machine's current objects as known, without emitting events. Called after it starts or goes down. */
  reset(memory: NodeMemory | undefined): void {
    this.#memory = memory;
    this.#volumes = volumesOf(memory);
    this.#networks = this.#networksOf(memory);
    this.#resetAgent(memory);
  }

  /**
   * Adopts what the watcher of a replay knows about the past of each container, such as when it started.
   * Call it after `reset`.
   */
  takeOver(replayed: LocalEventWatcher): void {
    for (const [key, seen] of replayed.#containers) {
      const container = this.#containers.get(key)?.container;
      if (container === undefined) continue;
      const connections = seen.connections === seen.container.networks ? container.networks : undefined;
      this.#containers.set(key, { ...seen, container, config: container.config, connections });
    }
  }

  /** Takes a new agent's existing containers and networks as known, without emitting events. */
  #resetAgent(memory: NodeMemory | undefined): void {
    this.#agent = memory?.agent;
    this.#overlays = overlaysOf(this.#agent);
    this.#containers.clear();
    for (const container of memory?.daemon.containers.values() ?? []) this.#track(container);
  }

  /** @param only the key of the only container that may have changed; a node may have thousands */
  poll(only?: string): void {
    const memory = this.#memory;
    if (memory === undefined) return;
    const overlays = this.#overlays;
    if (memory.agent === this.#agent) this.#overlays = overlaysOf(memory.agent);
    // A task's networks are created before anything else and destroyed last.
    for (const [id, network] of this.#overlays) if (!overlays.has(id)) this.#emitNetwork('create', network);
    if (memory.volumeInfo.size !== this.#volumes.size) this.#pollVolumes(memory);
    if (memory.localNetworks.size !== this.#networks.size) this.#pollNetworks(memory);
    if (memory.agent !== this.#agent) this.#resetAgent(memory);
    else if (only === undefined) this.#pollContainers(memory.daemon);
    else this.#pollContainer(only, memory.daemon.containers.get(only));
    for (const [id, network] of overlays) if (!this.#overlays.has(id)) this.#emitNetwork('destroy', network);
  }

  /** Emits the event for an image or prune note from the node. */
  onNote(note: ImageNote | PruneNote): void {
    if (note.kind === 'image') this.#emit('image', note.action, note.id, [['name', note.name]]);
    else this.#emit(note.what, 'prune', '', [['reclaimed', '0']]);
  }

  #pollVolumes(memory: NodeMemory): void {
    const now = volumesOf(memory);
    for (const [name, driver] of this.#volumes) {
      if (!now.has(name)) this.#emit('volume', 'destroy', name, [['driver', driver]]);
    }
    for (const [name, driver] of now) {
      if (!this.#volumes.has(name)) this.#emit('volume', 'create', name, [['driver', driver]]);
    }
    this.#volumes = now;
  }

  #pollNetworks(memory: NodeMemory): void {
    const now = this.#networksOf(memory);
    for (const [name, network] of this.#networks) if (!now.has(name)) this.#emitNetwork('destroy', network);
    for (const [name, network] of now) if (!this.#networks.has(name)) this.#emitNetwork('create', network);
    this.#networks = now;
  }

  #pollContainers({ containers }: AgentState): void {
    for (const [key, container] of containers) this.#pollContainer(key, container);
    if (this.#containers.size === containers.size) return;
    for (const key of this.#containers.keys()) if (!containers.has(key)) this.#pollContainer(key, undefined);
  }

  /** @param container undefined if there is none with this key */
  #pollContainer(key: string, container: Container | undefined): void {
    const seen = this.#containers.get(key);
    if (seen !== undefined && seen.container === container) {
      this.#emitChanges(seen);
      return;
    }
    if (container === undefined) this.#containers.delete(key);
    if (seen !== undefined) this.#emitDestroy(seen);
    if (container === undefined) return;
    const added = this.#track(container, 'created');
    this.#emit('container', 'create', container.id, added.attributes);
    this.#emitChanges(added);
  }

  #attributesOf(container: Container): Attributes {
    const { taskId, config } = container;
    const task = this.#agent?.tasks.get(taskId)?.task;
    return [['image', config.image], ['name', config.name], ...Object.entries(labelsOf({ task, container }))];
  }

  #track(container: Container, phase = container.phase): SeenContainer {
    const { key, config, health, probes, signals } = container;
    const added: SeenContainer = {
      container,
      config,
      attributes: this.#attributesOf(container),
      networks: phase === 'running' ? this.#networksOfContainer(container) : [],
      connections: undefined,
      starts: container.starts,
      finishedAt: phase === 'created' ? 0 : container.finishedAt,
      paused: container.paused !== undefined,
      restarting: false,
      phase,
      health: probes.isInterrupted ? 'unhealthy' : health.status,
      probes: probes.count,
      probing: probes.begunAt !== undefined,
      signals: phase === 'created' ? 0 : signals.length,
      startedAt: phase === 'running' ? this.#engine.swarm.world.now : undefined,
    };
    this.#containers.set(key, added);
    return added;
  }

  /** Emits the events for a container's changes since the last poll. */
  #emitChanges(seen: SeenContainer): void {
    if (seen.config !== seen.container.config) {
      seen.config = seen.container.config;
      seen.attributes = this.#attributesOf(seen.container);
    }
    const { container, attributes } = seen;
    const { phase, health } = container;
    if (seen.starts !== container.starts) this.#beginRun(seen);
    seen.restarting ||= container.restartRequested;
    const before = seen.phase;
    seen.phase = phase;
    if (before !== phase && phase === 'running') this.#emitStart(seen);
    else if (phase === 'running') this.#emitConnections(seen);
    this.#emitProbes(seen);
    if (container.probes.isInterrupted) seen.health = 'unhealthy';
    else if (seen.health !== health.status) {
      seen.health = health.status;
      this.#emit('container', `health_status: ${health.status}`, container.id, attributes);
    }
    for (const signal of container.signals.slice(seen.signals)) {
      this.#emit('container', 'kill', container.id, [...attributes, ['signal', String(signal)]]);
    }
    seen.signals = container.signals.length;
    if (seen.paused !== (container.paused !== undefined)) {
      seen.paused = !seen.paused;
      this.#emit('container', seen.paused ? 'pause' : 'unpause', container.id, attributes);
    }
    // A start that the daemon refuses leaves an exited container as it was.
    if (before !== phase && phase === 'exited' && container.finishedAt !== seen.finishedAt) {
      seen.finishedAt = container.finishedAt;
      // A container's exit kills its running probe.
      if (seen.probing) this.#emitProbeEnd(seen, killedExitCode);
      this.#emitExit(seen);
    }
  }

  /** Resets the tracked health, probes, signals and start time, because a container resets them at each start. */
  #beginRun(seen: SeenContainer): void {
    const { starts, health, probes, signals } = seen.container;
    seen.starts = starts;
    seen.health = health.status;
    seen.probes = probes.count;
    seen.probing = false;
    seen.signals = signals.length;
    seen.startedAt = undefined;
  }

  /** Emits the changes in the networks of a running container. */
  #emitConnections(seen: SeenContainer): void {
    const { container, networks: before } = seen;
    if (seen.connections === container.networks) return;
    seen.connections = container.networks;
    seen.networks = this.#networksOfContainer(container);
    const without = (all: readonly SeenNetwork[], others: readonly SeenNetwork[]) =>
      all.filter(({ id }) => !others.some((other) => other.id === id));
    for (const network of without(before, seen.networks)) this.#emitNetwork('disconnect', network, container);
    for (const network of without(seen.networks, before)) this.#emitNetwork('connect', network, container);
  }

  /** A health probe is reported as an exec in the container. */
  #emitProbes(seen: SeenContainer): void {
    const { count, begunAt, log } = seen.container.probes;
    if (seen.probing && (begunAt === undefined || count > seen.probes)) {
      this.#emitProbeEnd(seen, exitCodeOf(log.at(-1)));
    }
    if (count === seen.probes || mistakeIn(seen.container.healthCheck?.test) === 'no command') return;
    seen.probes = count;
    seen.probing = true;
    const [program, ...args] = probeArgv(seen.container);
    for (const action of ['exec_create', 'exec_start']) {
      const attributes = [...seen.attributes, ['execID', execId(seen)] as const];
      this.#emit('container', `${action}: ${program} ${args.join(' ')}`, seen.container.id, attributes);
    }
    if (begunAt === undefined) this.#emitProbeEnd(seen, exitCodeOf(log.at(-1)));
  }

  #emitProbeEnd(seen: SeenContainer, exitCode: number): void {
    seen.probing = false;
    this.#emit('container', 'exec_die', seen.container.id, [
      ...seen.attributes,
      ['execID', execId(seen)],
      ['exitCode', String(exitCode)],
    ]);
  }

  /** Volumes are mounted, then networks are connected, then the container starts. */
  #emitStart(seen: SeenContainer): void {
    const { container, attributes } = seen;
    seen.startedAt = this.#engine.swarm.world.now;
    for (const { source, target, readOnly } of volumeMounts(container)) {
      this.#emit('volume', 'mount', source, [
        ['container', container.id],
        ['destination', target],
        ['driver', this.#driverOf(source)],
        // Only bind mounts have a propagation mode.
        ['propagation', ''],
        ['read/write', String(!readOnly)],
      ]);
    }
    this.#emitConnections(seen);
    this.#emit('container', 'start', container.id, attributes);
    if (seen.restarting) this.#emit('container', 'restart', container.id, attributes);
    seen.restarting = false;
  }

  /** Docker reports `die` after it has disconnected the networks and unmounted the volumes. */
  #emitExit(seen: SeenContainer): void {
    const { container, attributes, networks, startedAt } = seen;
    seen.networks = [];
    seen.connections = undefined;
    const exitCode = ['exitCode', String(container.exitCode)] as const;
    if (startedAt === undefined) {
      this.#emit('container', 'die', container.id, [...attributes, exitCode]);
      return;
    }
    if (container.outOfMemory) this.#emit('container', 'oom', container.id, attributes);
    for (const network of networks) this.#emitNetwork('disconnect', network, container);
    for (const { source } of volumeMounts(container)) {
      this.#emit('volume', 'unmount', source, [
        ['container', container.id],
        ['driver', this.#driverOf(source)],
      ]);
    }
    const seconds = Math.floor((this.#engine.swarm.world.now - startedAt) / 1_000_000);
    this.#emit('container', 'die', container.id, [
      ...attributes,
      exitCode,
      ['execDuration', String(seconds)],
    ]);
    if (container.stopped) this.#emit('container', 'stop', container.id, attributes);
  }

  /** Emits `destroy`, after the exit events if the container exited since the last poll. */
  #emitDestroy(seen: SeenContainer): void {
    this.#emitChanges(seen);
    this.#emit('container', 'destroy', seen.container.id, seen.attributes);
  }

  #driverOf(volume: string): string {
    return this.#volumes.get(volume) ?? 'local';
  }

  #networksOf(memory: NodeMemory | undefined): ReadonlyMap<string, SeenNetwork> {
    const networks = [...(memory?.localNetworks.keys() ?? [])].map((name) => this.#localNetwork(name));
    return new Map(networks.map((network) => [network.name, network]));
  }

  #localNetwork(name: string): SeenNetwork {
    const { Id: id = '', Driver: driver = name } = findLocalNetwork(this.#engine, name) ?? {};
    return { id, name, driver };
  }

  /** A container's networks, sorted by name (Docker's order is unspecified). A task without any is on `bridge`. */
  #networksOfContainer({ networks, taskId }: Container): readonly SeenNetwork[] {
    if (networks.length === 0 && taskId !== '') return [this.#localNetwork('bridge')];
    return networks
      .filter(({ scope, addresses }) => scope !== 'swarm' || addresses.length > 0)
      .map(({ scope, networkId, name = '' }) =>
        scope === 'local' ? this.#localNetwork(name) : this.#swarmNetwork(networkId),
      )
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** Resolves a network ID, which is all a task has, in the store. */
  #swarmNetwork(id: string): SeenNetwork {
    const network = this.#engine.swarm.stateAt(this.#engine.host)?.get('network', id);
    if (network === undefined) return { id, name: id, driver: 'overlay' };
    const { spec } = network;
    const isPredefined = lookupLabel(spec.labels, predefinedLabel) !== undefined;
    return isPredefined ? this.#localNetwork(spec.name) : { id, name: spec.name, driver: driverOf(spec) };
  }

  #emitNetwork(action: string, { id, name, driver }: SeenNetwork, container?: Container): void {
    this.#emit('network', action, id, [
      ['name', name],
      ['type', driver],
      ...(container === undefined ? [] : [['container', container.id] as const]),
    ]);
  }

  #emit(type: string, action: string, id: string, attributes: Attributes): void {
    emitEvent(this.#engine, this.#engine.swarm.world.now, { type, action, id, scope: 'local', attributes });
  }
}

function overlaysOf(agent: AgentState | undefined): ReadonlyMap<string, SeenNetwork> {
  const networks = agent === undefined ? [] : swarmNetworksOnNode(agent);
  return new Map(networks.map(({ id, spec }) => [id, { id, name: spec.name, driver: driverOf(spec) }]));
}

function execId({ container, probes }: SeenContainer): string {
  return hexOf(`${container.id}/${probes}`, 64);
}

/** The exit code of a health probe. A probe that times out is killed. */
function exitCodeOf(probe: ProbeResult | undefined): number {
  if (probe?.result === 'timed-out') return killedExitCode;
  return probe?.result === 'failed' ? 1 : 0;
}

/** The driver of each volume, by name. Bind-mounted directories are excluded. */
function volumesOf(memory: NodeMemory | undefined): ReadonlyMap<string, string> {
  return new Map([...(memory?.volumeInfo ?? [])].map(([name, { driver }]) => [name, driver]));
}

/** The mounts of volumes, sorted by target; Docker leaves the order unspecified. */
function volumeMounts({ mounts }: Container): Container['mounts'] {
  return mounts.filter(({ type }) => type === 'volume').sort((a, b) => (a.target < b.target ? -1 : 1));
}
