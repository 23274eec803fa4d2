// Pacing virtual time, with a fake wall clock.

import { expect, test } from 'vitest';
import { Pacer, type Speed } from '../../../src/apps/serve/pacer.ts';
import type { FiberEnd } from '../../../src/lab/base/fibers.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { type Fiber, sleepUntil } from '../../../src/simulation/engine/fiber.ts';
import { hour, minute, second } from '../../../src/simulation/model/duration.ts';
import { WorldError } from '../../../src/simulation/sim/world.ts';
import { FakeWall } from './fake-wall.ts';

function paced(speed: Speed) {
  const session = new Session({ seed: '1', cluster: { managers: 1, workers: 1 }, fresh: false });
  const wall = new FakeWall();
  const pacer = new Pacer(session, speed, wall);
  const begun = session.swarm.world.now;
  let failure: unknown;
  const broken = pacer.run().catch((error: unknown) => {
    failure = error;
  });
  return {
    session,
    wall,
    pacer,
    broken,
    passed: () => session.swarm.world.now - begun,
    failure: () => failure,
  };
}

test.each<[Speed, number]>([
  [1, second],
  [10, 10 * second],
  [0.5, second / 2],
  ['max', hour],
])('at speed %s a second of the wall clock is %i microseconds', (speed, time) => {
  const { wall, passed } = paced(speed);
  wall.pass(1_000);
  expect(passed()).toBe(time);
  wall.pass(500);
  expect(passed()).toBe(time * 1.5);
});

test('a request runs at the current time, and one that takes time is answered when that has passed', () => {
  const { session, wall, pacer } = paced(1);
  const ended: FiberEnd<number>[] = [];
  function* request(time: number): Fiber<number> {
    if (time > 0) yield* sleepUntil(session.swarm.world.now + time);
    return session.swarm.world.now;
  }
  wall.pass(7);
  const before = session.swarm.world.now;
  pacer.start(request(0), (end) => ended.push(end));
  expect(ended).toEqual([{ result: before + 7_000 }]);
  pacer.start(request(second), (end) => ended.push(end));
  wall.pass(900);
  expect(ended).toHaveLength(1);
  wall.pass(110);
  expect(ended[1]).toEqual({ result: before + 7_000 + second });
});

test('on a slow host virtual time slows down, and does not catch up later', () => {
  const { session, wall, passed } = paced('max');
  wall.slowness = 3;
  wall.pass(1_000);
  const slow = passed();
  expect(slow).toBeGreaterThan(0);
  expect(slow).toBeLessThan(hour / 2);
  wall.slowness = 0;
  wall.pass(10);
  expect(passed() - slow).toBeLessThan(2 * minute);
  expect(session.swarm.world.isUp('manager1')).toBe(true);
});

test('a new world continues from its own time', () => {
  const { session, wall } = paced(1);
  wall.pass(60_000);
  session.reset({ ...session.beginning, seed: '2' });
  const begun = session.swarm.world.now;
  wall.pass(1_000);
  expect(session.swarm.world.now - begun).toBeLessThanOrEqual(second);
  expect(session.swarm.world.now - begun).toBeGreaterThan(0.9 * second);
});

test('when it is stopped no time passes', () => {
  const { wall, pacer, passed } = paced(1);
  pacer.stop();
  expect(wall.isAwaited).toBe(false);
  wall.pass(1_000);
  expect(passed()).toBe(0);
});

test('a simulator failure stops the pacer, even during a request', async () => {
  const { session, wall, pacer, passed, broken, failure } = paced(1);
  function* breaks(): Fiber<void> {
    yield* sleepUntil(session.swarm.world.now + second);
    throw new WorldError('all is lost', []);
  }
  const ended: FiberEnd<void>[] = [];
  pacer.start(breaks(), (end) => ended.push(end));
  wall.pass(5_000);
  await broken;
  expect(failure()).toMatchObject({ message: 'all is lost' });
  expect(ended).toMatchObject([{ error: { message: 'all is lost' } }]);
  expect(wall.isAwaited).toBe(false);
  expect(passed()).toBeLessThan(2 * second);
});

test('an error that leaves the world intact fails only its request', () => {
  const { wall, pacer, passed, failure } = paced(1);
  const ended: FiberEnd<void>[] = [];
  function* defective(): Fiber<void> {
    yield* sleepUntil(0);
    throw new TypeError('no such thing');
  }
  pacer.start(defective(), (end) => ended.push(end));
  wall.pass(1_000);
  expect(ended).toMatchObject([{ error: { message: 'no such thing' } }]);
  expect(failure()).toBeUndefined();
  expect(passed()).toBe(second);
});
