// Load balancers outside the swarm.

import { describe, expect, test } from 'vitest';
import { passes } from './play.ts';
import { counts, publish, sendFor } from './requests.ts';

describe('a load balancer', () => {
  test('marks unresponsive backends down, and up again', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2, '8080:80/tcp/host');
      const backends = ['worker1:8080', 'worker2:8080'];
      const balancer = lab.loadBalancer('lb', { backends, healthEvery: '1s', rise: 2, fall: 3 });
      const even = sendFor(lab, '5s', 'lb');
      expect(even.failed).toBe(0);
      expect(counts(even)).toEqual([250, 251]);

      lab.closePort('worker1', '8080/tcp');
      const broken = sendFor(lab, '10s', 'lb');
      expect(broken.failed).toBeGreaterThan(50);
      expect(broken.failed).toBeLessThan(350);
      expect(balancer.up()).toEqual(['worker2:8080']);
      expect(sendFor(lab, '2s', 'lb').failed).toBe(0);

      lab.openPort('worker1', '8080/tcp');
      lab.wait('3s');
      expect(balancer.up()).toEqual(backends);

      lab.crash('worker1', 'worker2');
      lab.wait('10s');
      expect(balancer.up()).toEqual([]);
      expect(lab.request('lb').error).toBe('curl: (22) The requested URL returned error: 503');
      expect(lab.request('lb:81').error).toContain('(7)');
    });
  });

  // test/simulation/cluster/traffic/retries.test.ts gives the sources of these times.
  test('retries a refused connection three times with a delay, on the same backend', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      const options = { healthEvery: '1h', connectTimeout: '5s' };
      lab.loadBalancer('lb', { ...options, backends: ['worker1:8080'] });
      const refused = lab.request('lb', { timeout: '10s' });
      expect(refused.error).toContain('error: 503');
      expect(refused.time).toBeGreaterThan(3);
      expect(refused.time).toBeLessThan(3.1);

      const early = lab.traffic({ to: 'lb', every: '1h', timeout: '10s' });
      publish(lab, 2, '8080:80/tcp/host');
      expect(early.stop().answered).toBe(1);
      expect(early.slowest).toBeGreaterThan(0.9);

      lab.loadBalancer('both', { backends: ['worker1:8080', 'worker2:9'], healthEvery: '1h' });
      const both = sendFor(lab, '2s', 'both');
      expect(Math.abs(both.httpErrors - both.answered)).toBeLessThanOrEqual(1);
    });
  });

  test('retries a timed-out connection immediately, which may reach another task', () => {
    passes({ managers: 1, workers: 3 }, (lab) => {
      publish(lab, 3);
      lab.loadBalancer('mesh', { backends: ['worker1:8080'], healthEvery: '1h' });
      lab.loadBalancer('dead', { backends: ['worker2:8080'], healthEvery: '1h' });
      lab.crash('worker2');
      const found = [1, 2, 3, 4].map(() => lab.request('mesh', { timeout: '5s' }));
      expect(found.map(({ error }) => error)).toEqual(['', '', '', '']);
      const late = found.map(({ time }) => Math.floor(time / 0.25));
      expect([...late].sort()).toEqual([0, 0, 1, 1]);

      const dead = lab.request('dead', { timeout: '5s' });
      expect(dead.error).toContain('error: 503');
      expect(dead.time).toBeGreaterThan(1);
      expect(dead.time).toBeLessThan(1.01);
    });
  });

  test('does not retry once it is connected', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      lab.image('slow', { serves: { in: '900ms' } });
      lab.image('slower', { serves: { in: '1100ms' } });
      publish(lab, 2, '8080:80', 'slow');
      lab.loadBalancer('lb', { backends: ['worker1:8080'], healthEvery: '1h' });
      expect(lab.request('lb', { timeout: '5s' }).error).toBe('');
      lab.service.update('web', { image: 'slower' });
      lab.untilConverged();
      const late = lab.request('lb', { timeout: '5s' });
      expect(late.error).toContain('error: 504');
      expect(late.time).toBeLessThan(1.01);
    });
  });

  test('retransmits lost packets if the timeout is over one second', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      publish(lab, 1);
      const patient = { healthEvery: '1h', timeout: '10s', connectTimeout: '10s', retries: 'none' } as const;
      lab.loadBalancer('lb', { backends: ['worker1:8080'], ...patient });
      lab.link(['lb'], ['worker1'], { lossPercent: 10 });
      const traffic = lab.traffic({ to: 'lb', perSecond: 10, timeout: '30s' });
      lab.wait('5s');
      expect(traffic.stop().failed).toBe(0);
      expect(traffic.slowest).toBeGreaterThan(1);
    });
  });

  // nginx 1.28.0, src/http/ngx_http_upstream_round_robin.c: `max_fails` is 1 and `fail_timeout` 10 s.
  test('with retries next, tries the next backend and skips the failed one for 10 s', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2, '8080:80/tcp/host');
      const backends = ['worker1:8080', 'worker2:8080'];
      lab.loadBalancer('lb', { backends, healthEvery: '1h', connectTimeout: '200ms', retries: 'next' });
      lab.crash('worker1');
      const slow: number[] = [];
      for (let tick = 0; tick < 28; tick++) {
        const { error, time } = lab.request('lb');
        expect(error).toBe('');
        if (time > 0.2) slow.push(tick);
        lab.wait('1s');
      }
      expect(slow.length).toBe(3);
      expect(slow.map((tick) => tick - (slow[0] ?? 0))).toEqual([0, 10, 20]);

      // The last backend fails too. No backend is left, which is not a timeout.
      lab.crash('worker2');
      expect(lab.request('lb').error).toContain('error: 502');

      lab.restart('worker1', 'worker2');
      lab.wait('30s');
      expect(counts(sendFor(lab, '2s', 'lb')).length).toBe(2);

      lab.crash('worker1', 'worker2');
      expect(lab.request('lb').error).toContain('error: 504');
      expect(lab.request('lb').error).toContain('error: 502');
    });
  });

  test('with retries none, does not retry', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      const options = { backends: ['worker1:9'], healthEvery: '1h', timeout: '4s' };
      lab.loadBalancer('strict', { ...options, retries: 'none' });
      expect(lab.request('strict').time).toBeLessThan(0.1);
    });
  });
});
