// The parser loses the expansions of an array that is an argument, as in `local a=($(ls))`, but not of one that stands alone.
// So each name before `=(` is marked with its position, and those that turn out to be arguments are parsed again from there.

import type { ScriptNode, SimpleCommandNode, WordNode } from 'just-bash';

type Assignment = SimpleCommandNode['assignments'][number];
type Part = WordNode['parts'][number];

/** An argument of a command. It has an `assignment` if it is `NAME=(...)`. */
export type Argument = WordNode & { readonly assignment?: Assignment };

/** @returns undefined for a syntax error */
type Parser = (text: string) => ScriptNode | undefined;

export function withArrayMarks(source: string): string {
  return source.replace(/(?<=\s)[A-Za-z_]\w*\+?=\(/g, (start, at) => `__array_at_${at}__${start}`);
}

export function withoutArrayMarks(text: string): string {
  return text.replace(/__array_at_\d+__/g, '');
}

/** @param source the text of the tree, without marks */
export function restoreArrays(node: object, source: string, parse: Parser): void {
  for (const value of Object.values(node))
    if (typeof value === 'object' && value !== null) restoreArrays(value, source, parse);
  if (!isSimpleCommand(node)) return;
  node.args = node.args.map((word) => {
    const [first] = word.parts;
    const at = first?.type === 'Literal' ? /^__array_at_(\d+)__/.exec(first.value)?.[1] : undefined;
    const assignment = at === undefined ? undefined : leadingArray(source.slice(Number(at)), parse);
    return assignment === undefined ? word : argumentOf(assignment);
  });
}

function isSimpleCommand(node: object): node is SimpleCommandNode {
  return 'type' in node && node.type === 'SimpleCommand';
}

/** It ends at the first parenthesis up to which the text is valid. */
function leadingArray(text: string, parse: Parser): Assignment | undefined {
  for (const { index } of text.matchAll(/\)/g)) {
    const command = parse(text.slice(0, index + 1))?.statements[0]?.pipelines[0]?.commands[0];
    if (command?.type === 'SimpleCommand') return command.assignments[0];
  }
  return undefined;
}

function argumentOf(assignment: Assignment): Argument {
  const { name, append, array } = assignment;
  const text = (value: string): Part => ({ type: 'Literal', value });
  const items = (array ?? []).flatMap(({ parts }) => [text(' '), ...parts]).slice(1);
  return { type: 'Word', parts: [text(`${name}${append ? '+' : ''}=(`), ...items, text(')')], assignment };
}
