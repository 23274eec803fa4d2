// Begins a command of a script: pushes its parts on the shell's stack, or starts its processes.

import { matchesShellPattern } from '../../text/pattern.ts';
import { FileError, noSuchFile } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Output, Program, Shell, Streams } from '../state.ts';
import { createPipe, type System } from '../system.ts';
import { builtinTools } from '../tools/tools.ts';
import { builtins, otherBuiltins } from './builtins.ts';
import { expandPattern, expandText, expandWords, setVariable } from './expand.ts';
import type { Command, Redirection, SimpleCommand } from './syntax.ts';

/** @returns the program that replaces the shell, if any */
export function beginCommand(
  system: System,
  shell: Shell,
  command: Command,
  isTested: boolean,
): Program | undefined {
  const { stack } = shell;
  const run = (inner: Command, tested = isTested): void => {
    stack.push({ kind: 'run', command: inner, isTested: tested });
  };
  const isChecked = command.kind === 'simple' || command.kind === 'pipeline' || command.kind === 'subshell';
  if (isChecked && !isTested && shell.options.has('errexit')) stack.push({ kind: 'check' });
  switch (command.kind) {
    case 'simple':
      return beginSimple(system, shell, command);
    case 'sequence':
      for (const inner of command.commands.toReversed()) run(inner);
      break;
    case 'and':
    case 'or': {
      const [yes, no] = command.kind === 'and' ? [command.right, undefined] : [undefined, command.right];
      stack.push({ kind: 'branch', yes, no, resets: false, isTested });
      run(command.left, true);
      break;
    }
    case 'not':
      stack.push({ kind: 'negate' });
      run(command.command, true);
      break;
    case 'if':
      stack.push({ kind: 'branch', yes: command.yes, no: command.no, resets: true, isTested });
      run(command.condition, true);
      break;
    case 'while':
    case 'until':
      stack.push({ kind: 'turn', loop: command, status: 0, isTested });
      run(command.condition, true);
      break;
    case 'for': {
      const values = expandWords(system, shell, command.words).reverse();
      shell.status = 0;
      stack.push({ kind: 'for', loop: command, values, isTested });
      break;
    }
    case 'case': {
      const text = expandText(system, shell, command.word);
      const item = command.items.find(({ patterns }) =>
        patterns.some((pattern) => matchesShellPattern(text, expandPattern(system, shell, pattern))),
      );
      if (item === undefined) shell.status = 0;
      else run(item.body);
      break;
    }
    case 'redirected':
      if (redirect(system, shell, command.redirections)) run(command.command);
      break;
    case 'substitute':
      run(command.command);
      stack.push({ kind: 'substitute', remaining: command.substitutions, outputs: [], pipe: undefined });
      break;
    case 'subshell':
      stack.push({ kind: 'join', pids: [fork(system, shell, command.command, {}, isTested)] });
      break;
    case 'background':
      shell.lastJob = fork(system, shell, command.command, { stdin: createPipe() });
      shell.status = 0;
      break;
    case 'pipeline':
      stack.push({ kind: 'join', pids: forkPipeline(system, shell, command.commands, isTested) });
  }
  shell.outputs = [];
  return undefined;
}

/** Runs a command in a subshell, and returns its process ID. */
export function fork(
  system: System,
  shell: Shell,
  command: Command,
  streams: Partial<Streams>,
  isTested = false,
): number {
  const subshell: Shell = {
    ...shell,
    variables: new Map(shell.variables),
    options: new Set(shell.options),
    traps: new Map(),
    signals: [],
    isInteractive: false,
    outputs: [],
    stack: [{ kind: 'run', command, isTested }],
  };
  return system.spawn(subshell, { ...system.proc.streams, ...streams });
}

function forkPipeline(
  system: System,
  shell: Shell,
  commands: readonly Command[],
  isTested: boolean,
): number[] {
  let { stdin } = system.proc.streams;
  return commands.map((command, index) => {
    const pipe = createPipe();
    const stdout: Output = index < commands.length - 1 ? { kind: 'pipe', pipe } : system.proc.streams.stdout;
    const pid = fork(system, shell, command, { stdin, stdout }, isTested);
    stdin = pipe;
    return pid;
  });
}

