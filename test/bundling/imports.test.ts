// Every installation loads the configurations of the builds, and every test file loads the setup.

import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { staticImportsOf } from '../architecture/source.ts';

test.each([
  ...readdirSync('.').filter((file) => file.endsWith('.config.ts')),
  'bundling/declarations.ts',
  'test/support/setup.ts',
])('%s does not load the simulator', (entry) => {
  const files = new Set([entry]);
  // The loop also visits what it adds.
  for (const file of files)
    for (const specifier of staticImportsOf(readFileSync(file, 'utf8')))
      if (specifier.startsWith('.')) files.add(posix.join(posix.dirname(file), specifier));
  const sources = [...files].filter((file) => file.startsWith('src/'));
  expect(sources.length, sources.join('\n')).toBeLessThan(20);
});
