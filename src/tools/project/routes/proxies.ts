// Finds the proxies that take their routes from the labels or variables of services, as Traefik does, and
// works out the addresses that each service gets from them.
// `products` has the proxies that are simulated. `rowOf` returns what the table of well-known images says
// about an image. The exposure of a service is what its labels ask a proxy for, such as routers and networks.
// `profile.isRebuilt` marks an image with a well-known name from another publisher.

import {
  addressesOfRouter,
  proxyInputOf,
  type RouteFacts,
  routeFacts,
  shareNetwork,
  tcpPortsOf,
} from '../../../lab/observe/addresses.ts';
import { isApiRefused } from '../../../simulation/agent/proxy/poll.ts';
import { tagOf, untagged } from '../../../simulation/model/images/image.ts';
import { hasSettingsFile, profileOf, rowOf } from '../../../simulation/model/images/image-profile.ts';
import {
  anyHost,
  parseWebAddress,
  type WebAddress,
} from '../../../simulation/model/networking/web-address.ts';
import { listIn } from '../../../simulation/model/proxy/options.ts';
import { products } from '../../../simulation/model/proxy/products.ts';
import { type Definitions, serviceAtHost } from '../../../simulation/model/proxy/references.ts';
import { candidateNetworks } from '../../../simulation/model/proxy/table.ts';
import { soundsSecure } from '../../../simulation/model/proxy/traefik-corrections.ts';
import type {
  EntryPoint,
  ProductName,
  ProxySettings,
  RouterMistake,
} from '../../../simulation/model/proxy/types.ts';
import {
  isAccepted,
  type WantedExposure,
  wantedDefinitions,
  wantedExposure,
} from '../../../simulation/model/proxy/wanted.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import type { OpenStack } from '../load/stack-file.ts';
import { isLongRunning, labelLines, type StackService } from '../services/services.ts';

export interface ProjectProxy {
  readonly service: StackService;
  /** The proxy's kind, its options, and what labels and files define for it. Only for one of `products`. */
  readonly reads?: {
    readonly product: ProductName;
    readonly settings: ProxySettings;
    readonly definitions: Definitions;
  };
  /** The Engine API version that the proxy insists on, or `none` if it has no access. Default: it negotiates. */
  readonly api?: string | undefined;
  /** The service through which the proxy queries the swarm, instead of the local socket. */
  readonly socketProxy?: string | undefined;
  /** A mounted folder that was not read. A main settings file in it would override the proxy's flags. */
  readonly unreadFolder?: string | undefined;
  /** Why the proxy's routing is not simulated, as a clause. It then calls each service by its DNS name. */
  readonly unread?: string;
}

interface LinkAddress extends RouteFacts {
  readonly address: WebAddress;
  /** Whether the proxy answers the address itself. */
  readonly isOwn: boolean;
  readonly priority: number;
}

/** A service behind a proxy. Networks have their names in the swarm. */
export interface ProxyLink {
  /** The name of the proxy's service. */
  readonly proxy: string;
  readonly addresses: readonly LinkAddress[];
  /** Why the simulated proxy just calls the service by its DNS name, as a clause. */
  readonly byName?: string;
  /** Whether the labels are on the service's containers, so that the proxy sees only those on its own machine. */
  readonly isSeenLocally?: boolean;
  readonly proxyNetworks: readonly string[];
  readonly sharedNetworks: readonly string[];
  /** What the simulated proxy makes of the service's labels. Absent if it does not read them. */
  readonly labels?: {
    readonly product: ProductName;
    /** Microseconds between two polls. */
    readonly interval: number;
    readonly exposure: WantedExposure;
    /** The mistake in the first of the service's routers that has one. */
    readonly routerMistake: RouterMistake | undefined;
    /** Set if every manager refuses the proxy's `api`. `engine` is the first manager's version. */
    readonly refusal: { readonly api: string; readonly engine: string } | undefined;
    /** The networks that the proxy chooses from. */
    readonly candidates: readonly string[];
  };
}

