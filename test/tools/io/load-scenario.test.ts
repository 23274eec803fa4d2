// Loading JavaScript in its common module styles, in a package created by `npm init`.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { InvalidArgument, Rejection, ScenarioFailure, UsageError } from '../../../src/lab/base/failure.ts';
import { loadScenarios } from '../../../src/tools/io/load-scenario.ts';
import { folderWith } from '../project/folders.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab load '));
afterAll(() => rmSync(folder, { recursive: true }));

const files = {
  'package.json': '{ "type": "commonjs" }',
  'title.js': "exports.title = 'Loaded';",
  'typed.ts': "export const title: string = 'Loaded';",
  'module.js': "export default { title: 'Loaded', cluster: {}, script() {} };",
  'module.mjs': "export default { title: 'Loaded', cluster: {}, script() {} };",
  'common.js': "module.exports = { ...require('./title.js'), cluster: {}, script() {} };",
  'common.cjs': "module.exports = { ...require('./title.js'), cluster: {}, script() {} };",
  'both.js': "const { title } = require('./title.js');\nexport default { title, cluster: {}, script() {} };",
  'short.js': "import { title } from './title';\nexport default { title, cluster: {}, script() {} };",
  'types.js': "import { title } from './typed.ts';\nexport default { title, cluster: {}, script() {} };",
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

test.each(['module.js', 'module.mjs', 'common.js', 'common.cjs', 'both.js', 'short.js', 'types.js'])(
  '%s is loaded',
  (name) => {
    expect(loadScenarios(join(folder, name))).toMatchObject([{ title: 'Loaded' }]);
  },
);

test('an error thrown by the file is reported with its location, and the file runs once', () => {
  const path = join(folder, 'throws.js');
  writeFileSync(
    path,
    "export default 1;\nglobalThis.runs = (globalThis.runs ?? 0) + 1;\nthrow new Error('no');\n",
  );
  expect(() => loadScenarios(path)).toThrow(`${path}:3:7: cannot be loaded: no`);
  expect(globalThis).toMatchObject({ runs: 1 });
});

test.each(['scenario.js', 'scenario.mjs', 'scenario.ts'])(
  '%s with a mark is loaded, and in UTF-16 refused',
  (name) => {
    const path = join(folder, name);
    const text = `\ufeff${files['module.js']}`;
    writeFileSync(path, text);
    expect(loadScenarios(path)).toMatchObject([{ title: 'Loaded' }]);
    const sentence = `${path}: cannot be loaded: Node.js cannot read UTF-16: save the file as UTF-8`;
    for (const bytes of [Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()]) {
      const again = join(folder, `again-${name}`);
      writeFileSync(again, bytes);
      expect(() => loadScenarios(again)).toThrow(sentence.replace(path, again));
    }
  },
);

test.each(['ts', 'mts', 'cts', 'mjs'])(
  'a syntax error in an imported .%s file is reported there',
  (ending) => {
    const root = folderWith({
      [`sizes.${ending}`]: '\n\nexport const workers = ;\n',
      'main.ts': `export { workers } from './sizes.${ending}';\n`,
    });
    expect(() => loadScenarios(join(root, 'main.ts'))).toThrow(`${join(root, `sizes.${ending}`)}:3:24: `);
  },
);

test.each(['awaits.ts', 'awaits.mjs'])('a top-level await in %s is refused with a remedy', (name) => {
  writeFileSync(join(folder, name), '\nexport default await 1;\n');
  expect(() => loadScenarios(join(folder, name))).toThrow(/:2:\d+: .*readFileSync/);
});

test.each(['main.ts', 'below/main.mjs'])('%s gets the paths of its nearest tsconfig.json', (name) => {
  const root = folderWith({
    'tsconfig.json': '{ "compilerOptions": { "paths": { "@lib/*": ["./lib/*"] } } }',
    'lib/title.ts': `export const title = '${name}';`,
    [name]: "import { title } from '@lib/title';\nexport default { title, cluster: {}, script() {} };",
  });
  expect(loadScenarios(join(root, name))).toMatchObject([{ title: name }]);
});

test('an invalid tsconfig.json does not stop a scenario that needs none', () => {
  const root = folderWith({ 'tsconfig.json': '{ "extends": "./absent" }', 'main.ts': files['module.js'] });
  expect(loadScenarios(join(root, 'main.ts'))).toMatchObject([{ title: 'Loaded' }]);
});

test('`instanceof` works with the error classes that a scenario imports', () => {
  const root = folderWith({
    'main.mjs': `import * as classes from ${JSON.stringify(resolve('src/lab/base/failure.ts'))};
      export default { title: '', cluster: {}, script() {}, classes };`,
  });
  const [scenario = {}] = loadScenarios(join(root, 'main.mjs'));
  const own = Reflect.get(scenario, 'classes');
  expect(new Rejection() instanceof own.Rejection).toBe(true);
  expect(new UsageError() instanceof own.ScenarioFailure).toBe(true);
  expect(new own.ScenarioFailure() instanceof ScenarioFailure).toBe(true);
  expect(new ScenarioFailure() instanceof own.Rejection).toBe(false);
  expect(new UsageError() instanceof InvalidArgument).toBe(false);
});

test('a .js scenario is loaded, and not the .ts file of the same name', () => {
  const root = folderWith({
    'tsconfig.json': '{ "compilerOptions": { "allowJs": true } }',
    'main.js': files['module.js'],
    'main.ts': files['module.js'].replace('Loaded', 'Other'),
  });
  expect(loadScenarios(join(root, 'main.js'))).toMatchObject([{ title: 'Loaded' }]);
});
