// A world somebody works in by commands, line by line: its swarm, what has been told of it, the engines that docker clients reach, and the
// fibers that wait in it. The world can be exchanged for another, a saved one or a new one; then whatever waited in the old one ends.

import { ScenarioFailure } from '../base/failure.ts';
import { endless, Fibers } from '../base/fibers.ts';
import { standardEpoch } from '../base/time.ts';
import { Swarm } from '../cluster/swarm.ts';
import type { SwarmTypes } from '../cluster/types.ts';
import { type DockerConfig, emptyConfig } from '../docker/process.ts';
import { createEngine, createReadOnlyEngine } from '../engine/engine.ts';
import type { Endpoint } from '../engine/http.ts';
import { ReadOnlyViolation } from '../engine/node.ts';
import { listOf } from '../explain/explanation.ts';
import { watchInvariants } from '../invariants/harness/watch.ts';
import { clusterShape } from '../lab/cluster.ts';
import { formSwarm } from '../lab/form-swarm.ts';
import { Lab } from '../lab/lab.ts';
import type { Audience } from '../lab/listener.ts';
import { Outside } from '../lab/traffic.ts';
import type { Beginning } from '../lab/world-setup.ts';
import { Story, type StoryKind, type StoryLine } from '../observe/story.ts';
import { assert } from '../sim/assert.ts';
import { createTrace } from '../sim/trace.ts';
import type { Watcher } from '../sim/world.ts';
import { Subjects } from './conditions/subjects.ts';
import type { Plan } from './plan/plan.ts';
import { TypedLines } from './plan/typed-lines.ts';
import { Properties } from './properties/properties.ts';
import { openSession, sessionText } from './saved-session.ts';

export type { Beginning } from '../lab/world-setup.ts';

export interface SessionOptions {
  /** Microseconds since 1970 at virtual time 0, as clients are to see it at virtual time `now`; default `standardEpoch`. */
  readonly epoch?: (now: number) => number;
  /** Checks after every event what must always hold. */
  readonly invariants?: boolean;
  /** Told of every line of the trace. */
  readonly trace?: (line: string) => void;
}

export class Session {
  readonly #epoch: (now: number) => number;
  readonly #invariants: boolean;
  readonly #trace: ((line: string) => void) | undefined;
  readonly #listeners = new Set<(line: StoryLine) => void>();
  readonly #entered: (() => void)[] = [];
  #beginning: Beginning;
  #swarm: Swarm;
  #lab: Lab;
  #outside: Outside;
  #fibers: Fibers;
  #subjects: Subjects;
  #story = new Story((line) => this.#hear(line));
  #told: StoryLine[] = [];
  #typed: TypedLines | undefined = new TypedLines();
  /** The engines of each world's machines. They run from its beginning: what they tell of events begins there. */
  readonly #engines = new WeakMap<Swarm, Map<string, Endpoint>>();
  /** Worlds put aside, as text, by name. */
  readonly forks = new Map<string, string>();
  /** What the docker client keeps in its user's home. */
  readonly docker: DockerConfig = emptyConfig();

  constructor(
    beginning: Beginning,
    { epoch = () => standardEpoch, invariants = false, trace }: SessionOptions = {},
  ) {
    this.#epoch = epoch;
    this.#invariants = invariants;
    this.#trace = trace;
    this.#beginning = beginning;
    this.#swarm = this.#create(beginning);
    this.#lab = this.#labOf(this.#swarm);
    this.#outside = this.#outsideOf(this.#swarm);
    this.#fibers = new Fibers(this.#swarm);
    this.#subjects = new Subjects(this.#swarm);
    this.machinesChanged();
  }

  get swarm(): Swarm {
    return this.#swarm;
  }

  get lab(): Lab {
    return this.#lab;
  }

  /** Those who send requests to services. Nothing of it waits. */
  get outside(): Outside {
    return this.#outside;
  }

  get fibers(): Fibers {
    return this.#fibers;
  }

  /** The names that conditions may use in this world. */
  get subjects(): Subjects {
    return this.#subjects;
  }

  get beginning(): Beginning {
    return this.#beginning;
  }

