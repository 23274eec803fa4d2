// The manual describes today's product. Only the page on upgrading tells what earlier releases did.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pagePaths } from '../../site/contents.ts';
import { changeProse } from '../../site/markdown.ts';
import { release } from '../../src/lab/base/release.ts';

/** Docker and its tools have higher major versions, or their name before the number. */
const releaseNumber =
  /(?<=(?:release|swarmlab)s? )[01]\.\d+(?:\.\d+)?|(?<![\w.:@/-])[01]\.\d\.0(?![\w-]|\.\d)/gi;

/** A table of a saved format may say since when a field exists. */
const hasTablesOfFormats = (path: string) => path === 'docs/reference/plans.md';

function earlierReleasesIn(path: string, page: string): string[] {
  let prose = '';
  changeProse(page, (text) => (prose += text));
  if (hasTablesOfFormats(path)) prose = prose.replace(/^\|.*/gm, '');
  return (prose.match(releaseNumber) ?? []).filter((number) => number !== release);
}

test('no page names an earlier release', () => {
  const named = [...pagePaths(), 'CONTRIBUTING.md']
    .filter((path) => path !== 'docs/upgrading.md')
    .flatMap((path) => earlierReleasesIn(path, readFileSync(path, 'utf8')).map((each) => `${path}: ${each}`));
  expect(named).toEqual([]);
});

test.each([
  ['19 of 20, with 0.6.0.', ['0.6.0']],
  ['Up to release 1.1, it differed', ['1.1']],
  ['| Scripts | 1.0.0 | 14 of 20 |', ['1.0.0']],
  [`swarmlab ${release} serves 0.0.0.0 and 10.1.1.0/24 as Engine 28.2.2 does, in 1.5 s`, []],
])('in "%s", the earlier releases are %j', (text, numbers) => {
  expect(earlierReleasesIn('page.md', text)).toEqual(numbers);
});
