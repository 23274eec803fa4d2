// A mutant: one injected bug, defined as an exact edit of one source file. The edit is applied when the file
// is loaded, and never written to disk.

export interface Mutant {
  /** The name in the catalogue, such as `M-6`. */
  readonly id: string;
  /** A short description of the bug. */
  readonly title: string;
  /** The source file, relative to the project root. */
  readonly file: string;
  /** The text to replace. It must occur exactly once, so that an outdated mutant is noticed. */
  readonly anchor: string;
  readonly replacement: string;
  /**
   * The test file that must catch it. Default: the tests in the folder that mirrors `file`. Set it if only a
   * whole swarm shows the bug, or to save time.
   */
  readonly caughtIn?: string;
}

/** @throws Error when the anchor is not in the source exactly once */
export function applyMutant(mutant: Mutant, source: string): string {
  const parts = source.split(mutant.anchor);
  if (parts.length !== 2) {
    throw new Error(
      `${mutant.id}: its anchor occurs ${parts.length - 1} times in ${mutant.file}, expected once`,
    );
  }
  return parts.join(mutant.replacement);
}
