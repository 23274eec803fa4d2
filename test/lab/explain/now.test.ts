// Explanations describe the present: unnoticed problems come first, past decisions are in the past tense, and
// advice is given only if it works.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { stateOf } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { explain, explained, onWorkers, play, sentences } from './harness.ts';

const web = (replicas: number) => (lab: Lab) => {
  lab.service.create('web', { image: 'nginx:1.27', replicas, ...onWorkers });
  lab.untilConverged('web');
};

function isolate(lab: Lab, host: string): void {
  lab.isolate(host);
  lab.untilNode(host, 'down');
  lab.untilConverged();
}

function freeze(lab: Lab, host: string): void {
  lab.pause(host);
  lab.untilNode(host, 'down');
  lab.untilConverged();
}

test('--force-new-cluster is not advised while a majority is up', () => {
  const { world } = play({ managers: 3 }, (lab) => {
    lab.crash('manager1');
    lab.wait('2s');
  });
  const explanation = explain(world, 'leader');
  expect(explanation.line).toBe(
    'The leader manager1 has lost power; 2 of 3 managers remain and elect another.',
  );
  expect(explanation.youCan).toBeUndefined();
});

test('without a majority, the advice for restoring a leader is verified', () => {
  const { world } = play({ managers: 3 }, (lab) => {
    lab.crash('manager2', 'manager3');
    lab.wait('30s');
  });
  expect(explain(world, 'leader').youCan).toBe(
    'Restart manager2 and manager3. If the other managers are lost permanently, recover the swarm: ssh manager1 docker swarm init --force-new-cluster. That ejects manager2 and manager3 from Raft, and loses any change that manager1 has not received.',
  );
});

test("a leader's majority is the current one, not the one that elected it", () => {
  expect(explained({ managers: 3 }, () => {}, 'leader').line).toBe(
    'manager1 leads with 3 of 3 managers: it was the only manager at the election.',
  );
  const frozen = explained({ managers: 3 }, (lab) => lab.pause('manager1'), 'leader');
  expect(frozen.line).toBe('manager1 still acts as the leader, but is frozen.');
});

test('a power loss is reported for the machine and for everything that ran on it', () => {
  const { world } = play({ managers: 1, workers: 2 }, (lab) => {
    web(2)(lab);
    lab.crash('worker1');
    lab.wait('2s');
  });
  const node = explain(world, 'worker1');
  expect(node.line).toBe('worker1 lost power 2.0 s ago; the swarm still lists it as ready.');
  expect(node.next).toMatch(/^In \d+\.\d s, the dispatcher marks worker\d down\./);
  expect(explain(world, 'web').line).toMatch(/^web runs 1 of 2 tasks: worker1 is off\.$/);
  const lost = ['web.1', 'web.2'].find((task) => explain(world, task).line.includes('worker1 lost')) ?? '';
  expect(explain(world, lost).line).toBe(
    `${lost} does not run: worker1 lost power 2.0 s ago, and the swarm has not noticed.`,
  );
});

test('faults with no effect are not causes: crashing a machine that is off, restarting a paused one, restoring another link', () => {
  const { world } = play({ managers: 1, workers: 3 }, (lab) => {
    lab.crash('worker1');
    lab.pause('worker2');
    lab.cut(['worker3'], ['manager1']);
    lab.wait('3s');
    lab.crash('worker1');
    lab.restart('worker2');
  });
  world.inject({ kind: 'fault', fault: { kind: 'mend', from: ['worker1'], to: ['worker3'] } });
  world.runUntil(world.now + second);
  expect(explain(world, 'worker1').line).toMatch(/^worker1 lost power 4\.0 s ago;/);
  expect(explain(world, 'worker2').line).toMatch(/^worker2 has been frozen for 4\.0 s;/);
  expect(explain(world, 'worker3').line).toMatch(/^worker3 has been cut off for 4\.0 s;/);
});

