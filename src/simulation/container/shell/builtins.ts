// The builtins of the shell in containers that change the shell's own state, such as `cd`, `export` and `set`.

import { attempt, ParseFailure } from '../../model/failure.ts';
import { parseSignal } from '../../model/signal.ts';
import { noSuchFile } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Shell } from '../state.ts';
import type { System } from '../system.ts';
import { setVariable } from './expand.ts';
import { parseScript } from './parse.ts';
import { ShellError } from './syntax.ts';

/**
 * Returns the exit status. A builtin that has to wait pushes an item on the shell's stack, which sets the status later.
 */
type Builtin = (system: System, shell: Shell, args: readonly string[]) => number;

const optionNames: ReadonlyMap<string, string> = new Map([
  ['e', 'errexit'],
  ['u', 'nounset'],
  ['x', 'xtrace'],
]);

/** Applies leading options such as `-eu` and `-o pipefail`, and returns the other arguments. */
export function applyOptions({ options }: Shell, args: readonly string[], ignored = ''): string[] {
  const rest = [...args];
  while (/^[-+]\w+$/.test(rest[0] ?? '')) {
    const [sign, ...letters] = rest.shift() ?? '';
    for (const letter of letters.filter((each) => !ignored.includes(each))) {
      const name = letter === 'o' ? (rest.shift() ?? '') : (optionNames.get(letter) ?? `-${letter}`);
      if (![...optionNames.values(), 'pipefail'].includes(name))
        throw new NotSimulated(`the shell option ${name}`);
      if (sign === '-') options.add(name);
      else options.delete(name);
    }
  }
  return rest;
}

/** Drops the items of the shell's stack from index `depth` on, and undoes their redirections. */
export function unwind({ proc }: System, { stack }: Shell, depth: number): void {
  for (const item of stack.splice(depth).reverse()) if (item.kind === 'restore') proc.streams = item.streams;
}

function numberOf(builtin: string, text: string): number {
  if (!/^\d+$/.test(text)) throw new ShellError(`${builtin}: line 0: Illegal number: ${text}`);
  return Number(text);
}

function leaveLoop(name: 'break' | 'continue'): Builtin {
  return (system, shell, [count = '1']) => {
    const loops = shell.stack.flatMap(({ kind }, depth) => (kind === 'while' || kind === 'for' ? depth : []));
    const depth = loops.at(-Math.min(numberOf(name, count), loops.length));
    if (depth !== undefined) unwind(system, shell, name === 'break' ? depth : depth + 1);
    return 0;
  };
}

const exit: Builtin = (system, shell, [code]) => {
  const status = code === undefined ? shell.status : numberOf('exit', code) % 256;
  unwind(system, shell, 0);
  return status;
};

const cd: Builtin = (system, shell, [name = system.proc.env.get('HOME') ?? '/']) => {
  const path = system.path(name);
  const entry = system.files.find(path);
  if (entry?.kind !== 'folder') {
    system.warn(`${shell.name}: cd: line 0: can't cd to ${name}: ${entry ? 'Not a directory' : noSuchFile}`);
    return 2;
  }
  system.proc.cwd = path;
  setVariable(system, shell, 'PWD', path);
  return 0;
};

const exportVariables: Builtin = ({ proc: { env } }, { variables }, args) => {
  if (args.length === 0 || args[0]?.startsWith('-')) throw new NotSimulated('export without names');
  for (const arg of args) {
    const [, name = '', given] = /^([^=]*)(?:=(.*))?$/s.exec(arg) ?? [];
    if (!/^[A-Za-z_]\w*$/.test(name)) throw new ShellError(`export: line 0: ${name}: bad variable name`);
    const value = given ?? variables.get(name);
    variables.delete(name);
    if (value !== undefined) env.set(name, value);
  }
  return 0;
};

const unset: Builtin = ({ proc: { env } }, { variables }, names) => {
  for (const name of names) if (!env.delete(name)) variables.delete(name);
  return 0;
};

const set: Builtin = (_system, shell, args) => {
  if (args.length === 0) throw new NotSimulated('set without arguments');
  const rest = applyOptions(shell, args);
  if (rest.length > 0) shell.args = rest[0] === '--' ? rest.slice(1) : rest;
  return 0;
};

const shift: Builtin = (_system, shell, [text = '1']) => {
  const count = numberOf('shift', text);
  if (count > shell.args.length) return 1;
  shell.args = shell.args.slice(count);
  return 0;
};

const trap: Builtin = (system, shell, [action, ...signals]) => {
  if (action === undefined || signals.length === 0)
    throw new NotSimulated('trap without a command and a signal');
  for (const name of signals) {
    const signal = /^(?:0|EXIT)$/i.test(name) ? 0 : attempt(ParseFailure, () => parseSignal(name));
    if (signal === undefined) {
      system.warn(`${shell.name}: trap: line 0: ${name}: invalid signal specification`);
      return 1;
    }
    if (action === '-') shell.traps.delete(signal);
    else shell.traps.set(signal, action);
  }
  return 0;
};

const wait: Builtin = (_system, shell, args) => {
  if (args.some((arg) => !/^\d+$/.test(arg))) throw new NotSimulated(`wait ${args.join(' ')}`);
  shell.stack.push({ kind: 'wait', pids: args.map(Number) });
  return 0;
};

const read: Builtin = (_system, shell, args) => {
  const names = args.filter((arg) => arg !== '-r');
  const option = names.find((name) => name.startsWith('-'));
  if (option !== undefined) throw new NotSimulated(`read ${option}`);
  shell.stack.push({ kind: 'read', names: names.length > 0 ? names : ['REPLY'] });
  return 0;
};

const source: Builtin = (system, shell, [name = '']) => {
  if (system.files.find(system.path(name))?.kind !== 'file') {
    throw new ShellError(`.: line 0: can't open '${name}': ${noSuchFile}`);
  }
  shell.stack.push({ kind: 'run', command: parseScript(system.readFile(name)), isTested: false });
  return 0;
};

export const builtins: ReadonlyMap<string, Builtin> = new Map([
  [':', () => 0],
  ['.', source],
  ['source', source],
  ['break', leaveLoop('break')],
  ['continue', leaveLoop('continue')],
  ['cd', cd],
  ['exit', exit],
  ['export', exportVariables],
  ['read', read],
  ['set', set],
  ['shift', shift],
  ['trap', trap],
  ['unset', unset],
  ['wait', wait],
]);

/** Builtins of a real shell that are missing here. They fail as "not simulated" instead of "not found". */
export const otherBuiltins: ReadonlySet<string> = new Set(
  'alias bg command declare eval fg getopts hash history jobs let local readonly return times type ulimit umask'.split(
    ' ',
  ),
);
