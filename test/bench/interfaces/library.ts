// Jobs of `createLab` and `swarmlab/testing`.

import { equal, match, ok, rejects, throws } from 'node:assert/strict';
import { createLab } from '../../../src/apps/library/create-lab.ts';
import { assertScenario, holds, type Lab, plans, tolerance } from '../../../src/testing.ts';
import { consumerStack, upTo } from './inputs.ts';
import type { Job } from './job.ts';

const cluster = { managers: 3, workers: 3 };

function labWithApi(replicas = 2, workers = 3) {
  const lab = createLab({ managers: 3, workers });
  lab.service.create('api', { image: 'api:0', replicas, publish: replicas < 100 ? ['8080:80'] : [] });
  lab.untilConverged('api', '1h');
  return lab;
}

function release(lab: Lab, version: number): void {
  lab.docker(`service update --image api:${version} api`);
}

function createServices(lab: Lab, count: number): void {
  for (const i of upTo(count)) lab.service.create(`job${i}`, { image: 'worker:1' });
}

/** Crashes a worker, and turns it on again when its tasks have moved. */
function loseWorker(lab: Lab, round: number): void {
  const worker = `worker${(round % 3) + 1}`;
  lab.crash(worker);
  lab.untilNode(worker, 'down');
  lab.restart(worker);
  lab.untilNode(worker, 'ready');
  lab.untilConverged();
}

