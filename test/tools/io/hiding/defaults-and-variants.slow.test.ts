// Plain passwords as defaults, under names with a secret word in the middle, and as values of `--vary`, in whole outputs.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inProcess } from '../../../apps/cli/in-process.ts';
import { folderWith } from '../../project/folders.ts';

const passwords = /blueberry|cinnamon|tiger|20242024/;
const stack = `# The passwords are blueberry and cinnamon.
services:
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: \${SHOP_DB:-blueberry}
      PASSWORD_ADMIN: cinnamon
      DB_PASS_PROD: $PROD
      URL: postgres://\${ACCOUNT:-app}:\${OTHER-tiger}@db/shop
      TLS_KEY_FILE: $KEY_FILE
      TOKEN_TTL: 3600
`;
const project = {
  'stack.yml': stack,
  'swarmlab.yml': 'managers: 1\nworkers: 1\n',
  'prod.env': 'PROD=20242024\nKEY_FILE=/run/secrets/shop_db_tls_key_v2\n',
};
const cluster = 'lab cluster --managers 1 --workers 0';

/** Runs a command that also writes these files, and returns all of its output. */
async function outputOf(folder: string, args: readonly string[], files: Record<string, string> = {}) {
  const { out, err } = await inProcess([...args, ...Object.entries(files).flat()], folder);
  const written = Object.values(files).map((name) => readFileSync(join(folder, name), 'utf8'));
  return { out, all: [out, err, ...written].join('\n') };
}

test('the reports of `check` hide the passwords of a stack file, and their plans replay', async () => {
  const files = { '--html': 'a.html', '--junit': 'a.xml', '--sarif': 'a.sarif' };
  const args = ['check', 'stack.yml', '--dotenv', 'prod.env', '--json'];
  const { out, all } = await outputOf(folderWith(project), args, files);
  expect(all).not.toMatch(passwords);
  const plan = JSON.stringify(JSON.parse(out).weaknesses[0].plan);
  expect(plan).toMatch(/shop_db_tls_key_v2.*ACCOUNT:-app.*TOKEN_TTL: 3600/);
  const replay = await inProcess(['run', 'plan.json'], folderWith({ 'plan.json': plan }));
  expect(replay.out).toContain('Creating service');
});

test('the plan and the trace of a project hide them', async () => {
  const args = ['run', 'stack.yml', '--dotenv', 'prod.env'];
  const { all } = await outputOf(folderWith(project), args, { '--plan': 'a.json', '--trace': 'a.jsonl' });
  expect(all).not.toMatch(passwords);
});

test('the error for a rejected stack file hides a default', async () => {
  const folder = folderWith({ 'stack.yml': stack.replace('SHOP_DB:-', 'SHOP_DB:=') });
  expect((await outputOf(folder, ['check', 'stack.yml'])).all).toMatch(/interpolation.*SHOP_DB:=redacted/);
});

test('a line of a script is quoted without its default', async () => {
  const script = `${cluster}\nset -e\n[[ \${PASSWORD:-tiger} == other ]]`;
  const { all } = await outputOf(folderWith({ 'a.sh': script }), ['run', 'a.sh'], { '--html': 'a.html' });
  expect(all).toContain('PASSWORD:-redacted');
  expect(all).not.toMatch(passwords);
});

const varied = {
  'a.sh': `${cluster}
docker service create -q --name db -e POSTGRES_PASSWORD="\${PASSWORD:-$LOGIN}" -e MODE="$MODE" postgres:16
lab property 'db.running >= 1'`,
};

test.each([
  ['run', 'PASSWORD', '20242024,tiger', '--csv=a.csv'],
  ['run', 'LOGIN', '20242024,tiger'],
  ['run', 'PASSWORD', 'Blueberry99,blueberry99'],
  ['run', 'db.env-add', 'PASSWORD_ADMIN=20242024,PASSWORD_ADMIN=tiger'],
  [
    'campaign',
    'PASSWORD',
    '20242024,tiger',
    '--seeds=1',
    '--fault-kinds=crash',
    '--rounds=1',
    '--processes=1',
  ],
  ['tolerance', 'PASSWORD', '20242024,tiger', '--seeds=1', '--up-to=1', '--processes=1'],
])('%s --vary %s=%s shows distinct placeholders', async (command, name, list, ...flags) => {
  const args = [command, 'a.sh', '--vary', `${name}=${list}`, '--vary=MODE=production', '--json', ...flags];
  const folder = folderWith({ ...varied, 'a.csv': '' });
  const { out, all } = await outputOf(folder, args, { '--html': 'a.html' });
  expect(all + readFileSync(join(folder, 'a.csv'), 'utf8')).not.toMatch(new RegExp(passwords, 'i'));
  const rows = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line).values);
  const row = { [name]: expect.stringContaining('redacted'), MODE: 'production' };
  expect(rows).toEqual([row, row]);
  expect(rows[0]).not.toEqual(rows[1]);
});
