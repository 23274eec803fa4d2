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
  'test/setup.ts': "import './maps.ts';",
  'test/maps.ts': '',
  'test/a/harness.ts': "export { sum } from '../../src/sum.ts';",
  'test/a/sum.test.ts': "import { sum } from './harness.ts'; const title = 'docs';",
  'test/a/command.test.ts': `import { cli } from '${built}';`,
  'test/a/pages.test.ts': "readdirSync('docs');",
  'test/a/data.test.ts': `read(new URL(\`files/\${name}.txt\`, import.meta.url));`,
};

const affected = (...changed: string[]) =>
  affectedTests(changed, { files: Object.keys(texts), read: (file) => texts[file] ?? '' });

test.each([
  ['a test', 'test/a/sum.test.ts', ['sum']],
  ['an indirect import', 'src/sum.ts', ['sum', 'command']],
  ['a module of a build', 'src/play.ts', ['command']],
  ['a file in a folder that is read', 'docs/a.md', ['pages']],
  ['a file whose name is computed, even a deleted one', 'test/a/files/gone.txt', ['data']],
  ['the packages', 'package-lock.json', ['sum', 'command', 'pages', 'data']],
  ['the setup of all tests', 'test/maps.ts', ['sum', 'command', 'pages', 'data']],
])('a change of %s', (_, file, names) => {
  expect(affected(file)).toEqual({ tests: names.map((name) => `test/a/${name}.test.ts`), unused: [] });
});

test('files that no test uses are named', () => {
  expect(affected('src/types.ts', 'LICENSE', 'docs/a.md').unused).toEqual(['src/types.ts', 'LICENSE']);
});
