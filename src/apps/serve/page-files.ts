// Serves the playground's static files from the output of `npm run build`.

import { existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { fileURLToPath } from 'node:url';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { OpeningMoment } from '../../tools/run/plan.ts';
import type { Watched } from '../../tools/stack-check/grid/replay.ts';

const contentTypes: ReadonlyMap<string, string> = new Map([
  ['html', 'text/html; charset=utf-8'],
  ['js', 'text/javascript; charset=utf-8'],
  ['css', 'text/css; charset=utf-8'],
  ['json', 'application/json'],
  ['svg', 'image/svg+xml'],
  ['md', 'text/plain; charset=utf-8'],
]);

/** The folder of the built page: beside the folder of the bundled chunks, or in `dist` of a checkout. */
const folder = ['../web/', '../../../dist/web/']
  .map((path) => fileURLToPath(new URL(path, import.meta.url)))
  .find((path) => existsSync(`${path}index.html`));

/** What the page opens on load. Passed as attributes of its root element. */
export interface PageStart {
  /** The URL of a file. */
  readonly open?: string;
  /** Whether time stands still once that file is open. */
  readonly isPaused?: boolean;
  /** The services and data to highlight, if that file is the replay of a finding. */
  readonly watched?: Watched | OpeningMoment | undefined;
  /** Whether the page opens as a presentation. */
  readonly present?: boolean | undefined;
  /** The URL of this server's run stream. */
  readonly live?: string;
}

/** @throws ScenarioFailure when the page was not built */
export function checkPage(): void {
  if (folder === undefined) {
    throw new ScenarioFailure('the playground has not been built: run `npm run build`');
  }
}

/** @throws ScenarioFailure if the build lacks the file */
export async function readPageFile(path: string): Promise<string> {
  if (folder === undefined || !existsSync(folder + path))
    throw new ScenarioFailure(`the playground's build has no ${path}: run \`npm run build\``);
  return await readFile(folder + path, 'utf8');
}

/** Responds with a file of the page. Returns false, without responding, if there is no such file. */
export function servePage(path: string, start: PageStart, response: ServerResponse): boolean {
  const [, name = '', extension = ''] =
    /^\/((?:assets\/)?[\w.-]+\.(\w+))$/.exec(path === '/' ? '/index.html' : path) ?? [];
  const type = contentTypes.get(extension);
  if (folder === undefined || type === undefined || !existsSync(folder + name)) return false;
  const content = readFileSync(folder + name);
  response.writeHead(200, { 'content-type': type, 'cache-control': 'no-cache' });
  response.end(extension === 'html' ? withStart(content.toString('utf8'), start) : content);
  return true;
}

export function withStart(html: string, { open, isPaused, watched, present, live }: PageStart): string {
  const attributes = [
    ...(open === undefined ? [] : [`data-open="${open}"`]),
    ...(isPaused === true ? ['data-paused'] : []),
    ...(watched === undefined ? [] : [`data-watched="${encodeURIComponent(JSON.stringify(watched))}"`]),
    ...(present === true ? ['data-present'] : []),
    ...(live === undefined ? [] : [`data-live="${live}"`]),
  ];
  return html.replace('<div id="page"', `<div id="page" ${attributes.join(' ')}`);
}
