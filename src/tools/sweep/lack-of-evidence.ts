// Finds reasons why a property that held in every run may still not have been tested. The main one is lack of
// exposure: no fault hit a machine that the property depends on.

import { count } from '../../lab/base/wording.ts';
import type { PropertyEvidence } from './evidence.ts';
import type { Gap } from './gaps.ts';
import { isMachineLoss, obligationText } from './obligations.ts';
import type { PropertyOutcome, RunOutcome } from './outcome.ts';

/** A reason why a property may not have been tested. `id` is the ID of the caveat that reports it. */
export interface Lack extends Pick<Gap, 'id'> {
  readonly reason: string;
  /** The sweep may pass despite this lack of evidence. */
  readonly isExcused: boolean;
}

/** Default faults must take down some machine that the property depends on, for longer than its limit. */
export function lackOfLoss(
  { obligations = [] }: Pick<PropertyEvidence, 'obligations'>,
  isUnderFaults: boolean,
  outcomes: readonly RunOutcome[],
): Lack | undefined {
  const losses = obligations.filter(isMachineLoss);
  if (losses.length === 0 || losses.some(({ isMet }) => isMet)) return undefined;
  if (!isUnderFaults || !outcomes.some(({ hasDefaultFaults }) => hasDefaultFaults)) return undefined;
  const reason = `no run has lost ${obligationText(losses)} for longer than its limit: try more runs, or name such a machine as a target`;
  return { reason, isExcused: false };
}

/** Finds runs that never stated the property. A workload that exits early on an error skips that check. */
export function lackOfStatement(text: string, outcomes: readonly RunOutcome[]): Lack | undefined {
  const skipping = outcomes.filter(
    ({ properties, lostOwnMachine }) =>
      !lostOwnMachine && properties.every(({ property }) => property !== text),
  );
  if (skipping[0] === undefined) return undefined;
  const reason = `not judged in ${count(skipping.length, 'run')}, such as ${skipping[0].run}, in which the workload never stated it`;
  return { id: 'not-stated', reason, isExcused: true };
}

/** A `sometimes` property must be true in some run. Any other must be put at risk by some fault. */
export function lackOfExposure(
  seen: readonly PropertyOutcome[],
  isUnderFaults: boolean,
  outcomes: readonly RunOutcome[],
): Lack | undefined {
  if (seen.length === 0) return undefined;
  if (seen.some(({ operator }) => operator === 'sometimes')) {
    if (seen.some(({ wasTrue }) => wasTrue)) return undefined;
    return { reason: 'no run reached this state: try more runs, or other faults', isExcused: false };
  }
  const faulted = seen.filter(({ sawFault }) => sawFault);
  if (!isUnderFaults || faulted.some(({ exposure = 'exposed' }) => exposure === 'exposed')) return undefined;
  if (faulted.length === 0) {
    const reason =
      'no fault came while it applied. Faults begin when the workload ends: put `lab faults begin` before it ends the property or removes its service';
    return { reason, isExcused: false };
  }
  if (faulted.every(({ exposure }) => exposure === 'out of reach'))
    return {
      reason:
        'no fault hit its machines, because the chosen targets run none of its tasks; tasks that move in from them can still harm it',
      isExcused: true,
    };
  const remedy = outcomes.some(({ hasDefaultFaults }) => hasDefaultFaults)
    ? 'by default, faults spare every manager that the quorum needs, as when another is already down. Name the machines with --targets, or with the option `targets`'
    : 'try more runs, or name those machines as targets';
  return { reason: `no fault hit a machine that it depends on: ${remedy}`, isExcused: false };
}
