// The properties of a session: it monitors them during the run and gives their verdicts at its end (docs/properties.md).

import type { Fiber } from '../../engine/fiber.ts';
import { minute, second } from '../../model/duration.ts';
import { type Condition, nodeOf, type Property, serviceOf } from '../conditions/condition.ts';
import type { Probe } from '../conditions/probe.ts';
import { createProbe } from '../conditions/probes.ts';
import type { Session } from '../session.ts';
import { EndOfRun, positionOf, type RunPosition } from './end-of-run.ts';
import { type PropertyFailure, verdictText } from './failure.ts';
import { propertyLine } from './lines.ts';
import { Monitor } from './monitor.ts';

/** A property whose condition is a function, as `swarmlab/testing` accepts it. */
export interface CustomProperty extends Omit<Property, 'condition'> {
  readonly createProbe: (session: Session) => Probe;
}

export interface StatedProperty {
  readonly property: Property | CustomProperty;
  readonly monitor: Monitor;
  /** Virtual time, microseconds. */
  readonly statedAt: number;
  /** Whether it also applies to the worlds that replace this one. */
  readonly isPersistent: boolean;
  /** Says which of its names has never existed in its world. */
  readonly unknownSubject: () => string | undefined;
}

/** Defaults of `within`. A swarm of healthy services stays inside them when it loses a machine. */
const defaultWithin: Partial<Record<Condition['kind'], number>> = {
  responds: 10 * second,
  'has quorum': minute,
  'all settled': 15 * minute,
};
const defaultEventually = 5 * minute;

export class Properties {
  readonly #session: Session;
  #stated: StatedProperty[] = [];
  /** Probes with a sampler, by condition. Properties share them, or their requests would affect each other. */
  readonly #sampled = new Map<string, Probe>();
  #hasTimer = false;
  /** Properties that were undecided when their world was replaced, by text. */
  readonly #abandoned = new Map<string, PropertyFailure>();
  readonly #failures: PropertyFailure[] = [];
  #end: RunPosition | undefined;

