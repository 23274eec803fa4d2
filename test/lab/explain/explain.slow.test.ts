// Worked examples of explanations: their wording, and their numbers compared with the run itself.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { inFullRun } from '../../support/tiers.ts';
import { play as playScenario } from '../api/play.ts';
import { explain, explained, explainIn, linkOf, onWorkers, play, sentences } from './harness.ts';

function webOnWorkers(lab: Lab): void {
  lab.service.create('web', { image: 'nginx:1.27', replicas: 6, ...onWorkers });
  lab.untilConverged();
}

test('E1: a node is down three heartbeat periods after its last heartbeat', () => {
  const swarm = play({ managers: 1, workers: 3 }, (lab) => {
    webOnWorkers(lab);
    lab.wait('20s');
    lab.crash('worker1');
    lab.untilNode('worker1', 'down');
    lab.wait('30s');
  });
  const explanation = explain(swarm.world, 'worker1');
  const { line, chain, since, rule, next } = explanation;
  expect(line).toMatch(
    /^worker1 lost power \d+\.\d s ago; the swarm lists it as down since 00:\d\d\.\d{3}\.$/,
  );
  const crash = linkOf(explanation, /^worker1 loses power: an injected fault\.$/);
  expect(crash.root).toBe('fault');
  expect(since).toEqual({ at: crash.at, what: 'the crash' });
  expect(chain[0]).toBe(crash);
  const draw = linkOf(
    explanation,
    /^The dispatcher uses a random heartbeat period of \d\.\d\d s, from 4\.5 s to 5\.5 s\.$/,
  );
  expect(draw.root).toBe('draw');
  const heartbeat = RunRecord.of(swarm.world).eventOf(draw.event);
  expect(heartbeat.body).toMatchObject({ call: { method: 'dispatcher.heartbeat' } });
  const period = Number(draw.facts.period);
  expect(period).toBeGreaterThanOrEqual(4.5 * second);
  expect(period).toBeLessThan(5.5 * second);
  const timer = linkOf(
    explanation,
    /^The dispatcher's grace period ends: 3 × \d\.\d\d s = \d\d\.\d\d s without/,
  );
  expect(timer.root).toBeUndefined();
  expect(timer.at - heartbeat.at).toBe(3 * period);
  expect(timer.facts.limit).toBe(3 * period);
  const last = chain.at(-1);
  expect(last?.sentence).toBe('The dispatcher marks worker1 down.');
  expect(Number(last?.at) - timer.at).toBeLessThanOrEqual(0.2 * second);
  expect(rule).toMatchObject({ tag: 'src', reference: 'R-R169', page: 'docs/rules/managers.md#r-r169' });
  expect(explanationText(explanation)).toContain(
    'More: docs/rules/managers.md#r-r169 in the swarmlab package\n',
  );
  expect(next).toBe('Nothing changes in the next 3 minutes.');
  expect(explanationText(explanation)).toMatch(
    /\(\d+\.\d s after the crash\) {2}The dispatcher marks worker1 down\./,
  );
});

test('E2: a task goes to the node with the fewest tasks of its service, then the fewest overall', () => {
  const explanation = explained(
    { managers: 1, workers: 4 },
    (lab) => {
      lab.service.create('other', { image: 'other:1', constraints: ['node.hostname==worker4'], replicas: 4 });
      lab.untilConverged();
      lab.crash('worker1');
      lab.untilNode('worker1', 'down');
      lab.node.update('manager1', { availability: 'drain' });
      lab.service.create('web', { image: 'nginx:1.27', replicas: 2 });
      lab.untilConverged();
      lab.service.scale('web', 3);
      lab.untilConverged();
    },
    'web.3',
  );
  // web.1 and web.2 are on worker2 and worker3; worker4 runs four others.
  expect(explanation.line).toBe(
    'The scheduler puts web.3 on worker4: fewest web tasks (0) among 3 nodes that qualify.',
  );
  expect(explanation.chain[0]).toMatchObject({
    root: 'command',
    sentence: 'The operator types "docker service scale --detach web=3" on manager1.',
  });
  expect(linkOf(explanation, /^The scheduler rejects /).sentence).toMatch(/worker1 \(down\)/);
  expect(linkOf(explanation, /^The scheduler rejects /).sentence).toMatch(/manager1 \(drain\)/);
  const rows = new Map(explanation.nodes?.map((row) => [row.node, row]));
  expect(rows.get('worker4')).toMatchObject({
    node: 'worker4',
    rejected: [],
    failures: 0,
    serviceTasks: 0,
    allTasks: 4,
    chosen: true,
  });
  expect(rows.get('worker2')).toMatchObject({ serviceTasks: 1, allTasks: 1, chosen: false, rejected: [] });
  expect(rows.get('worker1')?.rejected).toEqual(['down']);
  expect(rows.get('manager1')?.rejected).toEqual(['drain']);
  expect(explanation.rule?.reference).toBe('R-S14');
});

