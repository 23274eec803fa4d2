// The durations and remedies that explanations state, compared with measurements and with the changed service.

import { expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { caseSeeds, inBothTiers, inFullRun } from '../../support/tiers.ts';
import { explainerAfter } from './explainer.ts';

test.each(caseSeeds(1, 8))(
  'an election after a follower returns states the outages of the quorum: seed %i',
  inBothTiers,
  (seed) => {
    const lab = createLab({ managers: 5, workers: 0, seed });
    lab.wait('10s');
    const measurement = lab.measure('has quorum');
    lab.isolate('manager3');
    lab.wait('60s');
    lab.heal();
    lab.wait('150s');
    const { next = '' } = lab.explain('election');
    const [longest, total = longest] = Array.from(next.matchAll(/([\d.]+) s\b/g), ([, time]) => Number(time));
    expect(measurement.longest).toBeGreaterThan(0);
    expect(longest).toBeCloseTo(measurement.longest, 0.7);
    expect(total).toBeCloseTo(measurement.total, 0.7);
  },
);

const cutRequest = (imageFlags: string, serviceFlags = '') =>
  explainerAfter(
    `lab image app --response-time 25s ${imageFlags}
    docker service create -q --name app -p 80:80 ${serviceFlags} app
    ( sleep 2; docker service update -d --force app ) &
    curl manager1:80; true`,
    1,
    0,
  );

test('a request that SIGKILL has cut off gets a grace period with which it ends', inFullRun, async () => {
  const why = await cutRequest('--stop ignores');
  const [, flag] =
    /You can: .*docker service update (--stop-grace-period \w+) app.*drains slower/s.exec(why('request')) ??
    [];
  expect(flag).toBe('--stop-grace-period 30s');
  expect((await cutRequest('--stop ignores', flag))('request')).toMatch(/^[^\n]*\b200\b/);
});

test('a grace period is no remedy for a program that exits at its stop signal', async () => {
  const text = (await cutRequest(''))('request');
  expect(text).toContain('into its grace period');
  expect(text).not.toContain('--stop-grace-period');
});
