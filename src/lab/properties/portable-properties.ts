// Moves the properties of a session to another world: saves and restores them, continues them in a clone, and
// carries them over when the world is replaced.

import { copyPlain } from '../../simulation/sim/copy.ts';
import { ScenarioFailure } from '../base/failure.ts';
import type { AssertionLogState } from './assertion-log.ts';
import { conditionOf } from './conditions/condition.ts';
import type { SubjectsState } from './conditions/subjects.ts';
import type { PropertyHost } from './host.ts';
import { propertyLine } from './lines.ts';
import type { Monitor } from './monitor.ts';
import { Properties, subjectOf } from './properties.ts';
import { noteOpenOutage, type PropertyResult } from './result.ts';
import { type SavedMonitor, type StatedProperty, savedMonitor } from './stated-property.ts';

/** The properties of a run at one moment, as plain data. */
export interface SavedProperties {
  readonly results: readonly PropertyResult[];
  readonly stated: readonly SavedMonitor[];
  readonly measured: readonly SavedMonitor[];
  readonly held: readonly string[];
  readonly subjects: SubjectsState;
  readonly assertions: AssertionLogState;
}

export class PortableProperties extends Properties {
  constructor(host: PropertyHost) {
    super(host);
    host.onWorldReplaced(() => this.#enterWorld());
  }

  /**
   * Copies the state of the properties, except for measurements of functions.
   * @returns undefined after a failure, with listeners, or if a property's state is not plain data
   */
  save(): SavedProperties | undefined {
    const isPlain = ({ property }: StatedProperty): boolean =>
      'condition' in property && property.condition.kind !== 'all settled';
    if (!this.stated.every(isPlain) || this.hasFailed || this.abandoned.size > 0) return undefined;
    return this.hasListeners ? undefined : copyPlain(this.#state);
  }

  /** The live state, not a copy. It leaves out the properties whose condition is a function. */
  get #state(): SavedProperties {
    return {
      results: [...this.allResults],
      stated: this.stated.flatMap(savedMonitor),
      measured: this.measured.flatMap(savedMonitor),
      held: this.held,
      subjects: this.host.subjects.state,
      assertions: this.assertions.save(),
    };
  }

  /**
   * Continues the properties of a run without injected faults. The session must hold a copy of its world.
   * @throws ScenarioFailure if a verdict would be lost
   */
  continueFrom(original: PortableProperties): void {
    const custom = original.stated.find(({ property }) => !('condition' in property))?.property.text;
    if (custom !== undefined)
      throw new ScenarioFailure(
        `a clone cannot check ${JSON.stringify(custom)}, because its function would read the original lab: state it in each clone instead`,
      );
    if (original.cannotPass)
      throw new ScenarioFailure('a lab cannot be cloned after a property has failed: clone it earlier');
    const { state, exposures } = copyPlain({ state: original.#state, exposures: original.exposures.state });
    this.#resume(state);
    this.exposures.state = exposures;
    this.startups.continueFrom(original.startups);
  }

  /** Resumes saved properties. The session must hold a copy of the world in which they were saved. */
  restore(saved: SavedProperties): void {
    this.#resume(copyPlain(saved));
  }

  #resume({ results, stated, measured, held, subjects, assertions }: SavedProperties): void {
    this.assertions.state = assertions;
    this.host.subjects.state = subjects;
    this.held.push(...held);
    const isMonitored = this.isMonitored ?? (() => true);
    for (const result of results) if (isMonitored(result.text)) this.allResults.add(result);
    for (const each of stated)
      if (isMonitored(each.result.text))
        this.startMonitor(each.property, each.isPersistent, each.result, each);
    for (const each of measured) this.measure(each.property, each);
  }

  /** Carries over or ends each property after `lab cluster`, `lab seed` or `lab load-world`. */
  #enterWorld(): void {
    const previous = this.stated;
    this.stated = [];
    this.wakeups = undefined;
    for (const each of previous) {
      const { property, monitor, statedAt, isPersistent, unknownSubject } = each;
      monitor.endRecoveredOutage();
      monitor.noteHiddenOutages();
      // A property that is stated right before the world is replaced is meant for the new one.
      if (isPersistent || statedAt === monitor.now) {
        if (statedAt === monitor.now) monitor.result.wasTrue = false;
        else if (monitor.isActive) noteOpenOutage(monitor.result, monitor.state.outage);
        this.#carryOver(each);
      } else if (property.operator === 'sometimes') this.close(each);
      else this.#abandon(each, unknownSubject() ?? whyUndecided(monitor));
    }
    for (const meter of this.meters) meter.carryOver();
  }

  #carryOver({ property, monitor, isPersistent }: StatedProperty): void {
    this.startMonitor(property, isPersistent, monitor.result);
    // Record the property again, because the new world's command history starts without the old commands.
    const { history, swarm } = this.host;
    const line = propertyLine(property.text, isPersistent);
    if ('condition' in property && !this.hasOnlyDefault)
      history?.add(swarm.world.now, swarm.machines[0]?.name ?? '', line);
  }

  /**
   * Ends a property whose world was replaced. If it was undecided, `found` says why, and it fails as "not
   * tested" at the end of the run unless it is stated again.
   */
  #abandon({ property, monitor: { now: at, result } }: StatedProperty, found: string | undefined): void {
    result.isJudged = true;
    if (found === undefined) return;
    const subject = subjectOf(conditionOf(property));
    this.abandoned.set(property.text, {
      property: property.text,
      verdict: 'not tested',
      at,
      found,
      subject,
    });
  }
}

function whyUndecided({ result, metSince, hasEvidence, probe }: Monitor): string | undefined {
  if (metSince !== undefined && hasEvidence && probe.measurement?.incomplete() === undefined)
    return undefined;
  const isFalse = result.operator === 'always' && metSince === undefined;
  const when = isFalse ? 'while it was false' : 'before the end of the run';
  return `its world was replaced ${when}; state it again after that, or use --persistent`;
}
