// The files beside a script: read on demand, through links that stay inside, with every limit named.

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { FileTree } from '../../../src/lab/bash/files.ts';
import { mirrorFolder } from '../../../src/tools/io/folder.ts';
import { needs } from '../../support/installed.ts';
import { runScript } from '../../support/run-script.ts';

const parent = mkdtempSync(join(tmpdir(), 'swarmlab-folder-'));
const folder = join(parent, 'project');
afterAll(() => rmSync(parent, { recursive: true }));

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content, { mode: 0o755 });
}

async function run(script: string): Promise<readonly string[]> {
  write('script.sh', script);
  let all = '';
  const print = (text: string): void => {
    all += text;
  };
  await runScript(join(folder, 'script.sh'), { seed: '1', out: print, err: print });
  return all.trimEnd().split('\n');
}

write('deploy/stack.yml', 'services:\n  web:\n    image: nginx\n');
write('../outside/secret', 'secret\n');

test('a folder can hold any number of files, and large ones', async () => {
  for (let i = 0; i < 2_100; i++) write(`assets/${i}`, '');
  write('large', `first\n${'x'.repeat(11 * 2 ** 20)}`);
  write('node_modules/a/version', '1.2\n');
  expect(
    await run(`docker stack deploy -d -c deploy/stack.yml shop
all=(assets/*); echo \${#all[@]} \${all[@]:0:3}
head -1 large; cat node_modules/a/version`),
  ).toEqual([
    'Creating network shop_default',
    'Creating service shop_web',
    '2100 assets/0 assets/1 assets/10',
    'first',
    '1.2',
  ]);
});

test('links to files and folders inside are followed', async () => {
  needs('symlinks');
  symlinkSync('deploy/stack.yml', join(folder, 'stack.yml'));
  symlinkSync(join(folder, 'deploy'), join(folder, 'current'));
  symlinkSync('..', join(folder, 'deploy/up'));
  symlinkSync('nothing', join(folder, 'dangling'));
  expect(
    await run(
      'head -1 stack.yml; head -1 current/up/current/stack.yml; echo current/*; test -L current && cat dangling',
    ),
  ).toEqual([
    'services:',
    'services:',
    'current/stack.yml current/up',
    'cat: dangling: No such file or directory',
  ]);
});

test('a link that leaves the folder, a loop and the size limit are named', async () => {
  needs('symlinks');
  symlinkSync('../outside/secret', join(folder, 'out'));
  symlinkSync('../outside', join(folder, 'outdir'));
  symlinkSync('loop', join(folder, 'loop'));
  write('huge', '');
  truncateSync(join(folder, 'huge'), 65 * 2 ** 20);
  const leaves = expect.stringMatching(/symbolic link leads outside the folder/i);
  expect(
    await run(`cat out; cat outdir/secret; cd outdir; . ./out; ./out
docker stack deploy -d -c outdir/stack.yml shop
cat loop; docker config create c huge; echo end`),
  ).toEqual([
    ...Array.from({ length: 6 }, () => leaves),
    'cat: loop: Too many levels of symbolic links',
    expect.stringContaining('file too large: scripts can read files of up to 67108864 bytes'),
    'end',
  ]);
});

test('a later call picks up changes on the disk, and keeps files written in memory', () => {
  write('live/a', '1');
  write('live/b', '1');
  const files = new FileTree(() => 0);
  files.makeFolder('/lab');
  const fill = mirrorFolder(folder);
  fill(files);
  expect(files.read('/lab/live/a')).toBe('1');
  files.write('/lab/live/own', 'mine');
  write('live/a', '22');
  write('live/c', '3');
  rmSync(join(folder, 'live/b'));
  fill(files);
  expect(files.list('/lab/live').map((name) => files.read(`/lab/live/${name}`))).toEqual(['22', '3', 'mine']);
});

const library = '#!/bin/bash\nname=café\necho "[$name]"\n';
test.each([
  ['a byte order mark', Buffer.from(`\ufeff${library}`)],
  ['CRLF', Buffer.from(library.replaceAll('\n', '\r\n'))],
  ['CR', Buffer.from(library.replaceAll('\n', '\r'))],
  ['UTF-16LE', Buffer.from(`\ufeff${library.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${library}`, 'utf16le').swap16()],
])('a script with %s runs however it is called', async (_, bytes) => {
  write('lib.sh', bytes);
  expect(await run('source lib.sh; . ./lib.sh; bash lib.sh; ./lib.sh; bash < lib.sh')).toEqual(
    Array.from({ length: 5 }, () => '[café]'),
  );
});
