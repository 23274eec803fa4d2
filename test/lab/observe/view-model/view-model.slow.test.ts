// The view model and the headline, compared with the world during generated plans.

import { deepStrictEqual, ok, strictEqual } from 'node:assert';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Headline, headlineOf } from '../../../../src/apps/web/page/diagram/headline.ts';
import { headlineTexts } from '../../../../src/apps/web/page/texts/en/headline.ts';
import { Run } from '../../../../src/apps/web/worker/run.ts';
import { ViewModelBuilder } from '../../../../src/lab/observe/view-model/build-view-model.ts';
import { swarmsOf, type ViewModel } from '../../../../src/lab/observe/view-model/view-model.ts';
import type { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { countTasks } from '../../../../src/simulation/model/service-counts.ts';
import { isTerminal, TaskState } from '../../../../src/simulation/model/state.ts';
import { reader } from '../../../../src/simulation/store/store.ts';
import { caseCount, inFullRun } from '../../../support/tiers.ts';
import { checkHeadline, claims, dataClaims } from '../headline-oracle.ts';

const managers = ['manager1', 'manager2', 'manager3'];
const machines = [...managers, 'worker1', 'worker2'];

const create = 'docker service create -d --name app';
const images =
  'lab image bad --exit 1 --after 2s; lab image once --exit 0 --after 1s; lab image gone --missing';
const web = 'docker service create -d --name web --replicas 5 nginx:1';
const shop = [
  web,
  'docker service create -d --name db --constraint node.hostname==worker2 -e POSTGRES_PASSWORD=example postgres',
  'docker service create -d --name agent --mode global agent',
].join('; ');

/** A command, and the machine to type it on. Default: the leader, or any machine that runs. */
type Step = readonly [line: string, on?: string];

const machine = fc.constantFrom(...machines);
const onMachine = (...lines: string[]) => fc.tuple(fc.constantFrom(...lines), machine);
const step: fc.Arbitrary<Step> = fc.oneof(
  fc
    .tuple(fc.constantFrom('crash', 'crash', 'restart', 'isolate', 'pause'), machine)
    .map(([fault, name]): Step => [`lab ${fault} ${name}`]),
  fc
    .oneof(
      fc.constantFrom('lab repair', 'lab crash manager1 manager2', 'lab close-port manager1 2377/tcp'),
      fc.subarray(machines, { minLength: 2, maxLength: 3 }).map((side) => {
        const others = machines.filter((name) => !side.includes(name));
        return `lab partition ${side.join()} ${others.join()}`;
      }),
    )
    .map((line): Step => [line]),
  fc
    .constantFrom(
      'docker node update --label-add region=east worker1',
      'docker node update --availability drain worker2',
      'docker service update -d --image nginx:2 --update-delay 5s web',
      'docker service update -d --image bad web',
      'docker service update -d --image gone web',
      'docker service update -d --health-cmd false --health-interval 2s web',
      'docker service rollback -d web',
      'docker service scale -d web=2',
      'docker service rm web',
    )
    .map((line): Step => [line]),
  fc
    .constantFrom(
      '--constraint node.labels.region==east nginx',
      '--health-cmd false --health-interval 3s nginx',
      '--health-cmd true --health-interval 3s nginx',
      '--restart-condition none bad',
      '--restart-condition on-failure once',
      '--restart-max-attempts 1 bad',
      '--mode replicated-job once',
      'gone',
      'bad',
    )
    .map((options): Step => [`${create} --replicas 2 ${options}`]),
  onMachine(
    'docker swarm leave --force',
    'docker swarm leave --force; docker swarm init; docker service create -d --name solo nginx',
    'systemctl stop docker',
    'systemctl restart docker',
    'docker pause $(docker ps -q)',
    'docker kill $(docker ps -q)',
  ),
);

/** Cards, counts and swarms. */
function checkPicture(swarm: Swarm, picture: ViewModel): void {
  const { world } = swarm;
  for (const { name, tasks, truth } of picture.machines) {
    const agent = world.isPaused(name) ? undefined : swarm.memoryOf(name)?.agent;
    const healthy = [...(agent?.containers.values() ?? [])]
      .filter(({ phase, paused, taskId }) => phase === 'running' && !paused && agent?.tasks.has(taskId))
      .filter(({ health }) => health.status === 'none' || health.status === 'healthy');
    const shown = tasks.filter(({ state }) => state === 'running' || state === 'stopping');
    deepStrictEqual(shown.map(({ id }) => id).sort(), healthy.map(({ taskId }) => taskId).sort());
    strictEqual(truth === 'off', !world.isUp(name) && !world.hasExited(name));
  }

  // These plans never split a cluster, so a swarm is a cluster ID. A new swarm has none for a moment.
  const clusterOf = (name: string) => {
    const manager = swarm.managerOf(name);
    return manager && (reader(manager.store).list('cluster')[0]?.id ?? name);
  };
  const views = swarmsOf(picture);
  const clustersOfViews = views.map((view) => [
    ...new Set(
      view.managers
        .filter(({ state }) => ['leads', 'follows', 'asks'].includes(state))
        .map(({ name }) => clusterOf(name)),
    ),
  ]);
  deepStrictEqual(
    clustersOfViews.flat().sort(),
    [...new Set(machines.flatMap((name) => clusterOf(name) ?? []))].sort(),
  );

  const cards = [
    ...picture.machines.flatMap(({ tasks }) => tasks),
    ...views.flatMap(({ waiting }) => waiting),
  ];
  views.forEach((view, i) => {
    const [cluster, ...others] = clustersOfViews[i] ?? [];
    deepStrictEqual(others, []);
    const own = swarm.managers().filter(([name]) => cluster !== undefined && clusterOf(name) === cluster);
    const [, newest] = own.toSorted(([, a], [, b]) => b.store.version - a.store.version)[0] ?? [];
    // A follower can apply an entry a moment before its leader, whose store the picture shows.
    if (
      newest === undefined ||
      own.some(([, each]) => each.leadership && each.store.version < newest.store.version)
    )
      return;
    const state = reader(newest.store);
    for (const task of state.list('task')) {
      const isDue = task.desiredState <= TaskState.Running && !isTerminal(task.status.state);
      ok(!isDue || cards.some(({ id }) => id === task.id), `${task.id} is drawn`);
    }
    deepStrictEqual(
      view.services.map(({ name, believed, running, wanted }) => [name, ...(believed ?? [running, wanted])]),
      state.list('service').map((service) => {
        const { running, desired } = countTasks(service, state.tasksOfService(service.id));
        return [service.spec.name, running, desired];
      }),
    );
  });
}

/** Differs whenever a headline may, also between two events of the same millisecond. */
function signature(swarm: Swarm): string {
  const containers = machines.flatMap((name) => [
    ...(swarm.memoryOf(name)?.daemon.containers.values() ?? []),
  ]);
  return [
    swarm.changes,
    ...swarm.managers().map(([, { raft }]) => raft.role),
    ...containers.map(({ phase, health }) => phase + health.failures),
  ].join();
}

const tinyNetwork = `docker network create -d overlay --subnet 10.9.0.0/29 tiny; ${create} --network tiny --replicas 8 nginx`;

const database =
  'docker service create -d --name db --constraint node.hostname==worker1 --mount src=pg,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:17';
const moveDatabase = (from: string, to: string): Step => [
  `docker service update -d --constraint-rm node.hostname==${from} --constraint-add node.hostname==${to} db`,
];

/** Situations that random steps seldom reach. */
const examples: [seed: number, setup: string, steps: Step[]][] = [
  [1, web, [['lab isolate worker1 worker2'], ['lab status'], ['docker swarm leave', 'worker1']]],
  [1, web, [['lab partition manager1,worker1 manager2,manager3,worker2'], ['lab crash manager2']]],
  [1, web, [['docker service update -d --image bad web'], ['systemctl stop docker', 'manager1']]],
  [1, web, [['systemctl stop docker', 'worker1']]],
  [1, web, [['systemctl stop docker', 'manager3']]],
  [1, web, [['docker pause $(docker ps -q)', 'worker1'], ['lab pause worker2']]],
  [1, 'true', [[`${create} --health-cmd false --health-interval 3s nginx`], ['docker service rm app']]],
  [1, 'true', [[`${create} gone`], ['docker service rm app; lab crash worker1']]],
  [1, 'true', [[`${create} --restart-max-attempts 1 bad`]]],
  [1, 'true', [[`${create} --replicas 7 --replicas-max-per-node 1 nginx`]]],
  [1, 'true', [[`${create} --mode replicated-job once`]]],
  [1, tinyNetwork, []],
  [1, shop, [['docker service update -d --force db'], ['lab crash manager1 manager2']]],
  [1, database, [moveDatabase('worker1', 'worker2'), moveDatabase('worker2', 'worker1')]],
  [1, database, [moveDatabase('worker1', 'worker2'), ['lab crash worker1; lab wipe worker1']]],
  [
    1,
    database,
    [moveDatabase('worker1', 'worker2'), ['docker container prune -f; docker volume rm pg', 'worker1']],
  ],
  [1, 'true', [[`for name in ${machines.join(' ')}; do ssh $name docker swarm leave --force; done`]]],
  [1, 'true', [['docker swarm leave; docker swarm init', 'worker1']]],
  [1, web, [['lab isolate worker1'], ['lab heal'], ['docker service rm web']]],
  [1, web, [['docker swarm leave', 'worker1'], ['docker service rm web']]],
  [1, 'true', [['lab crash manager1; lab timeout manager2 manager3']]],
  [
    1,
    'true',
    [['lab isolate manager1; docker network create -d overlay lost &'], ['lab heal'], ['true'], ['true']],
  ],
  [
    1,
    'true',
    [['lab isolate manager1; docker swarm join-token --rotate worker &'], ['lab heal'], ['true'], ['true']],
  ],
  ...[0, 3, 6].map((wait): (typeof examples)[number] => [
    1,
    'true',
    [[`sleep ${wait}; lab isolate manager1`]],
  ]),
  // A manager that returns with a higher term deposes the leader.
  [876, shop, [['lab partition manager1,manager3 manager2,worker1,worker2'], ['lab repair']]],
  // A machine that is cut off still runs the containers of a removed service.
  [
    5,
    shop,
    [
      ['lab isolate manager1'],
      ['docker service rm web'],
      ['docker service update -d --image nginx:2 --update-delay 5s web'],
      ['docker node update --availability drain worker2'],
    ],
  ],
  // The leader's machine is connected, but the leader cannot commit.
  [1, shop, [['lab close-port manager1 2377/tcp']]],
  // A task without networks stays new while the leader changes.
  [
    709,
    web,
    [
      ['docker service update -d --image nginx:2 --update-delay 5s web'],
      ['lab close-port manager1 2377/tcp'],
      ['lab restart manager3'],
      ['lab partition manager1,manager3,worker1 manager2,worker2'],
    ],
  ],
];

test('every card, count and headline is true, at every change of generated runs', inFullRun, async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.asyncProperty(
      fc.nat(999),
      fc.constantFrom(shop, web, 'true'),
      fc.array(step, { minLength: 3, maxLength: 5 }),
      async (seed, setup, steps) => {
        const run = new Run({
          kind: 'cluster',
          beginning: { seed: String(seed), cluster: { managers: 3, workers: 2 }, fresh: false },
        });
        const { swarm } = run;
        // One builder for the whole run, so that a stale cache would show.
        const builder = new ViewModelBuilder();
        let checked = '';
        const check = () => {
          if (checked === signature(swarm)) return true;
          checked = signature(swarm);
          const picture = builder.take(swarm);
          checkPicture(swarm, picture);
          const headline = headlineOf(picture, picture.machines, run.timeline.marks, run.now);
          const { what } = headline.what === 'without data' ? headline.rest : headline;
          strictEqual(what === 'swarms', swarmsOf(picture).length > 1);
          if (what === 'swarms') seen.add('swarms');
          else for (const claim of checkHeadline(swarm, headlineTexts.headline(headline))) seen.add(claim);
          return true;
        };
        for (const [line, on] of [[`${images}; ${setup}`] as const, ...steps]) {
          const free = [swarm.leader() ?? [], machines]
            .flat()
            .find((name) => run.terminals.promptOf(name) !== undefined);
          run.type(on ?? free ?? 'worker1', line, false);
          for (const seconds of [1.6, 25]) {
            await run.advance(run.now + seconds * second, check);
            // Time alone can change a headline too.
            checked = '';
            check();
            expect(builder.take(swarm)).toEqual(new ViewModelBuilder().take(swarm));
          }
        }
      },
    ),
    {
      numRuns: examples.length + caseCount(60),
      endOnFailure: true,
      examples,
    },
  );
  expect(
    [...Object.keys({ ...claims, ...dataClaims }), 'swarms'].filter((claim) => !seen.has(claim)),
  ).toEqual([]);
});

