// A test that has not tested what it states fails. Each stands beside a sound one, which keeps at most a caveat.

import { describe, expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import { startSwarm } from '../../../src/server.ts';
import type { Lab } from '../../../src/testing.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { judge } from '../../../src/tools/sweep/judge.ts';
import { held, type RunOutcome } from '../../../src/tools/sweep/outcome.ts';
import { inProcess } from '../../apps/cli/in-process.ts';
import { assertScenario } from '../../support/brief-library.ts';
import { folderWith } from '../project/folders.ts';
import { commandsOnScripts } from './commands.ts';

const commands = commandsOnScripts();
const cluster = 'lab cluster --managers 1 --workers 2';
const create = 'docker service create -q --name web --constraint node.role==worker app:1';
const runs = 'web.running >= 1 within 2m';
const stated = [cluster, create, `lab property '${runs}'`];

/** The IDs of the caveats that have failed the script. */
async function failingIn(lines: readonly string[], flags = {}): Promise<readonly string[]> {
  const { code, out, text } = await commands.run(lines, { json: true, ...flags });
  const { caveats = [] }: { caveats?: { id: string; fails?: true }[] } = JSON.parse(out);
  const ids = caveats.flatMap(({ id, fails }) => (fails ? id : []));
  expect(code, text).toBe(ids.length === 0 ? 0 : 1);
  return ids;
}

describe('own faults that all change nothing', () => {
  const idle = [...stated, 'lab restart worker1'];
  const advice = /not tested: .*`lab restart` changed nothing.*use `lab reboot`/;

  test.each([
    ['run', () => commands.run(idle)],
    ['run --seeds', () => commands.run(idle, { seeds: ['1', '2'] })],
    ['campaign', () => commands.campaign(idle, { seeds: ['1'], faultKinds: ['crash'] })],
    ['tolerance', () => commands.search(idle, { spare: ['managers'] })],
  ])('fail %s', async (_, command) => {
    expect(await command()).toMatchObject({ code: 1, text: expect.stringMatching(advice) });
  });

  test('fail a created lab, a scenario and a served swarm', async () => {
    const script = (lab: Lab): void => {
      lab.docker(create);
      lab.property(runs);
      lab.restart('worker1');
    };
    const small = { managers: 1, workers: 2 };
    const lab = createLab(small);
    script(lab);
    expect(() => lab.finish()).toThrow(advice);
    await expect(assertScenario({ title: 'idle', cluster: small, script }, { seeds: [1] })).rejects.toThrow(
      advice,
    );
    const swarm = await startSwarm(small);
    script(swarm.lab);
    await expect(swarm.close()).rejects.toThrow(advice);
  });

  test('fail a file of which another scenario is sound', async () => {
    const scenario = (fault: string) =>
      `{ title: '${fault}', cluster: { managers: 1, workers: 1 }, script(lab) { lab.property('has quorum'); lab.${fault}('worker1'); } }`;
    const files = { 'a.mjs': `export default [${scenario('crash')}, ${scenario('restart')}];` };
    const { code, err } = await inProcess(['run', 'a.mjs', '--seeds', '1..2'], folderWith(files));
    expect([code, err]).toEqual([1, expect.stringMatching(advice)]);
  });

  test.each([
    'lab crash worker2',
    'lab reboot worker2',
    'lab isolate worker2',
    'lab registry down',
    'docker node update --availability drain worker2',
    'ssh worker2 systemctl restart docker',
    'lab kill web worker1 || lab kill web worker2',
  ])('pass before or after `%s`', async (fault) => {
    expect(await failingIn([...idle, 'sleep 1', fault])).toEqual([]);
    expect(await failingIn([...stated, fault, 'sleep 1', 'lab restart manager1'])).toEqual([]);
  });

  test('are not excused by a repair or a label', async () => {
    const others = 'lab heal; lab repair; docker node update --label-add a=b worker1; sleep 1';
    expect(await failingIn([...stated, others, 'lab restart worker1'])).toEqual(['fault-hit-nothing']);
  });

  test('pass if swarmlab.yml accepts them', async () => {
    const files = {
      'a.sh': idle.join('\n'),
      'swarmlab.yml': 'accept: [{ caveat: fault-hit-nothing, reason: it shows that nothing happens }]',
    };
    expect((await inProcess(['run', 'a.sh'], folderWith(files))).code).toBe(0);
    const lab = createLab({ accept: [{ caveat: 'fault-hit-nothing', reason: 'the faults are generated' }] });
    lab.property('has quorum');
    lab.restart('manager1');
    expect(lab.finish().passed).toBe(true);
  });

  test('fail no sweep in which a run has had an effect, no shard, and no outcome that was stored without the mark', () => {
    const caveat = { id: 'fault-hit-nothing', text: 'it changed nothing', remedy: 'use another' };
    const fails = (marks: readonly (boolean | undefined)[], isPart = false) => {
      const outcomes = marks.map(
        (mark, i): RunOutcome => ({
          run: String(i),
          properties: [],
          workload: held,
          workloadCaveats: [{ ...caveat, subject: `worker${i}`, ...(mark !== undefined && { fails: mark }) }],
        }),
      );
      const plan = { runs: outcomes.map(({ run }) => run), isUnderFaults: false, isPart };
      return judge(plan, outcomes).notes.some((note) => note.fails);
    };
    expect(fails([true, true])).toBe(true);
    expect([fails([true, false]), fails([true], true), fails([undefined])]).toEqual([false, false, false]);
  });
});

describe('a deploy that fails', () => {
  const deploy = 'docker stack deploy -c missing.yml shop';
  const check = 'lab expect has quorum';

  test.each([deploy, `${deploy} | cat`, `${deploy}; echo $?; ${deploy}`])(
    'fails the test: %s',
    async (line) => {
      expect(await failingIn([cluster, line, check])).toEqual(['failed-deploy']);
    },
  );

  test.each([
    `${deploy} || true; ${check}`,
    `! ${deploy}; ${check}`,
    `${deploy}; test $? = 1; ${check}`,
    `f() { ${deploy}; }; f; status=$?; ${check}`,
    `${deploy} & wait $! || true; ${check}`,
    `${deploy} --detach=false; ${check}`,
    `lab crash worker1; ${deploy}; ${check}`,
    `${deploy}; true`,
  ])('may be intended: %s', async (line) => {
    expect(await failingIn([cluster, line])).toEqual([]);
  });
});

test.each([
  ['lab image app:1 --start 2s', ['late-image']],
  ['lab image app:1 --start-error broken; lab pause manager1; sleep 1; lab resume manager1', []],
])('after the containers have started, `%s` fails for %j', async (line, ids) => {
  expect(await failingIn([...stated, line])).toEqual(ids);
});

test.each([
  ['app', ['unused-image']],
  ['app:2', []],
])('describing %s and running app:1 fails for %j', async (image, ids) => {
  expect(await failingIn([cluster, `lab image ${image} --start 2s`, ...stated.slice(1)])).toEqual(ids);
});

test.each([
  ['--constraint node.labels.typo==x', 'never failed web', ['runs-nowhere']],
  ['--constraint node.labels.typo==x', 'web.running = 0', []],
  ['--replicas 0', 'converged web', ['runs-nowhere']],
  ['--replicas 0', 'all converged', []],
  ['--mode global --constraint node.labels.typo==x', 'converged web', ['runs-nowhere']],
  ['--mode global --constraint node.labels.typo==x', 'all converged', []],
])('with %s, "%s" fails for %j', async (flags, property, ids) => {
  const service = `docker service create -d --name web ${flags} app:1`;
  expect(await failingIn([cluster, service, 'sleep 20', `lab property '${property}'`])).toEqual(ids);
});

describe('a wait that times out under an injected fault', () => {
  const lines = (condition: string) => [
    'lab cluster --managers 3 --workers 1',
    create,
    "lab property 'has quorum within 2m'",
    'lab faults begin; sleep 30',
    `lab wait --timeout 10s ${condition}`,
  ];

  test('is a finding of a search', async () => {
    const { code, text } = await commands.search(lines("'web.running = 1'"), {
      require: 1,
      spare: ['managers'],
    });
    expect([code, text]).toEqual([1, expect.stringContaining('worker1')]);
  });

  test.each([
    ["until 'docker info'", 'crash manager1 at 1s', undefined],
    ["'web.running = 1'", 'crash worker1 at 1s', 'lab wait'],
  ])("is excused only with the script's own machine: %s after %s", async (condition, faults, broken) => {
    const workload = scriptWorkload({ file: 'a.sh', text: lines(condition).join('\n') }, () => {});
    const run = { workload, seed: '1', faults: fromSchedule(parseSchedule('faults', faults)) };
    const checked = await checkTest(run, { excuses: () => true });
    expect([checked.broken?.property, checked.run.lostOwnMachine]).toEqual([
      broken,
      broken ? undefined : 'manager1',
    ]);
  });
});
