// Waits: they last until containers really run, end early if they cannot succeed, and give a reason when they
// fail.

import { expect, test } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { dockerHost } from '../../../src/lab/session/terminal.ts';
import { docker } from '../../../src/simulation/docker/docker.ts';
import { imageDigest } from '../../../src/simulation/model/images/image-behaviour.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import { CommandHarness } from '../commands/harness.ts';
import { quietTerminal } from './terminal.ts';

const onWorkers = { constraints: ['node.role==worker'] };

function failureOf(script: (lab: Lab) => void): string {
  const cluster = { managers: 3, workers: 3 };
  return runScenario({ title: 'test', cluster, script }, { seed: '1' }).failure ?? 'none';
}

test('a service has converged when its containers run, not when its tasks are reported as running', () => {
  const failure = failureOf((lab) => {
    lab.service.create('web', { image: 'nginx', replicas: 3, ...onWorkers });
    lab.untilConverged('web');
    lab.crash('worker1');
    lab.expectEqual('what docker believes', lab.service.ls()[0]?.replicas, '3/3');
    lab.expectEqual('converged', lab.converged('web'), false);
    lab.untilConverged('web');
    lab.expectEqual('containers', [...lab.containers('worker2'), ...lab.containers('worker3')].length, 3);
  });
  expect(failure).toBe('none');
});

test("a wait that times out gives docker's reason", () => {
  const failure = failureOf((lab) => {
    lab.service.create('web', { image: 'nginx', constraints: ['node.labels.ssd==yes'] });
    lab.untilConverged('web', '30s');
  });
  expect(failure).toMatch(
    /: web\.1 is pending: no suitable node \(scheduling constraints not satisfied on 6 nodes\)$/,
  );
});

test('a wait for a paused update ends early', () => {
  const failure = failureOf((lab) => {
    lab.image('app:2', { startError: 'no' });
    lab.service.create('app', { image: 'app:1', replicas: 2 });
    lab.untilConverged('app');
    lab.service.update('app', { image: 'app:2' });
    lab.untilUpdate('app', 'completed');
  });
  expect(failure).toMatch(/^at 00:.* to be completed: it is paused$/);
});

test.each<[string, (lab: Lab) => void]>([
  [
    'who leads',
    (lab) => {
      while (lab.leader() !== 'manager2') {}
    },
  ],
  [
    'what time it is',
    (lab) => {
      while (lab.seconds < 60) {}
    },
  ],
  [
    'what runs',
    (lab) => {
      while (lab.containers('worker1').length === 0) {}
    },
  ],
])('a script that polls without waiting is stopped: %s', (_, script) => {
  expect(failureOf(script)).toContain('without advancing virtual time');
});

test('lab wait and lab expect know how an update ended, failures, images and managers', () => {
  const stage = new CommandHarness(3, 1);
  const lab = (line: string) => expect(stage.lab(line), line).toMatchObject({ exitCode: 0, err: '' });
  lab('expect managers 3');
  stage.docker('service create -d --name web nginx:1');
  lab('wait converged web');
  lab('expect image web nginx:1');
  stage.docker(`service create -d --name pinned nginx@${imageDigest('nginx:1')}`);
  lab('wait image pinned nginx:1');
  lab('expect --not image pinned nginx:2');
  lab('image nginx:2 --start-error no');
  stage.docker('service update -d --image nginx:2 web');
  lab('wait failed web');
  lab('wait update web ended');
  lab('expect update web paused');
  lab('crash manager3');
  lab('wait managers 2');
});

test('a blocked docker command polls again only after a change', () => {
  const events = (detach: string) => {
    const stage = new CommandHarness(1, 1);
    stage.interruptAt = 1_800_000_000;
    stage.docker(`service create ${detach} --name web --constraint node.labels.ssd==yes nginx`);
    stage.lab('wait 30m');
    return stage.session.swarm.world.journal.length;
  };
  expect(events('--detach=false') - events('--detach')).toBeLessThan(30);
});

test.each([
  ['leader', 'crash manager2 manager3', '1 of 3 managers runs, and 2 are needed'],
  ['converged web', 'crash manager2 manager3', '1 of 3 managers runs, and 2 are needed'],
  ['node worker1 ready', 'crash worker1', 'worker1 is off'],
  ['update web completed', 'image nginx:2 --start-error no', 'it is paused'],
  ['image web nginx:3', 'image nginx:2 --start-error no', 'its spec has the image nginx:2'],
  ['managers 4', 'pause worker1', '3 managers run'],
])('wait %s ends immediately when it cannot succeed', (condition, trouble, why) => {
  const stage = new CommandHarness(3, 1);
  stage.docker('service create -d --name web --constraint node.hostname==manager2 nginx:1');
  stage.lab('wait converged web');
  stage.lab(trouble);
  stage.docker('service update -d --image nginx:2 web');
  stage.lab('wait 30s');
  const { now } = stage.session.swarm.world;
  const { exitCode, err } = stage.lab(`wait ${condition}`);
  expect([exitCode, err]).toEqual([1, expect.stringContaining(`: ${why}\n`)]);
  expect(stage.session.swarm.world.now).toBe(now);
});

