// The options and views of `lab.clusterVolume`.

import { makeLabels } from '../../simulation/model/labels.ts';
import type { Labels, VolumeSpec } from '../../simulation/model/spec.ts';
import type { Availability } from '../../simulation/model/state.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { list, mapOf, oneOf, options, text } from '../base/validate.ts';

/** The options of `docker volume create` for a cluster volume. */
export interface VolumeOptions {
  /** The CSI plugin. Any name works: every machine has a simulated plugin of that name. */
  readonly driver: string;
  /** For mounts whose source is `group:GROUP`. */
  readonly group?: string;
  /** Default: `single`, one node at a time. */
  readonly scope?: VolumeSpec['scope'];
  /** Default: `none`, one task at a time. */
  readonly sharing?: VolumeSpec['sharing'];
  readonly availability?: Availability;
  /**
   * Configures the simulated plugin: durations of `create`, `publish`, `stage` and so on
   * (`{ create: '5s' }`), and an operation that fails (`{ fails: 'create' }`).
   */
  readonly options?: Readonly<Record<string, string>>;
  /** The topologies from which the volume is accessible, such as `zone=east,rack=1`. Default: all. */
  readonly topology?: readonly string[];
}

export interface VolumeView {
  readonly name: string;
  readonly group: string;
  readonly driver: string;
  readonly availability: Availability;
  /** `pending creation`, `created` or `in use (2 nodes)`. */
  readonly status: string;
}

/**
 * Parses a topology such as `zone=east,rack=1` into its segments.
 * @throws ScenarioFailure if it is malformed
 */
export function parseTopology(text: string): Labels {
  const segments = text.split(',').map((segment): readonly [string, string] => {
    const at = segment.indexOf('=');
    if (at <= 0)
      throw new ScenarioFailure(`a topology must be like zone=east,rack=1, not ${JSON.stringify(text)}`);
    return [segment.slice(0, at), segment.slice(at + 1)];
  });
  return makeLabels(segments);
}

const check = options<VolumeOptions>({
  driver: text,
  group: text,
  scope: oneOf('single', 'multi'),
  sharing: oneOf('none', 'readonly', 'onewriter', 'all'),
  availability: oneOf('active', 'pause', 'drain'),
  options: mapOf(text),
  topology: list(text),
});

/**
 * The flags of `docker volume create`.
 * @throws ScenarioFailure for an invalid option
 */
export function volumeFlags(given: VolumeOptions): readonly string[] {
  check('clusterVolume.create', given);
  const { driver, group, scope, sharing, availability, topology = [] } = given;
  return [
    ...['--driver', driver, '--type', 'mount'],
    ...(group === undefined ? [] : ['--group', group]),
    ...(scope === undefined ? [] : ['--scope', scope]),
    ...(sharing === undefined ? [] : ['--sharing', sharing]),
    ...(availability === undefined ? [] : ['--availability', availability]),
    ...Object.entries(given.options ?? {}).flatMap(([key, value]) => ['--opt', `${key}=${value}`]),
    ...topology.flatMap((place) => ['--topology-required', place]),
  ];
}
