// The condition language as data. `lab wait`, `lab expect` and properties all use it (docs/reference/properties.md).

import { isWebAddress } from '../../../simulation/model/networking/web-address.ts';
import type { NodeState, UpdateState } from '../../../simulation/model/state.ts';
import type { RequestPath } from '../../observe/request-routes.ts';
import type { Comparison } from './comparison.ts';

/** 100%, in the millionths in which a share of requests is given. */
export const allRequests = 1_000_000;

/** A statement about a swarm that is true or false at each moment. */
export type Condition =
  // What really happens on the machines.
  | {
      readonly kind: 'running';
      readonly service: string;
      readonly comparison: Comparison;
      readonly count: number;
    }
  | ({ readonly kind: 'responds' } & RequestPath)
  | ({
      readonly kind: 'success';
      readonly comparison: Comparison;
      /** The share of successful requests, in millionths. */
      readonly share: number;
      /** The length of the window, in microseconds. */
      readonly window: number;
    } & RequestPath)
  /** `isRetroactive` marks a default property, which is added when the workload ends but covers the whole workload. */
  | { readonly kind: 'keeps its data'; readonly service: string; readonly isRetroactive?: true }
  | { readonly kind: 'has quorum' }
  | { readonly kind: 'converged'; readonly service?: string }
  | { readonly kind: 'all converged' }
  | { readonly kind: 'all settled'; readonly withExemptions?: true }
  | { readonly kind: 'leader'; readonly node?: string }
  | { readonly kind: 'managers'; readonly count: number }
  // What the managers have recorded.
  | { readonly kind: 'node'; readonly node: string; readonly state: NodeState }
  | { readonly kind: 'tasks'; readonly service: string; readonly count: number; readonly node?: string }
  | { readonly kind: 'update'; readonly service: string; readonly state: UpdateState | 'ended' }
  | { readonly kind: 'failed'; readonly service: string }
  | { readonly kind: 'image'; readonly service: string; readonly image: string };

export type ConditionOf<K extends Condition['kind']> = Extract<Condition, { readonly kind: K }>;

/** When a property's condition must be true. */
export type Operator = 'always' | 'never' | 'eventually' | 'sometimes';

/** A condition with a temporal operator, such as `always web.running >= 1 within 30s`. */
export interface Property {
  /** The property as the user wrote it. */
  readonly text: string;
  /** Only for a measurement in a project: the text with the full names of services, which a plan needs. */
  readonly fullText?: string;
  readonly operator: Operator;
  readonly condition: Condition;
  /** The time limit in microseconds. Undefined selects the default for the condition and operator. */
  readonly within: number | undefined;
}

/** Returns a property's built-in condition, or undefined if the condition is a function. */
export function conditionOf(
  property: Omit<Property, 'condition'> & { readonly condition?: Condition },
): Condition | undefined {
  return property.condition;
}

export function serviceOf(condition: Condition): string | undefined {
  return 'service' in condition && addressIn(condition) === undefined ? condition.service : undefined;
}

export function isAboutRequests(condition: Condition): condition is ConditionOf<'responds' | 'success'> {
  return condition.kind === 'responds' || condition.kind === 'success';
}

export function addressIn(condition: Condition): string | undefined {
  return isAboutRequests(condition) && isWebAddress(condition.service) ? condition.service : undefined;
}

export function nodeOf(condition: Condition): string | undefined {
  return 'node' in condition ? condition.node : undefined;
}

/** How many microseconds of a window may have only failed requests before the condition is false. */
export function errorBudgetOf({ window, share }: ConditionOf<'success'>): number {
  return Math.round(window * (1 - share / allRequests));
}
