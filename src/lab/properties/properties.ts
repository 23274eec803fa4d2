// Monitors the properties of a session during a run, and gives their verdicts at its end. A property is a
// condition over time, such as `always web responds` (docs/reference/properties.md). A test *states* a
// property to start monitoring it, and the property is *closed* when it gets its verdict.

import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { WorldReplaced } from '../base/fibers.ts';
import { leaderBlocker } from '../observe/blockers.ts';
import { watchCommits } from '../observe/events/change-feed.ts';
import { AssertionLog } from './assertion-log.ts';
import {
  type Condition,
  conditionOf,
  errorBudgetOf,
  nodeOf,
  type Property,
  serviceOf,
} from './conditions/condition.ts';
import type { Probe } from './conditions/probe.ts';
import { createProbe } from './conditions/probes.ts';
import { noteStaleRecords } from './conditions/recorded.ts';
import { quorumLimit } from './default-limits.ts';
import {
  EndOfRun,
  endIfTornDown,
  isDecided,
  measurementEnder,
  positionOf,
  type RunPosition,
  type Steps,
} from './end-of-run.ts';
import { Exposures } from './exposure.ts';
import { type FailedVerdict, type PropertyFailure, verdictText } from './failure.ts';
import { hiddenCauses } from './hidden-causes.ts';
import type { PropertyHost } from './host.ts';
import { Meter } from './meter.ts';
import { Monitor } from './monitor.ts';
import type { PropertyResult } from './result.ts';
import { ServiceHistory } from './service-history.ts';
import { Startups } from './startups.ts';
import {
  type CustomProperty,
  isSame,
  limitOf,
  type ProbedCondition,
  type SavedMonitor,
  type StatedProperty,
} from './stated-property.ts';
import { followServices, requireTestedSwarm } from './tested-swarm.ts';
import { TickWait, Wakeups } from './wakeups.ts';

export interface FinishOptions {
  /** A `sometimes` property that was never true is no failure, because another run may satisfy it. Default: false. */
  readonly sharesSometimes?: boolean;
  /** `eventually` properties must come true while the faults stay in force. Default: false. */
  readonly skipsRepair?: boolean;
}

const metProbe: Probe = { holds: () => true, found: () => 'it has been true' };

export class Properties {
  /** The session, not a machine. */
  protected readonly host: PropertyHost;
  protected stated: StatedProperty[] = [];
  readonly #meters: Meter[] = [];
  /** The texts of the closed properties that held. */
  protected readonly held: string[] = [];
  /** For each closed `sometimes` property that was never true, a function that fails it. */
  protected readonly unmetSometimes: (() => void)[] = [];
  protected readonly allResults = new Set<PropertyResult>();
  /** Decides when the monitors are evaluated. Undefined until a property is stated in the current world. */
  protected wakeups: Wakeups | undefined;
  #defaultResult: PropertyResult | undefined;
  /** When the first property was stated. All properties that are stated at that time choose the swarm under test. */
  #firstStatedAt = 0;
  /** Properties that were undecided when their world was replaced, by text. */
  protected readonly abandoned = new Map<string, PropertyFailure>();
  readonly #failures: PropertyFailure[] = [];
  #end: RunPosition | undefined;
  /** Set after the last command, and called once per virtual second. */
  #endMeasurements: (() => void) | undefined;
  /** Tracks which properties are exposed: a fault has hit a machine that they depend on. */
  readonly exposures: Exposures;
  readonly assertions: AssertionLog;
  protected readonly startups: Startups;
  /** Whether a run goes on after a violation, so that each of the other properties gets its verdict too. */
  keepsGoing = false;
  /**
   * How long an outage of a property may exceed its limit, in microseconds. It is set only for a run that measures
   * outages and gives no verdict.
   */
  graceOf: (text: string) => number = () => 0;
  /** Chooses properties by their text, for a run that asks only about some of them. Default: all. */
  isMonitored: ((text: string) => boolean) | undefined;
  /** Whether the workload listens to events. Its listeners cannot be saved, and a condition may depend on them. */
  hasListeners = false;
  /** The first error that an invariant or a listener has thrown. */
  thrown: unknown;
  /** Returns the line of the user's script that is running, if one is. */
  currentLine: () => string | undefined = () => undefined;
  /** The script line that was running at each violation. It is kept apart, because a replay may have no script. */
  readonly lines = new Map<PropertyFailure, string | undefined>();
  /** Called at the moment of each failure. */
  onFailure: (failure: PropertyFailure, probed: ProbedCondition | undefined) => void = () => {};
  /** Called for each property of each world, before it is first evaluated. */
  onStated: (stated: StatedProperty) => void = () => {};
  /** Called once for each virtual second, between events. */
  onTick: (stated: readonly StatedProperty[]) => void = () => {};

