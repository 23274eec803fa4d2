// `test` and `[`.

import { ToolFailure } from '../../text/failure.ts';
import {
  compareWords,
  evaluateTest,
  isBinaryOperator,
  type TestDialect,
} from '../../text/test-expression.ts';
import { allows } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { System } from '../system.ts';
import { complain, type InstantTool } from './tool.ts';

export const test: InstantTool = (system, args) => {
  try {
    return evaluateTest(args, dialectOf(system, args)) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof ToolFailure)) throw error;
    complain(system, error.message);
    return 2;
  }
};

export const bracket: InstantTool = (system, args) => {
  if (args.at(-1) === ']') return test(system, args.slice(0, -1));
  complain(system, 'missing ]');
  return 2;
};

function dialectOf(system: System, args: readonly string[]): TestDialect {
  const refuse = (): never => {
    throw new NotSimulated(`test ${args.join(' ')}`);
  };
  return {
    unary(operator, operand) {
      if (/^-[nz]$/.test(operator)) return (operand === '') === (operator === '-z');
      if (operator === '-t') return isTerminal(system, operand);
      return /^-[edfsrwx]$/.test(operator) ? fileIs(system, operator, operand) : refuse();
    },
    binary: (left, operator, right) => compareWords(left, operator, right, integer) ?? refuse(),
    failure(problem, word) {
      if (problem === "`)' expected" || word === '(') return new ToolFailure('closing paren expected');
      if (problem === 'argument expected') return new ToolFailure(problem);
      const extra = problem === 'unary operator expected' ? (args[1] ?? '') : word;
      return new ToolFailure(
        `${extra}: ${isBinaryOperator(extra) ? 'argument expected' : 'unknown operand'}`,
      );
    },
  };
}

function isTerminal({ proc, table }: System, descriptor: string): boolean {
  const { stdin, stdout, stderr } = proc.streams;
  if (descriptor === '0') return stdin.pendingEnd !== undefined;
  const output = descriptor === '1' ? stdout : descriptor === '2' ? stderr : undefined;
  return output?.kind === 'stream' && table.sessions.get(output.session)?.stdin.pendingEnd !== undefined;
}

function fileIs(system: System, operator: string, name: string): boolean {
  const { files, proc } = system;
  const entry = name === '' ? undefined : files.find(system.path(name));
  if (entry === undefined) return false;
  if (operator === '-d' || operator === '-f') return (entry.kind === 'folder') === (operator === '-d');
  if (operator === '-s') return entry.kind === 'folder' || entry.content !== '';
  if (operator === '-w') return files.writeError(system.path(name), proc.user) === undefined;
  return operator === '-e' || allows(entry, proc.user, operator === '-r' ? 'r' : 'x');
}

function integer(text: string): bigint {
  if (!/^\s*[-+]?\d+\s*$/.test(text))
    throw new ToolFailure(text === '' ? 'bad number' : `${text}: bad number`);
  return BigInt(text.trim());
}
