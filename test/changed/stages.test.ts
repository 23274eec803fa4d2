import { expect, test } from 'vitest';
import { stagesOf } from './stages.ts';

const [a, aSlow, inner, ab, scenarios] = [
  'test/a/one.test.ts',
  'test/a/two.slow.test.ts',
  'test/a/inner/one.test.ts',
  'test/ab/one.test.ts',
  'test/scenarios/one.slow.test.ts',
] as const;

test.each([
  ['a source file', ['src/a/inner/x.ts'], [[inner], [a, ab], [aSlow, scenarios]]],
  ['a folder without tests of its own', ['src/a/other/x.ts'], [[a, inner], [aSlow], [ab], [scenarios]]],
  ['a test', [aSlow], [[aSlow], [a, inner, ab], [scenarios]]],
  [
    'a helper and a scenario',
    ['test/ab/x.ts', 'sim-scenarios/x.sh'],
    [[ab], [scenarios], [a, inner], [aSlow]],
  ],
  [
    'a file that no folder mirrors',
    ['src/x.ts'],
    [
      [a, inner, ab],
      [aSlow, scenarios],
    ],
  ],
])('the order of the tests after a change of %s', (_, changed, expected) => {
  expect(stagesOf(changed, [a, aSlow, inner, ab, scenarios]).map(({ tests }) => tests)).toEqual(expected);
});
