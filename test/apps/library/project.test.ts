import { expect, test } from 'vitest';
import { createLab as createPlainLab } from '../../../src/index.ts';
import { assertScenario, createLab } from '../../../src/testing.ts';
import { inFolderWith } from '../testing/folder.ts';

inFolderWith({
  'shop.yml': 'services: { web: { image: "web:$TAG", deploy: { replicas: 2 } } }',
  'test.env': 'TAG=7',
  'swarmlab.yml': 'properties: [shop_web.running >= 2 within 5s]',
});

const system = { project: 'shop.yml', envFile: ['test.env'] };

test('a lab starts with the deployment that a scenario gets', async () => {
  const lab = createLab({ ...system, seed: 3 });
  const tasks = lab.alive('shop_web');
  expect(tasks.map(({ image }) => image)).toEqual(['web:7', 'web:7']);
  await assertScenario((other) => other.expectEqual('tasks', other.alive('shop_web'), tasks), {
    ...system,
    seeds: [3],
  });
  expect(lab.finish().caveats?.map(({ kind }) => kind)).toContain('guess');
});

test('it has the given machines, and the properties of swarmlab.yml', () => {
  const lab = createLab({ ...system, managers: 1, workers: 1 });
  expect(lab.nodes()).toHaveLength(2);
  lab.crash('worker1');
  expect(() => lab.finish()).toThrow(/violated.*worker1 is off/s);
});

test('options in the wrong place are rejected with their remedy', () => {
  expect(() => createPlainLab({ seed: 1, ...system })).toThrow("from 'swarmlab/testing'");
  expect(() => createLab({ envFile: ['test.env'] })).toThrow('needs `project`');
});

test('a clone has the properties and the guesses of its project', () => {
  const lab = createLab({ ...system, managers: 1, workers: 1 });
  const clone = lab.clone({ seed: 2 });
  clone.crash('worker1');
  expect(() => clone.finish()).toThrow(/violated.*worker1 is off/s);
  expect(lab.clone().finish()).toEqual(lab.finish());
});
