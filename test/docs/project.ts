// A temporary project with swarmlab installed, in which the examples of one page run.

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import process from 'node:process';
import { quoted } from '../../src/lab/base/shell-words.ts';
import { root } from '../support/builds.ts';
import { cli } from '../support/built.ts';
import { nodeFlags } from '../support/node-flags.ts';
import { runScript } from '../support/run-script.ts';

export interface Result {
  readonly exitCode: number | null;
  /** stdout and stderr, in the order of writing. */
  readonly output: string;
}

export class Project {
  readonly folder = mkdtempSync(join(tmpdir(), 'swarmlab-page-'));

  constructor() {
    this.write(
      'node_modules/.bin/swarmlab',
      `#!/bin/sh\nexec node ${[...nodeFlags, cli].map(quoted).join(' ')} "$@"\n`,
      0o755,
    );
    const installed = join(this.folder, 'node_modules');
    mkdirSync(join(installed, 'swarmlab'));
    copyFileSync(join(root, 'package.json'), join(installed, 'swarmlab/package.json'));
    symlinkSync(dirname(cli), join(installed, 'swarmlab/dist'), 'junction');
    symlinkSync(join(root, 'sim-scenarios'), join(this.folder, 'sim-scenarios'), 'junction');
    for (const name of ['dockerode', 'fast-check', 'vitest', '.bin/vitest', '.bin/tsx'])
      symlinkSync(join(root, 'node_modules', name), join(installed, name), 'junction');
    // vitest would compile a linked package again, and the time limits of examples suit only an idle computer.
    copyFileSync(
      join(root, 'test/support/without-time-limits.ts'),
      join(this.folder, 'without-time-limits.ts'),
    );
    this.write(
      'vitest.config.js',
      `import { withoutTimeLimits } from './without-time-limits.ts';
      const server = { deps: { external: [/\\.js$/] } };
      export default { plugins: [withoutTimeLimits], test: { server, testTimeout: 0 } };`,
    );
    this.write('package.json', '{ "type": "module", "scripts": { "start": "swarmlab" } }\n');
  }

  /** Returns the file's path. */
  write(name: string, text: string, mode = 0o644): string {
    const path = join(this.folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode });
    return path;
  }

  /** Runs a command line in the real bash. */
  run(command: string): Result {
    const { status, stdout } = spawnSync('bash', ['-c', `exec 2>&1; ${command}`], {
      cwd: this.folder,
      encoding: 'utf8',
      env: {
        PATH: [join(this.folder, 'node_modules/.bin'), dirname(process.execPath), process.env.PATH].join(
          delimiter,
        ),
        HOME: this.folder,
        TMPDIR: this.folder,
        LANG: 'C.UTF-8',
        NO_COLOR: '1',
        npm_config_offline: 'true',
        npm_config_update_notifier: 'false',
      },
    });
    return { exitCode: status, output: stdout };
  }

  /** Runs a script in a simulated swarm. */
  async simulate(script: string): Promise<Result> {
    let output = '';
    const print = (text: string): void => {
      output += text;
    };
    const { exitCode, failure = '' } = await runScript(this.write('example.sh', script), {
      seed: '1',
      out: print,
      err: print,
    });
    return { exitCode, output: output + failure };
  }

  remove(): void {
    rmSync(this.folder, { recursive: true });
  }
}
