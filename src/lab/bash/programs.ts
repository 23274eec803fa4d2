// Finds programs and script files on `PATH`, and starts a new shell for a script.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { decodeFile } from '../base/file-text.ts';
import { runShellToExit } from './lifecycle.ts';
import { optionLetters } from './option-names.ts';
import type { Process } from './processes.ts';
import type { Call, Shell, ShellProgram, System } from './shell.ts';
import { Shell as NewShell } from './shell.ts';
import { Input, Output, TextInput } from './streams.ts';
import { withProcessSubstitutions } from './substitute.ts';
import { parseScript, ShellSyntaxError } from './syntax.ts';

type Lookup =
  | { readonly path: string; readonly program: ShellProgram | undefined }
  | { readonly problem: string; readonly status: number };

const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Resolves a command name to a file, or to the error that bash prints. */
export function locate(shell: Shell, name: string): Lookup {
  const { files, system } = shell;
  if (name.includes('/')) {
    const path = shell.path(name);
    const node = files.find(path);
    if (node === undefined) return { problem: 'No such file or directory', status: 127 };
    if (node.kind !== 'file') return { problem: 'Is a directory', status: 126 };
    if ((node.mode & 0o111) === 0) return { problem: 'Permission denied', status: 126 };
    return { path: name, program: programAt(system, files.realPath(path) ?? path) };
  }
  const paths = filesOnPath(shell, name);
  const path = paths.find((each) => isExecutable(shell, each)) ?? paths[0];
  if (path !== undefined) return locate(shell, path);
  return { problem: system.whyNotInstalled?.(name) ?? 'command not found', status: 127 };
}

/** The files of this name in the folders of `PATH`, executable or not. */
export function filesOnPath(shell: Shell, name: string): readonly string[] {
  return (shell.variables.text('PATH') ?? defaultPath)
    .split(':')
    .map((folder) => `${folder.replace(/\/$/, '') || '.'}/${name}`)
    .filter((path) => shell.files.find(shell.path(path))?.kind === 'file');
}

export function isExecutable(shell: Shell, path: string): boolean {
  return ((shell.files.find(shell.path(path))?.mode ?? 0) & 0o111) !== 0;
}

/** Returns the built-in program at a path in `/bin` or `/usr/bin`. A script elsewhere may share its name. */
function programAt(system: System, path: string): ShellProgram | undefined {
  const [, name] = /^\/(?:usr\/)?bin\/([^/]+)$/.exec(path) ?? [];
  return name === undefined ? undefined : system.program(name);
}

/** How many simple commands a program counts as, for the loop limits. */
const programCost = 25;

/** Runs a command that is neither a function nor a builtin, and returns its status. */
export function runProgram(shell: Shell, name: string, args: readonly string[]): Fiber<number> {
  const program = locateAndRun(shell, name, args);
  return shell.system.interceptor?.run(shell, [name, ...args], program) ?? program;
}

function* locateAndRun(shell: Shell, name: string, args: readonly string[]): Fiber<number> {
  const found = locate(shell, name);
  if ('problem' in found) {
    const message = `${name}: ${found.problem}`;
    yield* shell.printError(message);
    shell.reportFailure({ status: found.status, words: [name, ...args], message });
    return found.status;
  }
  const { path, program } = found;
  shell.system.commands += programCost;
  return yield* withProcessSubstitutions(shell, args, () =>
    program === undefined ? runFile(shell, name, path, args) : program(callOf(shell, args)),
  );
}

function callOf(shell: Shell, args: readonly string[]): Call {
  const env = shell.variables.exported;
  env.set('HOSTNAME', env.get('HOSTNAME') ?? shell.host);
  const input = shell.descriptors.get(0);
  const output = (descriptor: number): Output => {
    const stream = shell.descriptors.get(descriptor);
    return stream instanceof Output ? stream : nowhere;
  };
  return {
    args,
    env: shell.system.givenVariables?.watched(env) ?? env,
    input: input instanceof Input ? input : new TextInput(''),
    output: output(1),
    errors: output(2),
    shell,
  };
}

const nowhere = new (class extends Output {
  print(): void {}
})();

/** Shells whose scripts are run as bash. */
const shells = /^(?:ba|da|a|k|z)?sh$/;

function* runFile(shell: Shell, name: string, path: string, args: readonly string[]): Fiber<number> {
  const text = decodeFile(shell.files.read(shell.path(path)));
  const interpreter = interpreterOf(text);
  if (interpreter !== undefined && !shells.test(interpreter)) {
    yield* shell.printError(
      shell.omit(name, { what: `${interpreter}: bad interpreter: not simulated in swarmlab` }),
    );
    return 126;
  }
  return yield* runScript(shell, text, { name: path, positional: args, options: shebangOptions(text) });
}

