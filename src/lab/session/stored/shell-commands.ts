// Finds the simple commands in stored shell text, with the place of each character, so that single words can be replaced.
// It is not the parser of bash/, for two reasons: a scenario loads the readers of plans and sessions and must start
// without that parser, and a stored line may have a syntax error.

/** A text without its quoting. `offsets` has the place of each character in the stored text. */
export interface Excerpt {
  text: string;
  readonly offsets: number[];
}

export interface ShellCommand {
  /** A command substitution in a word is one placeholder character. */
  readonly words: Excerpt[];
  /** The targets of its redirections. */
  readonly files: string[];
  /** Its here-documents and here-strings. */
  readonly inputs: Excerpt[];
}

export function excerptOf(text: string): Excerpt {
  return { text, offsets: Array.from({ length: text.length }, (_, i) => i) };
}

export function sliceOf({ text, offsets }: Excerpt, start: number, end?: number): Excerpt {
  return { text: text.slice(start, end), offsets: offsets.slice(start, end) };
}

/** Joins words with spaces, as `ssh` and `lab property` join their arguments. */
export function joined(words: readonly Excerpt[]): Excerpt {
  return {
    text: words.map(({ text }) => `${text} `).join(''),
    offsets: words.flatMap(({ offsets }) => [...offsets, -1]),
  };
}

/** All simple commands, also those in substitutions and subshells. Keywords such as `do` stay in front of them. */
export function commandsIn(script: Excerpt): readonly ShellCommand[] {
  const scanner = new Scanner(script);
  scanner.scanUntil(undefined);
  return scanner.commands;
}

const redirection = /\d*(?:<<<|<<-?|[<>]&|>>|>\||[<>](?!\())|&>>?/y;
const blanks = /(?:[ \t\r]|\\\r?\n)+|#.*/y;
const restOfLine = /.*\r?\n?/y;

interface OpenHeredoc {
  readonly command: ShellCommand;
  readonly delimiter: string;
}

class Scanner {
  readonly commands: ShellCommand[] = [];
  readonly #script: Excerpt;
  /** The here-documents whose bodies start after the current line. */
  readonly #heredocs: OpenHeredoc[] = [];
  #at = 0;

  constructor(script: Excerpt) {
    this.#script = script;
  }

  /** @param closer the character that ends a substitution or a subshell */
  scanUntil(closer: string | undefined): void {
    const { text } = this.#script;
    let command = this.#newCommand();
    while (this.#at < text.length) {
      if (this.#take(blanks) !== undefined) continue;
      const operator = this.#take(redirection);
      const character = text.charAt(this.#at);
      if (operator !== undefined) this.#redirect(command, operator, closer);
      else if (character !== closer && !';&|()<>\n'.includes(character))
        command.words.push(this.#word(closer));
      else {
        this.#at++;
        if (character === closer) return;
        if (character === '(') this.scanUntil(')');
        if (character === '\n') for (const heredoc of this.#heredocs.splice(0)) this.#readBody(heredoc);
        command = this.#newCommand();
      }
    }
  }

  #newCommand(): ShellCommand {
    const command = { words: [], files: [], inputs: [] };
    this.commands.push(command);
    return command;
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const match = pattern.exec(this.#script.text)?.[0];
    this.#at += match?.length ?? 0;
    return match;
  }

  #redirect(command: ShellCommand, operator: string, closer: string | undefined): void {
    this.#take(blanks);
    const target = this.#word(closer);
    if (operator.endsWith('<<<')) command.inputs.push(target);
    else if (operator.includes('<<')) this.#heredocs.push({ command, delimiter: target.text });
    else command.files.push(target.text);
  }

  #readBody({ command, delimiter }: OpenHeredoc): void {
    const start = this.#at;
    let end = start;
    for (let line = this.#take(restOfLine); line && line.trim() !== delimiter; line = this.#take(restOfLine))
      end = this.#at;
    command.inputs.push(sliceOf(this.#script, start, end));
  }

  #word(closer: string | undefined): Excerpt {
    const { text, offsets } = this.#script;
    const word: Excerpt = { text: '', offsets: [] };
    const append = (character: string): void => {
      word.text += character;
      word.offsets.push(offsets[this.#at - 1] ?? -1);
    };
    let quote: string | undefined;
    while (this.#at < text.length) {
      const character = text.charAt(this.#at);
      if (quote === undefined && (character === closer || ';&|()<> \t\r\n'.includes(character))) break;
      this.#at++;
      if (character === quote) quote = undefined;
      else if (quote === "'") append(character);
      else if (quote === undefined && (character === "'" || character === '"')) quote = character;
      else if (character === '\\' && this.#at < text.length) append(text.charAt(this.#at++));
      else if (character === '`' || (character === '$' && text.charAt(this.#at) === '(')) {
        if (character === '$') this.#at++;
        this.scanUntil(character === '`' ? '`' : ')');
        append('$');
      } else append(character);
    }
    return word;
  }
}
