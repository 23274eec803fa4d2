// Requests from outside and from containers: routing, responses and error messages.

import { describe, expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { failureOf, passes } from './play.ts';
import { counts, publish, sendFor, workers } from './requests.ts';

describe('the routing mesh', () => {
  test('every node takes requests, those without a task too, and spreads them evenly', () => {
    passes({ managers: 1, workers: 3 }, (lab) => {
      publish(lab, 2);
      for (const node of ['manager1', 'worker1', 'worker2', 'worker3']) {
        const traffic = sendFor(lab, '1s', `${node}:8080`);
        expect(traffic.answered).toBe(traffic.sent);
        expect(traffic.slowest).toBeLessThan(0.05);
        expect([...traffic.byTask.keys()].sort((a, b) => (a < b ? -1 : 1))).toEqual(['web.1', 'web.2']);
        const [least = 0, most = 0] = counts(traffic);
        expect(most - least).toBeLessThanOrEqual(1);
      }
    });
  });

  test('a drained node takes requests as well', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      lab.node.update('worker1', { availability: 'drain' });
      lab.untilConverged();
      lab.wait('2s');
      expect(lab.request('worker1:8080')).toMatchObject({ node: 'worker2', error: '' });
    });
  });

  test('a container sees the address of the node that let the request in, in host mode the client', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      publish(lab, 1);
      const [manager, worker] = ['manager1', 'worker1'].map((node) => lab.request(`${node}:8080`).client);
      expect([manager, worker].every((address) => address?.startsWith('10.0.0.'))).toBe(true);
      expect(manager).not.toBe(worker);
      lab.service.update('web', { publish: ['8080:80/tcp/host'] });
      lab.untilUpdate('web', 'completed');
      expect(lab.request('worker1:8080').client).toMatch(/^192\.168\.97\./);
    });
  });

  test('connections are refused on a port that is not published or has no running task', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      publish(lab, 1);
      expect(lab.request('worker1:8081').error).toMatch(
        /^curl: \(7\) Failed to connect to worker1 port 8081 after \d ms: Couldn't connect to server$/,
      );
      lab.service.scale('web', 0);
      lab.wait('10s');
      expect(lab.request('worker1:8080').error).toContain('(7)');
      expect(lab.request('registry:8080', { timeout: '300ms' }).error).toBe(
        'curl: (28) Connection timed out after 300 milliseconds',
      );
    });
  });

  test('in host mode only the nodes that run a task listen', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 1, '8080:80/tcp/host');
      const node = lab.running('web')[0]?.node ?? '';
      const other = node === 'worker1' ? 'worker2' : 'worker1';
      expect(lab.request(`${node}:8080`)).toMatchObject({ task: 'web.1', node });
      expect(lab.request(`${other}:8080`).error).toContain('(7)');
      expect(lab.request(`${node}:8080/udp`).error).toContain('(7)');
    });
  });

  test('removing a service closes its port', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      expect(lab.request('worker1:8080').error).toBe('');
      lab.service.remove('web');
      lab.wait('15s');
      expect(lab.request('worker1:8080').error).toContain('(7)');
    });
  });
});

