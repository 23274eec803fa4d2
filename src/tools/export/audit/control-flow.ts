// Follows every branch of lists, conditions and loops.

import type { Command, PipelineNode, StatementNode } from '../../../lab/bash/syntax.ts';
import { assign } from './builtins.ts';
import type { Context } from './context.ts';
import { checkInside, expandArguments } from './expand.ts';
import { separator, unknown } from './values.ts';

export function followStatements(context: Context, statements: readonly StatementNode[]): void {
  for (const statement of statements) {
    if (statement.background) context.inSubshell(() => followList(context, statement));
    else followList(context, statement);
  }
}

/** In a row of `&&`, or of `||`, each pipeline runs only after the one before it. */
function followList(
  context: Context,
  { pipelines: [first, ...rest], operators }: Pick<StatementNode, 'pipelines' | 'operators'>,
): void {
  if (first !== undefined) followPipeline(context, first);
  for (let from = 0, to = 0; from < rest.length; from = to) {
    while (to < rest.length && operators[to] === operators[from]) to += 1;
    context.variables.maybe(() =>
      followList(context, { pipelines: rest.slice(from, to), operators: operators.slice(from + 1, to) }),
    );
  }
}

function followPipeline(context: Context, { commands }: PipelineNode): void {
  for (const command of commands) {
    if (commands.length > 1) context.inSubshell(() => context.visit(command));
    else context.visit(command);
  }
}

export function followCompound(context: Context, command: Command<'FunctionDef'>['body']): void {
  const { variables } = context;
  switch (command.type) {
    case 'If':
      followIf(context, command);
      break;
    case 'Case':
      followCase(context, command);
      break;
    case 'For':
    case 'Select':
      followFor(context, command);
      break;
    case 'CStyleFor':
      checkInside([command.init, command.condition, command.update], context);
      variables.loop(() => followStatements(context, command.body));
      break;
    case 'While':
    case 'Until':
      followStatements(context, command.condition);
      variables.loop(() => {
        variables.catchJumps(() => followStatements(context, command.body));
        followStatements(context, command.condition);
      });
      break;
    case 'Group':
      followStatements(context, command.body);
      break;
    case 'Subshell':
      context.inSubshell(() => followStatements(context, command.body));
      break;
    default:
      checkInside(command.expression, context);
  }
}

function followIf(
  context: Context,
  { clauses: [first, ...clauses], elseBody }: Pick<Command<'If'>, 'clauses' | 'elseBody'>,
): void {
  followStatements(context, first?.condition ?? elseBody ?? []);
  if (first !== undefined)
    context.variables.either(
      () => followStatements(context, first.body),
      () => followIf(context, { clauses, elseBody }),
    );
}

function followCase(context: Context, { word, items }: Command<'Case'>): void {
  const patterns = items.flatMap((item) => item.patterns);
  checkInside([word, patterns], context);
  const branches = items.map(
    ({ body }) =>
      () =>
        followStatements(context, body),
  );
  const hasDefault = patterns.some(({ text }) => text === '*');
  if (items.some(({ terminator }) => terminator !== ';;'))
    for (const branch of branches) context.variables.maybe(branch);
  else context.variables.either(...branches, ...(hasDefault ? [] : [() => {}]));
}

function followFor(context: Context, { type, variable, words, body }: Command<'For' | 'Select'>): void {
  const lists = words === null ? context.variables.get('@') : expandArguments(words, context);
  const items = type === 'Select' ? unknown : lists.flatMap((list) => list.split(separator));
  context.variables.loop(() => {
    assign(variable, items, context);
    followStatements(context, body);
  });
}
