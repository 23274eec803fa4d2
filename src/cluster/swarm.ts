// The `Swarm` facade over a world, for callers outside it: machines, node commands, time, faults, and access
// to all state. Reading takes no virtual time and changes nothing. Every change enters the world as an input
// and is recorded in its journal.

import type { RegistryState } from '../agent/registry.ts';
import type { Leadership, ManagerState } from '../manager/state.ts';
import type { ControlCall, ControlResult } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import { CallFailure } from '../model/failure.ts';
import {
  copyBehaviours,
  createBehaviours,
  type ImageBehaviour,
  setBehaviour,
} from '../model/image-behaviour.ts';
import type { LogRequest, TaskLog } from '../model/messages.ts';
import type { Availability } from '../model/state.ts';
import { assert } from '../sim/assert.ts';
import type { DiskContent } from '../sim/disk.ts';
import type { Intervention } from '../sim/event.ts';
import type { Fault } from '../sim/fault.ts';
import { type SavedWorld, type Watcher, World } from '../sim/world.ts';
import type { Reader } from '../store/reader.ts';
import { reader } from '../store/store.ts';
import type { LoadBalancerConfig } from './load-balancer.ts';
import { ManagerHosts } from './manager-hosts.ts';
import { memoryForm } from './memory-form.ts';
import { swarmProgram } from './program.ts';
import type { RequestsNote, Stream } from './requests.ts';
import {
  addressOf,
  type ClusterShape,
  describeMachine,
  type MachineShape,
  outsideAddressOf,
  registryHost,
} from './shape.ts';
import type { NodeAnswer, NodeCommand, NodeConfig, NodeMemory, SwarmTypes, WithoutId } from './types.ts';

/** A saved world with the few facts that a `Swarm` adds to it. */
export interface SavedSwarm {
  /** The schema hash of the programs' volatile state. */
  readonly memoryForm: string;
  readonly world: SavedWorld<SwarmTypes>;
  readonly shape: readonly MachineShape[];
  readonly preVote: boolean;
  readonly lastCommand: number;
}

/** Whether a note reports a state change, as opposed to traffic, log lines or the reply to a call. */
function isChange(note: SwarmTypes['note']): boolean {
  switch (note.kind) {
    case 'lines':
    case 'request.sent':
    case 'request.ended':
      return false;
    case 'answer':
      return 'joined' in note || 'done' in note;
    default:
      return true;
  }
}

type WithoutCommand<C extends NodeCommand> = C extends unknown ? Omit<C, 'command'> : never;
type CommandWithAnswer = Extract<NodeCommand, { readonly command: number }>;

export class Swarm {
  readonly world: World<SwarmTypes>;
  readonly #machines: MachineShape[] = [];
  readonly #managerHosts: ManagerHosts;
  readonly #answers = new Map<number, NodeAnswer>();
  /** Commands whose answers are no longer needed. */
  readonly #discarded = new Set<number>();
  /** The listener of each request stream, by stream ID. */
  readonly #requestListeners = new Map<number, (note: RequestsNote) => void>();
  /** The lines that have arrived on open streams of logs. */
  readonly #lines = new Map<number, TaskLog[]>();
  /** Applies to every machine that is added. */
  readonly #preVote: boolean;
  #lastCommand = 0;
  #changes = 0;
  /** The latest time of any journal entry, and how many entries have been scanned for it. */
  #lastInputAt = 0;
  #journalCursor = 0;

