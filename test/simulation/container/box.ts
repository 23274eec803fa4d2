// A container with nothing around it: its own files, a clock, and no network.

import { FileSystem } from '../../../src/simulation/container/files.ts';
import type { Host } from '../../../src/simulation/container/host.ts';
import { runProcesses } from '../../../src/simulation/container/scheduler.ts';
import {
  createProcessTable,
  feedInput,
  type Input,
  startSession,
} from '../../../src/simulation/container/sessions.ts';

const generated = new Map([
  ['/etc/hosts', '127.0.0.1\tlocalhost\n'],
  ['/etc/resolv.conf', 'nameserver 127.0.0.11\n'],
]);

export function createBox({ image = 'alpine', isAttended = true, tty = false, openStdin = false } = {}) {
  const table = createProcessTable();
  const files = new FileSystem({
    attributes: new Map(),
    image: image === 'alpine' ? image : undefined,
    lacks: 'nothing',
    root: { store: new Map(), readOnly: false },
    mounts: [],
    fixed: [],
    generated: (path) => generated.get(path),
    workingDir: '/',
    startedAt: 0,
  });
  let draws = 0;
  const start = { stdout: '', stderr: '', now: 0, runs: 0 };
  const result: typeof start & { exitCode?: number; abandoned?: string } = start;
  const host: Host = {
    now: () => result.now,
    random: (bound) => draws++ % bound,
    hostname: 'box',
    files: () => files,
    write: (_session, stream, text) => {
      result[stream] += text;
    },
    exited: (_session, exitCode) => Object.assign(result, { exitCode }),
    refused: () => {},
    abandoned: (_session, abandoned) => Object.assign(result, { abandoned }),
    isSynced: () => true,
    needsRealResponses: () => false,
    signalMain: () => undefined,
    resolve: () => [],
    interfaces: () => [],
    hasRoute: () => false,
    send: () => 0,
  };
  /** Runs until the command has ended or waits for input, or for `seconds`. */
  const run = (seconds = 3_600) => {
    const end = result.now + seconds * 1e6;
    for (
      let next: number | undefined = result.now;
      next !== undefined && next <= end && table.sessions.size > 0;
      result.runs++
    ) {
      result.now = next;
      next = runProcesses(host, table);
    }
    return result;
  };
  return {
    table,
    start(argv: string[], seconds?: number) {
      const spec = { argv, env: [], workingDir: '/', user: '', tty, openStdin };
      const user = { uid: 0, gid: 0, name: 'root' };
      startSession(table, 'main', spec, { hostname: 'box', user, isInit: false, isAttended });
      return run(seconds);
    },
    feed(input: string | Input, seconds?: number) {
      feedInput(host, table, 'main', typeof input === 'string' ? { kind: 'text', text: input } : input);
      return run(seconds);
    },
  };
}
