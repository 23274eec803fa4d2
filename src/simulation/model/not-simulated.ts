// What a run was asked for and did not simulate. `observe/not-simulated.ts` keeps the list.

export interface NotSimulatedEntry {
  /** `command` is one of a machine, or an option of it. `route` is one of the Engine API, or a field of its request. */
  readonly kind: 'command' | 'route' | 'container command' | 'health check' | 'job' | 'simplification';
  /** One sentence without a full stop: what was not simulated, and what happened instead. It identifies the entry. */
  readonly what: string;
  /** What a user can do. Absent if nothing helps. */
  readonly remedy?: string;
  /** Where it was asked for, such as `backup.sh: line 3` or `GET /images/search`. Absent if in no single place. */
  readonly locations?: readonly string[];
}

/** A simplification that applied in a run, and can turn a violation into a pass. */
export type Simplification = Pick<NotSimulatedEntry, 'what' | 'remedy'>;

/** A program of the world adds a `simplification` to the list with `context.note`. Notes do not change a run or its digest. */
export interface NotSimulatedNote extends Simplification {
  readonly kind: 'not-simulated';
}
