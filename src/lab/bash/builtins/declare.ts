// `declare`, `local`, `export`, `readonly` and `unset`. The arguments of the first four are parsed as
// assignments.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { assignmentIn, assignTo } from '../assignments.ts';
import { ShellError } from '../errors.ts';
import { fieldsOf, textOf } from '../expand.ts';
import { trace } from '../interpreter.ts';
import { attributes } from '../parameters.ts';
import { quoteIfNeeded } from '../quote.ts';
import type { Shell } from '../shell.ts';
import { type Assignment, commandText, parseBash, type WordNode } from '../syntax.ts';
import { keyOf } from '../variable-access.ts';
import { ShellArray, type Variable } from '../variables.ts';

const names: ReadonlySet<string> = new Set(['declare', 'typeset', 'local', 'export', 'readonly']);

export function isDeclaration({ parts }: WordNode): boolean {
  const [part, ...more] = parts;
  return part?.type === 'Literal' && more.length === 0 && names.has(part.value);
}

export function* declareWords(shell: Shell, name: string, args: readonly WordNode[]): Fiber<number> {
  const given: (Assignment | string)[] = [];
  for (const word of args) {
    const assignment = assignmentIn(word);
    if (assignment === undefined) given.push(...(yield* fieldsOf(shell, [word])));
    else if (assignment.value === null) given.push(assignment);
    else given.push({ ...assignment, value: quotedText(yield* textOf(shell, assignment.value)) });
  }
  const shown = given.map((each) =>
    quoteIfNeeded(
      typeof each === 'string' ? each : `${each.name}=${each.value ? plainText(each.value) : '(...)'}`,
    ),
  );
  yield* trace(shell, [name, ...shown].join(' '));
  return yield* declare(shell, name, given);
}

function quotedText(value: string): WordNode {
  return { type: 'Word', parts: [{ type: 'SingleQuoted', value }] };
}

function plainText({ parts }: WordNode): string {
  return parts.map((part) => (part.type === 'SingleQuoted' ? part.value : '')).join('');
}

/** The same builtins, for arguments that are already expanded. */
export function declareBuiltin(name: string): (shell: Shell, args: readonly string[]) => Fiber<number> {
  return (shell, args) => declare(shell, name, args);
}

/** `NAME=value` that came from an expansion or from quotes. The value is not expanded again, except `(...)` for an array. */
function expandedAssignment(text: string, isArray: boolean): Assignment | undefined {
  const [, name, plus, value = ''] = /^([A-Za-z_]\w*(?:\[[^\]]*\])?)(\+?)=(.*)$/s.exec(text) ?? [];
  if (name === undefined) return undefined;
  if (isArray && /^\(.*\)$/s.test(value)) {
    const [command] = parseBash(text).statements[0]?.pipelines[0]?.commands ?? [];
    if (command?.type === 'SimpleCommand') return command.assignments[0];
  }
  return { type: 'Assignment', name, append: plus === '+', value: quotedText(value), array: null };
}

function* declare(shell: Shell, name: string, given: readonly (Assignment | string)[]): Fiber<number> {
  const set = new Set<string>();
  const unset = new Set<string>();
  const rest: (Assignment | string)[] = [];
  for (const each of given) {
    if (typeof each !== 'string' || !/^[-+]\w+$/.test(each) || rest.length > 0) {
      if (each !== '--') rest.push(each);
    } else for (const letter of each.slice(1)) (each.startsWith('-') ? set : unset).add(letter);
  }
  if (name === 'export') set.add(set.has('n') ? 'X' : 'x');
  if (name === 'export' && set.has('n')) set.delete('n');
  if (name === 'readonly') set.add('r');
  if (name === 'local' && !shell.isInFunction) throw new ShellError('local: can only be used in a function');
  if (set.has('f') || set.has('F')) return yield* functions(shell, name, set, rest);
  if (set.has('p') || rest.length === 0) return yield* show(shell, name, set, rest);
  let status = 0;
  for (const word of rest) {
    const each =
      typeof word === 'string' ? (expandedAssignment(word, set.has('a') || set.has('A')) ?? word) : word;
    const target = typeof each === 'string' ? each : each.name;
    const base = target.replace(/\[.*\]$/s, '');
    if (!/^[A-Za-z_]\w*$/.test(base)) {
      yield* shell.printError(`${name}: \`${target}': not a valid identifier`);
      status = 1;
      continue;
    }
    const isLocal = (name === 'local' || name === 'declare' || name === 'typeset') && shell.isInFunction;
    const variable = isLocal && !set.has('g') ? shell.variables.local(base) : variableOf(shell, base, set);
    if (variable.readonly === true && typeof each !== 'string') {
      const prefix = name === 'export' || name === 'readonly' ? '' : `${name}: `;
      yield* shell.printError(`${prefix}${base}: readonly variable`);
      status = 1;
      continue;
    }
    if (set.has('A') && !(variable.value instanceof ShellArray)) variable.value = new ShellArray(true);
    if (set.has('a') && !(variable.value instanceof ShellArray)) {
      variable.value =
        variable.value === undefined ? new ShellArray(false) : ShellArray.list([variable.value]);
    }
    mark(variable, set, unset);
    if (typeof each !== 'string') yield* assignTo(shell, each, variable);
    // Set last, so that this command can still assign the value.
    if (set.has('r')) variable.readonly = true;
  }
  return status;
}

