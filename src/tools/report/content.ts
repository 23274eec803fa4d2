// What the report of a sweep says, as data. `text.ts` prints it, and `sections.ts` draws it.

import type { AddressAnswer } from '../project/routes/answers.ts';
import type { Verdict } from '../sweep/evidence.ts';

/** One without items is left out. */
export type Section = { readonly heading: string } & (
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'runs'; readonly items: readonly RunEntry[] }
  | { readonly kind: 'verdicts'; readonly items: readonly VerdictRow[] }
  /** `faults` says what the addresses were tested under. */
  | {
      readonly kind: 'addresses';
      readonly faults: string;
      readonly items: readonly AddressAnswer[];
      /** The services that one failure takes down. A request shows only the first on its route. */
      readonly downServices?: readonly string[];
    }
  /** The cells of `counts` are numbers, or `-` for none. */
  | { readonly kind: 'table' | 'counts'; readonly columns: Row; readonly items: readonly Row[] }
);

export type Row = readonly string[];

/** Something that runs have shown, with the command that repeats one of them. */
export interface RunEntry {
  readonly title: string;
  readonly lines: readonly string[];
  readonly command: string | undefined;
}

export interface VerdictRow {
  readonly property: string;
  readonly verdict: Verdict;
  readonly observed: string;
}

export function listed(heading: string, items: readonly string[]): Section {
  return { heading, kind: 'list', items };
}