const features: readonly Job[] = [
  {
    name: 'explain after each of N updates',
    size: 10,
    run(n) {
      const lab = labWithApi();
      for (const i of upTo(n)) {
        release(lab, i);
        match(String(lab.explain('api.1')), new RegExp(`api:${i}|api\\.1`));
      }
    },
  },
  {
    name: 'explain once after N lost workers',
    size: 15,
    run(n) {
      const lab = labWithApi();
      for (const i of upTo(n)) loseWorker(lab, i);
      match(String(lab.explain('api')), /api/);
    },
  },
  {
    name: 'create and wait for each of N services',
    size: 60,
    run(n) {
      const lab = createLab({ managers: 1, workers: 6 });
      for (const i of upTo(n)) {
        lab.service.create(`job${i}`, { image: 'worker:1', replicas: 2 });
        lab.untilConverged();
      }
      equal(lab.alive(`job${n}`).length, 2);
    },
  },
  {
    name: 'update N replicas that have a volume',
    size: 100,
    run(n) {
      const lab = createLab(cluster);
      const mounts = ['data-{{.Task.Slot}}:/data'];
      lab.service.create('store', { image: 'store:1', replicas: n, mounts, update: { parallelism: 10 } });
      lab.untilConverged('store', '1h');
      lab.service.update('store', { image: 'store:2' });
      lab.untilUpdate('store', 'completed', '2h');
      equal(lab.alive('store').length, n);
    },
  },
  {
    name: 'update N replicas one by one, with a property',
    size: 100,
    run(n) {
      const lab = labWithApi(n);
      lab.property(`api.running >= ${n - 1}`);
      // Without --detach, the job itself is quadratic: docker lists all tasks five times a second.
      lab.docker('service update --detach --image api:1 api');
      lab.untilUpdate('api', 'completed', '3h');
      equal(lab.updateStatus('api')?.state, 'completed');
      lab.discard();
    },
  },
  {
    name: 'lose a worker N times, with a property and a measurement',
    size: 15,
    run(n) {
      const lab = labWithApi();
      lab.property('api responds within 2m');
      lab.measure('api.running = 2');
      for (const i of upTo(n)) loseWorker(lab, i);
      equal(lab.finish().failure, undefined);
    },
  },
  {
    name: 'lose the leader N times',
    size: 20,
    run(n) {
      const lab = labWithApi();
      for (const _ of upTo(n)) {
        const leader = lab.untilStableLeader();
        lab.crash(leader);
        lab.untilLeader();
        lab.restart(leader);
      }
      ok(lab.term(lab.untilStableLeader()) > n);
    },
  },
  {
    name: 'a property for each of N services, and a drain',
    size: 40,
    run(n) {
      const lab = createLab(cluster);
      createServices(lab, n);
      lab.untilConverged();
      for (const i of upTo(n)) lab.property(`job${i}.running >= 1 within 2m`);
      lab.node.update('worker1', { availability: 'drain' });
      lab.untilConverged();
      equal(lab.containers('worker1').length, 0);
      lab.discard();
    },
  },
  {
    name: 'add N machines to a global service',
    size: 30,
    run(n) {
      const lab = createLab({ managers: 1, workers: 0 });
      lab.service.create('agent', { image: 'agent:1', mode: 'global' });
      for (const i of upTo(n)) lab.addMachine(`edge${i}`, { role: 'worker' });
      lab.untilConverged();
      equal(lab.alive('agent').length, n + 1);
    },
  },
  {
    name: 'N seconds of traffic through a closed port',
    size: 300,
    run(n) {
      const lab = labWithApi(6);
      lab.closePort('worker2', '4789/udp');
      const traffic = lab.traffic({ to: 'manager1:8080', perSecond: 20 });
      lab.wait(`${n}s`);
      ok(traffic.stop().timedOut > 0);
    },
  },
  {
    name: 'deploy, redeploy and remove a stack of N services',
    size: 30,
    run(n) {
      const lab = createLab(cluster);
      for (const stdin of [consumerStack(n), consumerStack(n).replaceAll(':2.1', ':2.2')]) {
        lab.docker('stack deploy -d -c - jobs', { stdin });
        lab.untilConverged();
      }
      equal(lab.service.ls().length, n + 1);
      lab.stack.remove('jobs');
      equal(lab.service.ls().length, 0);
    },
  },
  {
    name: 'rotate a secret N times',
    size: 30,
    run(n) {
      const lab = labWithApi();
      for (const i of upTo(n)) {
        lab.secret.create(`key${i}`, `value ${i}`);
        lab.service.update('api', { secrets: [`key${i}`] });
        lab.untilConverged('api');
        if (i > 1) lab.secret.remove(`key${i - 1}`);
      }
      equal(lab.secrets().join(), `key${n}`);
    },
  },
  {
    name: 'save and load N services',
    size: 100,
    run(n, stopwatch) {
      const lab = createLab(cluster);
      createServices(lab, n);
      lab.untilConverged();
      stopwatch.restart();
      lab.loadWorld(lab.save());
      equal(lab.service.ls().length, n);
    },
  },
  {
    name: 'clone after each of N updates',
    size: 20,
    run(n) {
      const lab = labWithApi();
      for (const i of upTo(n)) {
        release(lab, i);
        equal(lab.clone({ seed: i }).alive('api')[0]?.image, `api:${i}`);
      }
    },
  },
  {
    name: 'return to a fork N times',
    size: 60,
    run(n) {
      const lab = labWithApi();
      lab.fork('deployed');
      for (const i of upTo(n)) {
        release(lab, i);
        lab.loadWorld('deployed');
      }
      equal(lab.alive('api')[0]?.image, 'api:0');
    },
  },
  {
    name: 'follow the events of N tasks',
    size: 200,
    run(n) {
      const lab = createLab(cluster);
      let changes = 0;
      lab.on('change', () => void changes++);
      lab.service.create('api', { image: 'api:0', replicas: n });
      for (let running = 0; running < n; ) if (lab.next('task').task.state === 'running') running++;
      ok(changes >= n);
    },
  },
  {
    name: 'read the state after each of N updates',
    size: 30,
    run(n) {
      const lab = labWithApi();
      for (const i of upTo(n)) {
        release(lab, i);
        equal(lab.tasks('api')[0]?.image, `api:${i}`);
        equal(lab.log(lab.status().leader ?? '', 1).length, 1);
      }
      match(lab.story(), new RegExp(`api:${n}`));
      ok(lab.plan().lines.length > n);
    },
  },
  {
    name: 'assertScenario with N seeds',
    size: 10,
    async run(n) {
      let runs = 0;
      const script = (lab: Lab): void => {
        createServices(lab, 3);
        lab.untilConverged();
        loseWorker(lab, runs++);
      };
      await assertScenario({ title: 'Lost worker', cluster, script }, { seeds: upTo(n) });
      equal(runs, n);
    },
  },
  {
    name: 'holds with N random plans',
    size: 10,
    async run(n) {
      const predicate = holds('eventually converged agent');
      const setup = ['docker service create -q --name agent --mode global agent:1'];
      // With fewer runs the property is not tested, and that fails.
      const numRuns = Math.max(n, 10);
      await predicate.assert(plans({ managers: 3, workers: 2, setup }), {
        numRuns,
        seed: 1,
        search: false,
      });
      equal(predicate.runs, numRuns);
    },
  },
  {
    name: 'tolerance of N services',
    size: 4,
    async run(n) {
      const script = (lab: Lab): void => createServices(lab, n);
      const report = await tolerance({ title: 'Jobs', cluster, script }, { upTo: 1, seeds: [1] });
      equal(report.tolerates, 1);
    },
  },
];

