// Which mend is proposed, by what the check finds once it is in place.

import { expect, test } from 'vitest';
import { withMends } from '../../src/stack-check/find-fixes.ts';
import type { StackResult, Weakness, WeaknessName } from '../../src/stack-check/result.ts';

const weak = (name: WeaknessName, service: string): Weakness => ({
  name,
  service,
  promise: 'back',
  breaks: `${service} has ${name}`,
  when: 'worker1 is lost',
  why: '',
  try: '',
  also: [],
  plan: { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines: [] },
});
const result = (weaknesses: readonly Weakness[]): StackResult => ({
  stack: 'shop',
  managers: 3,
  workers: 3,
  tried: 16,
  comesUp: { after: 5 },
  weaknesses,
  facts: [],
  held: [],
  assumed: [],
  made: [],
  untried: [],
});
const loses = weak('update-loses', 'web');

/** The second of two mends leaves nothing but what is accepted. @param found what is there with the first */
async function mendOf(weakness: Weakness, found: readonly Weakness[], accepted: readonly Weakness[] = []) {
  const mends = ['first', 'second'].map((line) => ({ changes: [], commands: [line] }));
  const [mended] = await withMends(
    result([weakness, ...accepted]),
    [weakness],
    () => mends,
    async ([mend]) => result([...(mend === mends[0] ? found : []), ...accepted]),
  );
  return [mended?.mend?.commands[0], mended?.mend?.price];
}

test('a mend gives way if it does not help, or breaks its service in another way', async () => {
  expect(await mendOf(loses, [loses])).toEqual(['second', undefined]);
  expect(await mendOf(loses, [weak('update-stuck', 'web')])).toEqual(['second', undefined]);
});

test('what it breaks at another service is its price', async () => {
  expect(await mendOf(loses, [weak('no-room', 'db')])).toEqual([
    'first',
    expect.stringContaining('db has no-room when worker1 is lost'),
  ]);
});

test('what shows only once a service comes up is said, and is not the fault of the mend', async () => {
  expect(await mendOf(weak('never-comes-up', 'web'), [loses])).toEqual([
    'first',
    expect.stringContaining('web has update-loses'),
  ]);
});

test('a weakness that is accepted does not count against the mend of another', async () => {
  expect(await mendOf(loses, [], [weak('machine-tied', 'web')])).toEqual(['first', undefined]);
});
