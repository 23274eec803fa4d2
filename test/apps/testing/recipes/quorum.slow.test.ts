import * as fc from 'fast-check';
import { createLab } from 'swarmlab';
import { expect, test } from 'vitest';

test.each([1, 2, 3, 4, 5, 7])('%i managers tolerate (N-1)/2 failures, and no more', (managers) => {
  const names = Array.from({ length: managers }, (_, i) => `manager${i + 1}`);
  const tolerated = Math.floor((managers - 1) / 2);
  const orders = fc.shuffledSubarray(names, { minLength: managers });
  const property = fc.property(fc.nat(), orders, (seed, order) => {
    const lab = createLab({ managers, seed });
    const canWriteWithout = (failures: number): boolean => {
      lab.crash(...order.slice(0, failures));
      lab.wait('2m');
      const write = (name: string) => lab.rejection(() => lab.at(name).config.create(`c${failures}`, 'x'));
      return lab.managers().some((name) => write(name) === undefined);
    };
    try {
      expect(canWriteWithout(tolerated)).toBe(true);
      expect(canWriteWithout(tolerated + 1)).toBe(false);
    } catch (cause) {
      throw new Error(`${lab.story()}\n${lab.explain('leader')}`, { cause });
    }
  });
  fc.assert(property, { numRuns: 5 });
});
