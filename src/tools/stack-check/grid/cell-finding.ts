// Chooses the finding that a cell of the grid (grid.ts) refers to. A service can have several findings in one kind of
// trial, such as lost data and lost requests in an update. The cell names the finding that causes its harm, because
// only that finding's fix changes the cell.

import { byDescending } from '../../../lab/base/order.ts';
import { type FindingRecord, findingRecords } from '../../project/load/finding-records.ts';
import { type Finding, occurrences } from '../finding.ts';
import type { CellState, GridCell } from './grid-cell.ts';

export interface NamedFinding {
  readonly finding: Finding;
  /** Its number in the report, which the findings of one cause share. */
  readonly number: number;
  /** False if the harm of the cell comes from no finding, or from one that the user has accepted. */
  readonly explainsHarm: boolean;
}

const lastingSymptoms = ['missing replicas', undefined, 'lost requests'] as const;

/** The symptoms of the findings that can cause each harm, the likeliest first. */
const symptomsByState: Partial<Record<CellState, readonly FindingRecord['symptom'][]>> = {
  'data is lost': ['lost data'],
  'stays down': lastingSymptoms,
  'waits for its machine': lastingSymptoms,
  'down for a time': ['lost requests'],
};

/**
 * Returns the findings of a cell, with the finding behind its harm first.
 * @param findings in the order of the report
 * @param trials the names of the cell's trials. They tell findings of one name apart, such as two violated properties
 */
export function findingsOfCell(
  { service, state, findings: names }: GridCell,
  findings: readonly Finding[],
  trials: readonly string[] = [],
): readonly NamedFinding[] {
  const symptoms = symptomsByState[state];
  const rankOf = ({ name }: Finding): number => symptoms?.indexOf(findingRecords[name].symptom) ?? 0;
  return findings
    .flatMap((first, i) => occurrences([first]).map((finding) => ({ finding, number: i + 1 })))
    .filter(({ finding }) => finding.service === service && names.includes(finding.name))
    .map((each) => ({ ...each, explainsHarm: rankOf(each.finding) >= 0 }))
    .sort(
      byDescending(
        ({ explainsHarm }) => explainsHarm,
        ({ finding }) => -rankOf(finding),
        ({ finding }) => [finding.try, ...finding.also].some((name) => trials.includes(name)),
      ),
    );
}
