// The Docker SDK for Python, which Ansible uses, works against the served engines.

import { execFile, spawn, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { isInstalled } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';
import { openServer } from './instant-runner.ts';
import { serve } from './served.ts';

const program = fileURLToPath(new URL('python/client.py', import.meta.url));
/** Debian's own Python, for which there is a package, or another that has the library. */
const python = ['/usr/bin/python3', 'python3'].find(
  (each) => spawnSync(each, ['-c', 'import docker']).status === 0,
);
const hasLibrary = isInstalled('python3-docker', python !== undefined);

test.skipIf(!hasLibrary)('it lists, creates, updates, prunes and follows events', async () => {
  const served = await openServer({ cluster: { managers: 1, workers: 0 } });
  const client = spawn(python ?? '', [program, `127.0.0.1:${served.port}`]);
  let printed = '';
  for (const stream of [client.stdout, client.stderr]) {
    stream.on('data', (piece: Buffer) => {
      printed += piece.toString('utf8');
    });
  }
  const code = await new Promise((resolve) => {
    client.on('close', resolve);
  });
  await served.close();
  expect(code, printed).toBe(0);
  expect(JSON.parse(printed)).toEqual({
    version: '1.50',
    nodes: ['manager1'],
    event: ['create', 'web'],
    image: 'nginx:1.28',
    states: ['running'],
    tags: ['mine:1', 'redis:7'],
    volumes: ['spare'],
    networks: ['alone'],
    pruned: {
      containers: [expect.any(String), expect.any(String)],
      networks: ['alone'],
      volumes: ['spare'],
      images: expect.arrayContaining(['mine:1', 'redis:7']),
    },
    left: { Images: 1, Containers: 2, Volumes: 0, BuildCache: 0 },
    missing: 'No such image: redis:7',
  });
});

test.skipIf(!hasLibrary)('it gets the first output of every exec', inFullRun, async () => {
  const { swarm } = await serve();
  const execs = fileURLToPath(new URL('python/execs.py', import.meta.url));
  const { stdout } = await promisify(execFile)(python ?? '', [execs, swarm.host(), '30']);
  expect(stdout).toBe('30\n');
});
