// Brings the body of `POST /containers/create` into the form of the current API version, as the daemon's router does
// (moby: api/server/router/container/container_routes.go).

import { quote } from '../../model/encoding/quote.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { endpointSettings } from '../api/container.ts';
import { hostConfig } from '../api/host-config.ts';
import type * as api from '../api.ts';
import { invalid, RequestFailure } from '../failure.ts';
import { type CreateRequest, requestedNetworkMode } from './request.ts';

type Endpoints = Readonly<Record<string, api.ContainerEndpoint>>;
type IsBefore = (version: string) => boolean;

export interface AdjustedRequest extends CreateRequest {
  readonly HostConfig: api.HostConfig;
}

/** @throws RequestFailure for a field that the version does not have, unless the daemon drops it */
export function createRequestAsOf(
  request: CreateRequest,
  version: string,
): { readonly request: AdjustedRequest; readonly warnings: readonly string[] } {
  const before: IsBefore = (newer) => isOlder(version, newer);
  const { Healthcheck } = request;
  const MacAddress = before('1.52') ? (request.MacAddress ?? '') : '';
  const HostConfig = hostConfigAsOf(request.HostConfig ?? hostConfig.zero(), before);
  const mode = requestedNetworkMode(request);
  const EndpointsConfig = withContainerMac(endpointsAsOf(request, before), mode, MacAddress, before);
  const isMacDeprecated = MacAddress !== '' && !before('1.44');
  return {
    request: {
      ...request,
      Healthcheck: Healthcheck && before('1.44') ? { ...Healthcheck, StartInterval: 0 } : Healthcheck,
      // Inspecting a container shows the address of its main network here.
      MacAddress: EndpointsConfig[mode]?.MacAddress,
      HostConfig,
      NetworkingConfig: { EndpointsConfig },
    },
    warnings: isMacDeprecated
      ? [
          'The container-wide MacAddress field is now deprecated. It should be specified in EndpointsConfig instead.',
        ]
      : [],
  };
}

function hostConfigAsOf(host: api.HostConfig, before: IsBefore): api.HostConfig {
  const sysctl = Object.keys(host.Sysctls ?? {}).find((key) => /^net(?:\.[^.]*){2}\.eth[^.]*\./.test(key));
  if (sysctl !== undefined && !before('1.48') && host.NetworkMode !== 'host') {
    throw new RequestFailure(
      500,
      `interface specific sysctl setting ${quote(sysctl)} must be supplied using driver option 'com.docker.network.endpoint.sysctls'`,
    );
  }
  return {
    ...host,
    ...(before('1.25') && { AutoRemove: false }),
    ...(before('1.40') && { KernelMemoryTCP: 0, IpcMode: host.IpcMode || 'shareable' }),
    ...(before('1.42') ? { ConsoleSize: null } : { KernelMemory: 0 }),
    ...(before('1.43') && { Annotations: undefined }),
    Mounts: host.Mounts?.map((mount) => mountAsOf(mount, before)),
  };
}

function mountAsOf(mount: api.Mount, before: IsBefore): api.Mount {
  const { Type = '', BindOptions: bind, VolumeOptions: volume, TmpfsOptions: tmpfs } = mount;
  if (before('1.44') && Type === 'bind' && bind?.ReadOnlyForceRecursive)
    throw invalid('BindOptions.ReadOnlyForceRecursive needs API v1.44 or newer');
  if (before('1.45') && volume?.Subpath) throw invalid('VolumeOptions.Subpath needs API v1.45 or newer');
  if (before('1.48') && Type === 'image') throw invalid('Mount type "Image" needs API v1.48 or newer');
  if (before('1.42')) {
    return {
      ...mount,
      BindOptions: bind && {
        ...bind,
        CreateMountpoint: false,
        ...(before('1.40') && { NonRecursive: false }),
      },
      VolumeOptions: Type === 'volume' ? volume : undefined,
      TmpfsOptions: Type === 'tmpfs' ? tmpfs : undefined,
    };
  }
  for (const [kind, options] of Object.entries({ Volume: volume, Bind: bind, Tmpfs: tmpfs })) {
    if (options !== undefined && Type !== kind.toLowerCase())
      throw invalid(`${kind}Options must not be specified on mount type ${quote(Type)}`);
  }
  return mount;
}

function endpointsAsOf({ NetworkingConfig }: CreateRequest, before: IsBefore): Endpoints {
  const given = Object.entries(NetworkingConfig?.EndpointsConfig ?? {});
  if (before('1.44') && given.length > 1) {
    const names = given.map(([name]) => name).join(', ');
    throw invalid(`Container cannot be created with multiple network endpoints: ${names}`);
  }
  return Object.fromEntries(
    given.map(([name, endpoint]) => [
      name === 'default' ? 'bridge' : name,
      { ...endpoint, ...(before('1.44') && { MacAddress: '' }), ...(before('1.48') && { GwPriority: 0 }) },
    ]),
  );
}

/** Moves the deprecated MAC address of the container to the endpoint of its network mode. */
function withContainerMac(endpoints: Endpoints, mode: string, mac: string, before: IsBefore): Endpoints {
  if (mac === '') return endpoints;
  if (/^(?:host$|none$|container:)/.test(mode)) {
    if (before('1.44')) throw invalid('conflicting options: mac-address and the network mode');
    return endpoints;
  }
  const [first = mode] = Object.keys(endpoints);
  if (!before('1.44') && first !== mode && endpoints[mode] === undefined) {
    throw invalid(
      'unable to migrate container-wide MAC address to a specific network: HostConfig.NetworkMode must match the identity of a network in NetworkSettings.Networks',
    );
  }
  const name = before('1.44') ? first : mode;
  const endpoint = endpoints[name] ?? endpointSettings.zero();
  if (endpoint.MacAddress !== '' && endpoint.MacAddress !== mac) {
    throw invalid(
      'the container-wide MAC address must match the endpoint-specific MAC address for the main network, or be left empty',
    );
  }
  return { ...endpoints, [name]: { ...endpoint, MacAddress: mac } };
}