test('E2: total tasks break a tie, and the counterfactual is verified', () => {
  const explanation = explained(
    { managers: 1, workers: 2 },
    (lab) => {
      lab.service.create('other', { image: 'other:1', constraints: ['node.hostname==worker2'], replicas: 2 });
      lab.service.create('some', { image: 'other:1', constraints: ['node.hostname==worker1'], replicas: 1 });
      lab.untilConverged();
      lab.service.create('web', { image: 'nginx:1.27', replicas: 1, ...onWorkers });
      lab.untilConverged();
    },
    'web.1',
  );
  expect(explanation.line).toContain('puts web.1 on worker1: fewest web tasks (0) among 2 nodes');
  expect(sentences(explanation)).toContain(
    'The scheduler breaks the tie with worker2: worker1 has the fewest tasks in total, 1.',
  );
  expect(explanation.ifOnly).toBe('With 0 tasks in total, worker2 ranks first.');
});

test('E3: a pending task lists every filter that blocks it, with numbers', () => {
  const explanation = explained(
    { managers: 1, workers: 3, nodes: { worker3: { labels: { rack: 'b' }, cpus: 1 } } },
    (lab) => {
      const constraints = ['node.labels.rack==b'];
      lab.service.create('db', { image: 'db:1', reserveCpus: 0.7, constraints });
      lab.untilConverged();
      lab.service.create('api', { image: 'api:1', replicas: 2, reserveCpus: 0.5, constraints });
      lab.wait('10s');
    },
    'api.2',
  );
  expect(explanation.line).toBe(
    'api.2 is pending: no suitable node (scheduling constraints not satisfied on 3 nodes; insufficient resources on 1 node).',
  );
  expect(sentences(explanation)).toContain(
    'The scheduler finds constraint "node.labels.rack==b" not met by manager1, worker1 and worker2.',
  );
  expect(sentences(explanation)).toContain('The scheduler finds 0.3 CPU free (needs 0.5) on worker3.');
  expect(sentences(explanation)).toContain('The scheduler counts the reservations there: db.1, 0.7 CPU.');
  expect(explanation.youCan).toBe(
    'Add a worker that has rack=b: lab node add worker4 && docker node update --label-add rack=b worker4.',
  );
  expect(explanation.next).toBe('Nothing changes in the next 3 minutes.');
  expect(explanation.nodes?.find(({ node }) => node === 'worker3')?.rejected).toEqual([
    '0.3 of 0.5 CPU unreserved',
  ]);
});

test.each([
  [{ genericResources: ['gpu=2'] }, 'no gpu=2 on manager1', '--generic-resource-rm gpu'],
  [{ reserveCpus: 0.5, genericResources: ['gpu=2'] }, 'no gpu=2 on manager1', '--generic-resource-rm gpu'],
  [{ reserveMemory: '6g' }, '4096 MiB free (needs 6144) on manager1', undefined],
  [{ reserveMemory: '20g' }, '4096 MiB free (needs 20480) on manager1', '--reserve-memory 4096m'],
])('E3: a pending task names the missing resource and a fix: %j', (options, short, help) => {
  const explanation = explained(
    { managers: 1, workers: 0 },
    (lab) => {
      lab.service.create('db', { image: 'db:1', reserveCpus: 0.5, reserveMemory: '4g' });
      lab.untilConverged();
      lab.service.create('api', { image: 'api:1', ...options });
      lab.wait('10s');
    },
    'api.1',
  );
  expect(sentences(explanation)).toContain(`The scheduler finds ${short}.`);
  expect(explanation.youCan).toBe(
    help
      ? `Lower the reservation of api: docker service update ${help} api. The change overloads a machine if its tasks need more.`
      : 'Add a worker: lab node add worker1.',
  );
});

