// The structure of a JavaScript regular expression: what can backtrack, and the atoms in between. An atom stays source
// text, so classes, escapes and case folding keep their meaning in JavaScript.

import { Scanner } from '../text.ts';

export type Expression =
  /** One character, or an assertion such as `^` or `\b`. */
  | { readonly kind: 'atom'; readonly source: string; readonly flags: string }
  | { readonly kind: 'sequence' | 'choice'; readonly items: readonly Expression[] }
  | { readonly kind: 'group'; readonly index: number; readonly body: Expression }
  | {
      readonly kind: 'look';
      readonly isBehind: boolean;
      readonly isNegated: boolean;
      readonly body: Expression;
    }
  | { readonly kind: 'reference'; readonly to: number | string; readonly ignoresCase: boolean }
  | Repeat;

export interface Repeat {
  readonly kind: 'repeat';
  readonly min: number;
  readonly max: number;
  readonly isLazy: boolean;
  readonly body: Expression;
}

export interface ParsedExpression {
  readonly root: Expression;
  /** The name of each capturing group, from group 1. */
  readonly names: readonly (string | undefined)[];
  /** Whether a round of a loop might pass by a group that an earlier round has captured, as in `((a)|b)*`. */
  readonly hasGroupInLoop: boolean;
}

const characterClass = /\[(?:\\.|[^\]\\])*\]/sy;
const unicodeAtom = /\\[pPu]\{[^}]*\}|\\u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|\\u\w{4}|\\x\w\w|\\c.|\\?./suy;
const legacyAtom = /\\u[\da-fA-F]{4}|\\x[\da-fA-F]{2}|\\c[a-zA-Z]|\\[0-3][0-7]{0,2}|\\[4-7][0-7]?|\\?./sy;
const quantifier = /(?:[*+?]|\{\d+(?:,\d*)?\})\??/y;
const bounds: ReadonlyMap<string, string> = new Map([
  ['*', '{0,}'],
  ['+', '{1,}'],
  ['?', '{0,1}'],
]);

/** @param source one that `new RegExp(source, flags)` accepts */
export function parseExpression(source: string, flags: string): ParsedExpression {
  const scanner = new Scanner(source);
  const names: (string | undefined)[] = [];
  let hasGroupInLoop = false;
  const openings: readonly string[] =
    source.replace(/\\.|\[(?:\\.|[^\]\\])*\]/gs, '_').match(/\((?!\?)|\(\?<(?![=!])/g) ?? [];

  const choice = (active: string): Expression => {
    const items = [sequence(active)];
    while (scanner.take(/\|/y)) items.push(sequence(active));
    return { kind: 'choice', items };
  };

  const sequence = (active: string): Expression => {
    const items: Expression[] = [];
    while (!scanner.isAtEnd && !scanner.peek(/[|)]/y)) {
      const groupsBefore = names.length;
      const body = term(active);
      const repetition = scanner.take(quantifier);
      const item = repetition === undefined ? body : repeat(repetition, body);
      const innerGroups = names.length - groupsBefore - Number(body.kind === 'group');
      hasGroupInLoop ||= item.kind === 'repeat' && item.max > 1 && innerGroups > 0;
      items.push(item);
    }
    return { kind: 'sequence', items };
  };

  const term = (active: string): Expression => {
    const opening = scanner.take(/\((?:\?(?:<?[=!]|<[^>]+>|[ims-]*:))?/y);
    if (opening !== undefined) return parenthesized(opening, active);
    const number = Number(scanner.peek(/\\[1-9]\d*/y)?.slice(1));
    if (number <= openings.length || (openings.includes('(?<') && scanner.peek(/\\k</y))) {
      const name = scanner.take(/\\(?:\d+|k<[^>]+>)/y)?.slice(3, -1) ?? '';
      return { kind: 'reference', to: number || name, ignoresCase: active.includes('i') };
    }
    const text =
      scanner.take(characterClass) ?? scanner.take(active.includes('u') ? unicodeAtom : legacyAtom);
    return { kind: 'atom', source: text ?? '', flags: active };
  };

  const parenthesized = (opening: string, active: string): Expression => {
    const index =
      opening === '(' || opening.endsWith('>') ? names.push(opening.slice(3, -1) || undefined) : 0;
    const [, added = '', removed = ''] = /^\(\?([ims]*)-?([ims]*):/.exec(opening) ?? [];
    const body = choice([...new Set(active + added)].filter((flag) => !removed.includes(flag)).join(''));
    scanner.take(/\)/y);
    if (index > 0) return { kind: 'group', index, body };
    if (opening.endsWith(':')) return body;
    return { kind: 'look', isBehind: opening.includes('<'), isNegated: opening.endsWith('!'), body };
  };

  const root = choice(flags.replace(/[^imsu]/g, ''));
  return { root, names, hasGroupInLoop };
}

function repeat(text: string, body: Expression): Repeat {
  const [, min = '', comma, max] = /(\d+)(,?)(\d*)/.exec(bounds.get(text.charAt(0)) ?? text) ?? [];
  const most = comma === '' ? Number(min) : max === '' ? Number.POSITIVE_INFINITY : Number(max);
  return {
    kind: 'repeat',
    min: Number(min),
    max: most,
    isLazy: text.length > 1 && text.endsWith('?'),
    body,
  };
}

export interface Cost {
  /** In how many ways it may match at one place. */
  readonly ways: number;
  /** How many steps it may take to try them all. */
  readonly steps: number;
}

/** An upper bound of what a backtracking engine does at one place of a text of this length. */
export function costOf(expression: Expression, length: number): Cost {
  switch (expression.kind) {
    case 'atom':
      return { ways: 1, steps: 1 };
    case 'reference':
      return { ways: 1, steps: length + 1 };
    case 'group':
      return costOf(expression.body, length);
    case 'look':
      return { ways: 1, steps: costOf(expression.body, length).steps };
    case 'choice':
    case 'sequence': {
      const isChoice = expression.kind === 'choice';
      let [ways, steps] = [isChoice ? 0 : 1, isChoice ? 0 : 1];
      for (const item of expression.items) {
        const cost = costOf(item, length);
        steps += isChoice ? cost.steps : ways * cost.steps;
        ways = isChoice ? ways + cost.ways : ways * cost.ways;
      }
      return { ways, steps };
    }
    case 'repeat': {
      const { min, max, body } = expression;
      const { ways, steps } = costOf(body, length);
      const rounds = Math.min(max, min + length);
      // Powers by multiplication: engines round `**` differently, and this ends at Infinity within 1,024 rounds.
      let paths = 1;
      for (let round = 0; round < rounds && ways > 1 && paths < Number.POSITIVE_INFINITY; round++)
        paths *= ways;
      return { ways: paths * (rounds - min + 1), steps: paths * (rounds + 1) * steps };
    }
  }
}
