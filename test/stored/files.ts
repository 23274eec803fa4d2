// Runs the command on the files that users made with a release.

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, vi } from 'vitest';
import { inProcess } from '../apps/cli/in-process.ts';

export function filesOf(release: string) {
  const released = join(import.meta.dirname, release);
  /** A copy, in which the command runs and writes. */
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-released-'));
  cpSync(released, folder, { recursive: true });
  afterAll(() => rmSync(folder, { recursive: true }));

  beforeAll(() => {
    vi.stubEnv('TMPDIR', folder).stubEnv('XDG_STATE_HOME', folder);
    return () => vi.unstubAllEnvs();
  });

  const swarmlab = (...args: readonly string[]) => inProcess(args, folder);

  /** Loads a session and types `input`. Returns the output lines, with one space between columns. */
  async function shell(session: string, input: string): Promise<string[]> {
    writeFileSync(join(folder, session), gunzipSync(readFileSync(join(released, `${session}.gz`))));
    const { code, out, err } = await inProcess(['shell', '--load', session, '--speed', 'max'], folder, input);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    return out.split('\n').map((line) => line.replace(/ +/g, ' ').trim());
  }

  /** Writes a copy of a file in which `postgres` has the password that it lacks, and returns its name. */
  function withPassword(file: string): string {
    const text = readFileSync(join(released, file), 'utf8');
    writeFileSync(
      join(folder, `corrected-${file}`),
      text.replace(/ postgres[:"]/, ' -e POSTGRES_PASSWORD=x$&'),
    );
    return `corrected-${file}`;
  }

  return { released, folder, swarmlab, shell, withPassword };
}
