// The part of the lab object that judges a run: assertions, properties, measurements and records.

import { AssertionFailure, ScenarioFailure } from '../base/failure.ts';
import { boolean, callback, text } from '../base/validate.ts';
import { endProperty, expectCondition, expectInstantly, stateProperty } from '../operations/conditions.ts';
import { measure } from '../operations/measure.ts';
import { record } from '../operations/record.ts';
import type { Probe } from '../properties/conditions/probe.ts';
import type { Measurement, Meter } from '../properties/meter.ts';
import type { CustomProperty } from '../properties/stated-property.ts';
import type { LabProperty, MeasuredCondition } from './custom-property.ts';
import { alwaysProperty, customProperty } from './custom-property.ts';
import { isDeepEqual, NotEqual, valueText } from './equality.ts';
import { type InvariantCheck, invariantProbe } from './invariant.ts';
import type { Lab } from './lab.ts';
import { LabListeners } from './listeners.ts';

export class LabAssertions extends LabListeners {
  /**
   * Asserts a built-in condition: `lab.expect('web responds')`. A condition about requests advances virtual time while
   * it sends them.
   * @throws ScenarioFailure if it is false
   */
  expect(condition: string): void;
  /**
   * Asserts that a value is true.
   * @throws ScenarioFailure if it is false, or not a boolean
   */
  expect(description: string, holds: boolean): void;
  expect(description: string, ...values: readonly unknown[]): void {
    if (typeof description !== 'string')
      throw new ScenarioFailure(
        "lab.expect takes a condition such as 'web.running = 3', or a description and a boolean: to compare two values, use lab.expectEqual('what', found, expected)",
      );
    if (values.length === 0) {
      this.#expectCondition(description, false);
      return;
    }
    if (values.length > 1)
      throw new ScenarioFailure('lab.expect takes one value: compare two with lab.expectEqual');
    boolean(`the value of lab.expect(${JSON.stringify(description)})`, values[0]);
    this.#assertValue(description, () => {
      if (!values[0]) throw new AssertionFailure(`at ${this.time}: expected that ${description}`);
      return description;
    });
  }

  /** Asserts that a built-in condition is false: `lab.expectNot('has quorum')`. */
  expectNot(condition: string): void;
  expectNot(condition: string, ...values: readonly unknown[]): void {
    if (values.length > 0)
      throw new ScenarioFailure('lab.expectNot takes only a condition: for a value, use lab.expect');
    this.#expectCondition(condition, true);
  }

  /**
   * Asserts that two values are deeply equal, as `toEqual` does in vitest.
   * @throws ScenarioFailure if they differ
   */
  expectEqual(what: string, found: unknown, expected: unknown): void;
  expectEqual(what: string, ...values: readonly unknown[]): void {
    if (typeof what !== 'string' || values.length !== 2)
      throw new ScenarioFailure(
        'lab.expectEqual takes a description, the value found and the value expected',
      );
    const [found, expected] = values;
    this.#assertValue(what, () => {
      if (!isDeepEqual(found, expected)) throw new NotEqual(`at ${this.time}: ${what}`, found, expected);
      return `${what}: ${valueText(expected)}`;
    });
  }

  /**
   * States a property, which is checked from now on, also after `loadWorld`:
   * `lab.property('web responds within 20s')`. The run fails unless it holds.
   */
  property(this: Lab, property: string | LabProperty): void;
  property(this: Lab, property: string | LabProperty, ...more: readonly unknown[]): void {
    if (more.length > 0)
      throw new ScenarioFailure(
        "lab.property takes one argument: a string such as 'web responds within 20s', or { name, when, holds }",
      );
    const { driver } = this;
    if (typeof property === 'string')
      driver.recordAs(['property', property], () => driver.call(stateProperty, [property], true));
    else {
      const custom = this.#custom(this, property);
      driver.call(({ properties }) => properties.add(custom, true));
    }
  }

  /**
   * Records the outages of a condition from now on, also after `loadWorld`: `lab.measure('web responds')`. It has no
   * limit, and fails no run.
   * @returns a live measurement. Reading it throws a ScenarioFailure if the condition cannot be measured, as for a
   * service that has never existed
   */
  measure(this: Lab, condition: MeasuredCondition): Measurement;
  measure(this: Lab, condition: MeasuredCondition, ...more: readonly unknown[]): Measurement {
    const { driver } = this;
    if (more.length > 0 || (typeof condition !== 'string' && typeof condition !== 'function'))
      throw new ScenarioFailure(
        "lab.measure takes one argument: a string such as 'web responds', or a function that returns a boolean",
      );
    if (typeof condition === 'string')
      return live(driver.recordAs(['measure', condition], () => driver.call(measure, [condition])));
    const custom = this.#custom(this, alwaysProperty(condition));
    return live(driver.call(({ properties }) => properties.measure(custom)));
  }

  /**
   * Records a figure of your own: `lab.record('deploy', lab.seconds - start)`. `swarmlab run` prints it, and `--vary`
   * and `--csv` give it a column. If a name is recorded again, the last value counts.
   * @throws ScenarioFailure if the value is not a finite number
   */
  record(name: string, value: number): void {
    const { driver } = this;
    driver.recordAs(['record', String(name), String(value)], () => driver.call(record, name, value));
  }

  #custom(lab: Lab, property: LabProperty): CustomProperty {
    return customProperty(property, () => ({
      lab,
      readOnly: (call, read) => this.clients.evaluate(call, read),
    }));
  }

  /**
   * States something that must be true now and after every event, with no allowance for a start:
   * `lab.invariant('web is up', () => lab.alive('web').length > 0)`. The run fails at the first violation.
   * @param check returns a boolean, or throws as `expect` does. It may only read
   */
  invariant<Result = void, Member = unknown>(
    this: Lab,
    name: string,
    check: InvariantCheck<Result, Member>,
  ): void {
    text('the first argument of lab.invariant', name);
    callback('the second argument of lab.invariant', check);
    const { driver, clients } = this;
    const createProbe = (): Probe => invariantProbe(name, check, this, driver, clients);
    driver.call(({ properties }) =>
      properties.add({ text: name, operator: 'always', within: 0, createProbe }, true),
    );
  }

  /**
   * Stops checking a property, once an outage that is in progress has ended.
   * @param property its text or name, or `all` for all properties except those with `eventually`
   */
  endProperty(property: string): void {
    text('the property to end', property);
    const { driver } = this;
    driver.recordAs(['property', '--end', property], () => driver.run(endProperty, [property], driver));
  }

  #expectCondition(condition: string, isNegated: boolean): void {
    text('a condition', condition);
    if (this.driver.isObserving) {
      expectInstantly(this.driver.session, condition, isNegated);
      return;
    }
    this.#assert(isNegated ? `not ${condition}` : condition, () =>
      this.driver.run(expectCondition, [condition], { isNegated }, this.driver),
    );
  }

  #assertValue(name: string, check: () => string): void {
    // In an invariant or a listener, an assertion is a part of that check, and is not recorded by itself.
    if (this.driver.isObserving) {
      check();
      return;
    }
    this.#assert(name, check);
    this.driver.session.properties.assertions.add({ text: name });
  }

  /** @param check throws if the assertion fails, and otherwise returns its description */
  #assert(name: string, check: () => string): void {
    const { session } = this.driver;
    const { unmet } = session.properties.assertions.state;
    // If the script catches the error, the name stays in `unmet` until the same assertion holds.
    unmet.add(name);
    const description = check();
    unmet.delete(name);
    session.checks.assertedAt = session.swarm.world.now;
    session.faults.noteAssertion();
    session.addStoryLine('kept', '', description);
  }
}

/** Wraps a meter in getters that are own properties, so that `JSON.stringify` and `toEqual` see their values. */
function live(meter: Meter): Measurement {
  return {
    condition: meter.stated.property.text,
    get outages() {
      return meter.read().outages;
    },
    get longest() {
      return meter.read().longest;
    },
    get total() {
      return meter.read().total;
    },
    get wasTrue() {
      return meter.read().wasTrue;
    },
    get firstTrueAfter() {
      return meter.read().firstTrueAfter;
    },
  };
}