test('the first task of a job is named after its slot', () => {
  const explanation = explained(
    { managers: 1, workers: 0 },
    (lab) => {
      lab.image('backup:1', { exits: { after: '2s', code: 0 } });
      lab.service.create('backup', { image: 'backup:1', mode: 'replicated-job', replicas: 1 });
      lab.wait('20s');
    },
    'backup',
  );
  expect(sentences(explanation)).toContain(
    'backup.0 runs image backup:1, which exits with code 0 after 2.0 s.',
  );
});

test('E4: a node that returns stays empty, because nothing is left to place', () => {
  const explanation = explained(
    { managers: 1, workers: 3 },
    (lab) => {
      webOnWorkers(lab);
      lab.crash('worker1');
      lab.untilNode('worker1', 'down');
      lab.untilConverged();
      lab.restart('worker1');
      lab.untilNode('worker1', 'ready');
      lab.wait('30s');
    },
    'worker1',
  );
  expect(explanation.line).toBe('worker1 is ready and stays empty: all 6 web tasks run elsewhere.');
  expect(explanation.chain[0]).toMatchObject({
    root: 'fault',
    sentence: 'worker1 loses power: an injected fault.',
  });
  const compares = linkOf(
    explanation,
    /^The orchestrator compares 6 desired with 6 running tasks for web\.$/,
  );
  expect(compares.facts).toEqual({ wanted: 6, running: 6 });
  expect(sentences(explanation)).toContain('The scheduler has nothing to place: no task is pending.');
  expect(explanation.rule).toMatchObject({
    text: 'Swarm does not move running tasks to rebalance a service. A new task prefers the node with the fewest tasks of its service.',
    tag: 'docs',
  });
  expect(explanation.next).toBe('Nothing changes in the next 3 minutes.');
  expect(explanation.youCan).toContain('docker service update --force web');
});

test('E4: a node that cannot run a service is not said to be preferred by its tasks', () => {
  const explanation = explained(
    { managers: 3, workers: 2 },
    (lab) => {
      webOnWorkers(lab);
      lab.crash('manager3');
      lab.untilNode('manager3', 'down');
      lab.restart('manager3');
      lab.untilNode('manager3', 'ready');
      lab.wait('1m');
    },
    'manager3',
  );
  expect(explanation.line).toMatch(
    /^manager3 is ready: its last heartbeat is \d\.\d s old, limit 1\d\.\d s\.$/,
  );
  expect(explanation.rule?.text).not.toContain('prefers');
});

test('E5: an update completes although all its tasks crash, because they crash after the monitor period', () => {
  const explanation = explained(
    { managers: 1, workers: 3 },
    (lab) => {
      lab.image('app:2', { exits: { after: '10s', code: 10 } });
      lab.service.create('app', { image: 'app:1', replicas: 5, update: { parallelism: 5 } });
      lab.untilConverged();
      lab.service.update('app', { image: 'app:2' });
      lab.untilUpdate('app', 'completed');
      lab.wait('7s');
    },
    'app',
  );
  expect(explanation.line).toBe(
    'app runs 0 of 5 tasks: the 5 crashes were reported after the monitor period of its update.',
  );
  expect(explanation.chain[0]?.sentence).toBe(
    'The operator types "docker service update --detach --image app:2 app" on manager1.',
  );
  const ended = linkOf(explanation, /^app\.\d runs image app:2, which exits with code 10 after 10\.0 s\.$/);
  expect(ended).toMatchObject({ root: 'image', facts: { ran: 10 * second } });
  const counts = linkOf(
    explanation,
    /^The updater counts failures within its monitor period of 5\.0 s: 0 of 5\.$/,
  );
  expect(counts.facts).toMatchObject({ counted: 0, slots: 5, crashes: 5, monitor: 5 * second });
  // Verified in a replay: the update pauses when the first task ends.
  const [, paused = ''] =
    /^With --update-monitor 25s the updater pauses at 00:(\d\d\.\d{3})\.$/.exec(explanation.ifOnly ?? '') ??
    [];
  expect(Math.abs(Number(paused) - ended.at / second)).toBeLessThan(0.5);
});

