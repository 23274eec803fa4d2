// A mutant: one injected bug, defined as an exact edit of one source file. The edit is applied when the file
// is loaded, and never written to disk.

import { type Files, hashOf, sourceOf } from './sources.ts';

export interface Mutant {
  /** The name in the catalogue, such as `M-6`. */
  readonly id: string;
  /** A short description of the bug. */
  readonly title: string;
  /** The source file, relative to the project root. */
  readonly file: string;
  /** The text to replace. It must occur exactly once, so that an outdated mutant is noticed. */
  readonly anchor: string;
  /** Where the anchor starts in the file. Only generated mutants have it, and their anchor need not be unique. */
  readonly offset?: number;
  readonly replacement: string;
  /**
   * The test file that must catch it. Default: the tests in the folder that mirrors `file`. Set it if only a
   * whole swarm shows the bug, or to save time.
   */
  readonly caughtIn?: string;
}

/** @throws Error when the anchor is not at its offset or, without one, not in the source exactly once */
export function offsetOf({ id, file, anchor, offset }: Mutant, source: string): number {
  if (offset !== undefined) {
    if (!source.startsWith(anchor, offset)) throw new Error(`${id}: ${file} has changed`);
    return offset;
  }
  const count = source.split(anchor).length - 1;
  if (count !== 1) throw new Error(`${id}: its anchor occurs ${count} times in ${file}, expected once`);
  return source.indexOf(anchor);
}

export function applyMutant(mutant: Mutant, source: string): string {
  const offset = offsetOf(mutant, source);
  return source.slice(0, offset) + mutant.replacement + source.slice(offset + mutant.anchor.length);
}

/** The mutated file. */
export function editOf(mutant: Mutant): Files {
  return new Map([[mutant.file, applyMutant(mutant, sourceOf(mutant.file))]]);
}

/** @throws Error when an anchor does not match its file */
export function checkAnchors(mutants: readonly Mutant[]): void {
  for (const mutant of mutants) offsetOf(mutant, sourceOf(mutant.file));
}

/** A uniform pseudo-random sample of `count` mutants, seeded by `text`. */
export function sample(mutants: readonly Mutant[], count: number, text: string): Mutant[] {
  const ranked = mutants.map((mutant) => ({ mutant, rank: hashOf(`${text} ${mutant.id}`) }));
  ranked.sort((a, b) => (a.rank < b.rank ? -1 : 1));
  const chosen = new Set(ranked.slice(0, count).map(({ mutant }) => mutant));
  return mutants.filter((mutant) => chosen.has(mutant));
}
