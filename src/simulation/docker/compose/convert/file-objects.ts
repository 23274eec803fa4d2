// Converts a stack's secrets and configs to create requests, and resolves the services' references to them.

import type { ConfigSpec, Driver, SecretSpec } from '../../../engine/api.ts';
import { encodeBase64 } from '../../../model/encoding/base64.ts';
import { CommandFailure } from '../../failure.ts';
import { sortedMap } from '../../maps.ts';
import type { DockerHost } from '../../process.ts';
import type { FileRequest } from '../../service/references.ts';
import type { Section } from '../config.ts';
import { numberAt, pairsAt, stringAt } from '../read.ts';
import { type Mapping, sortedEntries } from '../value.ts';
import { isExternal, scopedName, stackLabels } from './namespace.ts';

/** Readable by all. */
const defaultMode = 0o444;

/**
 * Returns the specs sorted by key.
 * @throws FileError if a file cannot be read
 */
export function convertSecrets(stack: string, secrets: Section, host: DockerHost): readonly SecretSpec[] {
  return nonExternal(secrets).map(([key, secret]) => {
    const driver = stringAt(secret, 'driver');
    const options = pairsAt(secret, 'driver_opts');
    return {
      Name: scopedName(stack, key, secret),
      Labels: stackLabels(stack, pairsAt(secret, 'labels')),
      ...(driver === '' ? { Data: contentOf(secret, host) } : {}),
      ...(driver === ''
        ? {}
        : { Driver: { Name: driver, ...(options.length > 0 && { Options: sortedMap(options) }) } }),
      ...templating(secret),
    };
  });
}

export function convertConfigs(stack: string, configs: Section, host: DockerHost): readonly ConfigSpec[] {
  return nonExternal(configs).map(([key, config]) => ({
    Name: scopedName(stack, key, config),
    Labels: stackLabels(stack, pairsAt(config, 'labels')),
    Data: contentOf(config, host),
    ...templating(config),
  }));
}

function nonExternal(section: Section): readonly (readonly [string, Mapping])[] {
  return sortedEntries(section).filter(([, object]) => !isExternal(object));
}

/** The file's content in base64; undefined for an empty file. */
function contentOf(object: Mapping, host: DockerHost): string | undefined {
  return encodeBase64(host.readFile(stringAt(object, 'file'))) || undefined;
}

function templating(object: Mapping): { readonly Templating?: Driver } {
  const driver = stringAt(object, 'template_driver');
  return driver === '' ? {} : { Templating: { Name: driver } };
}

/**
 * A service's references, with the objects' names in the swarm.
 * @throws CommandFailure if the compose file does not define an object
 */
export function fileRequests(
  kind: 'secret' | 'config',
  stack: string,
  references: readonly Mapping[],
  objects: Section,
): readonly FileRequest[] {
  return references.map((reference) => {
    const source = stringAt(reference, 'source');
    return {
      name: objectName(kind, stack, source, objects),
      target: stringAt(reference, 'target') || source,
      uid: stringAt(reference, 'uid') || '0',
      gid: stringAt(reference, 'gid') || '0',
      mode: numberAt(reference, 'mode') ?? defaultMode,
    };
  });
}

/** @throws CommandFailure if the compose file does not define the object */
export function objectName(kind: string, stack: string, key: string, objects: Section): string {
  const object = objects.get(key);
  if (object === undefined) throw new CommandFailure(`undefined ${kind} "${key}"`);
  return scopedName(stack, key, object);
}
