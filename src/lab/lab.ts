// The lab object that a scenario's script receives. Every method is synchronous, and virtual time passes only
// inside the calls that run a command or wait. Queries (see `Inspector`) take no virtual time.

import { Rejection, ScenarioFailure, WaitFailure } from '../base/failure.ts';
import type { Limits } from '../base/fibers.ts';
import { duration, list, number, oneOf, options, text, time } from '../base/validate.ts';
import type { Swarm } from '../cluster/swarm.ts';
import { explain } from '../explain/explain.ts';
import type { Explanation } from '../explain/explanation.ts';
import { explanationText } from '../explain/text.ts';
import type { NodeState, UpdateState } from '../model/state.ts';
import {
  blockingTaskError,
  cachedUntilChange,
  convergenceBlocker,
  finishedUpdateBlocker,
  leaderBlocker,
  nodeBlocker,
  pausedUpdateBlocker,
} from '../observe/blockers.ts';
import { Inspector } from '../observe/inspector.ts';
import { nodeStates, updateStates } from '../observe/views.ts';
import type { Fault } from '../sim/fault.ts';
import { Streams } from '../sim/random.ts';
import { type Background, emptyBackground } from './background.ts';
import { DockerClients } from './docker-clients.ts';
import { type ImageScript, imageBehaviour } from './image.ts';
import { checkFaultSize, checkNewMachine } from './limits.ts';
import { type LinkOptions, linkSettings } from './link.ts';
import type { LabListener } from './listener.ts';
import { balancerConfig, LoadBalancer, type LoadBalancerOptions } from './load-balancer.ts';
import { type LineOptions, Operator } from './operator.ts';
import { RaftHarness, type RaftHarnessOptions, type RaftNode } from './raft-harness.ts';
import {
  firewallPorts,
  type Reply,
  type RequestOptions,
  RequestSender,
  type Traffic,
  type TrafficOptions,
} from './traffic.ts';

const checkOn = options<{ readonly on?: string }>({ on: text });
const checkClock = options<{ readonly percent?: number; readonly offset?: string }>({
  percent: number,
  offset: time,
});
const checkNodeState = oneOf(...nodeStates);
const checkUpdateState = oneOf(...updateStates);
const checkRegistry = oneOf('down', 'up');
const checkGroup = list(text);

/** Explains why a wait fails. */
interface WaitDiagnostics {
  /** Why the condition cannot become true while the script only waits. A reason ends the wait early. */
  readonly never?: () => string | undefined;
  /** What was still missing when the wait timed out. */
  readonly lacking?: () => string | undefined;
}

/** Runs commands, injects faults, advances virtual time and checks assertions in one simulated swarm. */
export class Lab extends Inspector {
  readonly #swarm: Swarm;
  readonly #limits: Limits;
  readonly #listener: LabListener;
  readonly #background: Background;
  readonly #operators = new Map<string, Operator>();
  readonly #clients: DockerClients;
  readonly #requests: RequestSender;
  /** The script's random streams. They are outside the world, which records only what the script does. */
  readonly #random: Streams;

