// Adapts a Markdown file of the repository to the site: it redirects links, and adds those to the playground.

import { posix } from 'node:path';
import { apiFolder, sitePath } from './contents.ts';
import { changeProse, codeBlocks, exchanges, isScript, isSwarmSession } from './markdown.ts';
import { playgroundLink } from './playground-link.ts';

export interface SitePage {
  readonly markdown: string;
  /** The other files of the repository that it links to, each with its path on the site. */
  readonly files: ReadonlyMap<string, string>;
}

const playground = 'playground/index.html';

/** The playground as one file. */
export const oneFilePath = 'playground/swarmlab.html';

const codeOrLink = /(?<!`)(`+)(?!`).*?\1|!?\[([^[\]]*)\]\((?!https?:|#)([^)#\s]+)(#[^)]*)?\)/g;

const words = {
  en: {
    lang: 'en',
    open: 'Open in the playground',
    actions: ['Start the course', 'Open the playground', 'Read the manual', 'Download as one file'],
  },
  zh: {
    lang: 'zh-Hans',
    open: '在演练场中打开',
    actions: ['开始课程', '打开演练场', '阅读手册（英文）', '下载为单个文件'],
  },
} as const;

/** @param pages the paths of all Markdown files that become pages */
export async function sitePage(path: string, text: string, pages: readonly string[]): Promise<SitePage> {
  const files = new Map<string, string>();
  const { lang, open, actions } = path.endsWith('.zh.md') ? words.zh : words.en;
  const from = (target: string): string => `./${posix.relative(posix.dirname(sitePath(path)), target)}`;
  // With `target`, the site's router leaves the link to the browser.
  const outside = (target: string, label: string): string =>
    `<a href="${from(target)}" target="_self">${label}</a>`;

  const redirect = (
    link: string,
    backticks: string | undefined,
    label: string,
    address: string,
    anchor = '',
  ): string => {
    if (backticks !== undefined) return link;
    const target = posix.join(posix.dirname(path), address);
    if (link.startsWith('!')) {
      files.set(target, target);
      return link;
    }
    if (pages.includes(target)) return `[${label}](${from(sitePath(target))}${anchor})`;
    const lesson = /^docs\/lessons(?:\/(e?)0*(\d+)-|\/?$)/.exec(target);
    if (lesson !== null) return outside(`${playground}#lesson=${lesson.slice(1).join('')}`, label);
    // Browsers show a .txt file, and would download a .sh or .ts file.
    files.set(target, `${target}.txt`);
    return outside(`${target}.txt`, label);
  };

  let markdown = await withExampleLinks(
    withFileNames(text),
    (link) => `<p class="try">${outside(`${playground}#${link}`, open)}</p>`,
  );
  markdown = changeProse(markdown, (prose) => prose.replace(codeOrLink, redirect));
  if (path.startsWith(apiFolder)) markdown = `---\noutline: [2, 3]\n---\n\n${markdown}`;
  if (!path.startsWith('README')) return { markdown, files };

  const [course, play, manual, download] = actions;
  const buttons = [
    outside(`${playground}#lesson=1`, course),
    outside(playground, play),
    `<a href="./docs/index.html">${manual}</a>`,
    `<a href="${from(oneFilePath)}" download>${download}</a>`,
  ];
  return { markdown: startPage(markdown, lang, buttons), files };
}

/** Starts the commands for a checkout with the one that makes it. @param url of the repository, if it is known */
export function withSource(path: string, text: string, url: string | undefined): string {
  if (!url || !/^README|\/install\.md$/.test(path)) return text;
  return text.replace(/^npm ci\b/m, (command) => `git clone ${url} swarmlab && cd swarmlab\n${command}`);
}

/** Puts the buttons below the README's first paragraph. */
function startPage(readme: string, lang: string, buttons: readonly string[]): string {
  const settings = [
    'sidebar: false',
    'aside: false',
    'next: false',
    'pageClass: start',
    'titleTemplate: false',
  ];
  const [title, introduction, ...rest] = readme.split('\n\n');
  const body = [title, introduction, `<p class="actions">${buttons.join('')}</p>`, ...rest].join('\n\n');
  return `---\n${settings.join('\n')}\n---\n\n<div lang="${lang}">\n\n${body}\n</div>\n`;
}

/** Shows the name of a file above its block. */
function withFileNames(text: string): string {
  return codeBlocks(text).reduceRight((changed, { marks, start }) => {
    const file = marks.get('file');
    return file === undefined
      ? changed
      : `${changed.slice(0, start)}<p class="file">${file}</p>\n\n${changed.slice(start)}`;
  }, text);
}

/** Adds a link below each example that runs in a swarm. That of a session has all its commands so far. */
async function withExampleLinks(text: string, html: (link: string) => string): Promise<string> {
  const session: string[] = [];
  let changed = '';
  let at = 0;
  for (const block of codeBlocks(text)) {
    if (isSwarmSession(block)) session.push(...exchanges(block).map(({ command }) => command));
    else if (!isScript(block)) continue;
    // At a terminal, `set -e` would close the shell.
    const lines = isScript(block)
      ? block.code.split('\n').filter((line) => !/^(?:$|#|set -)/.test(line))
      : session;
    changed += `${text.slice(at, block.end)}\n\n${html(await playgroundLink(lines))}\n`;
    at = block.end;
  }
  return changed + text.slice(at);
}
