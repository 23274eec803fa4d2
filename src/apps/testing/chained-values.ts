// Lets `holds(...).assert` print and shrink chained values: the values from which a user builds plans
// (generated tests), such as `n` in `fc.integer().chain((n) => plans(...))`.
//
// Suppose that the plan for n = 17 fails when worker2 crashes. To shrink n, `chain` tries n = 8 and generates
// a new plan from other random numbers. That plan has other faults, which rarely fail too, so shrinking would
// stop early. To prevent this, plans take their random numbers from a separate stream, which restarts for
// each smaller value. The plan for n = 8 then gets the same crash.

import type { Arbitrary, Random, Value } from 'fast-check';
import * as fc from 'fast-check';
import { equalData } from '../../simulation/model/equal.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { planText, planToRun } from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';

/** Maps the random stream of the chained values to the random stream of their plans. */
const planStreams = new WeakMap<Random, Random>();

/**
 * Links the two streams, so that cloning `userStream` also clones `planStream`. `chain` clones its stream
 * before it generates a value, and restarts from that clone for each smaller value.
 */
function pairStreams(userStream: Random, planStream: Random): Random {
  const clone = userStream.clone.bind(userStream);
  userStream.clone = () => pairStreams(clone(), planStream.clone());
  planStreams.set(userStream, planStream);
  return userStream;
}

/** The stream of the chained values skips this many numbers, so that they do not correlate with the plan. */
const numbersForPlan = 1_000;

function arbitraryOf(methods: Pick<Arbitrary<TestPlan>, 'generate' | 'shrink'>): Arbitrary<TestPlan> {
  return new (class extends fc.Arbitrary<TestPlan> {
    generate = methods.generate;
    shrink = methods.shrink;

    canShrinkWithoutContext(_value: unknown): _value is TestPlan {
      return false;
    }
  })();
}

/** The shrink contexts of the arbitraries that `plans()` returns. */
const planContexts = new WeakSet<object>();

/** Wraps the arbitrary of `plans()`, so that it draws from the separate plan stream if there is one. */
export function fromPlanStream(plans: Arbitrary<TestPlan>): Arbitrary<TestPlan> {
  const marked = (generated: Value<TestPlan>): Value<TestPlan> => {
    if (isRecord(generated.context)) planContexts.add(generated.context);
    return generated;
  };
  return arbitraryOf({
    generate: (random, bias) => marked(plans.generate(planStreams.get(random) ?? random, bias)),
    shrink: (plan, context) => plans.shrink(plan, context).map(marked),
  });
}

/** The choices that led to each plan. The key is the plan's `chainedValues` array, which copies of a plan share. */
const choices = new WeakMap<object, readonly unknown[]>();

/** Returns the user's arbitrary and the choices that led to a plan, or undefined if it has no chained values. */
export function choicesOf({ chainedValues }: TestPlan): readonly unknown[] | undefined {
  return chainedValues && choices.get(chainedValues);
}

/** Wraps the user's arbitrary: sets up the two streams, and records the chained values in each plan. */
export function withChainedValues(plans: Arbitrary<TestPlan>): Arbitrary<TestPlan> {
  const origins = new WeakMap<TestPlan, Value<TestPlan>>();
  const annotate = (generated: Value<TestPlan>): Value<TestPlan> => {
    const chainedValues = valuesIn(generated.context).map((value) => fc.stringify(value));
    const plan: TestPlan = {
      ...generated.value,
      ...(chainedValues.length > 0 && { chainedValues }),
      // Keep the fault lines out of fast-check's output. The report shows the faults after shrinking.
      ...(generated.value.faultLines && { [fc.toStringMethod]: () => planText.call(planToRun(plan)) }),
    };
    origins.set(plan, generated);
    choices.set(chainedValues, [plans, ...choicesIn(generated.context)]);
    // fast-check shrinks only a value that has a context.
    return new fc.Value(plan, generated);
  };
  return arbitraryOf({
    generate(random, bias) {
      const userStream = random.clone();
      for (let i = 0; i < numbersForPlan; i++) userStream.nextInt(0, 1);
      // Plans get the original stream, so that a seed gives the same plans as under `fc.assert`.
      return annotate(plans.generate(pairStreams(userStream, random), bias));
    },
    shrink(plan) {
      const origin = origins.get(plan);
      return plans.shrink(origin?.value ?? plan, origin?.context).map(annotate);
    },
  });
}

/** Returns the plans for smaller chained values. `plans` must be a result of `withChainedValues`. */
export function withSmallerValues(plans: Arbitrary<TestPlan>, plan: TestPlan): Iterable<TestPlan> {
  if (plan.chainedValues === undefined) return [];
  return plans
    .shrink(plan, undefined)
    .map(({ value }) => value)
    .filter(({ chainedValues }) => !equalData(chainedValues, plan.chainedValues));
}

/**
 * Extracts the chained values from the undocumented shrink contexts of fast-check 4 and 5. fast-check has no
 * API for them, and `TestPlan.chainedValues` needs them. If the contexts change, no value is
 * shown, and the step `package-managers` of `.ci/compatibility` fails.
 */
function valuesIn(context: unknown): readonly unknown[] {
  if (!isRecord(context)) return [];
  const { originalValue: value, originalContext, chainedContext } = context;
  if (!('chainedArbitrary' in context)) return valuesIn(originalContext);
  return [...(isPlan(value) ? valuesIn(originalContext) : [value]), ...valuesIn(chainedContext)];
}

/** Like `valuesIn`, plus the branches of `oneof` and the inputs of `map`. An unknown context gives a unique symbol. */
function choicesIn(context: unknown): readonly unknown[] {
  if (isRecord(context) && planContexts.has(context)) return [];
  if (!isRecord(context) || !('originalContext' in context)) return [Symbol()];
  const { originalValue: value, originalContext, chainedContext, selectedIndex } = context;
  const outerChoices =
    'originalValue' in context && !isPlan(value) ? [value] : [selectedIndex, ...choicesIn(originalContext)];
  return 'chainedArbitrary' in context ? [...outerChoices, ...choicesIn(chainedContext)] : outerChoices;
}

function isPlan(value: unknown): boolean {
  return isRecord(value) && value.swarmlab === 'plan';
}
