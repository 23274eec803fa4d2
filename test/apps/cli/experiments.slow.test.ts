// Variables, `faults` and `engine` as settings, machines that a setting adds, and settings across several deploys.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { readLink } from '../../../src/lab/session/plan/link.ts';
import { assertScenario } from '../../../src/testing.ts';
import { withoutHiddenValues } from '../../../src/tools/jobs/queue/hide-values.ts';
import { inFullRun } from '../../support/tiers.ts';
import { noFiles } from '../../tools/campaign/harness.ts';
import { temporaryFolder } from '../../tools/tolerance/files.ts';
import { captured } from './captured.ts';
import { inProcess } from './in-process.ts';

const { folder, write } = temporaryFolder();
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

async function swarmlab(line: string) {
  const { code, out, err } = await inProcess(splitCommandLine(line), folder);
  return { code, out, text: out + err };
}

/** Runs these lines as a script on one manager and two workers. */
function run(flags: string, ...lines: readonly string[]) {
  write('script.sh', 'set -e', 'lab cluster --managers 1 --workers 2', ...lines);
  return swarmlab(`run script.sh ${flags}`);
}

async function assertQuietly(...given: Parameters<typeof assertScenario>): Promise<void> {
  await captured(() => assertScenario(...given).then(() => 0));
}

const cluster = { managers: 1, workers: 2 };
const password = 'Rw73kelpie9q';
const stack = write(
  'shop.yml',
  'services:',
  '  web:',
  '    image: nginx',
  '    environment: { DB_PASSWORD: $DB_PASSWORD }',
  `    deploy: { replicas: "\${REPLICAS:-1}", restart_policy: { delay: "\${DELAY:-1s}" } }`,
);
write('values.env', 'REPLICAS=5', 'TAG=file', 'IMAGE=web:$TAG');

