// Instruments the sources to record which mutants a run reaches. The simulation is deterministic, so a run
// that does not reach a mutant is the same with and without it, and need not be repeated.

import { type Mutant, offsetOf } from './mutant.ts';
import { type Files, sourceOf } from './sources.ts';
import { type Site, sitesOf } from './syntax.ts';

/** What a seed or a test file does on the unmutated sources. */
export interface Baseline {
  /** Its CPU time, in seconds. */
  readonly cpu: number;
  /** The indexes of the mutants that it reaches. */
  readonly reached: readonly number[];
}

/** The files of the mutants, each with code that sets `mutantProbes[i]` when `mutants[i]` is reached. */
export function withProbes(mutants: readonly Mutant[]): Files {
  const files = new Set(mutants.map(({ file }) => file));
  return new Map([...files].map((file) => [file, instrument(file, sourceOf(file), mutants)]));
}

/** A probe goes at the start of the innermost site that contains the anchor, or else of the file. */
export function instrument(file: string, source: string, mutants: readonly Mutant[]): string {
  const sites = sitesOf(file, source);
  const probes = new Map<Site | undefined, string>();
  for (const [i, mutant] of mutants.entries()) {
    if (mutant.file !== file) continue;
    const start = offsetOf(mutant, source);
    const site = sites.findLast(
      ({ node }) => node.start <= start && start + mutant.anchor.length <= node.end,
    );
    probes.set(site, `${probes.get(site) ?? ''}probes$[${i}] = `);
  }
  const openings: [offset: number, text: string][] = [];
  const closings: [offset: number, text: string][] = [];
  for (const site of sites) {
    const probe = probes.get(site);
    if (probe === undefined) continue;
    const isExpression = site.kind !== 'statement' && site.node.type !== 'BlockStatement';
    openings.push([site.node.start, isExpression ? `(${probe}1, ` : `{ ${probe}1; `]);
    closings.unshift([site.node.end, isExpression ? ')' : ' }']);
  }
  let text = `const probes$ = (globalThis.mutantProbes ??= new Uint8Array(${mutants.length})); `;
  text += `${probes.get(undefined) ?? ''}1; `;
  let copied = 0;
  for (const [offset, insertion] of [...closings, ...openings].sort(([a], [b]) => a - b)) {
    text += source.slice(copied, offset) + insertion;
    copied = offset;
  }
  return text + source.slice(copied);
}
