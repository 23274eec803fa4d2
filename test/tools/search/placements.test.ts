import { expect, test } from 'vitest';
import type { Placement } from '../../../src/tools/search/arrangement.ts';
import { Placements } from '../../../src/tools/search/cases/placements.ts';

const names = ['a', 'b', 'c'];
const losses = [names.map((name) => ({ machines: [name], leader: undefined }))];

/** Three machines of different classes, with tasks of `web`, and of a service that takes room. */
function placement(web: readonly string[], other?: string): Placement {
  return {
    digest: '',
    layout: {
      machines: names.map((name) => ({ name, role: 'worker', labels: [], isAlive: true })),
      leader: undefined,
      domains: [],
    },
    needs: [{ service: 'web', hosts: web, spare: 0, allowed: names }],
    occupants: other === undefined ? [] : [{ hosts: [other], spare: 1 }],
    rooms: [],
    classes: new Map(names.map((name) => [name, name])),
  };
}

test.each([
  ['the same placement adds no loss', 9, placement(['a']), placement(['a']), '', true],
  ['another placement adds its distinct losses', 9, placement(['a']), placement(['b']), 'ab', true],
  [
    'where room is taken, the survivors count too',
    9,
    placement(['a'], 'b'),
    placement(['a'], 'c'),
    'abc',
    true,
  ],
  [
    'beyond the budget, only a worse loss is added',
    1,
    placement(['a', 'b']),
    placement(['c', 'c']),
    'c',
    false,
  ],
])('%s', (_, budget, first, second, lost, isComplete) => {
  const placements = new Placements(budget);
  placements.add(first, losses);
  const chosen = placements.choose(second, losses).flatMap(({ machines }) => machines);
  expect([chosen.join(''), placements.isComplete]).toEqual([lost, isComplete]);
});
