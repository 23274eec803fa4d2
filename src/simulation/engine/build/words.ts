// Words in a Dockerfile: splitting, quotes, escapes and variable substitution.

import { ParseFailure } from '../../model/failure.ts';
import { Matcher } from '../../text/matcher/matcher.ts';

/** Splits at white space outside quotes. Quotes and escapes stay in the words. */
export function splitWords(text: string, escapeCharacter: string): readonly string[] {
  const words: string[] = [];
  let word = '';
  let quote = '';
  for (let at = 0; at < text.length; at++) {
    const character = text.charAt(at);
    if (quote === '' && /\s/.test(character)) {
      if (word !== '') words.push(word);
      word = '';
      continue;
    }
    word += character;
    if (character === escapeCharacter && quote !== "'") word += text.charAt(++at);
    else if (character === quote) quote = '';
    else if (quote === '' && (character === '"' || character === "'")) quote = character;
  }
  return word === '' ? words : [...words, word];
}

/**
 * Removes quotes and escapes, and substitutes `$NAME` and `${NAME}` with its modifiers.
 * @throws ParseFailure
 */
export function expandWord(
  word: string,
  variables: ReadonlyMap<string, string>,
  escapeCharacter: string,
): string {
  try {
    return new Expansion(word, variables, escapeCharacter).readUntil('');
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    throw new ParseFailure(`failed to process ${JSON.stringify(word)}: ${error.message}`);
  }
}

const maxNesting = 100;

class Expansion {
  readonly #text: string;
  readonly #variables: ReadonlyMap<string, string>;
  readonly #escape: string;
  #at = 0;
  #nesting = 0;

  constructor(text: string, variables: ReadonlyMap<string, string>, escapeCharacter: string) {
    this.#text = text;
    this.#variables = variables;
    this.#escape = escapeCharacter;
  }

  /** @param end the character that ends the text; empty for the end of the word */
  readUntil(end: string): string {
    let result = '';
    for (let next = this.#take(); next !== end; next = this.#take()) {
      if (next === '')
        throw new ParseFailure(
          end === '}' ? "syntax error: missing '}'" : `syntax error: missing '/' in \${}`,
        );
      if (next === '$') result += this.#variable();
      else if (next === '"' || next === "'") result += this.#quoted(next);
      else result += next === this.#escape ? this.#take() : next;
    }
    return result;
  }

  #take(): string {
    return this.#text.charAt(this.#at++);
  }

  #match(pattern: RegExp): string {
    const [found = ''] = pattern.exec(this.#text.slice(this.#at)) ?? [];
    this.#at += found.length;
    return found;
  }

  #quoted(quote: string): string {
    let result = '';
    for (let next = this.#take(); next !== quote; next = this.#take()) {
      if (next === '') {
        const name = quote === '"' ? 'double' : 'single';
        throw new ParseFailure(`unexpected end of statement while looking for matching ${name}-quote`);
      }
      const escapes = next === this.#escape && ['"', '$', this.#escape].includes(this.#text.charAt(this.#at));
      if (quote === "'") result += next;
      else if (next === '$') result += this.#variable();
      else result += escapes ? this.#take() : next;
    }
    return result;
  }

  #variable(): string {
    const isBraced = this.#match(/^\{/) !== '';
    const name = this.#match(/^(?:\d+|[\p{L}\d_]+|[@*#?$!-])/u);
    const value = this.#variables.get(name);
    if (!isBraced) return name === '' ? '$' : (value ?? '');
    const modifier = this.#match(/^(?::.?|##|%%|\/\/|.)/);
    if (modifier === '') throw new ParseFailure("syntax error: missing '}'");
    if (name === '') throw new ParseFailure('syntax error: bad substitution');
    if (modifier === '}') return value ?? '';
    if (++this.#nesting > maxNesting) throw new ParseFailure(`more than ${maxNesting} nested substitutions`);
    const result = this.#modify(name, value, modifier);
    this.#nesting--;
    return result;
  }

  #modify(name: string, value: string | undefined, modifier: string): string {
    if (modifier.startsWith('/')) {
      const pattern = new Matcher(globSource(this.readUntil('/'), '.*'));
      const replacement = this.readUntil('}');
      return pattern.replace(value ?? '', modifier === '//', () => replacement);
    }
    if (!/^(:?[-+?]|##?|%%?)$/.test(modifier)) {
      throw new ParseFailure(`unsupported modifier (${modifier}) in substitution`);
    }
    const word = this.readUntil('}');
    const text = value ?? '';
    const isSet = modifier.startsWith(':') ? text !== '' : value !== undefined;
    switch (modifier.replace(':', '')) {
      case '-':
        return isSet ? text : word;
      case '+':
        return isSet ? word : '';
      case '?':
        if (isSet) return text;
        throw new ParseFailure(
          `${name}: ${word || `is not allowed to be ${value === '' ? 'empty' : 'unset'}`}`,
        );
      case '#':
      case '##':
        return text.slice(
          new Matcher(`^${globSource(word, modifier === '#' ? '.*?' : '.*')}`).find(text)?.[0].length,
        );
      default:
        return (
          new Matcher(`^(${modifier === '%' ? '.*' : '.*?'})${globSource(word, '.*')}$`).find(text)?.[1] ??
          text
        );
    }
  }
}

/** The regular expression for a shell pattern. */
function globSource(glob: string, star: string): string {
  return glob.replace(/\*+|[^\w]/g, (token) => {
    if (token.startsWith('*')) return star;
    return token === '?' ? '.' : `\\${token}`;
  });
}
