// The values of variables decide verdicts as written values do, and secrets among them leave the process nowhere.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { enterProject } from '../../../src/apps/cli/enter-project.ts';
import { readLink } from '../../../src/lab/session/plan/link.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { plans } from '../../../src/testing.ts';
import { loadSession, sessionOutput } from '../../../src/tools/io/session-file.ts';
import { withoutHiddenValues } from '../../../src/tools/jobs/queue/hide-values.ts';
import { readProject } from '../../../src/tools/project/load/read-project.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { stackFilesOf } from '../../../src/tools/project/project.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { captured } from '../../apps/cli/captured.ts';
import { inProcess } from '../../apps/cli/in-process.ts';
import { holds } from '../../support/brief-library.ts';
import { caseCount, inBothTiers, inFullRun } from '../../support/tiers.ts';
import { folderWith } from './folders.ts';

const reference = (name: string) => `\${${name}}`;
const oneOf = fc.constantFrom;

function projectOf(stack: object, variables: Record<string, string>) {
  const line = ([name, value]: [string, string]) =>
    `${name}="${value.replace(/["\\]/g, '\\$&').replaceAll('$', '$$$$')}"\n`;
  const folder = folderWith({
    'shop.yml': JSON.stringify(stack, undefined, 2),
    'swarmlab.yml': 'managers: 1\nworkers: 1\n',
    'my.env': Object.entries(variables).map(line).join(''),
  });
  const [file, envFile] = [join(folder, 'shop.yml'), [join(folder, 'my.env')]];
  return { folder, file, envFile, project: readProject([file], { envFile }) };
}

async function queuedJob({ project }: ReturnType<typeof projectOf>) {
  const files = { listings: [], texts: [] };
  return withoutHiddenValues((runs) => ({ spec: { project }, files, runs }))(['1']);
}

test('moving values into variables changes no verdict', inBothTiers, async () => {
  const choices = fc.record({
    PGDATA: oneOf('/pgdata', '/var/lib/postgresql/data/Rows'),
    HOSTNAME: oneOf('db', 'shop_db', 'tasks.db', 'db.example.com'),
    URL: oneOf('redis://:pw@cache:6379', 'sqlite:///data/app.db', 'none'),
    HEAP: oneOf('-Xms2g -XX:+AlwaysPreTouch', '-Xms64m'),
    TEST: oneOf('true', 'test a = b', 'test a = a'),
    SERVER: oneOf('redis-server --appendonly yes', 'redis-server --dir /elsewhere'),
    OPTIONS: oneOf('bind', 'addr=nas,rw'),
    CONDITION: oneOf('any', 'on-failure'),
  });
  const verdicts = async (v: Record<string, string>, variables: Record<string, string>) => {
    const services = {
      db: {
        image: 'postgres:16',
        environment: { POSTGRES_PASSWORD: 'x', PGDATA: v.PGDATA },
        volumes: ['rows:/var/lib/postgresql/data'],
      },
      cache: { image: 'redis:7', command: v.SERVER, healthcheck: { test: v.TEST } },
      app: {
        image: 'example/app:1',
        environment: [`DB_HOST=${v.HOSTNAME}`, `STORE=${v.URL}`, `JAVA_OPTS=${v.HEAP}`],
        deploy: { restart_policy: { condition: v.CONDITION }, resources: { limits: { memory: '1g' } } },
      },
    };
    const volumes = { rows: { driver_opts: { type: 'nfs', device: '/rows', o: v.OPTIONS } } };
    const { project } = projectOf({ services, volumes }, variables);
    const result = await checkStack(stackFilesOf(project), readSettings(...project.settings));
    return {
      cells: result.cells,
      needs: result.services.map(({ dependencies }) => dependencies),
      findings: result.findings.map(({ name, service, severity }) => [name, service, severity]),
    };
  };
  await fc.assert(
    fc.asyncProperty(choices, async (values) => {
      const references = Object.fromEntries(Object.keys(values).map((name) => [name, reference(name)]));
      // An entry without a value gets that of its variable.
      expect(await verdicts({ ...references, PGDATA: '' }, values)).toEqual(await verdicts(values, {}));
    }),
    { numRuns: caseCount(1, 15), endOnFailure: true },
  );
});

