// `swarmlab check` in a pull request: several files, SARIF, annotations, the baseline, and files that docker rejects.

import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import Ajv from 'ajv-draft-04';
import addFormats from 'ajv-formats';
import { afterAll, describe, expect, test } from 'vitest';
import { type StackFlags, stackCommand } from '../../../src/apps/cli/check/stack.ts';
import { disk, settingsBeside } from '../../../src/tools/project/load/files.ts';
import { stackFileOf } from '../../../src/tools/project/load/read-stack.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { acceptChanges, withEntries } from '../../../src/tools/stack-check/acceptance.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { annotationsOf } from '../../../src/tools/stack-check/report/annotations.ts';
import { errorProblem } from '../../../src/tools/stack-check/report/problems.ts';
import { reportSarif } from '../../../src/tools/stack-check/report/sarif.ts';
import { captured } from '../../apps/cli/captured.ts';
import { needs } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';
import { check, fileOf, postgres } from './checks.ts';

const root = mkdtempSync(join(tmpdir(), 'swarmlab-stack-'));
afterAll(() => rmSync(root, { recursive: true }));

const oneMachine = '# Our only server.\nmanagers: 1\nworkers: 0\n';

/** Writes the files into a new folder, and returns a function that gives their paths. */
function repository(files: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(root, 'my shop '));
  for (const [name, text] of Object.entries({ 'swarmlab.yml': oneMachine, ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return (name: string) => join(folder, name);
}

const run = (files: readonly [string, ...string[]], flags: StackFlags = {}) =>
  captured(() => stackCommand(files, { verbose: true, ...flags }));

function validSarif(path: string) {
  const schema = createRequire(import.meta.url)('@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json');
  // One pattern of the schema is not valid in Unicode mode.
  const ajv = addFormats.default(new Ajv.default({ strict: false, unicodeRegExp: false }));
  const log = JSON.parse(readFileSync(path, 'utf8'));
  const validate = ajv.compile(schema);
  expect([validate(log), validate.errors]).toEqual([true, null]);
  expect(validate({ ...log, version: '2' })).toBe(false);
  return log.runs[0];
}

test(
  'several files are merged, and each finding and fix names the file that causes it',
  inFullRun,
  async () => {
    needs('posix');
    const at = repository({
      'base.yml': `services:
  db: { image: postgres:16, volumes: ['rows:/var/lib/postgresql/data'] }
  mailer: { image: example/mailer, deploy: { replicas: 2 } }
  shop: { image: example/shop, build: { context: shop, dockerfile: Prod }, ports: ['80:80'] }
volumes: { rows: {} }
`,
      'prod.yml': `services:
  shop: { deploy: { replicas: 3 } }
  db:
    deploy:
      update_config: { order: start-first }
`,
      'shop/Prod': 'FROM nginx\nHEALTHCHECK CMD true\n',
      'swarmlab.yml': `${oneMachine}accept:\n  - { finding: one-machine, service: shop, reason: old }\n`,
    });
    const flags = { sarif: at('out.sarif'), junit: at('out.xml'), annotations: true, diff: true };
    const { code, out, err } = await run([at('base.yml'), at('prod.yml')], flags);
    expect(code).toBe(1);
    expect(out).toMatch(
      /^error 1 {2}[^\n]*prod\.yml:5: [^\n]*\(two-writers\)\n.*merge into .*prod\.yml,.*\nwarning 2 {2}[^\n]*base\.yml:3: .*merge into .*base\.yml,.*\nRoles:.*\nAssumed /ms,
    );
    expect(out.match(/^\+\+\+ .*|^::\w+ .*?::/gm)?.map((line) => line.replace(at(''), ''))).toEqual([
      '::error file=/prod.yml,line=5,title=swarmlab%3A two-writers::',
      '::warning file=/base.yml,line=3,title=swarmlab%3A bad-image-spreads::',
      '::warning file=/swarmlab.yml,line=5,title=swarmlab%3A unused-acceptance::',
      expect.stringContaining('/base.yml'),
      expect.stringContaining('/prod.yml'),
    ]);
    expect(err).toContain(
      'warning: the entry for one-machine of shop under accept: in swarmlab.yml matches nothing',
    );
    expect(readFileSync(at('out.xml'), 'utf8')).toMatch(/prod\.yml:5: error: .*base\.yml:3: warning: /s);
    const location = {
      artifactLocation: { uri: expect.stringMatching(/my%20shop%20\w+\/prod\.yml$/) },
      region: { startLine: 5 },
    };
    expect(validSarif(at('out.sarif')).results).toMatchObject([
      { ruleId: 'two-writers', level: 'error', locations: [{ physicalLocation: location }] },
      { ruleId: 'bad-image-spreads', level: 'warning' },
      { ruleId: 'unused-acceptance' },
    ]);
  },
);

describe('a baseline', () => {
  test('accepts the current findings, and no later one', async () => {
    const at = repository({ 'shop.yml': `services:\n  'no': { ${postgres} }\n` });
    expect((await run([at('shop.yml')], { writeBaseline: true })).code).toBe(0);
    expect(readFileSync(at('swarmlab.yml'), 'utf8')).toBe(
      `${oneMachine}accept:\n  - { finding: data-not-in-volume, service: "no", reason: in the baseline }\n`,
    );
    writeFileSync(at('more.yml'), 'services: { mailer: { image: example/mailer, deploy: { replicas: 2 } } }');
    const { code, out } = await run([at('shop.yml'), at('more.yml')], { failOn: 'error', json: true });
    expect([code, JSON.parse(out)]).toMatchObject([
      0,
      { accepted: [{}], weaknesses: [{ severity: 'warning', services: ['mailer'] }] },
    ]);
  });

  test('does not cover the error that a warning has become', inFullRun, async () => {
    const stack = (deploy: string) =>
      `services:\n  db: { ${postgres}, volumes: ['rows:/var/lib/postgresql/data']${deploy} }\nvolumes: { rows: {} }`;
    const at = repository({
      'shop.yml': stack(', deploy: { placement: { constraints: [node.role == manager] } }'),
      'later.yml': stack(', deploy: { replicas: 2, placement: { max_replicas_per_node: 1 } }'),
      'swarmlab.yml': 'workers: 0\n',
    });
    await run([at('shop.yml')], { writeBaseline: true });
    expect(readFileSync(at('swarmlab.yml'), 'utf8')).toContain(
      '{ finding: data-left-behind, service: db, severity: warning, reason',
    );
    expect((await run([at('shop.yml')])).code).toBe(0);
    const { code, out, err } = await run([at('later.yml')]);
    expect([code, out]).toEqual([
      1,
      expect.stringMatching(/error 1 .*data-left-behind.*\n +new +it has become an error/),
    ]);
    expect(err).not.toContain('matches nothing');
  });

  test(
    'includes what the accepted findings hid, and the trials that no repair lets run',
    inFullRun,
    async () => {
      const at = repository({
        'shop.yml': `services:
  site: { image: nginx }
  db: { ${postgres}, deploy: { placement: { constraints: [node.role == worker] } } }
  odd: { image: nginx, deploy: { placement: { constraints: [node.role == worker, node.role != worker] } } }`,
      });
      await run([at('shop.yml')], { writeBaseline: true });
      const { accept } = readSettings(readFileSync(at('swarmlab.yml'), 'utf8'), 'x');
      expect(accept.map(({ finding, service }) => `${finding} ${service}`)).toEqual([
        'never-comes-up db',
        'never-comes-up odd',
        'data-not-in-volume db',
        'not-tested odd',
      ]);
      expect((await run([at('shop.yml')])).code).toBe(0);
    },
  );

  test('keeps every line of the settings', async () => {
    const { findings } = await check(`services: { db: { ${postgres} } }`, ['new image']);
    const old = '{ weakness: no-room, reason: small } ';
    for (const text of [
      '',
      '# empty',
      '---\n# empty\n',
      'accept: # none yet\nworkers: 1\n',
      `accept: # ours\r\n- ${old}# why\r\n# end\r\nworkers: 1`,
      `accept: [${old}] # ours\n`,
    ]) {
      const written = withEntries(text, acceptChanges(findings, 'in the baseline'));
      expect(readSettings(written, 'x').accept).toEqual([
        ...readSettings(text, 'x').accept,
        { finding: 'data-not-in-volume', service: 'db', reason: 'in the baseline' },
      ]);
      expect(written.match(/#.*/g)).toEqual(text.match(/#.*/g));
    }
  });
});

test("users' text cannot end an annotation or start another", () => {
  expect(annotationsOf([errorProblem('100% a\r\n::error::b', { file: 'a,b:c\n.yml' })]).join()).toBe(
    '::error file=a%2Cb%3Ac%0A.yml,line=1,title=swarmlab%3A not-checked::100%25 a\\x0d%0A\\x3a:error::b',
  );
});

test('the last annotation that GitHub shows lists the others', () => {
  const problems = (length: number) =>
    Array.from({ length }, (_, i) => errorProblem(`p${i + 1}`, { file: 'a.yml', line: i + 1 }));
  expect(annotationsOf(problems(10)).at(-1)).toMatch(/not-checked::p10$/);
  const lines = annotationsOf(problems(12));
  expect([lines.length, lines.at(-1)]).toEqual([
    10,
    expect.stringMatching(/::3 more errors.*a\.yml:10: p10 .*a\.yml:12: p12 /),
  ]);
});

test('SARIF doubles braces, and has help for every rule', () => {
  const [{ tool, results }] = JSON.parse(
    reportSarif([errorProblem('set { a: {0} }', { file: 'a.yml' })], String),
  ).runs;
  expect(results[0].message.text).toBe('set {{ a: {{0}} }}');
  for (const rule of tool.driver.rules)
    expect(rule.help.text.length).toBeGreaterThan(rule.shortDescription.text.length + 10);
});

describe('the files beside the stack file', () => {
  test.each([
    ['swarmlab.yml', 'managers: 1\nworkrs: 2\n', 2],
    [
      'swarmlab.yml',
      `${oneMachine}accept:\n- { finding: no-room, reason: x }\n- { finding: no-room }\n- { finding: no-room }\n`,
      6,
    ],
    ['swarmlab.yml', 'images:\n  a: { stops_in: 1s }\n  b:\n    stops_in: 1s\n    responds_after: soon\n', 5],
    ['swarmlab.yml', `${oneMachine}properties:\n- site responds\n- sight responds\n`, 6],
    ['swarmlab.yml', `${oneMachine}survive:\n- any 3 workers\n`, 5],
    ['swarmlab.yml', `${oneMachine}survive:\n- isolate\n`, 5],
    ['swarmlab.yml', `${oneMachine}survive:\n- and\n`, 5],
    ['swarmlab.yml', 'managers: 1\nimages: [\n  a: b: c\n', 3],
    ['live.env', 'A=1\nB="2\n', 2],
  ])('a mistake in %s is annotated there: %j', async (name, text, line) => {
    const at = repository({
      'shop.yml': 'services: { site: { image: nginx } }',
      'live.env': '',
      [name]: text,
    });
    const { code, out } = await run([at('shop.yml')], { annotations: true, envFile: [at('live.env')] });
    expect([code, out]).toEqual([1, expect.stringContaining(`/${name},line=${line},`)]);
  });

  test('swarmlab.yaml is read, unless swarmlab.yml exists too', async () => {
    const at = repository({
      'shop.yml': 'services: { site: { image: nginx } }',
      'swarmlab.yaml': `${oneMachine}zero_downtime: true`,
    });
    expect(await run([at('shop.yml')])).toMatchObject({
      code: 0,
      err: expect.stringContaining('swarmlab.yaml is ignored'),
    });
    rmSync(at('swarmlab.yml'));
    expect((await run([at('shop.yml')])).out).toContain('(update-loses)');
    renameSync(at('swarmlab.yaml'), at('Swarmlab.YML'));
    expect(settingsBeside(at('shop.yml'))[0]).toContain('zero_downtime');
  });

  test('a compose file says how an image is built', () => {
    const at = repository({
      'compose.yaml': `x-built: &built { build: { context: checked } }
services:
  api: { <<: *built, image: 'example/api:dev', mem_limit: 1g }
  front: { image: 'example/all:front', build: checked }
  named: { image: '\${REGISTRY}/named:\${TAG:-1}', build: plain }
  pulled: { image: example/pulled }`,
      'docker-compose.broken.yml': 'services: *none',
      'checked/Dockerfile': 'FROM node\nHEALTHCHECK CMD true\n',
      'plain/Dockerfile': 'FROM python\n',
    });
    const images = [
      'example/api:1',
      'example/all:front',
      'example/all:back',
      '$REGISTRY/named:1',
      'example/pulled',
    ];
    const text = `services:${images.map((image, i) => `\n  s${i}: { image: '${image}' }`).join('')}`;
    expect(stackFileOf(disk, [{ path: at('stack.yml'), text }], undefined, new Map()).builds).toEqual([
      ['example/api:1', { base: 'node', hasHealthCheck: true }],
      ['example/all:front', { base: 'node', hasHealthCheck: true }],
      ['registry/named:1', { base: 'python' }],
    ]);
  });
});

describe('what docker rejects has a file and a line', () => {
  const service = (lines: string) =>
    `services:\n  api: { image: api }\n  web:\n    image: web\n    ${lines}\n    hostname: web\n`;

  test.each([
    [
      service(
        'deploy:\n      placement:\n        constraints:\n        - node.role == worker\n        - node.labels.a = b',
      ),
      9,
      'expected one operator',
    ],
    [service('ports:\n    - 80\n    - { target: x }'), 7, 'must be a integer'],
    [service('replicas: 2\n    memory: 3'), 6, 'Additional property memory'],
    [service('mem_limit: 1g'), 5, 'unsupported options'],
    [service('ports: [80'), 6, 'yaml: '],
    [service('labels: *none'), 5, 'unknown anchor'],
    ['services:\n  web:\n\timage: web\n', 3, '\nLine 3 is indented with a tab'],
    ['services:\n  web:\n\u00a0\u00a0\u00a0\u00a0image: web\n', 3, '\nLine 3 has a no-break space'],
    ['```yaml\nservices:\n  web: { image: web }\n```\n', 1, '\nLine 1 is a code fence'],
    [service('ports:\u00a0[80]'), 5, '\nLine 5 has a no-break space'],
    [
      service('# \u00a0a note\n    command: |\n      a\n      \tb\n    memory: 3'),
      9,
      'memory is not allowed$',
    ],
    [`version: '3.2'\n${service('healthcheck:\n      start_period: 1s')}`, 7, 'start_period'],
    ['services:\n  web:\n    image: Web\n', 3, 'invalid image reference'],
    ['services:\n  api: { image: api }\n  web: { hostname: web }\n', 3, 'no image specified'],
    [service('networks: [none]'), 5, 'undefined network'],
    [`${service('secrets: [key]')}secrets: { key: {} }\n`, 7, 'is a directory'],
    [service('dns: []\n    deploy: { update_config: { order: sideways } }'), 6, 'order'],
    [
      `${service('networks: [own]')}networks:\n  own:\n    ipam:\n      config: [{ subnet: 10.1.0.0/33 }]\n`,
      10,
      'failed to create network',
    ],
  ])('%j', async (text, line, message) => {
    await expect(check(text)).rejects.toThrow(new RegExp(`^shop\\.yml:${line}: .*${message}`));
  });

  test('in an override, also in SARIF', async () => {
    const at = repository({
      'a.yml': service('dns: []'),
      'b.yml': 'services:\n  web:\n    stop_grace_period: soon\n',
    });
    const { code, err } = await run([at('a.yml'), at('b.yml')], { sarif: at('out.sarif') });
    expect([code, err]).toEqual([1, expect.stringMatching(/^(?:\w:)?[^:]*b\.yml:3: /)]);
    expect(validSarif(at('out.sarif'))).toMatchObject({
      invocations: [{ executionSuccessful: false }],
      results: [{ ruleId: 'not-checked', locations: [{ physicalLocation: { region: { startLine: 3 } } }] }],
    });
  });
});

test('the stand-in for the name of a network or a secret is one that the files define', async () => {
  const text = `services:\n  agent: { image: nginx, networks: [$NET], secrets: [key-$STAGE] }\nnetworks: { metrics: {} }`;
  const overrides = [{ text: 'secrets: { key-live: { external: true } }' }];
  const { assumptions } = await checkStack(
    { ...fileOf(text), overrides },
    { managers: 1, workers: 0, groups: new Set() },
  );
  expect(assumptions.map((each) => each.text)).toEqual([
    'NET is not set, so metrics stands in for it',
    'STAGE is not set, so live stands in for it',
  ]);
});
