// `swarmlab play`: serves the playground on localhost and opens it in a browser.

import { spawn } from 'node:child_process';
import { createServer } from 'node:http';
import { basename } from 'node:path';
import process from 'node:process';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { print, printError } from '../../tools/io/output.ts';
import { recordFile } from '../../tools/project/record-file.ts';
import { rejectionReason } from '../serve/guard.ts';
import { checkPage, servePage } from '../serve/page-files.ts';

export interface PlayFlags {
  readonly port: number;
  /** Whether to open a browser. The address is printed either way. */
  readonly open: boolean;
}

/** The URL path under which the page fetches the file from the command line. */
const worldAddress = '/world/';

/** Serves the page until SIGINT or SIGTERM, and returns the exit code. */
export async function playCommand(file: string | undefined, { port, open }: PlayFlags): Promise<number> {
  let world: string | undefined;
  try {
    checkPage();
    if (file !== undefined) world = (await recordFile(file)).text;
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return 1;
  }
  const opened = file === undefined ? undefined : `.${worldAddress}${encodeURIComponent(basename(file))}`;
  const server = createServer((request, response) => {
    const rejection = rejectionReason(request.headers.host, request.headers.origin);
    const path = (request.url ?? '/').replace(/[?#].*/, '');
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    if (rejection !== undefined)
      response.writeHead(403, { 'content-type': 'text/plain' }).end(`${rejection}\n`);
    else if (!isRead) response.writeHead(405, { allow: 'GET' }).end();
    else if (world !== undefined && path.startsWith(worldAddress)) {
      response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8' }).end(world);
    } else if (!servePage(path, opened === undefined ? {} : { open: opened }, response)) {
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
  print(`The playground is at ${address}\nPress Ctrl-C to stop.`);
  if (open) showInBrowser(address);
  await new Promise<void>((resolve) => {
    process.once('SIGINT', resolve);
    process.once('SIGTERM', resolve);
  });
  server.closeAllConnections();
  server.close();
  return 0;
}

/** Opens the default browser. A failure is ignored, because the address has been printed. */
function showInBrowser(address: string): void {
  const [program, ...args]: readonly [string, ...string[]] =
    process.platform === 'darwin'
      ? ['open', address]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '', address]
        : ['xdg-open', address];
  const browser = spawn(program, args, { stdio: 'ignore', detached: true });
  browser.on('error', () => {});
  browser.unref();
}