describe('a container', () => {
  test('is refused while its program does not listen yet, unless a health check keeps requests away', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.image('slow:1', { serves: { after: '3s' } });
      lab.image('slow:2', { serves: { after: '3s' }, health: { after: '3s' } });
      publish(lab, 1);
      const update = (image: string) => {
        const traffic = lab.traffic({ to: 'worker1:8080', perSecond: 100 });
        lab.service.update('web', { image, update: { order: 'start-first' } });
        lab.untilUpdate('web', 'completed');
        return traffic.stop();
      };
      const careless = update('slow:1');
      // From the stop signal of the old task until the new one listens.
      expect(careless.refused).toBeGreaterThan(50);
      const careful = update('slow:2');
      expect(careful.answered).toBe(careful.sent);
    });
  });

  test('fails the health check of its service while its program does not listen yet', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.image('slow:1', { serves: { after: '12s' } });
      lab.docker(
        'service create -d --name web --health-cmd ask --health-interval 1s --health-retries 20 slow:1',
      );
      lab.wait('10s');
      expect(lab.tasks('web').map(({ state }) => state)).toEqual(['starting']);
      lab.wait('8s');
      expect(lab.tasks('web').map(({ state }) => state)).toEqual(['running']);
    });
  });

  test('loses its requests in progress when it is killed', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.image('web:1', { serves: { in: '500ms' } });
      publish(lab, 1);
      const traffic = lab.traffic({ to: 'worker1:8080', every: '100ms' });
      lab.wait('2s');
      lab.at('worker1').kill('web.1');
      lab.wait('2s');
      traffic.stop();
      expect(traffic.closed).toBe(5);
      expect(traffic.refused).toBeGreaterThan(10);
      expect(traffic.answered + traffic.closed + traffic.refused).toBe(traffic.sent);
    });
  });

  test('finishes its requests in progress after the stop signal, if its program waits for them', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      const stopping = (stop: string) => {
        lab.image(`web:${stop}`, { serves: { in: '4s' }, stop });
        lab.service.create('web', { image: `web:${stop}`, replicas: 2, publish: ['8080:80'] });
        lab.untilConverged();
        lab.wait('2s');
        const traffic = lab.traffic({ to: 'worker1:8080', every: '20ms', timeout: '10s' });
        lab.wait('5s');
        lab.service.scale('web', 1);
        lab.wait('15s');
        traffic.stop();
        lab.service.remove('web');
        lab.wait('30s');
        return traffic;
      };
      // Peers stop routing to it 2 s before the signal, so earlier requests are in flight for up to 2 s after
      // it.
      expect(stopping('3s').failed).toBe(0);
      const hasty = stopping('100ms');
      expect(hasty.closed).toBeGreaterThan(40);
      expect(hasty.closed).toBe(hasty.failed);
    });
  });

  test('accepts no requests after its stop signal, unless its program ignores the signal', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      const answeredAfterSignal = (stop: string) => {
        const image = `web:${stop}`;
        lab.image(image, { stop });
        lab.service.create('web', { image, publish: ['8080:80/tcp/host'], constraints: [workers] });
        lab.untilConverged();
        const traffic = lab.traffic({ to: 'worker1:8080', perSecond: 10 });
        lab.service.remove('web');
        // Without networks there is no delay for deregistration: the signal comes one second later (R-O7).
        lab.wait('6s');
        traffic.stop();
        lab.wait('20s');
        return traffic.answered;
      };
      expect(answeredAfterSignal('5s')).toBeLessThan(20);
      expect(answeredAfterSignal('ignores')).toBeGreaterThan(50);
    });
  });

  test('that hangs takes requests and never answers', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.image('web:1', { health: { after: '0s', until: '10s' } });
      publish(lab, 1);
      expect(lab.request('worker1:8080').error).toBe('');
      lab.wait('8s');
      expect(lab.request('worker1:8080').error).toContain('(28)');
    });
  });

  test('fails the percentage of requests that its image specifies', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.image('web:1', { serves: { errorPercent: 10 } });
      publish(lab, 1);
      const traffic = sendFor(lab, '10s', 'worker1:8080');
      expect(traffic.httpErrors).toBeGreaterThan(60);
      expect(traffic.httpErrors).toBeLessThan(140);
      expect(traffic.answered + traffic.httpErrors).toBe(traffic.sent);
    });
  });
});

test.each([
  [(lab: Lab) => lab.request('worker9:80'), 'there is no machine worker9'],
  [(lab: Lab) => lab.request('db', { from: 'api.1' }), 'no machine and no container is called api.1'],
  [(lab: Lab) => lab.request('ftp://x'), 'requests go to something like worker2:8080 or db'],
  [(lab: Lab) => lab.traffic({ to: 'worker1:80', perSecond: 0 }), 'perSecond must be a whole number from 1'],
  [(lab: Lab) => lab.traffic({ to: 'worker1:80', every: '0s' }), 'every must be greater than 0'],
  [(lab: Lab) => lab.request('worker1:80', { timeout: '0s' }), 'a timeout must be greater than 0'],
  [(lab: Lab) => lab.closePort('worker1', 'http'), 'a port must be like 4789/udp or 7946'],
  [(lab: Lab) => lab.loadBalancer('lb', { backends: ['worker1'] }), 'a backend must be like worker1:8080'],
  [(lab: Lab) => lab.loadBalancer('lb', { backends: ['worker9:80'] }), 'there is no machine worker9'],
  [(lab: Lab) => lab.loadBalancer('worker1', { backends: [] }), 'there is a machine worker1 already'],
  [(lab: Lab) => lab.loadBalancer('lb', { backends: [], fall: 0 }), 'fall must be a whole number from 1'],
  [(lab: Lab) => lab.image('a', { serves: { errorPercent: 101 } }), 'errorPercent must be from 0 to 100'],
])('%s is rejected', (act, text) => {
  expect(failureOf({ managers: 1, workers: 1 }, act)).toContain(text);
});

test('the story reports when a node finds a peer unreachable', () => {
  const { texts } = passes({ managers: 1, workers: 2 }, (lab) => {
    publish(lab, 2);
    const traffic = lab.traffic({ to: 'worker1:8080', perSecond: 20 });
    lab.crash('worker2');
    lab.wait('10s');
    traffic.stop();
  });
  expect(texts.filter((text) => text.includes('gets no answer'))).toEqual([
    'worker1 gets no answer from worker2, and stops routing requests to it',
  ]);
});

test('the story summarizes traffic in a few lines', () => {
  const { texts } = passes({ managers: 1, workers: 1 }, (lab) => {
    publish(lab, 1);
    lab.request('worker1:8080');
    lab.closePort('worker1', '8080/tcp');
    sendFor(lab, '1s', 'worker1:8080');
  });
  expect(texts.filter((text) => text.startsWith('client') || text.startsWith('fault'))).toEqual([
    'client asks worker1:8080: is answered by web.1 on worker1',
    'fault the firewall of worker1 closes 8080/tcp',
    'client sends a request to worker1:8080 every 10 ms',
    'client has sent 101 requests to worker1:8080: 0 answered, 101 timed out',
  ]);
});
