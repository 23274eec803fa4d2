// Plants a value through each way into a run, and searches each kind of output for it.

import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { gunzipSync, inflateSync } from 'node:zlib';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OutputOption } from '../../../../src/apps/cli/output-option.ts';
import { type Lab, plans } from '../../../../src/testing.ts';
import { forgetValues } from '../../../../src/tools/io/hiding/masks.ts';
import { cliDefinition } from '../../../apps/cli/definition.ts';
import { inProcess } from '../../../apps/cli/in-process.ts';
import { assertScenario, holds } from '../../../support/brief-library.ts';
import { cli } from '../../../support/built.ts';
import { needs } from '../../../support/installed.ts';
import { inBothTiers, inFullRun, tierItems } from '../../../support/tiers.ts';
import { folderWith } from '../../project/folders.ts';

const mark = 'Qz7mark';
const property = 'web.running >= 1 within 5s';
const inChild = (args: readonly string[]) =>
  spawnSync(process.execPath, [cli, ...args], { encoding: 'utf8' });

const commands = `. ./sourced.env
docker login -u ci -p "$REGISTRY_LOGIN" registry.example
cat login.txt | docker login -u ci --password-stdin other.example
cat piped.txt | docker secret create piped -
docker secret create file secret.txt
docker config create settings app.ini
docker node update --label-add "hook=Authorization: Basic $(echo ci:$NOTE | base64)" manager1
docker stack deploy -c stack.yml app
docker service create -d --name cache --replicas 0 --log-opt splunk-token=${mark}19 \\
  --mount dst=/data,volume-opt=o=password=${mark}20 --label 'basicauth.users=ci:$apr1$${mark}$${mark}21' \\
  --health-cmd "mysqladmin ping -p${mark}22; redis-cli -a ${mark}23" redis redis-server --requirepass "$IN_STACK" --masterauth ${mark}25 "login('app', '${mark}26x')"
docker service create -q --name web --with-registry-auth --secret piped --constraint node.hostname==worker1 \\
  -e DB_PASSWORD="$DB_PASSWORD" -e SETTING="$SOURCED" -e URL="redis://:$(cat url.txt)@cache" --label note="$NOTE" registry.example/web:1
`;

const files = {
  'deploy.sh': `lab cluster --managers 1 --workers 1\n${commands}`,
  'exported.sh': `lab cluster --managers 1 --workers 1 --seed 1\n. ./sourced.env\ndocker service create -q --name web -e A=$SOURCED --constraint node.hostname==worker1 nginx`,
  'swarmlab.yml': 'managers: 1\nworkers: 1',
  'values.env': `DB_PASSWORD="${mark} <'1'> & ${mark}"\nREGISTRY_LOGIN=${mark}2\nIN_STACK=${mark}3\n`,
  'sourced.env': `SOURCED=${mark}4\nexport NOTE=${mark}5\n`,
  'login.txt': `${mark}6`,
  'piped.txt': `first ${mark}7\nsecond ${mark}8\n`,
  'secret.txt': `${mark}9\u0001`,
  'app.ini': `password = ${mark}18\nrequirepass ${mark}24\n`,
  'url.txt': `${mark}10`,
  'stack.yml':
    'services: { db: { image: nginx, environment: { A: $IN_STACK }, ports: ["80:80"] } }\nsecrets: { api_key: {file: ./url.txt} }',
  'typed.mjs': `export default { title: 'Typed', cluster: { managers: 1, workers: 1 }, script: ${typed} };`,
};

function typed(lab: Lab) {
  lab.secret.create('key', 'Qz7mark11');
  lab.docker('login -u ci --password-stdin registry.example', { stdin: 'Qz7mark12' });
  const env = ['API_TOKEN=Qz7mark13', 'SETTING=Qz7mark14'];
  lab.service.create('web', { image: 'nginx', env, constraints: ['node.hostname==worker1'] });
  lab.untilConverged();
}