test('a wait for a task that will not be replaced, or for a removed service, ends with the reason', () => {
  const stage = new CommandHarness(1, 1);
  stage.lab('image once --exit 0 --after 5s');
  stage.docker('service create -d --name once --restart-condition none once');
  stage.lab('wait 20s');
  expect(stage.lab('wait converged once').err).toMatch(
    /: once\.1 is complete, and its restart policy allows no other\n$/,
  );
  stage.session.fibers.start(
    (function* () {
      yield { until: () => false, deadline: stage.session.swarm.world.now + 3_000_000 };
      new Lab(stage.session).service.remove('once');
    })(),
  );
  expect(stage.lab('wait tasks once 1').err).toMatch(/: once was removed\n$/);
});

test('a wait continues if another client can still satisfy it', () => {
  const stage = new CommandHarness(3, 0);
  stage.lab('crash manager2 manager3');
  stage.lab('wait 30s');
  stage.session.fibers.start(
    (function* () {
      yield { until: () => false, deadline: stage.session.swarm.world.now + 20_000_000 };
      new Lab(stage.session).restart('manager2');
    })(),
  );
  expect(stage.lab('wait leader').exitCode).toBe(0);
});

test('lab wait until takes any docker or lab command, and reports why one can never succeed', () => {
  const stage = new CommandHarness(1, 1);
  stage.docker('service create -d --name web --replicas 2 nginx');
  const told = stage.session.story.filter(({ kind }) => kind === 'command' || kind === 'kept').length;
  expect(stage.lab("wait until 'lab expect tasks web 2'")).toMatchObject({ exitCode: 0, out: '', err: '' });
  expect(stage.lab("wait until 'docker service inspect web'").exitCode).toBe(0);
  const now = stage.session.story.filter(({ kind }) => kind === 'command' || kind === 'kept').length;
  expect(now).toBe(told);
  const { digest } = stage;
  for (const [line, why] of [
    ['docker service scale web=3', 'a condition must be read-only, and `docker service scale web=3` is not'],
    ['lab crash worker1', 'a condition must be read-only, and `lab crash` is not'],
    ['grep x', "outside swarmlab's shell, a condition must be a docker or lab command, not grep"],
  ]) {
    expect(stage.lab(`wait until '${line}'`)).toEqual({ exitCode: 1, out: '', err: `lab wait: ${why}\n` });
  }
  expect(stage.digest).toBe(digest);
});

test('lab log shows the disk of a powered-off manager, and lab status shows unreachable managers', () => {
  const stage = new CommandHarness(3, 1);
  stage.docker('service create -d --name web nginx');
  stage.lab('wait 5s');
  const before = new Lab(stage.session).log('manager3', 100).map(({ index, changes }) => [index, changes]);
  stage.lab('crash manager3');
  const { digest } = stage.session.swarm.world;
  const lab = new Lab(stage.session);
  expect(lab.log('manager3', 100).map(({ index, changes }) => [index, changes])).toEqual(before);
  expect(stage.session.swarm.world.digest).toBe(digest);
  expect(stage.lab('log manager3 --last 1').out).toMatch(/ manager1, manager2, manager3 \(off\) /);
  expect(stage.lab('log --last 100').out).toMatch(/nodeId "" -> (?:manager|worker)\d/);
  stage.lab('wait 10s');
  expect(lab.nodes().find(({ name }) => name === 'manager3')?.manager).toBe('Unreachable');
});

