// `declare`, `local`, `export` and `readonly`. Their arguments are expanded as assignments.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { assignTo, type ExpandedAssignment, expandAssignment, expandElements } from '../assignments.ts';
import { attributes, declarationText, settingsText } from '../declaration-text.ts';
import { BuiltinError } from '../errors.ts';
import { fieldsOf, textOf, wordsOf } from '../expand.ts';
import { commandText } from '../parser/print.ts';
import type { Shell } from '../shell.ts';
import { parseArray, type WordNode } from '../syntax.ts';
import { isAssignable, splitSubscript } from '../variable-access.ts';
import { isName, itemsOf, ShellArray, type Variable } from '../variables.ts';

/** An expanded argument. All but `NAME=(...)` are strings. */
type Argument = string | ExpandedAssignment;

interface Declaration {
  readonly builtin: string;
  /** The letters after `-`, and those after `+`. */
  readonly on: Set<string>;
  readonly off: Set<string>;
}

const assignmentStart = /^([A-Za-z_]\w*(?:\[.*?\])?)(\+?)=/s;

export function isDeclaration(name: string): boolean {
  return ['declare', 'typeset', 'local', 'export', 'readonly'].includes(name);
}

export function* expandDeclared(shell: Shell, words: readonly WordNode[]): Fiber<readonly Argument[]> {
  const args: Argument[] = [];
  for (const word of words) {
    if (word.assignment !== undefined) args.push(yield* expandAssignment(shell, word.assignment));
    else if (!assignmentStart.test(word.text ?? '')) args.push(...(yield* fieldsOf(shell, [word])));
    else for (const each of wordsOf(shell, word)) args.push(yield* textOf(shell, each));
  }
  return args;
}

/** Creates the builtin `name` for calls whose arguments were expanded as ordinary words, not as assignments. */
export function declareBuiltin(name: string): (shell: Shell, args: readonly string[]) => Fiber<number> {
  return (shell, args) => declare(shell, name, args);
}

export function* declare(shell: Shell, builtin: string, args: readonly Argument[]): Fiber<number> {
  if (builtin === 'local' && !shell.isInFunction) throw new BuiltinError('can only be used in a function');
  const operands = [...args];
  const declaration = takeOptions(builtin, operands);
  const { on } = declaration;
  const names = operands.map((each) => (typeof each === 'string' ? each : each.name));
  if (on.has('f') || on.has('F')) return yield* declareFunctions(shell, declaration, names);
  if (operands.length === 0) return yield* showAll(shell, declaration);
  if (on.has('p') && !onlyMarks(declaration)) return yield* show(shell, builtin, names);
  let status = 0;
  for (const operand of operands) {
    const problem = yield* declareVariable(shell, declaration, operand);
    if (problem === undefined) continue;
    yield* shell.printError(problem);
    status = 1;
  }
  return status;
}

/** Whether the builtin is `export` or `readonly`. Unlike the others, these create no local variables. */
function onlyMarks({ builtin }: Declaration): boolean {
  return builtin === 'export' || builtin === 'readonly';
}

/** Removes the options from the arguments. */
function takeOptions(builtin: string, args: Argument[]): Declaration {
  const [on, off] = [new Set<string>(), new Set<string>()];
  for (let [word] = args; typeof word === 'string' && /^[-+]./.test(word); [word] = args) {
    args.shift();
    if (word === '--') break;
    for (const letter of word.slice(1)) {
      if (!'aAfFgilnprtux'.includes(letter)) throw new BuiltinError(`-${letter}: invalid option`, 2);
      (word.startsWith('-') ? on : off).add(letter);
    }
  }
  if (builtin === 'export') (on.delete('n') ? off : on).add('x');
  if (builtin === 'readonly') on.add('r');
  return { builtin, on, off };
}

function assignmentOf(operand: Argument): ExpandedAssignment | undefined {
  if (typeof operand !== 'string') return operand;
  const [start, name = '', plus] = assignmentStart.exec(operand) ?? [];
  return start === undefined ? undefined : { name, append: plus === '+', value: operand.slice(start.length) };
}

