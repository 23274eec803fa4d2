// The links of all Markdown pages, and the list of the manual's pages.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { pagePaths, startPages } from '../../site/contents.ts';
import { changeProse, headingsOf } from '../../site/markdown.ts';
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
  const prose = proseOf(page);
  const named = prose.match(/(?<=<a (?:id|name)=")[^"]*/g) ?? [];
  return [...headingsOf(prose).map(({ anchor }) => anchor), ...named];
}

function linksOf(prose: string): RegExpExecArray[] {
  return [...prose.replace(/`.*?`/g, '').matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)]*))?\)/g)];
}

/** npm adds the READMEs of the root to `files`, of which the last entry that matches decides. */
function isInPackage(path: string): boolean {
  const entry = manifest.files.findLast((each) => `${path}/`.startsWith(`${each.replace(/^!/, '')}/`));
  return entry === undefined ? startPages.includes(path) : !entry.startsWith('!');
}

const packagePages = [...new Set([...pagePaths(), ...inDocs])].filter(isInPackage);

/**
 * The READMEs end with links for contributors, and say that those pages are only in the repository. So is their
 * animation, because of its size.
 */
const forUsers = (text: string) =>
  text.replace(/^## (?:Contributing|参与开发)\n[^#]*/m, '').replace(/^!\[.*\.gif\)$/m, '');

test('the pages of the package link only to files of the package', () => {
  expect(packagePages).toEqual(expect.arrayContaining(['README.md', 'docs/fidelity.md']));
  expect(packagePages).not.toContain('docs/dev/mutants.md');
  const dangling = packagePages.flatMap((page) =>
    linksOf(forUsers(proseOf(page)))
      .filter(([, path]) => path && !isInPackage(posix.join(posix.dirname(page), path)))
      .map(([link]) => `${page}: ${link}`),
  );
  expect(dangling).toEqual([]);
});

test('the pages of the package name no file that only a checkout has', () => {
  const ofCheckout = /(?<![\w./-])(?:(?:src|test|site|bundling|\.ci|docs\/dev)\/[\w./-]*|CONTRIBUTING\.md)/g;
  const named = packagePages.flatMap((page) =>
    // The words after the language of a code block are not shown.
    [
      ...forUsers(readFileSync(page, 'utf8'))
        .replace(/^`{3,}.*/gm, '')
        .matchAll(ofCheckout),
    ].map(([path]) => `${page}: ${path}`),
  );
  expect(named).toEqual([]);
});

test('the contents pages list every page', () => {
  const listed = pagePaths();
  expect(inDocs.filter((page) => !page.startsWith('docs/lessons/') && !listed.includes(page))).toEqual([]);
});

test('the guide installs the tarball of this version', () => {
  expect(readFileSync('docs/getting-started/install.md', 'utf8')).toContain(`swarmlab-${release}.tgz`);
});

test.each([...new Set([...pagePaths(), ...inDocs])])('the links and source paths of %s exist', (page) => {
  const prose = proseOf(page);
  const anchors = new Map<string, string[]>();
  const broken = linksOf(prose).filter(([, path, anchor]) => {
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

test('the tour of the core names only files and functions that exist', () => {
  const prose = proseOf('docs/dev/core.md');
  const files = new Set(prose.match(/(?<=`)(?:sim|raft|manager)\/[\w/-]+\.ts(?=`)/g));
  const code = [...files].map((file) => readFileSync(`src/simulation/${file}`, 'utf8')).join('\n');
  const functions = prose.match(/(?<=`)[a-z]+(?:[A-Z][a-z]+)+(?=`)/g) ?? [];
  expect(functions).not.toEqual([]);
  expect(functions.filter((name) => !code.includes(`function ${name}`))).toEqual([]);
});
