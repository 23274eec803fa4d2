// Shared conversions between the model and the API: labels, metadata, drivers and generic resources.

import { makeLabels } from '../../model/labels.ts';
import type { Meta } from '../../model/objects.ts';
import type { Driver, GenericResource, Labels } from '../../model/spec.ts';
import type * as api from '../api.ts';
import { formatInstant } from '../encoding/time.ts';
import { invalid } from '../failure.ts';
import type { View } from '../view.ts';
import { numberOf } from './exact.ts';

export function toMap(labels: Labels = []): api.StringMap {
  return Object.fromEntries(labels);
}

/** For fields where Go encodes an empty map as null. */
export function toMapOrNull(labels: Labels = []): api.StringMap | null {
  return labels.length === 0 ? null : toMap(labels);
}

export function fromMap(map: api.StringMap | null | undefined): Labels {
  return makeLabels(Object.entries(map ?? {}));
}

/** Returns undefined for an empty map. */
export function fromOptionalMap(map: api.StringMap | undefined): Labels | undefined {
  const labels = fromMap(map);
  return labels.length === 0 ? undefined : labels;
}

/** `id`, `Version`, `CreatedAt` and `UpdatedAt` of a stored object. */
export function toMeta({ id, meta }: { readonly id: string; readonly meta: Meta }, view: View): api.Meta {
  return {
    ID: id,
    Version: { Index: meta.version },
    CreatedAt: formatInstant(view.calendar.dateOf(meta.createdAt)),
    UpdatedAt: formatInstant(view.calendar.dateOf(meta.updatedAt)),
  };
}

export function toDriver({ name, options }: Driver): api.Driver {
  return { Name: name, Options: toMap(options) };
}

export function fromDriver({ Name = '', Options }: api.Driver): Driver {
  return { name: Name, options: fromMap(Options) };
}

export function toGenericResources(resources: readonly GenericResource[]): readonly api.GenericResource[] {
  return resources.map((resource) =>
    'named' in resource
      ? { NamedResourceSpec: { Kind: resource.kind, Value: resource.named } }
      : { DiscreteResourceSpec: { Kind: resource.kind, Value: resource.value } },
  );
}

export function fromGenericResources(
  resources: readonly api.GenericResource[] | undefined,
): readonly GenericResource[] {
  return (resources ?? []).map(({ NamedResourceSpec: named, DiscreteResourceSpec: discrete }) =>
    discrete === undefined && named !== undefined
      ? { kind: named.Kind ?? '', named: named.Value ?? '' }
      : { kind: discrete?.Kind ?? '', value: numberOf(discrete?.Value ?? 0) },
  );
}

/** Reads a word of an enumeration, ignoring case. @throws RequestFailure 400 */
export function oneOf<const W extends string>(what: string, word: string, words: readonly W[]): W {
  const found = words.find((each) => each === word.toLowerCase());
  if (found === undefined) throw invalid(`invalid ${what}: ${JSON.stringify(word)}`);
  return found;
}
