// Checks the grammar of the first YAML document as Go's parser does, with its error messages. The `yaml`
// package builds the tree, but it accepts a slightly different language and words its errors differently.

import { YamlSyntaxError } from './cursor.ts';
import { Scanner, type Token, type TokenKind } from './tokens.ts';

/**
 * @returns the offsets of the lines whose indentation is insignificant
 * @throws YamlSyntaxError
 */
export function checkYaml(text: string): readonly number[] {
  const state: ParserState = { scanner: new Scanner(text), anchors: new Set() };
  const { scanner } = state;
  let directives = false;
  for (; scanner.peek().kind === 'directive'; directives = true) scanner.take();
  if (scanner.peek().kind === 'stream end') return [];
  if (scanner.accept('document start')) {
    checkOptionalNode(state, ['directive', 'document start', 'document end', 'stream end'], true);
  } else if (directives) {
    throw parserError('did not find expected <document start>', scanner.peek(), scanner.peek());
  } else checkNode(state, true, false);
  // A scanner error directly after the document is reported too.
  scanner.peek();
  return scanner.looseLineStarts;
}

interface ParserState {
  readonly scanner: Scanner;
  /** The anchors defined so far. */
  readonly anchors: Set<string>;
}

/**
 * Creates a parser error.
 * @param start the node being parsed; its line is reported, unless that is the first line
 */
function parserError(problem: string, start: Token, found: Token): YamlSyntaxError {
  const line = start.line > 0 ? start.line : found.line;
  return new YamlSyntaxError(line > 0 ? `line ${line}: ${problem}` : problem);
}

/**
 * @param inBlock block collections are allowed here
 * @param indentless an unindented block sequence is allowed here
 */
function checkNode(state: ParserState, inBlock: boolean, indentless: boolean): void {
  const { scanner, anchors } = state;
  const start = scanner.peek();
  if (start.kind === 'alias') {
    const { name = '' } = scanner.take();
    if (!anchors.has(name)) throw new YamlSyntaxError(`unknown anchor '${name}' referenced`);
    return;
  }
  const properties = takeProperties(state);
  const token = scanner.peek();
  if (token.kind === 'block entry' && indentless) checkIndentless(state);
  else if (token.kind === 'scalar') scanner.take();
  else if (token.kind === 'flow sequence start') checkFlow(state, 'flow sequence end', ']');
  else if (token.kind === 'flow mapping start') checkFlow(state, 'flow mapping end', '}');
  else if (token.kind === 'block sequence start' && inBlock) checkBlockSequence(state);
  else if (token.kind === 'block mapping start' && inBlock) checkBlockMapping(state);
  else if (!properties) throw parserError('did not find expected node content', start, token);
}

/**
 * Consumes an anchor and a tag, in either order.
 * @returns whether either was present
 */
function takeProperties({ scanner, anchors }: ParserState): boolean {
  const first = scanner.peek();
  if (first.kind !== 'anchor' && first.kind !== 'tag') return false;
  const taken = [scanner.take()];
  if (scanner.peek().kind === (first.kind === 'anchor' ? 'tag' : 'anchor')) taken.push(scanner.take());
  for (const { name } of taken) if (name !== undefined) anchors.add(name);
  return true;
}

/** Checks a node, unless the next token is one of `ends`, in which case the node is empty. */
function checkOptionalNode(
  state: ParserState,
  ends: readonly TokenKind[],
  inBlock: boolean,
  indentless = false,
): void {
  if (!ends.includes(state.scanner.peek().kind)) checkNode(state, inBlock, indentless);
}

function checkBlockSequence(state: ParserState): void {
  const { scanner } = state;
  const start = scanner.take();
  while (scanner.accept('block entry')) {
    checkOptionalNode(state, ['block entry', 'block end'], true);
  }
  if (!scanner.accept('block end'))
    throw parserError("did not find expected '-' indicator", start, scanner.peek());
}

function checkIndentless(state: ParserState): void {
  while (state.scanner.accept('block entry')) {
    checkOptionalNode(state, ['block entry', 'key', 'value', 'block end'], true);
  }
}

function checkBlockMapping(state: ParserState): void {
  const { scanner } = state;
  const start = scanner.take();
  while (scanner.accept('key')) {
    checkPair(state, ['key', 'value', 'block end'], ['key', 'value', 'block end'], true);
  }
  if (!scanner.accept('block end')) throw parserError('did not find expected key', start, scanner.peek());
}

/**
 * Checks a key and its value; either may be empty.
 * @param noKey the tokens that indicate an empty key
 * @param noValue the tokens that indicate an empty value
 */
function checkPair(
  state: ParserState,
  noKey: readonly TokenKind[],
  noValue: readonly TokenKind[],
  inBlock: boolean,
): void {
  checkOptionalNode(state, noKey, inBlock, inBlock);
  if (!state.scanner.accept('value')) return;
  checkOptionalNode(state, noValue, inBlock, inBlock);
}

/** Checks a flow collection. Sequences may contain pairs, and mappings may contain keys without values. */
function checkFlow(state: ParserState, end: TokenKind, closing: string): void {
  const { scanner } = state;
  const start = scanner.take();
  for (let first = true; scanner.peek().kind !== end; first = false) {
    if (!first && !scanner.accept('flow entry')) {
      throw parserError(`did not find expected ',' or '${closing}'`, start, scanner.peek());
    }
    if (scanner.accept('key')) {
      checkPair(state, ['value', 'flow entry', end], ['flow entry', end], false);
    } else checkOptionalNode(state, [end], false);
  }
  scanner.take();
}
