// Schemas of the Go types that swarm objects share.

import {
  bytes,
  type duration,
  embedded,
  instant,
  int64,
  labels,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  uint64,
} from './schema.ts';

/** A string map, such as labels or options. It is encoded with sorted keys. */
export type StringMap = TypeOf<typeof labels>;

export type Nanoseconds = TypeOf<typeof duration>;

/** The version of an object, and the iteration of a job. */
export const version = struct('swarm.Version', { Index: optional(uint64) });

const meta = struct('swarm.Meta', { Version: version, CreatedAt: instant, UpdatedAt: instant });

/** The ID and metadata fields of every swarm object. */
export const objectMetaFields = { ID: text, Meta: embedded(meta) };
const head = struct('', objectMetaFields);
export type Meta = TypeOf<typeof head>;

export const annotations = struct('swarm.Annotations', { Name: optional(text), Labels: labels });
export type Annotations = TypeOf<typeof annotations>;

/** A log, secret, network or templating driver. */
export const driver = struct('swarm.Driver', { Name: optional(text), Options: optional(labels) });
export type Driver = TypeOf<typeof driver>;

export const platform = struct('swarm.Platform', { Architecture: optional(text), OS: optional(text) });
export type Platform = TypeOf<typeof platform>;

export const genericResource = struct('swarm.GenericResource', {
  NamedResourceSpec: optional(
    pointer(struct('swarm.NamedGenericResource', { Kind: optional(text), Value: optional(text) })),
  ),
  DiscreteResourceSpec: optional(
    pointer(struct('swarm.DiscreteGenericResource', { Kind: optional(text), Value: optional(int64) })),
  ),
});
export type GenericResource = TypeOf<typeof genericResource>;

/** A task's reservations or a node's capacity. */
export const resources = struct('swarm.Resources', {
  NanoCPUs: optional(int64),
  MemoryBytes: optional(int64),
  GenericResources: optional(slice(genericResource)),
});

/** The byte fields hold base64 placeholders, not real certificates. */
export const tlsInfo = struct('swarm.TLSInfo', {
  TrustRoot: optional(text),
  CertIssuerSubject: optional(bytes),
  CertIssuerPublicKey: optional(bytes),
});
export type TlsInfo = TypeOf<typeof tlsInfo>;

/** The body of every response whose status is 400 or more. */
export interface ErrorResponse {
  readonly message: string;
}

/** The response to creating a config or secret. */
export interface IdResponse {
  readonly ID: string;
}
