import { join } from 'node:path';
import { build } from 'vite';
import { expect, test } from 'vitest';

type Files = ReadonlyMap<string, string>;

/** The shipped code is minified, and lacks such comments. */
async function unminified(config: string): Promise<Files> {
  const result = await build({
    configFile: join(import.meta.dirname, '../..', config),
    logLevel: 'error',
    build: {
      write: false,
      minify: false,
      reportCompressedSize: false,
      rolldownOptions: { output: { minify: false } },
    },
    worker: { rolldownOptions: { output: { minify: false, comments: true } } },
  });
  const files = [result].flat().flatMap((each) => ('output' in each ? each.output : []));
  return new Map(
    files.map((file) => [
      file.fileName,
      file.type === 'chunk' ? file.code : Buffer.from(file.source).toString(),
    ]),
  );
}

test.each([
  ['the library', 'vite.config.ts', ['commander', 'unbash', 'yaml']],
  [
    'the page and its workers',
    'vite.web.config.ts',
    ['preact', 'immer', 'unbash', 'marked', 'seedrandom', 'yaml'],
  ],
])('licenses.md of %s has the license text of each bundled package', async (_, config, some) => {
  const files = await unminified(config);
  const code = [...files].flatMap(([name, text]) => (name.endsWith('.js') ? text : [])).join('\n');
  const marks = code.matchAll(/^\s*\/\/ \S*node_modules\/((?:@[^/]+\/)?[^/]+)\//gm);
  const bundled = new Set(Array.from(marks, ([, name]) => name));
  expect([...bundled]).toEqual(expect.arrayContaining(some));

  const sections = [
    ...(files.get('licenses.md') ?? '').matchAll(/^## (\S+) - (\S+) .*?````text(.*?)````/gms),
  ];
  expect(new Set(sections.map(([, name]) => name))).toEqual(bundled);
  for (const [, name, , text] of sections) expect(text, name).toMatch(/permission|redistribution/i);
});
