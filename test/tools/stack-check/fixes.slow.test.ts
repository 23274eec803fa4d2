// Fixes are verified: with all proposed fixes applied, a stack has no findings.

import { expect, test } from 'vitest';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { inFullRun } from '../../support/tiers.ts';
import { checkAndFix, fileOf, postgres } from './checks.ts';
import { reportText } from './report-text.ts';

const text = `
services:
  db:
    image: postgres:18
    entrypoint: /own.sh
    volumes: ['data:/var/lib/postgresql/data']   # since 2019
  web:
    image: shop/web
    ports: ['80:8080']
    deploy:
      replicas: 2
      placement: { constraints: [node.hostname == box7] }
volumes:
  data:
`;
const stack = { stack: 'shop', text, env: new Map() };

test(
  'fixes are chained and minimal, and no finding is left with all of them applied',
  inFullRun,
  async () => {
    const original = `services:
  db:
    image: postgres:16   # since 2019
    env_file: db.env
  site:
    image: nginx:1.27
    ports: ['80:80']
    volumes:
      - ./site.conf:/etc/nginx/site.conf:ro
  shop:
    image: shop/web:1-alpine
    ports: ['25:25']
    deploy: { replicas: 2 }
`;
    const result = await checkAndFix({ ...stack, text: original }, {});
    expect(result.fixedText).toBe(`services:
  db:
    image: postgres:16   # since 2019
    env_file: db.env
    volumes:
      - "db-data:/var/lib/postgresql/data"
    deploy:
      placement:
        constraints:
          - node.labels.shop_db == yes
  site:
    image: nginx:1.27
    ports: ['80:80']
    volumes: []
    configs:
      - { source: site-site.conf, target: /etc/nginx/site.conf }
  shop:
    image: shop/web:1-alpine
    ports: ['25:25']
    deploy: { replicas: 2, update_config: { order: start-first } }
    healthcheck:
      test: nc -z 127.0.0.1 25
      interval: 5s
      timeout: 5s
      start_period: 3m
volumes:
  db-data: {}
configs:
  site-site.conf:
    file: ./site.conf
`);
    expect((await checkStack({ ...stack, text: result.fixedText }, {})).findings).toEqual([]);
    const report = reportText(result, { file: 'shop.yml', isVerbose: true });
    expect(report).toContain('docker node update --label-add shop_db=yes NODE');
    expect(report).toContain('remove the bind mount at /etc/nginx/site.conf from site');
  },
);

test('a volume is not moved, a constraint is not removed, and a health test is not guessed', async () => {
  const { findings, fixedText } = await checkAndFix(stack, {});
  expect(fixedText).toBe(text);
  expect(findings.map(({ advice }) => advice)).toEqual([
    expect.stringContaining('mount a volume at /var/lib/postgresql,'),
    expect.stringContaining('the programs of shop/web are not known'),
    expect.stringContaining('remove the constraint'),
  ]);
});

test('an accepted finding is listed apart, and gets no fix', async () => {
  const reason = 'it can be filled again';
  const { findings, accepted } = await checkAndFix(stack, {
    accept: [
      { finding: 'data-not-in-volume', service: 'db', reason },
      { finding: 'machine-tied', reason },
      { finding: 'update-loses', reason },
    ],
  });
  expect(findings).toEqual([]);
  expect(accepted.map((each) => each.finding.service)).toEqual(['db', 'web', 'web']);
});

test('any trial satisfies a `sometimes` property', async () => {
  const properties = ['sometimes managers 2', 'sometimes managers 7'];
  const { findings } = await checkStack(
    { ...stack, text: 'services: { web: { image: nginx } }' },
    { properties },
  );
  expect(findings.filter(({ name }) => name === 'promise-broken').map(({ breaks }) => breaks)).toEqual([
    'the property "sometimes managers 7" is violated',
  ]);
});

test('a user property is checked in every trial', inFullRun, async () => {
  // In the update, all requests fail for about 5 s, so that limit would leave the verdict to chance.
  const { findings } = await checkStack(stack, { properties: ['web responds within 3s'] });
  expect(findings.find(({ name }) => name === 'promise-broken')).toMatchObject({
    when: 'it gets a new image',
  });
  const missing = checkStack(stack, { properties: ['wbe responds'] });
  await expect(missing).rejects.toThrow('is about wbe, and the services that run are: db, web');
});

test(
  'a bad image that takes both replicas only in a race is a finding, and its fix avoids the race',
  inFullRun,
  async () => {
    const text = `services:
  web:
    image: shop/web
    ports: ['80:80']
    healthcheck: { test: curl -f localhost, interval: 5s, start_period: 1m }
    deploy: { replicas: 2 }
`;
    const report = reportText(await checkAndFix({ ...stack, text }, { managers: 3, workers: 1 }), {
      file: 'shop.yml',
    }).replace(/\s+/g, ' ');
    expect(report).toContain('the race extra-slot');
    expect(report).toMatch(/delay: \d+s/);
  },
);

test('a restart policy that would let a database move comes with a pin', inFullRun, async () => {
  const deploy = '{ restart_policy: { condition: on-failure } }';
  const text = `services: { db: { ${postgres}, volumes: ['pg:/var/lib/postgresql/data'], deploy: ${deploy} } }\nvolumes: { pg: {} }`;
  const { findings } = await checkAndFix(fileOf(text), {});
  const { fix } = findings.find(({ name }) => name === 'never-back') ?? {};
  expect(fix?.changes.map(({ value }) => value)).toEqual(['any', 'node.labels.shop_db == yes']);
});
