// Exports a test with `swarmlab run --export`, and runs the exported script in swarmlab's own shell.

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { RunFlags } from '../../../src/apps/cli/run/flags.ts';
import { runCommand } from '../../../src/apps/cli/run/run.ts';
import { captured } from '../../apps/cli/captured.ts';
import { withSteps } from '../../support/report-steps.ts';
import { runScript } from '../../support/run-script.ts';

export const swarmFile = readFileSync(
  new URL('../../../sim-scenarios/real-swarm/in-swarmlab.bash', import.meta.url),
  'utf8',
);

/** A folder that ends with the test. `swarm.bash` describes the simulated machines. */
export class Folder {
  readonly path = mkdtempSync(join(tmpdir(), 'swarmlab export '));

  constructor() {
    onTestFinished(() => rmSync(this.path, { recursive: true }));
    this.write('swarm.bash', swarmFile);
  }

  write(name: string, text: string): string {
    writeFileSync(join(this.path, name), text, { mode: 0o755 });
    return join(this.path, name);
  }

  /** Writes `out.sh`. `script` is undefined if the export was refused. */
  async export(name: string, text: string, flags: RunFlags = {}) {
    const out = join(this.path, 'out.sh');
    const file = this.write(name, text);
    const result = await captured(() =>
      runCommand(file, { export: out, quiet: true, ...withSteps(), ...flags }),
    );
    return { ...result, script: existsSync(out) ? readFileSync(out, 'utf8') : undefined };
  }

  async simulate(script: string, seed = '1') {
    let output = '';
    const print = (text: string): void => {
      output += text;
    };
    const { exitCode } = await runScript(this.write('staging.sh', script), { seed, out: print, err: print });
    return { exitCode, output };
  }
}

export const confirm = 'bash out.sh swarm.bash --yes';

/** What the script has measured, by property. */
export function verdictsIn(output: string): Record<string, string> {
  const blocks = output.matchAll(/^(.*)\n {2}swarmlab: .*\n {2}this swarm: +([^,\n]*)/gm);
  return Object.fromEntries(Array.from(blocks, ([, property, verdict]) => [property, verdict]));
}
