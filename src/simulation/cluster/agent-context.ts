// Implements `AgentContext` (agent/context.ts) on top of the world's context and the node's state.

import type { AgentContext, AgentNote, AgentRecord, AgentTimer } from '../agent/agent.ts';
import { standalonePrefix } from '../agent/container.ts';
import { findImage, imageIdOf, type LocalImage, withAlgorithm } from '../agent/local-images.ts';
import type { MountFiles } from '../agent/mounts.ts';
import type { PeerContext } from '../agent/network/informed-peers.ts';
import type { LocalNetwork } from '../agent/network/local-network.ts';
import type { AgentState, RemoteLeader } from '../agent/state.ts';
import { holdsCalls, sendToAddress } from '../manager/peers.ts';
import type { ControlQuery, ManagerCall, ResourceCall } from '../model/calls.ts';
import { behaviourOf, type ImageBehaviour, imageName } from '../model/images/image-behaviour.ts';
import type { ImageOrigin } from '../model/images/image-config.ts';
import type { ServiceProgram } from '../model/images/service-program.ts';
import { callFrom, type DispatcherCall, type PullMessage } from '../model/messages.ts';
import { dialling, portOfAddress } from '../model/networking/manager-port.ts';
import type { GossipMessage, TrafficMessage } from '../model/networking/traffic.ts';
import type { Node, NodeDescription } from '../model/objects.ts';
import type { VolumeSettings } from '../model/volume-options.ts';
import { assert } from '../sim/assert.ts';
import type { Context } from '../sim/context.ts';
import { extended } from '../sim/extended.ts';
import type { Race } from '../sim/races.ts';
import { reader } from '../store/store.ts';
import { describeDaemon } from './daemon/daemon-json.ts';
import { storeImage } from './daemon/images.ts';
import { ensureVolume, hasPath, openFiles, removeVolume, syncSoon } from './daemon/volumes.ts';
import { listenPort } from './membership/listen.ts';
import { gossipSyncPort } from './ports.ts';
import type { Identity, NodeConfig, NodeMemory, SwarmTypes, SwarmWorld } from './types.ts';

/** The directory of the agent's database on disk: one file per key. */
export const agentPrefix = 'agent/';

/** Standalone containers are stored outside the agent's database, so they outlive a swarm. */
function fileOf(key: string): string {
  return key.startsWith(standalonePrefix) ? key : agentPrefix + key;
}

/** Adds the agent's `life` to a timer. Frequent timers are built as literals, which is much faster than a copy. */
function withLife(timer: AgentTimer, life: number): AgentTimer & { readonly life: number } {
  switch (timer.kind) {
    case 'agent.heartbeat':
    case 'agent.description':
      return { kind: timer.kind, life };
    case 'agent.limit':
      return { kind: timer.kind, call: timer.call, life };
    case 'agent.container':
      return { kind: timer.kind, taskId: timer.taskId, what: timer.what, life };
    case 'agent.network':
      if (timer.what === 'probe' || timer.what === 'silence')
        return { kind: timer.kind, what: timer.what, life };
      if (timer.what === 'served') return { kind: timer.kind, what: timer.what, key: timer.key, life };
  }
  return extended(timer, { life });
}

/** The agent of a node that takes part in gossip. Undefined if the daemon was killed, because its records go stale. */
function gossipingAgentOf(state: SwarmTypes['state'] | undefined): AgentState | undefined {
  return state?.role === 'node' && state.shutdown?.signal !== 'KILL' ? state.agent : undefined;
}

/** What a node sees of its peers, for an observer that asks how the node would route a request. */
export function peerContextOf(world: SwarmWorld, host: string): PeerContext {
  return {
    host,
    hosts: () => world.hostNames(),
    peekAgent: (peer) => gossipingAgentOf(world.peek(host, peer, gossipSyncPort)),
  };
}

/** Receives the swarm's record of this node from the agent's session. */
export type NodeListener = (context: Context<SwarmTypes>, memory: NodeMemory, node: Node) => void;

export class HostAgentContext implements AgentContext {
  readonly nodeId: string;
  readonly #context: Context<SwarmTypes>;
  readonly #config: NodeConfig;
  readonly #memory: NodeMemory;
  readonly #onNode: NodeListener | undefined;

  /**
   * @param onNode required when the agent handles a dispatcher reply, the only event that carries the record
   */
  constructor(
    context: Context<SwarmTypes>,
    config: NodeConfig,
    memory: NodeMemory,
    identity: Identity | undefined,
    onNode?: NodeListener,
  ) {
    this.#context = context;
    this.#config = config;
    this.#memory = memory;
    this.#onNode = onNode;
    this.nodeId = identity?.nodeId ?? '';
  }

  get host(): string {
    return this.#context.host;
  }

  get addr(): string {
    return this.#config.addr;
  }

  now(): number {
    return this.#context.now();
  }

  later(delay: number, timer: AgentTimer): number {
    return this.#context.later(delay, withLife(timer, this.#memory.agentLife));
  }

  cancel(timerId: number): void {
    this.#context.cancel(timerId);
  }

