// Computes the figures (measurements and records) of `swarmlab run`, for one seed, many seeds or a comparison.

import { distinctBy, groupsOf } from '../../../lab/base/groups.ts';
import {
  type CsvRow,
  csvCells,
  csvVerdict,
  inScenario,
  type RunFigures,
} from '../../../tools/report/figures.ts';
import { measurementText } from '../../../tools/report/measurements.ts';
import { recordLine } from '../../../tools/report/records.ts';
import type { Judgement } from '../../../tools/sweep/judge.ts';
import { summariesOf } from '../../../tools/sweep/measurements.ts';
import { isFailure } from '../../../tools/sweep/outcome.ts';
import { recordSummariesOf } from '../../../tools/sweep/records.ts';
import { measuredRun, type ProgramOutcome } from './program.ts';
import type { Runnable } from './programs.ts';

/** The first run of each program with each seed that was really used. A file can set its own seed. */
export function distinctRuns<O extends ProgramOutcome>(outcomes: readonly O[]): readonly O[] {
  return distinctBy(outcomes, ({ scenario, result }) => [scenario, result.seed]);
}

/** The failed runs. If the sweep as a whole has a problem, such as a lack of evidence, all runs count as failed. */
export function failedRuns<O extends ProgramOutcome>(judgement: Judgement<O>): readonly O[] {
  return distinctRuns(judgement.problems.length > 0 ? judgement.outcomes : judgement.failed);
}

/** One entry for each of `programs` that has run. */
export function figuresOf(
  programs: readonly Runnable[],
  outcomes: readonly ProgramOutcome[],
): readonly RunFigures[] {
  return groupsOf(distinctRuns(outcomes), ({ scenario }) => scenario).map((runs) => ({
    scenario: programs.length > 1 ? programs.find(({ name }) => name === runs[0].scenario)?.title : undefined,
    seeds: runs.length,
    measurements: summariesOf(runs.map(measuredRun)),
    records: recordSummariesOf(runs.map(({ result: { seed }, records }) => ({ seed, records }))),
  }));
}

/** A paragraph for each measurement, and a line for each record. */
export function figureTexts(figures: RunFigures): readonly string[] {
  const records = figures.records.map((each) => recordLine(each, figures.seeds));
  return [...figures.measurements.map(measurementText), ...records].map((text) => inScenario(figures, text));
}

export function failedPropertiesIn(
  outcomes: readonly Pick<ProgramOutcome, 'properties'>[],
): readonly string[] {
  const failed = outcomes.flatMap(({ properties }) =>
    properties.flatMap((each) => (isFailure(each) ? each.property : [])),
  );
  return [...new Set(failed)];
}

/** One row for each run. */
export function csvRows(
  programs: readonly Runnable[],
  judgement: Judgement<ProgramOutcome>,
): readonly CsvRow[] {
  const failed = new Set(failedRuns(judgement));
  return distinctRuns(judgement.outcomes).flatMap((run) => {
    const isViolated = [run.workload, ...run.properties].some(({ verdict }) => verdict === 'violated');
    const verdict = isViolated ? 'violated' : failed.has(run) ? 'not tested' : 'held';
    return figuresOf(programs, [run]).map(
      (figures): CsvRow => [
        ...(figures.scenario === undefined ? [] : [['scenario', figures.scenario] as const]),
        ...csvVerdict(run.result.seed, { verdict, failedProperties: failedPropertiesIn([run]) }),
        ...csvCells(figures),
      ],
    );
  });
}