const mistakes: readonly Job[] = [
  {
    name: 'N typos in the name of a service',
    size: 200,
    run(n) {
      const lab = labWithApi();
      for (const i of upTo(n)) throws(() => lab.service.scale(`apo${i}`, 2), /apo/);
    },
  },
  {
    name: 'N replicas whose constraint fits nowhere',
    size: 300,
    run(n) {
      const lab = createLab(cluster);
      lab.service.create('api', { image: 'api:0', replicas: n, constraints: ['node.labels.zone==esat'] });
      throws(() => lab.untilConverged('api'), /node\.labels\.zone/);
    },
  },
  {
    name: 'a constraint that fits none of N machines',
    size: 30,
    run(n) {
      const lab = createLab({ managers: 1, workers: n });
      throws(() => lab.docker('service create --name api --constraint node.labels.gpu==yes api:0'), /gpu/);
      match(String(lab.whyNot('worker1', 'api')), /gpu/);
    },
  },
  {
    name: 'N services whose image is missing',
    size: 5,
    run(n) {
      const lab = createLab(cluster);
      lab.image('worker:1', { pull: 'missing' });
      createServices(lab, n);
      throws(() => lab.untilConverged(), /worker:1/);
    },
  },
  {
    name: 'a wait of N minutes beside a crash loop, for a function that is never true',
    size: 6,
    run(n) {
      const lab = createLab(cluster);
      lab.image('api:0', { exits: { after: '2s', code: 1 } });
      lab.service.create('api', { image: 'api:0', replicas: 2 });
      throws(() => lab.until('three tasks', () => lab.alive('api').length === 3, `${n}m`), /three tasks/);
    },
  },
  {
    name: 'a property that is violated after N updates',
    size: 15,
    run(n) {
      const lab = labWithApi();
      lab.property('api.running >= 1 within 5s');
      for (const i of upTo(n)) release(lab, i);
      lab.service.update('api', { constraints: ['node.hostname==worker1'] });
      lab.untilConverged();
      lab.crash('worker1');
      throws(() => lab.wait('1m'), /api\.running >= 1/);
      lab.discard();
    },
  },
  {
    name: 'a scenario that fails beside N services',
    size: 10,
    async run(n) {
      const script = (lab: Lab): void => {
        createServices(lab, n);
        lab.service.create('db', { image: 'db:1', constraints: ['node.hostname==worker1'] });
        lab.untilConverged();
        lab.property('db.running >= 1 within 1m');
        lab.crash('worker1');
        lab.wait('2m');
      };
      await rejects(assertScenario({ title: 'Pinned', cluster, script }), /db\.running >= 1/);
    },
  },
];

export const libraryJobs: readonly Job[] = [...features, ...mistakes];
