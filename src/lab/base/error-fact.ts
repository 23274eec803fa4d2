// What the error of a `lab` command says about the swarm, as data. Its message is only English, because scripts rely
// on it, so a lesson in another language words the fact itself.

import type { ScenarioFailure } from './failure.ts';

export type ErrorFact =
  | { readonly kind: 'requests failed'; readonly to: string; readonly failed: number; readonly max: number }
  | { readonly kind: 'no sender' | 'no route' | 'machine down' | 'no manager'; readonly name: string }
  | { readonly kind: 'no volume'; readonly host: string; readonly volume: string; readonly key?: string }
  | { readonly kind: 'no leader' };

const facts = new WeakMap<ScenarioFailure, ErrorFact>();

export function withFact(error: ScenarioFailure, fact: ErrorFact): ScenarioFailure {
  facts.set(error, fact);
  return error;
}

export function factOf(error: ScenarioFailure): ErrorFact | undefined {
  return facts.get(error);
}
