// What a run was asked for and did not simulate. `observe/not-simulated.ts` keeps the list.

/** Something that is not simulated. The code that refuses or skips it makes this, and its message from it. */
export interface Omission {
  /** One sentence without a full stop: what was not simulated, and what happened instead. It identifies the entry. */
  readonly what: string;
  /** What a user can do. Absent if nothing helps. */
  readonly remedy?: string;
  /** The program, route, service or image that it concerns. Absent if it concerns no single one. */
  readonly subject?: string;
}

/** @param separator Docker's messages have a colon before a remedy */
export function omissionText({ what, remedy }: Omission, separator: '; ' | ': ' = '; '): string {
  return remedy === undefined ? what : what + separator + remedy;
}

/** As a program says it: after its name. */
export function omissionOf(program: string, { what, remedy }: Omission): Omission {
  return { what: `${program}: ${what}`, ...(remedy !== undefined && { remedy }), subject: program };
}

/** A simplification that applied in a run, and can turn a violation into a pass. */
export interface Simplification extends Omission {
  /** The ID of its caveat. Users write it under `accept:`, so it never changes. */
  readonly id: string;
  /** It is about how the swarm reacts to faults or to timing, and so is nothing that a workload asks for. */
  readonly isIncidental?: true;
}

export interface NotSimulatedEntry extends Omission, Partial<Pick<Simplification, 'id' | 'isIncidental'>> {
  /** `command` is one of a machine, or an option of it. `route` is one of the Engine API, or a field of its request. */
  readonly kind: 'command' | 'route' | 'container command' | 'health check' | 'job' | 'simplification';
  /** Where it was asked for, such as `backup.sh: line 3` or `GET /images/search`. Absent if in no single place. */
  readonly locations?: readonly string[];
}

/**
 * A program of the world adds a `simplification` to the list with `context.note`. Notes do not change a run
 * or its digest.
 */
export interface NotSimulatedNote extends Simplification {
  readonly kind: 'not-simulated';
}
