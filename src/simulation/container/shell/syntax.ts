// The syntax tree of the shell in containers. It is plain data, so a running script is saved with the world.

export type Word = readonly Part[];

/** `quoted` parts are neither split into fields nor matched against file names. */
export type Part = { readonly quoted: boolean } & (
  | { readonly kind: 'text'; readonly text: string }
  /** `$name` or `${name OPERATOR word}`. The operator is empty for the plain value, and `length` for `${#name}`. */
  | { readonly kind: 'variable'; readonly name: string; readonly operator: string; readonly word: Word }
  /** `$(...)`: the output of a command of the enclosing `substitute` node. */
  | { readonly kind: 'output'; readonly index: number }
  | { readonly kind: 'arithmetic'; readonly word: Word }
);

export interface Redirection {
  readonly descriptor: number;
  readonly operator: '<' | '>' | '>>' | '>&';
  readonly target: Word;
}

export interface SimpleCommand {
  readonly kind: 'simple';
  readonly assignments: readonly { readonly name: string; readonly value: Word }[];
  readonly words: readonly Word[];
  readonly redirections: readonly Redirection[];
}

export interface WhileLoop {
  readonly kind: 'while' | 'until';
  readonly condition: Command;
  readonly body: Command;
}

export interface ForLoop {
  readonly kind: 'for';
  readonly name: string;
  readonly words: readonly Word[];
  readonly body: Command;
}

export interface CaseItem {
  readonly patterns: readonly Word[];
  readonly body: Command;
}

export type Command =
  | SimpleCommand
  | WhileLoop
  | ForLoop
  | { readonly kind: 'sequence' | 'pipeline'; readonly commands: readonly Command[] }
  | { readonly kind: 'and' | 'or'; readonly left: Command; readonly right: Command }
  | { readonly kind: 'not' | 'subshell' | 'background'; readonly command: Command }
  | {
      readonly kind: 'if';
      readonly condition: Command;
      readonly yes: Command;
      readonly no: Command | undefined;
    }
  | { readonly kind: 'case'; readonly word: Word; readonly items: readonly CaseItem[] }
  | { readonly kind: 'redirected'; readonly redirections: readonly Redirection[]; readonly command: Command }
  /** Runs the command substitutions in the words of `command`, and then `command`. */
  | { readonly kind: 'substitute'; readonly substitutions: readonly Command[]; readonly command: Command };

/** An error that ends a shell that is not interactive, with exit code 2. Worded as in BusyBox. */
export class ShellError extends Error {
  override readonly name = 'ShellError';
  /** The input ended in the middle of a command. */
  readonly isIncomplete: boolean;

  constructor(message: string, isIncomplete = false) {
    super(message);
    this.isIncomplete = isIncomplete;
  }
}
