// The released names of the library keep working as aliases of the current ones.

import { expect, expectTypeOf, test } from 'vitest';
import {
  type Lab,
  type RaftHarness,
  type RaftHarnessOptions,
  type RaftStage,
  type RaftStageOptions,
  Refusal,
  Rejection,
  runScenario,
} from '../../../src/index.ts';

const scenarioOf = (script: (lab: Lab) => void) => ({ title: 'test', cluster: { managers: 1 }, script });

function run(script: (lab: Lab) => void): void {
  expect(runScenario(scenarioOf(script), { seed: '1' }).failure).toBeUndefined();
}

test.each([
  ['onLine', 'tell'],
  ['onStart', 'started'],
  ['onPlan', 'taken'],
  ['onEnd', 'over'],
])('the run option %s is called as often as %s, and wins if both are given', (current, deprecated) => {
  const scenario = scenarioOf((lab) => lab.say('hello'));
  const callsWith = (...names: readonly string[]) => {
    const calls: string[] = [];
    const callbacks = Object.fromEntries(names.map((name) => [name, () => calls.push(name)]));
    expect(runScenario(scenario, { seed: '1', ...callbacks }).failure).toBeUndefined();
    return calls;
  };
  const calls = callsWith(current);
  expect(calls).toContain(current);
  expect(callsWith(deprecated)).toEqual(calls.map(() => deprecated));
  expect(callsWith(current, deprecated)).toEqual(calls);
});

test('a failed command throws a Rejection that is also a Refusal, and keeps its released name', () => {
  run((lab) => {
    const remove = () => lab.service.remove('missing');
    expect(remove).toThrow(Rejection);
    expect(remove).toThrow(Refusal);
    expect(remove).toThrow(expect.objectContaining({ name: 'Refusal' }));
    expect(lab.rejection(remove)).toContain('service missing not found');
    expect(lab.refusal(remove)).toBe(lab.rejection(remove));
  });
});

test('lab.draw and lab.random read the same stream', () => {
  const numbers: number[][] = [];
  run((lab) => numbers.push([lab.random('x', 1e6), lab.random('x', 1e6)]));
  run((lab) => numbers.push([lab.draw('x', 1e6), lab.random('x', 1e6)]));
  expect(new Set(numbers[0]).size).toBe(2);
  expect(numbers[1]).toEqual(numbers[0]);
});

test('the deprecated types equal the current ones', () => {
  expectTypeOf<Refusal>().toEqualTypeOf<Rejection>();
  expectTypeOf<RaftStage>().toEqualTypeOf<RaftHarness>();
  expectTypeOf<RaftStageOptions>().toEqualTypeOf<RaftHarnessOptions>();
});
