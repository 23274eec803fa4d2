// The diagram, the headline, the Story, Compare and `lab explain` say the same about data, at every moment.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { headlineOf } from '../../../../src/apps/web/page/diagram/headline.ts';
import { comparisonHeadline } from '../../../../src/apps/web/page/panels/compare-text.ts';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { ComparisonBranch } from '../../../../src/apps/web/worker/comparison-branch.ts';
import { viewAt } from '../../../../src/apps/web/worker/past-view.ts';
import { Run } from '../../../../src/apps/web/worker/run.ts';
import { sameUntil } from '../../../../src/apps/web/worker/what-if.ts';
import { whyHere } from '../../../../src/apps/web/worker/why.ts';
import { plain } from '../../../../src/lab/base/sentence.ts';
import { ViewModelBuilder } from '../../../../src/lab/observe/view-model/build-view-model.ts';
import type { ViewModel } from '../../../../src/lab/observe/view-model/view-model.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { checkHeadline } from '../../../lab/observe/headline-oracle.ts';
import { caseCount, inBothTiers } from '../../../support/tiers.ts';

const createDb = (source = 'src=pgdata,') =>
  `docker service create -d --name db --constraint node.role==worker --mount ${source}dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:17`;

function newRun(seed = 1): Run {
  return new Run({
    kind: 'cluster',
    beginning: { seed: String(seed), cluster: { managers: 1, workers: 2 }, fresh: false },
  });
}

const builders = new WeakMap<Run, ViewModelBuilder>();

/** Types a line, and returns the view model 35 s later. A run has one builder, so that a stale cache would show. */
async function after(run: Run, line: string): Promise<ViewModel> {
  // The moment of the previous view model stays free of this line.
  await run.advance(run.now + 1);
  run.type('manager1', line, false);
  await run.advance(run.now + 35 * second);
  const builder = builders.get(run) ?? new ViewModelBuilder();
  builders.set(run, builder);
  return builder.take(run.swarm);
}

/** The machine that runs db, and the other worker. */
function workersOf({ machines }: ViewModel): readonly [string, string] {
  const host = machines.find(({ tasks }) => tasks.some(({ state }) => state === 'running'));
  return host?.name === 'worker2' ? ['worker2', 'worker1'] : ['worker1', 'worker2'];
}

/** What the diagram, the headline and the Story say at the moment of a view model. */
function pageOf({ timeline: { marks } }: Run, picture: ViewModel, t = en) {
  return {
    volumes: Object.fromEntries(
      picture.machines.flatMap(({ name, volumes }) =>
        volumes ? [[name, volumes.map(t.volumeState).join('; ')]] : [],
      ),
    ),
    headline: t.headline(headlineOf(picture, picture.machines, marks, picture.now)),
    story: marks.timelineEvents
      .filter(({ what, at }) => (what === 'without-data' || what === 'data-back') && at <= picture.now)
      .map((event) => plain(t.timelineEvent(event))),
  };
}

const pictureAt = (run: Run, at: number) => new ViewModelBuilder().take(viewAt(run, at).swarm);

function comparisonOf(run: Run, picture: ViewModel, other: Run) {
  return new ComparisonBranch(1, other).frameBeside(run, picture).comparison;
}

test('a database loses its machine, and is then pinned to it', async () => {
  const run = newRun();
  const first = await after(run, createDb());
  const [home, other] = workersOf(first);
  expect(pageOf(run, first).volumes).toEqual({ [home]: 'has the data of db.1' });
  const unharmed = await sameUntil(run, run.now);
  await after(unharmed, 'true');

  const moved = await after(run, `lab crash ${home}`);
  const loss = `db.1 runs on ${other} without its data: the data in pgdata stays on ${home}.`;
  expect(pageOf(run, moved)).toEqual({
    volumes: { [home]: 'has the data of db.1, not in use', [other]: 'new, without the data of db.1' },
    headline: ['db.1 runs without its data.', `The data in pgdata stays on ${home}. ${home} has no power.`],
    story: [loss],
  });
  expect(pageOf(run, moved, zh)).toEqual({
    volumes: { [home]: '存有 db.1 的数据，未使用', [other]: '新建，没有 db.1 的数据' },
    headline: ['db.1 在运行，却没有原来的数据。', `pgdata 中的数据留在 ${home} 上。${home} 已断电。`],
    story: [`db.1 在 ${other} 上运行，却没有它原来的数据：pgdata 中的数据留在 ${home} 上。`],
  });
  const { rows, subjects } = comparisonOf(run, moved, unharmed);
  expect([rows[0], subjects]).toEqual([{ what: 'data', a: ['db.1'], b: [], same: false }, ['db', undefined]]);
  expect([en, zh].map((t) => comparisonHeadline(rows, t))).toEqual([
    'db.1 runs without its data in A.',
    'A 中的 db.1 在运行，却没有原来的数据。',
  ]);
  // A move to a third place would leave the data where it is, and not where the task is now.
  expect((await whyHere(run.swarm.world, 'db.1')).en.ifOnly ?? '').not.toContain(`stays on ${other}`);

  await after(run, `lab restart ${home}`);
  const back = await after(run, `docker service update -d --constraint-add node.hostname==${home} db`);
  const again = `db.1 has its data again, on ${home}.`;
  expect(pageOf(run, back)).toEqual({
    volumes: { [home]: 'has the data of db.1', [other]: 'new, without the data of db.1, not in use' },
    headline: [again, 'Three nodes are up, with one manager.'],
    story: [loss, again],
  });
  expect(pageOf(run, back, zh).headline[0]).toBe(`db.1 已在 ${home} 上重新使用原来的数据。`);
  expect((await whyHere(run.swarm.world, 'db.1')).en.data).toBe(
    `${again} Earlier, db.1 ran on ${other} without its data.`,
  );
  expect(pageOf(run, await after(run, 'docker service update -d --force db')).headline[0]).toBe(
    'The task runs.',
  );
});

