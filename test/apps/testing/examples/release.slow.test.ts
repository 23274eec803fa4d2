import { assertScenario, type Lab } from 'swarmlab/testing';
import { expect, test } from 'vitest';

const cluster = { managers: 1, workers: 3 };

test.each(['web:good', 'web:bad'])('%s ends fully deployed or fully rolled back', async (image) => {
  const script = (lab: Lab): void => {
    lab.image('web:bad', { exits: { after: '1s', code: 1 } }, { on: 'worker2' });
    lab.service.create('web', { image: 'web:old', mode: 'global', update: { failureAction: 'rollback' } });
    lab.untilConverged();
    lab.service.update('web', { image });
    lab.wait('5m');

    const expected = lab.updateStatus('web')?.state === 'completed' ? image : 'web:old';
    expect(lab.running('web').map((task) => task.image)).toEqual(Array(4).fill(expected));
  };
  await assertScenario({ title: 'Release', cluster, script }, { seeds: [1, 2, 3] });
});
