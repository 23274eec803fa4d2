// The dates that clients see, with a fake wall clock.

import { expect, test } from 'vitest';
import { minute, second } from '../../src/model/duration.ts';
import { ClientClock } from '../../src/serve/clock.ts';

function dates() {
  let wall = 1_000_000;
  const shown = new ClientClock(() => wall);
  return {
    /** The date of a past event as seen now. Takes virtual times, returns milliseconds since 1970. */
    at: (happened: number, now = happened) => (shown.epoch(now) + happened) / 1_000,
    pass: (milliseconds: number) => {
      wall += milliseconds;
    },
  };
}

test('the virtual present maps to the real present', () => {
  expect(dates().at(0)).toBe(1_000_000);
  expect(dates().at(5 * minute)).toBe(1_000_000);
});

test('at speed 1 the date of an event is stable', () => {
  const { at, pass } = dates();
  expect(at(0)).toBe(1_000_000);
  pass(60_000);
  // A small drift does not change the date.
  expect(at(minute - second / 2)).toBe(1_059_500);
  expect(at(0, minute - second / 2)).toBe(1_000_000);
});

test('at another speed dates shift, so that ages are right', () => {
  const { at, pass } = dates();
  expect(at(0)).toBe(1_000_000);
  pass(60_000);
  expect(at(10 * minute)).toBe(1_060_000);
  // What happened a virtual minute ago is a minute old.
  expect(at(9 * minute, 10 * minute)).toBe(1_000_000);
});

test('after a switch to a new world, its start maps to the present', () => {
  const { at } = dates();
  expect(at(10 * minute)).toBe(1_000_000);
  expect(at(0)).toBe(1_000_000);
});
