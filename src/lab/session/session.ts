// A session: a simulated world that is driven by commands, with its story (the readable log of events), the
// engines that docker clients connect to, and the fibers (coroutines in virtual time) that run in it. The
// world can be replaced by a new or saved one, which cancels those fibers.

import { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes, SwarmWorld } from '../../simulation/cluster/types.ts';
import { type DockerConfig, emptyConfig } from '../../simulation/docker/process.ts';
import { createEngine, createReadOnlyEngine } from '../../simulation/engine/engine.ts';
import type { Endpoint } from '../../simulation/engine/http.ts';
import { ReadOnlyViolation } from '../../simulation/engine/node.ts';
import { standardView, type View } from '../../simulation/engine/view.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { readClock } from '../../simulation/sim/clock.ts';
import { Streams } from '../../simulation/sim/random.ts';
import { createTrace } from '../../simulation/sim/trace.ts';
import type { Watcher } from '../../simulation/sim/world.ts';
import type { ErrorFact } from '../base/error-fact.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import { Fibers } from '../base/fibers.ts';
import { text } from '../base/validate.ts';
import { listOf } from '../base/wording.ts';
import { DataObserver } from '../observe/data/observer.ts';
import { watchFirstTasks } from '../observe/first-tasks.ts';
import { watchFailedTasks } from '../observe/forgotten-failures.ts';
import { Inspector } from '../observe/inspector.ts';
import { NotSimulatedList } from '../observe/not-simulated.ts';
import { RequestSender } from '../observe/request-sender.ts';
import type { StoryKind, StoryLine } from '../observe/story/story.ts';
import { Subjects } from '../properties/conditions/subjects.ts';
import type { PropertyHost } from '../properties/host.ts';
import { PortableProperties } from '../properties/portable-properties.ts';
import { type ClusterRequest, clusterShape } from '../setup/cluster.ts';
import { formSwarm } from '../setup/form-swarm.ts';
import { isSelector, layoutOf, selectMachines } from '../setup/layout.ts';
import type { WorldSetup } from '../setup/world-setup.ts';
import { Checks } from './checks.ts';
import { ExerciseSecrets } from './exercise-secrets.ts';
import { FaultInjector, type FaultSource } from './faults/injector.ts';
import { type Feature, type FeatureClass, Features } from './features.ts';
import { InvariantWatch } from './invariant-watch.ts';
import { captionOf, type Narrator, type SayOptions } from './narrator.ts';
import { CommandHistory } from './plan/command-history.ts';
import type { Plan } from './plan/plan.ts';
import { EarlierRaces, harmlessExcept, type MetRace, racesMetIn } from './races.ts';
import { RunningCommands } from './running-commands.ts';
import { openSession, type SessionContent, sessionText } from './saved-session.ts';
import { chosenSeed } from './seed-format.ts';
import { withSettingsOf } from './settings.ts';
import { StoryLog } from './story-log.ts';
import type { ValueWatcher } from './value-watcher.ts';
import { VariableSettings } from './variables.ts';

export type { WorldSetup as Beginning } from '../setup/world-setup.ts';

export interface SessionOptions {
  /** Checks the invariants after every event. Default: false. */
  readonly invariants?: boolean;
  /** Called with each line of the trace. */
  readonly trace?: (line: string) => void;
  /** Called with each new or loaded world, before it runs. */
  readonly onStart?: (world: SwarmWorld) => void;
  /** Called with each line of the story, from the forming of the first swarm on. */
  readonly onLine?: (line: StoryLine) => void;
  /** False leaves the events of the world out of the story, which is faster. Default: true. */
  readonly hasStory?: boolean;
  /** The faults that `faults` injects once they begin. Default: none. */
  readonly faults?: FaultSource | undefined;
  /** Every new world gets the first seed, whatever `lab cluster` and `lab seed` say. Default: false. */
  readonly keepsSeed?: boolean;
  /** The first value of `Session.amendService`. */
  readonly amendService?: ServiceAmendment | undefined;
}

/** Why a service is amended. `definition` means that the workload creates it, or deploys it from a stack file. */
export type ServiceOccasion = 'saved swarm' | 'definition' | 'update';

export type ServiceAmendment = (spec: ServiceSpec, occasion: ServiceOccasion) => ServiceSpec;