export function proxiesOf(all: readonly StackService[]): readonly ProjectProxy[] {
  return all
    .filter(
      (service) =>
        isLongRunning(service) && rowOf(service.profile).routes && tcpPortsOf(service.spec).length > 0,
    )
    .map((service) => {
      const product = productOf(service);
      if (product === undefined) return { service, unread: 'it is not one of the simulated proxies' };
      const parsed = products[product].settings(proxyInputOf(service.spec, service.proxyFiles?.settings));
      const unreadFolder = unreadFolderOf(service, parsed);
      const unread = whyUnread(service, parsed, all, unreadFolder !== undefined);
      const entryPoints = [...parsed.entryPoints, ...guessedEntryPoints(all, parsed)];
      const settings = unread === undefined ? parsed : { ...parsed, entryPoints, unread };
      const definitions = wantedDefinitions(
        products[product],
        settings,
        all.map(({ spec }) => spec),
        service.spec,
      );
      const reads = { product, settings, definitions };
      return unread === undefined
        ? {
            service,
            reads,
            unreadFolder,
            api: apiOf(service, settings),
            socketProxy: socketProxyOf(service, settings, all),
          }
        : { service, reads, unread };
    });
}

/**
 * Whether an unknown image on port 80 or 443 is probably a proxy. It must share a network with a service, and
 * mount the Docker socket, have a name like a proxy's, or have its name as a label prefix on that service.
 */
export function looksLikeProxy(
  { image, profile, spec }: StackService,
  all: readonly StackService[],
): boolean {
  const isOnWeb = tcpPortsOf(spec).some(({ publishedPort }) => publishedPort === 80 || publishedPort === 443);
  if (profile.kind !== undefined || !isOnWeb) return false;
  const hasSocket = spec.task.container.mounts.some(({ source }) => source.endsWith('/docker.sock'));
  const prefix = `${untagged(image).split('/').at(-1)}.`;
  return all
    .filter((other) => other.spec !== spec && shareNetwork(spec, other.spec))
    .some(
      (other) =>
        hasSocket ||
        /nginx|caddy|proxy|gateway/.test(prefix) ||
        other.spec.labels.some(([key]) => key.startsWith(prefix)),
    );
}

/** The tag of the image or, if only its Dockerfile's base image is the known proxy, the tag of that base. */
function versionOf({ image, profile }: StackService): string {
  return tagOf(
    [image, profile.stated.base].find((each) => each && profileOf(each).kind === profile.kind) ?? '',
  );
}

/** See `ProjectProxy.api`. Some releases have a fixed version, but another publisher's tag is not trusted. */
function apiOf(service: StackService, settings: ProxySettings): string | undefined {
  if (lacksSocket(service, settings)) return 'none';
  const { tags, version: api } = rowOf(service.profile).fixedApi ?? {};
  const isTagOfCustomBuild = service.profile.isRebuilt && versionOf(service) === tagOf(service.image);
  return !isTagOfCustomBuild && tags?.test(versionOf(service)) ? api : undefined;
}

function socketProxyOf(
  { spec }: StackService,
  { apiHost }: ProxySettings,
  all: readonly StackService[],
): string | undefined {
  const neighbours = all.map((each) => each.spec).filter((each) => shareNetwork(each, spec));
  const found = apiHost === undefined ? undefined : serviceAtHost(apiHost, neighbours);
  return all.find((each) => each.spec === found)?.name;
}

/** Whether the proxy certainly has no access to the Docker API, through a socket or over the network. */
function lacksSocket({ spec, profile, hasEnvFile }: StackService, { apiHost }: ProxySettings): boolean {
  const { mounts, env, args } = spec.task.container;
  if (apiHost !== undefined || profile.isRebuilt || hasEnvFile) return false;
  if ([...env, ...args].some((each) => /DOCKER_HOST=|endpoint(?!=unix:)/i.test(each))) return false;
  return !mounts.some(({ source, target }) =>
    [source, target].some((path) => /sock|pipe|\/run\b/.test(path)),
  );
}

function productOf(service: StackService): ProductName | undefined {
  const { profile, spec, proxyFiles } = service;
  const rows = rowOf(profile).products ?? [];
  const version = versionOf(service);
  const byTag = rows.find(([tag]) => tag.test(version))?.[1];
  if (/^v?\d/.test(version) || isLatest(service)) return byTag;
  // Without a version in the tag, the options show which one the file was written for.
  const fits = (name: ProductName | undefined): boolean => {
    const settings = name && products[name].settings(proxyInputOf(spec, proxyFiles?.settings));
    return settings !== undefined && !settings.unread && !settings.ignoresServices;
  };
  return [byTag, ...rows.map(([, name]) => name)].find(fits) ?? byTag;
}

