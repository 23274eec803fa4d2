// Request failures during faults and updates. Each row of the tables in docs/concepts/requests.md is reproduced here.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import type { ServiceOptions } from '../../../src/lab/api/options.ts';
import type { ImageScript } from '../../../src/lab/setup/image.ts';
import { retryPolicies } from '../../../src/simulation/cluster/traffic/retries.ts';
import { passes } from './play.ts';
import { publish } from './requests.ts';

interface Row {
  readonly situation: string;
  readonly copies: number;
  /** Seconds. */
  readonly least: number;
  readonly most: number;
  readonly how: string;
}

/** Situation, replicas, seconds, and how requests fail. */
const row = /^\| ([^|]+) \| (\d) \| ([\d.]+)(?: to ([\d.]+))? s \| ([^|]*)\|/gm;

const rows = [...readFileSync('docs/concepts/requests.md', 'utf8').matchAll(row)].map(
  ([, situation = '', copies, least, most = least, how = '']): Row => ({
    situation,
    copies: Number(copies),
    least: Number(least),
    most: Number(most),
    how: how.trim(),
  }),
);

const slow: ImageScript = { serves: { after: '8s' } };
const slowWithCheck: ImageScript = { ...slow, health: { after: '8s' } };
const everybody = ['manager1', 'manager2', 'manager3', 'worker1', 'worker2', 'worker3'];

function update(order: 'stop-first' | 'start-first') {
  return (lab: Lab) => lab.service.update('web', { image: 'web:2', update: { order } });
}

function nodeOfWeb(lab: Lab): string {
  return lab.running('web')[0]?.node ?? '';
}

function powerCut(lab: Lab): void {
  lab.crash(...everybody);
  lab.wait('10s');
  lab.restart(...everybody);
}

const stages: Readonly<Record<string, { readonly image?: ImageScript; readonly act: (lab: Lab) => void }>> = {
  Update: { act: update('stop-first') },
  'Update with start-first': { act: update('start-first') },
  'Update of a slow program': { image: slow, act: update('stop-first') },
  'Update of a slow program with a health check': { image: slowWithCheck, act: update('stop-first') },
  'Update with start-first of a slow program': { image: slow, act: update('start-first') },
  'Scaled from 3 to 1': { act: (lab) => lab.service.scale('web', 1) },
  'Scaled to 0': { act: (lab) => lab.service.scale('web', 0) },
  'Machine loses power': { act: (lab) => lab.crash(nodeOfWeb(lab)) },
  'Machine cut off from all others': {
    act: (lab) => {
      const node = nodeOfWeb(lab);
      lab.partition([node], [...everybody.filter((other) => other !== node), 'client']);
    },
  },
  'Machine drained': { act: (lab) => lab.node.update(nodeOfWeb(lab), { availability: 'drain' }) },
  'Leader loses power, tasks run elsewhere': { act: (lab) => lab.crash('manager1') },
  'Power cut of 10 s everywhere': { act: powerCut },
  'Container killed': { act: (lab) => lab.at(nodeOfWeb(lab)).kill('web.1') },
  'Node leaves the swarm': { act: (lab) => lab.at(nodeOfWeb(lab)).swarm.leave() },
};

test('the table rows and the setups match one to one', () => {
  expect([...new Set(rows.map(({ situation }) => situation))]).toEqual(Object.keys(stages));
  expect(rows.length).toBeGreaterThanOrEqual(15);
});

test.each(rows)(
  '$situation, $copies copies: $least to $most s',
  ({ situation, copies, least, most, how }) => {
    const { image = {}, act } = stages[situation] ?? { act: () => {} };
    const service: ServiceOptions = {
      image: 'web:1',
      replicas: copies,
      publish: ['8080:80'],
      constraints: ['node.role==worker'],
    };
    passes({ managers: 3, workers: 3 }, (lab) => {
      for (const tag of ['web:1', 'web:2']) lab.image(tag, image);
      lab.service.create('web', service);
      lab.untilConverged('web');
      lab.wait('20s');
      const traffic = lab.traffic({ to: 'manager2:8080', perSecond: 10 });
      act(lab);
      lab.wait('1m');
      traffic.stop();
      const failures = [
        ...(traffic.timedOut > 0 ? ['timed out'] : []),
        ...(traffic.refused > 0 ? ['refused'] : []),
        ...(traffic.closed > 0 ? ['closed'] : []),
      ];
      expect(failures.join(', ')).toBe(how);
      const seconds = traffic.failed / 10;
      expect(seconds).toBeGreaterThanOrEqual(least - 0.1);
      expect(seconds).toBeLessThanOrEqual(most + 0.1);
    });
  },
);

/** Backends, retries, and seconds. */
const balancerRow =
  /^\| Ports (of the routing mesh|in host mode) \| `(\w+)`[^|]*\| ([\d.]+)(?: to ([\d.]+))? s \|/gm;
const balancerRows = [...readFileSync('docs/concepts/requests.md', 'utf8').matchAll(balancerRow)].map(
  ([, backends, retries, least, most = least]) => ({
    backends,
    retries,
    least: Number(least),
    most: Number(most),
  }),
);

test('there are rows for every kind of retries', () => {
  expect(balancerRows.length).toBe(2 * retryPolicies.length);
});

test.each(balancerRows)(
  'a load balancer before ports $backends, retries $retries: $least to $most s',
  ({ backends, retries, least, most }) => {
    passes({ managers: 1, workers: 3 }, (lab) => {
      publish(lab, 3, backends === 'in host mode' ? '8080:80/tcp/host' : '8080:80');
      lab.loadBalancer('lb', {
        backends: ['worker1:8080', 'worker2:8080', 'worker3:8080'],
        retries: retryPolicies.find((way) => way === retries) ?? 'same',
      });
      const traffic = lab.traffic({ to: 'lb', perSecond: 20, timeout: '5s' });
      lab.wait('3s');
      lab.crash('worker2');
      lab.wait('1m');
      const seconds = traffic.stop().failed / 20;
      expect(seconds).toBeGreaterThanOrEqual(least);
      expect(seconds).toBeLessThanOrEqual(most);
    });
  },
);
