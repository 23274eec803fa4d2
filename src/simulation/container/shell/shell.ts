// The shell in containers. It keeps what remains to be done on an explicit stack, and takes one item per step.

import { FileError } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Continuation, Output, Shell, Step, Wait } from '../state.ts';
import { createPipe, type System, waitForInput } from '../system.ts';
import { applyOptions, unwind } from './builtins.ts';
import { beginCommand, fork } from './commands.ts';
import { setVariable } from './expand.ts';
import { parseScript } from './parse.ts';
import { ShellError } from './syntax.ts';

const waitForChild: Wait = { kind: 'wait' };
const syntaxErrorStatus = 2;
/** Syntax of bash that the parser would take for something else. */
const bashSyntax = /(?:^|\s)[\w./-]*\{[^\s{}"']*(?:,|\.\.)[^\s{}"']*\}|\/dev\/tcp\/|\$\{?(?:SECONDS|BASH)/;

/** Starts `sh -c SCRIPT`, `sh FILE`, or `sh`, which reads commands from standard input. */
export function startShell(system: System, [program = 'sh', ...given]: readonly string[]): Step {
  const { proc } = system;
  const hasFlag = (letter: string): boolean => given.some((arg) => new RegExp(`^-[a-z]*${letter}`).test(arg));
  const options: Shell = newShell(program, proc.pid);
  const [first, ...rest] = applyOptions(options, given, 'cil').filter((arg, at) => at > 0 || arg !== '--');
  const isScriptGiven =
    first !== undefined && given.slice(0, given.indexOf(first)).some((arg) => /^-\w*c/.test(arg));
  proc.env.set('SHLVL', String(Number(proc.env.get('SHLVL') ?? 0) + 1));
  proc.env.set('PWD', proc.cwd);
  if (first === undefined) {
    if (hasFlag('c')) return fail(system, `${program}: -c requires an argument`);
    const isInteractive = proc.streams.stdin.pendingEnd !== undefined || hasFlag('i');
    return { ...options, isInteractive, stack: [{ kind: 'input', text: '', hasPrompted: false }] };
  }
  const [name = program, ...args] = isScriptGiven ? rest : [first, ...rest];
  try {
    const script = isScriptGiven ? first : system.readFile(first);
    if (program.endsWith('bash') && bashSyntax.test(script)) throw new NotSimulated('syntax of bash');
    return {
      ...options,
      name,
      args,
      stack: [{ kind: 'run', command: parseScript(script), isTested: false }],
    };
  } catch (error) {
    if (error instanceof FileError)
      return fail(system, `${program}: can't open '${first}': ${error.message}`);
    if (!(error instanceof ShellError)) throw error;
    if (program.endsWith('bash')) throw new NotSimulated('syntax of bash');
    return fail(system, `${name}: ${error.message}`);
  }
}

function newShell(name: string, pid: number): Shell {
  const collections = { variables: new Map(), options: new Set<string>(), traps: new Map(), signals: [] };
  const idle = { status: 0, lastJob: 0, outputs: [], stack: [] };
  return { kind: 'shell', name, pid, args: [], isInteractive: false, ...collections, ...idle };
}

function fail(system: System, message: string): number {
  system.warn(message);
  return syntaxErrorStatus;
}

export function stepShell(system: System, shell: Shell): Step {
  try {
    return step(system, shell) ?? shell;
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    abortCommand(system, shell, fail(system, `${shell.name}: ${error.message}`));
    return shell;
  }
}

/** An interactive shell returns to its prompt, and any other exits. */
export function abortCommand(system: System, shell: Shell, status: number): void {
  unwind(system, shell, 0);
  shell.status = status;
  if (shell.isInteractive) shell.stack.push({ kind: 'input', text: '', hasPrompted: false });
}

function step(system: System, shell: Shell): Step | undefined {
  const { stack, signals, traps } = shell;
  const next = stack.at(-1);
  // Traps run between commands.
  const isBetween =
    next === undefined || next.kind === 'input' || (next.kind === 'run' && shell.outputs.length === 0);
  const signal = isBetween ? (signals.shift() ?? (next === undefined ? 0 : undefined)) : undefined;
  const trap = signal === undefined ? undefined : traps.get(signal);
  if (trap !== undefined) {
    if (signal === 0) traps.delete(signal);
    stack.push(
      { kind: 'status', status: shell.status },
      { kind: 'run', command: parseScript(trap), isTested: false },
    );
    return undefined;
  }
  if (next === undefined) return shell.status;
  stack.pop();
  const result = proceed(system, shell, next);
  if (typeof result === 'object' && result.kind === 'wait') stack.push(next);
  return result;
}

/** If it returns a wait, the item is tried again. */
function proceed(system: System, shell: Shell, item: Continuation): Step | undefined {
  const { stack } = shell;
  switch (item.kind) {
    case 'run':
      return beginCommand(system, shell, item.command, item.isTested);
    case 'join':
      return join(system, shell, item.pids);
    case 'wait':
      return waitForJobs(system, shell, item.pids);
    case 'read':
      return readVariables(system, shell, item.names);
    case 'input':
      return readCommand(system, shell, item);
    case 'substitute':
      substitute(system, shell, item);
      break;
    case 'branch': {
      const command = shell.status === 0 ? item.yes : item.no;
      if (command !== undefined) stack.push({ kind: 'run', command, isTested: item.isTested });
      else if (item.resets) shell.status = 0;
      break;
    }
    case 'negate':
      shell.status = shell.status === 0 ? 1 : 0;
      break;
    case 'while':
      stack.push({ ...item, kind: 'turn', status: shell.status });
      stack.push({ kind: 'run', command: item.loop.condition, isTested: true });
      break;
    case 'turn': {
      const { loop, isTested } = item;
      if ((shell.status === 0) !== (loop.kind === 'while')) shell.status = item.status;
      else stack.push({ kind: 'while', loop, isTested }, { kind: 'run', command: loop.body, isTested });
      break;
    }
    case 'for': {
      const value = item.values.pop();
      if (value === undefined) break;
      setVariable(system, shell, item.loop.name, value);
      stack.push(item, { kind: 'run', command: item.loop.body, isTested: item.isTested });
      break;
    }
    case 'restore':
      system.proc.streams = item.streams;
      break;
    case 'check':
      if (shell.status !== 0) unwind(system, shell, 0);
      break;
    case 'status':
      shell.status = item.status;
  }
  return undefined;
}

function join({ proc: { children } }: System, shell: Shell, pids: readonly number[]): Wait | undefined {
  const codes = pids.map((pid) => children.get(pid));
  if (codes.includes(undefined)) return waitForChild;
  for (const pid of pids) children.delete(pid);
  shell.status = (shell.options.has('pipefail') ? codes.findLast((code) => code !== 0) : codes.at(-1)) ?? 0;
  return undefined;
}

function waitForJobs(system: System, shell: Shell, given: readonly number[]): Wait | undefined {
  const { children } = system.proc;
  const [signal] = shell.signals;
  const pids = given.length > 0 ? given.filter((pid) => children.has(pid)) : [...children.keys()];
  if (signal !== undefined) shell.status = 128 + signal;
  else if (join(system, shell, pids) !== undefined) return waitForChild;
  else if (given.length === 0) shell.status = 0;
  else if (pids.length === 0) shell.status = 127;
  return undefined;
}

function readVariables(system: System, shell: Shell, names: readonly string[]): Wait | undefined {
  const line = system.read('line');
  if (line === undefined) return waitForInput;
  let rest = line.trim();
  for (const [index, name] of names.entries()) {
    const value = index === names.length - 1 ? rest : (/^\S*/.exec(rest)?.[0] ?? '');
    setVariable(system, shell, name, value);
    rest = rest.slice(value.length).trimStart();
  }
  shell.status = line.endsWith('\n') ? 0 : 1;
  return undefined;
}

function substitute(system: System, shell: Shell, item: Extract<Continuation, { kind: 'substitute' }>): void {
  const outputs = item.pipe === undefined ? [] : [...item.outputs, item.pipe.text.replace(/(?<!\n)\n+$/, '')];
  const [command, ...remaining] = item.remaining;
  if (command === undefined) {
    shell.outputs = outputs;
    return;
  }
  const pipe = createPipe();
  const stdout: Output = { kind: 'pipe', pipe };
  const pid = fork(system, shell, command, { stdout });
  shell.stack.push({ kind: 'substitute', remaining, outputs, pipe }, { kind: 'join', pids: [pid] });
}

function readCommand(
  system: System,
  shell: Shell,
  item: Extract<Continuation, { kind: 'input' }>,
): Wait | undefined {
  const { stack } = shell;
  if (shell.isInteractive && !item.hasPrompted) {
    system.write(system.proc.streams.stderr, item.text === '' ? promptOf(system) : '> ');
    stack.push({ ...item, hasPrompted: true });
    return undefined;
  }
  const line = system.read('line');
  if (line === undefined) return waitForInput;
  const text = item.text + line;
  if (text === '') {
    if (shell.isInteractive) system.warn('');
    return undefined;
  }
  try {
    if (line.endsWith('\\\n')) throw new ShellError('', true);
    const command = parseScript(text);
    stack.push({ kind: 'input', text: '', hasPrompted: false }, { kind: 'run', command, isTested: false });
  } catch (error) {
    if (!(error instanceof ShellError && error.isIncomplete) || line === '') throw error;
    stack.push({ kind: 'input', text, hasPrompted: false });
  }
  return undefined;
}

function promptOf({ proc: { cwd, env, user } }: System): string {
  const isHome = cwd !== '/' && cwd === env.get('HOME');
  return `${isHome ? '~' : cwd} ${user.uid === 0 ? '#' : '$'} `;
}
