import { expect, test } from 'vitest';
import { Fibers, LimitReached, noLimits, WorldReplaced } from '../../../src/lab/base/fibers.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../../src/simulation/engine/fiber.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { ordinaryCluster } from '../../simulation/cluster/shape.ts';

function machines(): Swarm {
  return Swarm.create('1', ordinaryCluster(1, 0));
}

function* after(swarm: Swarm, seconds: number, said: string[], name: string): Fiber<string> {
  try {
    yield* sleepUntil(swarm.world.now + seconds * second);
    said.push(`${name} at ${swarm.world.now / second}`);
    return name;
  } finally {
    said.push(`${name} is over`);
  }
}

test('fibers resume in the order of their deadlines', () => {
  const swarm = machines();
  const fibers = new Fibers(swarm);
  const said: string[] = [];
  const late = fibers.start(after(swarm, 3, said, 'late'));
  const soon = fibers.start(after(swarm, 1, said, 'soon'));
  expect(fibers.deadline).toBe(second);
  while (fibers.step(5 * second)) {}
  expect(said).toEqual(['soon at 1', 'soon is over', 'late at 3', 'late is over']);
  expect(soon.end).toEqual({ result: 'soon' });
  expect(late.end).toEqual({ result: 'late' });
  expect(swarm.world.now).toBe(5 * second);
});

test('conditions are polled after every event, and one fiber can wake another immediately', () => {
  const swarm = machines();
  const fibers = new Fibers(swarm);
  let done = false;
  function* waits(): Fiber<number> {
    yield { until: () => done, deadline: Number.POSITIVE_INFINITY };
    return swarm.world.now;
  }
  function* does(): Fiber<void> {
    yield* sleepUntil(2 * second);
    done = true;
  }
  const waiting = fibers.start(waits());
  fibers.start(does());
  while (fibers.step(10 * second)) {}
  expect(waiting.end).toEqual({ result: 2 * second });
});

test('a cancelled fiber runs its finally blocks and does not call onEnd', () => {
  const swarm = machines();
  const fibers = new Fibers(swarm);
  const said: string[] = [];
  const ended: unknown[] = [];
  const task = fibers.start(after(swarm, 3, said, 'it'), (end) => ended.push(end));
  task.cancel();
  task.cancel();
  while (fibers.step(5 * second)) {}
  expect(said).toEqual(['it is over']);
  expect(ended).toEqual([]);
});

test('replacing the world aborts its waiting fibers', () => {
  const swarm = machines();
  const fibers = new Fibers(swarm);
  const said: string[] = [];
  const ended: unknown[] = [];
  fibers.start(after(swarm, 3, said, 'it'), (end) => ended.push(end));
  fibers.abortAll();
  expect(said).toEqual(['it is over']);
  expect(ended).toEqual([{ error: new WorldReplaced() }]);
});

test('drive returns the result, rethrows errors, and stops at its limit', () => {
  const swarm = machines();
  expect(new Fibers(swarm).drive(after(swarm, 1, [], 'it'))).toBe('it');
  function* fails(): Fiber<void> {
    yield* sleepUntil(0);
    throw new Error('no');
  }
  expect(() => new Fibers(swarm).drive(fails())).toThrow('no');
  const said: string[] = [];
  expect(() =>
    new Fibers(swarm).drive(after(swarm, 100, said, 'it'), { ...noLimits, time: 10 * second }),
  ).toThrow(LimitReached);
  expect(said).toEqual(['it is over']);
  expect(swarm.world.now).toBe(10 * second);
});