const failingOn = (hosts: readonly string[]) => (lab: Lab) => {
  lab.service.create('app', {
    image: 'app:1',
    replicas: 5,
    ...onWorkers,
    update: { parallelism: 1, monitor: '20s', maxFailureRatio: 0.2, failureAction: 'rollback' },
  });
  lab.untilConverged();
  for (const on of hosts) lab.image('app:2', { exits: { after: '2s', code: 1 } }, { on });
  lab.service.update('app', { image: 'app:2' });
};

test('E6: one failure in five is tolerated, because 0.20 is not greater than 0.20', () => {
  const explanation = explained(
    { managers: 1, workers: 5 },
    (lab) => {
      failingOn(['worker1'])(lab);
      lab.until('a failure', () => lab.tasks('app').some(({ state }) => state === 'failed'));
      lab.wait('4s');
    },
    'app',
  );
  expect(explanation.line).toBe(
    '1 of 5 tasks failed; the updater continues, because --update-max-failure-ratio 0.2 tolerates that.',
  );
  expect(linkOf(explanation, /continues: 1 of 5 tasks failed, within its limit/).facts).toMatchObject({
    counted: 1,
    slots: 5,
    ratio: 0.2,
    limit: 0.2,
  });
  expect(sentences(explanation).some((each) => each.includes('"task: non-zero exit (1)"'))).toBe(true);
  expect(explanation.next).toMatch(/^In /);
});

test('E6: the second failure is one too many, and the updater rolls back', () => {
  const explanation = explained(
    { managers: 1, workers: 5 },
    (lab) => {
      failingOn(['worker1', 'worker2', 'worker3', 'worker4', 'worker5'])(lab);
      lab.untilUpdate('app', 'rollback_completed');
    },
    'app',
  );
  expect(explanation.line).toBe(
    'app: its update was rolled back, because app:2 has failed with "task: non-zero exit (1)".',
  );
  expect(explanation.chain[0]?.root).toBe('command');
  expect(sentences(explanation)).toContain(
    'The updater takes the failure action rollback: 2 of 5 tasks failed, above its limit (--update-max-failure-ratio 0.2).',
  );
  expect(explanation.next).toBe('Nothing changes in the next 3 minutes.');
});

