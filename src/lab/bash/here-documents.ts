// The parser reads the body of a here-document much like a word: it takes `[...]` for a pattern, expands `~` and
// `$'...'`, and drops the backslash of `\.`. So it is asked for the bare text, which is split here.

import type { ScriptNode, SimpleCommandNode, WordNode } from 'just-bash';

type Part = WordNode['parts'][number];
type Heredoc = Extract<SimpleCommandNode['redirections'][number]['target'], { type: 'HereDoc' }>;

/** Quotes a delimiter without changing it, and is valid wherever `<<` is only text. */
const quoteMark = `""''""''`;

/**
 * Replaces the bodies in the tree, and strips the tabs of `<<-`.
 * @param source the text that was parsed
 */
export function correctHeredocs(
  script: ScriptNode,
  source: string,
  parse: (text: string) => ScriptNode,
  parseBody: (text: string) => WordNode,
): void {
  const found = heredocsIn(script);
  const delimiters = found.flatMap(({ quoted, delimiter }) => (quoted ? [] : delimiter));
  const marked = source.replace(/(?<!<)<<(?!<)-?[ \t]*(?=([^\s;&|()<>]+))/g, (start, word) =>
    delimiters.includes(word) ? start + quoteMark : start,
  );
  const bare = marked === source ? found : heredocsIn(parse(marked));
  for (const [i, heredoc] of found.entries()) {
    const { quoted, content } = bare[i] ?? heredoc;
    if (!quoted) continue;
    let text = content.parts.map((part) => ('value' in part ? part.value : '')).join('');
    text = text.replaceAll(quoteMark, '');
    if (!heredoc.quoted) text = text.replace(/\\./gs, (pair) => (pair === '\\\n' ? '' : pair));
    if (heredoc.stripTabs) text = text.replace(/^\t+/gm, '');
    heredoc.content = heredoc.quoted
      ? { type: 'Word', parts: [{ type: 'Literal', value: text }] }
      : parseBody(text);
  }
}

/** In order, without those in the body of another. */
function heredocsIn(node: object, found: Heredoc[] = []): Heredoc[] {
  if (isHeredoc(node)) found.push(node);
  else
    for (const value of Object.values(node))
      if (typeof value === 'object' && value !== null) heredocsIn(value, found);
  return found;
}

function isHeredoc(node: object): node is Heredoc {
  return 'type' in node && node.type === 'HereDoc';
}

/** @returns undefined for a syntax error */
type Parser = (text: string) => ScriptNode | undefined;

const closers: Readonly<Record<string, string>> = { '$(': ')', '${': '}', '$[': ']', '`': '`' };

/** Splits a text in which only `$`, backticks and backslashes are special. */
export function expandableParts(text: string, parse: Parser): Part[] {
  const parts: Part[] = [];
  const special = /\\[$`\\\n]|\$[({[]|`|\$(?:[A-Za-z_]\w*|[\d@*#?$!-])/g;
  let [value, end] = ['', 0];
  for (let match = special.exec(text); match !== null; match = special.exec(text)) {
    const [start] = match;
    value += text.slice(end, match.index);
    const expansion = start.startsWith('\\')
      ? undefined
      : leadingExpansion(text.slice(match.index), start, parse);
    end = match.index + (expansion?.length ?? start.length);
    special.lastIndex = end;
    if (expansion === undefined) value += start.replace(/^\\\n?/, '');
    else {
      parts.push({ type: 'Literal', value }, expansion.part);
      value = '';
    }
  }
  return [...parts, { type: 'Literal', value: value + text.slice(end) }];
}

/** It ends at the first closer up to which the text is one valid expansion. */
function leadingExpansion(
  text: string,
  start: string,
  parse: Parser,
): { readonly part: Part; readonly length: number } | undefined {
  const closer = closers[start];
  const endAfter = (at: number): number => (closer === undefined ? 0 : text.indexOf(closer, at) + 1);
  // Within double quotes, backticks would take the backslash from `\"`.
  const quote = start === '`' ? '' : '"';
  for (let length = endAfter(start.length) || start.length; length > 0; length = endAfter(length)) {
    const command = parse(`: ${quote}${text.slice(0, length)}${quote}`)?.statements[0]?.pipelines[0]
      ?.commands[0];
    const [word] = command?.type === 'SimpleCommand' ? (command.args[0]?.parts ?? []) : [];
    const [part, ...rest] = word?.type === 'DoubleQuoted' ? word.parts : [word];
    if (part !== undefined && part.type !== 'Literal' && rest.length === 0) return { part, length };
  }
  return undefined;
}
