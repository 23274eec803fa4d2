// Fails a test file if a lab that it has not finished violates a property.
//
// When a test ends, nothing shows whether the next test will use its lab. So a copy of the lab is finished, and only
// the violation is kept. Any further call of the lab withdraws that violation, and the file's end judges the lab again.
// A lab that cannot be copied, because it has an invariant for example, is itself finished when the file ends.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { atTestEnd, checkAtFileEnd, withdrawCheck } from '../../tools/io/test-runner.ts';
import { placeOf } from './unfinished.ts';

/** Both functions return the report of a violation, if there is one. */
export interface OpenLab {
  /** @throws ScenarioFailure if the lab cannot be copied */
  readonly finishCopy: () => string | undefined;
  readonly finishItself: () => string | undefined;
}

/** The labs with open properties that are still in memory, the least recently used first. */
const kept = new Map<symbol, OpenLab>();
/** So that a loop in one test does not fill the memory. */
const maxKept = 4;
/** The lab whose invariants and listeners run after its test. */
let finishing: symbol | undefined;

/**
 * @param creation an error whose first frame is the call of `createLab`
 * @returns a function to call after each call of the lab, with the lab if its test has left it without a verdict
 */
export function watchFinish(creation: Error): (lab: OpenLab | undefined) => void {
  for (const oldest of [...kept.keys()].slice(0, -maxKept)) release(oldest, /* mustForget */ true);
  let key: symbol | undefined;
  return (lab) => {
    // A variable that the tests share may hold another lab by now. This error leaves the invariant not tested.
    if (finishing !== undefined && finishing !== key) throw new TypeError('it reads another lab');
    if (finishing !== undefined) return;
    if (key !== undefined) forget(key);
    // fast-check catches the error of a predicate, so that a sound test may never reach its `finish`.
    if (lab === undefined || /[\\/]fast-check[\\/]lib[\\/]/.test(creation.stack ?? '')) return;
    key ??= watchTest(placeOf(creation));
    keep(key, lab);
  };
}

/** Returns the key of a lab. A test that has failed or was skipped may have stopped before its `finish`. */
function watchTest(place: string): symbol {
  const key = Symbol(place);
  atTestEnd((hasPassed) => (hasPassed ? release(key, /* mustForget */ false) : forget(key)));
  return key;
}

function keep(key: symbol, lab: OpenLab): void {
  const check = (): string | undefined => {
    kept.delete(key);
    finishing = key;
    try {
      return problemOf(key, lab.finishItself());
    } finally {
      finishing = undefined;
    }
  };
  if (checkAtFileEnd(key, check)) kept.set(key, lab);
}

function release(key: symbol, mustForget: boolean): void {
  try {
    const lab = kept.get(key);
    if (lab === undefined) return;
    const problem = problemOf(key, lab.finishCopy());
    forget(key);
    if (problem !== undefined) checkAtFileEnd(key, () => problem);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    if (mustForget) forget(key);
  }
}

function forget(key: symbol): void {
  kept.delete(key);
  withdrawCheck(key);
}

function problemOf({ description: place }: symbol, violation: string | undefined): string | undefined {
  return violation && `${place}: the test lacks lab.finish(), which would have thrown:\n${violation}`;
}
