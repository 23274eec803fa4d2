// The files of the playground, as a web host would serve them. Part of the rim: reads the folder that `npm run build` has filled.

import { existsSync, readFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { fileURLToPath } from 'node:url';
import { ScenarioFailure } from '../base/failure.ts';

const types: ReadonlyMap<string, string> = new Map([
  ['html', 'text/html; charset=utf-8'],
  ['js', 'text/javascript; charset=utf-8'],
  ['css', 'text/css; charset=utf-8'],
  ['svg', 'image/svg+xml'],
  ['md', 'text/plain; charset=utf-8'],
]);

/** Beside the program, or where a checkout builds it. */
const folder = ['./web/', '../../dist/web/']
  .map((path) => fileURLToPath(new URL(path, import.meta.url)))
  .find((path) => existsSync(`${path}index.html`));

/** What the page opens first: attributes of its root element. */
export interface PageStart {
  /** The address of a file. */
  readonly open?: string;
  /** The address at which the run of this server is followed. */
  readonly live?: string;
}

/** @throws ScenarioFailure when the page was not built */
export function checkPage(): void {
  if (folder === undefined) {
    throw new ScenarioFailure('the page is not there yet: build it with `npm run build`');
  }
}

/** Answers a request for a file of the page. @returns false when there is no such file */
export function servePage(path: string, start: PageStart, response: ServerResponse): boolean {
  const [, name = '', ending = ''] =
    /^\/((?:assets\/)?[\w.-]+\.(\w+))$/.exec(path === '/' ? '/index.html' : path) ?? [];
  const type = types.get(ending);
  if (folder === undefined || type === undefined || !existsSync(folder + name)) return false;
  const content = readFileSync(folder + name);
  response.writeHead(200, { 'content-type': type, 'cache-control': 'no-cache' });
  response.end(ending === 'html' ? withStart(content.toString('utf8'), start) : content);
  return true;
}

function withStart(html: string, { open, live }: PageStart): string {
  const attributes = [
    ...(open === undefined ? [] : [`data-open="${open}"`]),
    ...(live === undefined ? [] : [`data-live="${live}"`]),
  ];
  return html.replace('<div id="page"', `<div id="page" ${attributes.join(' ')}`);
}
