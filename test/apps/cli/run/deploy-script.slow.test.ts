import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { inProcess } from '../in-process.ts';

test('a script gets its variables and arguments, and a deploy that fails unnoticed is a caveat', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmlab-deploy-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'prod.env'), 'TAG=2\n');
  writeFileSync(
    join(cwd, 'release.sh'),
    `docker stack deploy -c optional.yml extras || true
    docker stack deploy -c gone.yml site
    echo "$TAG,$1,$2"`,
  );
  const args = ['run', 'release.sh', '--dotenv', 'prod.env', '--arg', '-f', '--arg', 'a b'];
  expect(await inProcess(args, cwd)).toMatchObject({
    out: '2,-f,a b\n',
    err: expect.stringContaining('release.sh: line 2: `docker stack deploy` failed'),
    code: 0,
  });
});

test('a script in a subfolder deploys the stack of its repository, with a stand-in for git', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmlab-deploy-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, 'scripts'));
  writeFileSync(join(cwd, 'stack.yml'), 'services:\n  web:\n    image: shop:$TAG\n');
  writeFileSync(
    join(cwd, 'scripts/release.sh'),
    `cd "$(dirname "$0")/.."
    TAG=$(git describe)
    TAG=$TAG docker stack deploy -d -c stack.yml site > /dev/null
    docker service ls --format {{.Image}}`,
  );
  const args = ['run', 'scripts/release.sh', '--stand-in', 'git describe=echo v2'];
  expect(await inProcess(args, cwd)).toMatchObject({
    out: 'shop:v2\n',
    code: 0,
  });
});