test('E7: without a majority there is no leader, and docker gives two kinds of errors', () => {
  const swarm = play({ managers: 3, workers: 2 }, (lab) => {
    lab.service.create('web', { image: 'nginx:1.27', replicas: 2, ...onWorkers });
    lab.untilConverged();
    lab.crash('manager2', 'manager3');
    lab.wait('5s');
    lab.node.ls();
    lab.until('nobody to lead', () => lab.leader() === undefined);
    lab.rejection(() => lab.node.ls());
    lab.wait('15s');
    lab.rejection(() => lab.node.ls());
  });
  const record = RunRecord.of(swarm.world);
  const explanation = explainIn(record, 'leader');
  expect(explanation.line).toBe('There is no leader: 1 of 3 managers is reachable; a quorum needs 2.');
  expect(explanation.chain[0]).toMatchObject({
    root: 'fault',
    sentence: 'manager2 and manager3 become unreachable: 2 injected faults.',
  });
  const order = [
    /^manager1 answers a list request from its local store/,
    /^manager1 fails its quorum check and steps down: it needs 2 of 3 managers\.$/,
    /^manager1 requests votes (once|\d times) without winning, up to term \d+\.$/,
    /^manager1 rejects a command: "context deadline exceeded"\.$/,
    /^manager1 rejects a command: "The swarm does not have a leader\. .*"\.$/,
  ].map((pattern) => explanation.chain.indexOf(linkOf(explanation, pattern)));
  expect(order).toEqual([1, 2, 3, 4, 5]);
  const steps = linkOf(explanation, /steps down/);
  const sinceCrash = steps.at - Number(explanation.since?.at);
  expect(sinceCrash).toBeGreaterThanOrEqual(9 * second);
  expect(sinceCrash).toBeLessThanOrEqual(20.1 * second);
  expect(explanation.youCan).toContain('docker swarm init --force-new-cluster');
  // Without a leader, the state is reported as last recorded, not as fact.
  expect(explainIn(record, 'web').line).toBe(
    'web runs 2 of 2 tasks, but cannot change, because there is no leader.',
  );
  expect(explainIn(record, 'worker1').line).toMatch(
    /^worker1 is up and runs \d tasks?, but there is no leader/,
  );
});

test('E8: a partitioned manager returns with a higher term, and the leader steps down', () => {
  const explanation = explained(
    { managers: 5, workers: 1 },
    (lab) => {
      lab.wait('10s');
      lab.isolate('manager5');
      lab.wait('80s');
      lab.heal();
      lab.until('manager1 to give up', () => lab.leader() !== 'manager1');
      lab.untilLeader();
    },
    'election 2',
  );
  const [, , up] = /^manager1 leaves term (\d+) for term (\d+); /.exec(explanation.line) ?? [];
  const alone = linkOf(
    explanation,
    /^manager5 starts an election \d times without winning \(timeouts [\d, ]+ s\), up to term \d+\.$/,
  );
  // Every campaign is one term.
  expect(Number(up)).toBe(2 + Number(alone.facts.campaigns));
  const timers = (/timeouts ([\d, ]+) s/.exec(alone.sentence)?.[1] ?? '').split(', ').map(Number);
  for (const timer of timers) {
    expect(timer).toBeGreaterThanOrEqual(10);
    expect(timer).toBeLessThanOrEqual(19);
  }
  expect(sentences(explanation)).toContain('The network cuts off manager5: an injected fault.');
  expect(sentences(explanation)).toContain('The network is healed.');
  expect(sentences(explanation)).toContain(
    `manager1 steps down in term 2: a message from manager5 has term ${up}.`,
  );
  const wins = linkOf(explanation, /wins the election of term \d+ with \d of 5 votes/);
  expect(Number(wins.facts.votes)).toBeGreaterThanOrEqual(3);
  expect(linkOf(explanation, /random election timeout of 1\d s, from 10–19 s/).root).toBe('draw');
});

test('E8: a majority is back, but its connections have not recovered', () => {
  const { line, rule } = explained(
    { managers: 2 },
    (lab) => {
      lab.crash('manager2');
      lab.wait('31s');
      lab.restart('manager2');
      lab.wait('15s');
    },
    'leader',
  );
  expect(line).toBe('There is no leader yet: manager1 has not reconnected to manager2.');
  expect(rule?.reference).toBe('R-R232');
});

test('E8: a leader that loses power is succeeded by the manager that times out first', () => {
  const explanation = explained(
    { managers: 3, workers: 1 },
    (lab) => {
      lab.wait('10s');
      lab.crash('manager1');
      lab.until('another leader', () => (lab.leader() ?? 'manager1') !== 'manager1');
    },
    'leader',
  );
  const [, winner] =
    /^(manager[23]) leads with 2 of 3 managers: it timed out first after the crash \(manager1\)\.$/.exec(
      explanation.line,
    ) ?? [];
  expect(winner).toBeDefined();
  expect(explanation.since?.what).toBe('the crash');
  expect(explanation.chain[0]).toMatchObject({ root: 'fault', actor: 'manager1' });
  const asks = linkOf(explanation, /requests votes in term 3/);
  const draw = linkOf(explanation, /random election timeout/);
  // The last heartbeat came up to one tick before the crash, and the timer counts the current tick.
  const waited = (asks.at - Number(explanation.since?.at)) / second;
  expect(waited).toBeLessThanOrEqual(Number(draw.facts.drawn));
  expect(waited).toBeGreaterThan(Number(draw.facts.drawn) - 2);
});

