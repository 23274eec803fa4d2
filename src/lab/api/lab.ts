// The lab object that a scenario's script receives. Every method is synchronous, and virtual time passes only
// inside the calls that run a command or wait. It inherits its queries from `Inspector`, and the
// rest of its methods from `Waiter`, `LabFaults`, `LabRaft`, `LabListeners` and `LabAssertions`.

import { assert } from '../../simulation/sim/assert.ts';
import { copyPlain } from '../../simulation/sim/copy.ts';
import { plainSeed } from '../../simulation/sim/seed.ts';
import { Rejection, ScenarioFailure } from '../base/failure.ts';
import { callback, discardIfPromise, nameIn, number, options, text } from '../base/validate.ts';
import type { Explanation } from '../explain/explanation.ts';
import { explanationText } from '../explain/text.ts';
import { type RequestOptions, RequestSender, type TrafficOptions } from '../observe/request-sender.ts';
import { storyLines } from '../observe/story/story-text.ts';
import type { Reply, Traffic } from '../observe/traffic.ts';
import { explainSession } from '../operations/explain.ts';
import { type Status, statusOf, whyNotSubject } from '../operations/questions.ts';
import type { NewMachineOptions } from '../operations/setup.ts';
import {
  addMachine,
  checkMachine,
  defineImage,
  defineProgram,
  removeMachine,
  setLoadBalancer,
} from '../operations/setup.ts';
import { storyOf } from '../operations/story.ts';
import { fork, loadWorld } from '../operations/worlds.ts';
import type { CustomProperty } from '../properties/stated-property.ts';
import { checkSay, type SayOptions } from '../session/narrator.ts';
import type { Plan } from '../session/plan/plan.ts';
import { Session } from '../session/session.ts';
import type { CheckedPull, ImageScript } from '../setup/image.ts';
import type { LoadBalancer, LoadBalancerOptions } from '../setup/load-balancer.ts';
import type { ProgramScript } from '../setup/program.ts';
import { isVariableName } from '../setup/settings.ts';
import { tickFlags } from '../setup/ticks.ts';
import { LabAssertions } from './assertions.ts';
import type { LabProperty } from './custom-property.ts';
import { customProperty } from './custom-property.ts';
import { type LineOptions, Operator } from './operator.ts';

const checkOn = options<{ readonly on?: string }>({ on: text });

/**
 * `lines.forEach(lab.say, lab)` passes an index or a key in place of the options. The compiler accepts a number or a
 * string for a type with only optional members once that type is intersected with an empty one.
 */
type SayOptionsOrKey = SayOptions & Record<never, never>;

/**
 * Runs commands, injects faults, advances virtual time and checks assertions in one simulated swarm.
 *
 * Most tests need only `docker`, `service`, `atLeader`, `image`, `crash`, `repair`, `wait`, `untilConverged`,
 * `expect`, `property`, `alive` and `explain`. `running` is the managers' view of the tasks, while `alive` and
 * the condition `SERVICE.running` are the truth.
 */
export class Lab extends LabAssertions {
  readonly #operators = new Map<string, Operator>();
  readonly #traffic: Traffic[] = [];

  /**
   * Converts a property that is declared outside a workload. Its condition gets a separate lab object.
   * @internal
   */
  static propertyOf(property: LabProperty): CustomProperty {
    return customProperty(property, (session) => {
      assert(session instanceof Session, 'properties are evaluated in a session');
      const lab = new Lab(session);
      return { lab, readOnly: (call, read) => lab.clients.evaluate(call, read) };
    });
  }

  /**
   * Copies the state that a lab object keeps outside its session to a clone.
   * @internal
   * @throws ScenarioFailure if the original has traffic or a listener
   */
  static continueFrom(original: Lab, clone: Lab): void {
    if (original.#traffic.some(({ isSending }) => isSending))
      throw new ScenarioFailure(
        'traffic would count nothing in a clone: stop it first, and start it in each clone',
      );
    clone.driver.continueFrom(original.driver);
    clone.clients.config = copyPlain(original.clients.config);
  }

  get #session(): Session {
    return this.driver.session;
  }

