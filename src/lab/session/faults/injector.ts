// Injects and repairs the faults of a test while its workload (the test's script or scenario) runs, or after
// the workload has ended. It records the faults as a schedule that reproduces the run. Times in a schedule
// count from the moment at which *faults begin*: at `lab faults begin`, or else at the end of the workload.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import { handOver, taskOn } from '../../../simulation/faults/actions.ts';
import {
  disconnects,
  injectFault,
  injectionLine,
  lasts,
  repairFault,
  repairLine,
  type TargetedFault,
} from '../../../simulation/faults/inject.ts';
import { type FaultKind, faultKindRecords } from '../../../simulation/faults/kinds.ts';
import { minute, second } from '../../../simulation/model/duration.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { copyPlain } from '../../../simulation/sim/copy.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { type FiberHandle, Fibers, WorldReplaced } from '../../base/fibers.ts';
import { count } from '../../base/wording.ts';
import { allowanceOf, reactionTime } from '../../properties/result.ts';
import {
  type FaultScope,
  type Layout,
  labelKeyOf,
  layoutOf,
  type Machine,
  machinesInScope,
  selectMachines,
} from '../../setup/layout.ts';
import { raceLine } from '../races.ts';
import type { Session } from '../session.ts';
import { ClientRequests } from './client-requests.ts';
import { OwnChanges } from './own-changes.ts';
import {
  endOf,
  type FaultLine,
  type FaultSchedule,
  type LeaderChange,
  leadLine,
  type ScheduledFault,
  type ScheduledRace,
  scheduleText,
} from './schedule.ts';
import { type LostZone, limitedTo, zonesHit } from './zones.ts';

/** Decides the faults of a run. It starts when faults begin, and hands them to `injector.play`. */
export interface FaultSource {
  (injector: FaultInjector, session: Session): Fiber<void>;
  /** The sides of races that apply from the start of the run. */
  readonly initialRaces?: readonly ScheduledRace[];
}

/** The source, with the sides of these races. */
export function withRaces(races: readonly ScheduledRace[], source: FaultSource): FaultSource {
  const play: FaultSource = (injector, session) => {
    for (const race of races) if (race.start !== undefined) injector.setRace(race, race.start);
    return source(injector, session);
  };
  return Object.assign(play, { initialRaces: races.filter(({ start }) => start === undefined) });
}

/** A fault whose machines are chosen when it starts. */
export interface PlannedFault extends Omit<ScheduledFault, 'targets'> {
  readonly targets: () => readonly string[];
  /** The machines to which the user has limited the faults. Default: all. */
  readonly reach?: (targets: readonly string[]) => readonly string[] | undefined;
}

/**
 * A fault source that plays a fixed schedule. Its targets may be selectors (`selectMachines`).
 * @param mayMiss whether to accept a fault that changes nothing, instead of throwing `ScenarioFailure`
 */
export function fromSchedule(
  { faults, leaders, requestFaults = [], races = [], until = 0 }: FaultSchedule,
  { mayMiss = false } = {},
): FaultSource {
  return withRaces(races, function* (injector, { swarm, properties }) {
    const { requests } = injector;
    requests.plan(requestFaults);
    injector.isGivenSchedule = !mayMiss;
    const hits = yield* injector.play(
      faults.map((fault) => plannedFault(fault, swarm, injector.scope)),
      leaders,
    );
    yield* injector.waitUntil(until);
    const missed = {
      faults: faults.filter((_, i) => hits[i] === undefined),
      requestFaults: yield* requests.missed(),
    };
    const all = [...missed.faults, ...missed.requestFaults];
    if (all.length === 0 || mayMiss || properties.endsRun) return;
    const reason = all.some(({ request }) => request !== undefined)
      ? `, or that request never came: a client sent ${count(requests.seen.length, 'request')}`
      : '';
    throw new ScenarioFailure(`"${scheduleText(missed)}" changed nothing at that moment${reason}`);
  });
}

function plannedFault(fault: ScheduledFault, swarm: Swarm, scope: FaultScope): PlannedFault {
  const { service, ...rest } = fault;
  // `kill worker1` hits any container there.
  if (fault.targets.length === 0 && swarm.machines.some(({ name }) => name === service))
    return plannedFault({ ...rest, targets: [String(service)] }, swarm, scope);
  const targets = (): readonly string[] => {
    if (fault.kind === 'registry') return fault.targets;
    const layout = layoutOf(swarm);
    const machines =
      fault.targets.length === 0
        ? layout.machines.filter(({ name }) => taskOn(swarm, name, service)).slice(0, 1)
        : fault.targets.flatMap((selector) => selectTargets(layout, selector, scope));
    return [...new Set(machines.map(({ name }) => name))];
  };
  return { ...fault, targets, reach: (chosen) => chosen };
}