/** Declares one variable. Returns an error message on failure. */
function* declareVariable(
  shell: Shell,
  declaration: Declaration,
  operand: Argument,
): Fiber<string | undefined> {
  const { builtin, on, off } = declaration;
  const assignment = assignmentOf(operand);
  const target = assignment?.name ?? String(operand);
  const [name] = splitSubscript(target);
  if (!isName(onlyMarks(declaration) ? target : name))
    return `${builtin}: \`${target}': not a valid identifier`;
  const variable = variableOf(shell, declaration, name);
  const { value } = assignment ?? variable;
  if (on.has('n') && typeof value === 'string' && !isAssignable(value))
    return `${builtin}: \`${value}': invalid variable name for name reference`;
  if (variable.readonly && (assignment !== undefined || off.has('r')))
    return `${onlyMarks(declaration) ? '' : `${builtin}: `}${name}: readonly variable`;
  if ((on.has('a') || on.has('A')) && (assignment !== undefined || !onlyMarks(declaration))) {
    const conversion = on.has('A') ? 'indexed to associative' : 'associative to indexed';
    if (!makeArray(variable, on.has('A'))) return `${builtin}: ${name}: cannot convert ${conversion} array`;
  }
  setAttributes(variable, declaration);
  if (assignment !== undefined)
    yield* assignTo(shell, yield* withQuotedArray(shell, assignment, variable), variable);
  // Set last, so that this command can still assign the value.
  if (on.has('r')) variable.readonly = true;
  return undefined;
}

function variableOf({ variables, isInFunction }: Shell, declaration: Declaration, name: string): Variable {
  const { on, off } = declaration;
  if (onlyMarks(declaration)) return variables.findOrCreate(name);
  // No local variable may hide a global one that is read-only.
  const isGlobal =
    on.has('g') || !isInFunction || (variables.isGlobal(name) && variables.own(name)?.readonly);
  const own = isGlobal ? variables.global(name) : variables.local(name);
  return own.reference && !on.has('n') && !off.has('n') ? variables.findOrCreate(name) : own;
}

/** Converts a variable to an array. Returns false if it is already an array of the other kind. */
function makeArray(variable: Variable, isAssociative: boolean): boolean {
  const { value } = variable;
  if (value instanceof ShellArray) return value.isAssociative === isAssociative;
  variable.isBareArray = value === undefined;
  variable.value = new ShellArray(isAssociative, itemsOf(value).entries);
  return true;
}

/** If a string such as `'(a b)'` is assigned to an array, parses and expands it into items, as bash does. */
function* withQuotedArray(
  shell: Shell,
  assignment: ExpandedAssignment,
  variable: Variable,
): Fiber<ExpandedAssignment> {
  const { name, value } = assignment;
  if (typeof value !== 'string' || !isName(name) || !(variable.value instanceof ShellArray))
    return assignment;
  const words = parseArray(value);
  return words === undefined ? assignment : { ...assignment, value: yield* expandElements(shell, words) };
}

function setAttributes(variable: Variable, { on, off }: Declaration): void {
  if (on.has('x') || off.has('x')) variable.exported = !off.has('x');
  if (on.has('i') || off.has('i')) variable.integer = !off.has('i');
  if (on.has('n') || off.has('n')) variable.reference = !off.has('n');
  if (off.has('u') || off.has('l')) variable.letters = undefined;
  if (on.has('u')) variable.letters = 'upper';
  if (on.has('l')) variable.letters = 'lower';
}

function* declareFunctions(
  shell: Shell,
  { builtin, on, off }: Declaration,
  names: readonly string[],
): Fiber<number> {
  const all = [...(on.has('x') ? shell.exportedFunctions : shell.functions.keys())].sort((a, b) =>
    a < b ? -1 : 1,
  );
  let status = 0;
  for (const name of names.length === 0 ? all : names) {
    const body = shell.functions.get(name);
    if (body === undefined) {
      if (builtin === 'export') yield* shell.printError(`export: ${name}: not a function`);
      status = 1;
    } else if (on.has('x') && names.length > 0) shell.exportedFunctions.add(name);
    else if (off.has('x')) shell.exportedFunctions.delete(name);
    else if (on.has('F')) yield* shell.write(1, names.length === 0 ? `declare -f ${name}\n` : `${name}\n`);
    else if (!on.has('r')) yield* shell.write(1, `${commandText(body)}\n`);
  }
  return status;
}

function* showAll(shell: Shell, { builtin, on }: Declaration): Fiber<number> {
  const { variables } = shell;
  if (on.size === 0 && builtin !== 'local') {
    yield* shell.write(1, settingsText(variables.all));
    return 0;
  }
  const letters = [...on].filter((letter) => letter !== 'p' && letter !== 'g');
  const names = variables.all
    .filter(
      ([, variable]) =>
        letters.length === 0 || letters.some((letter) => attributes(variable).includes(letter)),
    )
    .map(([name]) => name);
  return yield* show(
    shell,
    builtin,
    builtin === 'local' ? names.filter((name) => variables.isLocal(name)) : names,
  );
}

function* show(shell: Shell, builtin: string, names: readonly string[]): Fiber<number> {
  let status = 0;
  for (const name of names) {
    const variable = shell.variables.own(name);
    if (variable === undefined) {
      yield* shell.printError(`${builtin}: ${name}: not found`);
      status = 1;
    } else yield* shell.write(1, `${declarationText(name, variable)}\n`);
  }
  return status;
}