  get #requests(): RequestSender {
    return new RequestSender(
      this.#session.swarm,
      (who, line) => this.#session.addStoryLine('request', who, line),
      (what, condition, limit) => this.driver.events.whileActing(() => this.until(what, condition, limit)),
      (options) => this.#session.narrator?.onRequests(options),
    );
  }

  // Commands.

  /** The operator on the first machine: `manager1`, unless the cluster sets other names. */
  get #first(): Operator {
    return this.at(this.#session.swarm.machines[0]?.name ?? '');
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

  /** Waits for a stable leader, and runs commands on it: `lab.atLeader().service.scale('web', 3)`. */
  atLeader(): Operator {
    return this.at(this.driver.events.whileActing(() => this.untilStableLeader()));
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

  /** `docker stack` commands, run on the first manager. */
  get stack(): Operator['stack'] {
    return this.#first.stack;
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
    callback('the argument of lab.rejection', act);
    try {
      if (discardIfPromise(act()))
        throw new ScenarioFailure('the argument of lab.rejection must not be async');
      return undefined;
    } catch (error) {
      if (error instanceof Rejection) return error.message;
      throw error;
    }
  }

  // Images.

  /** Defines how an image behaves, on every node or only `on` one. Existing containers are not affected. */
  image<Pull extends string = string>(
    name: string,
    script: ImageScript & { readonly pull?: CheckedPull<Pull> } = {},
    where: { readonly on?: string } = {},
  ): void {
    checkOn('image', where);
    this.driver.call(defineImage, name, script, where.on);
    this.driver.context.recorder?.image(name, script, where.on);
  }

  /** Describes the program of a service, whatever image it runs. Settings of `lab.image` take precedence. */
  program(service: string, script: ProgramScript): void {
    this.driver.call(defineProgram, service, script);
    this.driver.context.recorder?.program(service, script);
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
    const traffic = this.#requests.traffic(options, (host) =>
      this.#session.notSimulated.add({
        kind: 'simplification',
        id: 'lost-client',
        isIncidental: true,
        subject: host,
        what: `traffic from ${host} stopped with that machine, and the requests that were never sent do not count as failed`,
        remedy: 'send from outside the swarm, or state "SERVICE.success = 100% from CLIENT"',
      }),
    );
    this.#traffic.push(traffic);
    return traffic;
  }

  /**
   * Sends one request and waits for its result: `lab.request('worker2:8080')`, or
   * `lab.request('db', { from: 'web.1' })`.
   */
  request(to: string, options: RequestOptions = {}): Reply {
    text('the address of a request', to);
    this.#session.properties.assertions.onLateRequest(to.replace(/:.*/, ''));
    return this.#requests.request(to, options);
  }

  /** Adds an external load balancer on its own machine, or replaces the one of that name. It listens at `NAME:PORT`. */
  loadBalancer(name: string, options: LoadBalancerOptions): LoadBalancer {
    return this.driver.call(setLoadBalancer, name, options);
  }

  // Machines and randomness.

  /** Adds a machine. With a `role`, it joins the swarm: `lab.addMachine('worker9', { role: 'worker' })`. */
  addMachine(name: string, given: NewMachineOptions = {}): void {
    nameIn('addMachine', name);
    checkMachine('addMachine', given);
    const { driver } = this;
    const { role = 'none', engineLabels = {} } = given;
    const labels = Object.entries(engineLabels).flatMap((label) => ['--engine-label', label.join('=')]);
    driver.recordAs(['node', 'add', '--role', role, ...labels, ...tickFlags(given), name], () =>
      driver.run(addMachine, name, given, driver),
    );
  }

  /** Powers a machine off and erases its disk. The swarm lists its node as down until `lab.node.remove`. */
  removeMachine(name: string): void {
    this.driver.call(removeMachine, name);
  }

  /** The seed of the run. A clone that was given a seed returns that seed. */
  get seed(): string {
    return plainSeed(this.#session.seeds.at(-1) ?? '');
  }

  /** Returns a random integer from 0 to `bound` - 1, determined by the seed. `purpose` names the random stream. */
  random(purpose: string, bound: number): number {
    number('the bound of lab.random', bound);
    if (!Number.isSafeInteger(bound) || bound < 1) {
      throw new ScenarioFailure(`the bound of lab.random must be a positive integer, not ${bound}`);
    }
    return this.#session.random(purpose, bound);
  }

  /**
   * The value that `--set`, `--vary` or the option `set` gives to a variable, or else `fallback`:
   * `lab.wait(lab.variable('PAUSE', '30s'))`.
   * @param name in capitals
   */
  variable(name: string, fallback: string): string {
    text('the name of lab.variable', name);
    text('the default of lab.variable', fallback);
    if (!isVariableName(name))
      throw new ScenarioFailure(
        `the name of lab.variable must be in capitals, such as PAUSE, not ${JSON.stringify(name)}`,
      );
    return this.#session.variables.read(name) ?? fallback;
  }

  // Worlds.

  /** Keeps a copy of the world under a name. `loadWorld` goes back to it, any number of times. */
  fork(name: string): void {
    fork(this.#session, name);
  }

  /** The whole world as the text of a saved session, which `loadWorld` and `swarmlab shell --load` open. */
  save(): string {
    return this.#session.save();
  }

  /** Continues in another world. @param world the name of a fork, or the text of a saved session */
  loadWorld(world: string): void {
    if (this.#traffic.some(({ isSending }) => isSending))
      throw new ScenarioFailure(
        'traffic would count nothing in another world: stop it first, and start it again there',
      );
    this.driver.call(loadWorld, world, () => {
      if (world.trimStart().startsWith('{')) return world;
      throw new ScenarioFailure(
        `there is no fork ${world}: make one with lab.fork, or pass the text of a saved session`,
      );
    });
  }

  /** The commands and faults of this world so far, as a plan. */
  plan(): Plan {
    return this.#session.plan;
  }

  // Questions and output.

  /** The leader, the machines and the services, as `lab status` shows them. */
  status(): Status {
    return statusOf(this.#session);
  }

  /**
   * Explains why a task or service is not on a node, `lab.whyNot('worker2', 'web')`, or on any:
   * `lab.whyNot('web')`.
   */
  whyNot(nodeOrSubject: string, subject?: string): Explanation {
    text('the first argument of lab.whyNot', nodeOrSubject);
    if (subject !== undefined) text('the second argument of lab.whyNot', subject);
    return this.explain(whyNotSubject(this.#session, nodeOrSubject, subject));
  }

  /**
   * Explains the causes of a state in the story, and returns the explanation as data that prints as its text. The
   * run is replayed for this and does not change.
   * @param subject a task (`web.3`, or its ID), a node, a service, a stack, `election`, `election 2`, `leader`,
   * `last`, `placement web.3` or `why-not worker2 for web.3`. Default: whatever is or was wrong
   * @throws ScenarioFailure for any other subject
   */
  explain(subject = ''): Explanation {
    text('the subject of lab.explain', subject);
    const explanation = explainSession(this.#session, subject);
    const printed = explanationText(explanation);
    this.#session.addStoryLine('say', '', printed);
    return printingAs(this.#masked(printed), explanation);
  }

  /** The story of the run so far, as `lab story --all` prints it. The run may be replayed for this, and does not change. */
  story(): string;
  story(...more: readonly unknown[]): string {
    if (more.length > 0)
      throw new ScenarioFailure('lab.story takes no arguments: slice the lines of its text');
    return this.#masked(storyLines(storyOf(this.#session)));
  }

  #masked(printed: string): string {
    return this.#session.valueWatcher?.maskedWhole(printed) ?? printed;
  }

  /** Adds a line of narration to the story, and starts a chapter. */
  say(text: string, given?: SayOptionsOrKey): void;
  say(text: string, given: SayOptionsOrKey = {}, collection?: unknown): void {
    const isCallback = typeof given === 'number' || collection !== undefined;
    if (!isCallback) checkSay('say', given);
    this.#session.say(text, isCallback ? {} : given);
  }
}

/** Copies `data` so that template literals and `console.log` show `printed`. JSON and deep equality see the data. */
function printingAs<Data extends object>(printed: string, data: Data): Data {
  const method = { value: () => printed, writable: true, configurable: true };
  return Object.defineProperties(
    { ...data },
    { toString: method, [Symbol.for('nodejs.util.inspect.custom')]: method },
  );
}
