// The part of the lab object that gives a run its verdict: assertions and properties.

import { AssertionFailure, ScenarioFailure } from '../base/failure.ts';
import { boolean, callback, text } from '../base/validate.ts';
import { endProperty, expectCondition, expectInstantly, stateProperty } from '../operations/conditions.ts';
import type { Probe } from '../properties/conditions/probe.ts';
import type { LabProperty } from './custom-property.ts';
import { customProperty } from './custom-property.ts';
import { isDeepEqual, NotEqual, valueText } from './equality.ts';
import { type InvariantCheck, invariantProbe } from './invariant.ts';
import type { Lab } from './lab.ts';
import { LabListeners } from './listeners.ts';

export class LabAssertions extends LabListeners {
  /**
   * Asserts a built-in condition: `lab.expect('web responds')`. One about requests takes the time to send them.
   * @throws ScenarioFailure if it is false
   */
  expect(condition: string): void;
  /**
   * Asserts that a value is true.
   * @throws ScenarioFailure if it is false, or not a boolean
   */
  expect(description: string, holds: boolean): void;
  expect(description: string, ...values: readonly unknown[]): void {
    if (values.length === 0) {
      this.#expectCondition(description, false);
      return;
    }
    text('the first argument of lab.expect', description);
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
      const custom = customProperty(property, () => ({
        lab: this,
        readOnly: (call, read) => this.clients.evaluate(call, read),
      }));
      driver.call(({ properties }) => properties.add(custom, true));
    }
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
   * @param property its text or name, or `all` for every one but those with `eventually`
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

  /** @param check throws, or returns the description of what has held */
  #assert(name: string, check: () => string): void {
    const { session } = this.driver;
    const { unmet } = session.properties.assertions.state;
    // It stays there if the script catches the error, until the same assertion holds.
    unmet.add(name);
    const description = check();
    unmet.delete(name);
    session.assertedAt = session.swarm.world.now;
    session.faults.noteAssertion();
    session.addStoryLine('kept', '', description);
  }
}
