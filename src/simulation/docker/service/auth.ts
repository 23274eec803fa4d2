// What `--with-registry-auth` sends: the client's credentials for the registry of an image.

import type { ServiceSpec } from '../../engine/api.ts';
import { encodeBase64 } from '../../model/encoding/base64.ts';
import { parseImage } from '../../model/images/image.ts';
import type { Invocation } from '../command-line/command.ts';
import { credentialsOf, type DockerHost } from '../process.ts';

/** The key of Docker Hub's credentials. */
const hubCredentials = 'https://index.docker.io/v1/';

/**
 * The auth header for a service's image; undefined without `--with-registry-auth`.
 * @throws ParseFailure for an invalid image reference
 */
export function authOf({ TaskTemplate }: ServiceSpec, { flags, host }: Invocation): string | undefined {
  if (!flags.on('with-registry-auth')) return undefined;
  return registryAuth(TaskTemplate.ContainerSpec?.Image ?? '', host);
}

/**
 * The value of `X-Registry-Auth`: URL-safe base64 of JSON, `{}` without credentials.
 * @throws ParseFailure for an invalid image reference
 */
export function registryAuth(image: string, host: DockerHost): string {
  const registry = registryOf(image);
  const credential = credentialsOf(host).get(registry);
  const sent =
    credential === undefined
      ? {}
      : { username: credential.username, password: credential.password, serveraddress: registry };
  return encodeBase64(JSON.stringify(sent)).replaceAll('+', '-').replaceAll('/', '_');
}

/**
 * The credentials key of an image's registry.
 * @throws ParseFailure for an invalid image reference
 */
export function registryOf(image: string): string {
  const { domain } = parseImage(image);
  return domain === 'docker.io' ? hubCredentials : domain;
}
