// The lab object that a scenario's script receives. Every method is synchronous, and virtual time passes only
// inside the calls that run a command or wait. It inherits its queries from `Inspector`, its waits from `Waiter`
// and its faults from `LabFaults`.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { makeLabels } from '../../simulation/model/labels.ts';
import { Streams } from '../../simulation/sim/random.ts';
import { Rejection, ScenarioFailure } from '../base/failure.ts';
import type { Limits } from '../base/fibers.ts';
import { oneOf, options, text } from '../base/validate.ts';
import { explain } from '../explain/explain.ts';
import type { Explanation } from '../explain/explanation.ts';
import { explanationText } from '../explain/text.ts';
import { type Background, emptyBackground } from './background.ts';
import type { MachineRequest } from './cluster.ts';
import { LabFaults } from './faults.ts';
import { type ImageScript, imageBehaviour } from './image.ts';
import { checkNewMachine } from './limits.ts';
import type { LabListener } from './listener.ts';
import { balancerConfig, LoadBalancer, type LoadBalancerOptions } from './load-balancer.ts';
import { type LineOptions, Operator } from './operator.ts';
import { RaftHarness, type RaftHarnessOptions, type RaftNode } from './raft-harness.ts';
import {
  type Reply,
  type RequestOptions,
  RequestSender,
  type Traffic,
  type TrafficOptions,
} from './traffic.ts';

const checkOn = options<{ readonly on?: string }>({ on: text });
const checkRegistry = oneOf('down', 'up');

/** Runs commands, injects faults, advances virtual time and checks assertions in one simulated swarm. */
export class Lab extends LabFaults {
  readonly #swarm: Swarm;
  readonly #listener: LabListener;
  readonly #background: Background;
  readonly #operators = new Map<string, Operator>();
  readonly #requests: RequestSender;
  /** The script's random streams. They are outside the world, which records only what the script does. */
  readonly #random: Streams;

  constructor(swarm: Swarm, limits: Limits, listener: LabListener, background = emptyBackground(swarm)) {
    super(swarm, limits, listener, background);
    this.#background = background;
    this.#swarm = swarm;
    this.#listener = listener;
    this.#random = new Streams(swarm.world.seed, () => {});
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
    return lab.clients.readOnly(condition);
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
      operator = new Operator(host, this.clients);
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
  addMachine(name: string, { engineLabels }: Pick<MachineRequest, 'engineLabels'> = {}): void {
    checkNewMachine(this.#swarm, name);
    this.#swarm.addMachine({
      name,
      role: 'worker',
      ...(engineLabels && { engineLabels: makeLabels(Object.entries(engineLabels)) }),
    });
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

  /**
   * `lab.faults.begin()` starts the fault schedule of a campaign while the script continues. Without the call,
   * faults begin when the script ends. In a run without a schedule it does nothing.
   */
  get faults(): { begin(): void } {
    return { begin: () => this.#background.faults.begin() };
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
