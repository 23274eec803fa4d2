// An exported script repairs its faults when a signal ends it. It runs in the real bash here, with a stand-in for docker.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { needs } from '../../support/installed.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { Folder } from './harness.ts';

const docker = `#!/usr/bin/env bash
case "$3 $4" in
  'info --format') echo 'solo true id1' ;;
  'node inspect') echo 'id1 solo manager active ready true' ;;
  'node ls') if [[ $5 == -q ]]; then echo id1; else echo solo,Ready,Leader; fi ;;
esac
`;
// The injection is still in progress when the signal comes.
const swarm = `declare -A engines=([solo]=unix:///nowhere)
isolate() { echo injecting >&3; read -r _ <&3; echo "isolate $1" >>calls; }
heal() { echo "heal $1" >>calls; }
`;

const toGroup = (pid: number, signal: NodeJS.Signals) => process.kill(-pid, signal);
// What remains of a signal to the group when bash loses it.
const toJobs = (pid: number, signal: NodeJS.Signals) =>
  spawnSync('bash', ['-c', `kill -s ${signal} $(</proc/${pid}/task/${pid}/children)`]);

const signals = [
  ['SIGINT', 'the whole process group', 130, toGroup],
  ['SIGTERM', 'the whole process group', 143, toGroup],
  ['SIGHUP', 'the whole process group', 129, toGroup],
  ['SIGINT', 'the jobs alone', 130, toJobs],
] as const;

test.each(tierItems(signals, { inGate: ([signal]) => signal === 'SIGINT' }))(
  '%s to %s',
  inBothTiers,
  async (signal, _, code, send) => {
    needs('gnu');
    const folder = new Folder();
    await folder.export('a.sh', 'lab cluster --managers 1 --workers 0', { faults: 'isolate leader for 10m' });
    folder.write('docker', docker);
    folder.write('swarm.bash', swarm);
    const child = spawn('bash', ['out.sh', 'swarm.bash', '--yes'], {
      cwd: folder.path,
      env: { PATH: folder.path + delimiter + process.env.PATH },
      detached: true,
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    });
    const [, , , channel] = child.stdio;
    if (child.pid === undefined || !channel || !('write' in channel)) throw new Error('bash has not started');
    const exited = once(child, 'exit');
    await once(channel, 'data');
    send(child.pid, signal);
    channel.write('\n');
    expect(await exited).toEqual([code, null]);
    expect(readFileSync(join(folder.path, 'calls'), 'utf8')).toBe('isolate solo\nheal solo\n');
  },
);
