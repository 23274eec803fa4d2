// The rows and columns that compare tests: the variants of `--vary`, or the files of a tolerance search.

import { groupsOf } from '../../lab/base/groups.ts';
import type { Verdict } from '../sweep/evidence.ts';
import { namedTogether } from './property-names.ts';
import { atMost } from './report.ts';

export interface ComparisonRow {
  /** The values that distinguish this row, such as `workers` and `5`. All rows have the same names. */
  readonly values: readonly (readonly [name: string, value: string])[];
  readonly verdict: Verdict;
  /** Set if the test had no requirement, so that `held` only means that it has found an answer. */
  readonly isUnjudged?: boolean;
  readonly failedProperties?: readonly string[];
  /** Empty for a row that could not be tested. */
  readonly figures: readonly Figure[];
}

export interface Figure {
  /** The title of the columns that belong together, such as a measured condition. Absent beside the verdict. */
  readonly group?: string;
  readonly heading: string;
  readonly text: string;
  /** The length of its bar. Absent for words, and for an outage that did not end. */
  readonly value?: number;
  readonly isEndless?: true;
  /** The range over the seeds. It has no `text` if the figure's own text includes the range. */
  readonly spread?: { readonly min: number; readonly max: number; readonly text?: string };
  /** A sentence below the table that explains the heading. */
  readonly legend?: string | undefined;
}

export interface Column extends Pick<Figure, 'group' | 'heading'> {
  /** One for each row. */
  readonly figures: readonly (Figure | undefined)[];
}

const maxProperties = 3;

export function verdictWord({ verdict, isUnjudged }: Pick<ComparisonRow, 'verdict' | 'isUnjudged'>): string {
  return { held: isUnjudged ? 'answered' : 'passed', violated: 'FAILED', 'not tested': 'NOT TESTED' }[
    verdict
  ];
}

/** The columns after the verdict, in their groups. */
export function columnGroups(rows: readonly ComparisonRow[]): readonly (readonly Column[])[] {
  const all = rows.map((row) => [...row.figures, ...failedPropertyFigure(row)]);
  const columns = groupsOf(all.flat(), ({ group, heading }) => [group, heading]).map(([first]) => ({
    ...first,
    figures: all.map((figures) =>
      figures.find(({ group, heading }) => group === first.group && heading === first.heading),
    ),
  }));
  const titled = columns.filter(({ group }) => group !== undefined);
  return [columns.filter(({ group }) => group === undefined), ...groupsOf(titled, ({ group }) => group)];
}

function failedPropertyFigure({ failedProperties = [] }: ComparisonRow): readonly Figure[] {
  const names = namedTogether(failedProperties.map((property) => ({ property }))).map(({ name }) => name);
  return names.length === 0
    ? []
    : [{ heading: 'failed property', text: atMost(maxProperties, names).join('; ') }];
}

export function legendOf(rows: readonly ComparisonRow[]): readonly string[] {
  return [...new Set(rows.flatMap(({ figures }) => figures.flatMap(({ legend }) => legend ?? [])))];
}
