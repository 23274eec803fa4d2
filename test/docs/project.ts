// A temporary project with swarmlab installed, in which the examples of one page run.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../support/builds.ts';
import { cli } from '../support/built.ts';
import { runScript } from '../support/run-script.ts';
import { environmentIn, install, writeIn } from './installation.ts';

export interface Result {
  readonly exitCode: number | null;
  /** stdout and stderr, in the order of writing. */
  readonly output: string;
}

/** `swarmlab check` prints these lines only if the machine is slow or busy. */
const slowCheckProgress = /^(?:Searching for fixes .*|.*: (?:round \d+, )?failure \d+ of \d+)\n/gm;

export class Project {
  readonly folder = mkdtempSync(join(tmpdir(), 'swarmlab-page-'));

  constructor() {
    install(this.folder, cli);
    symlinkSync(join(root, 'sim-scenarios'), join(this.folder, 'sim-scenarios'), 'junction');
  }

  /** Returns the file's path. */
  write(name: string, text: string, mode = 0o644): string {
    return writeIn(this.folder, name, text, mode);
  }

  /** Runs a command line in the real bash. */
  run(command: string): Result {
    const { status, stdout } = spawnSync('bash', ['-c', `exec 2>&1; ${command}`], {
      cwd: this.folder,
      encoding: 'utf8',
      env: environmentIn(this.folder),
    });
    return { exitCode: status, output: stdout.replace(slowCheckProgress, '') };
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
