// `.ci/full site` compares the whole API reference with the types. That needs TypeDoc, so this test compares only names.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { apiPagePath, entryPoints, supportingTypesPath } from '../../site/contents.ts';

function declaredExports(file: string): string[] {
  const entries = parseSync(file, readFileSync(file, 'utf8')).module.staticExports.flatMap(
    ({ entries }) => entries,
  );
  return entries.flatMap(
    ({ exportName, moduleRequest }) =>
      exportName.name ?? declaredExports(join(dirname(file), moduleRequest?.value ?? '')),
  );
}

test.each([...entryPoints])('the API reference has exactly the exports of %s', (source, name) => {
  const headings = readFileSync(apiPagePath(name), 'utf8').match(/(?<=^### ).*/gm) ?? [];
  const documented = headings.map((heading) => heading.replace(/\W/g, ''));
  expect(new Set(documented), 'run npm run regenerate -- api').toEqual(new Set(declaredExports(source)));
});

const pages = [...[...entryPoints.values()].map(apiPagePath), supportingTypesPath];

/** The types of TypeScript, Node.js and fast-check, and the other names that comments quote. */
const foreign =
  `AbortSignal Arbitrary AsyncDisposable Error ErrorOptions Exclude Extract Infinity Map Networks Omit
  Partial Pick Promise Readonly ReadonlyMap Record Required`.split(/\s+/);

test('the API reference defines every type that it mentions, and has no protected member', () => {
  const text = pages.map((path) => readFileSync(path, 'utf8')).join('');
  const defined = text.match(/(?<=^### ~*|<a id="type-parameter-[\w-]+"><\/a> `)\w+/gm) ?? [];
  const mentioned = new Set(text.match(/(?<=`)[A-Z][a-z]\w*(?=`)/g));
  expect(mentioned).toContain('Counterexample');
  expect([...mentioned].filter((name) => ![...defined, ...foreign].includes(name))).toEqual([]);
  expect(text).not.toMatch(/^protected /m);
});
