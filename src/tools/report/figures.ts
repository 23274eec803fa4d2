// The columns of the measurements and records of `swarmlab run`. A comparison's table, page and JSON, and the file of
// `--csv`, all take them from here.

import type { MeasurementSummary } from '../sweep/measurements.ts';
import type { RecordSummary } from '../sweep/records.ts';
import { type ComparisonRow, type Figure, verdictWord } from './comparison.ts';
import { affectedText, didNotEnd, lengthText, meanText, percentText } from './measurements.ts';
import { recordText } from './records.ts';

/** The figures of a script, or of one scenario of a file. */
export interface RunFigures {
  /** Set if the file has several scenarios. */
  readonly scenario: string | undefined;
  /** The number of seeds that ran. */
  readonly seeds: number;
  readonly measurements: readonly MeasurementSummary[];
  readonly records: readonly RecordSummary[];
}

interface MeasurementColumn {
  /** The column's key in a summary, and in JSON. */
  readonly key: Exclude<keyof MeasurementSummary, 'condition' | 'longestSeed' | 'seeds' | 'notMeasured'>;
  /** The heading for a single seed, which CSV uses too. Absent if the column needs several seeds. */
  readonly ofOne?: string;
  /** The heading for several seeds. Absent if the column is shown only for one seed. */
  readonly ofMany?: string;
  readonly unit?: 's' | '%';
  readonly text: (value: number, summary: MeasurementSummary) => string;
  readonly legend?: string;
  /** Whether the page draws the range of the seeds around it. */
  readonly hasSpread?: true;
}

const measurementColumns: readonly MeasurementColumn[] = [
  { key: 'outageCount', ofOne: 'outages', text: meanText },
  { key: 'share', ofMany: 'seeds affected', text: (_, summary) => affectedText(summary) },
  { key: 'total', ofOne: 'total', ofMany: 'mean total', unit: 's', text: lengthText, hasSpread: true },
  {
    key: 'median',
    ofMany: 'median',
    unit: 's',
    text: lengthText,
    legend: 'The median and the 90th percentile are those of the longest outage of each affected seed.',
  },
  { key: 'p90', ofMany: '90th percentile', unit: 's', text: lengthText },
  { key: 'longest', ofOne: 'longest', ofMany: 'longest', unit: 's', text: lengthText },
  {
    key: 'failedRequests',
    ofOne: 'failed requests',
    ofMany: 'mean failed requests',
    text: meanText,
    hasSpread: true,
  },
  {
    key: 'failedShare',
    ofOne: 'share',
    ofMany: 'share',
    unit: '%',
    text: percentText,
    legend: 'The share is that of the requests sent during an outage, so 100% is a total outage.',
  },
];

/** @param bySeed the figures of each seed alone */
export function tableFigures(all: RunFigures, bySeed: readonly RunFigures[]): readonly Figure[] {
  const { seeds, measurements, records } = all;
  const alone = bySeed.flatMap((each) => each.measurements);
  return [
    ...measurements.flatMap((summary) =>
      measurementColumns.flatMap(({ key, ofOne, ofMany, text, legend, hasSpread }): Figure | [] => {
        const [heading, value] = [seeds > 1 ? ofMany : ofOne, summary[key]];
        if (heading === undefined || value === undefined) return [];
        const values = alone.flatMap((each) =>
          each.condition === summary.condition ? (each[key] ?? []) : [],
        );
        const [min, max] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
        const spread = { min, max, text: `${text(min, summary)} to ${text(max, summary)}` };
        return {
          group: inScenario(all, `outages of ${summary.condition}`),
          heading,
          text: text(value, summary),
          legend,
          ...(Number.isFinite(value)
            ? { value, ...(hasSpread && min < max && { spread }) }
            : { isEndless: true }),
        };
      }),
    ),
    ...records.map((summary) => ({
      group: inScenario(all, seeds > 1 ? 'recorded: median (range)' : 'recorded'),
      heading: summary.name,
      text: recordText(summary, seeds),
      value: summary.median,
      ...(summary.min < summary.max && { spread: { min: summary.min, max: summary.max } }),
    })),
  ];
}

export function inScenario({ scenario }: RunFigures, text: string): string {
  return scenario === undefined ? text : `${scenario}: ${text}`;
}

/** The figures as members of JSON. */
export function figuresJson(all: readonly RunFigures[]): object {
  const measurements = all.flatMap(({ scenario: title, measurements }) =>
    measurements.map((summary) => ({
      title,
      condition: summary.condition,
      ...Object.fromEntries(
        measurementColumns.map(({ key }) => [
          key,
          summary[key] === Number.POSITIVE_INFINITY ? didNotEnd : summary[key],
        ]),
      ),
    })),
  );
  return { measurements, ...recordsMember(all) };
}

export function recordsMember(all: readonly RunFigures[]): object {
  const records = all.flatMap(({ scenario: title, records }) => records.map((each) => ({ title, ...each })));
  return records.length === 0 ? {} : { records };
}

type CsvCell = readonly [heading: string, value: string | number];

export type CsvRow = readonly CsvCell[];

/** The columns that every row of `--csv` has. */
export function csvVerdict(seed: string, row: Pick<ComparisonRow, 'verdict' | 'failedProperties'>): CsvRow {
  return [
    ['seed', seed],
    ['verdict', verdictWord(row).toLowerCase()],
    ['failed property', row.failedProperties?.join('; ') ?? ''],
  ];
}

/** @param figures the figures of a single seed */
export function csvCells({ measurements, records }: RunFigures): CsvRow {
  return [
    ...measurements.flatMap((summary) =>
      measurementColumns.flatMap(({ key, ofOne, unit }): readonly CsvCell[] => {
        const value = summary[key];
        if (ofOne === undefined || value === undefined) return [];
        const plain = unit === '%' ? Number((100 * value).toFixed(2)) : value;
        // An empty cell would pass for a short outage. R and pandas read `Inf` as a number.
        return [
          [
            `${summary.condition}: ${ofOne}${unit ? ` (${unit})` : ''}`,
            Number.isFinite(plain) ? plain : 'Inf',
          ],
        ];
      }),
    ),
    ...records.map(({ name, median }): CsvCell => [name, median]),
  ];
}
