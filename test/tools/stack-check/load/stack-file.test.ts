// Reading a stack file: its variables, its name, its lines, and the swarm that it needs.

import { describe, expect, test } from 'vitest';
import { generateSetup } from '../../../../src/tools/project/cluster/cluster.ts';
import { readEnvFile } from '../../../../src/tools/project/load/env-file.ts';
import { locator } from '../../../../src/tools/project/load/locate.ts';
import { noSettings } from '../../../../src/tools/project/load/settings.ts';
import { openStack } from '../../../../src/tools/project/load/stack-file.ts';
import { defaultStackName } from '../../../../src/tools/project/load/stack-name.ts';

/** In these files, `%` stands for the dollar sign. */
const open = (text: string, env: Record<string, string> = {}) =>
  openStack({ stack: 'shop', text: text.replaceAll('%', '$'), env: new Map(Object.entries(env)) });

describe('variables', () => {
  test('stand-ins are valid where they are used, and ports do not collide', () => {
    const { unset } = open(`
services:
  web:
    image: '%{REGISTRY}/web:%TAG'
    ports: ['%{HTTP}:80', '%{HTTPS}:443', '20001:22']
    volumes: ['%{DATA}/web:/data']
    environment: { TOKEN: '%{TOKEN:?}', LEVEL: '%{LEVEL:-info}', PRICE: '%%5' }
    healthcheck: { test: 'true', interval: '%{EVERY}' }
    deploy: { replicas: '%{COUNT}', resources: { limits: { memory: '%{MEMORY}' } } }`);
    expect(Object.fromEntries(unset.map(({ name, standIn }) => [name, standIn]))).toEqual({
      REGISTRY: 'registry',
      TAG: 'tag',
      HTTP: '20002',
      HTTPS: '20003',
      DATA: '/data',
      TOKEN: undefined,
      EVERY: '10s',
      COUNT: '1',
      MEMORY: '8192M',
    });
  });

  test('a value that only containers read is kept too', () => {
    const text =
      "services:\n  db: { image: postgres }\n  web: { image: web, environment: ['A=%URL', 'B=%KEY'] }";
    const { variables } = open(text, { URL: 'postgres://app:secret@db/app', KEY: 'secret' });
    expect(Object.fromEntries(variables)).toEqual({ URL: 'postgres://app:secret@db/app', KEY: 'secret' });
  });

  test('an error names the variables that are not set', () => {
    expect(() => open("services:\n  web: { image: 'web@%DIGEST' }")).toThrow('Not set: DIGEST');
  });
});

describe('an env file', () => {
  const read = (text: string) =>
    Object.fromEntries(readEnvFile(text.replaceAll('%', '$'), '.env', new Map()));

  test('has comments, quotes, exports and references', () => {
    const text =
      '# note\r\nexport A = 1 # one\r\n\r\nB="x #%A"\nC=\'%A\'\nD=\nE\nF=a#b\nG="two\nlines"\nH= # none';
    expect(read(text)).toEqual({ A: '1', B: 'x #1', C: '$A', D: '', F: 'a#b', G: 'two\nlines', H: '' });
  });

  test('gives an empty variable its default only after a colon', () => {
    expect(read('E=\nA=%{E-x}\nB=%{E:-x}\nC=%{UNSET-x}')).toEqual({ E: '', A: '', B: 'x', C: 'x' });
  });

  test.each(['A=1\nnot a variable', 'A=1\nB="open'])('%j is rejected with its line', (text) => {
    expect(() => read(text)).toThrow('.env:2: expected NAME=VALUE');
  });
});

test.each([
  ['My Shop.yml', 'web: { image: web }', 'my-shop'],
  ['docker-compose.yml', 'web: { image: web }', 'folder'],
  ['магазин.yml', 'web: { image: web }', 'stack'],
  ['shopping.yml', `${'a'.repeat(58)}: { image: web }`, 'shop'],
  ['shop.yml', 'web: { image: web }\nnetworks: { shop_default: { external: true } }', 'stack'],
])('the default name of %s is valid', (file, service, name) => {
  expect(defaultStackName(file, 'folder', { text: `services:\n  ${service}`, env: new Map() })).toBe(name);
});

test('a cause is found through aliases and merges, or else its nearest parent', () => {
  const locate = locator([
    {
      text: `x-usual: &usual
  replicas: 2
services:
  web:
    volumes:
      - logs:/logs
      - { source: data, target: /data }
    deploy:
      <<: *usual
`,
    },
  ]);
  const lines = [['deploy', 'replicas'], ['volumes', '/data'], ['deploy', 'placement'], ['healthcheck']];
  expect(lines.map((cause) => locate(['services', 'web', ...cause])?.place.line)).toEqual([2, 7, 8, 4]);
});

test('the generated swarm has the workers and the platform that the file implies', () => {
  const { cluster } = generateSetup(
    [
      open(`
services:
  web:
    image: web
    deploy:
      replicas: 5
      placement: { max_replicas_per_node: 1, constraints: [node.role == worker, node.platform.arch == aarch64] }`),
    ],
    noSettings,
  );
  expect(cluster).toMatchObject({ workers: 5, nodes: { worker5: { platform: 'linux/aarch64' } } });
});

test('a label is on enough machines for replicas that cannot share one', () => {
  const { cluster } = generateSetup(
    [
      open(`
services:
  app:
    image: app
    deploy: { replicas: 2, placement: { max_replicas_per_node: 1, constraints: [node.labels.tier == app] } }
  edge:
    image: edge
    deploy: { placement: { constraints: [node.labels.tier == edge] } }`),
    ],
    noSettings,
  );
  const tiers = Object.values(cluster.nodes ?? {}).map(({ labels }) => labels?.tier);
  expect(tiers.filter((tier) => tier === 'app')).toHaveLength(2);
  expect(tiers).toContain('edge');
});
