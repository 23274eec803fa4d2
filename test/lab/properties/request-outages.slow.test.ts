// Verdicts, measurements and `lab load` read the same outages of requests, and watching changes no request.

import { describe, expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { measurementText } from '../../../src/tools/report/measurements.ts';
import { summariesOf } from '../../../src/tools/sweep/measurements.ts';
import { inProcess } from '../../apps/cli/in-process.ts';

function labWithWeb({ workers = 3, replicas = 3, seed = 2 } = {}) {
  const lab = createLab({ managers: 1, workers, seed });
  lab.docker(
    `service create --name web --replicas ${replicas} --constraint node.role==worker -p 80:80 nginx`,
  );
  return lab;
}

describe('a replica whose machine is lost', () => {
  // Gossip drops a lost machine 4 s after the first unanswered probe (R-N3), and the last request then times out.
  test('makes one outage of seconds, in which a part of the requests fails', () => {
    const lab = labWithWeb();
    const [measurement, traffic] = [lab.measure('web responds'), lab.traffic({ to: 'manager1:80' })];
    lab.wait('5s');
    lab.crash('worker1');
    lab.wait('15s');
    const [measured, loaded] = [measurement.outages, traffic.stop().outages];
    expect([measured.length, loaded.length]).toEqual([1, 1]);
    for (const { seconds, requests } of [...measured, ...loaded]) {
      expect(seconds).toSatisfy((length) => length > 5 && length < 9);
      expect(requests && requests.failed / requests.sent).toBeCloseTo(1 / 3, 1);
    }
  });

  test.each([
    [3, 3],
    [6, 12],
  ])('violates a limit of 4 s, with %i workers and %i replicas', (workers, replicas) => {
    const lab = labWithWeb({ workers, replicas });
    lab.property('web responds within 4s');
    lab.crash('worker1');
    expect(() => lab.wait('15s')).toThrow(/is violated: \d+ of \d+ requests failed: curl: \(28\)/);
  });
});

test('one of 40 machines that fails its requests for good violates the property', () => {
  const lab = labWithWeb({ workers: 39, replicas: 2 });
  lab.property('web responds');
  lab.closePort('worker7', '4789/udp');
  expect(() => lab.wait('30s')).toThrow(/is violated: \d+ of \d{3} requests failed/);
});

test('the start of a service is no outage, although the machines learn of it one by one', () => {
  const lab = createLab({ managers: 1, workers: 5, seed: 2 });
  lab.property('web responds within 0s');
  lab.docker('service create --name web -p 80:80 nginx');
  expect(lab.finish().passed).toBe(true);
});

test('a service may be removed right after its outage', () => {
  const lab = labWithWeb({ replicas: 1 });
  lab.property('web responds within 20s');
  lab.docker('service update --force --detach web');
  lab.until(() => lab.running('web').length === 0);
  lab.until('web responds');
  lab.docker('service rm web');
  expect(lab.finish().passed).toBe(true);
});

test('an outage that a violation has stopped is cut short, and not endless', () => {
  const lab = labWithWeb();
  const measurement = lab.measure('web responds');
  lab.property('web responds within 2s');
  lab.crash('worker1');
  expect(() => lab.wait('15s')).toThrow('is violated');
  const summaries = summariesOf([{ seed: '2', readings: [{ ...measurement }] }]);
  expect(summaries[0]?.longest).toSatisfy((length) => length > 2 && length < 4);
  expect(summaries.map((summary) => measurementText(summary)).join()).toMatch(
    /: cut short by the violation after [\d.]+s \(\d+ of \d+ requests failed\)/,
  );
});

test('a measurement ends by itself, although another has an outage that does not end', () => {
  const outagesOfApi = (...others: string[]) => {
    const lab = createLab({ managers: 1, workers: 1, seed: 2 });
    lab.image('leak:1', { exits: { code: 137, after: '5m' } });
    lab.docker('service create --name api --constraint node.role==manager leak:1');
    lab.docker('service create --name db --constraint node.role==worker redis');
    const [api] = ['api.running >= 1', ...others].map((condition) => lab.measure(condition));
    lab.crash('worker1');
    lab.wait('1m');
    lab.finish();
    return api?.outages;
  };
  expect([outagesOfApi(), outagesOfApi('db.running >= 1')]).toEqual([[], []]);
});

test.each([
  ['a node that has not joined the gossip', 'lab crash worker1; lab load manager1:80'],
  ['an isolated machine', 'lab isolate worker1; lab load worker1:80'],
  [
    'a machine with a lossy link',
    "lab link worker1 worker2 --loss 30; lab expect 'web.success < 100% over 5s'; lab load worker1:80",
  ],
  ['a service whose tasks are all stopping', 'docker service scale -d web=0; lab load worker1:80'],
  [
    'a balancer that avoids failed backends',
    'lab balancer lb --retries next worker1:80 worker2:80; lab measure web responds; lab pause worker1; sleep 2; lab load lb:80',
  ],
])('a measurement changes no request to %s', async (_, commands) => {
  const outputOf = async (script: string) => {
    const create =
      'docker service create -q --name web --replicas 3 --constraint node.role==worker -p 80:80 nginx';
    const { out } = await inProcess(
      ['shell', '--managers', '1', '--speed', 'max', '--seed', '2'],
      '.',
      `${create}\n${script}\n`,
    );
    return out;
  };
  const plain = await outputOf(`sleep 5; ${commands.replace('lab measure web responds; ', '')}`);
  expect(plain).toMatch(/^failed +[1-9]/m);
  expect(await outputOf(`lab measure web responds; sleep 5; ${commands}`)).toBe(plain);
});
