// The embedded DNS server that containers use.

import { describe, expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { passes } from './play.ts';
import { counts, publish, sendFor } from './requests.ts';

describe('names', () => {
  const stack = (lab: Lab, endpointMode: 'vip' | 'dnsrr') => {
    lab.network.create('back');
    lab.network.create('other');
    lab.service.create('db', { image: 'db:1', replicas: 3, networks: ['back'], endpointMode });
    lab.service.create('api', { image: 'api:1', networks: ['back'] });
    lab.service.create('stranger', { image: 'api:1', networks: ['other'] });
    lab.untilConverged();
    lab.wait('2s');
  };

  test('a service has one address, its tasks have one each', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      stack(lab, 'vip');
      const virtual = lab.resolve('db', { from: 'api.1' });
      const tasks = lab.resolve('tasks.db', { from: 'api.1' });
      expect([virtual.length, tasks.length]).toEqual([1, 3]);
      expect(tasks).not.toContain(virtual[0]);
      expect(lab.inspect('db').endpoint?.virtualIps[0]?.addr).toBe(`${virtual[0]}/24`);
      expect(lab.resolve('db', { from: 'stranger.1' })).toEqual([]);
      expect(lab.request('db', { from: 'stranger.1' }).error).toBe('curl: (6) Could not resolve host: db');

      const traffic = sendFor(lab, '3s', 'db:5432', 'api');
      expect(traffic.answered).toBe(traffic.sent);
      const [least = 0, , most = 0] = counts(traffic);
      expect(most - least).toBeLessThanOrEqual(1);
      expect(lab.request(virtual[0] ?? '', { from: 'api.1' }).error).toBe('');
      expect(lab.request(tasks[0] ?? '', { from: 'api.1' }).task).toMatch(/^db\./);
      expect(lab.request('10.0.1.99', { from: 'api.1' }).error).toContain('(28)');
    });
  });

  test('names do not resolve on the ingress network', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.network.create('back');
      lab.service.create('db', { image: 'db:1', networks: ['back'], publish: ['5432:5432'] });
      lab.service.create('api', { image: 'api:1', networks: ['back'], publish: ['8080:80'] });
      lab.service.create('stranger', { image: 'api:1', publish: ['8081:80'] });
      lab.untilConverged();
      lab.wait('2s');
      const [ingress = '', back = ''] = (lab.inspect('db').endpoint?.virtualIps ?? []).map(
        ({ addr }) => addr,
      );
      expect([ingress.startsWith('10.0.0.'), back.startsWith('10.0.1.')]).toEqual([true, true]);
      expect(lab.resolve('db', { from: 'api.1' }).map((address) => `${address}/24`)).toEqual([back]);
      expect(lab.resolve('db', { from: 'stranger.1' })).toEqual([]);
      expect(lab.request('db:5432', { from: 'api.1' }).error).toBe('');
      expect(lab.request('manager1:5432').error).toBe('');
    });
  });

  test('in mode dnsrr the name has the addresses of the tasks', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      stack(lab, 'dnsrr');
      const addresses = lab.resolve('db', { from: 'api.1' });
      expect(addresses).toEqual(lab.resolve('tasks.db', { from: 'api.1' }));
      expect(addresses.length).toBe(3);
      const traffic = sendFor(lab, '3s', 'db', 'api.1');
      expect(traffic.answered).toBe(traffic.sent);
      expect(traffic.byTask.size).toBe(3);
      lab.service.scale('db', 2);
      lab.wait('10s');
      expect(lab.resolve('db', { from: 'api.1' }).length).toBe(2);
    });
  });

  test('R-N11, R-N12: a container is found by its host name and ID, in any case, and NAME.NETWORK asks one network', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      lab.network.create('back');
      lab.service.create('kafka', {
        image: 'kafka',
        replicas: 2,
        networks: ['back'],
        hostname: 'broker-{{.Task.Slot}}',
      });
      lab.untilConverged();
      lab.wait('2s');
      const found = (name: string) => lab.resolve(name, { from: 'kafka.1' }).length;
      const { taskId } = lab.container('kafka.2');
      const names = ['broker-2', 'BROKER-2', `kafka.2.${taskId}`, 'Kafka', 'kafka.back', 'tasks.kafka.back'];
      expect(names.map(found)).toEqual([1, 1, 1, 1, 1, 2]);
      expect(['kafka.ingress', 'broker-3', 'kafka.2', 'kafka.Back'].map(found)).toEqual([0, 0, 0, 0]);
    });
  });

  test('R-N12: a name in several networks resolves in the first by name, internal networks last', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.docker('network create --driver overlay --internal a');
      for (const name of ['c', 'b']) lab.network.create(name);
      lab.service.create('db', { image: 'db:1', networks: ['a', 'c', 'b'] });
      lab.untilConverged();
      lab.wait('2s');
      const resolved = (name: string) => lab.resolve(name, { from: 'db.1' });
      expect(resolved('db')).toEqual(resolved('db.b'));
      expect(resolved('db.a')).not.toEqual(resolved('db.b'));
    });
  });

  test('R-N10: a service whose last task is stopping still has its name, and refuses', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      lab.image('db:1', { stop: '8s' });
      stack(lab, 'vip');
      lab.service.scale('db', 0);
      lab.wait('5s');
      expect(lab.resolve('db', { from: 'api.1' }).length).toBe(1);
      expect(lab.resolve('tasks.db', { from: 'api.1' })).toEqual([]);
      expect(lab.request('db', { from: 'api.1' }).error).toContain('curl: (7)');
      lab.wait('10s');
      expect(lab.request('db', { from: 'api.1' }).error).toBe('curl: (6) Could not resolve host: db');
    });
  });

  test('a crashed machine stops sending, and its requests in flight are not awaited', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 1);
      const { node } = lab.container('web.1');
      const other = node === 'worker1' ? 'worker2' : 'worker1';
      lab.image('web:1', { serves: { in: '500ms' } });
      lab.service.update('web', { force: true });
      lab.untilUpdate('web', 'completed');
      const traffic = lab.traffic({ from: other, to: 'manager1:8080', every: '100ms' });
      lab.wait('2s');
      lab.crash(other);
      lab.restart(other);
      lab.wait('2s');
      traffic.stop();
      expect(traffic.sent).toBe(21);
      expect(traffic.sent - traffic.answered).toBeGreaterThan(3);
      expect(traffic.failed).toBe(0);
    });
  });

  test('a container that is gone sends nothing', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      stack(lab, 'vip');
      const traffic = lab.traffic({ from: 'api.1', to: 'db' });
      lab.wait('1s');
      lab.service.remove('api');
      lab.wait('20s');
      traffic.stop();
      expect(traffic.answered).toBeGreaterThan(10);
      expect(traffic.unresolved + traffic.answered).toBe(traffic.sent);
    });
  });
});
