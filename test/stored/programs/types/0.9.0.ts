// Uses of the types that compiled with 0.9.0, and not with 1.0.0. They are compiled, and never run.

import type { Lab } from 'swarmlab';

type Check = ((lab: Lab) => boolean) | ((lab: Lab) => void);

export function invariants(
  lab: Lab,
  checks: Record<string, Check>,
  either: (lab: Lab) => boolean | undefined,
) {
  for (const [name, check] of Object.entries(checks)) lab.invariant(name, check);
  lab.invariant('either', either);
}

export function withAnyResult<Result>(lab: Lab, check: (lab: Lab) => Result): void {
  lab.invariant('passed on', check);
  lab.invariant('called', (own) => check(own));
}

export function withBoundedResult<Result extends boolean | undefined>(lab: Lab, check: (lab: Lab) => Result) {
  lab.invariant('it', check);
}

export function withAnyCheck<Own extends Check, Silent extends () => void>(
  lab: Lab,
  own: Own,
  silent: Silent,
) {
  lab.invariant('own', own);
  lab.invariant('silent', silent);
}

export function invariantAsValue(lab: Lab): (name: string, check: Check) => void {
  const method: (this: Lab, name: string, check: Check) => void = lab.invariant;
  return method.bind(lab);
}

export function narrate(lab: Lab, lines: readonly string[], named: ReadonlyMap<string, string>): void {
  lines.forEach(lab.say.bind(lab));
  lines.forEach(lab.say, lab);
  named.forEach(lab.say.bind(lab));
  new Set(lines).forEach(lab.say.bind(lab));
}
