// Clocks: rate and offset per machine, and timers that run on them.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { inBothTiers } from '../../support/tiers.ts';
import { PuppetWorld } from './puppet.ts';

function clock(ratePpm: number, offset = 0) {
  return { kind: 'clock', host: 'm1', ratePpm, offset } as const;
}

test('a clock advances at its own rate from its own offset', () => {
  const stage = new PuppetWorld(['m1', 'm2']);
  stage.advance(1_000).applyFaults(clock(1_500_000, 50)).advance(1_000);
  stage
    .command('m1', { kind: 'send', to: 'm1', label: 'a' })
    .command('m2', { kind: 'send', to: 'm2', label: 'a' });
  expect(stage.notes.map((said) => said.clock)).toEqual([1_000 + 50 + 1_500, 2_000]);
});

test('timers run on the clock of their machine', () => {
  const stage = new PuppetWorld(['m1', 'm2']);
  stage.applyFaults(clock(2_000_000));
  stage.command('m1', { kind: 'later', delay: 1_000, label: 'fast' });
  stage.command('m2', { kind: 'later', delay: 1_000, label: 'true' }).advance(10_000);
  expect(stage.notes.map(({ at, text }) => [at, text])).toEqual([
    [500, 'timer fast'],
    [1_000, 'timer true'],
  ]);
});

test('a change of rate rescales what is left of a running timer, and only of the timers of that machine', () => {
  const stage = new PuppetWorld(['m1', 'm2']);
  for (const host of ['m1', 'm2']) stage.command(host, { kind: 'later', delay: 1_000, label: 'a' });
  stage.advance(400).applyFaults(clock(500_000)).advance(10_000);
  expect(stage.notes.map(({ at, host }) => [at, host])).toEqual([
    [1_000, 'm2'],
    [400 + 1_200, 'm1'],
  ]);
});

test('a change of offset moves the clock reading but no timer', () => {
  const stage = new PuppetWorld(['m1']);
  stage
    .command('m1', { kind: 'later', delay: 1_000, label: 'a' })
    .applyFaults(clock(1_000_000, -300))
    .advance(5_000);
  expect(stage.notes.map((said) => [said.at, said.clock])).toEqual([[1_000, 700]]);
});

test('a clock survives a crash; its timers do not', () => {
  const stage = new PuppetWorld(['m1']);
  stage.applyFaults(clock(2_000_000)).command('m1', { kind: 'later', delay: 1_000, label: 'a' });
  stage.applyFaults({ kind: 'crash', host: 'm1' }, clock(3_000_000)).advance(100);
  stage.applyFaults({ kind: 'restart', host: 'm1' }).advance(10_000);
  expect(stage.notes.map((said) => [said.text, said.clock])).toEqual([['boot', 300]]);
});

test('a timer never fires early by its own clock, and late by no more than rounding', inBothTiers, () => {
  const change = fc.record({
    wait: fc.nat(3_000),
    ratePpm: fc.integer({ min: 1, max: 5_000_000 }),
    offset: fc.integer({ min: -5_000, max: 5_000 }),
  });
  fc.assert(
    fc.property(fc.nat(10_000), fc.nat(500), fc.array(change, { maxLength: 6 }), (delay, start, changes) => {
      const stage = new PuppetWorld(['m1']);
      stage.applyFaults(clock(777_777)).advance(start);
      stage.command('m1', {
        kind: 'send',
        to: 'm1',
        label: 'set',
        acts: [{ kind: 'later', delay, label: 'a' }],
      });
      let moved = 0;
      for (const { wait, ratePpm, offset } of changes) {
        stage.advance(wait);
        if (stage.notes.length > 1) break;
        moved += offset;
        stage.applyFaults(clock(ratePpm, offset));
      }
      stage.advance(20_000_000_000);
      const [set, fired] = stage.notes;
      const elapsed = (fired?.clock ?? 0) - moved - (set?.clock ?? 0);
      expect(elapsed).toBeGreaterThanOrEqual(delay);
      expect(elapsed).toBeLessThanOrEqual(delay + 6 * (changes.length + 1));
    }),
    { numRuns: 300 },
  );
});

test.each([
  [0, 0],
  [-1, 0],
  [1.5, 0],
  [2_000_000_000, 0],
  [1_000_000, 0.5],
])('a clock of %d ppm moved by %d is refused', (ratePpm, offset) => {
  expect(() => new PuppetWorld(['m1']).applyFaults(clock(ratePpm, offset))).toThrow('invariant broken');
});