test('a demoted leader transfers leadership, and the chain begins at the command', () => {
  const explanation = explained(
    { managers: 3, workers: 1 },
    (lab) => {
      lab.wait('10s');
      lab.node.demote('manager1');
      lab.until('another leader', () => (lab.leader() ?? 'manager1') !== 'manager1');
    },
    'leader',
  );
  const [, winner] =
    /^(manager[23]) leads with [23] of [23] managers: manager1 transferred leadership to it\.$/.exec(
      explanation.line,
    ) ?? [];
  expect(winner).toBeDefined();
  expect(explanation.chain[0]).toMatchObject({
    root: 'command',
    sentence: 'The operator types "docker node demote manager1" on manager1.',
  });
  expect(sentences(explanation)).toContain(`manager1 tells ${winner} to start an election immediately.`);
});

test('a task that fails repeatedly is explained by its latest attempt', () => {
  const swarm = play({ managers: 1, workers: 2 }, (lab) => {
    lab.image('p:1', { pull: 'missing' });
    lab.service.create('p', { image: 'p:1' });
    lab.wait('20s');
  });
  const explanation = explain(swarm.world, 'p.1');
  expect(explanation.line).toMatch(/^p\.1 is rejected on worker\d: "No such image: p:1"\.$/);
  expect(explanation.chain).toHaveLength(6);
  // The node's log has the detail that the task's status lacks.
  expect(explanation.chain.at(-1)?.sentence).toMatch(
    /"No such image: p:1"\. The pull failed: "manifest for p:1 not found: manifest unknown: manifest unknown"\.$/,
  );
  expect(explanation.chain[0]?.root).toBe('command');
  expect(Number(explanation.chain.at(-1)?.at)).toBeGreaterThan(17 * second);
  expect(explanation.next).toMatch(
    /^In \d\.\d s, p\.1 fails to start on worker\d\..* More changes follow\.$/,
  );
});

test('a failed bind mount suggests the command that creates its directory', () => {
  const swarm = play({ managers: 1, workers: 1 }, (lab) => {
    lab.service.create('p', { image: 'p:1', mounts: ['/srv/p:/p'], constraints: ['node.role==worker'] });
    lab.wait('3s');
  });
  const { youCan } = explain(swarm.world, 'p.1');
  expect(youCan).toBe(
    'If the service may start without data, create the directory: ssh worker1 mkdir -p /srv/p.',
  );
});

test('a task that has failed a thousand times is traced to its root cause', inFullRun, () => {
  const swarm = play({ managers: 1, workers: 1 }, (lab) => {
    lab.image('p:1', { pull: 'missing' });
    lab.service.create('p', { image: 'p:1', restart: { delay: '1s' } });
    lab.wait('18m');
  });
  const explanation = explain(swarm.world, 'p.1');
  expect(explanation.chain).toHaveLength(6);
  expect(explanation.chain[0]?.sentence).toBe(
    'The operator types "docker service create --detach --name p --restart-delay 1s p:1" on manager1.',
  );
});

