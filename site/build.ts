// `npm run site`: writes the start page, the manual and the playground to site/dist. It runs in the repository's root,
// after `npm run build`.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { build } from 'vitepress';
import { coursePath, pagePaths, sitePath } from './contents.ts';
import { coursePage } from './course-page.ts';
import { oneFilePath, sitePage, withSource } from './page.ts';

const pages = 'site/pages';
/** VitePress copies this folder as it is. */
const published = join(pages, 'public');

rmSync(pages, { recursive: true, force: true });
const paths = pagePaths();
for (const path of [...paths, coursePath]) {
  const text = path === coursePath ? coursePage() : readFileSync(path, 'utf8');
  const { markdown, files } = await sitePage(path, withSource(path, text, process.env.SOURCE_URL), paths);
  const file = join(pages, sitePath(path));
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, markdown);
  for (const [source, copy] of files) cpSync(source, join(copy.endsWith('.txt') ? published : pages, copy));
}
await build('site');
cpSync('dist/web', 'site/dist/playground', { recursive: true });
execFileSync(process.execPath, ['dist/cli.js', 'play', '--html', join('site/dist', oneFilePath)]);
// The playground links back to the site only where there is one.
const playground = 'site/dist/playground/index.html';
writeFileSync(
  playground,
  readFileSync(playground, 'utf8').replace('<title>', '<meta name="site" content="../">\n$&'),
);
