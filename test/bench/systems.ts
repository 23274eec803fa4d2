// How many violations a default campaign finds in generated systems that have no planted flaw.

import { type BenchRow, inBaseline } from './budget.ts';
import { firstViolation } from './first-violation.ts';
import { ordinarySystem } from './ordinary-system.ts';
import { sized } from './size.ts';

/** The sample that the budget is for. To draw a fresh one, set FIRST_SYSTEM to a number that was not used before. */
const firstSystem = Number(process.env.FIRST_SYSTEM ?? 1001);
const sampleSize = sized(60, 1);
const seedCount = sized(20, 1);

export async function benchSystems(): Promise<BenchRow[]> {
  const violated: number[] = [];
  for (let number = firstSystem; number < firstSystem + sampleSize; number++) {
    const { script, property } = ordinarySystem(number);
    if ((await firstViolation(script, property, seedCount)) !== undefined) violated.push(number);
  }
  process.stderr.write(`systems with a violation: ${violated.join(' ')}\n`);
  const share = inBaseline('systems: 60 from number 1001') / violated.length;
  return [
    {
      name: `systems: ${sampleSize} from number ${firstSystem}`,
      figure: `${violated.length} violate their property`,
      ratio: `1.4.0 finds ${share.toFixed(2)} times as many`,
      value: share,
      atMost: 1.05,
    },
  ];
}
