// Follows a failure along with the exit status that it causes, to tell whether the script ever tests it. A status
// passes from a command to its function, subshell, script or job, and is lost where one of them succeeds.

export interface StatusCause {
  /** Set once the status has reached `if`, `while`, `until`, `&&`, `||`, `!`, `$?` or `PIPESTATUS`. */
  isTested: boolean;
  /** `&&` alone does not test it, because that only skips the next command too. */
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

  /** Take it before a command runs, and pass it to `behind` afterwards. */
  get mark(): number {
    return this.#causes.length;
  }

  add(cause: StatusCause): void {
    this.#causes.push(cause);
  }

  /** The status of another process becomes that of the running command. */
  adopt(other: StatusCauses): void {
    for (const cause of other.#causes) this.add(cause);
  }

  /** The failures that the status of a command reports. If it has succeeded, those within it are lost. */
  behind(mark: number, status: number): readonly StatusCause[] {
    if (mark >= this.#causes.length) return none;
    if (status === 0) this.#causes.length = mark;
    return this.#causes.slice(mark);
  }
}

const none: readonly StatusCause[] = [];

/** @param isHandled false for an `&&` that no `||` follows */
export function markTested(causes: readonly StatusCause[], isHandled = true): void {
  for (const cause of causes) {
    if (cause.needsHandler && !isHandled) continue;
    if (!cause.isTested) cause.onTested?.();
    cause.isTested = true;
  }
}