  private constructor(world: World<SwarmTypes>, preVote: boolean) {
    this.world = world;
    this.#preVote = preVote;
    this.#managerHosts = new ManagerHosts(world);
    world.watch({
      note: (_host, note) => {
        if (isChange(note)) this.#changes += 1;
        if (note.kind === 'answer' && !this.#discarded.delete(note.command))
          this.#answers.set(note.command, note);
        if (note.kind === 'request.sent' || note.kind === 'request.ended') {
          this.#requestListeners.get(note.stream)?.(note);
        }
        if (note.kind === 'lines') this.#lines.get(note.command)?.push(...note.logs);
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
    const world = World.load(swarmProgram, saved.world, saved.memoryForm !== memoryForm);
    const swarm = new Swarm(world, saved.preVote);
    swarm.#machines.push(...saved.shape);
    swarm.#lastCommand = saved.lastCommand;
    return swarm;
  }

  save(): SavedSwarm {
    return {
      memoryForm,
      world: this.world.save(),
      shape: this.#machines,
      preVote: this.#preVote,
      lastCommand: this.#lastCommand,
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
        swarm.#machines.push(...this.#machines.filter(({ name }) => name === body.host));
      },
    });
    return swarm;
  }

  /** A read-only view of this swarm at another point of its run. */
  at(world: World<SwarmTypes>): Swarm {
    const swarm = new Swarm(world, this.#preVote);
    const hosts = new Set(world.hostNames());
    swarm.#machines.push(...this.#machines.filter(({ name }) => hosts.has(name)));
    swarm.#lastCommand = this.#lastCommand;
    return swarm;
  }

  watch(watcher: Watcher<SwarmTypes>): void {
    this.world.watch(watcher);
  }

  get machines(): readonly MachineShape[] {
    return this.#machines;
  }

  /**
   * A counter that increases whenever an engine's view of the swarm may have changed. Callers can skip a poll
   * while it is unchanged.
   */
  get changes(): number {
    return this.#changes + this.world.struck;
  }

  // Actions.

  #intervene(fault: Intervention<SwarmTypes>): void {
    this.world.inject({ kind: 'fault', fault });
  }

  fault(fault: Fault): void {
    this.#intervene(fault);
    this.world.runUntil(this.world.now);
  }

  /** Schedules a fault `delay` microseconds from now. */
  faultLater(fault: Fault, delay: number): void {
    const at = this.world.now + delay;
    this.world.schedule([{ at, input: { kind: 'fault', fault } }]);
  }

  /** Whether a scheduled input is still in the future, such as the restart of a machine. */
  get hasScheduledInputs(): boolean {
    const { journal, now } = this.world;
    for (; this.#journalCursor < journal.length; this.#journalCursor++) {
      this.#lastInputAt = Math.max(this.#lastInputAt, journal[this.#journalCursor]?.at ?? 0);
    }
    return this.#lastInputAt > now;
  }

  /** Adds a machine, running and in no swarm. */
  addMachine(machine: MachineShape): void {
    // The first machines come with the registry, before any image has a script.
    const isFirst = this.world.hostCount === 0;
    const config: NodeConfig = {
      role: 'node',
      addr: addressOf(this.#machines.length),
      description: describeMachine(machine),
      raft: { preVote: this.#preVote },
      images: isFirst ? createBehaviours() : copyBehaviours(this.#registry.images),
      registry: registryHost,
    };
    this.#machines.push(machine);
    this.#intervene({ kind: 'add', host: machine.name, config });
    this.world.runUntil(this.world.now);
  }

  /** Registers the machines of a replayed run. The inputs that add them are in its journal. */
  registerMachines(machines: readonly MachineShape[]): void {
    for (const machine of machines.slice(this.#machines.length)) this.#machines.push(machine);
  }

  /** A machine outside the swarm that sends requests. */
  addClient(name: string): void {
    this.#intervene({ kind: 'add', host: name, config: { role: 'client', addr: this.#outsideAddress() } });
    this.world.runUntil(this.world.now);
  }

  addLoadBalancer(name: string, config: Omit<LoadBalancerConfig, 'role' | 'addr'>): void {
    const addr = this.#outsideAddress();
    this.#intervene({ kind: 'add', host: name, config: { role: 'load-balancer', addr, ...config } });
    this.world.runUntil(this.world.now);
  }

  #outsideAddress(): string {
    return outsideAddressOf(this.world.hostNames().length - this.#machines.length);
  }

  /**
   * Starts a stream of requests from a machine. The first is sent immediately.
   * @param onRequest called when each request is sent and when it has ended
   * @returns the stream's ID, for `stopRequests`
   */
  startRequests(
    host: string,
    stream: Pick<Stream, 'target' | 'every' | 'timeout'> & { readonly keepAlive?: boolean },
    count: number,
    onRequest: (note: RequestsNote) => void,
  ): number {
    this.#lastCommand += 1;
    const number = this.#lastCommand;
    this.#requestListeners.set(number, onRequest);
    this.world.inject({
      kind: 'command',
      host,
      body: { kind: 'requests.start', stream: number, ...stream, count },
    });
    this.world.runUntil(this.world.now);
    return number;
  }

  /** Stops a stream of requests. Those in flight still complete. */
  stopRequests(host: string, number: number): void {
    this.world.inject({ kind: 'command', host, body: { kind: 'requests.stop', stream: number } });
    this.world.runUntil(this.world.now);
  }

  /** Whether a stream has requests in flight. A machine that goes down loses its requests. */
  hasRequestsInFlight(host: string, number: number): boolean {
    const state = this.world.stateOf(host);
    if (state?.role !== 'node' && state?.role !== 'client') return false;
    for (const { stream } of state.requests?.pending.values() ?? []) if (stream === number) return true;
    return false;
  }

  /** Replaces files on the disk of a machine whose engine is stopped. */
  writeFiles(host: string, files: DiskContent<SwarmTypes['record']>): void {
    this.#intervene({ kind: 'write-files', host, files });
    this.world.runUntil(this.world.now);
  }

  /** Gives a machine another IP address. Its manager uses the address from its next start on. */
  setAddress(host: string, addr: string): void {
    const config = this.world.configOf(host);
    assert(config.role === 'node', 'the registry has no address');
    this.#intervene({ kind: 'configure', host, config: { ...config, addr } });
    this.world.runUntil(this.world.now);
  }

  /** Sets the script of an image on all machines and in the registry, or only on one machine. */
  scriptImage(image: string, behaviour: ImageBehaviour, host?: string): void {
    for (const name of this.world.hostNames()) {
      const config = this.world.configOf(name);
      if (config.role !== 'node' && config.role !== 'registry') continue;
      const images = copyBehaviours(config.images);
      setBehaviour(images, image, behaviour, host);
      this.#intervene({ kind: 'configure', host: name, config: { ...config, images } });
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
    this.#intervene({
      kind: 'configure',
      host: registryHost,
      config: { ...config, state: change(config.state) },
    });
    this.world.runUntil(this.world.now);
  }

  /** Sends a node a command that has no answer. */
  postCommand(host: string, body: Exclude<NodeCommand, CommandWithAnswer>): void {
    this.world.inject({ kind: 'command', host, body });
    this.world.runUntil(this.world.now);
  }

  /** Sends a node a command. Returns the ID of its answer. */
  sendCommand(host: string, command: WithoutCommand<CommandWithAnswer>): number {
    this.#lastCommand += 1;
    this.world.inject({ kind: 'command', host, body: { ...command, command: this.#lastCommand } });
    return this.#lastCommand;
  }

  /** Discards the answer to a command, whether it has arrived or arrives later. */
  discardAnswer(command: number): void {
    if (!this.#answers.delete(command)) this.#discarded.add(command);
  }

  /** Whether the answer to a command has arrived and was not taken yet. */
  isAnswered(command: number): boolean {
    return this.#answers.has(command);
  }

  /** The error message of a command, if its answer is an error that has not been taken yet. */
  failureOf(command: number): string | undefined {
    const answer = this.#answers.get(command);
    return answer !== undefined && 'error' in answer ? answer.error.message : undefined;
  }

  /** The answer to a command, if it has arrived. It can be taken only once. */
  answerTo(command: number): NodeAnswer | undefined {
    const answer = this.#answers.get(command);
    this.#answers.delete(command);
    return answer;
  }

  /**
   * Opens a log stream at a node. Returns its ID, for `takeLines`, `closeLogs` and `answerTo`, which returns
   * the end of the stream.
   */
  openLogs(host: string, request: LogRequest): number {
    const stream = this.sendCommand(host, { kind: 'node.logs', request });
    this.#lines.set(stream, []);
    return stream;
  }

  /** Whether a stream has new lines that were not taken yet. */
  hasLines(stream: number): boolean {
    return (this.#lines.get(stream)?.length ?? 0) > 0;
  }

  /** The lines that have arrived on a stream since the last call. */
  takeLines(stream: number): readonly TaskLog[] {
    const lines = this.#lines.get(stream) ?? [];
    if (lines.length > 0) this.#lines.set(stream, []);
    return lines;
  }

  /** Ends a stream, open or not, and discards its lines. */
  closeLogs(host: string, stream: number): void {
    this.#lines.delete(stream);
    this.#answers.delete(stream);
    this.world.inject({ kind: 'command', host, body: { kind: 'node.close-logs', stream } });
  }

  /** Sends a control call from a node and runs the world until the answer arrives, at most 20 s (R-R207). */
  call(host: string, call: WithoutId<ControlCall>): ControlResult {
    const answer = this.#await(host, this.sendCommand(host, { kind: 'node.call', call }));
    if ('error' in answer) throw new CallFailure(answer.error.code, answer.error.message);
    assert('reply' in answer, 'a call is answered with a reply');
    const { reply } = answer;
    if (reply.method === 'control.failed') throw new CallFailure(reply.error.code, reply.error.message);
    return reply.result;
  }

  /** `docker swarm init` at a node. */
  init(host: string): void {
    this.#awaitSuccess(host, this.sendCommand(host, { kind: 'node.init', forceNewCluster: false }));
  }

  /** `docker swarm join` at a node, towards a manager. */
  join(host: string, manager: string, token: string, availability: Availability = 'active'): void {
    this.#awaitSuccess(host, this.sendCommand(host, { kind: 'node.join', manager, token, availability }));
  }

  #awaitSuccess(host: string, command: number): void {
    const answer = this.#await(host, command);
    if ('error' in answer) throw new CallFailure(answer.error.code, answer.error.message);
  }

  /**
   * Runs the world until a command is answered. A machine that is down, or goes down meanwhile, does not
   * answer. A paused machine does not answer in time.
   */
  #await(host: string, command: number): NodeAnswer {
    this.runUntil(() => this.#answers.has(command) || !this.world.isUp(host), answerTimeout);
    const answer = this.answerTo(command);
    if (answer === undefined) throw new CallFailure('Unavailable', noDaemonMessage);
    return answer;
  }

  // Time.

  /** Lets `duration` microseconds pass. */
  advance(duration: number): void {
    this.world.runUntil(this.world.now + duration);
  }

  /**
   * Runs until `condition` holds, and checks it after every event. Returns false if it does not hold within
   * `limit` microseconds.
   */
  runUntil(condition: () => boolean, limit: number): boolean {
    const end = this.world.now + limit;
    while (!condition()) {
      if (this.world.step(end)) continue;
      this.world.runUntil(end);
      return condition();
    }
    return true;
  }

  // Queries.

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

  /** The managers that run, by host, in the order in which their machines were added. */
  managers(): readonly (readonly [host: string, manager: ManagerState])[] {
    const found: [string, ManagerState][] = [];
    for (const name of this.#managerHosts.among(this.#machines)) {
      const manager = this.managerOf(name);
      if (manager !== undefined) found.push([name, manager]);
    }
    return found;
  }

  /**
   * The host of the announced leader. If several managers believe that they lead, the one with the highest
   * term wins.
   */
  leader(): string | undefined {
    let leader: string | undefined;
    let highest = -1;
    for (const name of this.#managerHosts.among(this.#machines)) {
      const term = this.managerOf(name)?.leadership?.term;
      if (term === undefined || term <= highest) continue;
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
    // This is called after every event of a wait, so it must not create lists.
    let best: ManagerState | undefined;
    for (const name of this.#managerHosts.among(this.#machines)) {
      const manager = this.managerOf(name);
      if (manager !== undefined && (best === undefined || manager.store.version > best.store.version)) {
        best = manager;
      }
    }
    return best && reader(best.store);
  }
}

/** What a client prints if no engine answers. */
export const noDaemonMessage =
  'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?';
/** A little longer than a node takes to answer with a deadline error. */
const answerTimeout = 21 * second;
