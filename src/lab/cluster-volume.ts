// Cluster volumes as a script makes and sees them, in docker's words.

import { ScenarioFailure } from '../base/failure.ts';
import { list, mapOf, oneOf, options, text } from '../base/validate.ts';
import { makeLabels } from '../model/labels.ts';
import type { Labels, VolumeSpec } from '../model/spec.ts';
import type { Availability } from '../model/state.ts';

/** The options of `docker volume create` for a cluster volume. */
export interface VolumeOptions {
  /** The CSI plugin; there is one of any name on every machine. */
  readonly driver: string;
  /** For mounts whose source is `group:GROUP`. */
  readonly group?: string;
  /** Default single: on one node at a time. */
  readonly scope?: VolumeSpec['scope'];
  /** Default none: one user. */
  readonly sharing?: VolumeSpec['sharing'];
  readonly availability?: Availability;
  /** What the simulated plugin does: `{ create: '5s' }`, `publish`, `stage` ... and `fails: 'create'`. */
  readonly options?: Readonly<Record<string, string>>;
  /** Places that it can be reached from, such as `zone=east,rack=1`; default everywhere. */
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

/** `zone=east,rack=1`: a place as a set of segments. @throws ScenarioFailure for what is none */
export function parsePlace(text: string): Labels {
  const segments = text.split(',').map((segment): readonly [string, string] => {
    const at = segment.indexOf('=');
    if (at <= 0)
      throw new ScenarioFailure(`a place must be like zone=east,rack=1, not ${JSON.stringify(text)}`);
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

/** The flags of `docker volume create`. @throws ScenarioFailure for options that are not there */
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
