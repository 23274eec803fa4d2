// The pages of the site. The contents pages list them, and so define the sidebar.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

export interface Section {
  readonly title: string;
  /** Paths are relative to the repository. */
  readonly pages: readonly { readonly title: string; readonly path: string }[];
}

/** That of the manual, and that of the contributors' pages, which are not in the package. */
const contentsPages = ['docs/README.md', 'docs/dev/README.md'];

/** The list of lessons, which the build writes. */
export const coursePath = 'docs/lessons/index.md';

export const startPages = ['README.md', 'README.zh.md'];

/** The source of each entry point, and the name under which it is imported. */
export const entryPoints: ReadonlyMap<string, string> = new Map([
  ['src/index.ts', 'swarmlab'],
  ['src/testing.ts', 'swarmlab/testing'],
  ['src/server.ts', 'swarmlab/server'],
  ['src/simulation/raft/index.ts', 'swarmlab/raft'],
]);

/** The folder of the API reference, which `npm run regenerate -- api` writes. */
export const apiFolder = 'docs/reference/api/';

/** The page of the types that exports mention, and that are not exported. */
export const supportingTypesPath = `${apiFolder}types.md`;

/** @param name under which the entry point is imported */
export function apiPagePath(name: string): string {
  return `${apiFolder}${posix.basename(name)}.md`;
}

export function sections(): Section[] {
  return contentsPages.flatMap(sectionsOf);
}

function sectionsOf(contentsPage: string): Section[] {
  const [, ...parts] = readFileSync(contentsPage, 'utf8').split(/^## /m);
  return parts.map((part) => ({
    title: part.slice(0, part.indexOf('\n')),
    pages: [...part.matchAll(/^\| \[(.+?)\]\((.+?)\)/gm)].map(([, title = '', link = '']) => ({
      title: title.replaceAll('`', ''),
      path: posix.join(posix.dirname(contentsPage), link),
    })),
  }));
}

/** The Markdown files of the repository that become pages. */
export function pagePaths(): string[] {
  return [
    ...startPages,
    ...contentsPages,
    ...sections().flatMap(({ pages }) => pages.map(({ path }) => path)),
  ];
}

/** Where a page is on the site. A README is the index of its folder. */
export function sitePath(path: string): string {
  return path === 'README.zh.md' ? 'zh.md' : path.replace(/README\.md$/, 'index.md');
}
