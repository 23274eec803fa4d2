// Expands the assignments, arguments and redirections of one command to their possible values, for audit.ts.

import type { Assignment, Command, CommandNode, ScriptNode, WordNode } from '../../../lab/bash/syntax.ts';
import { assign, declarations } from './builtins.ts';
import { isHarmless } from './commands.ts';
import { type Context, Unsafe } from './context.ts';
import { expandArgument, expandArguments, expandText } from './expand.ts';
import { checkWrite, includeNamed } from './files.ts';
import { outputOf, settingsFrom } from './outputs.ts';
import {
  anyName,
  anyText,
  anyWords,
  combinations,
  inherited,
  inheritedIn,
  isKnown,
  itemsOf,
  plain,
  quoteMark,
  separator,
  union,
  unknown,
  type Values,
  withoutRepeats,
} from './values.ts';

type SimpleCommand = Command<'SimpleCommand'>;

export function assignedBy({ name, value, array, append }: Assignment, context: Context): Values {
  const values =
    array === null
      ? expandText(value ?? { parts: [] }, context)
      : expandArguments(array, context).map((list) => (list.includes(']=') ? anyWords : list));
  const old = context.variables.get(name);
  const both = append ? combinations([old, values], array === null ? '' : separator) : values;
  return both.map(withoutRepeats);
}

/** @returns each list of arguments that the command may have, with its name */
export function argumentsOf({ name, args }: SimpleCommand, context: Context): readonly (readonly string[])[] {
  if (name === null) return [[]];
  const names = expandArgument(name, context);
  const expanded = args.map((word) => {
    const isDeclaration = declarations.has(names.join());
    const settings = isDeclaration || names.join() === 'env' ? settingsIn(word, context) : undefined;
    return settings ?? (isDeclaration ? declaredBy(word, context) : expandArgument(word, context));
  });
  return combinations([names, ...expanded], separator).map((line) => {
    const items = itemsOf(line).map((item) => item.replaceAll(quoteMark, ''));
    const [command = ''] = items;
    // An argument that expands to nothing must stay empty, so hide the operator's variables that could fill it.
    if (!isHarmless(command) && !line.startsWith(`docker${separator}`))
      for (const item of line.split(separator)) if (itemsOf(item).length === 0) context.relyOn(item);
    return items;
  });
}

/** The names and values of arguments such as that of `local list=(...)`. */
export function arraysOf({ args }: SimpleCommand, context: Context): readonly (readonly [string, Values])[] {
  return args.flatMap(({ assignment }) =>
    assignment === undefined ? [] : [[assignment.name, assignedBy(assignment, context)] as const],
  );
}

/** Expands an argument of `local`, `export` or their like. For an array, it returns only the name (see `arraysOf`). */
function declaredBy(word: WordNode, context: Context): Values {
  if (word.assignment !== undefined) return [word.assignment.name];
  const [first] = word.parts;
  if (first?.type !== 'Literal' || !/^\w+\+?=/.test(first.value)) return expandArgument(word, context);
  return expandText(word, context).map((value) => value.replace(/^(\w+\+?=)[~(].*/s, `$1${anyWords}`));
}

/** The commands of each pipeline, if all are simple. */
function commandsOf({ statements }: ScriptNode): readonly (readonly SimpleCommand[])[] | undefined {
  const pipelines = statements.flatMap((each) => each.pipelines).map(({ commands }) => commands);
  const simple = pipelines.map((commands) => commands.filter((each) => each.type === 'SimpleCommand'));
  return simple.flat().length === pipelines.flat().length ? simple : undefined;
}

/** The `NAME=value` arguments that a word such as `$(cat .env | xargs)` expands to. Undefined for any other word. */
function settingsIn({ parts: [part, ...rest] }: WordNode, context: Context): Values | undefined {
  if (part?.type !== 'CommandSubstitution' || rest.length > 0) return undefined;
  const [pipeline, ...others] = commandsOf(part.body) ?? [];
  if (pipeline === undefined || others.length > 0) return undefined;
  const stages = pipeline.map((command) => {
    const inputs = command.redirections.flatMap(({ operator, target }) =>
      operator === '<' && target.type === 'Word' ? target : [],
    );
    const lines = argumentsOf({ ...command, args: [...command.args, ...inputs] }, context);
    return lines.map((args) => args.map((arg) => context.relyOn(arg)));
  });
  const names = settingsFrom(stages, context);
  context.substitute(part.body);
  return names && [names.map((name) => `${name}=${anyText}`).join(separator)];
}

/** What `$(COMMAND)` or `$(cd FOLDER && pwd)` prints. Call it in a subshell. */
export function printedBy(script: ScriptNode, context: Context): Values {
  const { variables, files } = context;
  const pipelines = commandsOf(script) ?? [];
  const [last, before, ...others] = pipelines.flat().toReversed();
  const hasChoice = script.statements.some(({ operators }) => operators.includes('||'));
  if (last === undefined || others.length > 0 || hasChoice || pipelines.some(({ length }) => length > 1))
    return unknown;
  if (last.redirections.some(({ fd }) => fd !== 2)) return unknown;
  if (before !== undefined) {
    const lines = argumentsOf(before, context);
    if (lines.some(([name]) => name !== 'cd')) return unknown;
    variables.either(...lines.map((args) => () => context.run(args)));
  }
  const mayFail = before !== undefined && !variables.get('PWD').every((path) => files.isFolder(path));
  const outputs = argumentsOf(last, context).map((args) => {
    const marks = inheritedIn(args.join()).map(inherited).join('');
    return variables.get(`${args[0]}()`).join() === ''
      ? outputOf(args.map(plain), context).map((value) => value + marks)
      : unknown;
  });
  return union(...outputs, mayFail ? [''] : []);
}

/** @throws Unsafe */
export function checkRedirections(command: CommandNode, context: Context): void {
  const { redirections } = command;
  // The text of `cat >FILE <<END` is known, so the script may run that file.
  const isCat =
    command.type === 'SimpleCommand' &&
    command.args.length === 0 &&
    argumentsOf(command, context).join() === 'cat';
  const documents = redirections.flatMap(({ target }) =>
    target.type === 'HereDoc' ? expandText(target.content, context) : [],
  );
  const texts =
    isCat && documents.length > 0 && documents.every((text) => isKnown(text) && text === plain(text))
      ? documents
      : [undefined];
  for (const { operator, target, fdVariable } of redirections) {
    if (fdVariable !== undefined) assign(fdVariable, [anyName], context);
    if (target.type === 'HereDoc') continue;
    for (const value of expandText(target, context)) {
      if (operator === '<<<' || (operator.endsWith('&') && /^\d*-?$/.test(value))) continue;
      if (/^\/dev\/(?:tcp|udp)\//.test(plain(value)))
        throw new Unsafe('it opens a connection that the guards do not see: use `curl`');
      includeNamed(value, context);
      if (operator.includes('>'))
        for (const text of operator === '>' ? texts : [undefined])
          checkWrite(context.relyOn(value), context, text);
    }
  }
}
