// Converts scripts and commands from the tree of the `unbash` parser to that of tree.ts.

import type * as Unbash from 'unbash';
import { parse } from 'unbash';
import { ShellSyntaxError } from '../errors.ts';
import { toAssignment, toDeclaredWord } from './assignments.ts';
import { arithmetic, literal } from './parts.ts';
import { toRedirection } from './redirections.ts';
import { Source } from './source.ts';
import type {
  Clause,
  CommandNode,
  Compound,
  CompoundCommand,
  Condition,
  PipelineNode,
  Redirection,
  ScriptNode,
  StatementNode,
  Statements,
} from './tree.ts';
import { toArgument, toWord } from './words.ts';

/** Converts a script. The parser continues after a syntax error, but only the lines before the first error are kept. */
export function toScript({ commands, errors = [] }: Unbash.ParsedScript, source: Source): ScriptNode {
  const [first] = errors.toSorted((a, b) => a.pos - b.pos);
  const statements: StatementNode[] = [];
  try {
    // The last statement that starts before the error may contain the error, so it is kept only if it is complete.
    const lastStarted = commands.findLastIndex(({ pos }) => first === undefined || pos <= first.pos);
    for (const [i, command] of commands.slice(0, lastStarted + 1).entries()) {
      if (first === undefined || i < lastStarted || isCompleteBefore(command, first, source))
        statements.push(toStatement(command, source));
    }
    if (first !== undefined) throw source.errorOf(first);
    return { statements };
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return {
      statements: statements.slice(0, statements.findLastIndex(({ endsLine }) => endsLine) + 1),
      error,
    };
  }
}

function isCompleteBefore({ pos }: Unbash.Statement, error: Unbash.ParseError, { text }: Source): boolean {
  const before = text.slice(pos, text.lastIndexOf('\n', error.pos - 1) + 1);
  return before !== '' && !before.endsWith('\\\n') && parse(before).errors === undefined;
}

function toStatements({ commands }: Unbash.CompoundList, source: Source): Statements {
  return commands.map((each) => toStatement(each, source));
}

function toStatement({ command, background = false, end }: Unbash.Statement, source: Source): StatementNode {
  const { commands, operators } = command.type === 'AndOr' ? command : { commands: [command], operators: [] };
  return {
    pipelines: commands.map((each) => toPipeline(each, source)),
    operators,
    background,
    endsLine: source.isLineEnd(end),
  };
}

function toPipeline(node: Unbash.PipelineNode, source: Source): PipelineNode {
  if (node.type !== 'Pipeline') return { commands: [toCommand(node, source)], negated: false, timed: false };
  const errorsToOutput: Redirection = { fd: 2, operator: '>&', target: literal('1') };
  const commands = node.commands.map((each, i) => {
    const command = toCommand(each, source);
    return node.operators[i] === '|&'
      ? { ...command, redirections: [...command.redirections, errorsToOutput] }
      : command;
  });
  const negations = node.prefixes.filter(({ type }) => type === 'Negation').length;
  return { commands, negated: negations % 2 === 1, timed: node.prefixes.length > negations };
}

function toCommand(node: Unbash.CommandNode, source: Source): CommandNode {
  const line = source.lineAt(node.pos);
  switch (node.type) {
    case 'Command':
      return {
        type: 'SimpleCommand',
        assignments: node.prefix.flatMap((each) =>
          each.type === 'Assignment' ? toAssignment(each, source) : [],
        ),
        name: node.name === undefined ? null : toArgument(node.name, source),
        args: node.args.map((arg) =>
          arg.type === 'Word' ? toArgument(arg, source) : toDeclaredWord(arg, source),
        ),
        redirections: node.redirects.map((each) => toRedirection(each, source)),
        line,
      };
    case 'Function':
      if (node.body.type === 'CompoundList') throw source.unexpected(node.body.pos);
      return {
        type: 'FunctionDef',
        name: node.name.text,
        body: toCompoundCommand(node.body, source),
        line,
        redirections: [],
      };
    case 'Coproc':
      // The builtin `coproc` reports that coprocesses are not simulated.
      return {
        type: 'SimpleCommand',
        assignments: [],
        name: literal('coproc'),
        args: [],
        line,
        redirections: [],
      };
    default:
      return toCompoundCommand(node, source);
  }
}

