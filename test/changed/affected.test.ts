import { readdirSync, readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { affectedTests } from './affected.ts';

// In two parts, or this file would ask for the build.
const built = ['../built', '.ts'].join('');

const texts: Readonly<Record<string, string>> = {
  'vite.config.ts': "input: { cli: 'src/cli.ts' }",
  'src/cli.ts': "await import('./play.ts');",
  'src/play.ts': "import './sum.ts';\nimport type { A } from './types.ts';",
  'src/sum.ts': "const name = 'docs/a.md';",
  'src/types.ts': '',
  'test/support/setup.ts': "import './maps.ts';",
  'test/support/maps.ts': "new URL('../../src/', import.meta.url);",
  'test/a/harness.ts': "export { sum } from '../../src/sum.ts';",
  'test/a/sum.test.ts': "import { sum } from './harness.ts'; const title = 'docs';",
  'test/a/command.test.ts': `import { cli } from '${built}';`,
  'test/a/pages.test.ts': "readdirSync('docs');",
  'test/a/listed.test.ts': "linksOf('docs/README.md');",
  'test/a/data.test.ts': `read(new URL(\`files/\${name}.txt\`, import.meta.url));`,
};

const affected = (...changed: string[]) =>
  affectedTests(changed, { files: Object.keys(texts), read: (file) => texts[file] ?? '' });

test.each([
  ['a test', 'test/a/sum.test.ts', ['sum']],
  ['an indirect import', 'src/sum.ts', ['sum', 'command']],
  ['a module of a build', 'src/play.ts', ['command']],
  ['a file in a folder that is read, or listed by its README', 'docs/a.md', ['pages', 'listed']],
  ['a file whose name is computed, even a deleted one', 'test/a/files/gone.txt', ['data']],
  ['the packages', 'package-lock.json', ['sum', 'command', 'pages', 'listed', 'data']],
  ['the setup of all tests', 'test/support/maps.ts', ['sum', 'command', 'pages', 'listed', 'data']],
])('a change of %s', (_, file, names) => {
  expect(affected(file)).toEqual({ tests: names.map((name) => `test/a/${name}.test.ts`), unused: [] });
});

test('files that no test uses are named', () => {
  expect(affected('src/types.ts', 'LICENSE', 'docs/a.md').unused).toEqual(['src/types.ts', 'LICENSE']);
});

test('in this checkout, a source file selects only some tests, and a page selects its examples', () => {
  const files = ['src', 'test', 'site']
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !path.includes('node_modules') && statSync(path).isFile());
  // Joined, or this test would count as a reader of these files.
  const changed = [
    ['src', 'apps', 'testing', 'holds.ts'],
    ['docs', 'guides', 'checking.md'],
  ].map((names) => names.join('/'));
  const { tests } = affectedTests(changed, { files, read: (file) => readFileSync(file, 'utf8') });
  const names = tests.map((path) => path.split('/').slice(1).join(' '));
  expect(names).toEqual(
    expect.arrayContaining(['docs examples.slow.test.ts', 'apps testing testing.slow.test.ts']),
  );
  expect(names.filter((name) => name.startsWith('simulation raft'))).toEqual([]);
});
