// The body of `POST /containers/create`: its schema, and how a container keeps it.

import type { Container } from '../../agent/container.ts';
import type { Settings } from '../../model/spec.ts';
import { containerConfig, endpointSettings } from '../api/container.ts';
import { hostConfig } from '../api/host-config.ts';
import { embedded, map, pointer, struct, type TypeOf } from '../api/schema.ts';
import { fromSettings, toSettings } from '../wire/settings.ts';

export const createRequest = struct('container.CreateRequest', {
  Config: embedded(containerConfig),
  HostConfig: pointer(hostConfig),
  NetworkingConfig: pointer(
    struct('network.NetworkingConfig', { EndpointsConfig: map(pointer(endpointSettings)) }),
  ),
});
export type CreateRequest = TypeOf<typeof createRequest>;

/** A request as plain data, for `ContainerConfig.request`. */
export function storeRequest(request: CreateRequest): Settings {
  return toSettings(createRequest, request);
}

/** The request that a standalone container was created with. */
export function requestOf({ config }: Container): CreateRequest {
  return fromSettings(createRequest, config.request);
}

/** The name or ID of the first network of a container. */
export function requestedNetworkMode({ HostConfig }: CreateRequest): string {
  const mode = HostConfig?.NetworkMode ?? '';
  return mode === '' || mode === 'default' ? 'bridge' : mode;
}