test('a marked secret appears in nothing that leaves the process', inFullRun, async () => {
  const mark = 'Qz7mark';
  const secret = fc
    .tuple(fc.stringMatching(/^[a-zA-Z0-9]{4}$/), oneOf('', '-', '/', '+', '&', '<', ' ', '$', '@', 'é'))
    .map(([word, sign]) => `${mark}${word}${sign}${word}${mark}`);
  const variable = fc.tuple(oneOf('PASSWORD', 'API_KEY', 'SETTING'), secret);
  const leaksNothing = async (drawn: [string, string][]) => {
    const variables = drawn.map(([name, value], i) => [`V${i}_${name}`, value] as const);
    const [a, b, c, d, e, f, g] = variables.map(([name]) => reference(name));
    const web = {
      image: 'nginx',
      hostname: reference('HOST_TOKEN'),
      environment: { A: a, URL: reference('URL'), INHERITED: null },
      command: ['nginx', `--login=${b}`],
      healthcheck: { test: ['CMD', 'echo', c, g] },
      logging: { options: { tag: d } },
      volumes: ['files:/files', 'more:/more'],
      ports: ['80:80'],
      deploy: { labels: { users: e }, restart_policy: { condition: 'on-failure' } },
    };
    const share = (o: string) => ({ driver_opts: { type: 'cifs', device: '//nas/files', o } });
    const made = projectOf(
      {
        services: { web },
        volumes: { files: share(`password=${f}`), more: share(reference('MOUNT')) },
      },
      {
        ...Object.fromEntries(variables),
        INHERITED: `${mark}inherited`,
        HOST_TOKEN: `${mark}host`,
        URL: `https://app:${mark}pw@api.example/hook/${mark}path?key=${mark}query`,
        MOUNT: `username=u,pass=${mark}mount`,
      },
    );
    const { folder, file, envFile } = made;
    const property = 'web.running >= 1 within 5s';
    const page = '--playground https://page.example';
    // A health check with a `$` or a `<` is not run, but its redacted form would be. So the queue refuses the project.
    const isRefused = [drawn[2], drawn[6]].some((each) => /[$<]/.test(each?.[1] ?? ''));
    const job = isRefused ? queuedJob(made).then(() => '', inspect) : queuedJob(made).then(JSON.stringify);
    const texts: Record<string, string> = { job: await job };
    for (const line of [
      'check --json --junit 1.xml --sarif 2.sarif --annotations',
      `check --verbose --diff --html 3.html ${page}`,
      'check --show 1',
      'run --plan 4.json --trace 5.jsonl --export 6.sh --explain shop_web',
      `campaign --seeds 1 --targets worker1 --fault-kinds crash --verbose --html 7.html --regressions 8.json ${page}`,
      'tolerance --up-to 1 --seeds 1 --processes 1 --json --html 9.html',
    ]) {
      const args = [...line.split(' '), 'shop.yml', '--dotenv', 'my.env'];
      // A trace has the specification of a task only once that is replaced.
      if (args[0] === 'run') args.push('--faults', 'crash worker1 at 1s for 1m');
      else args.push('--property', property);
      const { out, err } = await inProcess(args, folder);
      texts[line] = out + err;
      for (const [, link = ''] of out.matchAll(/page\.example\/?#(\S+)/g))
        texts.links += JSON.stringify(await readLink(link));
    }
    const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
    await captured(async () => enterProject(session, file, { envFile }).length);
    // As the playground gets it, without masks.
    texts.plan = JSON.stringify(session.plan);
    sessionOutput(join(folder, 'saved.json'))?.write(session.save());
    loadSession(session, join(folder, 'saved.json'));
    expect(session.save(), 'a saved session opens whole').toContain(mark);
    texts.error = await holds('web.running >= 2 within 1m')
      .assert(plans({ project: file, envFile }), { numRuns: 1 })
      .then(() => '', inspect);
    const written = readdirSync(folder).filter((name) => /^\d/.test(name));
    for (const name of written) texts[name] = readFileSync(join(folder, name), 'utf8');
    expect([written.length, texts.links, texts.error]).toEqual([
      9,
      expect.any(String),
      expect.stringContaining('web.running >= 2'),
    ]);
    const leak = new RegExp(`.{0,60}${mark}`, 'i');
    const leaks = Object.entries(texts).filter(([, text]) => text.toLowerCase().includes(mark.toLowerCase()));
    expect(leaks.map(([name, text]) => [name, leak.exec(text)?.[0]])).toEqual([]);
    // A run that ends early, or never gets the values, has no leak either.
    expect(texts.job).toContain(isRefused ? 'behaves differently' : 'redacted');
    for (const name of ['links', 'plan', '4.json', '5.jsonl'])
      expect(texts[name], name).toContain('redacted');
    expect(texts['1.xml'], 'the check has a finding').toContain('<failure');
  };
  await fc.assert(fc.asyncProperty(fc.array(variable, { minLength: 7, maxLength: 7 }), leaksNothing), {
    numRuns: caseCount(4),
    endOnFailure: true,
  });
});

test('a queue refuses a project that its workers would judge differently', async () => {
  const db = { image: 'alpine', command: reference('TEST') };
  await expect(queuedJob(projectOf({ services: { db } }, { TEST: 'echo done' }))).rejects.toThrow(
    'jobs do not carry the values of TEST',
  );
});
