// The links of all Markdown pages, and the list of the manual's pages.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { pagePaths } from '../../site/contents.ts';
import { anchorOf, changeProse } from '../../site/markdown.ts';
import { release } from '../../src/lab/base/release.ts';

const inDocs = readdirSync('docs', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name.replaceAll('\\', '/')}`);

function proseOf(page: string): string {
  let prose = '';
  changeProse(readFileSync(page, 'utf8'), (text) => (prose += text));
  return prose;
}

function anchorsOf(page: string): string[] {
  const found = proseOf(page).matchAll(/^#+ (.*)$|<a (?:id|name)="(.*?)"/gm);
  return [...found].map(([, heading = '', id]) => id ?? anchorOf(heading));
}

test('docs/README.md lists every page of the manual', () => {
  const listed = pagePaths();
  expect(inDocs.filter((page) => !page.startsWith('docs/lessons/') && !listed.includes(page))).toEqual([]);
});

test('the guide installs the tarball of this version', () => {
  expect(readFileSync('docs/getting-started/install.md', 'utf8')).toContain(`swarmlab-${release}.tgz`);
});

test.each([...new Set([...pagePaths(), ...inDocs])])('the links and source paths of %s exist', (page) => {
  const prose = proseOf(page);
  const links = [...prose.replace(/`.*?`/g, '').matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)]*))?\)/g)];
  const anchors = new Map<string, string[]>();
  const broken = links.filter(([, path, anchor]) => {
    const target = path ? join(dirname(page), path) : page;
    if (!existsSync(target)) return true;
    if (anchor === undefined) return false;
    if (!anchors.has(target)) anchors.set(target, anchorsOf(target));
    return !anchors.get(target)?.includes(anchor);
  });
  const paths = [...prose.matchAll(/`((?:src|test|docs)\/[\w./-]*)`/g)].filter(
    ([, path = '']) => !existsSync(path),
  );
  expect([...broken, ...paths].map(([text]) => text)).toEqual([]);
});
