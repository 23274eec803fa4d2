// `.ci/full site` compares the whole API reference with the types. That needs TypeDoc, so this test compares only names.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { apiPagePath, entryPoints } from '../../site/contents.ts';
import { declaredExports } from '../released/names.ts';

test.each([...entryPoints])('the API reference has exactly the exports of %s', (source, name) => {
  const headings = readFileSync(apiPagePath(name), 'utf8').match(/(?<=^### ).*/gm) ?? [];
  const documented = headings.map((heading) => heading.replace(/\W/g, ''));
  expect(new Set(documented), 'run npm run docs:api').toEqual(new Set(declaredExports(source)));
});
