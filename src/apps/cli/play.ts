// `swarmlab play`: serves the playground on localhost and opens it in a browser, or writes it as one file.

import { createServer } from 'node:http';
import { basename } from 'node:path';
import openInBrowser from 'open';
import { ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { print, printError } from '../../tools/io/output.ts';
import type { OpeningMoment } from '../../tools/run/plan.ts';
import type { Watched } from '../../tools/stack-check/grid/replay.ts';
import { rejectionReason } from '../serve/guard.ts';
import { checkPage, servePage } from '../serve/page-files.ts';
import { deferSignals, untilStopped } from './ending.ts';
import { fileOrIncluded } from './included.ts';
import { defaultPagePort } from './options.ts';
import { reportingFailure } from './report-failure.ts';
import type { RunFlags } from './run/flags.ts';
import { recordFile } from './run/record-file.ts';

export interface PageFlags {
  /** Default: 8111. */
  readonly port?: number | undefined;
  /** Whether to open a browser. The address is printed either way. Default: true. */
  readonly open?: boolean | undefined;
  /** Whether the page opens as a presentation. */
  readonly present?: boolean | undefined;
}

/** `html` names the file to write in place of serving the page. */
export type PlayFlags = PageFlags & RunFlags;

/** A plan or a saved session that the page opens. */
interface World {
  readonly name: string;
  readonly text: string;
  readonly isPaused: boolean;
  readonly watched?: Watched | OpeningMoment | undefined;
}

/** The URL path under which the page fetches the file from the command line. */
const worldAddress = '/world/';

/**
 * @param flags only those that the user has given
 * @returns the exit code
 */
export function playCommand(
  given: readonly string[],
  { port, open, html, present, ...flags }: PlayFlags,
): Promise<number> {
  return reportingFailure(async () => {
    checkPage();
    const files = given.length === 0 && present && flags.swarm === undefined ? ['tour'] : given;
    const [file] = files;
    const path = file ?? flags.swarm;
    if (path === undefined && Object.keys(flags).length > 0)
      throw new UsageError('the flags of a run need a file: name one, or remove them');
    if (html !== undefined) {
      const { writePlayground } = await import('./play-file.ts');
      await writePlayground(html, files, flags, present);
      return 0;
    }
    if (files.length > 1)
      throw new UsageError(
        'play shows one file: name one, or add --html class.html to write them all into one page',
      );
    if (path === undefined) return await servePlayground(undefined, { port, open });
    const { text, hasFailed, moment } = await recordFile(file && fileOrIncluded(file), flags);
    return await servePlayground(
      {
        name: basename(path),
        text: present ? await forAudience(text, path) : text,
        isPaused: hasFailed,
        watched: moment,
      },
      { port, open, present },
    );
  });
}

/**
 * Removes the passwords from a recording, unless that changes its run. The slides of a presentation hide them anyway,
 * but a speaker may also show the terminal, the event log and the explanations.
 */
export async function forAudience(recording: string, path: string): Promise<string> {
  const { hiddenRecording } = await import('../../tools/run/hidden-recording.ts');
  try {
    const { text, difference } = await hiddenRecording(recording);
    if (difference === undefined) return text;
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
  }
  printError(
    `warning: ${path} cannot be replayed without its passwords: the slides hide them, but the sandbox shows them`,
  );
  return recording;
}

/**
 * Serves the page until a signal, and returns the exit code.
 * @throws ScenarioFailure if the page has not been built
 */
export async function servePlayground(
  world: World | undefined,
  { port = defaultPagePort, open = true, present }: PageFlags,
): Promise<number> {
  checkPage();
  const start = world && {
    open: `.${worldAddress}${encodeURIComponent(world.name)}`,
    isPaused: world.isPaused,
    watched: world.watched,
    present,
  };
  const server = createServer((request, response) => {
    const rejection = rejectionReason(request.headers.host, request.headers.origin);
    const path = (request.url ?? '/').replace(/[?#].*/, '');
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    if (rejection !== undefined)
      response.writeHead(403, { 'content-type': 'text/plain' }).end(`${rejection}\n`);
    else if (!isRead) response.writeHead(405, { allow: 'GET' }).end();
    else if (world !== undefined && path.startsWith(worldAddress)) {
      response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8' }).end(world.text);
    } else if (!servePage(path, start ?? {}, response)) {
      response.writeHead(404, { 'content-type': 'text/plain' }).end('there is no such file\n');
    }
  });
  try {
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, '127.0.0.1', resolve);
    });
  } catch (error) {
    const isInUse = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
    printError(isInUse ? `port ${port} is already in use: choose another with --port` : String(error));
    return 1;
  }
  const bound = server.address();
  const boundPort = typeof bound === 'object' && bound !== null ? bound.port : port;
  const address = `http://127.0.0.1:${boundPort}/`;
  deferSignals();
  print(`The playground is at ${address}\nPress Ctrl-C to stop.`);
  // A failure is ignored, because the address has been printed.
  if (open) openInBrowser(address).catch(() => {});
  await untilStopped();
  server.closeAllConnections();
  server.close();
  return 0;
}