/** The tools that belong to one world, and are replaced with it. */
interface WorldTools {
  readonly inspector: Inspector;
  /** The workload's random streams. They are outside the world, which records only what the workload does. */
  readonly random: Streams;
  readonly outside: RequestSender;
  readonly fibers: Fibers;
  readonly subjects: Subjects;
}

export class Session implements PropertyHost {
  /** How the engines show dates and process IDs. It has no effect on the world. */
  view: View = standardView;
  /** Changes the cluster of every new world, whatever `lab cluster` says. */
  amendCluster: (cluster: ClusterRequest) => ClusterRequest = (cluster) => cluster;
  /** Changes each service that a client creates or updates, to try out a fix. */
  amendService: ServiceAmendment | undefined;
  valueWatcher: ValueWatcher | undefined;
  /** Set while the run is recorded as chapters. */
  narrator: Narrator | undefined;
  /** Called when a wait of the workload succeeds. Waits stay out of the story, which is saved and printed as JSON. */
  onWaitMet: ((what: string) => void) | undefined;
  /** The latest error of a `lab` command as structured data, if the error provides that. */
  errorFact: ErrorFact | undefined;

  readonly #options: SessionOptions;
  readonly #features = new Features<Session>(this);
  readonly #worldListeners: (() => void)[] = [];
  readonly #story: StoryLog;
  #beginning: WorldSetup;
  #swarm: Swarm;
  #tools: WorldTools;
  #history: CommandHistory | undefined = new CommandHistory();

  readonly faults: FaultInjector;
  readonly variables = this.feature(VariableSettings);
  readonly secrets = this.feature(ExerciseSecrets);
  readonly checks = new Checks();
  /** The docker client's configuration (`~/.docker`). */
  readonly docker: DockerConfig = emptyConfig();
  /** What was asked for and not simulated, in all worlds of the session. */
  readonly notSimulated = new NotSimulatedList();
  readonly properties = new PortableProperties(this);
  readonly commands = new RunningCommands(this);

  constructor(beginning: WorldSetup, options: SessionOptions = {}) {
    this.#options = options;
    this.amendService = options.amendService;
    this.#story = new StoryLog(this.hasStory ? undefined : () => this.#swarm.world.handled);
    if (options.onLine !== undefined) this.listen(options.onLine);
    this.faults = new FaultInjector(this, options.faults);
    this.#beginning = beginning;
    this.#swarm = this.#create(beginning);
    this.#tools = this.#toolsOf(this.#swarm);
    this.machinesChanged();
    this.faults.setInitialRaces();
  }

  /** The state that a feature keeps in this session. */
  feature<T extends Feature>(featureClass: FeatureClass<Session, T>): T {
    return this.#features.get(featureClass);
  }

  /** Whether `story` has the events of the world. */
  get hasStory(): boolean {
    return this.#options.hasStory ?? true;
  }

  get swarm(): Swarm {
    return this.#swarm;
  }

