// Lets the search for a fix (diagnosis/user-test.ts) repeat `swarmlab tolerance` with a proposed fix applied, to verify
// that the fix makes the test pass.

import { count } from '../../lab/base/wording.ts';
import { replayOf, type UserTest } from '../diagnosis/user-test.ts';
import type { CaveatOptions } from '../sweep/review.ts';
import { readRunName } from '../sweep/run-name.ts';
import { Sweep } from '../sweep/sweep.ts';
import { answerOf, verdictOf } from './answer.ts';
import type { PreparedSearch } from './prepare.ts';
import { reviewedReport } from './review.ts';
import { EverySet } from './search.ts';
import { unitOf } from './text.ts';

export type RepeatedSearch = Pick<PreparedSearch, 'plan' | 'runner' | 'options' | 'planWith'>;

/** @param size how many failures must be tolerated */
export function toleranceTest(
  { plan: original, runner: { subject }, options: { by, spare }, planWith }: RepeatedSearch,
  size: number,
  caveats: CaveatOptions,
): UserTest {
  return {
    name: `the same search, up to ${count(size, `failed ${unitOf(original)}`)}`,
    faults: {
      concurrent: original.inTurn ? 1 : size,
      ...(by !== undefined && { by }),
      ...(spare && { spare }),
    },
    repeat: async (change, onRun) => {
      const { plan, runner } = await planWith(change, size);
      // Report the runs without faults too, because a property that fails in them is left out of the later runs.
      for (const { seed } of plan.seeds) {
        const { outcome, repeats } = await runner.baseline(seed);
        await onRun(outcome, replayOf(subject, seed, 'none'));
        for (const repeat of repeats) await onRun(repeat, replayOf(subject, seed, repeat.run));
      }
      const sweep = new Sweep(new EverySet({ plan, runner }));
      for await (const _ of sweep.steps())
        for (const outcome of sweep.outcomes.slice(-1)) {
          const { seed, faults } = readRunName(outcome.run);
          await onRun(outcome, replayOf(subject, seed, outcome.schedule ?? faults));
        }
      const { report, problems } = reviewedReport([[answerOf(plan, sweep.outcomes), caveats]]);
      return problems.length === 0 && verdictOf(report, size) === 'held';
    },
  };
}
