// `--strict` for a sweep.

import { notSimulatedIn, strictProblem } from '../run/not-simulated.ts';
import type { Judgement } from './judge.ts';

/** The judgement, which does not pass if a run has asked for something that is not simulated. */
export function strictly<J extends Judgement>(judgement: J): J {
  const message = strictProblem(notSimulatedIn(judgement.outcomes));
  if (message === undefined) return judgement;
  return {
    ...judgement,
    verdict: judgement.verdict === 'held' ? 'not tested' : judgement.verdict,
    problems: [...judgement.problems, { subject: 'everything is simulated', message }],
  };
}
