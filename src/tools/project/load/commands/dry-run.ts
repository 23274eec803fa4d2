// Runs a script of a project in the simulated shell, without a swarm, to learn what it deploys. The script expects the
// user's server, so the shell is lenient: failed checks do not stop the script, and unknown programs succeed.

import { LimitExceeded, LoopControl } from '../../../../lab/bash/errors.ts';
import { FileSystemError, type FileTree } from '../../../../lab/bash/files.ts';
import { evaluate } from '../../../../lab/bash/interpreter.ts';
import { Processes } from '../../../../lab/bash/processes.ts';
import { createShell, locate, runScript } from '../../../../lab/bash/programs.ts';
import type { Call, Interceptor, Shell, ShellProgram, System } from '../../../../lab/bash/shell.ts';
import { AbsentKeyboard, Printer } from '../../../../lab/bash/streams.ts';
import { launcherPrograms } from '../../../../lab/bash/tools/launchers.ts';
import { filePrograms } from '../../../../lab/bash/tools/small-tools.ts';
import { Tools } from '../../../../lab/bash/tools/tools.ts';
import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { attempt } from '../../../../simulation/model/failure.ts';
import { scriptHost } from '../stack-file.ts';
import { counter, type FolderCopy, withoutRequirements } from './copy.ts';
import { DockerRecorder, type Recording } from './docker.ts';
import { make } from './make.ts';

export interface DryRunContext {
  readonly copy: FolderCopy;
  /** The text of each stack file, by its path. */
  readonly stackFiles: ReadonlyMap<string, string>;
  /** The environment variables that the user has given. */
  readonly variables: ReadonlyMap<string, string>;
  /** How many more steps all runs together may take. */
  steps: number;
}

/** A run ends after this many commands and turns, so that no script can keep the loader busy. */
const maxSteps = 40_000;

/** Parsing a script takes time too. */
const charactersPerStep = 20;

/** @param cwd relative to the project's folder */
export function dryRun(script: string, cwd: string, setting: DryRunContext): Recording {
  const { copy, stackFiles, variables } = setting;
  const unread = copy.charactersRead;
  const docker = new DockerRecorder(copy, stackFiles);
  const tools = new Tools();
  const system = systemOf(copy, docker, tools);
  system.processes.start((proc) => {
    const env = new Map([['HOME', '/root'], ['USER', 'root'], ...variables]);
    const shell = createShell(system, proc, {
      name: 'bash',
      env,
      host: scriptHost,
      cwd: `${copy.root}/${cwd}`.replace(/\/$/, ''),
    });
    shell.descriptors.set(0, new AbsentKeyboard());
    for (const descriptor of [1, 2]) shell.descriptors.set(descriptor, new Printer(() => {}));
    return runScript(shell, withoutRequirements(script), { name: 'bash' });
  });
  let turns = 0;
  const steps = (): number => turns + system.commands + (copy.charactersRead - unread) / charactersPerStep;
  try {
    for (; steps() < Math.min(maxSteps, setting.steps); turns += 1) {
      if (system.processes.advance()) continue;
      if (!tools.isWaiting) break;
      tools.runNext();
    }
  } catch (error) {
    if (!(error instanceof LimitExceeded || error instanceof RangeError)) throw error;
  }
  setting.steps -= steps();
  return docker.recording;
}

function systemOf(copy: FolderCopy, docker: DockerRecorder, tools: Tools): System {
  const programs = new Map<string, ShellProgram>([
    ...tools.programs,
    ...filePrograms,
    ...launcherPrograms,
    ...docker.programs,
    ['make', make],
    ['ssh', ssh],
    ['hostname', printing(scriptHost)],
    ['id', printing('0')],
  ]);
  const files = copy.files(programs.keys());
  return {
    processes: new Processes(),
    commands: 0,
    filesOf: () => files,
    resolveHost: (host) => host,
    now: () => 0,
    dateOn: () => 0,
    draw: counter(),
    program: (name) => programs.get(name),
    interceptor: new LenientInterceptor(copy, files, docker),
    takeInterrupt: () => false,
    history: () => [],
    evaluate,
  };
}

function printing(line: string): ShellProgram {
  return function* ({ output }) {
    yield* output.write(`${line}\n`);
    return 0;
  };
}

/** Runs the remote command locally, because the server is assumed to have the project's files too. */
function* ssh({ args, input, shell }: Call): Fiber<number> {
  const host = args.findIndex(
    (word, i) => !word.startsWith('-') && !/^-\w*[ipolFJL]$/.test(args[i - 1] ?? ''),
  );
  const command = args.slice(host + 1).join(' ');
  return yield* runScript(shell, command || (yield* input.all()), { name: 'bash' });
}

/** A loop counts as endless once it has reached the same `sleep` or `exit` this often without deploying anything. */
const maxVisits = 20;

class LenientInterceptor implements Interceptor {
  readonly #copy: FolderCopy;
  readonly #files: FileTree;
  readonly #docker: DockerRecorder;
  readonly #visits = new Map<string, number>();

  constructor(copy: FolderCopy, files: FileTree, docker: DockerRecorder) {
    this.#copy = copy;
    this.#files = files;
    this.#docker = docker;
  }

  *run(shell: Shell, [name = '', ...args]: readonly string[], program: Fiber<number>): Fiber<number> {
    relax(shell);
    if (name === 'sleep' && shell.loops > 0 && this.#isStuck(shell)) throw new LoopControl('break', 1);
    if (name === 'lab') this.#docker.recording.isTest = true;
    if (name === 'envsubst')
      this.#docker.rendering = { ...this.#docker.rendering, env: shell.variables.exported };
    if (name.includes('/')) this.#provide(shell, name);
    if (/^(?:bash|sh|cat)$/.test(name)) this.#provide(shell, args[0]);
    return 'problem' in locate(shell, name) ? 0 : yield* program;
  }

  *runBuiltin(shell: Shell, [name, ...args]: readonly string[], builtin: Fiber<number>): Fiber<number> {
    if (name === 'exit' && Number(args[0]) > 0 && !this.#isStuck(shell)) return 0;
    if (name === 'cd' || name === 'pushd') this.#provide(shell, args[0], true);
    if (name === 'source' || name === '.') this.#provide(shell, args[0]);
    const status = yield* builtin;
    if (name === 'read' && status !== 0 && /\by(?:es)?\/n/i.test(args.join(' ')))
      shell.assign(args.findLast((word) => /^[a-z_]\w*$/i.test(word)) ?? 'REPLY', 'y');
    relax(shell);
    return status;
  }

  #provide(shell: Shell, word: string | undefined, isFolder = false): void {
    if (word === undefined || word.startsWith('-')) return;
    attempt(FileSystemError, () => this.#copy.provide(this.#files, shell.path(word), isFolder));
  }

  #isStuck({ source, line, frames }: Shell): boolean {
    const callers = frames.map((frame) => frame.line);
    const key = [source, line, ...callers, this.#docker.recording.deploys.length].join(':');
    const visits = (this.#visits.get(key) ?? 0) + 1;
    this.#visits.set(key, visits);
    return visits >= maxVisits;
  }
}

function relax({ options }: Shell): void {
  options.delete('errexit');
  options.delete('nounset');
}
