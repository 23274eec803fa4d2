// Invalid and failing scenario files get one message, with the file and the source line.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { withLocation } from '../../../src/tools/io/source-location.ts';
import { needs } from '../../support/installed.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab places '));
afterAll(() => rmSync(folder, { recursive: true }));

const script = (body: string, cluster = '{ managers: 1 }') =>
  `export default {\n  title: 'Small',\n  cluster: ${cluster},\n  script(lab: any) {\n    ${body}\n  },\n};\n`;

const failures: readonly (readonly [name: string, text: string, message: string])[] = [
  [
    'promise.ts',
    script("lab.wait('1s');\n    lab.expectEqual('one', 1, 2);"),
    ':6:9: at 00:03.005: one: expected 2, found 1',
  ],
  [
    'refused.ts',
    script("lab.service.scale('web', 3);"),
    ':5:17: at 00:02.055: a command failed: Error response from daemon: service web not found',
  ],
  [
    'waits.ts',
    script("lab.until('rain', () => false, '5s');"),
    ':5:9: at 00:07.005: timed out after 5s waiting for rain',
  ],
  [
    'throws.ts',
    script('null.x;'),
    ":5:10: at 00:02.005: the script threw TypeError: Cannot read properties of null (reading 'x')",
  ],
  [
    'types.ts',
    `interface Long {\n  a: number;\n}\n\nconst nothing: Long | undefined = undefined;\n\n${script('nothing!.a;')}`,
    ":11:14: at 00:02.005: the script threw TypeError: Cannot read properties of undefined (reading 'a')",
  ],
  [
    'module.mjs',
    script('lab.foo();').replace(': any', ''),
    ':5:9: at 00:02.005: the script threw TypeError: lab.foo is not a function',
  ],
  [
    'common.cjs',
    script('lab.foo();').replace(': any', '').replace('export default', 'module.exports ='),
    ':5:9: at 00:02.005: the script threw TypeError: lab.foo is not a function',
  ],
  [
    'endless.ts',
    script("for (;;) lab.wait('1m');", "{ managers: 1 }, limits: { time: '1h' }"),
    ':5:18: at 1:00:00.000: stopped at the virtual time limit; to run longer, raise limits.time',
  ],
  [
    'none.ts',
    script('', '{ managers: 0 }'),
    ': cluster.managers is 0, but a swarm needs at least one manager: set it to 1 or more',
  ],
  [
    'syntax.ts',
    "export default {\n  title: 'x' 'y',\n};\n",
    ':2:14: cannot be loaded: Expected "}" but found "\'y\'"',
  ],
  [
    'early.ts',
    'const x: any = undefined;\nexport default x.y;\n',
    ":2:18: cannot be loaded: Cannot read properties of undefined (reading 'y')",
  ],
  [
    'import.ts',
    "import { x } from 'no-such-package';\nexport default x;\n",
    ":1:19: cannot be loaded: Cannot find module 'no-such-package'",
  ],
  [
    'number.ts',
    'export default 42;\n',
    ': does not export a scenario: its default export must be an object with title (text), cluster (object) and script (function), or an array of them',
  ],
  [
    'nothing.ts',
    'export {};\n',
    ': does not export a scenario: its default export must be an object with title (text), cluster (object) and script (function), or an array of them',
  ],
  [
    'empty.ts',
    'export default [];\n',
    ': does not export a scenario: its default export must be an object with title (text), cluster (object) and script (function), or an array of them',
  ],
  ['upper.TS', '', ': a scenario is a .ts or .js module: write the extension in lower case'],
  [
    'text.md',
    '# no module\n',
    ': a scenario is a .ts or .js module, and a bash script ends in .sh or starts with #!/bin/bash',
  ],
];

// In a separate process, because vitest rewrites stack traces.
const root = fileURLToPath(new URL('../../../', import.meta.url));
const files = failures.map(([name, text]) => {
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
});
const { stderr } = spawnSync(
  process.execPath,
  ['--import', './test/support/strip-types.js', 'test/tools/io/run-files.ts', ...files],
  {
    cwd: root,
    encoding: 'utf8',
  },
);
const complaints = stderr.split('exit code 1\n');

test.each(failures.map(([name, , message], i) => [name, message, i] as const))(
  '%s fails with one message and its place',
  (name, message, i) => {
    expect(complaints[i]).toBe(`${join(folder, name)}${message}\n`);
  },
);

test('all of them failed, with exit code 1', () => {
  expect(complaints).toHaveLength(failures.length + 1);
  expect(complaints.at(-1)).toBe('');
});

test('a place is found through a linked folder, and in a URL with a tilde', () => {
  needs('symlinks');
  const real = join(realpathSync(folder), 'real~1');
  mkdirSync(real);
  symlinkSync(real, join(folder, 'link'));
  const [file, linked] = [join(real, 'a.mjs'), join(folder, 'link', 'a.mjs')];
  writeFileSync(file, '');
  for (const name of [file, pathToFileURL(file).href])
    expect(withLocation(linked, `Error\n    at script (${name}:6:9)`)).toBe(`${linked}:6:9`);
});