  random(stream: string, bound: number): number {
    return this.#context.random(stream, bound);
  }

  randomNow(name: string, bound: number): number {
    return this.#context.randomNow(name, bound);
  }

  race(race: Race, subject: string): boolean {
    return this.#context.race(race, subject);
  }

  description(): NodeDescription {
    return describeDaemon(this.#config, this.#memory);
  }

  runsManager(): boolean {
    return this.#memory.manager !== undefined && !this.#memory.manager.expelled;
  }

  managerPort(): number {
    return listenPort(this.#memory.identity);
  }

  isManagerStarting(): boolean {
    return this.#memory.managerStarting === true;
  }

  remoteLeader(): RemoteLeader | undefined {
    const { manager } = this.#memory;
    const leader = manager?.raft.role === 'leader' ? undefined : manager?.members.get(manager.raft.leader);
    return leader && { raftId: leader.raftId, host: leader.host };
  }

  holdsCallsTo({ raftId }: RemoteLeader): boolean {
    const { manager } = this.#memory;
    return manager !== undefined && !manager.expelled && holdsCalls(manager, raftId);
  }

  isDaemonKilled(): boolean {
    return this.#memory.shutdown?.signal === 'KILL';
  }

  call(manager: string, call: DispatcherCall): void {
    this.#sendCall(manager, call);
  }

  callResourceApi(manager: string, call: ResourceCall | ControlQuery): void {
    this.#sendCall(manager, call);
  }

  /** Sends a call to a manager. An open connection to it drops the call if either end has changed its address. */
  #sendCall(manager: string, call: ManagerCall): void {
    const message = callFrom(this.host, call);
    const { connection, remotes } = this.#memory.daemon;
    if (connection?.peer.host !== manager)
      this.#context.send(manager, dialling(message, portOfAddress(remotes.get(manager)?.peer.addr)));
    else if (connection.source === this.addr) sendToAddress(this.#context, connection.peer, message);
  }

  serviceVersions(): number {
    const { manager } = this.#memory;
    return manager === undefined
      ? 0
      : reader(manager.store)
          .list('service')
          .reduce((sum, { meta }) => sum + meta.version, 0);
  }

  pull(message: PullMessage): void {
    this.#context.send(this.#config.registry, message);
  }

  send(host: string, message: GossipMessage | TrafficMessage): void {
    this.#context.send(host, message);
  }

  hosts(): readonly string[] {
    return this.#context.hosts();
  }

  hostIndex(): number {
    return this.#context.hostIndex();
  }

  hasDevice(name: string): boolean {
    return this.#context.hasDevice(name);
  }

  peekAgent(host: string): AgentState | undefined {
    return gossipingAgentOf(this.#context.peek(host, gossipSyncPort));
  }

  hostAt(address: string): string | undefined {
    return this.#context.addresses.hostBehind(address);
  }

  note(note: AgentNote): void {
    this.#context.note(note);
  }

  findImage(reference: string): LocalImage | undefined {
    const { images } = this.#memory;
    return images.get(findImage(images, reference) ?? '');
  }

  isSynced(): boolean {
    return this.#memory.saving === 'no';
  }

  hasImage(digest: string): boolean {
    return this.#memory.images.has(imageIdOf(digest));
  }

  storeImage(reference: string, digest: string, origin?: ImageOrigin): void {
    storeImage(this.#context, this.#memory, reference, digest, origin);
  }

  program(service: string): ServiceProgram | undefined {
    return this.#config.images.programs?.get(service);
  }

  /** A retagged image keeps the script of its original name, unless the new name has one. */
  behaviour(image: string): ImageBehaviour {
    return behaviourOf(this.#config.images, this.host, withAlgorithm(image), this.findImage(image));
  }

  hasProfile(image: string): boolean {
    return this.#config.images.everywhere.has(imageName(withAlgorithm(image)));
  }

  ensureVolume(name: string, settings: VolumeSettings): void {
    ensureVolume(this.#context, this.#memory, name, settings);
  }

  removeVolume(name: string): void {
    removeVolume(this.#context, this.#memory, name);
  }

  findVolume(name: string): VolumeSettings | undefined {
    return this.#memory.volumeInfo.get(name);
  }

  openFiles(source: string, subpath?: string): MountFiles {
    return openFiles(this.#context, this.#memory, source, subpath);
  }

  localNetworks(): readonly LocalNetwork[] {
    return [...this.#memory.localNetworks.values()];
  }

  hasPath(path: string): boolean {
    return hasPath(this.#memory, path);
  }

  save(key: string, record: AgentRecord): void {
    this.#context.replace(fileOf(key), [record]);
    syncSoon(this.#context, this.#memory);
  }

  erase(key: string): void {
    this.#context.replace(fileOf(key), []);
    syncSoon(this.#context, this.#memory);
  }

  onNodeUpdate(node: Node): void {
    assert(this.#onNode !== undefined, 'a dispatcher reply is handled with a node listener');
    this.#onNode(this.#context, this.#memory, node);
  }
}
