// Decides whether a typed command is "portable": it does the same in a script as at a terminal. It is not if it reads
// the keyboard, ends or reconfigures the shell, replaces the world, or is incomplete. The check is an allowlist, so
// anything unknown is not portable.

import { isUnfinished } from '../../bash/interact.ts';
import {
  type Command,
  type CommandNode,
  type Part,
  parseBash,
  type Redirection,
  ShellSyntaxError,
  type StatementNode,
  type WordNode,
} from '../../bash/syntax.ts';
import { isPrintable } from '../plan/input.ts';

/** A command's name and arguments; undefined for a word that is known only at run time. */
export type Words = readonly (string | undefined)[];

/** What a portable command does. */
export interface Effects {
  /** All simple commands, including those that `ssh`, `sudo` and the like run. */
  readonly calls: Words[];
  /** Whether the command sets variables or the working directory, which a background job could not pass on. */
  changesShell: boolean;
  /** Whether the command starts background jobs or waits for them. */
  usesJobs: boolean;
}

class NotPortable extends Error {}

function check(condition: boolean): asserts condition {
  if (!condition) throw new NotPortable();
}

/** @returns undefined if the command is not portable */
export function effectsOf(text: string): Effects | undefined {
  if (!isPrintable(text) || /^\^[CD]$/m.test(text) || isUnfinished(text)) return undefined;
  const effects: Effects = { calls: [], changesShell: false, usesJobs: false };
  try {
    visitStatements(parseBash(text).statements, true, effects);
    return effects;
  } catch (error) {
    if (error instanceof NotPortable || error instanceof ShellSyntaxError) return undefined;
    throw error;
  }
}

const setOf = (names: string): ReadonlySet<string> => new Set(names.split(/\s+/));

const neverReadInput =
  setOf(`: true false echo printf test [ pwd ls mkdir touch mv rm chmod date hostname uname whoami id nproc ip getent
  seq basename dirname sleep ping systemctl service help clear`);
const shellChangers = setOf('cd export unset');
/** Programs that read standard input unless they are given a file. */
const filters = setOf('cat head tail wc sort uniq base64 md5sum sha256sum');
/** Like `filters`, but their first operand is a pattern or a program. */
const programmedFilters = setOf('grep sed awk jq');
const alwaysReadInput = setOf('tee tr cut column envsubst');
/** Programs that run the command that follows their options. */
const wrappers = setOf('sudo timeout watch xargs ssh');
const worldChangers = setOf('cluster seed load-world');
const slowPrograms = setOf('docker curl wget sleep ping watch wait systemctl service');

/** Whether virtual time can pass during a call. */
export function takesTime([name = '', first = '']: Words): boolean {
  return slowPrograms.has(name) || (name === 'lab' && ['wait', 'load', 'node'].includes(first));
}

/** @param onKeyboard standard input is the terminal */
function visitStatements(statements: readonly StatementNode[], onKeyboard: boolean, effects: Effects): void {
  for (const { pipelines, background } of statements) {
    effects.usesJobs ||= background;
    for (const { commands } of pipelines) {
      for (const [i, command] of commands.entries()) visitCommand(command, onKeyboard && i === 0, effects);
    }
  }
}

function visitCommand(command: CommandNode, inherited: boolean, effects: Effects): void {
  const visitWords = (words: readonly WordNode[]): void => {
    for (const { parts } of words) visitParts(parts, inherited, effects);
  };
  visitWords(command.redirections.map(({ target }) => (target.type === 'HereDoc' ? target.content : target)));
  const onKeyboard = inherited && !command.redirections.some(replacesInput);
  const visit = (statements: readonly StatementNode[]): void =>
    visitStatements(statements, onKeyboard, effects);
  switch (command.type) {
    case 'SimpleCommand':
      visitWords([
        ...command.args,
        ...command.assignments.flatMap(({ value, array }) => array ?? value ?? []),
      ]);
      visitSimple(command, onKeyboard, effects);
      break;
    case 'Group':
    case 'Subshell':
      visit(command.body);
      break;
    case 'If':
      visit([
        ...command.clauses.flatMap(({ condition, body }) => [...condition, ...body]),
        ...(command.elseBody ?? []),
      ]);
      break;
    case 'For':
      effects.changesShell = true;
      visitWords(command.words ?? []);
      visit(command.body);
      break;
    case 'While':
    case 'Until': {
      // Require a `sleep`, because a busy loop fails only one line at a terminal, but the whole run in a script.
      const before = effects.calls.length;
      visit([...command.condition, ...command.body]);
      check(effects.calls.slice(before).some(([name]) => name === 'sleep'));
      break;
    }
    default:
      throw new NotPortable();
  }
}

function replacesInput({ fd, operator, target }: Redirection): boolean {
  if ((fd ?? 0) !== 0) return false;
  if (target.type === 'HereDoc' || operator === '<<<') return true;
  return operator === '<' && !namesInput(literalOf(target) ?? '-');
}

/** `-`, `--file=-`, `@-`, `/dev/stdin` and the like. */
function namesInput(word: string): boolean {
  return /(?:^|[=@]|^-c)-$|\/dev\/(?:stdin|fd)|-stdin$/.test(word);
}