/** The view model and headline 45 s after the last of these commands. */
async function after(...steps: readonly Step[]): Promise<{ picture: ViewModel; headline: Headline }> {
  const run = new Run({
    kind: 'cluster',
    beginning: { seed: '1', cluster: { managers: 3, workers: 2 }, fresh: false },
  });
  for (const [line, on = 'manager3'] of steps) {
    run.type(on, line, false);
    await run.advance(run.now + 45 * second);
  }
  const picture = new ViewModelBuilder().take(run.swarm);
  return {
    picture,
    headline: headlineOf(picture, picture.machines, { terms: [], timelineEvents: [] }, run.now),
  };
}

test('with all managers off, their disks still give the swarm and its services', async () => {
  const { picture, headline } = await after(
    [`${create} --replicas 5 nginx`],
    ['lab crash manager1 manager2 manager3', 'worker1'],
  );
  expect(headline).toEqual({ what: 'no quorum', reachable: 0, needed: 2, running: 2, wanted: 5 });
  expect(picture.machines.map(({ swarm }) => swarm)).toEqual([0, 0, 0, 0, 0]);
});

test('--force-new-cluster behind a partition makes two swarms of one cluster ID', async () => {
  const { picture } = await after(['lab isolate manager3'], ['docker swarm init --force-new-cluster']);
  expect(swarmsOf(picture).map(({ quorum }) => quorum)).toEqual([
    { reachable: 2, needed: 2 },
    { reachable: 1, needed: 1 },
  ]);
  expect(picture.machines.map(({ swarm }) => swarm)).toEqual([0, 0, 1, 0, 0]);
});