describe('a variable', () => {
  test.each([
    [`echo "\${TAG:-1}"`, '0'],
    ['echo $((TAG + 7))', '7'],
    ['printenv TAG', '0'],
    ['TAG=1; echo $TAG', '0'],
    ['TAG=1; echo $TAG; TAG=2; echo $TAG; TAG=1; echo $TAG', '0 2 0'],
    ['TAG=1 printenv TAG; TAG=2 printenv TAG', '0 2'],
    ['echo $TAG; . ./values.env; echo $IMAGE', '0 web:0'],
  ])('replaces the first value in %s', async (line, printed) => {
    const { code, out, text } = await run('--set TAG=0', line);
    expect([code, out.trim().replaceAll('\n', ' ')]).toEqual([0, printed]);
    expect(text.includes('line 3 overrides TAG=0')).toBe(line.includes('TAG=2'));
  });

  test('wins over an env file, in a script and in a stack file', async () => {
    expect((await run('--dotenv values.env --set TAG=0', 'echo $TAG $IMAGE')).out).toBe('0 web:0\n');
    const { out } = await swarmlab(
      "run shop.yml --dotenv values.env --vary REPLICAS=1,2 --property 'shop_web.running = 2 within 1s'",
    );
    expect(out).toMatch(/^ +1 +FAILED.*\n +2 +passed/m);
  });

  test('reaches the stack file that a script deploys, and its plan hides a password', async () => {
    const { code } = await run(
      `--set REPLICAS=2 --set DB_PASSWORD=${password} --plan kept.json`,
      'docker stack deploy -d -c shop.yml shop',
      "lab property 'eventually shop_web.running = 2'",
    );
    expect([code, (await swarmlab('run kept.json')).code]).toEqual([0, 0]);
    expect(read('kept.json')).not.toContain(password);
    const spec = { set: [`DB_PASSWORD=${password}`] };
    expect(() => withoutHiddenValues((runs) => ({ spec, runs, files: noFiles }))).toThrow('use --shard');
  });

  test('reaches a scenario and the stack file that it deploys', async () => {
    const seen = new Set<string>();
    await assertQuietly(
      (lab) => {
        lab.stack.deploy('shop', stack, { env: { REPLICAS: '1' } });
        lab.untilConverged();
        seen.add(
          `${lab.variable('PAUSE', '30')} ${lab.variable('MODE', 'a')} ${lab.running('shop_web').length}`,
        );
      },
      { cluster, set: ['PAUSE=5', 'REPLICAS=2'] },
    );
    expect([...seen]).toEqual(['5 a 2']);
    await expect(assertScenario((lab) => void lab.variable('pause', '1'), { cluster })).rejects.toThrow(
      'in capitals',
    );
    await expect(assertScenario(() => {}, { set: ['engine=29'] })).rejects.toThrow('use the option `engine`');
  });

  test.each([
    ['--vary PASUE=1,2', `sleep "\${PAUSE:-1}"`, 'no run reads the variable PASUE: did you mean PAUSE?'],
    ['--set REPLICA=2', 'docker stack deploy -d -c shop.yml shop 2>/dev/null', 'did you mean REPLICAS?'],
    ['--set PAUSE=1', 'if false; then sleep $PAUSE; fi', 'no run reads the variable PAUSE'],
    ['--set PAUSE=1', "ssh worker1 'echo $PAUSE'", 'only where the setting does not reach'],
    ['--set PAUSE=1 --export real.sh', 'sleep $PAUSE', 'cannot carry the setting PAUSE'],
  ])('%s is refused for %s', async (flags, line, message) => {
    const { code, text } = await run(flags, line);
    expect([code, text]).toEqual([2, expect.stringContaining(message)]);
  });

  test('may be read only under faults, or only by some variants', async () => {
    const retry = ['lab faults begin; sleep 2', 'ssh worker1 true || sleep $PAUSE'];
    expect((await run("--set PAUSE=1 --faults 'crash worker1'", ...retry)).code).toBe(0);
    expect((await run('--vary MODE=a,b --set PAUSE=1', '[ $MODE = a ] || sleep $PAUSE')).code).toBe(0);
  });

  test(
    'is kept by the repeat line, the link and the saved counterexample of a project',
    inFullRun,
    async () => {
      const campaign =
        "campaign shop.yml --seeds 1 --fault-kinds crash --concurrent 1 --rounds 1 --processes 1 --bail --regressions saved.json --property 'shop_web.running >= 1 within 1m'";
      const { text } = await swarmlab(`${campaign} --set DELAY=2m --playground https://example.org/`);
      const [, repeat = ''] = /repeat +swarmlab (.*)/.exec(text) ?? [];
      expect([repeat, (await swarmlab(repeat)).code]).toEqual([expect.stringContaining('--set DELAY=2m'), 1]);
      const { plan } = await readLink(/example.org\/#(\S+)/.exec(text)?.[1] ?? '');
      expect(plan.lines.map(({ type }) => type)).toContain('export DELAY=2m');
      expect((await swarmlab(campaign)).text).toMatch(/saved counterexample.*1 failed/i);
      expect((await swarmlab(`${campaign} --set DELAY=1s`)).code).toBe(0);
    },
  );
});

describe('faults and engine', () => {
  test('a list of schedules needs no quotes for the commas between machines', async () => {
    const { out } = await run(
      "--vary 'faults=crash worker2, crash worker2,worker1 at 1s; pause manager1 for 1s,none' --json",
      'docker service create -q --name web --constraint node.hostname==worker1 nginx',
      "lab property 'web.running = 1 within 10s'",
    );
    expect(
      out
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toMatchObject([
      { values: { faults: 'crash worker2' }, verdict: 'held' },
      { values: { faults: 'crash worker2,worker1 at 1s; pause manager1 for 1s' }, verdict: 'violated' },
      { values: { faults: 'none' }, verdict: 'held' },
    ]);
  });

  test('the setting wins over the flag', async () => {
    const { out } = await run('--engine 28 --set engine=29', "docker version --format '{{.Server.Version}}'");
    expect(out).toMatch(/^29\./);
  });
});

describe('an added machine', () => {
  const label = (flags: string, ...names: readonly string[]) =>
    names.map((name) => `docker node update ${flags} ${name} >/dev/null`);
  const show = "docker node inspect worker3 worker4 --format '{{json .Spec.Labels}}'";

  test('gets and loses the labels of its whole role, and a plan keeps them', async () => {
    const { out, text } = await run(
      '--set workers=4 --plan labels.json',
      ...label('--label-add tier=app --label-add old=1', 'worker1', 'worker2'),
      ...label('--label-add disk=ssd --label-add zone=a', 'worker1'),
      ...label('--label-add zone=b', 'worker2'),
      'for id in $(docker node ls -q -f role=worker --format {{.Hostname}}); do',
      ...label('--label-rm old', '$id'),
      'done',
      show,
    );
    expect(out).toBe('{"tier":"app","zone":"a"}\n{"tier":"app","zone":"b"}\n');
    expect(text).toContain('added workers lack disk=ssd, which only some workers have');
    expect(read('labels.json')).toContain('docker node update --label-add zone=b worker4');
  });

  test('gets them in a scenario', async () => {
    const seen = new Set<string>();
    await assertQuietly(
      (lab) => {
        for (const name of ['worker1', 'worker2']) lab.node.update(name, { addLabels: { tier: 'app' } });
        seen.add(lab.docker("node inspect worker3 --format '{{.Spec.Labels.tier}}'"));
      },
      { cluster, set: ['workers=3'] },
    );
    expect([...seen]).toEqual(['app']);
  });

  test('gets the links of its whole role, also from several commands', async () => {
    await run(
      '--set workers=4 --plan links.json',
      'lab link worker1 manager1 --latency 50ms --jitter 1ms',
      'lab link worker2 manager1 --latency 50ms',
      'lab link worker1 worker2 --loss 1',
    );
    expect(read('links.json').match(/lab link worker3[^"]*/g)).toEqual([
      'lab link worker3,worker4 manager1 --latency 50ms',
      'lab link worker3,worker4 worker1,worker2,worker3,worker4 --loss 1',
    ]);
  });

  test('is not exported without those labels', async () => {
    const { code, text } = await run(
      '--set workers=3 --export real.sh',
      ...label('--label-add a=b', 'worker1', 'worker2'),
    );
    expect([code, text]).toEqual([2, expect.stringContaining('cannot carry the setting workers')]);
  });
});

test('a later deploy wins only where its file changes the value', async () => {
  const deploy = (service: string) => [
    `echo 'services: {web: {${service}}}' | docker stack deploy -d -c - app >/dev/null`,
    "docker service inspect app_web --format '{{with .Spec}}{{.TaskTemplate.ContainerSpec.Image}} {{.TaskTemplate.ContainerSpec.Env}} {{.UpdateConfig.Order}}{{end}}'",
  ];
  const first = deploy('image: web:1, environment: [A=1, B=1]');
  const { out, text } = await run(
    '--set web.image=web:0 --set web.env-add=A=0 --set web.env-add=B=0 --set web.update-order=start-first',
    ...first,
    ...deploy('image: web:2, environment: [A=1, B=2], deploy: {update_config: {delay: 1s}}'),
    ...first,
  );
  expect(out.replace(/@\S+/g, '').trim().split('\n')).toEqual([
    'web:0 [A=0 B=0] start-first',
    'web:2 [A=0 B=2] start-first',
    'web:0 [A=0 B=0] start-first',
  ]);
  expect(text.match(/line 5 overrides [^,]*/g)).toEqual([
    'line 5 overrides web.image=web:0',
    'line 5 overrides web.env-add=B=0',
  ]);
});
