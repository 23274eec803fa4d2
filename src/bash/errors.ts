// How a shell leaves what it is doing.

/** The shell ends. */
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

/** `break` and `continue`, with how many loops they are about. */
export class Leave extends Error {
  override readonly name = 'Leave';
  readonly how: 'break' | 'continue';
  readonly loops: number;

  constructor(how: 'break' | 'continue', loops: number) {
    super();
    this.how = how;
    this.loops = loops;
  }
}

/** A command cannot be run as it is written. The message is the one of bash, without the place. */
export class Mistake extends Error {
  override readonly name = 'Mistake';
  /** The line it is in ends, or the whole shell, unless somebody types at it. */
  readonly ends: 'line' | 'shell';

  constructor(message: string, ends: 'line' | 'shell' = 'line') {
    super(message);
    this.ends = ends;
  }
}

/** The whole run is over: what it does would go on without end, or take all memory. */
export class Endless extends Error {
  override readonly name = 'Endless';
}
