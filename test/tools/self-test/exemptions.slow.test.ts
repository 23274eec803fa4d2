// Each exemption has a rule, a plan that needs it, and a similar run in which the check still fires.

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { exemptions } from '../../../src/lab/properties/conditions/exemptions.ts';
import { workloadDifferences } from '../../../src/lab/properties/conditions/unsettled.ts';
import { readPlan } from '../../../src/lab/session/plan/read.ts';
import { withProperties } from '../../../src/lab/session/plan/with-properties.ts';
import { differencesOf } from '../../../src/simulation/invariants/harness/convergence.ts';
import { exemptionCountsText } from '../../../src/tools/self-test/facts.ts';
import { runAndCheck } from '../../../src/tools/self-test/run-plan.ts';
import { selfTestProperty } from '../../../src/tools/self-test/self-test.ts';
import { runLines } from '../../lab/properties/run.ts';
import { inFullRun } from '../../support/tiers.ts';

const folder = new URL('exemptions/', import.meta.url);
const rules = readdirSync('docs/rules').map((file) => readFileSync(`docs/rules/${file}`, 'utf8'));

const web = 'docker service create -d --name web';
const volume = 'docker volume create -d disks --scope multi --sharing all disk; sleep 5';
const mount = '--mount type=cluster,source=disk,target=/data';
const twice =
  'docker service update -d --env-add A=1 web; docker service update -d --env-add A=1 web; sleep 9';

/** For each exemption: commands that lack its cause, and a difference on the way that nothing may allow. */
const nearMisses: Record<string, readonly [commands: string, difference: RegExp]> = {
  'quorum-lost': ['lab crash manager1 manager2; lab wipe manager1', /there is no leader/],
  'forced-split': [
    `docker swarm init --force-new-cluster; sleep 30; ${web} nginx`,
    /is preparing, not running/,
  ],
  'manager-without-members': [`lab isolate manager3; ${web} nginx`, /manager3 has a different state/],
  'demoted-member': ['docker node demote manager3', /is a manager, but its desired role is worker/],
  'stranded-worker': ['lab isolate worker1; docker node demote manager3; sleep 20', /node worker1 is down/],
  'swarm-node-stopped': ['lab isolate worker1; sleep 20', /node worker1 is down/],
  'endless-job': [`${web} --mode replicated-job --replicas 2 nginx`, /is preparing, not complete/],
  'failures-not-kept': [`${web} --health-cmd 'sleep 1' nginx`, /is starting, not running/],
  'node-without-address': [
    `docker network create -d overlay --subnet 10.20.0.0/29 back; ${web} --network back nginx`,
    /is preparing, not running/,
  ],
  'volume-not-published': [`${volume}; ${web} ${mount} nginx`, /is preparing, not running/],
  'volume-plugin-fails': [
    `docker volume create -d disks --sharing all --opt fails=delete disk; sleep 5; ${web} ${mount} nginx`,
    /is preparing, not running/,
  ],
  'stale-volume-availability': [`${volume}; ${web} ${mount} nginx`, /could take it/],
  'outdated-pending-task': [
    `${web} --constraint node.labels.zone==a nginx; sleep 2; docker node update --label-add zone=a worker1`,
    /could take it/,
  ],
  'global-task-reaped': [
    `docker swarm update --task-history-limit 1; ${web} --mode global nginx`,
    /it has tasks in 0 of 4 slots/,
  ],
  'duplicates-stopped': [
    `docker node update --availability drain worker1; ${web} --mode global nginx; sleep 5; ${twice}; docker node update --availability active worker1`,
    /it has tasks in 3 of 4 slots/,
  ],
  'repeated-update': [
    `lab image slow --pull 1m; ${web} nginx; sleep 5; docker service update -d --update-order start-first --image slow web; sleep 2; docker service update -d --image redis web`,
    /it has 2 tasks in 1 slots/,
  ],
  'empty-rollback': [
    `${web} --mode global nginx; sleep 5; docker service update --env-add A=1 web; docker service rollback -d web`,
    /its update is rollback_started/,
  ],
  'leftover-tasks': [
    `lab race leftover-tasks always; lab image slow --pull 1m; ${web} nginx; sleep 5; docker service update -d --update-order start-first --image slow web; sleep 2; docker service update -d --image redis web`,
    /it has 2 tasks in 1 slots/,
  ],
  'updated-task-lost': [
    `${web} nginx; sleep 5; docker service update -d --image redis web`,
    /its update is updating/,
  ],
};

/** Expects a difference on the way that no exemption allows. */
async function expectUnexempted(commands: string, difference: RegExp): Promise<void> {
  const fired = new Set<string>();
  await runLines([['5s', `${commands}; sleep 25`]], {
    workers: 1,
    onSession: ({ swarm }) =>
      swarm.watch({
        handled: () => {
          if ([...fired].some((text) => difference.test(text))) return;
          for (const found of differencesOf(swarm, workloadDifferences))
            if (!exemptions.some(({ allows }) => allows(found))) fired.add(found.text);
        },
      }),
  });
  expect([...fired]).toContainEqual(expect.stringMatching(difference));
}

