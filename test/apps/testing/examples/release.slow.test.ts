import { assertScenario, type Lab } from 'swarmlab/testing';
import { expect, test } from 'vitest';

function release(lab: Lab): void {
  // With some seeds, the new image crashes on one machine.
  if (lab.random('bad', 2) === 1) lab.image('web:2', { exits: { after: '1s', code: 1 } }, { on: 'worker2' });
  lab.service.create('web', { image: 'web:1', mode: 'global', update: { failureAction: 'rollback' } });
  lab.untilConverged();
  lab.service.update('web', { image: 'web:2' });
  lab.wait('5m');

  const image = lab.updateStatus('web')?.state === 'completed' ? 'web:2' : 'web:1';
  expect(lab.running('web').map((task) => task.image)).toEqual(Array(4).fill(image));
}

test('a release ends fully deployed or fully rolled back', async () => {
  const cluster = { managers: 1, workers: 3 };
  await assertScenario({ title: 'Release', cluster, script: release }, { seeds: [1, 2, 3, 4, 5, 6] });
}, 60_000);