  constructor(session: Session) {
    this.#session = session;
    session.onWorldReplaced(() => this.#enterWorld());
  }

  /** The properties that did not hold, earliest first. The order in which they were stated has no effect. */
  get failures(): readonly PropertyFailure[] {
    return this.#failures;
  }

  get hasFailed(): boolean {
    return this.#failures.length > 0;
  }

  get isEmpty(): boolean {
    return this.#stated.length === 0;
  }

  /** How many of the session's fibers only serve properties. */
  get fiberCount(): number {
    return this.#sampled.size + (this.#hasTimer ? 1 : 0);
  }

  /** The end of the run as it is reported. Time that only confirmed that all properties stay true is not counted. */
  get endOfRun(): RunPosition {
    return this.#end ?? positionOf(this.#session.swarm.world);
  }

  /** Starts to monitor a property. */
  add(property: Property | CustomProperty, isPersistent = false): void {
    const { swarm, subjects } = this.#session;
    const { text, operator } = property;
    const condition = 'condition' in property ? property.condition : undefined;
    const within =
      property.within ??
      (condition && defaultWithin[condition.kind]) ??
      (operator === 'always' ? 0 : defaultEventually);
    const probe =
      'condition' in property ? this.#probe(property.condition) : property.createProbe(this.#session);
    const spec = { text, operator, within, subject: subjectOf(condition) };
    const monitor = new Monitor(spec, probe, swarm.world, (failure) => this.#fail(failure));
    this.#abandoned.delete(text);
    const unknownSubject = () => condition && subjects.unknownIn(condition);
    this.#stated.push({ property, monitor, statedAt: swarm.world.now, isPersistent, unknownSubject });
    if (operator === 'always') this.#start(monitor);
  }

  /** Records a property that could not be parsed. Nothing monitors it, so the run must not pass. */
  reject(text: string, reason: string): void {
    const at = this.#session.swarm.world.now;
    this.#failures.push({ promise: text, verdict: 'not tested', at, found: reason, subject: 'last' });
  }

  /** Gives every property its verdict after the last command. Lets virtual time pass as needed. */
  finish(): void {
    if (this.hasFailed) return;
    for (const failure of this.#abandoned.values()) this.#fail(failure);
    if (this.isEmpty) return;
    const end = new EndOfRun(this.#stated, this.#session).run((monitor) => this.#start(monitor));
    if (this.hasFailed) return;
    this.#end = end;
    for (const { property } of this.#stated) this.#session.addStoryLine('kept', '', property.text);
  }

  #probe(condition: Condition): Probe {
    const key = JSON.stringify(condition);
    const probe = this.#sampled.get(key) ?? createProbe(condition, this.#session, 'monitor');
    if (probe.sampler !== undefined && !this.#sampled.has(key)) {
      this.#sampled.set(key, probe);
      this.#session.fibers.start(probe.sampler.run(() => this.#sample()));
    }
    return probe;
  }

  #start(monitor: Monitor): void {
    // A watcher, because a command such as `lab crash` changes the world without resuming any fiber.
    this.#session.swarm.watch({ handled: () => monitor.sample() });
    monitor.start();
    if (this.#hasTimer) return;
    this.#hasTimer = true;
    this.#session.fibers.start(this.#timer());
  }

  #sample(): void {
    for (const { monitor } of this.#stated) monitor.sample();
  }

  /** Samples when no event does: once per virtual second, and right after each deadline. */
  *#timer(): Fiber<void> {
    const { world } = this.#session.swarm;
    const stated = this.#stated;
    for (;;) {
      const tick = world.now - (world.now % second) + second;
      yield {
        until: () => false,
        // Deadlines move with every event.
        get deadline() {
          let first = tick;
          for (const { monitor } of stated) first = Math.min(first, monitor.deadline + 1);
          return first;
        },
      };
      this.#sample();
    }
  }

  #fail(failure: PropertyFailure): void {
    this.#failures.push(failure);
    this.#failures.sort((a, b) => a.at - b.at || (a.promise < b.promise ? -1 : 1));
    this.#session.addStoryLine('trouble', '', verdictText(failure));
  }

  /** After `lab cluster`, `lab seed` or `lab load-world`. */
  #enterWorld(): void {
    const previous = this.#stated;
    this.#stated = [];
    this.#sampled.clear();
    this.#hasTimer = false;
    for (const { property, monitor, statedAt, isPersistent, unknownSubject } of previous) {
      // A property that is stated right before the world is replaced is meant for the new one.
      if (isPersistent || statedAt === monitor.now) this.#carryOver(property, isPersistent);
      else this.#abandon(monitor, unknownSubject() ?? whyUndecided(monitor));
    }
  }

  #carryOver(property: Property | CustomProperty, isPersistent: boolean): void {
    this.add(property, isPersistent);
    // The plan of the new world starts without the lines of the old one.
    const { history, swarm } = this.#session;
    const line = propertyLine(property.text, isPersistent);
    if ('condition' in property) history?.add(swarm.world.now, swarm.machines[0]?.name ?? '', line);
  }

  /** Stating the property again withdraws this failure. */
  #abandon({ spec: { text, subject }, now: at }: Monitor, found: string | undefined): void {
    if (found !== undefined)
      this.#abandoned.set(text, { promise: text, verdict: 'not tested', at, found, subject });
  }
}

function whyUndecided({ spec, trueSince }: Monitor): string | undefined {
  if (trueSince !== undefined) return undefined;
  const when = spec.operator === 'always' ? 'while it was false' : 'before the end of the run';
  return `its world was replaced ${when}; state it again after that, or use --persistent`;
}

function subjectOf(condition: Condition | undefined): string {
  if (condition === undefined) return 'last';
  if (['has quorum', 'leader', 'managers'].includes(condition.kind)) return 'leader';
  return serviceOf(condition) ?? nodeOf(condition) ?? 'last';
}
