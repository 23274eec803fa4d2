// A budget is a guard against regression, not a goal: the base of a row, with a margin. The base is fixed, so that
// small regressions cannot add up from release to release.

import { readFileSync, writeFileSync } from 'node:fs';

/** How far a value may move from its base, as a factor. Below 1, a larger value is better. */
const margins = {
  /** Bytes, of memory or of a download. */
  size: 1.15,
  /** Runs or events. They have no noise, but a change of the simulation places tasks differently. */
  count: 1.1,
  /** A cost, relative to a reference in the same run. */
  'relative cost': 1.5,
  'relative speed': 1 / 1.5,
  /** These depend on the machine's speed. */
  time: 2,
  speed: 1 / 2,
  /** Violations that a search finds. Some depend on the timing that a seed gives. */
  finds: 0.95,
};

/** One measurement of a benchmark. */
export interface BenchRow {
  /** Its key in the file of recorded values. */
  readonly name: string;
  /** The measurement with its unit, formatted for display. */
  readonly figure: string;
  /** The measurement relative to the reference from the same run. */
  readonly ratio?: string;
  /** What the budget applies to: the number in `ratio`, or else that in `figure`. */
  readonly value: number;
  /** A fixed limit is for a random draw, or for a comparison with the base's own code. */
  readonly kind: keyof typeof margins | { readonly atMost: number };
}

/** The last measurement of a row. */
interface RecordedRow extends Pick<BenchRow, 'kind' | 'value'> {
  /** The value on record in release 1.0.0, or the first one of a later row. Absent with a fixed limit. */
  readonly base?: number;
  readonly text: string;
}

export type Recorded = Readonly<Record<string, RecordedRow>>;

export interface Budget {
  readonly text: string;
  readonly isMet: boolean;
}

const file = 'test/bench/recorded.json';
export const page = 'docs/dev/performance.md';

/** To three digits, unless it is a whole number, such as a count. */
const rounded = (value: number): number => (Number.isInteger(value) ? value : Number(value.toPrecision(3)));

export function budgetOf({ name, value, kind }: Omit<BenchRow, 'figure'>, recorded: Recorded): Budget {
  if (typeof kind === 'object') return { text: `at most ${kind.atMost}`, isMet: value <= kind.atMost };
  const base = recorded[name]?.base;
  if (base === undefined) return { text: 'no base: run with --record', isMet: false };
  const limit = kind === 'count' ? Math.ceil(rounded(base * margins[kind])) : rounded(base * margins[kind]);
  if (margins[kind] < 1) return { text: `at least ${limit} (base ${base})`, isMet: value >= limit };
  return { text: `at most ${limit} (base ${base})`, isMet: value <= limit };
}

export function readRecorded(): Recorded {
  return JSON.parse(readFileSync(file, 'utf8'));
}

/** Other rows stay, and so does every base. */
export function withRows(recorded: Recorded, rows: readonly BenchRow[]): Recorded {
  const entries = rows.map(({ name, kind, figure, ratio, value }) => {
    const base = typeof kind === 'string' && { base: recorded[name]?.base ?? rounded(value) };
    const text = [figure, ratio].filter((each) => each !== undefined && each !== '-').join('; ');
    // The value is not rounded, because that could turn a narrow miss into a pass.
    return [name, { kind, ...base, value, text }] as const;
  });
  return { ...recorded, ...Object.fromEntries(entries) };
}

/** Also updates the table in the manual. */
export function record(rows: readonly BenchRow[]): void {
  const recorded = withRows(readRecorded(), rows);
  writeFileSync(file, `${JSON.stringify(recorded, undefined, 2)}\n`);
  const text = readFileSync(page, 'utf8').replace(/^\| Benchmark \|.*\n(?:\|.*\n)*/m, () =>
    tableOf(recorded),
  );
  writeFileSync(page, text);
}

/** The scheduler has dozens of rows. Those that meet their budgets share one line. */
export function tableOf(recorded: Recorded): string {
  const rows = Object.entries(recorded).map(([name, row]) => ({
    name,
    ...row,
    budget: budgetOf({ name, ...row }, recorded),
  }));
  const shared = rows.filter(({ name, budget }) => name.startsWith('scheduler:') && budget.isMet);
  const values = shared.map(({ value }) => rounded(value));
  const range = `${Math.min(...values)} to ${Math.max(...values)} of SwarmKit's time`;
  const lines = rows.flatMap((row) => {
    if (row === shared[0]) return [[`scheduler: ${shared.length} loads`, range, 'one for each', 'yes']];
    return shared.includes(row)
      ? []
      : [[row.name, row.text, row.budget.text, row.budget.isMet ? 'yes' : '**no**']];
  });
  return [['Benchmark', 'Figure', 'Budget', 'Met'], Array(4).fill('---'), ...lines]
    .map((cells) => `| ${cells.join(' | ')} |\n`)
    .join('');
}