  constructor(host: PropertyHost) {
    this.host = host;
    this.exposures = new Exposures(host);
    this.assertions = new AssertionLog(host);
    this.startups = new Startups(host);
  }

  /** The properties that did not hold, earliest first. The order in which they were stated has no effect. */
  get failures(): readonly PropertyFailure[] {
    return this.#failures;
  }

  /**
   * What was observed of each property, in the order of statement. A persistent property has one entry for
   * all worlds.
   */
  get results(): readonly Readonly<PropertyResult>[] {
    return [...this.allResults];
  }

  /** How many properties held although another has failed. The story lists them only if none has failed. */
  get heldBesideFailure(): number {
    const failed = this.#failures.map(({ property }) => property);
    return this.hasFailed ? this.held.filter((text) => !failed.includes(text)).length : 0;
  }

  get hasFailed(): boolean {
    return this.#failures.length > 0;
  }

  /** Whether a property has failed, or has ended in a way that fails at the end of the run. */
  get cannotPass(): boolean {
    return this.hasFailed || this.abandoned.size + this.unmetSometimes.length > 0;
  }

  /** Whether the violations so far end the run. */
  get endsRun(): boolean {
    if (!this.hasFailed || !this.keepsGoing) return this.hasFailed;
    return this.#meters.length === 0 && this.stated.every(({ monitor }) => monitor.hasFailed);
  }

  /** The measurements, in the order of their start. They do not count as properties anywhere in this class. */
  get meters(): readonly Meter[] {
    return this.#meters;
  }

  /** The monitors of the measurements. */
  get measured(): readonly StatedProperty[] {
    return this.#meters.map(({ stated }) => stated);
  }

  /** The properties that are still to get their verdicts. */
  get inForce(): readonly StatedProperty[] {
    return this.stated.filter(
      ({ monitor, property }) =>
        monitor.isActive || (property.operator === 'eventually' && !monitor.hasFailed),
    );
  }

  get isEmpty(): boolean {
    return this.stated.length === 0;
  }

  /** How many of the session's fibers only serve properties. */
  get fiberCount(): number {
    return this.wakeups === undefined ? 0 : 1;
  }

  /** Increases whenever a monitor starts or stops, or its property becomes met or unmet. */
  get changes(): number {
    return this.wakeups?.changes ?? 0;
  }

  /** The end of the run as it is reported. Time that only confirmed that all properties stay true is not counted. */
  get endOfRun(): RunPosition {
    return this.#end ?? positionOf(this.host.swarm.world);
  }

  /** Whether the property of `addDefault` is still the only one. */
  get hasOnlyDefault(): boolean {
    return this.#defaultResult !== undefined;
  }

  /** Adds an `eventually` property for every world. It is withdrawn as soon as another is stated. */
  addDefault(property: Property): void {
    this.add(property, /* isPersistent */ true);
    this.#defaultResult = this.stated.at(-1)?.monitor.result;
  }

  /** Keeps the property of `addDefault`, even if other properties are stated later. */
  keepDefault(): void {
    this.#defaultResult = undefined;
  }

