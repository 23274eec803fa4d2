// Derives the lower and upper bound that a property sets on the number of containers, from its operator and condition.
// For example, `always web.running >= 2` and `never web.running < 2` both need at least 2.

import type { ConditionOf } from './conditions/condition.ts';
import type { PropertyResult } from './result.ts';

export interface Bounds {
  /** The fewest containers with which the property is met; 0 if it needs none. */
  readonly atLeast: number;
  readonly hasUpperBound: boolean;
}

const unbounded: Bounds = { atLeast: 0, hasUpperBound: false };
const needsOne: Bounds = { atLeast: 1, hasUpperBound: false };
const upperOnly: Bounds = { atLeast: 0, hasUpperBound: true };

/** A condition written in TypeScript cannot be analysed, so it gets a lower bound of 1 and an upper bound. */
export function boundsOf({ operator, condition }: Pick<PropertyResult, 'operator' | 'condition'>): Bounds {
  const isNegated = operator === 'never';
  switch (condition?.kind) {
    case undefined:
      return { atLeast: 1, hasUpperBound: true };
    case 'running':
      return isNegated ? boundsOfNever(condition) : boundsOfCount(condition);
    case 'tasks':
      return { atLeast: isNegated ? 1 : condition.count, hasUpperBound: false };
    case 'success':
      return needsOne;
    case 'responds':
    case 'image':
    case 'converged':
    case 'all converged':
      return isNegated ? unbounded : needsOne;
    default:
      return unbounded;
  }
}

/** Whether a property only limits the number of containers, so that it is met before its service starts. */
export function isOnlyUpperBound(result: Pick<PropertyResult, 'operator' | 'condition'>): boolean {
  const { atLeast, hasUpperBound } = boundsOf(result);
  return atLeast === 0 && hasUpperBound;
}

function boundsOfCount({ comparison, count }: ConditionOf<'running'>): Bounds {
  if (comparison === '<' || comparison === '<=') return upperOnly;
  return { atLeast: comparison === '>' ? count + 1 : count, hasUpperBound: comparison === '=' };
}

function boundsOfNever({ comparison, count }: ConditionOf<'running'>): Bounds {
  if (comparison === '>' || comparison === '>=') return upperOnly;
  // A forbidden count can be reached from both sides.
  if (comparison === '=') return { atLeast: 1, hasUpperBound: count > 0 };
  return { atLeast: comparison === '<' ? count : count + 1, hasUpperBound: false };
}
