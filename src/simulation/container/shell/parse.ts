// Parses the supported subset of the POSIX shell language. bash/ has a parser for all of bash, but it is a
// large library that scenarios do not load, and a run must not depend on its version.

import { Scanner } from '../../text/text.ts';
import { NotSimulated } from '../not-simulated.ts';
import { type CaseItem, type Command, type Redirection, ShellError, type Word } from './syntax.ts';
import { WordReader } from './words.ts';

const reservedWord = /(?:if|then|elif|else|fi|while|until|for|do|done|case|esac|in|[{}!])(?=[\s;&|<>()]|$)/y;
const listEnd = /(?:then|elif|else|fi|do|done|esac|\})(?=[\s;&|<>()]|$)|\)|;;|$/y;
const unsupportedSyntax: readonly (readonly [RegExp, string])[] = [
  [/\d*<</y, 'a here-document'],
  [/[<>]\(/y, 'process substitution'],
  [/\[\[\s/y, "the shell's [[ ]]"],
  [/\(\(/y, "the shell's (( ))"],
  [/function\s+[\w-]+\s*[({]|[\w-]+\s*\(\s*\)/y, 'a shell function'],
  [/\w+\+?=\(/y, 'a shell array'],
];
/** Deeper nesting would overflow the parser's stack. */
const maxDepth = 100;

/** @throws ShellError, NotSimulated */
export function parseScript(text: string): Command {
  return new Parser(text).script();
}

class Parser {
  readonly #scanner: Scanner;
  readonly #words: WordReader;
  /** The command substitutions in the words of the current command. */
  #substitutions: Command[] = [];
  #depth = 0;

  constructor(text: string) {
    this.#scanner = new Scanner(text);
    this.#words = new WordReader(this.#scanner, (quoted) => {
      const command = quoted === undefined ? this.#listUntil(')', true) : parseScript(quoted);
      return this.#substitutions.push(command) - 1;
    });
  }

  script(): Command {
    const list = this.#list(true);
    if (!this.#scanner.isAtEnd) throw this.#unexpected();
    return list;
  }

  /** Skips blanks and a comment, and takes what the pattern matches there. */
  #take(pattern: RegExp): string | undefined {
    this.#scanner.take(/(?:[ \t]|\\\n)*(?:#.*)?/y);
    return this.#scanner.take(pattern);
  }

  #skipNewlines(): void {
    while (this.#take(/\n/y));
  }

  /** Takes a reserved word or `)`, if it is next. */
  #accept(word: string): boolean {
    this.#take(/(?:)/y);
    const isNext = (this.#scanner.peek(reservedWord) ?? this.#scanner.peek(/\)/y)) === word;
    if (isNext) this.#scanner.at += word.length;
    return isNext;
  }

  #expect(word: string): void {
    if (!this.#accept(word)) throw this.#unexpected(word);
  }

  #unexpected(expected?: string): ShellError {
    const scanner = this.#scanner;
    const token = scanner.peek(reservedWord) ?? scanner.peek(/&&|\|\||;;|[;&|()]/y);
    const other = scanner.isAtEnd ? 'end of file' : scanner.peek(/\n/y) ? 'newline' : 'word';
    const expecting = expected === undefined ? '' : ` (expecting "${expected}")`;
    const found = token === undefined ? other : `"${token}"`;
    return new ShellError(`syntax error: unexpected ${found}${expecting}`, scanner.isAtEnd);
  }

  #list(mayBeEmpty = false): Command {
    this.#depth += 1;
    if (this.#depth > maxDepth) throw new NotSimulated(`a script that is nested more than ${maxDepth} deep`);
    const commands: Command[] = [];
    for (this.#skipNewlines(); this.#scanner.peek(listEnd) === undefined; this.#skipNewlines()) {
      const command = this.#andOr();
      const separator = this.#take(/;(?!;)|[&\n]/y);
      commands.push(separator === '&' ? { kind: 'background', command } : command);
      if (separator === undefined) break;
    }
    if (commands.length === 0 && !mayBeEmpty) throw this.#unexpected();
    this.#depth -= 1;
    return { kind: 'sequence', commands };
  }

  #listUntil(word: string, mayBeEmpty = false): Command {
    this.#skipNewlines();
    const list = this.#list(mayBeEmpty || this.#scanner.isAtEnd);
    this.#expect(word);
    return list;
  }

  #andOr(): Command {
    let left = this.#pipeline();
    for (let operator = this.#take(/&&|\|\|/y); operator; operator = this.#take(/&&|\|\|/y)) {
      this.#skipNewlines();
      left = { kind: operator === '&&' ? 'and' : 'or', left, right: this.#pipeline() };
    }
    return left;
  }

  #pipeline(): Command {
    const isNegated = this.#accept('!');
    const first = this.#command();
    const commands = [first];
    while (this.#take(/\|(?!\|)/y)) {
      this.#skipNewlines();
      commands.push(this.#command());
    }
    const command: Command = commands.length === 1 ? first : { kind: 'pipeline', commands };
    return isNegated ? { kind: 'not', command } : command;
  }

  #command(): Command {
    this.#rejectUnsupported();
    const compound = this.#withSubstitutions(() => this.#compound());
    if (compound === undefined) return this.#withSubstitutions(() => this.#simple());
    return this.#withSubstitutions((): Command => {
      const redirections: Redirection[] = [];
      while (this.#redirection(redirections));
      return redirections.length === 0 ? compound : { kind: 'redirected', redirections, command: compound };
    });
  }

  #withSubstitutions<C extends Command | undefined>(parse: () => C): C | Command {
    const outer = this.#substitutions;
    const substitutions: Command[] = [];
    this.#substitutions = substitutions;
    const command = parse();
    this.#substitutions = outer;
    if (command === undefined || substitutions.length === 0) return command;
    return { kind: 'substitute', substitutions, command };
  }

  #rejectUnsupported(patterns = unsupportedSyntax): void {
    for (const [pattern, what] of patterns) if (this.#take(pattern)) throw new NotSimulated(what);
  }

  #compound(): Command | undefined {
    if (this.#take(/\(/y)) return { kind: 'subshell', command: this.#listUntil(')') };
    if (this.#accept('{')) return this.#listUntil('}');
    if (this.#accept('if')) return this.#if();
    if (this.#accept('for')) return this.#for();
    if (this.#accept('case')) return this.#case();
    for (const kind of ['while', 'until'] as const) {
      if (this.#accept(kind))
        return { kind, condition: this.#listUntil('do'), body: this.#listUntil('done') };
    }
    return undefined;
  }

  #if(): Command {
    const condition = this.#listUntil('then');
    const yes = this.#list();
    if (this.#accept('elif')) return { kind: 'if', condition, yes, no: this.#if() };
    const no = this.#accept('else') ? this.#list() : undefined;
    this.#expect('fi');
    return { kind: 'if', condition, yes, no };
  }

  #for(): Command {
    this.#rejectUnsupported();
    const name = this.#take(/[A-Za-z_]\w*(?=[\s;]|$)/y);
    if (name === undefined) throw new ShellError('syntax error: bad for loop variable');
    const words: Word[] = [];
    if (this.#accept('in'))
      for (let word = this.#word(); word.length > 0; word = this.#word()) words.push(word);
    else words.push([{ kind: 'variable', name: '@', operator: '', word: [], quoted: true }]);
    this.#take(/;/y);
    this.#skipNewlines();
    this.#expect('do');
    return { kind: 'for', name, words, body: this.#listUntil('done') };
  }

  #case(): Command {
    const word = this.#word();
    this.#skipNewlines();
    this.#expect('in');
    const items: CaseItem[] = [];
    for (this.#skipNewlines(); !this.#accept('esac'); this.#skipNewlines()) {
      this.#take(/\(/y);
      const patterns = [this.#word()];
      while (this.#take(/\|/y)) patterns.push(this.#word());
      this.#expect(')');
      items.push({ patterns, body: this.#list(true) });
      this.#take(/;;/y);
    }
    return { kind: 'case', word, items };
  }

  #simple(): Command {
    const assignments: { name: string; value: Word }[] = [];
    const words: Word[] = [];
    const redirections: Redirection[] = [];
    if (this.#scanner.peek(reservedWord)) throw this.#unexpected();
    for (;;) {
      if (this.#redirection(redirections)) continue;
      const name = words.length === 0 ? this.#take(/[A-Za-z_]\w*=/y) : undefined;
      const word = this.#words.word();
      if (name !== undefined) assignments.push({ name: name.slice(0, -1), value: word });
      else if (word.length > 0) words.push(word);
      else break;
    }
    if (assignments.length + words.length + redirections.length === 0) throw this.#unexpected();
    return { kind: 'simple', assignments, words, redirections };
  }

  #word(): Word {
    this.#take(/(?:)/y);
    return this.#words.word();
  }

  /** Adds the redirection at the cursor to the list, if there is one. */
  #redirection(redirections: Redirection[]): boolean {
    this.#rejectUnsupported(unsupportedSyntax.slice(0, 2));
    const text = this.#take(/&>>?|\d?(?:>>|>&|>\||<[&>]?|>)/y);
    if (text === undefined) return false;
    if (/^[3-9]|<[&>]|^[12]<|^0>/.test(text)) throw new NotSimulated(`the redirection ${text}`);
    const target = this.#word();
    if (target.length === 0) throw this.#unexpected();
    const operator = (['>>', '>&', '<'] as const).find((each) => text.endsWith(each)) ?? '>';
    redirections.push({ descriptor: operator === '<' ? 0 : text.startsWith('2') ? 2 : 1, operator, target });
    if (text.startsWith('&')) {
      redirections.push({
        descriptor: 2,
        operator: '>&',
        target: [{ kind: 'text', text: '1', quoted: true }],
      });
    }
    return true;
  }
}
