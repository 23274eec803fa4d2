// Reads an option that has a deprecated second name.

import { ScenarioFailure } from './failure.ts';

/**
 * @param place the function or setting that has the option, for the error message
 * @throws ScenarioFailure if both names are given
 */
export function optionOrAlias<O, K extends keyof O & string>(
  place: string,
  given: O,
  name: K,
  alias: K,
): O[K] {
  if (given[name] !== undefined && given[alias] !== undefined)
    throw new ScenarioFailure(`${place}: ${name} and ${alias} are the same option, so give only ${name}`);
  return given[name] ?? given[alias];
}
