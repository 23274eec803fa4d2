// The lab object of a scenario script. Everything is synchronous: a call returns when the world has come to where it should, and virtual
// time passes only inside such calls. Looking is free, and sees what no one inside could: the truth at this moment.

import { Refusal, ScenarioFailure, WaitFailure } from '../base/failure.ts';
import type { Limits } from '../base/fibers.ts';
import { duration, list, number, oneOf, options, text, time } from '../base/validate.ts';
import type { Swarm } from '../cluster/swarm.ts';
import { explain } from '../explain/explain.ts';
import type { Explanation } from '../explain/explanation.ts';
import { explanationText } from '../explain/text.ts';
import type { NodeState, UpdateState } from '../model/state.ts';
import {
  atChanges,
  neverAgain,
  neverBecomes,
  neverConverges,
  neverLed,
  neverNode,
  whatIsLacking,
} from '../observe/blockers.ts';
import { Sight } from '../observe/inspector.ts';
import { nodeStates, updateStates } from '../observe/views.ts';
import type { Fault } from '../sim/fault.ts';
import { Streams } from '../sim/random.ts';
import { DockerClients } from './docker-clients.ts';
import { type ImageScript, imageBehaviour } from './image.ts';
import { type LinkOptions, linkSettings } from './link.ts';
import type { Audience } from './listener.ts';
import { balancerConfig, LoadBalancer, type LoadBalancerOptions } from './load-balancer.ts';
import { type LineOptions, Operator } from './operator.ts';
import { type RaftNode, RaftStage, type RaftStageOptions } from './raft-harness.ts';
import {
  firewallPorts,
  Outside,
  type Reply,
  type RequestOptions,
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

/** What tells whoever waits that it is in vain. */
interface InVain {
  readonly never?: () => string | undefined;
  readonly lacking?: () => string | undefined;
}

export class Lab extends Sight {
  readonly #swarm: Swarm;
  readonly #limits: Limits;
  readonly #audience: Audience;
  readonly #operators = new Map<string, Operator>();
  readonly #clients: DockerClients;
  readonly #outside: Outside;
  /** The script's own chance: outside the world, which knows only what the script then does. */
  readonly #dice: Streams;

  constructor(swarm: Swarm, limits: Limits, audience: Audience) {
    super(swarm);
    this.#swarm = swarm;
    this.#limits = limits;
    this.#audience = audience;
    this.#dice = new Streams(swarm.world.seed, () => {});
    this.#clients = new DockerClients(swarm, audience, limits, () => this.#checkLimits());
    this.#outside = new Outside(swarm, audience, (what, condition, limit) =>
      this.until(what, condition, limit),
    );
  }

  /**
   * Evaluates a condition with docker commands restricted to reading, and answered at once.
   *
   * @internal
   */
  static readOnly(lab: Lab, condition: () => boolean): boolean {
    return lab.#clients.look(condition);
  }

  // Commands.

  /** The operator at the first machine: `manager1`, unless the machines have names of their own. */
  get #first(): Operator {
    return this.at(this.#swarm.machines[0]?.name ?? '');
  }

  /** The operator at a node: `lab.at('manager2').node.ls()`. */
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
   * Types a docker command at manager1: `lab.docker('service create -d --name web --replicas 3 nginx')`, or its words in a list. It has ended
   * when this returns. @returns what docker prints, without the last line break @throws Refusal with docker's text when it fails
   */
  docker(line: string | readonly string[], given: LineOptions = {}): string {
    return this.#first.docker(line, given);
  }

  /** Services, as commanded at manager1. */
  get service(): Operator['service'] {
    return this.#first.service;
  }

  /** Nodes, as commanded at manager1. */
  get node(): Operator['node'] {
    return this.#first.node;
  }

  /** Cluster volumes, as commanded at manager1. */
  get clusterVolume(): Operator['clusterVolume'] {
    return this.#first.clusterVolume;
  }

  /** Configs, as commanded at manager1. */
  get config(): Operator['config'] {
    return this.#first.config;
  }

  /** Secrets, as commanded at manager1. */
  get secret(): Operator['secret'] {
    return this.#first.secret;
  }

  /** The swarm itself, as commanded at manager1. */
  get swarm(): Operator['swarm'] {
    return this.#first.swarm;
  }

  /** Does something that may be refused: the text docker prints then, or undefined when it went well. */
  refusal(act: () => unknown): string | undefined {
    try {
      act();
      return undefined;
    } catch (error) {
      if (error instanceof Refusal) return error.message;
      throw error;
    }
  }

  // Images.

  /** Says what an image does, on every node or on one alone. Containers that exist keep what they have. */
  image(name: string, script: ImageScript, where: { readonly on?: string } = {}): void {
    checkOn('image', where);
    const { on } = where;
    if (on !== undefined) this.check([on]);
    this.#swarm.scriptImage(name, imageBehaviour(script), on);
    this.#audience.imaged?.(name, script, on);
  }

  /** The registry refuses every pull, or serves again. */
  registry(state: 'down' | 'up'): void {
    checkRegistry('the state of the registry', state);
    this.#swarm.setRegistryDown(state === 'down');
  }

  // Time.

  /** Lets time pass: `lab.wait('10s')`. */
  wait(time: string): void {
    this.#run(() => false, duration('wait', time));
  }

  /** Waits until a condition holds, which may only look, after every event. @throws ScenarioFailure when it does not within the limit */
  until(what: string, condition: () => boolean, limit = '2m'): void {
    this.#until(what, condition, limit);
  }

  /** @param inVain what tells why it will never come, for nobody acts while a script waits, and what was lacking when time was up */
  #until(what: string, condition: () => boolean, limit: string, { never, lacking }: InVain = {}): void {
    const vain = atChanges(this.#swarm, () => never?.());
    const isOver = () => condition() || vain() !== undefined;
    this.#clients.look(() => this.#run(isOver, duration('until', limit)));
    if (this.#clients.look(condition)) return;
    const early = vain();
    throw new WaitFailure(this.time, what, early === undefined ? limit : undefined, early ?? lacking?.());
  }

  /** Waits until a manager leads. Returns its name. */
  untilLeader(limit = '60s'): string {
    const never = () => neverLed(this.#swarm);
    this.#until('a leader', () => this.leader() !== undefined, limit, { never });
    return this.leader() ?? '';
  }

  /** Waits until a service, or every service, has the containers of all its tasks running and no update under way. */
  untilConverged(service?: string, limit = '5m'): void {
    const is = () => this.converged(service);
    this.#until(`${service ?? 'every service'} to converge`, is, limit, {
      never: () => neverConverges(this.#swarm, service),
      lacking: () => whatIsLacking(this.#swarm, service, (name) => this.converged(name)),
    });
  }

  untilNode(name: string, status: NodeState, limit = '2m'): void {
    this.check([name]);
    checkNodeState('the state of a node', status);
    const is = () => this.nodes().find((node) => node.name === name)?.status === status;
    const never = () => neverNode(this.#swarm, name, status);
    this.#until(`node ${name} to be ${status}`, is, limit, { never });
  }

  untilUpdate(service: string, state: UpdateState, limit = '10m'): void {
    checkUpdateState('the state of an update', state);
    const now = () => this.updateStatus(service)?.state;
    const never = () =>
      neverLed(this.#swarm) ?? neverBecomes(this.inspect(service), state) ?? neverAgain(now(), state);
    this.#until(`the update of ${service} to be ${state}`, () => now() === state, limit, { never });
  }

  #run(condition: () => boolean, limit: number): boolean {
    const { world } = this.#swarm;
    if (limit < 0) throw new ScenarioFailure(`at ${this.time}: time does not go backwards`);
    let held = false;
    const left = this.#limits.time - world.now;
    this.#swarm.runUntil(
      () => {
        held = condition();
        return held || world.handled >= this.#limits.events;
      },
      Math.min(limit, Math.max(left, 0)),
    );
    // A condition that holds at the last moment counts.
    if (!held) this.#checkLimits();
    return held;
  }

  #checkLimits(): void {
    const { world } = this.#swarm;
    if (world.now >= this.#limits.time) {
      throw new ScenarioFailure(
        `at ${this.time}: stopped, for the scenario has used all its virtual time; if it should run longer, set limits.time`,
      );
    }
    if (world.handled >= this.#limits.events) {
      throw new ScenarioFailure(
        `at ${this.time}: stopped, for the scenario has used all its ${this.#limits.events} events; if it should run longer, set limits.events`,
      );
    }
  }

  // Traffic.

  /** Networks, as commanded at manager1. */
  get network(): Operator['network'] {
    return this.#first.network;
  }

  /**
   * Sends requests until it is stopped: `lab.traffic({ to: 'worker2:8080', perSecond: 100 })` from a machine outside the swarm, or from a
   * container: `lab.traffic({ from: 'web.1', to: 'db' })`.
   */
  traffic(options: TrafficOptions): Traffic {
    return this.#outside.traffic(options);
  }

  /** Sends one request, and waits for its end: `lab.request('worker2:8080')`, `lab.request('db', { from: 'web.1' })`. */
  request(to: string, options: RequestOptions = {}): Reply {
    return this.#outside.request(to, options);
  }

  /** A load balancer outside the swarm, a machine of its own: requests go to `NAME:PORT`. */
  loadBalancer(name: string, options: LoadBalancerOptions): LoadBalancer {
    this.#checkNewName(name);
    const config = balancerConfig(options);
    this.check(config.backends.map(({ host }) => host));
    this.#swarm.addLoadBalancer(name, config);
    return new LoadBalancer(this.#swarm, name);
  }

  // Machines and chance.

  /** A new machine that is in no swarm: `lab.at('worker9').swarm.join(...)` puts it into one. */
  addMachine(name: string): void {
    this.#checkNewName(name);
    this.#swarm.addMachine({ name, role: 'worker' });
    this.#swarm.advance(0);
  }

  #checkNewName(name: string): void {
    if (!/^[a-z][a-z0-9-]*$/.test(name)) {
      throw new ScenarioFailure(
        `a machine's name is lower-case letters, digits and dashes, not ${JSON.stringify(name)}`,
      );
    }
    if (this.#swarm.world.hostNames().includes(name))
      throw new ScenarioFailure(`there is a machine ${name} already`);
  }

  /** A whole number from 0 to `bound` - 1, drawn by the seed: for scripts that play by chance. `purpose` names the stream. */
  draw(purpose: string, bound: number): number {
    if (!Number.isSafeInteger(bound) || bound < 1) {
      throw new ScenarioFailure(`draw needs a whole number from 1 as its bound, not ${bound}`);
    }
    return this.#dice.stream(`lab/${purpose}`).draw(bound);
  }

  /** Raft nodes beside the swarm, with the logs and terms given: every message arrives when the script says so. */
  raft(nodes: readonly RaftNode[], options: RaftStageOptions = {}): RaftStage {
    return new RaftStage(nodes, options, this.#audience);
  }

  // Faults.

  /** Power off: memory and what was not synced are gone. */
  crash(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'crash', host }));
  }

  /** Power on. */
  restart(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'restart', host }));
  }

  /** Power on, and the engines run after so long: `lab.boot('40s', 'worker1')`. Time does not pass meanwhile. */
  boot(time: string, ...hosts: string[]): void {
    const delay = duration('boot', time);
    if (delay < 0) throw new ScenarioFailure(`a machine needs no less than 0s to boot, not ${time}`);
    this.check(hosts);
    for (const host of hosts) this.#swarm.faultLater({ kind: 'restart', host }, delay);
  }

  /** Alive but not scheduled. */
  pause(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'pause', host }));
  }

  resume(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'resume', host }));
  }

  /** Empties the disks of machines that are down. */
  wipe(...hosts: string[]): void {
    for (const host of hosts) {
      this.check([host]);
      if (this.#swarm.world.isUp(host))
        throw new ScenarioFailure(`at ${this.time}: ${host} must be crashed before it is wiped`);
    }
    this.#each(hosts, (host) => ({ kind: 'wipe', host }));
  }

  /** Cuts machines off from everybody else, and from each other unless named together in a partition. */
  isolate(...hosts: string[]): void {
    for (const host of hosts) this.partition([host], this.#others([host]));
  }

  /** Cuts both directions between groups. */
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

  /** Cuts one direction: nothing from `from` reaches `to`. */
  cut(from: readonly string[], to: readonly string[]): void {
    this.#checkGroup(from);
    this.#checkGroup(to);
    this.#fault({ kind: 'cut', from, to });
  }

  /** Mends every cut. */
  heal(): void {
    this.#fault({ kind: 'heal' });
  }

  /** A firewall at a machine drops what arrives there on a port: `lab.closePort('worker1', '4789/udp')`. Without a protocol, on all. */
  closePort(host: string, port: string): void {
    this.check([host]);
    for (const each of firewallPorts(port)) this.#fault({ kind: 'close', host, port: each });
  }

  openPort(host: string, port: string): void {
    this.check([host]);
    for (const each of firewallPorts(port)) this.#fault({ kind: 'open', host, port: each });
  }

  /** Makes links slow or lossy, both directions between the machines named. */
  link(between: readonly string[], and: readonly string[], options: LinkOptions): void {
    this.#checkGroup(between);
    this.#checkGroup(and);
    const settings = linkSettings(options);
    this.#fault({ kind: 'link', from: between, to: and, settings });
    this.#fault({ kind: 'link', from: and, to: between, settings });
  }

  /** A clock that runs at `percent` of the right speed from now on, and jumps by `offset`. */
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
    this.#swarm.fault(fault);
    this.#checkLimits();
  }

  #others(hosts: readonly string[]): readonly string[] {
    return this.#swarm.world.hostNames().filter((name) => !hosts.includes(name));
  }

  // Saying and promising.

  /**
   * Tells in the story why something is as it is, and returns it as data: a task (`web.3`, or its ID), a node, a service, `election`,
   * `election 2`, `leader` or `last`; `placement web.3` and `why-not worker2 for web.3` tell of nodes and filters. The run is made again
   * for it, and changed by nothing. @throws ScenarioFailure for any other subject
   */
  explain(subject: string): Explanation {
    const explanation = explain(this.#swarm.world, subject);
    this.#audience.say(explanationText(explanation));
    return explanation;
  }

  /** A line of the story. */
  say(text: string): void {
    this.#audience.say(text);
  }

  /** A promise of the scenario: it fails when this does not hold. */
  expect(promise: string, holds: boolean): void {
    if (!holds) throw new ScenarioFailure(`at ${this.time}: expected that ${promise}`);
    this.#audience.kept(promise);
  }

  /** A promise about a value. */
  expectEqual(what: string, found: unknown, expected: unknown): void {
    const foundText = JSON.stringify(found);
    const expectedText = JSON.stringify(expected);
    if (foundText !== expectedText) {
      throw new ScenarioFailure(`at ${this.time}: ${what}: expected ${expectedText}, found ${foundText}`);
    }
    this.#audience.kept(`${what}: ${expectedText}`);
  }
}
