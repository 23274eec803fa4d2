import { createLab } from 'swarmlab';
import { expect, test } from 'vitest';

function downtime(order: 'stop-first' | 'start-first', seed: number): number {
  const lab = createLab({ managers: 1, workers: 2, seed });
  lab.service.create('web', { image: 'nginx:1.27', publish: ['80:80'], update: { order } });
  lab.untilConverged();
  const web = lab.measure('web responds');
  lab.service.update('web', { image: 'nginx:1.28' });
  lab.finish();
  expect(web.outages.every(({ isOver }) => isOver)).toBe(true);
  return web.total;
}

test.each([1, 2, 3, 4, 5])('start-first has less downtime with seed %i', (seed) => {
  expect(downtime('start-first', seed)).toBeLessThan(downtime('stop-first', seed));
});