/** Variables whose values differ between a terminal and a script. */
const shellVariables = /^(?:[-?!$_0]|SECONDS|LINENO|PIPESTATUS|SHELLOPTS|SHLVL|TERM|OLDPWD|BASH\w*)(?:\[|$)/;

function visitParts(parts: readonly Part[], onKeyboard: boolean, effects: Effects): void {
  for (const part of parts) {
    check(part.type !== 'BadSubstitution');
    if (part.type === 'DoubleQuoted') visitParts(part.parts, onKeyboard, effects);
    else if (part.type === 'CommandSubstitution' || part.type === 'ProcessSubstitution') {
      visitStatements(part.body.statements, onKeyboard, effects);
    } else if (part.type === 'BraceExpansion') {
      for (const item of part.items)
        if (item.type === 'Word') visitParts(item.word.parts, onKeyboard, effects);
    } else if (part.type === 'ArithmeticExpansion') {
      check(/^[a-z\d\s$+*/%-]*$/.test(part.expression.text));
      effects.changesShell = true;
    } else if (part.type === 'ParameterExpansion') {
      check(!shellVariables.test(part.parameter));
      if (part.operation?.type === 'DefaultValue') visitParts(part.operation.word.parts, onKeyboard, effects);
      else check(part.operation === null);
    }
  }
}

function visitSimple(
  { name, args, assignments }: Command<'SimpleCommand'>,
  onKeyboard: boolean,
  effects: Effects,
): void {
  // The script needs PATH for its own `lab wait` lines.
  const firstParts = args.map(({ parts }) => literalOf({ parts: parts.slice(0, 1) }, true));
  check(
    [...assignments.map((each) => each.name), ...firstParts].every((each) => !/^PATH\b/.test(each ?? '')),
  );
  if (name === null) effects.changesShell = true;
  else
    visitCall(
      [name, ...args].map((word) => literalOf(word)),
      onKeyboard,
      effects,
    );
}

function visitCall(words: Words, onKeyboard: boolean, effects: Effects): void {
  const [name, ...args] = words;
  check(name !== undefined);
  effects.calls.push(words);
  if (neverReadInput.has(name)) return;
  if (shellChangers.has(name)) effects.changesShell = true;
  else if (name === 'wait') effects.usesJobs = true;
  else if (wrappers.has(name)) visitWrapped(name, args, onKeyboard, effects);
  else {
    if (name === 'lab') check(args[0] !== undefined && !worldChangers.has(args[0]));
    const readsInput = mayReadInput(name, args);
    check(!(onKeyboard && readsInput));
  }
}

function visitWrapped(name: string, args: Words, onKeyboard: boolean, effects: Effects): void {
  check(!(onKeyboard && name === 'xargs'));
  // Options with values that are not numbers are rejected below, as unknown commands.
  const start = args.findIndex((arg) => !/^[-\d]/.test(arg ?? ''));
  check(start >= 0);
  const command = args.slice(name === 'ssh' ? start + 1 : start);
  if (name !== 'ssh' && name !== 'watch') visitCall(command, onKeyboard, effects);
  else {
    // These two join their arguments, and run the result as a script.
    check(command.length > 0 && !command.includes(undefined));
    visitStatements(parseBash(command.join(' ')).statements, onKeyboard, effects);
  }
}

/** @throws NotPortable for an unknown program */
function mayReadInput(name: string, args: Words): boolean {
  const namesStdin = args.some((arg) => namesInput(arg ?? ''));
  if (name === 'docker') return namesStdin || mayAsk(args);
  if (name === 'lab' || name === 'curl' || name === 'wget') return namesStdin;
  if (alwaysReadInput.has(name)) return true;
  check(filters.has(name) || programmedFilters.has(name));
  const operands = args.filter((arg) => !/^-[lnciqrvE]$|^-?\d+$/.test(arg ?? ''));
  const isPlain = operands.every((arg) => arg !== undefined && !arg.startsWith('-'));
  return namesStdin || !isPlain || operands.length < (filters.has(name) ? 1 : 2);
}

/** Whether a docker command can ask for a confirmation, a password or a key. */
function mayAsk(args: Words): boolean {
  const has = (...words: Words): boolean => args.some((arg) => words.includes(arg));
  const isUnknown =
    args.length > 0 &&
    (args[0] === undefined || (args[1] === undefined && args.length > 1 && isGroup(args[0])));
  return (
    isUnknown ||
    has('login', 'unlock') ||
    (has('prune') && !has('-f', '--force', '-af')) ||
    (has('network') && has('rm', 'remove') && has('ingress', undefined))
  );
}

function isGroup(word: string): boolean {
  return ['system', 'swarm', 'network', 'volume', 'image', 'container'].includes(word);
}

function literalOf({ parts }: { readonly parts: readonly Part[] }, isQuoted = false): string | undefined {
  const texts = parts.map((part) => {
    if (part.type === 'DoubleQuoted') return literalOf(part, true);
    if (part.type === 'Literal' && !isQuoted && /[*?(]|\[./.test(part.value)) return undefined;
    return part.type === 'Literal' || part.type === 'SingleQuoted' || part.type === 'Escaped'
      ? part.value
      : undefined;
  });
  return texts.includes(undefined) ? undefined : texts.join('');
}
