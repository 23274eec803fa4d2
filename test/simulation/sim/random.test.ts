// Random streams are independent, and derived from the seed and their name.

import fc from 'fast-check';
import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { Streams } from '../../../src/simulation/sim/random.ts';
import { inBothTiers } from '../../support/tiers.ts';
import { type PuppetAction, PuppetWorld } from './puppet.ts';

function draw(stream: string, bound: number): PuppetAction {
  return { kind: 'draw', stream, bound };
}

test('a draw added to one stream changes no other', inBothTiers, () => {
  const draws = fc.array(
    fc.record({ stream: fc.constantFrom('a', 'b', 'c'), bound: fc.integer({ min: 1, max: 1_000_000_000 }) }),
  );
  fc.assert(
    fc.property(draws, fc.array(fc.nat(20)), (plain, places) => {
      const act = ({ stream, bound }: { stream: string; bound: number }) => draw(stream, bound);
      const more = plain.map(act);
      for (const place of places) more.splice(place, 0, draw('new', 6));
      const others = new PuppetWorld(['m1']).command('m1', ...plain.map(act)).takeNotes();
      const all = new PuppetWorld(['m1']).command('m1', ...more).takeNotes();
      expect(all.filter((line) => !line.startsWith('m1 new'))).toEqual(others);
    }),
  );
});

test('a fault that draws changes no latency', () => {
  const arrivals = (lossy: boolean) => {
    const stage = new PuppetWorld(['m1', 'm2', 'm3']);
    const loss = { num: 1, den: 2 };
    if (lossy)
      stage.applyFaults({
        kind: 'link',
        from: ['m1'],
        to: ['m3'],
        settings: { loss, reorder: loss, duplicate: loss },
      });
    for (let i = 0; i < 20; i++) {
      stage
        .command('m1', { kind: 'send', to: 'm3', label: 'x' }, { kind: 'send', to: 'm2', label: String(i) })
        .advance(100);
    }
    stage.advance(10_000);
    return stage.notes.filter(({ host }) => host === 'm2').map(({ at }) => at);
  };
  expect(arrivals(true)).toEqual(arrivals(false));
});

test('streams differ by name and by seed', () => {
  const drawn = (seed: string, stream: string) => {
    const acts = Array.from({ length: 8 }, () => draw(stream, 1_000_000));
    return new PuppetWorld(['m1'], [], seed)
      .command('m1', ...acts)
      .takeNotes()
      .map((line) => line.split(': ')[1]);
  };
  const all = [drawn('1', 'a'), drawn('1', 'b'), drawn('2', 'a')];
  expect(new Set(all.flat()).size).toBeGreaterThan(20);
  expect(drawn('1', 'a')).toEqual(all[0]);
});

test('a draw is an integer below its bound, and uniformly distributed', () => {
  for (const bound of [1, 2, 10, 4_294_967_296, Number.MAX_SAFE_INTEGER]) {
    const acts = Array.from({ length: 4_000 }, () => draw('a', bound));
    const drawn = new PuppetWorld(['m1'])
      .command('m1', ...acts)
      .takeNotes()
      .map((line) => Number(line.split(': ')[1]));
    expect(drawn.every((number) => Number.isSafeInteger(number) && number >= 0 && number < bound)).toBe(true);
    const lower = drawn.filter((number) => number < bound / 2).length;
    if (bound > 1) expect(Math.abs(lower - 2_000)).toBeLessThan(150);
  }
});

test.each([0, -1, 0.5, Number.NaN])('a draw below %d is refused', (bound) => {
  expect(() => new PuppetWorld(['m1']).command('m1', draw('a', bound))).toThrow(
    'a draw needs a positive integer bound',
  );
});

const firstDraw = (seed: string, name: string, bound: number): number =>
  new Streams(seed, () => {}).stream(name).draw(bound);

test('the first numbers of two streams form every pair', () => {
  const seeds = Array.from({ length: 900 }, (_, i) => String(100 + i));
  const pairs = seeds.map((seed) =>
    ['m2', 'm3'].map((host) => firstDraw(seed, `election/${host}`, 5)).join(),
  );
  expect(new Set(pairs).size).toBe(25);
});

test.each([
  ['1', '1'],
  ['47@1.1', '47'],
])('the seed %s has the streams that %s had up to release 1.1', (seed, earlier) => {
  expect(firstDraw(seed, 'pull/w1', 2 ** 32)).toBe(seedrandom.xor128(`${earlier}/pull/w1`).int32() >>> 0);
});