  constructor(swarm: Swarm, limits: Limits, listener: LabListener, background = emptyBackground(swarm)) {
    super(swarm);
    this.#background = background;
    this.#swarm = swarm;
    this.#limits = limits;
    this.#listener = listener;
    this.#random = new Streams(swarm.world.seed, () => {});
    this.#clients = new DockerClients(swarm, background.fibers, listener, limits, () => this.#checkLimits());
    this.#requests = new RequestSender(swarm, listener, (what, condition, limit) =>
      this.until(what, condition, limit),
    );
  }

  /**
   * Evaluates a condition. Docker commands inside it are read-only and take no virtual time.
   *
   * @internal
   */
  static readOnly(lab: Lab, condition: () => boolean): boolean {
    return lab.#clients.readOnly(condition);
  }

  // Commands.

  /** The operator on the first machine: `manager1`, unless the cluster sets other names. */
  get #first(): Operator {
    return this.at(this.#swarm.machines[0]?.name ?? '');
  }

  /** Runs commands on another machine: `lab.at('manager2').node.ls()`. */
  at(host: string): Operator {
    this.check([host]);
    let operator = this.#operators.get(host);
    if (operator === undefined) {
      operator = new Operator(host, this.#clients);
      this.#operators.set(host, operator);
    }
    return operator;
  }

  /**
   * Runs a docker command to completion on the first manager:
   * `lab.docker('service create -d --name web nginx')`.
   * @param line a command line, or its arguments as an array
   * @returns the standard output, without trailing newlines
   * @throws Rejection with docker's error message if the command fails
   */
  docker(line: string | readonly string[], given: LineOptions = {}): string {
    return this.#first.docker(line, given);
  }

  /** `docker service` commands, run on the first manager. */
  get service(): Operator['service'] {
    return this.#first.service;
  }

  /** `docker node` commands, run on the first manager. */
  get node(): Operator['node'] {
    return this.#first.node;
  }

  /** `docker volume` commands for cluster volumes, run on the first manager. */
  get clusterVolume(): Operator['clusterVolume'] {
    return this.#first.clusterVolume;
  }

  /** `docker config` commands, run on the first manager. */
  get config(): Operator['config'] {
    return this.#first.config;
  }

  /** `docker secret` commands, run on the first manager. */
  get secret(): Operator['secret'] {
    return this.#first.secret;
  }

  /** `docker swarm` commands, run on the first manager. */
  get swarm(): Operator['swarm'] {
    return this.#first.swarm;
  }

  /** Runs commands that may fail. Returns docker's error message, or undefined if they succeed. */
  rejection(act: () => unknown): string | undefined {
    try {
      act();
      return undefined;
    } catch (error) {
      if (error instanceof Rejection) return error.message;
      throw error;
    }
  }

  /** @deprecated Use {@link Lab.rejection}. */
  refusal(act: () => unknown): string | undefined {
    return this.rejection(act);
  }

  // Images.

  /** Defines how an image behaves, on every node or only `on` one. Existing containers are not affected. */
  image(name: string, script: ImageScript, where: { readonly on?: string } = {}): void {
    checkOn('image', where);
    const { on } = where;
    if (on !== undefined) this.check([on]);
    this.#swarm.scriptImage(name, imageBehaviour(script), on);
    this.#listener.onImage?.(name, script, on);
  }

  /** Takes the registry down, so that every pull fails, or brings it back up. */
  registry(state: 'down' | 'up'): void {
    checkRegistry('the state of the registry', state);
    this.#swarm.setRegistryDown(state === 'down');
  }

  // Time.

  /** Advances virtual time: `lab.wait('10s')`. */
  wait(time: string): void {
    this.#run(() => false, duration('wait', time));
  }

  /**
   * Waits until a condition is true. It is evaluated after every event and must be read-only.
   * @throws ScenarioFailure if it is still false after `limit`
   */
  until(what: string, condition: () => boolean, limit = '2m'): void {
    this.#until(what, condition, limit);
  }

  #until(
    what: string,
    condition: () => boolean,
    limit: string,
    { never, lacking }: WaitDiagnostics = {},
  ): void {
    const cached = cachedUntilChange(this.#swarm, () => never?.());
    // A fault schedule repairs its faults by itself.
    const blocker = () => (this.#background.faults.isRunning ? undefined : cached());
    const isOver = () => condition() || blocker() !== undefined;
    this.#clients.readOnly(() => this.#run(isOver, duration('until', limit)));
    if (this.#clients.readOnly(condition)) return;
    const early = blocker();
    throw new WaitFailure(this.time, what, early === undefined ? limit : undefined, early ?? lacking?.());
  }

  /**
   * Waits until there is a leader, and returns its name. The default limit allows 30 s for managers to
   * reconnect after an outage (R-R232), and 60 s for the election.
   */
  untilLeader(limit = '90s'): string {
    const never = () => leaderBlocker(this.#swarm);
    this.#until('a leader', () => this.leader() !== undefined, limit, { never });
    return this.leader() ?? '';
  }

  /** Waits until a service, or every service, has converged: see {@link Lab.converged}. */
  untilConverged(service?: string, limit = '5m'): void {
    const is = () => this.converged(service);
    this.#until(`${service ?? 'every service'} to converge`, is, limit, {
      never: () => convergenceBlocker(this.#swarm, service),
      lacking: () => blockingTaskError(this.#swarm, service, (name) => this.converged(name)),
    });
    this.#listener.onConverged?.(service, limit);
  }

  /** Waits until the managers report a node with this status. */
  untilNode(name: string, status: NodeState, limit = '2m'): void {
    this.check([name]);
    checkNodeState('the state of a node', status);
    const is = () => this.nodes().find((node) => node.name === name)?.status === status;
    const never = () => nodeBlocker(this.#swarm, name, status);
    this.#until(`node ${name} to be ${status}`, is, limit, { never });
  }

  /** Waits until the update status of a service has this state. */
  untilUpdate(service: string, state: UpdateState, limit = '10m'): void {
    checkUpdateState('the state of an update', state);
    const now = () => this.updateStatus(service)?.state;
    const never = () =>
      leaderBlocker(this.#swarm) ??
      pausedUpdateBlocker(this.inspect(service), state) ??
      finishedUpdateBlocker(now(), state);
    this.#until(`the update of ${service} to be ${state}`, () => now() === state, limit, { never });
  }

  #run(condition: () => boolean, limit: number): boolean {
    const { world } = this.#swarm;
    if (limit < 0) throw new ScenarioFailure(`at ${this.time}: time does not go backwards`);
    let held = false;
    const left = this.#limits.time - world.now;
    this.#background.fibers.runUntil(
      () => {
        held = condition();
        return held || world.handled >= this.#limits.events;
      },
      Math.min(limit, Math.max(left, 0)),
    );
    // A condition that becomes true exactly at a limit still counts.
    if (!held) this.#checkLimits();
    return held;
  }

  #checkLimits(): void {
    const { world } = this.#swarm;
    if (world.now >= this.#limits.time) {
      throw new ScenarioFailure(
        `at ${this.time}: stopped at the virtual time limit; to run longer, raise limits.time`,
      );
    }
    if (world.handled >= this.#limits.events) {
      throw new ScenarioFailure(
        `at ${this.time}: stopped at the limit of ${this.#limits.events} events; to run longer, raise limits.events`,
      );
    }
  }

  // Traffic.

  /** `docker network` commands, run on the first manager. */
  get network(): Operator['network'] {
    return this.#first.network;
  }

  /**
   * Sends requests until `stop` is called. They come from a machine outside the swarm, as in
   * `lab.traffic({ to: 'worker2:8080', perSecond: 100 })`, or from a container, as in
   * `lab.traffic({ from: 'web.1', to: 'db' })`.
   */
  traffic(options: TrafficOptions): Traffic {
    return this.#requests.traffic(options);
  }

  /**
   * Sends one request and waits for its result: `lab.request('worker2:8080')`, or
   * `lab.request('db', { from: 'web.1' })`.
   */
  request(to: string, options: RequestOptions = {}): Reply {
    return this.#requests.request(to, options);
  }

  /** Adds an external load balancer on its own machine. Send requests to `NAME:PORT`. */
  loadBalancer(name: string, options: LoadBalancerOptions): LoadBalancer {
    checkNewMachine(this.#swarm, name);
    const config = balancerConfig(options);
    this.check(config.backends.map(({ host }) => host));
    this.#swarm.addLoadBalancer(name, config);
    return new LoadBalancer(this.#swarm, name);
  }

  // Machines and randomness.

  /** Adds a machine that is not in a swarm. Join it with `lab.at('worker9').swarm.join(...)`. */
  addMachine(name: string): void {
    checkNewMachine(this.#swarm, name);
    this.#swarm.addMachine({ name, role: 'worker' });
    this.#swarm.advance(0);
  }

  /**
   * Returns a random integer from 0 to `bound` - 1, determined by the seed. `purpose` names the random
   * stream.
   */
  random(purpose: string, bound: number): number {
    if (!Number.isSafeInteger(bound) || bound < 1) {
      throw new ScenarioFailure(`the bound of lab.random must be a positive integer, not ${bound}`);
    }
    return this.#random.stream(`lab/${purpose}`).draw(bound);
  }

  /** @deprecated Use {@link Lab.random}. */
  draw(purpose: string, bound: number): number {
    return this.random(purpose, bound);
  }

  /**
   * Creates Raft nodes, separate from the swarm, with the given logs and terms. The script delivers each
   * message.
   */
  raft(nodes: readonly RaftNode[], options: RaftHarnessOptions = {}): RaftHarness {
    return new RaftHarness(nodes, options, this.#listener);
  }

  // Faults.

  /**
   * `lab.faults.begin()` starts the fault schedule of a campaign while the script goes on. Without the call,
   * faults begin when the script ends. In a run without a schedule it does nothing.
   */
  get faults(): { begin(): void } {
    return { begin: () => this.#background.faults.begin() };
  }

  /** Cuts the power. Memory and unsynced disk writes are lost. */
  crash(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'crash', host }));
  }

  /** Powers machines on. */
  restart(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'restart', host }));
  }

  /** Powers machines on after a boot time: `lab.boot('40s', 'worker1')`. Returns without advancing time. */
  boot(time: string, ...hosts: string[]): void {
    const delay = duration('boot', time);
    if (delay < 0) throw new ScenarioFailure(`the boot time must be at least 0s, not ${time}`);
    this.check(hosts);
    for (const host of hosts) this.#swarm.faultLater({ kind: 'restart', host }, delay);
  }

  /** Freezes machines. They keep their memory but run nothing until `resume`. */
  pause(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'pause', host }));
  }

  /** Unfreezes paused machines. */
  resume(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'resume', host }));
  }

  /** Erases the disks of machines, which must be down. */
  wipe(...hosts: string[]): void {
    for (const host of hosts) {
      this.check([host]);
      if (this.#swarm.world.isUp(host))
        throw new ScenarioFailure(`at ${this.time}: ${host} must be crashed before it is wiped`);
    }
    this.#each(hosts, (host) => ({ kind: 'wipe', host }));
  }

  /** Cuts each machine off from all others. Use `partition` to keep several connected to each other. */
  isolate(...hosts: string[]): void {
    for (const host of hosts) this.partition([host], this.#others([host]));
  }

  /** Drops all packets between the groups, in both directions. */
  partition(...groups: readonly (readonly string[])[]): void {
    for (const group of groups) this.#checkGroup(group);
    const all = groups.flat();
    const twice = all.find((host, index) => all.indexOf(host) !== index);
    if (twice !== undefined) {
      throw new ScenarioFailure(
        `at ${this.time}: a partition has each machine in one group, and ${twice} in two`,
      );
    }
    this.#fault({ kind: 'partition', groups });
  }

  #checkGroup(group: readonly string[]): void {
    checkGroup('a group of machines', group);
    this.check(group);
  }

  /** Drops all packets from `from` to `to`. The other direction still works. */
  cut(from: readonly string[], to: readonly string[]): void {
    this.#checkGroup(from);
    this.#checkGroup(to);
    this.#fault({ kind: 'cut', from, to });
  }

  /**
   * Removes every cut and partition, or only those between two groups of machines, in both directions.
   * @param and default: all other machines
   */
  heal(between?: readonly string[], and?: readonly string[]): void {
    if (between === undefined) {
      this.#fault({ kind: 'heal' });
      return;
    }
    this.#checkGroup(between);
    const others = and ?? this.#others(between);
    this.#checkGroup(others);
    this.#fault({ kind: 'mend', from: between, to: others });
    this.#fault({ kind: 'mend', from: others, to: between });
  }

  /** Sets how long each sync of a machine's disk takes: `lab.slowDisk('manager1', '500ms')`. Normal is `1ms`. */
  slowDisk(host: string, latency: string): void {
    this.check([host]);
    const syncLatency = duration('the latency of a disk', latency);
    if (syncLatency < 0)
      throw new ScenarioFailure(`the latency of a disk must be at least 0s, not ${latency}`);
    this.#fault({ kind: 'slow-disk', host, syncLatency });
  }

  /**
   * Waits until a machine writes to its disk, and cuts the power in the middle of that write.
   * @throws ScenarioFailure if it writes nothing within `limit`
   */
  tearWrite(host: string, limit = '1m'): void {
    this.check([host]);
    const { world } = this.#swarm;
    const never = () => (world.isUp(host) || this.#swarm.hasScheduledInputs ? undefined : `${host} is off`);
    this.#until(`${host} to write to its disk`, () => world.isWriting(host), limit, { never });
    this.#fault({ kind: 'crash', host, torn: true });
  }

  /**
   * Drops a machine's incoming packets on a port: `lab.closePort('worker1', '4789/udp')`. A port without a
   * protocol means both TCP and UDP.
   */
  closePort(host: string, port: string): void {
    this.check([host]);
    for (const each of firewallPorts(port)) this.#fault({ kind: 'close', host, port: each });
  }

  /** Undoes `closePort`. */
  openPort(host: string, port: string): void {
    this.check([host]);
    for (const each of firewallPorts(port)) this.#fault({ kind: 'open', host, port: each });
  }

  /** Makes the links between two groups of machines slow or lossy, in both directions. */
  link(between: readonly string[], and: readonly string[], options: LinkOptions): void {
    this.#checkGroup(between);
    this.#checkGroup(and);
    const settings = linkSettings(options);
    this.#fault({ kind: 'link', from: between, to: and, settings });
    this.#fault({ kind: 'link', from: and, to: between, settings });
  }

  /** Makes a machine's clock run at `percent` of the normal speed (default 100), and jump by `offset`. */
  clock(host: string, given: { percent?: number; offset?: string }): void {
    this.check([host]);
    checkClock('clock', given);
    const { percent = 100, offset = '0s' } = given;
    if (!(percent > 0)) throw new ScenarioFailure(`clock.percent must be more than 0, not ${percent}`);
    const ratePpm = Math.round(percent * 10_000);
    this.#fault({ kind: 'clock', host, ratePpm, offset: duration('clock.offset', offset) });
  }

  #each(hosts: readonly string[], faultOf: (host: string) => Fault): void {
    this.check(hosts);
    for (const host of hosts) this.#fault(faultOf(host));
  }

  #fault(fault: Fault): void {
    checkFaultSize(fault);
    this.#swarm.fault(fault);
    this.#checkLimits();
  }

  #others(hosts: readonly string[]): readonly string[] {
    return this.#swarm.world.hostNames().filter((name) => !hosts.includes(name));
  }

  // Output and assertions.

  /**
   * Explains the causes of a state in the story, and returns the explanation as data. The run is replayed for
   * this and does not change.
   * @param subject a task (`web.3`, or its ID), a node, a service, `election`, `election 2`, `leader`,
   * `last`, `placement web.3` or `why-not worker2 for web.3`
   * @throws ScenarioFailure for any other subject
   */
  explain(subject: string): Explanation {
    const explanation = explain(this.#swarm.world, subject);
    this.#listener.onSay(explanationText(explanation));
    return explanation;
  }

  /** Adds a line to the story. */
  say(text: string): void {
    this.#listener.onSay(text);
  }

  /**
   * Asserts that a condition is true.
   * @throws ScenarioFailure if it is false
   */
  expect(description: string, holds: boolean): void {
    if (!holds) throw new ScenarioFailure(`at ${this.time}: expected that ${description}`);
    this.#listener.onAssertion(description);
  }

  /**
   * Asserts that two values have the same JSON.
   * @throws ScenarioFailure if they differ
   */
  expectEqual(what: string, found: unknown, expected: unknown): void {
    const foundText = JSON.stringify(found);
    const expectedText = JSON.stringify(expected);
    if (foundText !== expectedText) {
      throw new ScenarioFailure(`at ${this.time}: ${what}: expected ${expectedText}, found ${foundText}`);
    }
    this.#listener.onAssertion(`${what}: ${expectedText}`);
  }
}
