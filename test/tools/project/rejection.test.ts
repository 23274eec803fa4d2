import { expect, test } from 'vitest';
import { isMapping, type Value } from '../../../src/simulation/docker/compose/value.ts';
import { readYaml } from '../../../src/simulation/docker/compose/yaml/read.ts';
import { searchCause } from '../../../src/tools/project/load/rejection.ts';

const hasTypo = (value: Value): boolean =>
  isMapping(value) && (value.has('replcas') || [...value.values()].some(hasTypo));

test.each([1, 377, 1_000])('the mistake in service %i of 1,000 is found in few steps', (number) => {
  const services = Array.from(
    { length: 1_000 },
    (_, i) => `  web${i}:\n    image: nginx${i + 1 === number ? '\n    replcas: 2' : ''}`,
  );
  const text = ['services:', ...services].join('\n');
  const search = searchCause([{ text }], [readYaml(text)], 'a typo');
  let steps = 0;
  let step = search.next();
  for (; !step.done; steps++) step = search.next(step.value.some(hasTypo) ? 'a typo' : undefined);
  expect(step.value.line).toBe(2 * number + 2);
  expect(steps).toBeLessThan(50);
});