test('there is a plan for each exemption, and no other', () => {
  expect(readdirSync(folder).sort()).toEqual(exemptions.map(({ name }) => `${name}.json`).sort());
});

describe.each(exemptions)('$name', ({ name, rule, reason }) => {
  const run = (property: string) =>
    runAndCheck(withProperties(readPlan(readFileSync(new URL(`${name}.json`, folder), 'utf8')), [property]));

  test('its rule exists', () => {
    expect(rules.some((page) => page.includes(`**${rule}**`))).toBe(true);
  });

  test('the self-test needs it for its plan', async () => {
    expect(await run(selfTestProperty)).toMatchObject({ broken: undefined, exemptions: [name] });
  });

  // All exemptions share the code that gives this verdict.
  test("a user's property is not tested", name === 'quorum-lost' ? {} : inFullRun, async () => {
    const { broken, exemptions } = await run('all settled within 90s');
    expect(broken).toMatchObject({ verdict: 'not tested', found: expect.stringContaining(reason) });
    expect(exemptions).toBeUndefined();
  });

  test('the check still fires without its cause', async () => {
    const [commands = '', difference = /no near miss/] = nearMisses[name] ?? [];
    await expectUnexempted(commands, difference);
  });
});

test('updated-task-lost also covers the old task of a start-first update that has no status', async () => {
  const at = (time: string, type: string, on = 'manager1') => ({ at: time, on, type });
  const plan = {
    swarmlab: 'plan',
    version: 1,
    seed: '384',
    cluster: { managers: 1, workers: 1 },
    lines: [
      at('10s', `lab image gone --missing; ${web} --replicas 2 --update-order start-first nginx`),
      at('20s', 'docker service update -d --rollback-failure-action rollback web'),
      at(
        '30s',
        'docker service update -d --image gone --update-failure-action rollback web; docker service update -d --image nginx web; sleep 20; docker service rollback -d web',
      ),
      at('56s', 'docker swarm leave', 'worker1'),
    ],
  };
  const run = (property: string) => runAndCheck(withProperties(readPlan(JSON.stringify(plan)), [property]));
  expect(await run(selfTestProperty)).toMatchObject({ broken: undefined, exemptions: ['updated-task-lost'] });
  expect((await run('all settled within 90s')).broken).toMatchObject({
    verdict: 'not tested',
    found: expect.stringContaining('3 tasks in 2 slots'),
  });
});

describe('global-task-reaped with a history limit of 1 (O-E119)', () => {
  const images =
    'lab image gone --missing; lab image clings --stop ignores; lab image dies --exit 1 --after 2s';
  const limit = (tasks: number) => `${images}; docker swarm update --task-history-limit ${tasks}`;
  const global = `${web} --mode global`;
  const drainAndReturn =
    'sleep 5; docker node update --availability drain worker1; sleep 5; docker node update --availability active worker1';

  test.each([
    [
      'the old task is still stopping',
      `${global} clings; sleep 5; docker service update -d --image gone web`,
    ],
    // Each restart is a new chance that the dispatcher writes the repeated report last (R-O137, R-O138).
    ['the previous task is reported again', `${global} --restart-delay 1s gone; sleep 60`],
  ])('covers a rejected replacement that is deleted because %s', async (_, commands) => {
    const plan = {
      swarmlab: 'plan',
      version: 1,
      seed: '58',
      seedFormat: 2,
      cluster: { managers: 3, workers: 0 },
      lines: [{ at: '5s', type: `${limit(1)}; ${commands}` }],
    };
    const result = await runAndCheck(withProperties(readPlan(JSON.stringify(plan)), [selfTestProperty]));
    expect(result.broken).toBeUndefined();
    expect(result.exemptions).toContain('global-task-reaped');
  });

  test.each([
    ['the limit is 2', `${limit(2)}; ${global} gone; ${drainAndReturn}`, 3],
    ['the tasks fail only after their start', `${limit(1)}; ${global} dies; ${drainAndReturn}`, 3],
    ['the nodes have had no task', `${limit(1)}; ${global} gone`, 0],
  ])('the check still fires if %s', async (_, commands, filled) => {
    await expectUnexempted(commands, new RegExp(`it has tasks in ${filled} of 4 slots`));
  });
});

test('the summary says how often each applied', () => {
  expect(exemptionCountsText(['quorum-lost', 'endless-job', 'quorum-lost'])).toBe(
    'Seeds that needed an exemption: endless-job 1; quorum-lost 2',
  );
  expect(exemptionCountsText([])).toBe('Seeds that needed an exemption: none');
});
