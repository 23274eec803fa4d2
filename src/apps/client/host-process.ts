// Runs a user's command as a real process, and ends all processes that it starts. No other module runs such a command.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';
import { setTimeout } from 'node:timers/promises';
import crossSpawn from 'cross-spawn';
import { ScenarioFailure } from '../../lab/base/failure.ts';

/** An exit code, or the name of a signal. */
export type ExitStatus = number | NodeJS.Signals;

const isWindows = process.platform === 'win32';

/**
 * A shell script that waits until its input closes, which also happens if swarmlab is killed. It then kills the
 * processes of the program's Unix session (`$1`) and their descendants. Killing the process group is not enough:
 * `timeout` leaves the group, and `setsid` leaves the session. Each process is stopped first, so that its children can
 * still be found. The pgrep of macOS has no -s, so there the group is used.
 * If the input closes without a line, swarmlab is gone, so the script also removes the program's folder (`$2`).
 */
const reaper = `
  end() { kill -s STOP "$1" || return; for child in $(pgrep -P "$1"); do end "$child"; done; kill -s KILL "$1"; }
  read -r line
  kill -s STOP -- "-$1"
  for pid in $(pgrep -s "$1" || pgrep -g "$1"); do end "$pid"; done
  kill -s KILL -- "-$1"
  [ -n "$line" ] || rm -rf -- "$2"`;

/**
 * How long output is still read after the end, in milliseconds. A process that has left the session may keep
 * the pipes open.
 */
const drainTime = 500;

export interface Surroundings {
  readonly env: NodeJS.ProcessEnv;
  /** A temporary folder, which is removed if swarmlab is killed while the process runs. */
  readonly folder: string;
}

export class HostProcess {
  /** Resolves once all processes of the program have ended. Rejects with a ScenarioFailure if it cannot be started. */
  readonly ended: Promise<ExitStatus>;
  /** Resolves as soon as the first process has ended. */
  readonly exited: Promise<unknown>;
  readonly #child: ChildProcess;
  readonly #reaper: ChildProcess | undefined;

  /** @param onOutput gets standard output and standard error */
  constructor(
    [file = '', ...args]: readonly string[],
    { env, folder }: Surroundings,
    onOutput: (text: string) => void,
  ) {
    // On Windows, `spawn` cannot start a batch file such as npm.
    const child = crossSpawn(file, args, { env, stdio: ['ignore', 'pipe', 'pipe'], detached: !isWindows });
    this.#child = child;
    if (!isWindows && child.pid !== undefined)
      this.#reaper = spawn('/bin/sh', ['-c', reaper, 'swarmlab', String(child.pid), folder], {
        stdio: ['pipe', 'ignore', 'ignore'],
        detached: true,
      });
    // Ignore a failed write to the reaper. `#watch` notices when the reaper has exited.
    this.#reaper?.stdin?.on('error', () => {});
    for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', onOutput);
    this.exited = new Promise((resolve) => child.on('exit', resolve).on('error', resolve));
    this.ended = this.#watch(file);
  }

  /** Signals the first process only, as Docker does when it stops a container. */
  terminate(): void {
    if (isWindows) this.kill();
    else this.#child.kill('SIGTERM');
  }

  kill(): void {
    const { pid, exitCode } = this.#child;
    if (!isWindows) this.#reap();
    else if (exitCode === null) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore' });
  }

  #reap(): void {
    const input = this.#reaper?.stdin;
    if (input?.writable) input.end('now\n');
  }

  async #watch(file: string): Promise<ExitStatus> {
    const child = this.#child;
    const closed = new Promise((resolve) => child.on('close', resolve));
    // Kill the first process when the reaper ends, in case the reaper was killed or could not be started.
    const killFirst = (): boolean => child.kill('SIGKILL');
    const reaped = this.#reaper && once(this.#reaper, 'exit').then(killFirst, killFirst);
    await once(child, 'exit').catch((error: NodeJS.ErrnoException) => {
      throw new ScenarioFailure(`${file} cannot be started: ${startProblem(file, error)}`);
    });
    this.#reap();
    await reaped;
    await Promise.race([closed, setTimeout(drainTime, undefined, { ref: false })]);
    for (const stream of [child.stdout, child.stderr]) stream?.destroy();
    return child.signalCode ?? child.exitCode ?? 1;
  }
}

function startProblem(file: string, { code, message }: NodeJS.ErrnoException): string {
  if (code === 'EACCES') return 'it is not executable. Use chmod +x, or put its interpreter first';
  if (code !== 'ENOENT') return message;
  if (/\s/.test(file))
    return 'there is no such program. Give each argument as a word of its own, or use sh -c';
  return /[/\\]/.test(file)
    ? 'there is no such file, or its first line names a missing interpreter'
    : `it is not on the PATH. For a file of this folder, write ./${file}`;
}
