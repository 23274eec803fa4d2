// Jobs of the playground. Its worker runs in this process, without a browser, so the time to draw does not count.

import { deepEqual, equal, match, ok } from 'node:assert/strict';
import type { CheckProgress } from '../../../src/apps/web/check-protocol.ts';
import type { Question } from '../../../src/apps/web/protocol.ts';
import { check } from '../../../src/apps/web/worker/check.ts';
import { ScenarioCatalogue } from '../../../src/apps/web/worker/scenario-catalogue.ts';
import type { Scenario } from '../../../src/lab/api/scenario.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { openLesson } from '../../apps/web/worker/open-lesson.ts';
import { Visit } from '../../apps/web/worker/visit.ts';
import { consumerStack, scalingLesson, upTo } from './inputs.ts';
import type { Job } from './job.ts';

const cluster = { managers: 3, workers: 2 };
const create = 'docker service create -d --name api --replicas 2 -p 8080:80 api:0';

/** Opens a plan with these lines, 15 s apart. Time then runs at 60 times real time. */
function visitWith(lines: readonly string[]): Promise<Visit> {
  const timed = lines.map((type, i) => ({ at: `${15 * (i + 1)}s`, type }));
  const until = `${15 * (lines.length + 1)}s`;
  return Visit.of({
    kind: 'plan',
    plan: { swarmlab: 'plan', version: 1, seed: '1', cluster, lines: timed, until },
  });
}

const update = (i: number): string => `docker service update -d --image api:${i} api`;
const visitAfterUpdates = (n: number): Promise<Visit> => visitWith([create, ...upTo(n).map(update)]);

/** Lets time pass until the worker has answered, and returns the answer as JSON. */
async function ask(visit: Visit, question: Question): Promise<string> {
  visit.answer = undefined;
  await visit.tell({ kind: 'ask', id: 1, question });
  while (visit.answer === undefined) await visit.wait(0.05);
  return JSON.stringify(visit.answer);
}

/** Adds a branch that parts from the first one now, and shows the first one beside it. */
async function compareWithCrash(visit: Visit): Promise<void> {
  const variation = { kind: 'line', machine: 'manager1', text: 'lab crash worker1' } as const;
  match(await ask(visit, { about: 'what-if', name: 'crash', variation }), /"branch":1/);
  await visit.tell({ kind: 'beside', branch: 1 });
}

const shows = (visit: Visit, text: string): void => ok(JSON.stringify(visit.machines).includes(text), text);

/** Records a scenario and opens its plan, as the list of scenarios does. */
function openScenario(scenario: Scenario): Promise<Visit> {
  const catalogue = new ScenarioCatalogue('## Topic\n| [a.ts](a.ts) | A scenario |', () => scenario);
  const { plan } = catalogue.record({ name: 'a', index: 0, title: scenario.title });
  return Visit.of({ kind: 'file', name: 'a', text: JSON.stringify(plan) });
}

/** Opens a lesson, and types commands that its first step does not suggest. */
async function lessonWithDetour(commands: number) {
  const page = await openLesson(scalingLesson());
  for (const i of upTo(commands)) await page.type(`docker service update -d --label-add try=${i} api`);
  return page;
}

