// Requests while machines, links and ports fail.

import { describe, expect, test } from 'vitest';
import { passes } from './play.ts';
import { publish, sendFor, workers } from './requests.ts';

describe('under faults', () => {
  test('a cut between client and node drops all requests', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      const traffic = lab.traffic({ to: 'worker1:8080', perSecond: 100 });
      lab.wait('1s');
      lab.partition(['client'], ['worker1']);
      lab.wait('5s');
      expect(lab.request('worker2:8080').error).toBe('');
      lab.heal();
      lab.wait('1s');
      traffic.stop();
      expect(traffic.timedOut).toBeGreaterThanOrEqual(500);
      expect(traffic.timedOut).toBeLessThan(505);
    });
  });

  test('the only manager learns the endpoints of the only worker again after a restart', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.docker('service create --name web -p 8080:80 --constraint node.role==worker nginx');
      lab.wait('10s');
      expect(lab.request('manager1:8080').error).toBe('');
      lab.crash('manager1');
      lab.restart('manager1');
      lab.wait('40s');
      expect(lab.request('manager1:8080').error).toBe('');
    });
  });

  test('a cut between two nodes fails the requests that cross it, as long as other nodes reach both', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      lab.partition(['worker1'], ['worker2']);
      const crossing = sendFor(lab, '30s', 'worker1:8080');
      expect(crossing.timedOut / crossing.sent).toBeGreaterThan(0.49);
      const around = sendFor(lab, '5s', 'manager1:8080');
      expect(around.failed).toBe(0);
    });
  });

  test('peers detect a crashed node within seconds, long before the managers do', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      const traffic = lab.traffic({ to: 'manager1:8080', perSecond: 100 });
      lab.wait('5s');
      lab.crash('worker2');
      lab.wait('10s');
      expect(lab.nodes().map(({ status }) => status)).toEqual(['ready', 'ready', 'ready']);
      traffic.stop();
      // Every second request fails for 5 to 8 s: up to 3 s until the probe, 1 s until suspicion, 4 s until
      // removal.
      expect(traffic.timedOut).toBeGreaterThan(250);
      expect(traffic.timedOut).toBeLessThan(401);
    });
  });

  test('nodes probe each other even without traffic', () => {
    passes({ managers: 1, workers: 3 }, (lab) => {
      lab.service.create('web', { image: 'web:1', mode: 'global', publish: ['8080:80'] });
      lab.untilConverged();
      lab.wait('2m');
      lab.crash('worker2', 'worker3');
      lab.wait('1m');
      for (let i = 0; i < 4; i++) expect(lab.request('worker1:8080').error).toBe('');
    });
  });

  test('a node that is new to a network learns its endpoints from a manager, including those that just died', () => {
    passes({ managers: 1, workers: 3 }, (lab) => {
      const constraints = [workers, 'node.hostname!=worker3'];
      lab.service.create('web', { image: 'web:1', replicas: 2, publish: ['8080:80'], constraints });
      lab.untilConverged();
      lab.wait('2s');
      lab.crash('worker2');
      const replies = [1, 2, 3, 4].map(() => lab.request('worker3:8080').error);
      expect(replies.filter((error) => error === '').length).toBe(2);
      expect(replies.filter((error) => error.includes('(28)')).length).toBe(2);
    });
  });

  test('a lost request is retransmitted after 1, 3 and 7 s, and reaches another task once the first is removed', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      lab.crash('worker2');
      const replies = [1, 2].map(() => lab.request('manager1:8080', { timeout: '30s' }));
      expect(replies.map(({ node }) => node)).toEqual(['worker1', 'worker1']);
      const slowest = Math.max(...replies.map(({ time }) => time));
      expect([7, 15]).toContain(Math.round(slowest));
    });
  });

  test('a request needs an extra round trip for the TCP handshake', () => {
    passes({ managers: 1, workers: 1 }, (lab) => {
      lab.image('web:1', { serves: { in: '10ms' } });
      publish(lab, 1, '8080:80/tcp/host');
      lab.request('worker1:8080');
      lab.link(['client'], ['worker1'], { latency: '100ms', jitter: '0s' });
      expect(lab.request('worker1:8080').time).toBeCloseTo(0.41, 2);
      expect(lab.request('worker1:9').time).toBeCloseTo(0.2, 2);
      // The answer would come after the client has hung up.
      expect(lab.request('worker1:8080', { timeout: '300ms' }).error).toContain('after 300 milliseconds');
    });
  });

  test('a single-node swarm responds immediately, and high latency causes no failures', () => {
    passes({ managers: 1 }, (lab) => {
      lab.service.create('web', { image: 'web:1', publish: ['8080:80'] });
      lab.untilConverged();
      expect(lab.request('manager1:8080').time).toBeLessThan(0.01);
    });
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      lab.link(['manager1'], ['worker1', 'worker2'], { latency: '600ms' });
      const replies = [1, 2, 3, 4].map(() => lab.request('manager1:8080', { timeout: '5s' }));
      expect(replies.map(({ error }) => error)).toEqual(['', '', '', '']);
      expect(replies[3]?.time).toBeGreaterThan(1.2);
    });
  });

  test('duplicated and reordered packets do not change the counts', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      const all = ['client', 'manager1', 'worker1', 'worker2'];
      lab.request('manager1:8080');
      for (const one of all) lab.link([one], all, { duplicatePercent: 100, reorderPercent: 50 });
      const traffic = sendFor(lab, '5s', 'manager1:8080');
      expect(traffic.answered).toBe(traffic.sent);
      expect(traffic.sent).toBe(501);
    });
  });

  test('a closed 4789/udp loses what crosses it and nothing else', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      lab.closePort('worker2', '4789/udp');
      const traffic = sendFor(lab, '20s', 'worker1:8080');
      expect(traffic.timedOut / traffic.sent).toBeGreaterThan(0.49);
      expect([...traffic.byNode.keys()]).toEqual(['worker1']);
      expect(lab.nodes().every(({ status }) => status === 'ready')).toBe(true);
      // The node reaches its own task and no other.
      const own = sendFor(lab, '20s', 'worker2:8080');
      expect([...own.byNode.keys()]).toEqual(['worker2']);
      expect(own.timedOut).toBeGreaterThan(900);
      lab.openPort('worker2', '4789/udp');
      expect(sendFor(lab, '1s', 'worker1:8080').failed).toBe(0);
    });
  });

  test('closing 7946 makes peers consider a node failed, although its tasks run', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      expect(lab.request('worker1:8080').error).toBe('');
      lab.closePort('worker2', '7946');
      sendFor(lab, '10s', 'worker1:8080');
      const later = sendFor(lab, '5s', 'worker1:8080');
      expect(later.failed).toBe(0);
      expect([...later.byNode.keys()]).toEqual(['worker1']);
      lab.openPort('worker2', '7946');
      sendFor(lab, '15s', 'worker1:8080');
      expect([...sendFor(lab, '1s', 'worker1:8080').byNode.keys()].length).toBe(2);
    });
  });

  // moby, libnetwork/drivers/overlay/encryption.go, `maxMTU`: containers get what the option says less the 50
  // bytes of VXLAN.
  test('a link with a small MTU loses large answers between containers, unless their network has small packets', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      lab.image('big', { serves: { bytes: '100k' } });
      lab.docker('network create -d overlay -o com.docker.network.driver.mtu=1400 narrow');
      lab.network.create('wide');
      const constraints = ['node.hostname==worker1'];
      for (const net of ['wide', 'narrow']) {
        lab.service.create(`small-${net}`, { image: 'nginx', networks: [net], constraints });
        lab.service.create(`big-${net}`, { image: 'big', networks: [net], constraints });
        lab.service.create(`client-${net}`, {
          image: 'nginx',
          networks: [net],
          constraints: ['node.hostname==worker2'],
        });
      }
      lab.untilConverged();
      lab.wait('2s');
      lab.link(['worker1'], ['worker2'], { mtu: 1400 });
      const error = (net: string, service: string) =>
        lab.request(`${service}-${net}`, { from: `client-${net}`, timeout: '10s' }).error;
      expect(error('wide', 'small')).toBe('');
      expect(error('wide', 'big')).toContain('(28)');
      expect([error('narrow', 'small'), error('narrow', 'big')]).toEqual(['', '']);
    });
  });

  test('R-N7: a connection to a virtual IP that is idle for 900 s dies silently, one to a task does not', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      lab.network.create('back');
      lab.service.create('db', {
        image: 'postgres',
        env: ['POSTGRES_PASSWORD=example'],
        networks: ['back'],
      });
      lab.service.create('api', { image: 'nginx', networks: ['back'] });
      lab.untilConverged();
      lab.wait('2s');
      const pool = (to: string, every: string) => {
        const traffic = lab.traffic({ from: 'api', to, every, keepAlive: true, timeout: '10s' });
        lab.wait('33m');
        traffic.stop();
        return [traffic.answered, traffic.timedOut];
      };
      // The second request finds its connection forgotten, and the third opens another.
      expect(pool('db', '16m')).toEqual([2, 1]);
      expect(pool('db', '14m')).toEqual([3, 0]);
      expect(pool('tasks.db', '16m')).toEqual([3, 0]);
    });
  });

  test('a closed 2377 at the manager leaves the data plane alone', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 2);
      lab.closePort('manager1', '2377');
      lab.untilNode('worker1', 'down');
      expect(sendFor(lab, '5s', 'worker1:8080').failed).toBe(0);
    });
  });

  test('a restarted node serves its new tasks and none of its old ones', () => {
    passes({ managers: 1, workers: 2 }, (lab) => {
      publish(lab, 4);
      lab.crash('worker2');
      lab.restart('worker2');
      lab.untilConverged();
      lab.wait('10s');
      const traffic = sendFor(lab, '10s', 'worker1:8080');
      expect(traffic.answered).toBe(traffic.sent);
      expect(traffic.byTask.size).toBe(4);
    });
  });
});
