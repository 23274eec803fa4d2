// A probe's number stands in for the round robins on its route.

import { expect, test } from 'vitest';
import { probedAmong, sharedAmong } from '../../../../src/simulation/model/networking/probe.ts';

const range = (length: number) => Array.from({ length }, (_, i) => i);

test.each([2, 3, 4, 6].flatMap((one) => [2, 3, 4].map((other) => [one, other] as const)))(
  'each of %i callers meets each of %i backends, which get equal shares',
  (callers, backends) => {
    const probes = range(120).map((serial) => sharedAmong(callers, { serial, turn: serial }));
    const choices = (count: number, depth: number) =>
      probes.map((probe) => probedAmong(range(count), probe, depth));
    const atEntrance = choices(backends, 0).map((backend, i) => `${i % callers} ${backend}`);
    expect(new Set(atEntrance.slice(0, callers * backends)).size).toBe(callers * backends);
    for (const depth of [1, 2, 3, 4]) {
      const [from, to] = [choices(callers, depth - 1), choices(backends, depth)];
      expect(new Set(to.map((backend, i) => `${from[i]} ${backend}`)).size).toBe(callers * backends);
      expect(to.filter((backend) => backend === 0)).toHaveLength(probes.length / backends);
    }
  },
);