const features: readonly Job[] = [
  {
    name: 'type N updates while time runs',
    size: 15,
    async run(n) {
      const visit = await visitWith([create]);
      for (const i of upTo(n)) {
        await visit.type(update(i));
        await visit.wait(0.25);
      }
      shows(visit, `api:${n}`);
    },
  },
  {
    name: 'watch N minutes of a crash loop',
    size: 4,
    async run(n) {
      const visit = await visitWith(['lab image api:0 --exit 1 --after 2s', create]);
      await visit.wait(n);
      ok((visit.frame.now ?? 0) >= n * 60 * second);
    },
  },
  {
    name: 'watch N minutes of traffic in the network view',
    size: 2,
    async run(n) {
      const visit = await visitWith([create, `lab load --for ${n}m worker1:8080`]);
      await visit.tell({ kind: 'watch-network', on: true });
      await visit.wait(n);
      ok(visit.frame.network !== undefined);
    },
  },
  {
    name: 'watch an update of N replicas',
    size: 50,
    async run(n) {
      const visit = await visitWith([`docker service create -d --name api --replicas ${n} api:0`]);
      await visit.type('docker service update -d --update-parallelism 0 --image api:1 api');
      await visit.wait(2);
      shows(visit, 'api:1');
    },
  },
  {
    name: 'drag to each of N updates',
    size: 20,
    async run(n) {
      const visit = await visitAfterUpdates(n);
      for (const i of upTo(n)) {
        await visit.tell({ kind: 'seek', to: 15 * (i + 2) * second - 1 });
        shows(visit, `api:${i}`);
      }
    },
  },
  {
    name: 'Compare, while N updates are typed',
    size: 8,
    async run(n) {
      const visit = await visitWith([create]);
      await compareWithCrash(visit);
      for (const i of upTo(n)) {
        await visit.type(update(i));
        await visit.wait(0.25);
      }
      ok(visit.frame.beside?.comparison.rows.some(({ what }) => what === 'images'));
    },
  },
  {
    name: 'Compare, after N updates',
    size: 15,
    async run(n) {
      const visit = await visitAfterUpdates(n);
      await compareWithCrash(visit);
      await visit.wait(1);
      ok(visit.frame.beside?.comparison.rows.some(({ what }) => what === 'noticed'));
    },
  },
  {
    name: 'Why and the presentation, after N updates',
    size: 10,
    async run(n) {
      const visit = await visitAfterUpdates(n);
      match(await ask(visit, { about: 'why', subject: 'api', branch: 0, at: visit.frame.now ?? 0 }), /"en"/);
      match(await ask(visit, { about: 'steps' }), new RegExp(`api:${n}`));
    },
  },
  {
    name: 'reload, and open a link and a session, after N updates',
    size: 8,
    async run(n) {
      const visit = await visitAfterUpdates(n);
      for (const as of ['page', 'session'] as const)
        shows(await Visit.of({ kind: 'file', name: as, text: await visit.save(as) }), `api:${n}`);
      shows(await Visit.of({ kind: 'link', text: await visit.save('link') }), `api:${n}`);
    },
  },
  {
    name: 'open a scenario with N seconds of traffic',
    size: 30,
    async run(n) {
      const visit = await openScenario({
        title: 'Traffic',
        cluster,
        script(lab) {
          lab.docker(create.replace('docker ', '').replace('-d ', ''));
          lab.closePort('worker2', '4789/udp');
          const traffic = lab.traffic({ to: 'manager1:8080', perSecond: 20 });
          lab.wait(`${n}s`);
          traffic.stop();
        },
      });
      ok((visit.frame.end ?? 0) > n * second);
    },
  },
  {
    name: 'a lesson, with N commands of the learner in one step',
    size: 5,
    async run(n) {
      const page = await lessonWithDetour(n);
      await page.act({ do: 'run' });
      equal(page.view()?.state.phase, 'done');
    },
  },
  {
    name: 'reload a lesson after N commands of the learner',
    size: 5,
    async run(n, stopwatch) {
      const page = await lessonWithDetour(n);
      const before = page.view();
      ok(before?.record !== undefined);
      stopwatch.restart();
      await page.send({ ...before.record, file: { name: 'a.md', text: scalingLesson() } });
      deepEqual(page.view()?.state, before.state);
    },
  },
  {
    name: 'try the later steps of a lesson, after the learner has added N replicas',
    size: 60,
    async run(n) {
      const page = await openLesson(scalingLesson());
      await page.type(`docker service create -d --name mine --replicas ${n} nginx`);
      await page.act({ do: 'run' });
      equal(page.view()?.state.phase, 'done');
    },
  },
  {
    name: 'check N services',
    size: 2,
    async run(n) {
      const files = [{ name: 'jobs.yml', text: consumerStack(n) }];
      let last: CheckProgress | undefined;
      await check({ folder: 'jobs', files, path: 'jobs.yml', language: 'en' }, (progress) => {
        last = progress;
      });
      equal(last?.kind, 'done');
    },
  },
];

const mistakes: readonly Job[] = [
  {
    name: 'N typos while time is paused',
    size: 100,
    async run(n) {
      const visit = await visitWith([create]);
      await visit.tell({ kind: 'speed', speed: 0 });
      for (const i of upTo(n)) await visit.type(`docker service ps apo${i}`);
      match(visit.output, new RegExp(`no such service: apo${n}`));
    },
  },
  {
    name: 'watch N minutes of a command that cannot end',
    size: 10,
    async run(n) {
      const visit = await visitWith(['docker service create --name api --reserve-cpu 64 api:0']);
      await visit.wait(n);
      match(visit.output, /insufficient resources/);
    },
  },
];

export const pageJobs: readonly Job[] = [...features, ...mistakes];
