// Runs the command on the files that users made with a release.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect } from 'vitest';
import { cli } from '../built.ts';
import { nodeFlags } from '../node-flags.ts';

export function filesOf(release: string) {
  const released = join(import.meta.dirname, release);
  /** For everything that the command writes. */
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-released-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  function swarmlab(args: readonly string[], input = '') {
    const env = { ...process.env, TMPDIR: folder, XDG_STATE_HOME: folder };
    return spawnSync(process.execPath, [...nodeFlags, cli, ...args], {
      cwd: released,
      env,
      input,
      encoding: 'utf8',
    });
  }

  /** Loads a session and types `input`. Returns the output lines, with one space between columns. */
  function shell(session: string, input: string): string[] {
    const file = join(folder, session);
    writeFileSync(file, gunzipSync(readFileSync(join(released, `${session}.gz`))));
    const { status, stdout, stderr } = swarmlab(['shell', '--load', file, '--speed', 'max'], input);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    return stdout.split('\n').map((line) => line.replace(/ +/g, ' ').trim());
  }

  return { released, folder, swarmlab, shell };
}
