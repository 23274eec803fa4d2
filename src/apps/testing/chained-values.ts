// Shows and shrinks the values from which a user makes plans, as in `fc.integer().chain((n) => plans(...))`.
//
// When `chain` tries a smaller value, it generates a new plan from other random numbers, and other faults rarely
// fail too. So plans take their numbers from a stream of their own, which starts again for each smaller value.

import fc from 'fast-check';
import { equalData } from '../../simulation/model/equal.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import type { TestPlan } from './plan-options.ts';

/** Set only inside `withPlanStream`. `chain` has no other way to pass something to the arbitrary that it creates. */
let planStream: fc.Random | undefined;

function withPlanStream<R>(stream: fc.Random, generate: () => R): R {
  planStream = stream;
  try {
    return generate();
  } finally {
    planStream = undefined;
  }
}

/** The user's values come from further on in the same sequence, so that they do not correlate with the plan. */
const numbersForPlan = 1_000;

/** Wraps the arbitrary of `plans`. */
export class FromPlanStream extends fc.Arbitrary<TestPlan> {
  readonly #plans: fc.Arbitrary<TestPlan>;

  constructor(plans: fc.Arbitrary<TestPlan>) {
    super();
    this.#plans = plans;
  }

  generate(random: fc.Random, bias: number | undefined): fc.Value<TestPlan> {
    return this.#plans.generate(planStream ?? random, bias);
  }

  canShrinkWithoutContext(_value: unknown): _value is TestPlan {
    return false;
  }

  shrink(plan: TestPlan, context: unknown): fc.Stream<fc.Value<TestPlan>> {
    return this.#plans.shrink(plan, context);
  }
}

/** Wraps the arbitrary that the user has made of it. */
export class WithChainedValues extends fc.Arbitrary<TestPlan> {
  readonly #plans: fc.Arbitrary<TestPlan>;
  readonly #origins = new WeakMap<
    TestPlan,
    { readonly generated: fc.Value<TestPlan>; readonly start: fc.Random }
  >();

  constructor(plans: fc.Arbitrary<TestPlan>) {
    super();
    this.#plans = plans;
  }

  generate(random: fc.Random, bias: number | undefined): fc.Value<TestPlan> {
    const start = random.clone();
    const userStream = random.clone();
    for (let i = 0; i < numbersForPlan; i++) userStream.nextInt(0, 1);
    // Plans get the original, so that a seed gives the same ones as under `fc.assert`.
    const generated = withPlanStream(random, () => this.#plans.generate(userStream, bias));
    return this.#annotate(generated, start);
  }

  canShrinkWithoutContext(_value: unknown): _value is TestPlan {
    return false;
  }

  shrink(plan: TestPlan): fc.Stream<fc.Value<TestPlan>> {
    return new fc.Stream(this.#smaller(plan));
  }

  /** The plans that come from smaller values of the user. */
  withSmallerValues(plan: TestPlan): Iterable<TestPlan> {
    if (plan.chainedValues === undefined) return [];
    return this.shrink(plan)
      .map(({ value }) => value)
      .filter(({ chainedValues }) => !equalData(chainedValues, plan.chainedValues));
  }

  *#smaller(plan: TestPlan): Generator<fc.Value<TestPlan>> {
    const origin = this.#origins.get(plan);
    if (origin === undefined) return;
    const { generated, start } = origin;
    const candidates = this.#plans.shrink(generated.value, generated.context);
    for (;;) {
      const next = withPlanStream(start.clone(), () => candidates.next());
      if (next.done) return;
      yield this.#annotate(next.value, start);
    }
  }

  #annotate(generated: fc.Value<TestPlan>, start: fc.Random): fc.Value<TestPlan> {
    const chainedValues = valuesIn(generated.context).map((value) => fc.stringify(value));
    const plan = { ...generated.value, ...(chainedValues.length > 0 && { chainedValues }) };
    this.#origins.set(plan, { generated, start });
    // fast-check shrinks only a value that has a context.
    return new fc.Value(plan, generated);
  }
}

/** fast-check keeps them only in its contexts, which it does not document. If those change, no value is shown. */
function valuesIn(context: unknown): readonly unknown[] {
  if (!isRecord(context)) return [];
  const { originalValue: value, originalContext, chainedContext } = context;
  if (!('chainedArbitrary' in context)) return valuesIn(originalContext);
  const isPlan = isRecord(value) && value.swarmlab === 'plan';
  return [...(isPlan ? valuesIn(originalContext) : [value]), ...valuesIn(chainedContext)];
}