/** The options in a first line such as `#!/bin/bash -eu`, by their long names. */
export function shebangOptions(text: string): readonly string[] {
  const [, words = ''] = /^#!.*?sh[ \t]+(-.*)/.exec(text) ?? [];
  return [...words.matchAll(/(?<!\S)-(\w+)(?:(?<=o) +(\w+))?/g)].flatMap(([, letters = '', name]) =>
    [...letters].flatMap((letter) => (letter === 'o' ? name : optionLetters.get(letter)) ?? []),
  );
}

/** The interpreter in a script's `#!` line, if it has one: `bash` for `#!/usr/bin/env bash`. */
function interpreterOf(text: string): string | undefined {
  const [, path = '', words = ''] = /^#! *(\S+)(.*)/.exec(text) ?? [];
  if (path === '') return undefined;
  const command = path.endsWith('/env')
    ? (words
        .trim()
        .split(/\s+/)
        .find((word) => !word.startsWith('-')) ?? '')
    : path;
  return command.slice(command.lastIndexOf('/') + 1);
}

export interface ScriptStart {
  /** `$0`. */
  readonly name: string;
  readonly positional?: readonly string[];
  /** Shell options, by their long names. */
  readonly options?: readonly string[];
  readonly env?: ReadonlyMap<string, string>;
  /** Default: the machine of the calling shell. */
  readonly host?: string;
  readonly cwd?: string;
}

/** Runs a script in a new shell that inherits only what a child process would, and returns its status. */
export function* runScript(shell: Shell, text: string, start: ScriptStart): Fiber<number> {
  const env = start.env ?? shell.variables.exported;
  const { host = shell.host, cwd = shell.cwd } = start;
  const inner = createShell(shell.system, shell.proc, { ...start, env, host, cwd });
  for (const name of shell.exportedFunctions) {
    const body = shell.functions.get(name);
    if (body !== undefined) inner.functions.set(name, body);
    inner.exportedFunctions.add(name);
  }
  inner.handledDepth = shell.handledDepth;
  if (shells.test(start.name)) inner.caller = shell;
  inner.depth = shell.depth;
  inner.descriptors = shell.descriptors.copy();
  return yield* runShellToExit(inner, () =>
    runText(inner, savedByEditor.test(text) ? decodeFile(text) : text),
  );
}

/**
 * Distinguishes a script file from a `bash -c` command, whose carriage returns are data: a file has a byte
 * order mark, a leading comment or a final CR.
 */
const savedByEditor = /^(?:\ufeff|\udcff\udcfe|\udcfe\udcff|#)|\r$/;

/** Creates a shell in its initial state. */
export function createShell(
  system: System,
  proc: Process,
  start: ScriptStart &
    Required<Pick<ScriptStart, 'env' | 'host' | 'cwd'>> & { readonly isInteractive?: boolean },
): Shell {
  const { name, host, cwd, env, positional = [], options = [], isInteractive = false } = start;
  const shell = new NewShell(system, proc, { name, host, cwd, isInteractive, ...ids(system, proc) });
  for (const [variable, value] of env)
    Object.assign(shell.variables.findOrCreate(variable), { value, exported: true });
  const set = (variable: string, value: string) => shell.variables.set(variable, value);
  shell.variables.findOrCreate('HOSTNAME').value ??= host;
  shell.variables.findOrCreate('PWD').exported = true;
  set('PWD', cwd);
  set('IFS', ' \t\n');
  set('OPTIND', '1');
  set('PS4', '+ ');
  shell.variables.findOrCreate('OLDPWD').exported = true;
  set('OSTYPE', 'linux-gnu');
  set('MACHTYPE', 'x86_64-pc-linux-gnu');
  set('HOSTTYPE', 'x86_64');
  set('BASH', '/bin/bash');
  set('BASH_VERSION', '5.2.15(1)-release');
  set('SHLVL', String(Number(env.get('SHLVL') ?? 0) + 1));
  shell.positional = positional;
  for (const option of options) shell.options.add(option);
  return shell;
}

/** A second shell in the same process gets its own process ID. */
function ids(system: System, proc: Process): { readonly id: number; readonly mainId: number } {
  const id = proc.hasShell ? system.processes.newId() : proc.pid;
  proc.hasShell = true;
  return { id, mainId: id };
}

/**
 * Parses and runs a script.
 * @returns its status; 2 for a syntax error
 */
export function* runText(shell: Shell, text: string): Fiber<number> {
  try {
    return yield* shell.system.evaluate(shell, parseScript(text));
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    yield* shell.write(2, `${shell.source}: line ${error.line}: ${error.message}\n`);
    return 2;
  }
}
