// `fc`: the part of fast-check that `swarmlab/testing` calls. Versions 4 and 5 must both export all of it.
//
// The package's entry points switch `fc` to the fast-check of the user's project, so that the user's global
// settings apply and the user's arbitraries combine with ours. The bundled version 4 is the fallback if the
// project has no fast-check, or has version 5 on Node.js 20, where that version does not load.

import {
  Arbitrary,
  array,
  assert,
  asyncProperty,
  boolean,
  constant,
  constantFrom,
  integer,
  nat,
  noBias,
  noShrink,
  PreconditionFailure,
  readConfigureGlobal,
  record,
  sample,
  stringify,
  toStringMethod,
  tuple,
  Value,
} from 'fast-check';

/** Only these exports of fast-check end up in the bundle. */
const bundled = {
  Arbitrary,
  array,
  assert,
  asyncProperty,
  boolean,
  constant,
  constantFrom,
  integer,
  nat,
  noBias,
  noShrink,
  PreconditionFailure,
  readConfigureGlobal,
  record,
  sample,
  stringify,
  toStringMethod,
  tuple,
  Value,
} as const;

export let fc: typeof bundled = bundled;

export function useFastCheck(installed: typeof bundled): void {
  fc = installed;
}

/** Resolves when `fc` is final. */
export let fastCheckLoaded: Promise<void> = Promise.resolve();

/** Switches to the module that the project gets from `import`. If that import fails, `fc` stays as it is. */
export function importFastCheck(): Promise<void> {
  fastCheckLoaded = import('fast-check').then(useFastCheck, () => undefined);
  return fastCheckLoaded;
}
