// Runs the replicated job from docs/guides/many-machines.md: it completes, and each task runs a different shard.

import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { needs } from '../../support/installed.ts';
import { runScript } from '../../support/run-script.ts';

const page = readFileSync(new URL('../../../docs/guides/many-machines.md', import.meta.url), 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-job-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a replicated job runs each shard once', async () => {
  needs('posix');
  const [create = ''] = /^docker service create --name check(?:.*\\\n)*.*$/m.exec(page) ?? [];
  const script = join(folder, 'job.sh');
  writeFileSync(
    script,
    `set -e
lab image registry.example/shop --exit 0 --after 1m
${create} >/dev/null
test "$(docker service ps -q -f desired-state=complete check | wc -l)" -eq 16
for node in $(docker node ls --format '{{.Hostname}}'); do
  docker --context $node ps -aq | xargs -r docker --context $node inspect --format '{{json .Config}}'
done
`,
  );
  let out = '';
  let err = '';
  const { exitCode } = await runScript(script, {
    seed: '1',
    invariants: true,
    out: (text) => {
      out += text;
    },
    err: (text) => {
      err += text;
    },
  });
  expect([exitCode, err]).toEqual([0, '']);
  // What the command of each container would run.
  const npx = join(folder, 'npx');
  writeFileSync(npx, '#!/bin/sh\necho "$@"\n');
  chmodSync(npx, 0o755);
  const shards = out
    .trim()
    .split('\n')
    .map((line) => {
      const { Env, Cmd } = JSON.parse(line);
      const env = Object.fromEntries(Env.map((entry: string) => entry.split('=')));
      const [command = '', ...args] = Cmd;
      const path = `${folder}:${process.env.PATH}`;
      return spawnSync(command, args, { env: { ...env, PATH: path }, encoding: 'utf8' }).stdout;
    });
  const expected = Array.from(
    { length: 16 },
    (_, i) => `--no swarmlab campaign shop.sh --seeds 1..4000 --shard ${i + 1}/16 --json\n`,
  );
  expect(shards.sort()).toEqual(expected.sort());
});