/** Whether a deploy pulls the newest official release, whichever release the file was written for. */
function isLatest({ image, profile }: StackService): boolean {
  const isOfficial = profileOf(image).kind === profile.kind && !profile.isRebuilt;
  return isOfficial && !image.includes('@') && ['', 'latest'].includes(tagOf(image));
}

/**
 * A mounted folder that may hold the main settings file but was not read, if the flags suffice without it.
 * Undefined if a settings mount has an extension, such as `.yml`, and so is a file.
 */
function unreadFolderOf(
  { spec, profile, proxyFiles }: StackService,
  parsed: ProxySettings,
): string | undefined {
  const { mounts, configs, secrets } = spec.task.container;
  const targets = [...mounts, ...configs, ...secrets].flatMap(({ target }) =>
    rowOf(profile).settingsFile?.test(target) ? target : [],
  );
  const isUnread = proxyFiles === undefined || proxyFiles.unread !== undefined;
  const hasFlags = parsed.unread === undefined && !parsed.ignoresServices;
  return isUnread && hasFlags && !targets.some((each) => /\.\w+$/.test(each)) ? targets[0] : undefined;
}

/**
 * Why the proxy's real settings are not known well enough to simulate its routing; undefined if they are.
 * @param trustsFlags assume that an unread folder has no settings file, so that the flags apply
 */
function whyUnread(
  service: StackService,
  settings: ProxySettings,
  all: readonly StackService[],
  trustsFlags: boolean,
): string | undefined {
  const { spec, profile, hasEnvFile, proxyFiles } = service;
  const { unread, apiHost, ignoresServices } = settings;
  const { mounts } = spec.task.container;
  if (proxyFiles?.unread !== undefined && !trustsFlags) return proxyFiles.unread;
  if (!trustsFlags && hasSettingsFile(profile, spec.task.container) && proxyFiles === undefined)
    return 'its settings are in a file';
  // No known option makes it read service labels, but the image or the `env_file` may have that option.
  if (ignoresServices && unread === undefined && (profile.isRebuilt || hasEnvFile))
    return 'its settings may be in a file';
  const isApiKnown =
    apiHost === undefined
      ? lacksSocket(service, settings) || mounts.some(({ source }) => /docker\.sock|\/run\/?$/.test(source))
      : socketProxyOf(service, settings, all) !== undefined;
  return unread ?? (isApiKnown ? undefined : 'the project does not show how it reaches a manager');
}

/** A default entry point, and the entry points that labels refer to but the proxy's options do not define. */
function guessedEntryPoints(
  all: readonly StackService[],
  { entryPoints }: ProxySettings,
): readonly EntryPoint[] {
  const named = all.flatMap(({ spec }) =>
    [...spec.labels, ...spec.task.container.labels].flatMap(([key, value]) =>
      /\.entrypoints$/i.test(key) ? listIn(value.toLowerCase()) : [],
    ),
  );
  const missing = [...new Set(named)].filter((name) => entryPoints.every((each) => each.name !== name));
  return [
    { name: '', port: 443, isTls: false, isDefault: true },
    ...missing.map((name) => {
      const isTls = soundsSecure(name);
      return { name, port: isTls ? 443 : 80, isTls, isDefault: false };
    }),
  ];
}

/**
 * Links a service to the first proxy that has an address for it. Only proxies on its networks count, if there
 * are any, and a proxy that accepts its labels is preferred.
 */
export function linkOf(
  service: StackService,
  proxies: readonly ProjectProxy[],
  state: Reader,
  stacks: readonly OpenStack[],
): ProxyLink | undefined {
  const near = proxies.filter((proxy) => shareNetwork(proxy.service.spec, service.spec));
  const links = (near.length > 0 ? near : proxies)
    .map((proxy) => linkTo(proxy, service, state, stacks))
    .filter(({ addresses }) => addresses.length > 0);
  return links.find(({ labels }) => labels === undefined || isAccepted(labels.exposure)) ?? links[0];
}