test('a job that has completed is not missing, and a service that is not restarted is down', async () => {
  const job =
    'lab image once --exit 0 --after 1s; docker service create -d --name job --mode replicated-job --replicas 2 once';
  const { picture, headline } = await after([job], [`${create} --restart-condition none once`]);
  expect(picture.services.find(({ name }) => name === 'job')?.completed).toEqual([2, 2]);
  expect(headline).toMatchObject({
    what: 'down',
    services: ['app'],
    shortage: { why: 'not restarted' },
    wanted: 1,
  });
});

test.each([
  ['', false],
  ['--reserve-memory 900G', true],
])(
  'while a machine joins, a global service "%s" is shown without a fitting node: %s',
  async (flags, isShown) => {
    const run = new Run({
      kind: 'cluster',
      beginning: { seed: '1', cluster: { managers: 3, workers: 0 }, fresh: false },
    });
    run.type('manager1', `${create} --mode global ${flags} nginx; sleep 10; lab node add worker1`, false);
    const builder = new ViewModelBuilder();
    const seen = { shortage: false, pending: false };
    run.swarm.watch({
      handled() {
        const [app] = builder.take(run.swarm).services;
        seen.shortage ||= app?.shortage?.why === 'pending';
        seen.pending ||= app?.pending !== undefined;
      },
    });
    await run.advance(run.now + 30 * second);
    const story = run.timeline.marks.timelineEvents.some(({ what }) => what === 'pending');
    expect({ ...seen, story }).toEqual({ shortage: isShown, pending: isShown, story: isShown });
  },
);