test('a new leader gives the longer grace period to a machine that it is waiting for', () => {
  const { world } = play({ managers: 3, workers: 1 }, (lab) => {
    lab.crash('manager1', 'worker1');
    lab.until('another leader', () => (lab.leader() ?? 'manager1') !== 'manager1');
    lab.wait('1s');
  });
  const { line, next = '', rule } = explain(world, 'worker1');
  expect(line).toMatch(/the swarm still lists it as unknown\.$/);
  expect(rule?.text).toContain('six heartbeat periods');
  const left = Number(/In (\d+\.\d) s, the dispatcher marks worker1 down/.exec(next)?.[1] ?? 1) * second;
  const stateIn = (time: number) => {
    const copy = world.fork();
    copy.runUntil(copy.now + time);
    return stateOf(copy)
      ?.list('node')
      .find(({ description }) => description?.hostname === 'worker1')?.status.state;
  };
  expect([stateIn(left - second), stateIn(left + second)]).toEqual(['unknown', 'down']);
});

test.each([
  [
    'is cut off',
    isolate,
    /^counter\.1 runs twice: worker\d cannot reach the managers and keeps its container\.$/,
  ],
  [
    'is back',
    (lab: Lab, host: string) => {
      isolate(lab, host);
      lab.heal();
    },
    /^counter\.1 runs twice: worker\d has not reconnected yet and keeps its container\.$/,
  ],
  ['is frozen, so that nothing runs there', freeze, /^The scheduler puts counter\.1 on worker\d/],
])('a task that was replaced on a machine that %s', (_, silence, line) => {
  const explanation = explained(
    { managers: 1, workers: 2 },
    (lab) => {
      lab.service.create('counter', { image: 'counter:1', ...onWorkers });
      lab.untilConverged();
      silence(lab, lab.running('counter')[0]?.node ?? '');
    },
    'counter.1',
  );
  expect(explanation.line).toMatch(line);
});

test.each([
  ['drain', 'drained', 0],
  ['pause', 'paused', 1],
] as const)('%s: a node says so, and since when', (availability, word, tasks) => {
  const { line, youCan } = explained(
    { managers: 1, workers: 2 },
    (lab) => {
      web(2)(lab);
      lab.wait('10s');
      lab.node.update('worker1', { availability });
      lab.wait('30s');
    },
    'worker1',
  );
  expect(line).toMatch(new RegExp(`^worker1 is ${word} since 00:\\d\\d\\.\\d{3}: .*, and has ${tasks}\\.$`));
  expect(youCan).toBe('Activate the node: docker node update --availability active worker1.');
});

test("a node's state when it was passed over is in the past tense", () => {
  const { line } = explained(
    { managers: 1, workers: 2 },
    (lab) => {
      lab.node.update('worker1', { availability: 'drain' });
      web(1)(lab);
      lab.node.update('worker1', { availability: 'active' });
      lab.wait('5s');
    },
    'why-not worker1 for web.1',
  );
  expect(line).toBe('worker1 was passed over for web.1: drained then, and it qualifies now.');
});

