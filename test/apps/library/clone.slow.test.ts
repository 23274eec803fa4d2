import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type CreatedLab, createLab } from '../../../src/index.ts';
import { caseCount, firstSeed, inBothTiers } from '../../support/tiers.ts';

const machine = fc.constantFrom('manager1', 'manager2', 'worker1', 'worker2');
const property = fc.constantFrom(
  'web.running >= 2 within 40s',
  'web.running >= 5 within 20s',
  'web responds within 1m',
  'web.success >= 50%',
  'sometimes web responds',
  'sometimes node worker1 down',
  'eventually web responds',
  'eventually all converged',
  'all settled within 3m',
  'has quorum within 1m',
  'web keeps its data',
);

/** A method of the lab object, with its arguments. */
const step: fc.Arbitrary<readonly [keyof CreatedLab, ...unknown[]]> = fc.oneof(
  fc.tuple(fc.constantFrom('crash', 'restart', 'reboot', 'pause', 'isolate'), machine),
  fc.tuple(fc.constant('boot'), fc.constant('20s'), machine),
  { arbitrary: fc.tuple(fc.constant('property'), property), weight: 2 },
  { arbitrary: fc.tuple(fc.constant('wait'), fc.constantFrom('1ms', '2500ms', '25s')), weight: 2 },
  fc.constantFrom<readonly [keyof CreatedLab, ...unknown[]]>(
    ['repair'],
    ['next', undefined, '10s'],
    ['random', 'purpose', 1000],
    ['expect', 'has quorum'],
    ['docker', 'service update -d --image web:2 web'],
    ['docker', 'service scale -d web=4'],
  ),
);
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

/** The result or the error of each step. */
function play(lab: CreatedLab, steps: readonly Step[]): readonly unknown[] {
  return steps.map(([method, ...args]) => {
    try {
      return Reflect.apply(Reflect.get<object, string>(lab, method), lab, args);
    } catch (error) {
      return String(error);
    }
  });
}

const state = (text: string): Step => ['property', text];
const wait = (time: string): Step => ['wait', time];
const createPinned: Step = ['docker', 'service create -d --name db --constraint node.hostname==worker1 db'];

/** Each needs state outside the monitors: a stopped probe, the end of a start-up, and a fault that lasts. */
const examples: [seed: number, before: Step[], after: Step[]][] = [
  [1, [state('sometimes web responds'), wait('5s')], [wait('5s')]],
  [1, [state('web.running >= 5 within 20s'), wait('25s')], []],
  [
    1,
    [state('has quorum'), ['crash', 'worker1']],
    [createPinned, state('db.running = 1 within 9s'), wait('20s')],
  ],
];

test('a clone without a seed ends as its original does, and leaves it alone', inBothTiers, () => {
  const steps = (minLength: number) => fc.array(step, { minLength, maxLength: 7 });
  const ends = fc.property(fc.nat(), steps(3), steps(1), (seed, before, after) => {
    const prepared = (): CreatedLab => {
      const lab = createLab({ managers: 3, workers: 2, seed });
      lab.docker('service create -d --name web --replicas 3 -p 80:80 web:1');
      lab.wait(seed % 4 === 0 ? '1s' : '10s');
      play(lab, before);
      return lab;
    };
    const rest: readonly Step[] = [...after, ['finish'], ['story'], ['plan']];
    const original = prepared();
    const [refusal] = play(original, [['clone', { seed: 2 }]]);
    const hasFailed = typeof refusal === 'string' && refusal.includes('a property has failed');
    if (hasFailed) original.discard();
    fc.pre(!hasFailed);
    const expected = play(prepared(), rest);
    expect(play(original.clone(), rest)).toEqual(expected);
    expect(play(original, rest)).toEqual(expected);
  });
  fc.assert(ends, { seed: firstSeed, numRuns: examples.length + caseCount(2, 100), examples });
});
