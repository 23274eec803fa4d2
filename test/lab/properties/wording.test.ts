// What a refused or violated property says.

import { expect, test } from 'vitest';
import { parseProperty } from '../../../src/lab/properties/conditions/parse.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { script } from '../../tools/campaign/harness.ts';

test.each([
  ['https://shop.example keeps its data', 'name the service behind https://shop.example'],
  ['shop.example/cart.success = 100%', 'write an address as in'],
  ['web,api responds', 'write one such as'],
  ['db:5432 keeps its data', 'write one such as'],
])('%s is refused with a remedy', (text, remedy) => {
  expect(() => parseProperty(text)).toThrow(remedy);
});

test('`all converged` names the services that have not, and has the first explained', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 0',
    'lab image slow --start 1h',
    'docker service create -d --name api slow',
    'docker service create -d --name db slow',
    'docker service create -q --name web nginx',
    "lab property 'all converged within 10s'",
  ];
  const { broken } = await checkTest({ workload: script(lines.join('\n')), seed: '1' });
  expect(broken?.found).toMatch(/^(api and db|db and api) have not converged$/);
  expect(broken?.subject).toBe(broken?.found.split(' ')[0]);
});