  /** Microseconds since 1970, now. */
  get date(): number {
    return this.#epoch(this.#swarm.world.now) + this.#swarm.world.now;
  }

  /** The engine of a machine. @throws ScenarioFailure when there is no such machine */
  engine(host: string): Endpoint {
    const engine = this.#engines.get(this.#swarm)?.get(this.machine(host));
    assert(engine !== undefined, 'every machine has an engine');
    return engine;
  }

  /** The engine of a machine for a condition: it answers in the same moment if it can, and is not asked to change anything. */
  look(host: string): Endpoint {
    const engine = this.engine(host);
    const epoch = () => this.#epoch(this.#swarm.world.now);
    const look = createReadOnlyEngine(this.#swarm, host, { epoch });
    return {
      *request(request) {
        try {
          return yield* look.request(request);
        } catch (error) {
          // Some answers take time, as logs do.
          if (error instanceof ReadOnlyViolation && request.method === 'GET')
            return yield* engine.request(request);
          throw error;
        }
      },
    };
  }

  /** The name of a machine with an engine. @throws ScenarioFailure when there is none of that name */
  machine(name: string): string {
    return among(
      this.#swarm.machines.map((machine) => machine.name),
      name,
    );
  }

  /** The name of anything that faults may hit: a machine, the registry, a load balancer. @throws ScenarioFailure when there is none */
  host(name: string): string {
    return among(this.#swarm.world.hostNames(), name);
  }

  /** Goes on in another world, from its beginning. */
  begin(beginning: Beginning): void {
    const [told, story] = [this.#told, this.#story];
    let swarm: Swarm;
    try {
      swarm = this.#create(beginning);
    } catch (error) {
      // There is no such world: this one goes on.
      [this.#told, this.#story] = [told, story];
      throw error;
    }
    this.#beginning = beginning;
    this.#typed = this.#typed?.inNewWorld() ?? new TypedLines();
    this.#enter(swarm);
  }

  /** Is told whenever the session has gone on in another world. */
  onWorld(listener: () => void): void {
    this.#entered.push(listener);
  }

  /** The text of a file that `load` reads, in this release and every later one. */
  save(): string {
    return this.saveAt(this.#swarm);
  }

  /** The same of an earlier moment. */
  saveAt(swarm: Swarm): string {
    const story = this.#told.filter(({ at }) => at <= swarm.world.now);
    const lines = this.#typed?.until(swarm.world.now);
    return sessionText({ beginning: this.#beginning, story, swarm: swarm.save(), ...(lines && { lines }) });
  }

  /** Goes on in a saved world. @throws ScenarioFailure when it is none of ours; then nothing has changed */
  load(text: string): void {
    const { beginning, story, swarm, lines } = openSession(text);
    this.#beginning = beginning;
    this.#typed = lines && new TypedLines(lines);
    for (const watcher of this.#watchers(story)) swarm.watch(watcher);
    const state = swarm.state();
    if (state !== undefined) this.#story.meet(state);
    this.#story.resume(swarm);
    if (this.#invariants) watchInvariants(swarm);
    this.#enter(swarm);
  }

  /** Goes on in a copy of the world that another session is in now. What waits there stays there. */
  copy(other: Session): void {
    const swarm = other.swarm.at(other.swarm.world.fork());
    this.#beginning = other.#beginning;
    this.#typed = other.#typed && new TypedLines(other.#typed.until(swarm.world.now));
    for (const watcher of this.#watchers(other.story)) swarm.watch(watcher);
    this.#story.resume(swarm);
    if (this.#invariants) watchInvariants(swarm);
    this.#enter(swarm);
  }

  // What somebody does.

  /** What was typed in this world; undefined for one that was saved without it. */
  get typed(): TypedLines | undefined {
    return this.#typed;
  }

  /** The plan of all that was typed in this world, up to now. @throws ScenarioFailure when nobody knows that */
  get plan(): Plan {
    if (this.#typed !== undefined) return this.#typed.plan(this.#beginning, this.#swarm.world.now);
    throw new ScenarioFailure(
      'this world was saved by a release that did not keep what was typed: there is no plan of it',
    );
  }

  readonly properties = new Properties(this);

  // The story.

  /** Those who act in the story and were introduced to whoever reads it at a screen. */
  readonly introduced = new Set<string>();

  /** How many assertions and properties held, in all worlds of the session. */
  heldCount = 0;
  /** The messages of the `lab expect` commands that failed. */
  readonly failedAssertions: string[] = [];

  /** Everything told so far. */
  get story(): readonly StoryLine[] {
    return this.#told;
  }

  /** Hears every line from now on. Returns what ends that. */
  listen(listener: (line: StoryLine) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** A line of the story that is no event of the world. */
  tell(kind: StoryKind, who: string, text: string): void {
    this.#story.tell(this.#swarm.world.now, kind, who, text);
  }

  #hear(line: StoryLine): void {
    this.#told.push(line);
    if (line.kind === 'kept') this.heldCount += 1;
    // Nobody reads further back, and a session may last.
    if (this.#told.length > mostTold) this.#told = this.#told.slice(-mostTold / 2);
    for (const listener of this.#listeners) listener(line);
  }

  #create({ seed, cluster, fresh }: Beginning): Swarm {
    const shape = clusterShape(cluster);
    const swarm = Swarm.create(seed, shape, this.#watchers());
    if (this.#invariants) watchInvariants(swarm);
    this.#startEngines(swarm);
    if (!fresh) formSwarm(swarm, cluster);
    return swarm;
  }

  /** Every world has a story of its own. @param told what there is of it */
  #watchers(told: readonly StoryLine[] = []): readonly Watcher<SwarmTypes>[] {
    this.#told = [...told];
    this.#story = new Story((line) => this.#hear(line));
    return this.#trace === undefined ? [this.#story] : [this.#story, createTrace<SwarmTypes>(this.#trace)];
  }

  #enter(swarm: Swarm): void {
    this.#fibers.leave();
    this.#swarm = swarm;
    this.#lab = this.#labOf(swarm);
    this.#outside = this.#outsideOf(swarm);
    this.#fibers = new Fibers(swarm);
    this.#subjects = new Subjects(swarm);
    this.machinesChanged();
    for (const listener of this.#entered) listener();
  }

  #labOf(swarm: Swarm): Lab {
    return new Lab(swarm, endless, this.#audience());
  }

  #outsideOf(swarm: Swarm): Outside {
    return new Outside(swarm, this.#audience(), () => {
      throw new Error('a session waits in fibers alone');
    });
  }

  #audience(): Audience {
    const tell = (kind: StoryKind) => (who: string, text: string) => this.tell(kind, who, text);
    return {
      say: (text) => this.tell('say', '', text),
      told: tell('raft'),
      requested: tell('request'),
      kept: (promise) => this.tell('kept', '', promise),
      typed: (host, command) => this.tell('command', 'operator', `on ${host}: ${command}`),
      refused: tell('trouble'),
    };
  }

  /** Those of machines that have none yet. */
  #startEngines(swarm: Swarm): void {
    const engines = this.#engines.get(swarm) ?? new Map<string, Endpoint>();
    this.#engines.set(swarm, engines);
    const epoch = () => this.#epoch(swarm.world.now);
    for (const { name } of swarm.machines) {
      if (!engines.has(name)) engines.set(name, createEngine(swarm, name, { epoch }));
    }
  }

  /** Every machine has an engine, and is a context of its name, so that `docker --context worker1 ps` asks it. */
  machinesChanged(): void {
    this.#startEngines(this.#swarm);
    for (const { name } of this.#swarm.machines) {
      this.docker.contexts.set(name, { description: `the engine of ${name}`, host: engineAddress(name) });
    }
  }
}

function among(names: readonly string[], name: string): string {
  if (names.includes(name)) return name;
  throw new ScenarioFailure(`there is no machine ${name}; there are ${listOf(names, mostNamed)}`);
}

/** Machines that one sentence names. */
const mostNamed = 20;

/** Lines of the story that are kept. */
const mostTold = 100_000;

/** Where a docker client finds the engine of a machine, inside as outside. */
export function engineAddress(machine: string, port = 2375): string {
  return `tcp://127.0.0.1:${port}/${machine}`;
}
