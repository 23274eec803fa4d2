import { createLab } from 'swarmlab';
import { expect, test } from 'vitest';

function failoverSeconds(electionTick: number, seed: number): number {
  const lab = createLab({ managers: 3, electionTick, seed });
  const start = lab.seconds;
  lab.crash('manager1');
  lab.untilLeader();
  return lab.seconds - start;
}

function electionsOnBadLink(electionTick: number, seed: number): number {
  const lab = createLab({ managers: 3, electionTick, seed });
  const term = () => Math.max(...lab.raftState().map((manager) => manager.term));
  const before = term();
  lab.link(['manager1'], ['manager2', 'manager3'], { lossPercent: 30 });
  lab.wait('10m');
  return term() - before;
}

function mean(measure: (electionTick: number, seed: number) => number, electionTick: number): number {
  const seeds = [1, 2, 3, 4, 5];
  return seeds.reduce((sum, seed) => sum + measure(electionTick, seed), 0) / seeds.length;
}

test('an election tick of 3 fails over faster than the default of 10', () => {
  expect(mean(failoverSeconds, 3)).toBeLessThan(6);
  expect(mean(failoverSeconds, 10)).toBeGreaterThan(9);
}, 60_000);

test('but it starts more elections on a link that loses packets', () => {
  expect(mean(electionsOnBadLink, 3)).toBeGreaterThan(2 * mean(electionsOnBadLink, 10));
}, 60_000);
