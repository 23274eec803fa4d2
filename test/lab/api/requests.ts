// Helpers for request tests: publish a service, send traffic, and see how it was distributed.

import type { Lab } from '../../../src/lab/api/lab.ts';
import type { Traffic } from '../../../src/lab/observe/traffic.ts';

export const workers = 'node.role==worker';

/** A service that is published at port 8080, and whose endpoints are known everywhere. */
export function publish(lab: Lab, replicas: number, publishOption = '8080:80', image = 'web:1'): void {
  lab.service.create('web', { image, replicas, publish: [publishOption], constraints: [workers] });
  lab.untilConverged();
  lab.wait('2s');
}

/** Sends traffic for a duration and waits for it to finish. */
export function sendFor(lab: Lab, time: string, to: string, from?: string): Traffic {
  const traffic = lab.traffic({ to, perSecond: 100, ...(from !== undefined && { from }) });
  lab.wait(time);
  return traffic.stop();
}

export function counts(traffic: Traffic): readonly number[] {
  return [...traffic.byTask.values()].sort((a, b) => a - b);
}
