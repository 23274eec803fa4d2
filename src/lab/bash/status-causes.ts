// Tracks which failures a non-zero exit status stands for, to find out whether the script ever tests that status. A
// status passes from a command to the enclosing function, subshell, script or job. If that succeeds instead, the
// failure is dropped.

export interface StatusCause {
  /** Set once the status has reached `if`, `while`, `until`, `&&`, `||`, `!`, `$?` or `PIPESTATUS`. */
  isTested: boolean;
  /** If set, an `&&` without a later `||` does not count as a test, because it only skips the next command. */
  needsHandler?: boolean;
  readonly onTested?: () => void;
}

/** A line of a script. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

/** The failures of one process that its status may still report, oldest first. */
export class StatusCauses {
  readonly #causes: StatusCause[] = [];

  /** The current position in the list. Read it before a command runs, and pass it to `behind` afterwards. */
  get mark(): number {
    return this.#causes.length;
  }

  add(cause: StatusCause): void {
    this.#causes.push(cause);
  }

  /** Adds the failures of another process, whose status becomes the status of the running command. */
  adopt(other: StatusCauses): void {
    for (const cause of other.#causes) this.add(cause);
  }

  /** Returns the failures that were added since `mark`. If `status` is 0, drops them and returns none. */
  behind(mark: number, status: number): readonly StatusCause[] {
    if (mark >= this.#causes.length) return none;
    if (status === 0) this.#causes.length = mark;
    return this.#causes.slice(mark);
  }
}

const none: readonly StatusCause[] = [];

/** Records that the script has tested the status of these failures. @param isHandled false for `&&` without `||` */
export function markTested(causes: readonly StatusCause[], isHandled = true): void {
  for (const cause of causes) {
    if (cause.needsHandler && !isHandled) continue;
    if (!cause.isTested) cause.onTested?.();
    cause.isTested = true;
  }
}