function toCompoundCommand(
  node: Unbash.CompoundCommand | Unbash.Redirected,
  source: Source,
): CompoundCommand {
  const { command, redirects } = node.type === 'Redirected' ? node : { command: node, redirects: [] };
  const line = source.lineAt(node.pos);
  return {
    ...toCompound(command, source),
    line,
    redirections: redirects.map((each) => toRedirection(each, source)),
  };
}

function toCompound(node: Unbash.CompoundCommand, source: Source): Compound {
  const list = (each: Unbash.CompoundList): Statements => toStatements(each, source);
  switch (node.type) {
    case 'BraceGroup':
      return { type: 'Group', body: list(node.body) };
    case 'Subshell':
      return { type: 'Subshell', body: list(node.body) };
    case 'If': {
      const clauses = [node, ...node.elif].map(
        ({ clause, then }): Clause => ({ condition: list(clause), body: list(then) }),
      );
      return { type: 'If', clauses, elseBody: node.else === undefined ? null : list(node.else) };
    }
    case 'While':
      return {
        type: node.kind === 'while' ? 'While' : 'Until',
        condition: list(node.clause),
        body: list(node.body),
      };
    case 'For':
    case 'Select': {
      const words = node.wordlist?.map((word) => toArgument(word, source)) ?? null;
      return { type: node.type, variable: node.name.text, words, body: list(node.body) };
    }
    case 'ArithmeticFor': {
      const textOf = (part: typeof node.test) =>
        arithmetic(part === undefined ? '1' : source.text.slice(part.pos, part.end));
      const [init, condition, update] = [textOf(node.initialize), textOf(node.test), textOf(node.update)];
      return { type: 'CStyleFor', init, condition, update, body: list(node.body) };
    }
    case 'Case': {
      const items = node.items.map(({ pattern, body, terminator = ';;' }) => ({
        patterns: pattern.map((word) => toWord(word, source)),
        body: list(body),
        terminator,
      }));
      return { type: 'Case', word: toWord(node.word, source), items };
    }
    case 'ArithmeticCommand':
      return { type: 'ArithmeticCommand', expression: arithmetic(node.body) };
    case 'TestCommand':
      return {
        type: 'ConditionalCommand',
        expression: toCondition(node.expression, source),
        text: source.text.slice(node.pos, node.end),
      };
  }
}

function toCondition(node: Unbash.TestExpression, source: Source): Condition {
  switch (node.type) {
    case 'TestGroup':
      return toCondition(node.expression, source);
    case 'TestNot': {
      const operand = toCondition(node.operand, source);
      return node.negations.length % 2 === 0 ? operand : { type: 'CondNot', operand };
    }
    case 'TestLogical': {
      const type = node.operator === '&&' ? 'CondAnd' : 'CondOr';
      return node.operands
        .map((each) => toCondition(each, source))
        .reduce((left, right) => ({ type, left, right }));
    }
    case 'TestUnary':
      if (source.text.startsWith('!(', node.pos)) return toNegatedGroup(node.operand, source);
      return { type: 'CondUnary', operator: node.operator, operand: toWord(node.operand, source) };
    case 'TestBinary':
      return {
        type: 'CondBinary',
        operator: node.operator,
        left: toWord(node.left, source),
        right: toWord(node.right, source),
      };
  }
}

/**
 * Parses `[[ !(-f x) ]]` again as a negation. The parser reads a pattern there, but bash does so only with `extglob`.
 */
function toNegatedGroup({ text, pos }: Unbash.Word, source: Source): Condition {
  const spaced = new Source(`[[ ! ${text.slice(1)} ]]`, source.lineAt(pos));
  const { commands, errors } = parse(spaced.text);
  const command = commands[0]?.command;
  if (errors !== undefined || command?.type !== 'TestCommand') throw source.unexpected(pos);
  return toCondition(command.expression, spaced);
}
