// Finds the brace expansions of a word: `{a,b}` and `{1..3}`.

import { addPart, literalPart, wordOf } from './parts.ts';
import { withLeadingTilde } from './tildes.ts';
import type { Part, Range, WordNode } from './tree.ts';

/** The text after an opening brace: the alternatives that a comma has ended, and the current alternative. */
interface Group {
  readonly ended: Part[][];
  readonly current: Part[];
}

export function withBraces(word: WordNode): WordNode {
  if (!word.parts.some((part) => part.type === 'Literal' && part.value.includes('{'))) return word;
  const parts: Part[] = [];
  const open: Group[] = [];
  const add = (added: readonly Part[]): void => {
    for (const part of added) addPart(open.at(-1)?.current ?? parts, part);
  };
  for (const part of word.parts.flatMap(splitAtSigns)) {
    const sign = part.type === 'Literal' ? part.value : '';
    const group = open.at(-1);
    if (sign === '{') open.push({ ended: [], current: [] });
    else if (sign === ',' && group !== undefined) group.ended.push(group.current.splice(0));
    else if (sign === '}' && group !== undefined && (open.length > 1 || endsOutermost(group, parts))) {
      open.pop();
      add(closed(group));
    } else add([part]);
  }
  add(open.splice(0).flatMap(asWritten));
  return { ...word, parts };
}

/**
 * Whether a `}` closes the outermost group. It does so only after a comma or a range, so `{a}b,c}` expands to `a}b` and
 * `c`. As an exception, it closes a leading `{}`, which stays literal text.
 */
function endsOutermost({ ended, current }: Group, before: readonly Part[]): boolean {
  return ended.length > 0 || rangeOf(current) !== undefined || before.length + current.length === 0;
}

function splitAtSigns(part: Part): readonly Part[] {
  return part.type === 'Literal' ? (part.value.match(/[{},]|[^{},]+/g) ?? []).map(literalPart) : [part];
}

function asWritten({ ended, current }: Group): readonly Part[] {
  return [literalPart('{'), ...ended.flatMap((parts) => [...parts, literalPart(',')]), ...current];
}

function closed(group: Group): readonly Part[] {
  const { ended, current } = group;
  if (ended.length > 0)
    return [
      {
        type: 'BraceExpansion',
        items: [...ended, current].map((parts) => ({ type: 'Word', word: wordOf(parts) })),
      },
    ];
  const range = rangeOf(current);
  return range === undefined
    ? [...asWritten(group), literalPart('}')]
    : [{ type: 'BraceExpansion', items: [range] }];
}

function rangeOf([part, ...more]: readonly Part[]): Range | undefined {
  if (part?.type !== 'Literal' || more.length > 0) return undefined;
  if (!/^(?:[-+]?\d+\.\.[-+]?\d+|[a-z]\.\.[a-z])(?:\.\.[-+]?\d+)?$/i.test(part.value)) return undefined;
  const [start = '', end = '', step] = part.value.split('..');
  return { type: 'Range', start, end, step: Math.abs(Number(step)) || 1 };
}

/**
 * Builds a word from one result of a brace expansion. Bash finds variables and tildes only after that expansion, so
 * `$v{a,b}` reads `$va` and `$vb`, and the tilde of `{~,.}` is expanded.
 */
export function rejoined(given: readonly Part[]): WordNode {
  const parts: Part[] = [];
  for (const part of given) {
    const last = parts.at(-1);
    const followsName =
      last?.type === 'ParameterExpansion' && last.lacksBraces && /^[A-Za-z_]/.test(last.parameter);
    if (!followsName || part.type !== 'Literal') {
      addPart(parts, part);
      continue;
    }
    const end = part.value.search(/\W|$/);
    parts[parts.length - 1] = { ...last, parameter: last.parameter + part.value.slice(0, end) };
    if (end < part.value.length) parts.push(literalPart(part.value.slice(end)));
  }
  return wordOf(withLeadingTilde(parts));
}
