// The options `strict`, `failOn` and `accept`, which every function with a verdict has.

import { boolean, type Check, list, oneOf, options, text } from '../../lab/base/validate.ts';
import { acceptedCaveats } from '../project/load/accepted-caveats.ts';
import { type CaveatAcceptance, caveatAcceptanceOf } from '../project/load/settings.ts';
import type { CaveatOptions } from './review.ts';

export const caveatChecks: Readonly<Record<keyof CaveatOptions, Check>> = {
  strict: boolean,
  failOn: oneOf('caveat'),
  accept: list(options<CaveatAcceptance>({ caveat: text, subject: text, reason: text })),
};

/**
 * Adds the entries of `swarmlab.yml`.
 * @param path the project of the test, or else its file
 * @throws ScenarioFailure if an entry is incomplete
 */
export function withSettings(
  { strict, failOn, accept = [] }: CaveatOptions,
  path: string | undefined,
): CaveatOptions {
  const own = accept.map((entry, i) => ({ ...caveatAcceptanceOf(`accept[${i}]`, entry), isOwn: true }));
  return { strict, failOn, accept: [...own, ...acceptedCaveats(path, failOn !== undefined)] };
}
