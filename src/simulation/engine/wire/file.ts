// Converts configs and secrets between the model and the API. A secret's data is never returned.

import { fileSpec } from '../../model/defaults.ts';
import type { Config, Secret } from '../../model/objects.ts';
import type { FileSpec } from '../../model/spec.ts';
import type * as api from '../api.ts';
import type { View } from '../view.ts';
import { fromDriver, fromMap, toDriver, toMap, toMeta } from './common.ts';

export function toConfig(config: Config, view: View): api.Config {
  const { name, labels, data, templating } = config.spec;
  return {
    ...toMeta(config, view),
    Spec: { Name: name, Labels: toMap(labels), Data: data, Templating: templating && toDriver(templating) },
  };
}

export function toSecret(secret: Secret, view: View): api.Secret {
  const { name, labels, driver: provider, templating } = secret.spec;
  return {
    ...toMeta(secret, view),
    Spec: {
      Name: name,
      Labels: toMap(labels),
      Driver: provider && toDriver(provider),
      Templating: templating && toDriver(templating),
    },
  };
}

export function fromFileSpec(spec: api.SecretSpec): FileSpec {
  const { Name = '', Labels, Data = '', Driver, Templating } = spec;
  return fileSpec({
    name: Name,
    labels: fromMap(Labels),
    data: Data,
    ...(Driver && { driver: fromDriver(Driver) }),
    ...(Templating && { templating: fromDriver(Templating) }),
  });
}