  /** Starts to monitor a property. */
  add(property: Property | CustomProperty, isPersistent = false): void {
    if (this.#defaultResult !== undefined) {
      this.stated = this.stated.filter(({ monitor }) => monitor.result !== this.#defaultResult);
      this.allResults.delete(this.#defaultResult);
      this.#defaultResult = undefined;
    }
    const { text, operator } = property;
    if (this.isMonitored?.(text) === false) return;
    const condition = conditionOf(property);
    const service = condition && serviceOf(condition);
    const { machines, world } = this.host.swarm;
    if (this.isEmpty) this.#firstStatedAt = world.now;
    if (service !== undefined && this.#firstStatedAt !== world.now) requireTestedSwarm(this.host, service);
    const within = limitOf(property, machines);
    const budget = condition?.kind === 'success' && { errorBudget: errorBudgetOf(condition) };
    // Only the default limit of `has quorum` may be extended (`extendsTo`), never a limit set by the user.
    const waitsForElection = condition?.kind === 'has quorum' && property.within === undefined && within > 0;
    const result = {
      text,
      operator,
      ...(condition && { condition }),
      within,
      ...budget,
      ...(waitsForElection && { extendsTo: quorumLimit(machines) }),
      ...(service && { service }),
      wasTrue: false,
      outages: [],
    };
    this.allResults.add(result);
    this.startMonitor(property, isPersistent, result);
  }

  /** Starts to record the outages of an `always` property, without its limit. */
  measure(property: Property | CustomProperty, saved?: SavedMonitor): Meter {
    this.#follow(property);
    const meter = new Meter(this.host, property, saved);
    this.#meters.push(meter);
    return meter;
  }

  /** Withdraws the properties whose subject the workload has not created because it ended early. */
  withdrawUnknown(): void {
    const isUnknown = ({ monitor, unknownSubject }: StatedProperty): boolean =>
      unknownSubject() !== undefined || (monitor.isActive && !monitor.state.wasEvaluated);
    const unknown = this.stated.filter(isUnknown);
    this.stated = this.stated.filter((each) => !unknown.includes(each));
    for (const { monitor } of unknown) {
      monitor.stop();
      this.allResults.delete(monitor.result);
    }
  }

  protected startMonitor(
    property: Property | CustomProperty,
    isPersistent: boolean,
    result: PropertyResult,
    saved?: SavedMonitor,
  ): void {
    const host = this.host;
    const { swarm, subjects } = host;
    const condition = conditionOf(property);
    swarm.hasProperties = true;
    this.#follow(property);
    // A `sometimes` property that was met has stopped its probe. A new one would send requests again.
    const isOver =
      saved !== undefined && property.operator === 'sometimes' && saved.monitor.startedAt === undefined;
    const probe = isOver
      ? metProbe
      : 'condition' in property
        ? createProbe(property.condition, host, property.operator, saved?.probe, result.within)
        : property.createProbe(host);
    const monitor = new Monitor(
      result,
      probe,
      swarm.world,
      (failure) => {
        const isFalse = failure.verdict === 'violated' && property.operator !== 'never';
        const causes =
          isFalse && condition ? hiddenCauses(swarm, condition, result.outages.at(-1)?.from ?? 0) : [];
        const found = [failure.found, ...causes].join('; ');
        this.#fail(
          { ...failure, found, subject: probe.subject?.() ?? subjectOf(condition) },
          { condition, probe },
        );
      },
      saved?.monitor,
      this.graceOf(result.text),
      new ServiceHistory(swarm, result),
    );
    this.abandoned.delete(property.text);
    const unknownSubject = () => condition && subjects.unknownIn(condition);
    const statedAt = saved?.statedAt ?? swarm.world.now;
    const stated = { property, monitor, statedAt, isPersistent, unknownSubject };
    this.stated.push(stated);
    this.onStated(stated);
    if (saved === undefined && property.operator !== 'eventually') monitor.start();
    this.wake(monitor);
  }

  /** Makes the swarm that has the services of the properties, including the `added` ones, the swarm under test. */
  #follow(...added: readonly (Property | CustomProperty)[]): void {
    const properties = [...[...this.stated, ...this.measured].map(({ property }) => property), ...added];
    const conditions = properties.flatMap((property) => conditionOf(property) ?? []);
    followServices(
      this.host,
      conditions.flatMap((condition) => serviceOf(condition) ?? []),
    );
  }

  /** Evaluates a monitor from now on, whenever its condition may have changed. */
  wake(monitor: Monitor): void {
    this.wakeups ??= this.#watch();
    this.wakeups.add(monitor);
  }

  #watch(): Wakeups {
    const { swarm, fibers } = this.host;
    const wakeups = new Wakeups(swarm.world);
    // Sample from a watcher, because a command such as `lab crash` changes the world but resumes no fiber.
    swarm.watch({ handled: () => this.wakeups?.sample() });
    watchCommits(swarm.world, ({ host, events }) => {
      const isNewService = events.some(({ kind, action }) => kind === 'service' && action === 'create');
      if (isNewService && isInOtherSwarm(swarm.world, host)) this.#follow();
    });
    this.exposures.watch();
    // An error of the timer ends the run. Without the timer, a swarm that has no events would never get a verdict.
    fibers.start(this.#timer(wakeups), (end) => {
      if ('error' in end && !(end.error instanceof WorldReplaced)) throw end.error;
    });
    return wakeups;
  }

  /**
   * Stops monitoring a property, or all but the `eventually` ones. An outage is first followed to its end.
   * @throws ScenarioFailure if there is no such property, or it is an `eventually` property
   */
  *end(property: Property | CustomProperty | undefined, isInterrupted: () => boolean): Fiber<void> {
    if (property?.operator === 'eventually')
      throw new ScenarioFailure(
        `"${property.text}" is about the end of the run, so it cannot be ended earlier`,
      );
    const candidates = this.stated.filter((each) => each.property.operator !== 'eventually');
    const open = new Set(
      candidates.filter((each) => property === undefined || isSame(each.property, property)),
    );
    // A missing property is no error if `isMonitored` may have filtered it out.
    if (open.size === 0 && this.isMonitored === undefined) {
      const stated = candidates.map((each) => JSON.stringify(each.property.text)).join(', ');
      throw new ScenarioFailure(
        `there is no such property to end; ${stated ? `in force: ${stated}` : 'none is in force'}`,
      );
    }
    const isOver = ({ monitor }: StatedProperty) => !monitor.isActive || isDecided(monitor);
    while (open.size > 0 && !isInterrupted()) {
      for (const each of [...open].filter(isOver)) {
        open.delete(each);
        new ServiceHistory(this.host.swarm, each.monitor.result).noteEarlyEnd();
        this.stated = this.stated.filter((other) => other !== each);
        this.close(each);
      }
      const until = () => [...open].some(isOver) || isInterrupted();
      if (open.size > 0) yield { until, deadline: Number.POSITIVE_INFINITY };
    }
  }

  /** Stops monitoring a property and gives its verdict. An unmet `sometimes` fails only in `finish`. */
  protected close({ monitor, unknownSubject }: StatedProperty): void {
    const { operator, text, wasTrue, condition } = monitor.result;
    if (condition && leaderBlocker(this.host.swarm) !== undefined) noteStaleRecords(condition, this.host);
    const unknown = unknownSubject();
    monitor.stop();
    monitor.result.isJudged = true;
    if (unknown !== undefined) monitor.fail('not tested', unknown);
    else if (operator === 'sometimes' && !wasTrue) this.unmetSometimes.push(monitor.prepareNoEvidence());
    else if (operator !== 'sometimes' && !monitor.hasEvidence) monitor.prepareNoEvidence()();
    else this.held.push(text);
  }

  /** Ends the properties and measurements of the services that the workload has removed as a teardown. */
  endTornDown(): void {
    for (const { monitor } of [...this.stated, ...this.measured]) endIfTornDown(monitor, this.host);
  }

  /** Records a property that could not be parsed. Nothing monitors it, so the run must not pass. */
  reject(text: string, reason: string): void {
    const at = this.host.swarm.world.now;
    this.#failures.push({ property: text, verdict: 'not tested', at, found: reason, subject: 'last' });
  }

  /** Fails the run because of a check that no monitor follows, such as an assertion in a listener. */
  failCheck(property: string, verdict: FailedVerdict, found: string): void {
    this.#fail({ property, verdict, at: this.host.swarm.world.now, found, subject: 'last' });
  }

  /**
   * Gives every property its verdict after the last command, and then completes the measurements. Lets virtual time
   * pass as needed.
   */
  finish(options: FinishOptions = {}): void {
    const { fibers, swarm } = this.host;
    const measured = this.#meters.flatMap(({ problem, stated }) =>
      problem === undefined ? stated.monitor : [],
    );
    if (measured.length > 0) this.#endMeasurements = measurementEnder(measured, this.host);
    for (const _ of this.#conclude(options)) fibers.step(Number.POSITIVE_INFINITY);
    if (this.#meters.length === 0) return;
    // The outcome of the run leaves out the time that only the measurements need.
    this.#end ??= positionOf(swarm.world);
    if (!this.endsRun) this.endTornDown();
    while (!this.endsRun && measured.some(({ isActive }) => isActive)) fibers.step(Number.POSITIVE_INFINITY);
    this.#endMeasurements = undefined;
  }

  /**
   * Like `finish`, for a session that continues afterwards with no property in force. It checks once per
   * virtual second, so that the result does not depend on the steps in which the caller advances time.
   */
  *finishNow(options: FinishOptions, isInterrupted: () => boolean): Fiber<void> {
    const { world } = this.host.swarm;
    for (const _ of this.#conclude(options)) {
      yield* sleepUntil(world.now + second, isInterrupted);
      if (isInterrupted()) return;
    }
    for (const { monitor } of this.stated.splice(0)) if (monitor.isActive) monitor.stop();
    this.held.length = 0;
    this.abandoned.clear();
    this.#end = undefined;
  }

  *#conclude({ sharesSometimes = false, skipsRepair = false }: FinishOptions): Steps {
    this.wakeups?.sample();
    if (this.endsRun) return;
    this.exposures.finish();
    for (const failure of this.abandoned.values()) this.#fail(failure);
    for (const each of this.stated) if (each.unknownSubject() !== undefined) this.close(each);
    const end = this.isEmpty ? undefined : yield* new EndOfRun(this.stated, this.host).run(skipsRepair);
    if (this.endsRun) return;
    for (const each of this.stated) {
      const { probe, hasEvidence } = each.monitor;
      const whyUnconfirmed =
        hasEvidence && each.property.operator !== 'never' && each.property.operator !== 'sometimes'
          ? probe.unconfirmed?.()
          : undefined;
      if (whyUnconfirmed !== undefined) each.monitor.fail('violated', whyUnconfirmed);
      // Without a manager, a condition may be unreadable, which counts as false. That is no evidence for `never`.
      const isUnreadable = each.property.operator === 'never' && this.host.swarm.state() === undefined;
      const reason = isUnreadable ? probe.unavailable?.() : undefined;
      if (reason !== undefined) each.monitor.fail('not tested', reason);
      this.close(each);
    }
    if (!sharesSometimes) for (const fail of this.unmetSometimes) fail();
    if (this.hasFailed) return;
    this.#end = end;
    for (const text of this.held) this.host.addStoryLine('kept', '', text);
  }

  /** Drops the violations, for a caller that has handled them and continues in another world. */
  forgetViolations(): void {
    const untested = this.#failures.filter(({ verdict }) => verdict === 'not tested');
    this.#failures.splice(0, this.#failures.length, ...untested);
    if (untested.length === 0) this.thrown = undefined;
  }

  /** Forgets all properties and their verdicts. Call it just before the world is replaced. */
  clear(): void {
    for (const { monitor } of this.stated) if (monitor.isActive) monitor.stop();
    this.stated = [];
    for (const list of [this.#meters, this.held, this.unmetSometimes, this.#failures]) list.length = 0;
    this.allResults.clear();
    this.abandoned.clear();
    this.#end = undefined;
  }

  /** Evaluates the properties between events: once per virtual second, and right after each deadline. */
  *#timer(wakeups: Wakeups): Fiber<void> {
    const { world } = this.host.swarm;
    const wait = new TickWait(wakeups);
    for (;;) {
      wait.tick = world.now - (world.now % second) + second;
      yield wait;
      wakeups.sample();
      if (world.now < wait.tick) continue;
      this.exposures.recheck();
      this.startups.check(this.stated);
      this.#endMeasurements?.();
      this.onTick(this.stated);
    }
  }

  #fail(failure: PropertyFailure, probed?: ProbedCondition): void {
    this.#failures.push(failure);
    this.#failures.sort((a, b) => a.at - b.at || (a.property < b.property ? -1 : 1));
    if (failure.verdict !== 'not tested') this.lines.set(failure, this.currentLine());
    this.onFailure(failure, probed);
    this.host.addStoryLine('trouble', '', verdictText(failure));
  }
}

/** What to ask `lab explain` about after a failure. `last` stands for the last committed change. */
export function subjectOf(condition: Condition | undefined): string {
  if (condition === undefined) return 'last';
  if (['has quorum', 'leader', 'managers'].includes(condition.kind)) return 'leader';
  return serviceOf(condition) ?? nodeOf(condition) ?? 'last';
}
