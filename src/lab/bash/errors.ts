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

/** Aborts the whole run, which would never end or would exhaust memory. */
export class LimitExceeded extends Error {
  override readonly name = 'LimitExceeded';
}
