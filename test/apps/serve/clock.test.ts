// The dates that clients see while time is paced.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { WallCalendar } from '../../../src/apps/serve/clock.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { inBothTiers } from '../../support/tiers.ts';

const start = 1_800_000_000_000_000;

function paced(speed: number, now = 0) {
  const clocks = { now, wall: start };
  const calendar = new WallCalendar(clocks, speed, () => clocks.wall);
  const pass = (virtual: number, wall: number) => {
    clocks.now += virtual;
    clocks.wall += wall;
  };
  return { calendar, clocks, pass };
}

test('the past of a new or loaded world ends at the present, and keeps its durations', () => {
  const { calendar } = paced(60, 5 * minute);
  expect([calendar.dateOf(5 * minute), calendar.dateOf(minute)]).toEqual([start, start - 4 * minute]);
  expect(calendar.timeOf(start - 4 * minute)).toBe(minute);
});

test('at speed 10, a virtual minute is six seconds between dates, in the past and in the future', () => {
  const { calendar, pass } = paced(10);
  pass(10 * minute, minute);
  expect(calendar.dateOf(9 * minute)).toBe(start + 54 * second);
  expect(calendar.timeOf(start + 54 * second)).toBe(9 * minute);
  expect(calendar.dateOf(11 * minute)).toBe(start + 66 * second);
  expect(calendar.timeOf(start + 66 * second)).toBe(11 * minute);
});

test('a date in the future stays when the simulation falls behind', () => {
  const { calendar, pass } = paced(1);
  expect(calendar.dateOf(minute)).toBe(start + minute);
  pass(2 * minute, 10 * minute);
  expect(calendar.dateOf(minute)).toBe(start + minute);
});

test('dates keep their order when the system clock is set back', () => {
  const { calendar, pass } = paced(1);
  pass(second, -minute);
  expect(calendar.dateOf(second)).toBe(start);
});

test(
  'however unevenly time passes, a date lies between its request and response, and never changes',
  inBothTiers,
  () => {
    const stretch = fc.tuple(fc.integer({ min: 1, max: 60 * minute }), fc.nat(minute));
    const requests = fc.array(fc.tuple(stretch, stretch, stretch), { minLength: 1 });
    const property = fc.property(requests, (all) => {
      const { calendar, clocks, pass } = paced(10);
      const seen = all.map(([idle, before, after]) => {
        pass(...idle);
        const sent = clocks.wall;
        calendar.mark();
        pass(...before);
        const time = clocks.now;
        pass(...after);
        calendar.mark();
        const date = calendar.dateOf(time);
        expect(date).toBeGreaterThanOrEqual(sent);
        expect(date).toBeLessThanOrEqual(clocks.wall);
        expect(calendar.timeOf(sent)).toBeLessThanOrEqual(time);
        return { time, date };
      });
      expect(seen.map(({ time }) => calendar.dateOf(time))).toEqual(seen.map(({ date }) => date));
    });
    fc.assert(property);
  },
);