test('skipping unchanged polls does not change the output or the timing of a docker command', () => {
  const told = (knowsChanges: boolean) => {
    const { session } = new CommandHarness(1, 1);
    const lines: (readonly [milliseconds: number, text: string])[] = [];
    const { changes, ...host } = dockerHost(
      session,
      quietTerminal({
        out: (text) => lines.push([Math.round(session.swarm.world.now / 1_000), text]),
        err: (text) => expect(text).toBe(''),
      }),
    );
    const words = 'service create --detach=false --name web --constraint node.labels.ssd==yes nginx'.split(
      ' ',
    );
    const task = session.fibers.start(
      docker(words, { ...host, ...(knowsChanges && changes && { changes }) }),
    );
    const { now } = session.swarm.world;
    while (session.fibers.step(now + 20_123_000)) {}
    new Lab(session).node.update('worker1', { addLabels: { ssd: 'yes' } });
    while (task.end === undefined && session.fibers.step(now + 60_000_000)) {}
    expect(task.end).toEqual({ result: 0 });
    return lines;
  };
  const lines = told(true);
  expect(lines.length).toBeGreaterThan(100);
  expect(lines).toEqual(told(false));
});

test('a wait for a service continues through an election', () => {
  const failure = failureOf((lab) => {
    lab.service.create('web', { image: 'nginx', replicas: 6 });
    lab.untilConverged();
    lab.crash(lab.untilLeader());
    lab.untilConverged();
    lab.expectEqual('tasks', lab.running('web').length, 6);
  });
  expect(failure).toBe('none');
});

test.each([1, 3])(
  'a wait goes on while one of %i managers is joined by another, and while that leaves',
  (managers) => {
    const stage = new CommandHarness(managers, 1);
    stage.docker('node promote worker1');
    expect(stage.lab(`wait managers ${managers + 1}`)).toMatchObject({ exitCode: 0, err: '' });
    stage.lab('wait 10s');
    stage.docker('node demote worker1');
    expect(stage.lab(`wait managers ${managers}`)).toMatchObject({ exitCode: 0, err: '' });
  },
);

test('a wait for managers continues while one of them boots', () => {
  const stage = new CommandHarness(3, 0);
  stage.lab('crash manager3');
  new Lab(stage.session).boot('30s', 'manager3');
  expect(stage.lab('wait managers 3')).toMatchObject({ exitCode: 0, err: '' });
});

test('a wait for a service continues while the second manager joins', () => {
  const stage = new CommandHarness(1, 1);
  stage.lab('image nginx --pull 1m');
  stage.docker('service create -d --name web nginx');
  stage.docker('node promote worker1');
  expect(stage.lab('wait converged web')).toMatchObject({ exitCode: 0, err: '' });
});

test.each([
  ['rollback', ''],
  ['pause', 'it is rollback_paused\n'],
])('R-O91: a wait for the end of a failed rollback with the action %s', (action, why) => {
  const stage = new CommandHarness(1, 0);
  stage.docker(`service create --name web --rollback-failure-action ${action} app:1`);
  stage.docker('service update --image app:2 web');
  stage.lab('image app:1 --start-error no');
  stage.docker('service rollback -d web');
  expect(stage.lab('wait update web completed').err.split('": ').at(-1)).toBe(why);
});

test('R-O92: a wait for an image continues while a paused update restarts its only task with it', () => {
  const stage = new CommandHarness(1, 0);
  stage.docker('service create --name web app:1');
  stage.lab('image app:2 --start-error no');
  stage.docker('service update -d --image app:2 web');
  stage.lab('wait update web paused');
  stage.lab('wait 1s');
  new Lab(stage.session).image('app:2', {});
  expect(stage.lab('wait image web app:2')).toMatchObject({ exitCode: 0, err: '' });
});

test('R-A3: a wait reports an exhausted subnet, which no task error shows', () => {
  const failure = failureOf((lab) => {
    lab.docker('network create -d overlay --subnet 10.9.0.0/28 small');
    lab.docker('service create -d --name web --network small --replicas 20 nginx');
    lab.untilConverged('web', '10s');
  });
  expect(failure).toMatch(/: web\.\d+ is new: could not find an available IP$/);
});

test('a wait for all services ends with the last of them, and one for a job with each of its runs', () => {
  const failure = failureOf((lab) => {
    lab.image('work', { exits: { after: '40s', code: 0 } });
    for (const pull of ['10s', '20s', '30s']) {
      lab.image(`app:${pull}`, { pull });
      lab.service.create(`app${pull}`, { image: `app:${pull}` });
    }
    lab.untilConverged();
    lab.expectEqual(
      'replicas',
      lab.service.ls().map(({ replicas }) => replicas),
      ['1/1', '1/1', '1/1'],
    );
    for (const line of ['create -d --name job --mode replicated-job work', 'update -d --force job']) {
      lab.docker(`service ${line}`);
      const begun = lab.seconds;
      lab.untilConverged();
      lab.expect('the job has taken its time', lab.seconds - begun >= 40 && lab.seconds - begun < 50);
    }
  });
  expect(failure).toBe('none');
});
