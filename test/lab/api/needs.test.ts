// Programs that depend on another service, when it is unavailable at startup and later.

import { describe, expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { failureOf, passes, play } from './play.ts';

const cluster = { managers: 1, workers: 2 };

/** A database, and an application that depends on it and is published on port 8080. */
function deploy(lab: Lab, without: 'exits' | 'waits', replicas = 1): void {
  lab.image('app', { needs: ['db:5432'], without });
  lab.docker('network create --driver overlay inner');
  lab.docker(
    'service create -d --name db --network inner --constraint node.hostname==worker1 -e POSTGRES_PASSWORD=example postgres:16',
  );
  lab.docker(
    `service create -d --name app --network inner -p 8080:80 --replicas ${replicas} --constraint node.hostname==worker2 app`,
  );
}

const states = (lab: Lab, service: string) => lab.tasks(service).map(({ state }) => state);
const ask = (lab: Lab) => lab.request('manager1:8080', { timeout: '10s' }).error;

describe('a program that needs a database', () => {
  test('serves while the database is up, and returns errors while it is down', () => {
    passes(cluster, (lab) => {
      deploy(lab, 'exits');
      lab.wait('30s');
      expect(states(lab, 'app').filter((state) => state === 'running')).toHaveLength(1);
      expect(ask(lab)).toBe('');
      lab.docker('service scale -d db=0');
      lab.wait('10s');
      expect(ask(lab)).toContain('returned error: 500');
      lab.docker('service scale -d db=1');
      lab.wait('10s');
      expect(ask(lab)).toBe('');
      expect(states(lab, 'app').filter((state) => state === 'running')).toHaveLength(1);
    });
  });

  test('exits repeatedly if the database is down at startup, and logs why', () => {
    passes(cluster, (lab) => {
      deploy(lab, 'exits');
      lab.docker('service scale -d db=0');
      lab.wait('40s');
      expect(states(lab, 'app').filter((state) => state === 'failed').length).toBeGreaterThan(2);
      expect(lab.service.logs('app').join('\n')).toContain('cannot reach db:5432');
      lab.docker('service scale -d db=1');
      lab.wait('20s');
      expect(ask(lab)).toBe('');
    });
  });

  test('can wait for the database, and is not healthy until then', () => {
    passes(cluster, (lab) => {
      deploy(lab, 'waits');
      lab.docker('service scale -d db=0');
      lab.docker('service update -d --health-cmd ask --health-interval 1s --health-retries 100 app');
      lab.wait('30s');
      expect(states(lab, 'app')).toContain('starting');
      expect(ask(lab)).toContain('(7)');
      lab.docker('service scale -d db=1');
      lab.wait('20s');
      expect(states(lab, 'app')).toContain('running');
      expect(ask(lab)).toBe('');
    });
  });

  test('hangs when the machine of the database has just lost power', () => {
    passes(cluster, (lab) => {
      deploy(lab, 'exits');
      lab.wait('30s');
      lab.crash('worker1');
      expect(lab.request('manager1:8080', { timeout: '2s' }).error).toContain('timed out');
      expect(ask(lab)).toContain('returned error: 500');
    });
  });

  test('tolerates occasional packet loss', () => {
    passes(cluster, (lab) => {
      deploy(lab, 'exits');
      lab.wait('30s');
      lab.link(['worker1'], ['worker2'], { lossPercent: 2 });
      const traffic = lab.traffic({ to: 'worker2:8080', timeout: '10s' });
      lab.wait('20s');
      expect(traffic.stop().answered).toBe(traffic.sent);
      expect(traffic.slowest).toBeGreaterThan(1);
    });
  });
});

test('errors propagate along a dependency chain, and a dependency cycle terminates', () => {
  const { outcome } = play(cluster, (lab) => {
    deploy(lab, 'exits', 2);
    lab.image('front', { needs: ['app'] });
    lab.docker('service create -d --name front --network inner -p 9090:80 front');
    lab.wait('40s');
    const front = () => lab.request('manager1:9090', { timeout: '10s' }).error;
    expect(front()).toBe('');
    lab.docker('service scale -d db=0');
    lab.wait('10s');
    expect(front()).toContain('500');
    lab.docker('service scale -d db=1');
    lab.wait('20s');
    lab.image('app:2', { needs: ['front'], without: 'waits' });
    lab.docker(
      'service update -d --health-cmd ask --health-interval 1s --health-retries 20 --image app:2 app',
    );
    lab.wait('2m');
    expect(lab.updateStatus('app')?.state).toBe('completed');
    expect(front()).toBe('');
  });
  expect(outcome.failure).toBeUndefined();
});

test('rejects a malformed dependency', () => {
  const refused = (needs: readonly string[], without?: 'waits') =>
    failureOf(cluster, (lab) => lab.image('app', { needs, ...(without && { without }) }));
  expect(refused(['db:0'])).toContain('a service that an image needs must be like db:5432, not "db:0"');
  expect(refused(['db:5432/tcp'])).toContain('must be like db:5432');
  expect(refused([], 'waits')).toContain('requires image.needs');
});