test('a service that lacks tasks is explained by them, not by its last update', () => {
  const { line } = explained(
    { managers: 1, workers: 1 },
    (lab) => {
      web(1)(lab);
      lab.service.update('web', { image: 'nginx:1.28' });
      lab.untilUpdate('web', 'completed');
      lab.service.update('web', { replicas: 3, reserveCpus: 3 });
      lab.wait('10s');
    },
    'web',
  );
  expect(line).toMatch(/^web: the scheduler reports "no suitable node \(insufficient resources/);
});

test('a scaled-away task is explained by the scale command, and a removed service by its removal', () => {
  const { world } = play({ managers: 1, workers: 2 }, (lab) => {
    web(2)(lab);
    lab.service.scale('web', 3);
    lab.untilConverged('web');
    lab.service.create('db', { image: 'postgres:17', env: ['POSTGRES_PASSWORD=example'] });
    lab.service.scale('web', 2);
    lab.wait('30s');
    lab.service.remove('db');
    lab.wait('30s');
  });
  expect(explain(world, 'web.3').line).toMatch(
    /^web\.3 is gone: web was scaled from 3 to 2 tasks at 00:\d\d\.\d{3}\.$/,
  );
  expect(explain(world, 'db').line).toMatch(/^db no longer exists: it was removed at /);
});

test('a global service without tasks says that no node meets its constraints', () => {
  const constraints = ['node.labels.ssd==yes'];
  const { line } = explained(
    { managers: 1, workers: 1 },
    (lab) => {
      lab.service.create('agent', { image: 'agent:1', mode: 'global', constraints });
      lab.wait('5s');
    },
    'agent',
  );
  expect(line).toBe('agent runs 0 of 0 tasks: no node meets the constraint node.labels.ssd==yes.');
});

test('a crash loop names how the program exits, even while it is running', () => {
  const { world } = play({ managers: 1 }, (lab) => {
    lab.image('c:1', { exits: { after: '3s', code: 3 } });
    lab.service.create('c', { image: 'c:1' });
    lab.until('its third life', () => lab.tasks('c').length === 3 && lab.running('c').length === 1);
  });
  expect(explain(world, 'c').line).toBe(
    'c runs 1 of 1 tasks, but c.1 has ended 2 times: "task: non-zero exit (3)".',
  );
  expect(explain(world, 'c.1').line).toMatch(/^c\.1 runs for 0\.\d s, after it has ended 2 times: /);
});

test("the chain after a failover begins with the crash, not with the next leader's timer", () => {
  const { world } = play({ managers: 3, workers: 2 }, (lab) => {
    web(2)(lab);
    lab.crash('manager1');
    lab.until('another leader', () => (lab.leader() ?? 'manager1') !== 'manager1');
    lab.wait('1s');
  });
  const explanation = explain(world, 'last');
  expect(sentences(explanation)[0]).toBe('manager1 loses power: an injected fault.');
});

test('a tie between nodes says that Docker Swarm picks any of them', () => {
  const { world } = play({ managers: 1, workers: 3 }, web(1));
  expect(explanationText(explain(world, 'web.1'))).toContain(
    'Among equal nodes, Docker Swarm picks any at random',
  );
});

test('ports that stay closed are reported as an engine bug, with the fixed version and a workaround', () => {
  const explanation = explained(
    { managers: 1, workers: 2 },
    (lab) => {
      const update = { order: 'start-first' } as const;
      lab.service.create('web', { image: 'nginx:1.27', publish: ['8080:80'], update, ...onWorkers });
      lab.untilConverged('web');
      lab.wait('5s');
      lab.service.update('web', { publish: ['8080:80', '8081:80'] });
      lab.wait('30s');
      lab.expect('the port is closed', lab.request('worker1:8081').error !== '');
    },
    'web',
  );
  expect(explanation.line).toMatch(/^A bug in Docker Engine 28 keeps the old ports of web on .*worker1/);
  expect(explanation.rule).toMatchObject({ reference: 'R-N8', page: 'docs/rules/network.md#r-n8' });
  expect(explanation.rule?.text).toContain('29.7.0');
  expect(explanation.youCan).toBe('Work around the bug: docker service update --force web.');
});

test('aliases from an update that no node knows are reported as an engine bug', () => {
  const { world } = play({ managers: 1, workers: 1 }, (lab) => {
    lab.network.create('back');
    lab.docker(
      'service create -d --name db --replicas 2 --network name=back,alias=old -e POSTGRES_PASSWORD=example postgres:17',
    );
    lab.untilConverged('db');
    lab.docker('service update -d --network-rm back --network-add name=back,alias=new db');
    lab.untilUpdate('db', 'completed');
    lab.wait('10s');
  });
  const { line, rule } = explain(world, 'db');
  expect(line).toMatch(/^A bug in Docker Engine 28 keeps the old aliases of db on /);
  expect(rule?.text).toContain('29.5.0');
});