function linkTo(
  { service: proxy, reads, unread, api }: ProjectProxy,
  service: StackService,
  state: Reader,
  stacks: readonly OpenStack[],
): ProxyLink {
  const networksOf = ({ spec }: StackService): readonly string[] =>
    spec.task.networks.map(({ target }) => state.get('network', target)?.spec.name ?? target);
  const [proxyNetworks, serviceNetworks] = [networksOf(proxy), networksOf(service)];
  const link = {
    proxy: proxy.name,
    proxyNetworks,
    sharedNetworks: serviceNetworks.filter((name) => proxyNetworks.includes(name)),
  };
  const exposure = reads && wantedExposure(products[reads.product], reads.settings, service.spec);
  if (reads === undefined || exposure === undefined)
    return {
      ...link,
      addresses: unread ? plainAddresses(proxy, service) : [],
      ...(unread && { byName: unread }),
    };
  const { product, settings, definitions } = reads;
  const addresses = exposure.routers.flatMap((router) =>
    addressesOfRouter(router, proxy.spec).map((address) => ({
      address,
      isOwn: router.pool === undefined,
      priority: router.priority,
      ...routeFacts(definitions.resolve(router), settings, service.fullName),
    })),
  );
  const isForContainerProvider = exposure.isOnContainers && settings.hasContainerProvider === true;
  // If the labels have mistakes (`corrections`), return no addresses: the container provider also sees
  // containers outside the swarm, and is not simulated, so no run could confirm a mistake.
  if (isForContainerProvider && exposure.corrections.length > 0) return { ...link, addresses: [] };
  const isSeenLocally =
    unread === undefined &&
    (isForContainerProvider || (exposure.isOnContainers && products[product].readsContainers));
  const byName = [
    unread,
    isForContainerProvider && 'its provider for containers is not simulated',
    isAccepted(exposure) &&
      exposure.networks.some(
        (name) => !serviceNetworks.includes(name) && mayBeOwn(name, serviceNetworks, stacks),
      ) &&
      'the real name of the network is not known',
  ].find(Boolean);
  if (byName) return { ...link, addresses, byName, isSeenLocally };
  const ingress = service.spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'ingress')
    ? ['ingress']
    : [];
  const candidates = candidateNetworks(
    products[product],
    exposure,
    [...ingress, ...serviceNetworks],
    proxyNetworks,
  );
  const routerMistake = exposure.routers.map((router) => definitions.resolve(router).mistake).find(Boolean);
  const refusal = refusalOf(api, state);
  return {
    ...link,
    addresses,
    isSeenLocally,
    labels: { product, interval: settings.interval, exposure, candidates, routerMistake, refusal },
  };
}

function refusalOf(api: string | undefined, state: Reader): NonNullable<ProxyLink['labels']>['refusal'] {
  const engines = state
    .list('node')
    .flatMap(({ role, description }) => (role === 'manager' && description?.engineVersion) || []);
  const [engine = ''] = engines;
  return api !== undefined && engines.every((each) => isApiRefused(api, each)) ? { api, engine } : undefined;
}

/** Whether `name` could be one of the networks in `networks`, given the real stack name or variable values. */
function mayBeOwn(name: string, networks: readonly string[], stacks: readonly OpenStack[]): boolean {
  return stacks.some(
    ({ stack, isNameGuessed, unset }) =>
      (isNameGuessed &&
        networks.some((each) => each.startsWith(`${stack}_`) && name.endsWith(each.slice(stack.length)))) ||
      unset.some(({ standIn }) => standIn && [name, ...networks].some((each) => each.includes(standIn))),
  );
}

/** For an unsimulated proxy: the addresses in a service's labels or variables, like `VIRTUAL_HOST`. */
function plainAddresses(proxy: StackService, { spec }: StackService): ProxyLink['addresses'] {
  const { hosts, paths, unless } = rowOf(proxy.profile).routes ?? {};
  const ports = tcpPortsOf(proxy.spec);
  const secure = ports.find(({ targetPort }) => targetPort === 443);
  const port = secure ?? ports.find(({ targetPort }) => targetPort === 80);
  const lines = labelLines(spec);
  if (port === undefined || unless?.test(lines)) return [];
  return hostsWithPaths(hosts?.exec(lines)?.[1], paths?.exec(lines)?.[1]).flatMap(([host, path]) => {
    const address = parseWebAddress(`http${secure ? 's' : ''}://${host}:${port.publishedPort}${path}`);
    return address === undefined ? [] : { address, isOwn: false, priority: 0 };
  });
}

/** Pairs each host with each path. Adds the leading slash that the placeholder of an unset variable lacks. */
function hostsWithPaths(hosts?: string, paths?: string): readonly (readonly [string, string])[] {
  if (hosts === undefined && paths === undefined) return [];
  return listIn(hosts ?? anyHost).flatMap((host) =>
    listIn(paths ?? '/').map((path) => [host, path.replace(/^\/?/, '/')] as const),
  );
}
