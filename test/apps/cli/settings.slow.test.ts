// `--set` and `--vary`: what they change, what they refuse, and which files keep them.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { describe, expect, test } from 'vitest';
import { splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { readLink } from '../../../src/lab/session/plan/link.ts';
import { assertScenario, holds, plans, tolerance } from '../../../src/testing.ts';
import { withoutHiddenValues } from '../../../src/tools/jobs/queue/hide-values.ts';
import { settingsIn } from '../../pairs/apply-fix.ts';
import { cli } from '../../support/built.ts';
import { needs } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';
import { noFiles } from '../../tools/campaign/harness.ts';
import { temporaryFolder } from '../../tools/tolerance/files.ts';
import { captured } from './captured.ts';
import { inProcess, inProcessWith } from './in-process.ts';

const { folder, write } = temporaryFolder();
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

async function swarmlab(line: string, run = inProcess) {
  const { code, out, err } = await run(splitCommandLine(line), folder);
  return { code, out, text: out + err };
}

const create = 'docker service create -q --name web --constraint node.role==worker nginx';
const web = write(
  'web.sh',
  'lab cluster --managers 1 --workers 2',
  create,
  "lab property 'web.running >= 1 within 10s'",
);
write('crash.sh', read('web.sh'), `lab crash "$(docker service ps web --format '{{.Node}}' | head -n 1)"`);
write('shop.yml', 'services:', '  web: { image: nginx }');
const search = '--seeds 1 --fault-kinds crash --concurrent 1 --rounds 1 --processes 1';
const password = 'Zq81hunter2x';

describe('--set', () => {
  test.each([
    ['wbe.replicas=2', 'names no service of the test: did you mean web?'],
    ['web.v2.replicas=2', 'names no service of the test'],
    ['web.replica=2', 'is unknown: did you mean web.replicas?'],
    ['web.env=A=b', 'did you mean web.env-add?'],
    ['web.deploy.replicas=2', 'did you mean web?'],
    ['web.replicas=4,5', 'list them with --vary'],
    ['web.force=true', 'is unknown: name a flag'],
    ['web.replicas=x', 'is rejected by Docker: invalid argument "x"'],
    ['web.constraint-add=ssd', 'is rejected by Docker: constraint expected one operator'],
    ['web.network-add=none-such', 'network none-such not found'],
    ['PAUSE=1', 'no run reads the variable PAUSE'],
    ['faults=crsh', 'is not a fault'],
    ['engine=7', 'the setting engine'],
    ['managers=0', 'must be a whole number from 1'],
    ['replicas=2', 'is no setting'],
  ])('refuses %s in one sentence', async (setting, message) => {
    const { code, text } = await swarmlab(`run web.sh --set ${setting}`);
    expect([code, text.trim().split('\n')]).toEqual([2, [expect.stringContaining(message)]]);
  });

  test("accepts the test's own values, and says that they change nothing", async () => {
    const own = [
      'web.update-order=stop-first',
      'web.constraint-add=node.role==worker',
      'web.image=nginx:latest',
      'workers=2',
    ];
    const { code, text } = await swarmlab(`run web.sh --set ${own.join(' --set ')}`);
    expect([code, text.match(/(?<=note: ).*(?= changes nothing)/g)]).toEqual([0, own]);
  });

  test('adds machines like the last one, each to the zone that has the fewest', async () => {
    write(
      'zones.sh',
      'lab cluster --managers 1 --workers 3 --label worker1:zone=a,worker2:zone=b,worker3:zone=a,worker3:disk=ssd',
      "docker node inspect worker4 worker5 --format '{{json .Spec.Labels}}'",
    );
    const { out, text } = await swarmlab('run zones.sh --set workers=5');
    expect(out).toBe('{"disk":"ssd","zone":"b"}\n{"disk":"ssd","zone":"a"}\n');
    expect(text).toContain(
      'adds worker4 in zone=b and worker5 in zone=a, with the other settings of worker3',
    );
  });

  test('refuses to add a machine outside the zones that commands have made', async () => {
    write('labels.sh', read('web.sh'), 'docker node update --label-add zone=a worker1');
    expect((await swarmlab('run labels.sh --set workers=3')).text).toContain(
      'would leave worker3 in no zone',
    );
  });

  test("names the script's line that overrides a setting, and no other update", async () => {
    write('scale.sh', read('web.sh'), 'docker service scale -d web=2', "lab wait 'web.running = 2'");
    const { code, text } = await swarmlab(
      'run scale.sh --set web.replicas=3 --set web.placement-pref-add=spread=node.labels.a',
    );
    expect([code, text.match(/note: .*/g)]).toEqual([
      0,
      [expect.stringContaining('line 5 overrides web.replicas=3')],
    ]);
  });

  test.each(['web', 'shop_web'])('changes %s in a project, and its export', async (name) => {
    const flags = `--set ${name}.replicas=3 --set workers=1 --property 'shop_web.running = 3' --verbose --export shop.out.sh`;
    const { code, text } = await swarmlab(`run shop.yml ${flags}`);
    expect([code, text]).toEqual([0, expect.stringContaining('the swarm has 3 managers\n')]);
    expect(read('shop.out.sh')).toContain('web: { image: nginx, deploy: { replicas: 3 } }');
  });

  test('refuses a name that two stacks have', async () => {
    write('two.sh', 'for stack in a b; do docker stack deploy -d -c shop.yml $stack; done');
    expect((await swarmlab('run two.sh --set web.replicas=2')).text).toContain('matches a_web and b_web');
  });

  test.each(['kept.json', 'kept.sh'])(
    '%s replays the settings without the flag, and hides a password',
    async (plan) => {
      write('three.sh', read('web.sh'), "lab expect 'web.running = 3'");
      const flags = `--set web.replicas=3 --set workers=1 --set web.env-add=PASSWORD=${password}`;
      expect((await swarmlab(`run three.sh ${flags} --plan ${plan}`)).code).toBe(0);
      expect(read(plan)).not.toContain(password);
      expect((await swarmlab(`run ${plan}`)).code).toBe(0);
    },
  );

  test('a plan takes no settings, because it would end at its recorded time', async () => {
    await swarmlab('run web.sh --plan recorded.json');
    const { code, text } = await swarmlab('run recorded.json --set web.replicas=2');
    expect([code, text]).toEqual([2, expect.stringContaining('give them to its script')]);
  });

  test('sets the start interval of a health check, which an update alone ignores', async () => {
    write(
      'probed.sh',
      create.replace('-q', '-q --health-cmd true'),
      'docker service inspect web | grep StartInterval',
    );
    const { code, out } = await swarmlab('run probed.sh --set web.health-start-interval=2s');
    expect([code, out]).toEqual([0, expect.stringContaining('2000000000')]);
  });

  test('refuses both names of one service, and a password in an export', async () => {
    const both = await swarmlab('run shop.yml --set web.replicas=2 --set shop_web.replicas=3');
    expect([both.code, both.text]).toEqual([2, expect.stringContaining('are the same setting')]);
    const { code, text } = await swarmlab(
      `run web.sh --set web.env-add=PASSWORD=${password}3 --export real.sh`,
    );
    expect([code, text]).toEqual([2, expect.stringContaining('cannot carry the setting web.env-add')]);
  });

  test('neither an error nor a queue gets a password', async () => {
    const { text } = await swarmlab(`run web.sh --set wbe.env-add=PASSWORD=${password}2`);
    expect(text).toMatch(/wbe.env-add=PASSWORD=redacted/);
    const spec = { set: [`wbe.env-add=PASSWORD=${password}2`] };
    expect(() => withoutHiddenValues((runs) => ({ spec, runs, files: noFiles }))).toThrow('use --shard');
  });

  test('an exported script gives the flags to docker service create', inFullRun, async () => {
    needs('posix');
    await swarmlab("run web.sh --set web.replicas=3 --set 'web.env-add=A=x y' --export web.out.sh");
    const [wrapper] = /^docker\(\) \{\n(?: {2}.*\n)*\}\n(?=export -f)/m.exec(read('web.out.sh')) ?? [];
    const script = `command() { printf '[%s]' "$@"; echo; }\n${wrapper}${create}\ndocker service create --name web2 nginx`;
    expect(spawnSync('bash', ['-c', script], { encoding: 'utf8' }).stdout.split('\n')).toEqual([
      '[docker][service][create][-q][--name][web][--constraint][node.role==worker][--replicas=3][--env=A=x y][nginx]',
      '[docker][service][create][--name][web2][nginx]',
      '',
    ]);
    const { code, text } = await swarmlab('run web.sh --set web.image=web:2 --export web.out.sh');
    expect([code, text]).toEqual([2, expect.stringContaining('cannot carry the setting web.image')]);
  });

  test(
    'the repeat line, the link and the saved counterexample of a campaign keep the settings',
    inFullRun,
    async () => {
      write('fast.sh', read('web.sh').replace('10s', '1m'));
      const set = "--set web.restart-delay=2m --set 'web.env-add=MODE=a b'";
      const { text } = await swarmlab(
        `campaign fast.sh ${search} ${set} --regressions saved.json --playground https://example.org/`,
      );
      const [, repeat = ''] = /repeat +swarmlab (.*)/.exec(text) ?? [];
      expect([repeat, (await swarmlab(repeat)).code]).toEqual([
        expect.stringContaining('--set web.restart-delay=2m'),
        1,
      ]);
      const { plan } = await readLink(/example.org\/#(\S+)/.exec(text)?.[1] ?? '');
      expect(plan.set).toEqual(['web.restart-delay=2m', expect.stringMatching(/^web.env-add=MODE=redacted/)]);

      const again = `campaign fast.sh ${search} --regressions saved.json --bail`;
      expect((await swarmlab(again)).text).toMatch(/repeat .*--set web.restart-delay=2m/);
      expect((await swarmlab(`${again} --set web.restart-delay=1s`)).code).toBe(0);
    },
  );

  test.each([
    ['campaign', '--seeds 1..2 --fault-kinds crash --rounds 1'],
    ['tolerance', '--seeds 1 --up-to 1'],
  ])('shards of %s with different settings do not merge', inFullRun, async (command, flags) => {
    const shard = async (n: number, delay: string) =>
      write(
        `${n}-${delay}.json`,
        (
          await swarmlab(
            `${command} web.sh ${flags} --processes 1 --json --shard ${n}/2 --set web.restart-delay=${delay}`,
          )
        ).out,
      );
    const [first, same, other] = [await shard(1, '1s'), await shard(2, '1s'), await shard(2, '2s')];
    expect((await swarmlab(`${command} merge ${first} ${same}`)).text).toMatch(
      /repeat .*--set web.restart-delay=1s/,
    );
    expect((await swarmlab(`${command} merge ${first} ${other}`)).text).toMatch(/different|another/);
  });

  test('a fix is printed as settings with which the test passes, unless an update undoes them', async () => {
    const withFix = inProcessWith('fix');
    const set = settingsIn((await swarmlab('run crash.sh', withFix)).text.replace(/\s+/g, ' '));
    expect(set).toEqual(['web.replicas=2']);
    expect((await swarmlab(`run crash.sh --set ${set}`)).code).toBe(0);

    write(
      'undo.sh',
      read('web.sh').replace(' within 10s', ''),
      'docker service update -q --update-order stop-first --image web:2 web',
    );
    const { text } = await swarmlab('run undo.sh', withFix);
    expect(text.replace(/\s+/g, ' ')).toContain('(--update-order start-first), also in the update of web');
  });
});

describe('--vary', () => {
  test("has a row for each combination, accepts the file's own value, and ends with a command", async () => {
    const { code, out } = await swarmlab(
      "run crash.sh --vary web.replicas=1..2 --vary 'web.env-add=,\"A=1,2\"' --measure 'web.running >= 1' --html page.html",
    );
    expect(code).toBe(1);
    const long = expect.stringMatching(/^\d\d/);
    expect(out.split('\n').map((line) => line.trim().split(/ {2,}/))).toEqual([
      ['crash.sh: 4 variants, 2 passed'],
      [''],
      ['outages of web.running >= 1'],
      ['web.replicas', 'web.env-add', 'verdict', 'failed property', 'outages', 'total', 'longest'],
      ['1', '(as written)', 'FAILED', 'web.running >= 1 within 10s', '1', long, long],
      ['1', 'A=1,2', 'FAILED', 'web.running >= 1 within 10s', '1', long, long],
      ['2', '(as written)', 'passed', '-', '0', '0s', '0s'],
      ['2', 'A=1,2', 'passed', '-', '0', '0s', '0s'],
      [''],
      ['For the full report of web.replicas=1 web.env-add=(as written):'],
      ["swarmlab run crash.sh --measure 'web.running >= 1' --keep-going"],
      [''],
    ]);
    expect(read('page.html').match(/class="figure"/g)).toHaveLength(12);
  });

  test('gives the same records in one process and in several', inFullRun, () => {
    const records = (processes: string) => {
      const args = splitCommandLine(
        `tolerance web.sh --seeds 1 --up-to 1 --spare managers --vary web.replicas=1..2 --json`,
      );
      const { stdout, status } = spawnSync(process.execPath, [cli, ...args, '--processes', processes], {
        cwd: folder,
        encoding: 'utf8',
      });
      return [
        status,
        ...stdout
          .trim()
          .split('\n')
          .map((line) => ({ ...JSON.parse(line), command: '' })),
      ];
    };
    const alone = records('1');
    expect(alone).toMatchObject([0, { values: { 'web.replicas': '1' }, tolerates: 0 }, { tolerates: 1 }]);
    // Each of the two variants gets two processes of its own.
    expect(records('4')).toEqual(alone);
  });

  test('says why a variant breaks the workload', async () => {
    write('worker2.sh', 'set -e', read('web.sh'), 'lab crash worker2');
    const { out } = await swarmlab('run worker2.sh --vary workers=1,2');
    expect(out).toMatch(/note: workers=1: .*no machine worker2/);
  });

  test('a variant that cannot run is a row, and fails the comparison', async () => {
    write(
      'named.sh',
      'set -e',
      read('web.sh').replace('10s', '1m'),
      'docker node inspect worker2 >/dev/null',
    );
    const { code, out } = await swarmlab(`campaign named.sh ${search} --vary workers=1,2`);
    expect([code, out]).toEqual([
      1,
      expect.stringMatching(/1 +NOT TESTED +-\n +2 +passed +0 of 1\n.*workers=1: .*fix that first/s),
    ]);
  });

  test.each([
    ['wbe.replicas=1,2', 'names no service'],
    ['workers=1,2 --set workers=3', 'workers is both in --set and in --vary'],
    [
      'web.restart-delay=1s..5s',
      'list durations and other values with commas, as in web.restart-delay=1s,5s',
    ],
    ['faults=none,crash', 'campaign chooses its own faults'],
    ['PAUSE=1,2 --vary MODE=a', 'no run reads the variable PAUSE'],
    ['workers=1..11 --vary web.replicas=1..10', 'gives 110 variants, and the limit is 100'],
    ['workers=3..1', 'write 1..3'],
    ['workers', 'needs a list'],
    ['web.env-add=HOSTS=a,b', 'put double quotes around it'],
    ['workers=1,2 --vary workers=3', 'is given twice'],
    ['workers=1,2 --shard 1/2', "cannot be used with option '--shard"],
  ])('refuses %s', async (flags, message) => {
    const { code, text } = await swarmlab(`campaign web.sh ${search} --vary ${flags}`);
    expect([code, text]).toEqual([2, expect.stringContaining(message)]);
  });
});

describe('the options set and args', () => {
  const script = write(
    'args.sh',
    create,
    `lab property "web.running = $1 within 1m"`,
    'docker node inspect worker3 >/dev/null',
  );
  const options = { cluster: { managers: 1, workers: 2 }, set: ['web.replicas=2', 'workers=3'], args: ['2'] };
  const quietly = (test: () => Promise<unknown>) => captured(async () => Number(Boolean(await test())));

  test('assertScenario', async () => {
    expect((await quietly(() => assertScenario(script, options))).err).toContain('workers=3 adds worker3');
    await expect(assertScenario(web, { set: ['wbe.replicas=2'] })).rejects.toThrow('names no service');
    await expect(assertScenario(() => {}, { args: ['2'] })).rejects.toThrow(
      'only a bash script takes `args`',
    );
  });

  test('tolerance', async () => {
    await quietly(async () => {
      const report = await tolerance(script, { ...options, seeds: [1], upTo: 1, spare: ['managers'] });
      expect([report.tolerates, report.files[0]?.search.candidates]).toEqual([
        1,
        ['worker1', 'worker2', 'worker3'],
      ]);
    });
  });

  test('plans', async () => {
    const faults = { kinds: ['crash'], targets: ['workers'], concurrent: 1, rounds: 1 } as const;
    const check = (set: readonly string[]) =>
      holds('web.running >= 1 within 1m').assert(plans({ ...options, file: script, faults, set }), {
        numRuns: 1,
        seed: 1,
      });
    await quietly(() => check(options.set));
    await expect(check([...options.set, 'wbe.replicas=2'])).rejects.toHaveProperty(
      'cause.message',
      expect.stringContaining('names no service'),
    );
  });
});
