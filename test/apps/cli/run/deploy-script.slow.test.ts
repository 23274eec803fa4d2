import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cli } from '../../../built.ts';

test('a script in a subfolder deploys the stack of its repository, with a stand-in for git', () => {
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
  const args = [cli, 'run', 'scripts/release.sh', '--stand-in', 'git describe=echo v2'];
  expect(spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })).toMatchObject({
    stdout: 'shop:v2\n',
    status: 0,
  });
});