  /** The races that the run has met, in all worlds of the session. */
  get metRaces(): readonly MetRace[] {
    return [...this.feature(EarlierRaces).met, ...racesMetIn(this.#swarm)];
  }

  get inspector(): Inspector {
    return this.#tools.inspector;
  }

  /** An integer from 0 to `bound` - 1, from the random stream of a purpose. */
  random(purpose: string, bound: number): number {
    return this.#tools.random.stream(`lab/${purpose}`).draw(bound);
  }

  /** Sends client requests to services. Its blocking methods must not be used in a session. */
  get outside(): RequestSender {
    return this.#tools.outside;
  }

  get fibers(): Fibers {
    return this.#tools.fibers;
  }

  /** The names that conditions may use in this world. */
  get subjects(): Subjects {
    return this.#tools.subjects;
  }

  /** The seed and the cluster from which the current world was created. */
  get beginning(): WorldSetup {
    return this.#beginning;
  }

  /** The seed of `beginning`, and those of the clones that have led to this world. */
  get seeds(): readonly string[] {
    return [this.#beginning.seed, ...reseedsOf(this.#swarm)];
  }

  /** The date that a machine's own clock shows. */
  dateOn(host: string): number {
    const { world } = this.#swarm;
    return this.view.calendar.dateOf(readClock(world.hostOf(host).clock, world.now));
  }

  /** The current simulated date, in microseconds since 1970. */
  get date(): number {
    return this.view.calendar.dateOf(this.#swarm.world.now);
  }

  /**
   * The engine of a machine.
   * @throws ScenarioFailure if there is no such machine
   */
  engine(host: string, view = this.view): Endpoint {
    return this.notSimulated.watching(createEngine(this.#swarm, this.machine(host), view));
  }

  /** A read-only engine for conditions. Where possible, it responds without advancing virtual time. */
  readOnlyEngine(host: string): Endpoint {
    const engine = this.engine(host);
    const readOnly = createReadOnlyEngine(this.#swarm, host, this.view);
    return {
      *request(request) {
        try {
          return yield* readOnly.request(request);
        } catch (error) {
          // Some reads, such as logs, take virtual time and need the normal engine.
          if (error instanceof ReadOnlyViolation && request.method === 'GET')
            return yield* engine.request(request);
          throw error;
        }
      },
    };
  }

  /**
   * Returns `name` if it is a machine with an engine.
   * @throws ScenarioFailure otherwise
   */
  machine(name: string): string {
    return requireMachine(
      this.#swarm.machines.map((machine) => machine.name),
      name,
    );
  }

  /**
   * The target of a fault: a machine, the registry, a load balancer, or for `leader` the manager that leads now.
   * @throws ScenarioFailure if there is none
   */
  host(name: string): string {
    return requireMachine(this.#swarm.world.hostNames(), this.targetName(name));
  }

  /**
   * Replaces `leader` with the name of the leader, unless a machine has that name.
   * @throws ScenarioFailure if there is no leader
   */
  targetName(name: string): string {
    if (name !== 'leader' || this.#swarm.world.hostNames().includes(name)) return name;
    const leader = this.#swarm.leader();
    if (leader !== undefined) return leader;
    throw failureWith(
      { kind: 'no leader' },
      'no manager is the leader now: wait for an election, or name a machine',
    );
  }

  /** Like `host`, for several names. `managers`, `workers` or a label as KEY=VALUE each select several machines. */
  hosts(names: readonly string[]): readonly string[] {
    const hostNames = this.#swarm.world.hostNames();
    return names.flatMap((target) => {
      text('the name of a machine', target);
      const name = this.targetName(target);
      if (hostNames.includes(name) || !isSelector(name)) return requireMachine(hostNames, name);
      return selectMachines(layoutOf(this.#swarm), name).map((machine) => machine.name);
    });
  }

  /** Replaces the world with a new one. */
  reset(setup: WorldSetup): void {
    const seed = chosenSeed(this.#options.keepsSeed ? undefined : setup.seed, this.#beginning.seed);
    const beginning = { ...this.#beginning, ...setup, seed, cluster: this.amendCluster(setup.cluster) };
    const { lines, writer } = this.#story;
    let swarm: Swarm;
    try {
      swarm = this.#create(beginning);
    } catch (error) {
      // The new world could not be created, so keep the current one.
      [this.#story.lines, this.#story.writer] = [lines, writer];
      throw error;
    }
    this.#beginning = beginning;
    this.secrets.isPastConcealed = false;
    this.#history = this.#history?.inNewWorld() ?? new CommandHistory();
    this.#enter(swarm);
  }

  /**
   * Registers a listener that is called after the world is replaced.
   * @param isFirst whether it comes before the earlier listeners, and so before the properties are checked again
   */
  onWorldReplaced(listener: () => void, isFirst = false): void {
    if (isFirst) this.#worldListeners.unshift(listener);
    else this.#worldListeners.push(listener);
  }

  /** Serializes the session. `load` can read the result in this and every later release. */
  save(): string {
    return this.saveAt(this.#swarm);
  }

  /** Like `save`, for an earlier state of the swarm, or with members that the playground adds. */
  saveAt(swarm: Swarm, extra: Pick<SessionContent, 'lines' | 'playground'> = {}): string {
    const story = this.#story.lines.filter(({ at }) => at <= swarm.world.now);
    const lines = this.#history?.until(swarm.world.now);
    return sessionText({
      beginning: this.#beginning,
      story,
      swarm: swarm.save(),
      ...(lines && { lines }),
      ...this.notSimulated.member,
      ...extra,
    });
  }

  /**
   * Replaces the world with a saved one.
   * @returns what the playground has added to the session, if it has saved it
   * @throws ScenarioFailure if the text is not a valid saved session; the session is then unchanged
   */
  load(text: string): SessionContent['playground'] {
    const { beginning, story, swarm, lines, notSimulated = [], playground } = openSession(text);
    for (const entry of notSimulated) this.notSimulated.add(entry);
    this.#beginning = beginning;
    this.#history = lines && new CommandHistory(lines);
    for (const watcher of this.#watchers(story)) swarm.watch(watcher);
    this.#options.onStart?.(swarm.world);
    const state = swarm.state();
    if (state !== undefined) this.#story.writer.loadNames(state);
    this.#story.writer.resume(swarm);
    this.#watch(swarm);
    this.#enter(swarm);
    return playground;
  }

  /**
   * Replaces the world with a copy of another session's world. Running fibers are not copied.
   * @param from the other session's swarm, or an earlier state of it
   */
  copy(other: Session, from = other.swarm): void {
    this.#copyWorld(other, from, 'world');
  }

  /**
   * Like `copy`, but also copies all that the other session has observed of the run so far. Clones and the forks of a
   * search start this way. The caller copies the properties and the faults.
   */
  continueFrom(other: Session): void {
    this.#copyWorld(other, other.swarm, 'session');
    this.#tools.random.load(other.#tools.random.save());
    this.#story.heldCount = other.heldCount;
  }

  #copyWorld(other: Session, from: Swarm, scope: 'world' | 'session'): void {
    const swarm = from.at(from.world.fork());
    this.#beginning = other.#beginning;
    this.#history = other.#history && new CommandHistory(other.#history.until(swarm.world.now));
    for (const watcher of this.#watchers(other.story)) swarm.watch(watcher);
    this.#story.writer.resume(swarm);
    this.#watch(swarm, other.notSimulated, scope === 'session' ? from : undefined);
    this.#enter(swarm);
    this.#features.continueFrom(other.#features, scope);
  }

  /** Takes all later random numbers from another seed. No plan can repeat that. */
  reseed(seed: string): void {
    this.#swarm.world.inject({ kind: 'fault', fault: { kind: 'reseed', seed } });
    this.#tools.random.reseed(seed);
    this.#history = undefined;
  }

  /** Drops the story and the commands so far, which are the hidden setup of an exercise. */
  concealPast(): void {
    this.#story.lines = [];
    this.#history = undefined;
    this.secrets.isPastConcealed = true;
  }

  // Command history.

  /** The commands run in this world; undefined if it was saved without them. */
  get history(): CommandHistory | undefined {
    return this.#history;
  }

  /**
   * A plan that replays this world up to now.
   * @throws ScenarioFailure if the world was saved without its commands
   */
  get plan(): Plan {
    if (this.#history !== undefined) return this.#history.plan(this.#beginning, this.#swarm.world.now);
    if (this.secrets.isPastConcealed)
      throw failureWith({ kind: 'exercise' }, 'there is no plan for an exercise: its setup is hidden');
    if (this.seeds.length > 1)
      throw new ScenarioFailure(
        'there is no plan for a clone with a seed, because a plan has only one seed: save the world instead',
      );
    throw new ScenarioFailure(
      'there is no plan for this world: it was saved by a release that did not record commands',
    );
  }

  // The story.

  /** The actors that the story on the screen has introduced already. */
  get introduced(): Set<string> {
    return this.#story.introduced;
  }

  /** How many assertions and properties held, in all worlds of the session. */
  get heldCount(): number {
    return this.#story.heldCount;
  }

  get story(): readonly StoryLine[] {
    return this.#story.lines;
  }

  /** Subscribes to new story lines. Returns a function that unsubscribes. */
  listen(listener: (line: StoryLine) => void): () => void {
    this.#story.listeners.add(listener);
    return () => this.#story.listeners.delete(listener);
  }

  /** Adds a story line that does not come from a world event. */
  addStoryLine(kind: StoryKind, who: string, text: string): void {
    this.#story.writer.addLine(this.#swarm.world.now, kind, who, text);
  }

  /** Adds narration to the story, which starts a chapter. */
  say(text: string, options: SayOptions = {}): void {
    const caption = captionOf(text, options);
    this.narrator?.onChapter(caption);
    this.addStoryLine('say', '', text);
  }

  /** Adds a command line that the operator runs on a machine to the story. */
  addStoryCommand(host: string, command: string): void {
    this.#story.writer.addCommand(this.#swarm.world.now, host, command);
  }

  /** @param continued the swarm that `swarm` was copied from, if the observers must keep what they know of its past */
  #watch(swarm: Swarm, notSimulated?: NotSimulatedList, continued?: Swarm): void {
    this.notSimulated.watch(swarm, notSimulated);
    swarm.amendService = (requested, isNew) => {
      const isForming = swarm !== this.#swarm;
      if (isNew && !isForming) this.subjects.state.attempted.add(requested.name);
      const isDeploy = this.commands.current?.words.includes('stack') === true;
      const occasion = isForming ? 'saved swarm' : isNew || isDeploy ? 'definition' : 'update';
      const [spec, actualOccasion] = withSettingsOf(this, swarm, requested, occasion);
      return this.amendService?.(spec, actualOccasion) ?? spec;
    };
    watchFirstTasks(swarm, continued);
    const data = DataObserver.of(swarm.world);
    if (continued !== undefined) data.continueFrom(DataObserver.of(continued.world).history);
    watchFailedTasks(swarm, continued);
    if (this.#options.invariants) this.feature(InvariantWatch).watch(swarm);
  }

  #create({ seed, cluster, fresh, races }: WorldSetup): Swarm {
    const shape = clusterShape(cluster);
    const swarm = Swarm.create(seed, shape, this.#watchers());
    this.#story.writer.follow(swarm.world);
    this.#options.onStart?.(swarm.world);
    this.#watch(swarm);
    for (const { name, mode } of harmlessExcept(races)) swarm.setRace(name, mode);
    if (!fresh) formSwarm(swarm, cluster);
    return swarm;
  }

  /** Starts the story of a world with its lines so far, and returns the watchers for that world. */
  #watchers(storyLines: readonly StoryLine[] = []): readonly Watcher<SwarmTypes>[] {
    const { trace } = this.#options;
    this.#story.begin(storyLines);
    return [
      ...(this.hasStory ? [this.#story.writer] : []),
      ...(trace ? [createTrace<SwarmTypes>(trace)] : []),
    ];
  }

  #enter(swarm: Swarm): void {
    this.fibers.abortAll();
    this.#features.onWorldReplaced();
    this.feature(EarlierRaces).met = this.metRaces;
    this.#swarm = swarm;
    this.#story.placeEarlierLines();
    this.#tools = this.#toolsOf(swarm);
    this.machinesChanged();
    for (const listener of this.#worldListeners) listener();
  }

  #toolsOf(swarm: Swarm): WorldTools {
    const onLine = (who: string, line: string): void => this.addStoryLine('request', who, line);
    return {
      inspector: new Inspector({ swarm }),
      random: new Streams(reseedsOf(swarm).at(-1) ?? swarm.world.seed, () => {}),
      outside: new RequestSender(swarm, onLine, () => {
        throw new Error('a session must wait in a fiber, not block');
      }),
      fibers: new Fibers(swarm),
      subjects: new Subjects(swarm),
    };
  }

  /** Gives each machine a docker context of the same name, as in `docker --context worker1 ps`. */
  machinesChanged(): void {
    for (const { name } of this.#swarm.machines) {
      this.docker.contexts.set(name, { description: `the engine of ${name}`, host: engineAddress(name) });
    }
  }
}

function reseedsOf({ world }: Swarm): readonly string[] {
  return world.journal.flatMap(({ input }) =>
    input.kind === 'fault' && input.fault.kind === 'reseed' ? input.fault.seed : [],
  );
}

function requireMachine(names: readonly string[], name: string): string {
  if (names.includes(name)) return name;
  text('the name of a machine', name);
  throw failureWith(
    { kind: 'no machine', name, known: names },
    `there is no machine ${name}; there are ${listOf(names, maxListed)}`,
  );
}

/** The maximum number of machines listed in an error message. */
const maxListed = 20;

/** The address of a machine's engine, for docker clients both inside and outside the simulation. */
function engineAddress(machine: string): string {
  return `tcp://127.0.0.1:2375/${machine}`;
}
