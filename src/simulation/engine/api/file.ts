// Configs and secrets: Go's types swarm.Config and swarm.Secret.

import { annotations, driver, objectMetaFields } from './common.ts';
import { bytes, embedded, optional, pointer, struct, type TypeOf } from './schema.ts';

export const configSpec = struct('swarm.ConfigSpec', {
  Annotations: embedded(annotations),
  Data: optional(bytes),
  Templating: optional(pointer(driver)),
});
export type ConfigSpec = TypeOf<typeof configSpec>;

export const config = struct('swarm.Config', { ...objectMetaFields, Spec: configSpec });
export type Config = TypeOf<typeof config>;

export const secretSpec = struct('swarm.SecretSpec', {
  Annotations: embedded(annotations),
  /** Only in requests. */
  Data: optional(bytes),
  Driver: optional(pointer(driver)),
  Templating: optional(pointer(driver)),
});
export type SecretSpec = TypeOf<typeof secretSpec>;

export const secret = struct('swarm.Secret', { ...objectMetaFields, Spec: secretSpec });
export type Secret = TypeOf<typeof secret>;