/** With `-n`, the nameref itself changes, not its target. */
function variableOf(shell: Shell, name: string, set: ReadonlySet<string>): Variable {
  return set.has('n') ? shell.variables.local(name) : shell.variables.findOrCreate(name);
}

function mark(variable: Variable, set: ReadonlySet<string>, unset: ReadonlySet<string>): void {
  if (set.has('x')) variable.exported = true;
  if (unset.has('x') || set.has('X')) variable.exported = false;
  if (set.has('i')) variable.integer = true;
  if (unset.has('i')) variable.integer = false;
  if (set.has('n')) variable.reference = true;
  if (set.has('u')) variable.letters = 'upper';
  if (set.has('l')) variable.letters = 'lower';
}

function* functions(
  shell: Shell,
  name: string,
  set: ReadonlySet<string>,
  given: readonly (Assignment | string)[],
): Fiber<number> {
  const wanted =
    given.length === 0 ? [...shell.functions.keys()] : given.filter((each) => typeof each === 'string');
  let status = 0;
  for (const each of wanted) {
    const body = shell.functions.get(each);
    if (body === undefined) {
      if (name === 'export') yield* shell.printError(`export: ${each}: not a function`);
      status = 1;
    } else if (name === 'export') shell.exportedFunctions.add(each);
    else if (set.has('F')) yield* shell.write(1, given.length === 0 ? `declare -f ${each}\n` : `${each}\n`);
    else yield* shell.write(1, `${commandText(body)}\n`);
  }
  return status;
}

function* show(
  shell: Shell,
  name: string,
  set: ReadonlySet<string>,
  given: readonly (Assignment | string)[],
): Fiber<number> {
  const { all } = shell.variables;
  const wanted =
    given.length > 0
      ? given.map((each) => (typeof each === 'string' ? each : each.name))
      : all
          .filter(
            ([, variable]) => (!set.has('x') || variable.exported) && (!set.has('r') || variable.readonly),
          )
          .map(([each]) => each);
  let status = 0;
  for (const each of wanted) {
    const variable = shell.variables.find(each);
    if (variable === undefined) {
      yield* shell.printError(`${name}: ${each}: not found`);
      status = 1;
    } else yield* shell.write(1, `declare -${attributes(variable) || '-'} ${each}${valueText(variable)}\n`);
  }
  return status;
}

function valueText({ value }: Variable): string {
  const text = (item: string): string =>
    /\p{Cc}/u.test(item) ? quoteIfNeeded(item) : `"${item.replace(/["\\$`]/g, '\\$&')}"`;
  if (value === undefined) return '';
  if (typeof value === 'string') return `=${text(value)}`;
  const items = value.entries.map(([key, item]) => `[${quoteIfNeeded(key)}]=${text(item)}`);
  return `=(${items.join(' ')}${value.isAssociative && items.length > 0 ? ' ' : ''})`;
}

export function* unset(shell: Shell, args: readonly string[]): Fiber<number> {
  const isFunction = args[0] === '-f';
  let status = 0;
  for (const name of args.filter((arg) => !/^-[fvn]$/.test(arg))) {
    const [, base = '', subscript] = /^(\w+)\[(.*)\]$/s.exec(name) ?? [];
    if (subscript !== undefined) yield* unsetItem(shell, base, subscript);
    else if (isFunction || (shell.variables.find(name) === undefined && args[0] !== '-v'))
      shell.functions.delete(name);
    else if (shell.variables.find(name)?.readonly === true) {
      yield* shell.printError(`unset: ${name}: cannot unset: readonly variable`);
      status = 1;
    } else shell.variables.unset(name);
  }
  return status;
}

function* unsetItem(shell: Shell, name: string, subscript: string): Fiber<void> {
  const value = shell.variables.find(name)?.value;
  if (!(value instanceof ShellArray)) return;
  if (subscript === '@' || subscript === '*') return shell.variables.unset(name);
  value.delete(yield* keyOf(shell, name, subscript));
}