test('E9: an update deadlocks, because start-first conflicts with a host port', () => {
  const swarm = play({ managers: 1, workers: 3 }, (lab) => {
    lab.service.create('edge', {
      image: 'edge:1',
      replicas: 3,
      ...onWorkers,
      publish: ['80:80/tcp/host'],
      update: { order: 'start-first', failureAction: 'rollback' },
    });
    lab.untilConverged();
    lab.service.update('edge', { image: 'edge:2' });
    lab.wait('60s');
  });
  const explanation = explain(swarm.world, 'edge');
  const [stuck = ''] = /edge\.\d/.exec(explanation.line) ?? [];
  expect(explanation.line).toBe(
    `The update of edge waits for ${stuck} (new), which waits for a port held by ${stuck} (old).`,
  );
  const busy = linkOf(explanation, /^The scheduler finds host port tcp\/80 busy: /);
  for (const slot of [1, 2, 3]) expect(busy.sentence).toContain(`edge.${slot} on worker`);
  expect(busy.facts.holders).toBe(3);
  expect(sentences(explanation).join(' ')).toContain('host-mode port already in use on 3 nodes');
  expect(explanation.rule?.text).toContain('Pending is not a failure');
  expect(explanation.youCan).toContain('--update-order stop-first');
  const [, ...reasons] = explain(swarm.world, stuck).nodes ?? [];
  for (const { rejected } of reasons) expect(rejected).toContain('host port in use');
});

test('E9: an update waits for a pending task, even one that is no longer wanted', () => {
  const small = { managers: 1, workers: 2, nodes: { worker1: { cpus: 1 } } };
  const update = (lab: Lab) => {
    lab.service.create('agent', { image: 'agent:1', mode: 'global', ...onWorkers });
    lab.untilConverged();
    lab.service.update('agent', { reserveCpus: 2 });
    lab.wait('2m');
  };
  const waiting = explained(small, update, 'agent');
  expect(waiting.line).toBe('The update of agent waits for agent.worker1: insufficient resources on 1 node.');
  expect(waiting.chain[0]?.root).toBe('command');
  expect(sentences(waiting)).toContain('The scheduler finds 1 CPU free (needs 2) on worker1.');
  expect(waiting.rule?.reference).toBe('R-O80');
  expect(waiting.ifOnly).toBe('With 1 CPU more, worker1 can run agent.worker1.');
  const drained = explained(
    small,
    (lab) => {
      update(lab);
      lab.node.update('worker1', { availability: 'drain' });
      lab.wait('1m');
    },
    'agent',
  );
  expect(drained.line).toBe(
    'The update of agent waits for agent.worker1, which is obsolete and fits on no node.',
  );
});

test('E10: a partitioned machine keeps its container, and a second one runs elsewhere', () => {
  let host = '';
  const swarm = play({ managers: 1, workers: 2 }, (lab) => {
    lab.node.update('manager1', { availability: 'drain' });
    lab.service.create('counter', { image: 'counter:1' });
    lab.untilConverged();
    host = lab.running('counter')[0]?.node ?? '';
    lab.wait('30s');
    lab.isolate(host);
    lab.untilNode(host, 'down');
    lab.untilConverged();
  });
  const other = host === 'worker1' ? 'worker2' : 'worker1';
  const explanation = explain(swarm.world, 'counter.1');
  expect(explanation.line).toBe(
    `counter.1 runs twice: ${host} cannot reach the managers and keeps its container.`,
  );
  expect(sentences(explanation)).toEqual([
    `The network cuts off ${host}: an injected fault.`,
    `The dispatcher marks ${host} down.`,
    'The orchestrator creates counter.1 with counter:1.',
    `The agent of ${other} runs counter.1.`,
    `The agent of ${host} still runs counter.1: it is in the last assignments that it received.`,
  ]);
  expect(explanation.rule?.tag).toBe('docs');
});

test('why-not reports that there is no leader (R-R3)', () => {
  const swarm = play({ managers: 2, workers: 1 }, (lab) => {
    lab.service.create('agent', { image: 'a:1', mode: 'global', ...onWorkers });
    lab.untilConverged();
    lab.crash('manager2');
    lab.wait('1m');
  });
  expect(explain(swarm.world, 'why-not manager1 for agent').line).toMatch(/, because there is no leader\./);
});

