// Runs a script of a test in a folder of its own.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runScript } from '../../src/run/script.ts';

/** @param files beside the script, by their paths @returns what the script printed, on both streams together and on the standard one */
export async function runWith(script: string, files: Readonly<Record<string, string>> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-script-'));
  for (const [path, text] of Object.entries({ ...files, 'script.sh': script })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  let [out, all] = ['', ''];
  const outcome = await runScript(join(folder, 'script.sh'), {
    seed: '1',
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
