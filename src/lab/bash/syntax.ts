// Parses scripts with unbash.

import { parse } from 'unbash';
import { toScript } from './parser/commands.ts';
import { literal } from './parser/parts.ts';
import { Source } from './parser/source.ts';
import type { ScriptNode, WordNode } from './parser/tree.ts';

export { ShellSyntaxError } from './errors.ts';
export { parseExpandableText } from './parser/redirections.ts';
export type * from './parser/tree.ts';

/** @throws ShellSyntaxError */
export function parseBash(text: string): ScriptNode {
  const script = parseScript(text);
  if (script.error !== undefined) throw script.error;
  return script;
}

/** In characters. */
const minLongScript = 10_000;
let lastLongScript: { readonly text: string; readonly script: ScriptNode } | undefined;

/**
 * Parses a script up to its first syntax error. A long script that calls itself, as an exported test does for each
 * command of its workload, is parsed once.
 */
export function parseScript(text: string): ScriptNode {
  if (lastLongScript?.text === text) return lastLongScript.script;
  const source = new Source(text.replaceAll('\r\n', '\n'), 1);
  const script = toScript(parse(source.text), source);
  if (text.length >= minLongScript) lastLongScript = { text, script };
  return script;
}

/**
 * The delimiter of a here-document that the text leaves open; undefined if there is none, or if the text does
 * not parse.
 */
export function openHeredoc(text: string): string | undefined {
  return text.includes('<<') ? openHeredocIn(parseScript(text).statements) : undefined;
}

function openHeredocIn(node: unknown): string | undefined {
  if (typeof node !== 'object' || node === null) return undefined;
  if ('terminated' in node && node.terminated === false && 'delimiter' in node) return String(node.delimiter);
  return Object.values(node)
    .map(openHeredocIn)
    .find((delimiter) => delimiter !== undefined);
}

/** Parses `(...)` as the value of an array; undefined if it is not one. */
export function parseArray(text: string): readonly WordNode[] | undefined {
  const command = parseScript(`array=${text}`).statements[0]?.pipelines[0]?.commands[0];
  return command?.type === 'SimpleCommand' ? (command.assignments[0]?.array ?? undefined) : undefined;
}

/** Parses the subscript of an associative array: one word, in which blanks and operators are literal. */
export function parseKey(text: string): WordNode {
  if (!/[$`\\"']/.test(text)) return literal(text);
  return parseArray(`([${text}]=)`)?.[0]?.element?.key ?? literal(text);
}
