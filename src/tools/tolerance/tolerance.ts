// `tolerance` of `swarmlab/testing`: the search of `swarmlab tolerance`, as a function.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { boolean, type Check, list, options, seed, text } from '../../lab/base/validate.ts';
import { parseFaultKind } from '../../lab/session/faults/schedule.ts';
import { Sweep } from '../sweep/sweep.ts';
import { answerOf, reportOf } from './answer.ts';
import { prepareSearch, type ToleranceOptions } from './prepare.ts';
import type { FileTolerance, ToleranceReport } from './result.ts';
import { EverySet } from './search.ts';

function wholeNumber(least: number): Check {
  return (what, value) => {
    if (!Number.isInteger(value) || Number(value) < least)
      throw new ScenarioFailure(`${what} must be a whole number from ${least}`);
  };
}

const checkOptions = options<ToleranceOptions>({
  properties: list(text),
  upTo: wholeNumber(1),
  by: text,
  fault: parseFaultKind,
  inTurn: boolean,
  spare: list(text),
  seeds: list(seed),
  momentSeeds: wholeNumber(0),
  maxRuns: wholeNumber(1),
  swarm: text,
  project: text,
  name: text,
  envFile: list(text),
});

/**
 * Tries every set of failures up to a size, in this process (docs/guides/tolerance.md).
 * @param files scripts, scenarios, plans, saved sessions or stack files; none for the services of `given.swarm`
 * @throws Error for a file or an option with which the search would test nothing, or take too long
 */
export async function tolerance(
  files: string | readonly string[],
  given: ToleranceOptions = {},
): Promise<ToleranceReport> {
  const paths = [files].flat();
  list(text)('tolerance: files', paths);
  checkOptions('tolerance', given);
  if (given.seeds?.length === 0)
    throw new ScenarioFailure('tolerance.seeds is empty: give at least one seed');
  const answers: FileTolerance[] = [];
  for (const file of paths.length === 0 ? [undefined] : paths) {
    const prepared = await prepareSearch(file, given);
    answers.push(answerOf(prepared.plan, await new Sweep(new EverySet(prepared)).runAll()));
  }
  return reportOf(answers);
}