/** A value of the label `by` selects only the machines that the test's options let fail. */
function selectTargets(layout: Layout, selector: string, scope: FaultScope): readonly Machine[] {
  const selected = selectMachines(layout, selector);
  if (scope.by === undefined || labelKeyOf(selector) !== scope.by) return selected;
  const allowed = machinesInScope(layout, scope).filter((machine) => selected.includes(machine));
  if (allowed.length > 0) return allowed;
  throw new ScenarioFailure(
    `the target ${JSON.stringify(selector)} selects only spared machines: give another target, or spare fewer`,
  );
}

/** How long a torn write waits for the next write of its machine. */
const writeTimeout = 30 * second;
/** How long to retry the repair of a drain, which needs a leader, and to wait for a machine to return. */
const repairTimeout = 5 * minute;

/** What an injector has done so far, as plain data. */
export interface SavedInjector {
  readonly beganAt: number;
  readonly schedule: FaultSchedule;
  readonly zones: readonly LostZone[];
  /** The positions of the injector's inputs in the world's journal. */
  readonly inputs: readonly number[];
}

export class FaultInjector {
  readonly #session: Session;
  readonly #source: FaultSource | undefined;
  readonly ownChanges: OwnChanges;
  /**
   * The fibers of the source and of each fault. They all run inside `#runner`, so their order relative to the
   * other fibers of the session is fixed.
   */
  #fibers: Fibers | undefined;
  /** The one fiber of the session that runs `#fibers`. */
  #runner: FiberHandle<void> | undefined;
  #injected: ScheduledFault[] = [];
  #leaders: LeaderChange[] = [];
  /** The injected faults that still wait for their repair. */
  #active: readonly ScheduledFault[] = [];
  /** When each self-repairing fault ended, in microseconds since faults began; Infinity while it lasts. */
  readonly #selfRepairs = new WeakMap<ScheduledFault, number>();
  /** Until when `waitUntil` keeps the run going, in microseconds since faults began. */
  #until: number | undefined;
  /** The sides of races that were set after faults began. */
  #races: readonly ScheduledRace[] = [];
  #restoredBeganAt: number | undefined;
  /** The machine on whose terminal the run's plan types the fault commands. The workload leaves it free. */
  #terminal = '';
  /** When faults began, in microseconds of virtual time. */
  beganAt: number | undefined;
  /** Whether faults began with `lab faults begin`, and not at the end of the workload. */
  isDuringWorkload = false;
  /** Whether the workload has called `lab faults begin`, also in a run without a source. */
  isRequested = false;
  isWorkloadOver = false;
  /** Whether the user has chosen each fault and its time. */
  isGivenSchedule = false;
  /**
   * The faults that were injected while no property was in force, since the last assertion or, if there was
   * none, since the end of the workload.
   */
  #unasserted: ScheduledFault[] = [];
  #hasAssertions = false;

  /** Which machines the test lets its faults hit. */
  scope: FaultScope = {};
  /** The zones that the injected faults have hit. */
  zones: readonly LostZone[] = [];
  /** The selectors of a saved counterexample that have matched no machine. */
  readonly unmatchedSelectors = new Set<string>();

  /** True while the injector itself changes the world. */
  isActing = false;
  /** What the injector has done so far. It does nothing more once a property is violated. */
  steps: FaultLine[] = [];
  /** Called just before each injection. */
  beforeFault: (fault: TargetedFault) => void = () => {};
  /** Called after each injection, and before each repair, with the command line that does the same. */
  onLine: (line: string, isRepair: boolean) => void = () => {};
  /** Why the source could not do what it was asked to. */
  problem: string | undefined;
  requests: ClientRequests;

