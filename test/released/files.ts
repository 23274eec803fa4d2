// Runs the command on the files that users made with a release.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect } from 'vitest';
import { cli } from '../support/built.ts';
import { nodeFlags } from '../support/node-flags.ts';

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

function keysOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => keysOf(item, path));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, item]) => [
    `${path}.${key}`,
    ...keysOf(item, `${path}.${key}`),
  ]);
}

/** The keys of a released JSON file, at any depth, that today's output lacks. */
export function missingKeys(file: string, output: string): string[] {
  const keys = new Set(keysOf(JSON.parse(output)));
  return keysOf(JSON.parse(readFileSync(file, 'utf8'))).filter((key) => !keys.has(key));
}
