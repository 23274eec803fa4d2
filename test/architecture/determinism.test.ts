// No clocks, randomness, I/O or promises, except in the files that bans.ts lists.

import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { banViolations, mayAwait, mayDoIo } from './bans.ts';
import { layerOf, layers } from './layers.ts';
import { readSources } from './source.ts';

const sources = readSources('src');

test('no source uses what could make two runs differ', () => {
  expect(sources.length).toBeGreaterThan(20);
  expect(sources.flatMap(banViolations)).toEqual([]);
});

test('every exemption exists and lies above the core layers', () => {
  for (const entry of [...mayAwait, ...mayDoIo]) {
    expect(existsSync(entry), entry).toBe(true);
    expect(layers.indexOf(layerOf(entry)), entry).toBeGreaterThan(layers.indexOf('lab'));
  }
});

test('no file below io/ imports a Node.js module', () => {
  const below = sources.filter(({ path }) => layers.indexOf(layerOf(path)) < layers.indexOf('io'));
  expect(below.filter(({ text }) => /from 'node:/.test(text)).map(({ path }) => path)).toEqual([]);
});

test('a file that may await may still not read the clock', () => {
  const source = { path: 'src/tools/run/plan.ts', text: 'await run();\nDate.now();\n' };
  expect(banViolations(source)).toMatchObject([{ line: 2 }]);
});

test.each([
  'const now = Date.now();',
  'const since: Date = then;',
  'const late = slow ? Date : never;',
  'performance.now();',
  "const quoted = `'a'`; Date.now();",
  'const x = Math.random();',
  'const { random } = Math;',
  'const x = Math . log2(3);',
  'const x = Math.sqrt(2) + Math.floor(1);',
  'list.map(Math.exp);',
  'exit(process.argv);',
  'const all = [...process.argv];',
  `const x = \`\${process.pid}\`;`,
  'setTimeout(run, 10);',
  'setInterval(run, 10);',
  'setImmediate(run);',
  'queueMicrotask(run);',
  'let done: Promise<void>;',
  'async function run() {}',
  'const run = async () => {};',
  'for await (const x of y) {}',
  'fetch(url);',
  "const fs = require('fs');",
  "const fs = import('./a.ts');",
  'const here = import.meta.url;',
  'a.localeCompare(b);',
  'a?.toLocaleString();',
  'new Intl.NumberFormat();',
  'new WeakRef(a);',
  'crypto.randomUUID();',
  'console.log(1);',
  'globalThis.x = 1;',
  'structuredClone(a);',
  'names.sort();',
  'names.toSorted( );',
  "import { existsSync } from 'node:fs';",
  "export * from 'node:os';",
])('%s is reported, with its file and line', (text) => {
  const source = { path: 'src/simulation/sim/planted.ts', text: `// A comment.\n\n${text}\n` };
  expect(banViolations(source)).toMatchObject([{ path: 'src/simulation/sim/planted.ts', line: 3 }]);
});

test.each([
  '// Date.now() would be wrong here.',
  '/* Math.random(),\n * async, console */',
  "const what = 'no Date.now() and no setTimeout';",
  'const what = "await fetch";',
  `const what = \`process \${name} console\`;`,
  'const pattern = /Date|process/;',
  "const what = 'it\\'s Date.now()';",
  'const created = object.Date;',
  'const headers = { Date: created, process: 1 };',
  'interface Reply { readonly Date?: string }',
  'const updateDate = processed + asyncApply;',
  'const x = Math.floor(a / b) + Math.max(1, 2);',
  'names.sort((a, b) => (a < b ? -1 : 1));',
  'queue.toSorted(byTime);',
  "import { posix } from './node.ts';",
  'this.#process(event);',
])('%s is allowed', (text) => {
  expect(banViolations({ path: 'src/simulation/sim/planted.ts', text })).toEqual([]);
});
