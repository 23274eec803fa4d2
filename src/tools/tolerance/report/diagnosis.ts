// Runs the first counterexamples of a tolerance search again, so that its report can name their causes and
// fixes.

import { isSameFailure, type PropertyFailure } from '../../../lab/properties/failure.ts';
import { diagnose, type RunFailure } from '../../fixes/diagnose.ts';
import { shortReplay } from '../../report/repeat.ts';
import { caseOf } from '../../search/case.ts';
import { causesOf } from '../cause-groups.ts';
import { workloadProperty } from '../plan.ts';
import type { Counterexample, FileTolerance } from '../result.ts';
import { Runner } from '../runs.ts';

export interface DiagnosedRun extends RunFailure {
  /** Whether the replay command can drop its other properties, and the violated one still fails alike. */
  readonly failsAlone: boolean;
}

/** Each diagnosis costs further runs. */
const maxDiagnosed = 3;

export async function diagnosed(
  file: FileTolerance,
  runner: Runner,
): Promise<readonly (readonly [Counterexample, DiagnosedRun])[]> {
  const all: (readonly [Counterexample, DiagnosedRun])[] = [];
  for (const [{ breakages }] of causesOf(file).slice(0, maxDiagnosed)) {
    const [{ answer, example }] = breakages;
    const checked = await runner.check(caseOf(example.seed, example.faults));
    const failure =
      answer.property === workloadProperty
        ? checked.workloadFailure
        : checked.run.session.properties.failures.find(({ property }) => property === answer.property);
    if (failure === undefined) continue;
    const { fault, by } = file.search;
    const options = {
      kinds: [fault],
      concurrent: Math.max(1, example.set.length),
      rounds: 1,
      ...(by !== undefined && { by }),
    };
    const found = await diagnose(runner.subject, checked, failure, options);
    all.push([example, { ...found, failsAlone: await failsAlone(runner, example, failure) }]);
  }
  return all;
}

/**
 * Runs the counterexample with only its own property. The others can change a run, by their requests or its
 * length.
 */
async function failsAlone(
  { subject }: Runner,
  { seed, faults, replay }: Counterexample,
  failure: PropertyFailure,
): Promise<boolean> {
  const canDropOthers = shortReplay(replay, failure.property) !== shortReplay(replay);
  if (!canDropOthers) return false;
  const { broken } = await new Runner({ ...subject, properties: [failure.property] }).check(
    caseOf(seed, faults),
  );
  return isSameFailure(broken, failure);
}
