// `seq` and `expr`.

import { ToolFailure } from '../../../simulation/text/failure.ts';
import { compileRegex, posixSource } from '../../../simulation/text/regex.ts';
import { sequenceOf, withNegativeOperands } from '../../../simulation/text/sequence.ts';
import { compare } from '../../../simulation/text/text.ts';
import { instantTool, tool } from './tool.ts';

const seqOptions = 'f,format= s,separator= w,equal-width';

export const seq = tool(
  'seq',
  { options: seqOptions, rewrite: withNegativeOperands, operands: [1, 3] },
  function* (call) {
    let text = '';
    for (const part of sequenceOf(call.options)) {
      text += part;
      yield* call.step();
      if (text.length < 4_096) continue;
      yield* call.output.write(text);
      text = '';
    }
    if (text !== '') yield* call.output.write(text);
  },
);

/** Binary operators, from the lowest precedence to the highest. */
const precedence = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

function isInteger(text: string): boolean {
  return /^-?\d+$/.test(text);
}

function isNull(text: string): boolean {
  return /^(?:-?0+)?$/.test(text);
}

function matchAtStart(text: string, pattern: string): string {
  const source = posixSource(pattern, { extended: false, tool: 'grep' });
  const match = compileRegex(`^(?:${source})`).find(text);
  return /\((?!\?)/.test(source) ? (match?.[1] ?? '') : String([...(match?.[0] ?? '')].length);
}

function apply(operator: string, left: string, right: string): string {
  if (operator === '|') return !isNull(left) ? left : isNull(right) ? '0' : right;
  if (operator === '&') return isNull(left) || isNull(right) ? '0' : left;
  if (operator === ':') return matchAtStart(left, right);
  const areIntegers = isInteger(left) && isInteger(right);
  if (/[<=>]/.test(operator)) {
    const order = areIntegers ? compare(BigInt(left), BigInt(right)) : compare(left, right);
    const holds = operator === '!=' ? order !== 0 : operator.includes('<=>'.charAt(order + 1));
    return holds ? '1' : '0';
  }
  if (!areIntegers) throw new ToolFailure('non-integer argument');
  const [a, b] = [BigInt(left), BigInt(right)];
  if (operator === '+' || operator === '-') return String(operator === '+' ? a + b : a - b);
  if (operator === '*') return String(a * b);
  if (b === 0n) throw new ToolFailure('division by zero');
  return String(operator === '/' ? a / b : a % b);
}

export const expr = instantTool('expr', { operands: [1], errorStatus: 2 }, (call) => {
  const words = call.operands.slice(call.operands[0] === '--' ? 1 : 0);
  const next = (): string => {
    const word = words.shift();
    if (word === undefined)
      throw new ToolFailure(`syntax error: missing argument after '${call.operands.at(-1)}'`);
    return word;
  };
  const primary = (): string => {
    const word = next();
    if (word === '+') return next();
    if (word === 'length') return String([...primary()].length);
    if (word === 'match') return matchAtStart(primary(), primary());
    if (word === 'index') {
      const [text, wanted] = [primary(), primary()];
      return String([...text].findIndex((character) => wanted.includes(character)) + 1);
    }
    if (word === 'substr') {
      const [text, start, length] = [primary(), Number(primary()), Number(primary())];
      return start >= 1 && length >= 1 ? [...text].slice(start - 1, start - 1 + length).join('') : '';
    }
    if (word !== '(') return word;
    const value = binary(0);
    if (next() !== ')') throw new ToolFailure("syntax error: expecting ')'");
    return value;
  };
  const binary = (level: number): string => {
    const operators = precedence[level];
    if (operators === undefined) return primary();
    let value = binary(level + 1);
    while (operators.includes(words[0] ?? '')) value = apply(next(), value, binary(level + 1));
    return value;
  };
  const value = binary(0);
  if (words.length > 0) throw new ToolFailure(`syntax error: unexpected argument '${words[0]}'`);
  call.status = isNull(value) ? 1 : 0;
  return `${value}\n`;
});
