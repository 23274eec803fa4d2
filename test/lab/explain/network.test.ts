// Network problems that managers cannot see and users report as broken programs: closed ports between
// machines, a small MTU, and expired idle connections.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { explainIn, onWorkers, play } from './harness.ts';
import { styleViolations } from './style-rules.ts';

function explain({ world }: { readonly world: SwarmWorld }, subject: string) {
  const record = RunRecord.of(world);
  const explanation = explainIn(record, subject);
  expect(styleViolations(record, explanation)).toEqual([]);
  return explanation;
}

const cluster = { managers: 1, workers: 2 };

function publish(lab: Lab): void {
  lab.service.create('web', { image: 'nginx', replicas: 2, publish: ['8080:80'], ...onWorkers });
  lab.untilConverged();
  lab.wait('2s');
}

test('4789/udp is closed: requests that cross machines get lost', () => {
  const played = play(cluster, (lab) => {
    publish(lab);
    lab.closePort('worker1', '4789/udp');
    for (let i = 0; i < 2; i++) lab.request('manager1:8080', { timeout: '900ms' });
  });
  expect(explain(played, 'web')).toMatchObject({
    line: 'web runs 2 of 2 tasks, but 4789/udp is closed on worker1.',
    rule: { reference: 'R-N17' },
    youCan: 'Open 4789/udp again on worker1.',
  });
  expect(explain(played, 'request')).toMatchObject({
    line: 'The request to manager1:8080 timed out: 4789/udp is closed on worker1.',
    youCan: 'Open 4789/udp again on worker1.',
  });
});

test('7946 is closed: other machines declare a node failed although its tasks run', () => {
  const played = play(cluster, (lab) => {
    publish(lab);
    lab.closePort('worker1', '7946');
    lab.wait('40s');
  });
  expect(explain(played, 'web')).toMatchObject({
    line: 'web runs 2 of 2 tasks, but 7946 is closed on worker1.',
    rule: { reference: 'R-N1' },
    youCan: 'Open 7946 again on worker1.',
  });
});

test('a closed port that does no harm is not mentioned', () => {
  const played = play(cluster, (lab) => {
    publish(lab);
    lab.service.create('alone', { image: 'nginx', constraints: ['node.hostname==worker2'] });
    lab.untilConverged();
    lab.closePort('worker1', '4789/udp');
  });
  expect(explain(played, 'alone').line).toBe('alone runs 1 of 1 tasks: it has converged.');
});

test('small responses arrive and large ones hang: the MTU is too small', () => {
  const played = play(cluster, (lab) => {
    lab.image('big', { serves: { bytes: '100k' } });
    lab.network.create('back');
    lab.service.create('db', { image: 'big', networks: ['back'], constraints: ['node.hostname==worker1'] });
    lab.service.create('api', {
      image: 'nginx',
      networks: ['back'],
      constraints: ['node.hostname==worker2'],
    });
    lab.untilConverged();
    lab.wait('2s');
    lab.link(['worker1'], ['worker2'], { mtu: 1400 });
    lab.request('db', { from: 'api', timeout: '5s' });
  });
  const { line, rule, youCan } = explain(played, 'request');
  expect(line).toBe(
    'The request to db timed out: responses over 1350 bytes are lost between worker1 and worker2.',
  );
  expect([rule?.reference, youCan]).toEqual([
    'R-N18',
    'Allow packets of 1500 bytes between worker1 and worker2.',
  ]);
  expect(explain(played, 'db').line).toBe(
    'db runs 1 of 1 tasks, but responses over 1350 bytes are lost between worker1 and worker2.',
  );
  expect(explain(played, 'api').line).toBe('api runs 1 of 1 tasks: it has converged.');
});

test('the first query after 15 idle minutes finds its connection expired', () => {
  const played = play(cluster, (lab) => {
    lab.network.create('back');
    for (const name of ['db', 'api']) lab.service.create(name, { image: 'nginx', networks: ['back'] });
    lab.untilConverged();
    lab.wait('2s');
    const pool = lab.traffic({ from: 'api', to: 'db', every: '16m', keepAlive: true, timeout: '10s' });
    lab.wait('17m');
    pool.stop();
  });
  expect(explain(played, 'request')).toMatchObject({
    line: 'The request to db timed out: its connection had been idle for 16 minutes.',
    rule: { reference: 'R-N7' },
    youCan: 'Send data on the connection every 14 minutes, for example with TCP keepalive.',
  });
});

test('a request that failed for lack of tasks is explained by them, and says if it would succeed now', () => {
  const nobody = play(cluster, (lab) => {
    publish(lab);
    lab.service.scale('web', 0);
    lab.wait('30s');
    lab.request('manager1:8080');
  });
  expect(explain(nobody, 'request').line).toBe(
    'The request to manager1:8080 was refused: web runs 0 of 0 tasks: it is scaled to 0.',
  );
  const once = play(cluster, (lab) => {
    lab.request('manager1:8080');
    publish(lab);
  });
  expect(explain(once, 'request').line).toBe(
    'The request to manager1:8080 was refused; it would succeed now.',
  );
});

test('a port in host mode is refused on a node without a task (R-N22)', () => {
  const refusedBy = (host: string, image: string) =>
    play(cluster, (lab) => {
      lab.image('late', { serves: { after: '1h' } });
      lab.service.create('web', {
        image,
        publish: ['8080:80/tcp/host'],
        constraints: ['node.hostname==worker1'],
      });
      lab.untilConverged();
      lab.request(`${host}:8080`);
    });
  expect(explain(refusedBy('worker2', 'nginx'), 'request')).toMatchObject({
    line: 'The request to worker2:8080 was refused: the port is in host mode, and worker2 has no task.',
    rule: { reference: 'R-N22' },
  });
  expect(explain(refusedBy('worker1', 'late'), 'request').line).not.toContain('host mode');
});

test('an error response is traced to the update that brought the failing image', () => {
  const played = play(cluster, (lab) => {
    publish(lab);
    lab.image('web:2', { serves: { errorPercent: 100 } });
    lab.service.update('web', { image: 'web:2', update: { delay: '1h' } });
    lab.wait('40s');
    for (let i = 0; i < 2; i++) lab.request('manager1:8080');
  });
  const { line, chain } = explain(played, 'request');
  expect(line).toMatch(/answered by web\.\d with status 500: its image fails requests\.$/);
  expect(chain[0]?.sentence).toContain('docker service update');
  expect(chain.find(({ root }) => root === 'image')?.sentence).toContain(
    'web:2, which answers 100 % of requests',
  );
});

test('an error response that a dependency still causes is not said to succeed now', () => {
  const played = play(cluster, (lab) => {
    lab.network.create('back');
    lab.image('api', { needs: ['db:5432'] });
    lab.service.create('db', {
      image: 'postgres',
      env: ['POSTGRES_PASSWORD=example'],
      networks: ['back'],
    });
    lab.untilConverged();
    lab.service.create('api', { image: 'api', networks: ['back'], publish: ['8080:80'] });
    lab.untilConverged();
    lab.service.scale('db', 0);
    lab.wait('30s');
    lab.request('manager1:8080');
  });
  const { line, details } = explain(played, 'request');
  expect(line).toMatch(/with status 500\.$/);
  expect(details).toEqual(['api runs 1 of 1 tasks, but it needs db, which is down.']);
});
