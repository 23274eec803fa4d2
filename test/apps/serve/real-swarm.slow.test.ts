// Exports a swarm with the real docker client and the documented command, then imports and checks it.

import { exec, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { swarmFromFile } from '../../../src/tools/io/swarm-file.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { isInstalled } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';
import { type } from '../../support/typist.ts';
import { openServer } from './instant-runner.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-'));
afterAll(() => rmSync(folder, { recursive: true }));

const isThere = isInstalled('the docker client', spawnSync('docker', ['--version']).status === 0);

const [, collect = ''] =
  /```sh test=\S+\n(.*)\n```/.exec(readFileSync('docs/guides/projects.md', 'utf8')) ?? [];

test.skipIf(!isThere)(
  'what the real client lists is the same in both, and the file can be checked',
  inFullRun,
  async () => {
    const run = async (port: number, line: string): Promise<string> => {
      const env = { ...process.env, DOCKER_HOST: `tcp://127.0.0.1:${port}`, DOCKER_CONFIG: folder };
      return (await promisify(exec)(line, { cwd: folder, env })).stdout;
    };
    const lists = async (port: number) => [
      await run(
        port,
        "docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'",
      ),
      await run(port, "docker service ls --format '{{.Name}} {{.Mode}} {{.Replicas}} {{.Image}} {{.Ports}}'"),
      await run(port, "docker network ls -f scope=swarm --format '{{.Name}} {{.Driver}}'"),
    ];
    const names = { managers: ['alpha', 'beta', 'gamma'], workers: ['db1'] };
    const first = await openServer({ cluster: { managers: 3, workers: 2, names } });
    for (const line of [
      'node update --availability drain gamma',
      'network create -d overlay shop',
      'service create -d --name web --replicas 3 --network shop -p 8080:80 nginx:1.27',
      'service create -d --name db --network shop --constraint node.hostname==db1 -e POSTGRES_PASSWORD=example postgres:16',
      'service create -d --name agent --mode global monitor:3',
    ]) {
      type(first.session, `docker ${line}`);
    }
    type(first.session, 'lab wait converged');
    await run(first.port, collect);
    const cluster = swarmFromFile(join(folder, 'swarm.json')).cluster;
    const second = await openServer({ cluster });
    expect(await lists(second.port)).toEqual(await lists(first.port));
    await first.close();
    await second.close();
    const { findings } = await checkStack([], { cluster });
    expect(findings.map(({ name, service }) => `${name} ${service}`)).toEqual([
      'data-not-in-volume db',
      'machine-tied db',
    ]);
  },
);