function linksIn(text: string) {
  return (text.match(/(?<=#1~[\w.]+~)[\w-]+/g) ?? []).map((data) =>
    String(inflateSync(Buffer.from(data, 'base64url'))),
  );
}

/** Also looks inside base 64 and links. */
function leaksIn(text: string) {
  const decoded = (text.match(/[\w+/-]{12,}/g) ?? []).map((each) => Buffer.from(each, 'base64').toString());
  return [text, ...decoded, ...linksIn(text)].flatMap(
    (each) => each.match(/Qz7mark.{0,20}|SWMTKN-1-\w{50}/g) ?? [],
  );
}

const modeOf = (path: string) => statSync(path).mode & 0o777;

function run(folder: string, ...args: string[]) {
  forgetValues();
  return inProcess(args, folder);
}

const workloads = [['deploy.sh', '--dotenv', 'values.env'], ['typed.mjs']];
const sweep = ['--property', property, '--seeds', '1', '--processes', '1'];
const withWorkloads = (...flags: string[]) => workloads.map((each) => [...each, ...flags]);
const replay = ['--property', property, '--faults', 'crash worker1 for 1m', '--explain', 'web'];
/** Arguments with which each command has a failure to report. */
const argumentsOf: Record<string, string[][]> = {
  run: [...withWorkloads(...replay), ['exported.sh', ...replay]],
  campaign: withWorkloads(...sweep, '--fault-kinds', 'crash', '--targets', 'worker1', '--rounds', '1'),
  tolerance: withWorkloads(...sweep, '--up-to', '1', '--spare', 'managers'),
  check: [['stack.yml', '--property', 'db.running >= 1 within 1s']],
};
/** The first two run no file of the user's. `serve` writes only a session, and `shell` and `play` have their own tests below. */
const otherCommands = ['self-test', 'learn', 'serve', 'shell', 'play'];

const definitions = (await cliDefinition()).commands
  .map((command) => ({
    name: command.name(),
    outputs: command.options.filter((option) => option instanceof OutputOption),
    formats: command.options.flatMap(({ long = '' }) =>
      /^--(json|verbose|markdown)$/.test(long) ? long : [],
    ),
  }))
  .filter(({ outputs }) => outputs.length > 0);

test('each command that writes files is searched', () => {
  expect(new Set(definitions.map(({ name }) => name))).toEqual(
    new Set([...Object.keys(argumentsOf), ...otherCommands]),
  );
});

describe.each(definitions.filter(({ name }) => name in argumentsOf))(
  '$name',
  ({ name, outputs, formats }) => {
    test.each(argumentsOf[name] ?? [])('no output of %s has a planted value', async (...args) => {
      if (name === 'check') vi.stubEnv('IN_STACK', `${mark}15`);
      onTestFinished(() => void vi.unstubAllEnvs());
      // Only a script without `--dotenv` can be exported.
      const isRefused = (flag: string) => flag === '--export' && args[0] !== 'exported.sh';
      const written = outputs.filter(({ flag }) => !isRefused(flag));
      const flags = written.flatMap(({ flag, kind }) => [
        flag,
        kind.example,
        ...(flag === '--export' ? ['--allow-unsafe'] : []),
      ]);
      const hasLinks = name !== 'run';
      if (hasLinks) flags.push('--playground', 'https://example.org/');
      for (const [i, format] of formats.entries()) {
        const folder = folderWith(files);
        const { out, err } = await run(folder, name, ...args, format, ...(i === 0 ? flags : []));
        expect(out + err).toContain('.running >= ');
        expect(leaksIn(out + err), format).toEqual([]);
        for (const { flag, kind } of i === 0 ? written : []) {
          const text = readFileSync(join(folder, kind.example), 'utf8');
          expect(leaksIn(text), flag).toEqual([]);
          if (hasLinks && flag === '--html')
            expect(linksIn(text), /no link.*/.exec(text)?.[0]).not.toEqual([]);
        }
      }
    });
  },
);

test.each(tierItems(workloads))('the playground file of %s has no planted value', inBothTiers, (...args) => {
  // It is packed from the build of 'vite.web.config.ts'.
  const folder = folderWith(files);
  execFileSync(process.execPath, [cli, 'play', ...args, '--html', 'page.html'], {
    cwd: folder,
    stdio: 'pipe',
  });
  const [, data = ''] = /id="file-start">([^<]+)/.exec(readFileSync(join(folder, 'page.html'), 'utf8')) ?? [];
  const recording = String(gunzipSync(Buffer.from(data, 'base64')));
  expect(recording).toContain('service create');
  // A replay needs its join tokens, which follow from the seed.
  expect(leaksIn(recording).filter((leak) => leak.includes(mark))).toEqual([]);
});

test('a child process passes on the values that only its runs have used', inFullRun, () => {
  const script = `lab cluster --managers 1 --workers 1
docker service create -q --name web --constraint node.hostname==worker1 nginx
lab faults begin; sleep 100
docker service ps web | grep -q Shutdown || exit 0
docker service update -d --env-add PASSWORD=${mark}16 web; exit 1`;
  const file = join(folderWith({ 'late.sh': script }), 'late.sh');
  const { stdout } = inChild([
    'campaign',
    file,
    '--seeds',
    '1..4',
    '--processes',
    '2',
    '--json',
    '--fault-kinds',
    'crash',
  ]);
  expect([stdout.includes('PASSWORD=redacted'), leaksIn(stdout)]).toEqual([true, []]);
});

test.each([
  [
    'a script',
    (folder: string) =>
      assertScenario(join(folder, 'deploy.sh'), {
        envFile: [join(folder, 'values.env')],
        properties: [property],
        faults: 'crash worker1 for 1m',
      }),
  ],
  [
    'typed calls',
    () => holds(property).assert(plans({ managers: [1], workers: [1], setup: typed }), { numRuns: 1 }),
  ],
  [
    'a thrown error',
    () =>
      assertScenario((lab) => {
        typed(lab);
        throw new Error(lab.docker('service inspect web'));
      }),
  ],
])('the error and the page of a test with %s have no planted value', async (_, fail) => {
  const error = String(await fail(folderWith(files)).catch(inspect));
  const page = readFileSync(new URL(/file:\S+\.html/.exec(error)?.[0] ?? error), 'utf8');
  expect([page.includes('redacted'), leaksIn(error + page)]).toEqual([true, []]);
});

test('a script and docker print real values, and `lab explain` does not', async () => {
  const script = `docker service create -d --name web -e PASSWORD=${mark} --constraint node.labels.a==b nginx
sleep 5; docker service inspect web -f '{{.Spec.TaskTemplate.ContainerSpec.Env}}'; lab explain web`;
  const { out } = await run(folderWith({ 'a.sh': script }), 'run', 'a.sh');
  expect(out.match(/PASSWORD=\w+/g)).toEqual([`PASSWORD=${mark}`, 'PASSWORD=redacted']);
});

test('a report shows the key of a label, and explains a placeholder in its command', async () => {
  const script = `lab cluster --managers 1 --workers 0; ZONE_KEY=com.example.zone; PASSWORD=$1
docker node update --label-add $ZONE_KEY=a manager1; echo "has $ZONE_KEY" >&2; exit 1`;
  const { err } = await run(folderWith({ 'a.sh': script }), 'run', 'a.sh', '--seeds', '1', '--arg', mark);
  expect(err).toMatch(/has com.example.zone.*Replace each "redacted".*--arg=redacted/s);
});

describe('a plan', () => {
  test.each(['plan.json', 'plan.sh'])('runs alike with placeholders, as %s', async (plan) => {
    const folder = folderWith(files);
    const first = await run(folder, 'run', 'deploy.sh', '--dotenv', 'values.env', '--plan', plan, '--json');
    const replay = await run(folder, 'run', plan, '--json', '--property', 'eventually web.running = 1');
    expect([first.code, replay.code, leaksIn(readFileSync(join(folder, plan), 'utf8'))]).toEqual([0, 0, []]);
  });

  async function planOf(script: string) {
    needs('posix');
    const folder = folderWith({ 'a.sh': script, 'plan.json': '' });
    const path = join(folder, 'plan.json');
    chmodSync(path, 0o644);
    const { err } = await run(folder, 'run', 'a.sh', '--plan', path);
    return {
      text: readFileSync(path, 'utf8'),
      mode: modeOf(path),
      err,
      replay: await run(folder, 'run', path),
    };
  }

  test('hides short passwords, and shows names and settings', async () => {
    const { text, mode } =
      await planOf(`echo tiger | docker secret create a -; printf tiger | docker secret create b -
docker login -u ci -p tiger; docker login -u ci --password=tiger
DB_SECRET=db_password_v2; echo tiger > f; docker secret create $DB_SECRET f
docker service create -d -e PASSWORD=tiger -e U=pg://a:tiger@db -e MODE=production -e V=3fa9c1d7e --label key=value web:3fa9c1d7e`);
    expect(text).not.toContain('tiger');
    expect(text).toMatch(/db_password_v2.*MODE=production.*key=value web:3fa9c1d7e/s);
    expect(mode).toBe(0o644);
  });

  test('keeps a join token, for its owner alone', async () => {
    const { mode, replay } = await planOf(`lab cluster --managers 1 --workers 1 --fresh; docker swarm init
TOKEN=$(docker swarm join-token -q worker); ssh worker1 docker swarm join --token "$TOKEN" manager1:2377`);
    expect([mode, replay.out]).toEqual([0o600, expect.stringContaining('This node joined')]);
  });

  test('keeps a value that decides the run, for its owner alone, with a warning', async () => {
    const { text, mode, err } = await planOf(
      `docker service create -d -e PASSWORD=tiger alpine sh -c 'test tiger = $PASSWORD && sleep 1000'; sleep 30`,
    );
    expect([text.includes('PASSWORD=tiger'), mode, err]).toEqual([
      true,
      0o600,
      expect.stringContaining('do not share'),
    ]);
  });

  test('of the shell has no typed value, and its session is private', async () => {
    needs('posix');
    const folder = folderWith({ empty: '' });
    const [plan, session] = [join(folder, 'plan.json'), join(folder, 'session.json')];
    await inProcess(
      ['shell', '--plan', plan, '--save', session],
      folder,
      `echo ${mark}17 | docker secret create a -\n`,
    );
    expect(readFileSync(plan, 'utf8')).toContain('echo redacted |');
    expect([readFileSync(session, 'utf8').includes(mark), modeOf(session)]).toEqual([true, 0o600]);
  });
});
