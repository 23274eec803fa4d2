// `lab explain request` reads the same outage as the stream that sent the request.

import { expect, test } from 'vitest';
import { createLab, explanationText } from '../../../src/index.ts';

test('a failed request of a stream has the outage of that stream, and a single request has none', () => {
  const lab = createLab({ managers: 1, workers: 0 });
  lab.docker('service create --name web -p 80:80 nginx');
  const traffic = lab.traffic({ to: 'manager1:81', every: '500ms' });
  lab.wait('4100ms');
  const { outages } = traffic.stop();
  const explanation = lab.explain('request');
  expect([explanation.requestOutage]).toEqual(outages);
  expect(explanationText(explanation)).toMatch(
    /Outage of these requests: 4\.00\ds, in which 9 of 9 failed\./,
  );
  lab.request('manager1:81');
  expect(lab.explain('request').requestOutage).toBeUndefined();
});
