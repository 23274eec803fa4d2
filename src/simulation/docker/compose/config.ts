// The loaded config: the result of reading, validating and merging compose files.

import { isMapping, type Mapping, type Value } from './value.ts';

/** A top-level section's entries by name. shape.ts defines their fields. */
export type Section = ReadonlyMap<string, Mapping>;

export interface Config {
  readonly version: string;
  readonly services: Section;
  readonly networks: Section;
  readonly volumes: Section;
  readonly secrets: Section;
  readonly configs: Section;
  /** The file's top-level `x-` keys. */
  readonly extensions: Mapping;
}

/** The keys of a mapping that begin with `x-`. */
export function extensionsOf(value: Value): Mapping {
  return new Map(isMapping(value) ? [...value].filter(([key]) => key.startsWith('x-')) : []);
}
