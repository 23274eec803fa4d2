// Names a run as `SEED @ FAULTS`. The name alone is enough for any process to execute the run.

export interface RunIdentity {
  readonly seed: string;
  /** A fault schedule. */
  readonly faults: string;
}

const separator = ' @ ';

/** A seed may contain any character, and a schedule has no `@`. */
export function runName({ seed, faults }: RunIdentity): string {
  return `${seed}${separator}${faults}`;
}

export function readRunName(name: string): RunIdentity {
  const at = name.lastIndexOf(separator);
  return { seed: name.slice(0, at), faults: name.slice(at + separator.length) };
}
