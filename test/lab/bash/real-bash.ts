// Runs bash snippets in real bash and in swarmlab, each in a shell and a folder of its own.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { needs } from '../../support/installed.ts';
import { runScript } from '../../support/run-script.ts';

/** For each snippet its output, errors and exit status. */
export interface Outputs {
  readonly expected: readonly string[];
  readonly found: readonly string[];
}

const between = '-- end of a piece --';

function outputs(text: string): readonly string[] {
  return text.split(`${between}\n`).slice(0, -1);
}

export async function runInBoth(pieces: readonly string[]): Promise<Outputs> {
  needs('gnu');
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-pieces-'));
  try {
    const all = pieces.map(
      (_, i) =>
        `mkdir f${i}; cd f${i}; bash ../piece${i}.sh 2>&1 </dev/null; echo "status $?"; cd ..; echo '${between}'\n`,
    );
    for (const [i, piece] of pieces.entries()) writeFileSync(join(folder, `piece${i}.sh`), piece);
    writeFileSync(join(folder, 'all.sh'), all.join(''));
    const expected = outputs(spawnSync('bash', ['all.sh'], { cwd: folder, encoding: 'utf8' }).stdout);
    for (const i of pieces.keys()) rmSync(join(folder, `f${i}`), { recursive: true, force: true });
    let printed = '';
    const print = (text: string): void => {
      printed += text;
    };
    await runScript(join(folder, 'all.sh'), { seed: '1', out: print, err: print });
    return { expected, found: outputs(printed) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
