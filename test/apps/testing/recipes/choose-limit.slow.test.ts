import { assertScenario, type Lab } from 'swarmlab/testing';
import { expect, test } from 'vitest';

function deploy(lab: Lab): void {
  lab.service.create('web', { image: 'nginx', constraints: ['node.role==worker'] });
  lab.untilConverged();
  lab.crash(...lab.alive('web').map(({ node }) => node));
}

const seeds = (first: number) => Array.from({ length: 20 }, (_, i) => first + i);

test('a limit above the measured outages holds with other seeds', async () => {
  const [web] = await assertScenario(deploy, { seeds: seeds(1), measure: 'web.running >= 1' });
  expect(web?.median).toBeGreaterThan(10);
  const limit = Math.ceil(1.5 * Number(web?.longest));
  await assertScenario(deploy, { seeds: seeds(21), properties: [`web.running >= 1 within ${limit}s`] });
}, 60_000);
