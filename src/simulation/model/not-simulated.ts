// Types for reporting features that a run needed and the simulator lacks. `observe/not-simulated.ts` collects them.

/**
 * Something that is not simulated. The code that refuses or skips it creates this record, and builds its error message
 * from the record.
 */
export interface Omission {
  /** One sentence without a full stop: what was not simulated, and what happened instead. It identifies the entry. */
  readonly what: string;
  /** What a user can do. Absent if nothing helps. */
  readonly remedy?: string;
  /** The program, route, service or image that it concerns. Absent if it concerns no single one. */
  readonly subject?: string;
}

/** Formats an omission and its remedy. Pass `: ` as the separator for a message in Docker's style. */
export function omissionText({ what, remedy }: Omission, separator: '; ' | ': ' = '; '): string {
  return remedy === undefined ? what : what + separator + remedy;
}

/** Prefixes an omission with a program's name, as in the program's error messages. */
export function omissionOf(program: string, { what, remedy }: Omission): Omission {
  return { what: `${program}: ${what}`, ...(remedy !== undefined && { remedy }), subject: program };
}

/** A simplification that applied in a run, and can turn a violation into a pass. */
export interface Simplification extends Omission {
  /** The ID of the caveat that reports it. Users write it under `accept:`, so it never changes. */
  readonly id: string;
  /** Set if it concerns how the swarm reacts to faults or timing, and not a feature that a workload uses. */
  readonly isIncidental?: true;
}

export interface NotSimulatedEntry extends Omission, Partial<Pick<Simplification, 'id' | 'isIncidental'>> {
  /** `command`: a command on a machine, or one of its options. `route`: an Engine API route, or a request field. */
  readonly kind: 'command' | 'route' | 'container command' | 'health check' | 'job' | 'simplification';
  /**
   * Where it was asked for, such as `backup.sh: line 3` or `GET /images/search`. Absent if it has no single location.
   */
  readonly locations?: readonly string[];
}

/**
 * A program of the world adds a `simplification` to the list with `context.note`. Notes do not change a run
 * or its digest.
 */
export interface NotSimulatedNote extends Simplification {
  readonly kind: 'not-simulated';
}