function beginSimple(system: System, shell: Shell, command: SimpleCommand): Program | undefined {
  const { proc } = system;
  const argv = expandArguments(system, shell, command);
  const [name, ...args] = argv;
  const env = new Map(proc.env);
  const traced: string[] = [];
  for (const assignment of command.assignments) {
    const value = expandText(system, shell, assignment.value);
    if (name === undefined) setVariable(system, shell, assignment.name, value);
    else env.set(assignment.name, value);
    if (shell.options.has('xtrace')) traced.push(`${assignment.name}=${quote(value)}`);
  }
  if (shell.options.has('xtrace')) system.warn(['+', ...traced, ...argv.map(quote)].join(' '));
  const isLast = shell.stack.every(({ kind }) => kind === 'check') && shell.traps.size === 0;
  const depth = shell.stack.length;
  const isRedirected = redirect(system, shell, command.redirections);
  // An assignment has the status of its last command substitution.
  if (isRedirected && name === undefined && shell.outputs.length === 0) shell.status = 0;
  shell.outputs = [];
  if (!isRedirected || name === undefined) return undefined;
  if (otherBuiltins.has(name)) throw new NotSimulated(`the shell's ${name}`);
  const builtin = builtins.get(name);
  const tool = builtinTools.get(name);
  if (builtin !== undefined) shell.status = builtin(system, shell, args);
  else if (tool !== undefined) shell.status = tool(system, args);
  else if (name === 'exec' && args.length === 0) {
    // The redirections stay.
    shell.stack.length = depth;
    shell.status = 0;
  } else if (name === 'exec' || isLast) {
    for (const [key, value] of env) proc.env.set(key, value);
    if (name === 'exec') return { kind: 'start', argv: args, caller: `${shell.name}: exec: line 0` };
    return { kind: 'start', argv, caller: shell.name };
  } else {
    const pid = system.spawn({ kind: 'start', argv, caller: shell.name }, proc.streams, env);
    shell.stack.push({ kind: 'join', pids: [pid] });
  }
  return undefined;
}

/** The arguments of `export` are not split, like the values of assignments. */
function expandArguments(system: System, shell: Shell, { words }: SimpleCommand): readonly string[] {
  const name = expandWords(system, shell, words.slice(0, 1));
  return [
    ...name,
    ...words.slice(1).flatMap((word) => {
      const isAssignment = name[0] === 'export' && word[1]?.kind === 'text' && word[1].text === '=';
      return isAssignment ? expandText(system, shell, word) : expandWords(system, shell, [word]);
    }),
  ];
}

function quote(text: string): string {
  return text === '' || /[^\w%+,./:@-]/.test(text) ? `'${text}'` : text;
}

/**
 * Redirects the shell's streams until the command that follows has ended.
 * @returns false if a file cannot be opened, which it reports
 */
function redirect(system: System, shell: Shell, redirections: readonly Redirection[]): boolean {
  const { proc } = system;
  if (redirections.length > 0) shell.stack.push({ kind: 'restore', streams: proc.streams });
  for (const { descriptor, operator, target } of redirections) {
    const name = expandText(system, shell, target).replace(/^~(?=\/)/, proc.env.get('HOME') ?? '~');
    try {
      if (operator === '<') proc.streams = { ...proc.streams, stdin: system.openInput(name) };
      else {
        if (operator === '>&' && !/^[12]$/.test(name)) throw new NotSimulated(`the redirection >&${name}`);
        const output = system.open(operator === '>&' ? `/dev/fd/${name}` : name, operator === '>>');
        proc.streams = { ...proc.streams, [descriptor === 1 ? 'stdout' : 'stderr']: output };
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const [verb, missing] =
        operator === '<' ? ['open', 'no such file'] : ['create', 'nonexistent directory'];
      system.warn(
        `${shell.name}: can't ${verb} ${name}: ${error.message === noSuchFile ? missing : error.message}`,
      );
      shell.status = 1;
      return false;
    }
  }
  return true;
}
