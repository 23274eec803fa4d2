// Runs an exported script in the real bash, with mocks of docker, ssh and curl, and a HOME and TMPDIR of its own.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { onTestFinished } from 'vitest';
import { needs } from '../../support/installed.ts';

export const solo = 'lab cluster --managers 1 --workers 0 --seed 1\n';

/** A swarm of one machine, `solo`. The mocks log every call but the runner's probes. */
export class MockSwarm {
  readonly root = mkdtempSync(join(tmpdir(), 'swarmlab-mock-'));

  constructor() {
    needs('gnu');
    onTestFinished(() => rmSync(this.root, { recursive: true }));
    const log = `echo "\${0##*/} $*" >>${this.root}/calls`;
    this.write(
      'bin/docker',
      `#!/usr/bin/env bash
case "$3 $4" in
  'info --format') echo 'solo true id1' ;;
  'node inspect') echo 'id1 solo manager active ready true' ;;
  'node ls') if [[ $5 == -q ]]; then echo id1; else echo solo,Ready,Leader; fi ;;
  'ps --filter' | 'events --filter' | 'service ls') ;;
  cp*) ln -s ${this.root}/home/.docker/config.json "$5" ;;
  login*) echo login >"\${DOCKER_CONFIG:-$HOME/.docker}/config.json" ;;
  *) ${log} ;;
esac\n`,
    );
    for (const name of ['ssh', 'curl']) this.write(`bin/${name}`, `#!/usr/bin/env bash\n${log}\n`);
    this.write(
      'swarm.bash',
      `declare -A engines=([solo]=unix://${this.root}/mock)\nrun_on() { ssh "root@$1" "$2"; }\n`,
    );
    this.write('calls', '');
    this.write('home/.docker/config.json', 'intact');
    mkdirSync(join(this.root, 'tmp'));
  }

  write(name: string, text: string): void {
    mkdirSync(dirname(join(this.root, name)), { recursive: true });
    writeFileSync(join(this.root, name), text, { mode: 0o755 });
  }

  read(name: string): string {
    return readFileSync(join(this.root, name), 'utf8');
  }

  /** The mocks never change, so the script does not wait for them to settle. */
  run(
    script: string | undefined,
    cwd: string,
    flags = ['--yes'],
    env: Record<string, string> = {},
    output: number | 'pipe' = 'pipe',
  ) {
    if (script === undefined) throw new Error('the export was refused');
    const { root } = this;
    this.write('out.sh', script.replace(/main "\$@"\n$/, 'settle() { :; }\n$&'));
    const { status, stdout, stderr } = spawnSync('bash', [`${root}/out.sh`, `${root}/swarm.bash`, ...flags], {
      cwd,
      encoding: 'utf8',
      stdio: ['ignore', output, output],
      env: { PATH: `${root}/bin:${process.env.PATH}`, HOME: `${root}/home`, TMPDIR: `${root}/tmp`, ...env },
    });
    return { status, output: stdout + stderr };
  }
}
