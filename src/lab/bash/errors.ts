// Exceptions that implement the control flow and the errors of a shell.

/** `exit`. */
export class Exit extends Error {
  override readonly name = 'Exit';
  readonly status: number;

  constructor(status: number) {
    super();
    this.status = status & 0xff;
  }
}

/** `return`: from a function, or a file that was sourced. */
export class Return extends Error {
  override readonly name = 'Return';
  readonly status: number;

  constructor(status: number) {
    super();
    this.status = status & 0xff;
  }
}

/** `break` and `continue`, with the number of enclosing loops. */
export class LoopControl extends Error {
  override readonly name = 'LoopControl';
  readonly keyword: 'break' | 'continue';
  readonly loops: number;

  constructor(how: 'break' | 'continue', loops: number) {
    super();
    this.keyword = how;
    this.loops = loops;
  }
}

/**
 * An error in a command, such as a bad substitution. The message is that of bash, without the file and line.
 */
export class ShellError extends Error {
  override readonly name = 'ShellError';
  /** What the error aborts. In an interactive shell it is always only the line. */
  readonly aborts: 'line' | 'shell';

  constructor(message: string, ends: 'line' | 'shell' = 'line') {
    super(message);
    this.aborts = ends;
  }
}

/** An error in arithmetic. It aborts its line, and the script continues even under `set -e`. */
export class CalculationError extends ShellError {}

/** Fails a builtin, whose name is printed before the message. */
export class BuiltinError extends Error {
  override readonly name = 'BuiltinError';
  readonly status: number;

  /** @param status 2 for wrong usage */
  constructor(message: string, status = 1) {
    super(message);
    this.status = status;
  }
}

/** A syntax error, worded as in bash. */
export class ShellSyntaxError extends Error {
  override readonly name = 'ShellSyntaxError';
  readonly line: number;
  /** The input ended in the middle of a command. */
  readonly atEnd: boolean;

  constructor(message: string, line: number, atEnd: boolean) {
    super(message);
    this.line = line;
    this.atEnd = atEnd;
  }
}

/** Aborts the whole run, which would never end or would exhaust memory. */
export class LimitExceeded extends Error {
  override readonly name = 'LimitExceeded';
}
