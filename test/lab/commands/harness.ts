// Test harness that runs `lab` and `docker` commands in a session and captures their output and exit code.

import { splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { lab } from '../../../src/lab/commands/lab.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { dockerHost, type Terminal } from '../../../src/lab/session/terminal.ts';
import { docker } from '../../../src/simulation/docker/docker.ts';
import { FileError } from '../../../src/simulation/docker/process.ts';
import type { Fiber } from '../../../src/simulation/engine/fiber.ts';
import { hour } from '../../../src/simulation/model/duration.ts';

export interface CommandResult {
  readonly exitCode: number;
  readonly out: string;
  readonly err: string;
}

export class CommandHarness {
  readonly session: Session;
  readonly files = new Map<string, string>();
  /** Ctrl-C has been pressed. */
  interrupted = false;
  /** The virtual time at which Ctrl-C is pressed, in microseconds. */
  interruptAt = Number.POSITIVE_INFINITY;

  constructor(managers = 3, workers = 2) {
    this.session = new Session({ seed: '7', cluster: { managers, workers }, fresh: false });
  }

  /** Runs a `lab` command line, given without the word `lab`, to completion. */
  lab(line: string): CommandResult {
    return this.#run((terminal) => lab(splitCommandLine(line), this.session, terminal));
  }

  docker(line: string): CommandResult {
    return this.#run((terminal) => docker(splitCommandLine(line), dockerHost(this.session, terminal)));
  }

  /** The world's digest, which changes with every event. */
  get digest(): string {
    return this.session.swarm.world.digest;
  }

  #run(command: (terminal: Terminal) => Fiber<number>): CommandResult {
    let out = '';
    let err = '';
    const terminal: Terminal = {
      out: (text) => {
        out += text;
      },
      err: (text) => {
        err += text;
      },
      stdin: () => '',
      readFile: (path) => {
        const text = this.files.get(path);
        if (text === undefined) throw new FileError(`open ${path}: no such file or directory`);
        return text;
      },
      writeFile: (path, text) => {
        if (path.startsWith('/nowhere/')) throw new FileError(`open ${path}: no such file or directory`);
        this.files.set(path, text);
      },
      env: new Map(),
      cwd: '/',
      interrupted: () => this.interrupted || this.session.swarm.world.now >= this.interruptAt,
    };
    const task = this.session.fibers.start(command(terminal));
    const limit = this.session.swarm.world.now + hour;
    while (task.end === undefined && this.session.fibers.step(limit)) {}
    if (task.end === undefined) throw new Error('the command has not ended within an hour');
    if ('error' in task.end) throw task.end.error;
    return { exitCode: task.end.result, out, err };
  }
}