test('draining a volume stops its task, and the command is named', () => {
  const swarm = play({ managers: 1, workers: 1 }, (lab) => {
    lab.clusterVolume.create('pg', { driver: 'disks' });
    lab.service.create('db', {
      image: 'db:1',
      mounts: ['type=cluster,source=pg,target=/data'],
      restart: { condition: 'none' },
    });
    lab.untilConverged();
    lab.clusterVolume.update('pg', 'drain');
    lab.until('the task to be rejected', () => lab.tasks('db')[0]?.state === 'rejected');
  });
  expect(sentences(explain(swarm.world, 'db.1'))).toEqual([
    'The operator types "docker volume update --availability drain pg" on manager1.',
    'The volume enforcer rejects db.1: "attached to volume which is being drained".',
    'The restart supervisor does not replace it: the restart condition is none.',
  ]);
});

test('a task in its restart delay says how long it waits', () => {
  const explanation = explained(
    { managers: 1, workers: 1 },
    (lab) => {
      lab.image('c:1', { exits: { after: '1s', code: 3 } });
      lab.service.create('c', { image: 'c:1', restart: { delay: '30s' } });
      lab.until('a failure', () => lab.tasks('c').some(({ state }) => state === 'failed'));
      lab.wait('5s');
    },
    'c.1',
  );
  expect(explanation.line).toBe('c.1 has ended once: "task: non-zero exit (3)"; it restarts in 25.0 s.');
  expect(explanation.chain[0]?.facts.command).toBe(
    'docker service create --detach --name c --restart-delay 30s c:1',
  );
  expect(linkOf(explanation, /exits with code 3 after 1\.0 s/).root).toBe('image');
});

test('explaining changes nothing, and past events are explained the same way later', () => {
  const script = (explains: boolean) => (lab: Lab) => {
    webOnWorkers(lab);
    lab.crash('manager1');
    lab.untilLeader();
    if (explains) lab.explain('election 2');
    lab.wait('1m');
    lab.restart('manager1');
    lab.wait('1m');
  };
  const cluster = { managers: 3, workers: 2 };
  const asked = play(cluster, script(true));
  expect(asked.world.digest).toBe(play(cluster, script(false)).world.digest);
  let first = '';
  const later = play(cluster, (lab) => {
    webOnWorkers(lab);
    lab.crash('manager1');
    lab.until('another leader', () => (lab.leader() ?? 'manager1') !== 'manager1');
    first = JSON.stringify(lab.explain('election 2'));
    lab.wait('2m');
    lab.crash(lab.leader() ?? '');
    lab.wait('1m');
  });
  expect(JSON.stringify(explain(later.world, 'election 2'))).toBe(first);
});

test('a scenario prints its explanations in the story', () => {
  const { outcome, lines } = playScenario({ managers: 1, workers: 2 }, (lab) => {
    lab.service.create('web', { image: 'nginx:1.27', replicas: 2, ...onWorkers });
    lab.untilConverged();
    expect(lab.explain('web.2').subject).toBe('web.2');
  });
  expect(outcome.passed).toBe(true);
  expect(lines.at(-1)).toMatchObject({ kind: 'say' });
  expect(lines.at(-1)?.text).toMatch(/^The scheduler puts web\.2 on worker/);
});

test('a run stopped with more events due at the same time is replayed to the same point', () => {
  for (const seconds of ['30s', '5s', '3333ms', '1us']) {
    const { world } = play({ managers: 3, workers: 1 }, (lab) => lab.wait(seconds));
    const record = RunRecord.of(world);
    expect([record.world.digest, record.world.now, record.world.handled]).toEqual([
      world.digest,
      world.now,
      world.handled,
    ]);
  }
  const between = play({ managers: 3, workers: 1 }, (lab) => lab.wait('30s'));
  // One step, which leaves the other events due at the same time pending.
  for (let i = 0; i < 40; i++) {
    between.world.step();
    expect(RunRecord.of(between.world).world.digest).toBe(between.world.digest);
  }
});

test('an unknown subject is rejected in one sentence that lists the known subjects', () => {
  const swarm = play({ managers: 1, workers: 1 }, webOnWorkers);
  expect(() => explain(swarm.world, 'wbe')).toThrow(
    /there is nothing named "wbe" to explain; choose from leader, election, election 1, last, manager1, worker1, web, web\.1, .* and web\.6$/,
  );
});
