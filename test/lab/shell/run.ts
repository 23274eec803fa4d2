// Runs a test script in a temporary folder.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Session } from '../../../src/lab/session/session.ts';
import { runScript, type ScriptOptions } from '../../support/run-script.ts';

/**
 * @param files files next to the script, by path
 * @returns the outcome, with standard output in `out` and both streams in `all`
 */
export async function runWith(
  script: string,
  files: Readonly<Record<string, string>> = {},
  {
    invariants = false,
    ...options
  }: Pick<ScriptOptions, 'invariants' | 'onSession' | 'strict'> & { seed?: string } = {},
) {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-script-'));
  for (const [path, text] of Object.entries({ ...files, 'script.sh': script })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  let [out, all] = ['', ''];
  const outcome = await runScript(join(folder, 'script.sh'), {
    seed: '1',
    invariants,
    ...options,
    out: (text) => {
      out += text;
      all += text;
    },
    err: (text) => {
      all += text;
    },
  });
  rmSync(folder, { recursive: true });
  return { ...outcome, out, all };
}

/** Runs a script, and returns its session too. */
export async function sessionAfter(script: string) {
  const sessions: Session[] = [];
  const { out } = await runWith(script, {}, { onSession: (each) => void sessions.push(each) });
  const [session] = sessions;
  if (session === undefined) throw new Error('the script has not started');
  return { session, out };
}