test('a volume that is emptied under a running database has lost the data', async () => {
  const run = newRun();
  const [home] = workersOf(await after(run, createDb()));
  const picture = await after(run, `ssh ${home} docker run --rm -v pgdata:/d alpine rm /d/PG_VERSION`);
  expect(pageOf(run, picture)).toEqual({
    volumes: { [home]: 'has lost the data of db.1' },
    headline: ['db.1 runs without its data.', `pgdata was emptied on ${home}.`],
    story: [`db.1 runs on ${home} without its data: pgdata was emptied on ${home}.`],
  });
  // The managers' task history does not tell this loss, so the past needs the observer's history.
  expect(pageOf(run, pictureAt(run, run.now - second))).toEqual(pageOf(run, picture));
});

test('the volume of an unknown program is empty until a task starts without it', async () => {
  const run = newRun();
  const first = await after(
    run,
    'docker service create -d --name app --constraint node.role==worker --mount src=files,dst=/data example/app',
  );
  const [home, other] = workersOf(first);
  expect(pageOf(run, first).volumes).toEqual({ [home]: 'empty' });
  expect(pageOf(run, await after(run, `docker node update --availability drain ${home}`)).volumes).toEqual({
    [home]: 'has the data of app.1, not in use',
    [other]: 'new, without the data of app.1',
  });
});

test('a database on a file server has its data on every machine', async () => {
  const run = newRun();
  const nfs = 'src=pgdata,volume-opt=type=nfs,volume-opt=o=addr=192.0.2.1,volume-opt=device=:/pg,';
  const [home, other] = workersOf(await after(run, createDb(nfs)));
  const { volumes, headline, story } = pageOf(run, await after(run, `lab crash ${home}`));
  expect([volumes[other], headline[0], story]).toEqual([
    expect.stringMatching(/^shared on .*, has the data of db\.1$/),
    'The task runs.',
    [],
  ]);
});

/** Each step gets the machine that runs db, and the other worker. */
const steps: Readonly<Record<string, (host: string, other: string) => string>> = {
  crash: (host, other) => `lab restart ${other}; lab crash ${host}`,
  drain: (host, other) =>
    `lab restart ${other}; docker node update --availability active ${other}; docker node update --availability drain ${host}`,
  force: () => 'docker service update -d --force db',
  prune: (_, other) => `ssh ${other} 'docker container prune -f; docker volume prune -af'`,
  wipe: (_, other) => `lab crash ${other}; lab wipe ${other}`,
};

test('all panels agree about data in generated runs, also in the past', inBothTiers, async () => {
  const names = fc.array(fc.constantFrom('crash', 'drain', ...Object.keys(steps)), {
    minLength: 2,
    maxLength: 4,
  });
  await fc.assert(
    fc.asyncProperty(
      fc.nat(999),
      fc.constantFrom('src=pgdata,', 'src=pgdata,', ''),
      names,
      async (seed, source, chosen) => {
        const run = newRun(seed);
        let picture = await after(run, createDb(source));
        const unharmed = await sameUntil(run, run.now);
        const shown = new Map<number, ReturnType<typeof pageOf>>();
        checkHeadline(run.swarm, pageOf(run, picture).headline);
        for (const name of chosen) {
          picture = await after(run, steps[name]?.(...workersOf(picture)) ?? '');
          await unharmed.advance(run.now);
          const page = pageOf(run, picture);
          shown.set(run.now, page);
          // The oracle knows from the machines whether db runs without its data.
          checkHeadline(run.swarm, page.headline);
          const isLacking = page.headline[0] === 'db.1 runs without its data.';
          const { rows } = comparisonOf(run, picture, unharmed);
          expect(comparisonHeadline(rows, en) === 'db.1 runs without its data in A.').toBe(isLacking);
          if (picture.services[0]?.running === 0) continue;
          const [host] = workersOf(picture);
          const used = picture.machines.flatMap(({ volumes = [] }) => volumes.filter(({ inUse }) => inUse));
          expect(used.map(({ role }) => role?.is)).toEqual([isLacking ? 'new' : 'home']);
          expect(page.story.at(-1)?.startsWith(`db.1 runs on ${host} without its data`) ?? false).toBe(
            isLacking,
          );
        }
        for (const [at, page] of shown) expect(pageOf(run, pictureAt(run, at))).toEqual(page);

        const { headline, story } = pageOf(run, picture);
        const { data = '' } = (await whyHere(run.swarm.world, 'db.1')).en;
        expect(/without its data/.test(data)).toBe(story.length > 0);
        const back = story.at(-1)?.includes('has its data again') ? story.at(-1) : undefined;
        if (picture.services[0]?.running === 1)
          expect(/^db.1 has its data again, on \w+\./.exec(data)?.[0]).toBe(back);
        if (picture.dataLacks)
          expect(data.toLowerCase()).toContain(headline[1].split('. ')[0]?.toLowerCase());
      },
    ),
    { numRuns: caseCount(3, 100), endOnFailure: true },
  );
});
