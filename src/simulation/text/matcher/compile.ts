// Compiles a parsed regular expression into instructions for the backtracking matcher in run.ts.

import { ToolFailure } from '../failure.ts';
import type { Expression, ParsedExpression, Repeat } from './parse.ts';

/** Thrown if an expression is too large to compile, or needs too many steps to match. */
export class RegexTooComplex extends ToolFailure {}

/** Registers 2N and 2N + 1 hold the span of group N. Later registers hold where an iteration of a loop began. */
export type Instruction =
  /** Matches a sticky regex. If `isBackward`, the regex is a lookbehind whose group 1 is the matched text. */
  | { readonly op: 'atom'; readonly regex: RegExp; readonly isBackward: boolean }
  /** Continues at `first`, and at `second` if that fails. `id` numbers the forks from 0. */
  | { readonly op: 'fork'; readonly id: number; first: number; second: number }
  | { readonly op: 'jump'; to: number }
  | { readonly op: 'mark'; readonly register: number }
  /** Fails unless the position has moved since the register was marked. */
  | { readonly op: 'moved'; readonly register: number }
  /** A lookahead or lookbehind. The instructions of its body follow, up to `end`. */
  | { readonly op: 'look'; readonly isNegated: boolean; end: number }
  | {
      readonly op: 'reference';
      readonly groups: readonly number[];
      readonly ignoresCase: boolean;
      readonly isBackward: boolean;
    }
  | { readonly op: 'accept' };

export interface Program {
  readonly instructions: readonly Instruction[];
  readonly forks: number;
  readonly registers: number;
  /** True without backreferences. The outcome of a fork then depends only on the position in the text. */
  readonly isRegular: boolean;
}

/** The maximum number of instructions. A counted repetition such as `a{1000}` is unrolled, so it may need many. */
const maxSize = 200_000;

/** @throws RegexTooComplex */
export function compileExpression({ root, names }: ParsedExpression): Program {
  const instructions: Instruction[] = [];
  const atoms = new Map<string, RegExp>();
  let [forks, registers, size] = [0, 2 * (names.length + 1), 0];

  const add = <I extends Instruction>(instruction: I): I => {
    if (++size > maxSize) throw new RegexTooComplex('regular expression too big');
    instructions.push(instruction);
    return instruction;
  };
  const fork = () => add({ op: 'fork', id: forks++, first: instructions.length + 1, second: 0 });

  const emit = (expression: Expression, isBackward: boolean): void => {
    switch (expression.kind) {
      case 'atom': {
        const source = isBackward ? `(?<=(${expression.source}))` : expression.source;
        const key = `${expression.flags}/${source}`;
        const regex = atoms.get(key) ?? new RegExp(source, `${expression.flags}y`);
        atoms.set(key, regex);
        add({ op: 'atom', regex, isBackward });
        return;
      }
      case 'sequence':
        for (const item of isBackward ? expression.items.toReversed() : expression.items)
          emit(item, isBackward);
        return;
      case 'choice': {
        const exits = expression.items.slice(0, -1).map((item) => {
          const branch = fork();
          emit(item, isBackward);
          branch.second = instructions.length + 1;
          return add({ op: 'jump', to: instructions.length });
        });
        for (const item of expression.items.slice(-1)) emit(item, isBackward);
        for (const exit of exits) exit.to = instructions.length;
        return;
      }
      case 'group':
        add({ op: 'mark', register: 2 * expression.index + Number(isBackward) });
        emit(expression.body, isBackward);
        add({ op: 'mark', register: 2 * expression.index + Number(!isBackward) });
        return;
      case 'look': {
        const look = add({ op: 'look', isNegated: expression.isNegated, end: instructions.length });
        emit(expression.body, expression.isBehind);
        add({ op: 'accept' });
        look.end = instructions.length;
        return;
      }
      case 'reference': {
        const { to, ignoresCase } = expression;
        const groups = typeof to === 'number' ? [to] : names.flatMap((name, i) => (name === to ? i + 1 : []));
        add({ op: 'reference', groups, ignoresCase, isBackward });
        return;
      }
      case 'repeat':
        emitRepeat(expression, isBackward);
    }
  };

  const emitRepeat = ({ min, max, isLazy, body }: Repeat, isBackward: boolean): void => {
    if (min > maxSize) throw new RegexTooComplex('regular expression too big');
    for (let count = 0; count < min; count++, size++) emit(body, isBackward);
    const register = canBeEmpty(body) ? registers++ : undefined;
    const isEndless = max === Number.POSITIVE_INFINITY;
    const branches = [];
    for (let count = min; count < (isEndless ? min + 1 : max); count++) {
      const start = instructions.length;
      branches.push(fork());
      if (register !== undefined) add({ op: 'mark', register });
      emit(body, isBackward);
      if (register !== undefined) add({ op: 'moved', register });
      if (isEndless) add({ op: 'jump', to: start });
    }
    for (const branch of branches) {
      const [again, exit] = [branch.first, instructions.length];
      [branch.first, branch.second] = isLazy ? [exit, again] : [again, exit];
    }
  };

  emit({ kind: 'group', index: 0, body: root }, false);
  add({ op: 'accept' });
  return { instructions, forks, registers, isRegular: instructions.every(({ op }) => op !== 'reference') };
}

function canBeEmpty(expression: Expression): boolean {
  switch (expression.kind) {
    case 'atom':
      return /^(?:[$^]|\\[bB])$/.test(expression.source);
    case 'sequence':
      return expression.items.every(canBeEmpty);
    case 'choice':
      return expression.items.some(canBeEmpty);
    case 'group':
      return canBeEmpty(expression.body);
    case 'repeat':
      return expression.min === 0 || canBeEmpty(expression.body);
    default:
      return true;
  }
}