  constructor(session: Session, source: FaultSource | undefined) {
    this.#session = session;
    this.#source = source;
    this.ownChanges = new OwnChanges(session);
    this.requests = this.#newRequests();
    // Faults begin again in the new world.
    session.onWorldReplaced(() => {
      this.requests = this.#newRequests();
      [this.#fibers, this.#until, this.beganAt] = [undefined, undefined, undefined];
      this.#races = [];
      this.setInitialRaces();
      [this.#unasserted, this.zones] = [[], []];
      [this.#injected, this.#leaders, this.#active, this.steps] = [[], [], [], []];
    });
  }

  /** The faults that have been injected, each with the machines that it hit and its planned duration. */
  get schedule(): FaultSchedule {
    const { injected: requestFaults } = this.requests;
    // The side of a race that the run has not met makes no difference.
    const isMet = ({ name }: ScheduledRace) => this.#session.metRaces.some((met) => met.name === name);
    const races = [...(this.#source?.initialRaces?.filter(isMet) ?? []), ...this.#races];
    return {
      faults: this.#injected,
      ...(this.#leaders.length > 0 && { leaders: this.#leaders }),
      ...(requestFaults.length > 0 && { requestFaults }),
      ...(races.length > 0 && { races }),
      ...(this.#until !== undefined && { until: this.#until }),
    };
  }

  /** Call it for each assertion of the workload. */
  noteAssertion(): void {
    this.#hasAssertions ||= this.beganAt !== undefined;
    this.#unasserted = [];
  }

  /** The faults of a given schedule that neither an assertion nor a property has seen, as text; undefined if none. */
  get uncheckedFaults(): string | undefined {
    if (!this.isGivenSchedule || !this.isDuringWorkload || this.requests.seen.length > 0) return undefined;
    const faults = this.#unasserted;
    return faults.length === 0 ? undefined : scheduleText({ faults });
  }

  /** Whether a fault has hit a machine or a request. */
  get hasInjected(): boolean {
    return this.#injected.length + this.requests.injected.length > 0;
  }

  /** Whether the run is a test under faults. */
  get hasSource(): boolean {
    return this.#source !== undefined;
  }

  /** Whether an injected fault had the machine off or cut off at `at`, or up to `reactionTime` before. */
  madeUnreachable(machine: string, at: number): boolean {
    const time = at - (this.beganAt ?? at);
    return this.#injected.some((fault) => {
      const end = this.#selfRepairs.get(fault) ?? endOf(fault);
      // A fault that needs a repair (`lasts`) and has no duration never ends.
      const hadEnded = (fault.duration !== undefined || !lasts(fault.kind)) && end + reactionTime < time;
      return disconnects(fault.kind) && fault.targets.includes(machine) && fault.start <= time && !hadEnded;
    });
  }

  /** Whether a fault or a repair is still to come. */
  get isRunning(): boolean {
    return this.#fibers !== undefined && this.#fibers.size > 0;
  }

  /** Whether a fault or a repair will come even if a client sends no more requests. */
  get isBusy(): boolean {
    const awaitsRepair = this.#active.some(({ duration }) => duration !== undefined);
    return this.isRunning && (awaitsRepair || !this.requests.areAwaited);
  }

  /** Microseconds since faults began. */
  get elapsed(): number {
    const { now } = this.#session.swarm.world;
    return now - (this.beganAt ?? now);
  }

  /** How long a fault has to last, in microseconds, so that Swarm must recover by itself to meet every limit. */
  get outlastingTime(): number {
    return Math.max(reactionTime, ...this.#session.properties.results.map(allowanceOf)) + reactionTime;
  }

  /** Call it while no fault waits for its repair. */
  save(): SavedInjector {
    const { beganAt = 0, schedule, zones } = this;
    return copyPlain({ beganAt, schedule, zones, inputs: this.ownChanges.injectedPositions });
  }

  /** Restores saved state in a copy of the world. When faults begin, they continue its clock and schedule. */
  restore({ beganAt, schedule: { faults, leaders = [], races = [] }, zones, inputs }: SavedInjector): void {
    [this.#restoredBeganAt, this.#injected, this.#leaders] = [beganAt, [...faults], [...leaders]];
    [this.#races, this.zones] = [races, zones];
    this.ownChanges.injectedPositions = inputs;
  }

  /** Starts the faults. Does nothing if they have begun, or if there is no source. */
  begin(isDuringWorkload = true): void {
    this.isRequested ||= isDuringWorkload;
    if (this.#source === undefined || this.beganAt !== undefined) return;
    this.isDuringWorkload = isDuringWorkload;
    const fibers = this.#beginFaults();
    this.#start(this.#source(this, this.#session));
    this.#startRunner(fibers);
  }

  /**
   * Starts faults that the workload chooses itself while it runs.
   * @param faults creates their fiber; called after faults have begun
   */
  inject(faults: () => Fiber<void>): void {
    if (this.#fibers === undefined) this.#beginFaults();
    this.#start(faults());
    this.#wake();
  }

  /** Whether a violation has ended the faults of the source. Faults that the workload chooses continue. */
  get #isStopped(): boolean {
    return this.#source !== undefined && this.#session.properties.endsRun;
  }

  #beginFaults(): Fibers {
    const { swarm } = this.#session;
    this.beganAt = this.#restoredBeganAt ?? swarm.world.now;
    this.#terminal = swarm.machines.at(this.isDuringWorkload ? -1 : 0)?.name ?? '';
    this.#fibers = new Fibers(swarm);
    return this.#fibers;
  }

  #wake(): void {
    if (this.#fibers === undefined) return;
    this.#fibers.poll();
    // Restart the runner, so that the session sees the new deadlines.
    this.#runner?.cancel();
    this.#startRunner(this.#fibers);
  }

  /** An error of a fault's fiber ends the run, which would otherwise wait for that fiber forever. */
  #startRunner(fibers: Fibers): void {
    this.#runner = this.#session.fibers.start(fibers.asFiber(), (end) => {
      if ('error' in end && !(end.error instanceof WorldReplaced)) throw end.error;
    });
  }

  #newRequests(): ClientRequests {
    return new ClientRequests(this.#session, {
      wake: () => this.#wake(),
      onFault: (comment, requests) => this.#addStep(comment, /* isRepair */ false, requests),
    });
  }

  /** Begins the faults if the workload has not, and runs until they are over or a property is violated. */
  finish(): void {
    const { fibers, properties } = this.#session;
    if (this.#source === undefined) return;
    this.isWorkloadOver = true;
    properties.endTornDown();
    this.begin(/* isDuringWorkload */ false);
    this.requests.end();
    while (this.isRunning && !properties.endsRun) fibers.step(Number.POSITIVE_INFINITY);
  }

  /**
   * Injects and repairs faults at their times.
   * @returns when all are over: for each, what it hit, or undefined if it changed nothing
   */
  *play(
    faults: readonly PlannedFault[],
    leaders: readonly LeaderChange[] = [],
  ): Fiber<readonly (ScheduledFault | undefined)[]> {
    const changes = leaders.map((change) => this.#start(this.#lead(change)));
    const running = faults.map((fault) => this.#start(this.#playFault(fault)));
    const all = [...changes, ...running];
    yield* sleepUntil(Number.POSITIVE_INFINITY, () => all.every(({ end }) => end !== undefined));
    return running.map(({ end }) => (end !== undefined && 'result' in end ? end.result : undefined));
  }

  /** Call it for each new world, before the workload uses it. */
  setInitialRaces(): void {
    const { swarm, history } = this.#session;
    for (const race of this.#source?.initialRaces ?? []) {
      swarm.setRace(race.name, race.mode);
      history?.add(swarm.world.now, this.#machines[0] ?? '', raceLine(race));
    }
  }

  /** Sets the side of a race, `start` after faults began. */
  setRace(race: ScheduledRace, start: number): void {
    this.#start(this.#setRace(race, start));
  }

  *#setRace(race: ScheduledRace, start: number): Fiber<void> {
    const { swarm } = this.#session;
    yield* this.#sleepUntil(start);
    if (swarm.world.races.modeOf(race.name) === race.mode) return;
    swarm.advance(0);
    this.#act(() => swarm.setRace(race.name, race.mode));
    this.#races = [...this.#races, { ...race, start: this.elapsed }];
    this.#record(raceLine(race), /* isRepair */ false);
  }

  /** Keeps the run going until `time` after faults began. */
  *waitUntil(time: number): Fiber<void> {
    if (time <= this.elapsed) return;
    this.#until = time;
    yield* this.#sleepUntil(time);
  }

  #start<R>(fiber: Fiber<R>): FiberHandle<R> {
    assert(this.#fibers !== undefined, 'faults have begun');
    return this.#fibers.start(fiber, (end) => {
      if (!('error' in end)) return;
      if (!(end.error instanceof ScenarioFailure)) throw end.error;
      this.problem ??= end.error.message;
    });
  }

  *#sleepUntil(time: number): Fiber<void> {
    yield* sleepUntil((this.beganAt ?? 0) + time);
  }

  /** @throws ScenarioFailure if the manager cannot lead */
  *#lead({ manager, start }: LeaderChange): Fiber<void> {
    const session = this.#session;
    const { swarm } = session;
    yield* this.#sleepUntil(start);
    swarm.advance(0);
    if (this.#isStopped || swarm.leader() === session.machine(manager)) return;
    if (!this.#act(() => handOver(swarm, manager)))
      throw new ScenarioFailure(
        `${manager} cannot take over: it is no running manager, or there is no leader`,
      );
    this.#leaders.push({ manager, start: this.elapsed });
    this.#record(leadLine(manager), /* isRepair */ false);
  }

  /** Waits for the time or request of a fault, injects it, and repairs it if it has a duration. */
  *#playFault(planned: PlannedFault): Fiber<ScheduledFault | undefined> {
    const { kind, targets, service, reach, start, request, duration } = planned;
    const { swarm, properties } = this.#session;
    if (request === undefined) yield* this.#sleepUntil(start);
    else if (!(yield* this.requests.waitFor(request))) return undefined;
    swarm.advance(0);
    const wanted = { kind, targets: targets(), ...(service !== undefined && { service }) };
    const isWriting = () => wanted.targets.some((name) => swarm.world.isWriting(name));
    if (kind === 'torn-write' && !isWriting()) {
      yield* sleepUntil(swarm.world.now + writeTimeout, isWriting);
      // Wait 1 µs more, because a replay can only wake at a time, not at an event.
      yield* sleepUntil(swarm.world.now + 1);
    }
    if (this.#isStopped) return undefined;
    this.beforeFault(wanted);
    const position = swarm.world.journal.length;
    const noteImpact = properties.exposures.beforeFault();
    const allowedHosts = reach?.(wanted.targets);
    const zones = zonesHit(swarm, wanted, this.elapsed, this.scope);
    const hit = this.#act(() => injectFault(swarm, wanted));
    if (hit === undefined) return undefined;
    this.zones = [...this.zones, ...zones.flatMap((zone) => limitedTo(hit.targets, zone))];
    const place = request ?? this.requests.place;
    const fault = {
      ...hit,
      start: this.elapsed,
      ...(place && { request: place }),
      ...(duration !== undefined && lasts(kind) && { duration }),
    };
    this.#injected.push(fault);
    const needsAssertion = this.#hasAssertions || this.isWorkloadOver;
    if (needsAssertion && properties.inForce.length === 0) this.#unasserted.push(fault);
    const isRestarting = () => hit.targets.some((name) => faultKindRecords[kind].isAway?.(swarm, name));
    noteImpact({
      hosts: hit.targets,
      // A task is named after its service, whose name has no dot.
      service: hit.service?.split('.')[0],
      reach: allowedHosts,
      isEngineOnly: kind === 'daemon-restart',
      lasts: () => this.#active.includes(fault) || this.#selfRepairs.get(fault) === Number.POSITIVE_INFINITY,
    });
    this.#record(injectionLine(fault, this.#machines), /* isRepair */ false, kind);
    if (isRestarting()) {
      this.#selfRepairs.set(fault, Number.POSITIVE_INFINITY);
      const deadline = swarm.world.now + repairTimeout;
      while (isRestarting() && swarm.world.now < deadline) yield* sleepUntil(swarm.world.now + second);
      this.#selfRepairs.set(fault, this.elapsed);
    }
    if (!lasts(kind)) return fault;
    this.#active = [...this.#active, fault];
    if (duration === undefined) return fault;
    yield* this.#sleepUntil(fault.start + duration);
    if (!this.#isStopped) yield* this.#repair(fault, position);
    return fault;
  }

  /** @param position the length of the journal before the fault */
  *#repair(fault: ScheduledFault, position: number): Fiber<void> {
    const { swarm } = this.#session;
    this.#active = this.#active.filter(
      (other) => other.duration === undefined || endOf(other) > this.elapsed,
    );
    const deadline = swarm.world.now + repairTimeout;
    // Leave out the targets that the workload has changed itself since the fault.
    const left = (): TargetedFault => ({ ...fault, targets: this.ownChanges.unclaimed(fault, position) });
    if (left().targets.length === 0) return;
    const links = this.ownChanges.linkChanges(fault);
    this.#record(repairLine(left(), this.#machines, this.#active, links), true, fault.kind);
    while (!this.#act(() => repairFault(swarm, left(), this.#active, links)) && swarm.world.now < deadline)
      yield* sleepUntil(swarm.world.now + second);
  }

  #act<R>(action: () => R): R {
    this.isActing = true;
    try {
      return this.ownChanges.inject(action);
    } finally {
      this.isActing = false;
    }
  }

  get #machines(): readonly string[] {
    return this.#session.swarm.machines.map(({ name }) => name);
  }

  #record(line: string | undefined, isRepair: boolean, kind?: FaultKind): void {
    if (line === undefined) return;
    const { swarm, history } = this.#session;
    const leader = kind === 'drain' ? swarm.leader() : undefined;
    history?.add(swarm.world.now, leader ?? this.#terminal, line);
    this.#addStep(line, isRepair);
  }

  #addStep(line: string, isRepair: boolean, requests = this.requests.seen.length): void {
    this.steps.push({ at: this.elapsed, line, ...(requests > 0 && { requests }) });
    this.onLine(line, isRepair);
  }
}
