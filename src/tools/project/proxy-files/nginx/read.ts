// Reads an nginx configuration into the ordered routes of the simulated proxy. Each host name and port of a
// `server` block is one site. Sites are sorted as nginx matches host names, and locations.ts orders the
// routes within a site.

import { anyHost } from '../../../../simulation/model/networking/web-address.ts';
import { fitsHost } from '../../../../simulation/model/proxy/table.ts';
import { type Directive, DirectiveReader, descendants, named, upstreamHost } from '../directives.ts';
import { type FileRoute, type MountedTexts, type ReaderInput, type Reading, unreadFile } from '../types.ts';
import { handlingOf, indexHandlingOf, substituted } from './handling.ts';
import { locationsOf } from './locations.ts';
import { passDirective } from './table.ts';
import { validate } from './validate.ts';

/** Included files that come with the image or with certbot. They have no routes, so they may be missing. */
const stockFile = /(?:mime\.types|_params|fastcgi\.conf|options-ssl-nginx\.conf|\/modules[\w-]*\/.*)$/;
const sitesFolder = '/etc/nginx/conf.d';
const defaultSite = `${sitesFolder}/default.conf`;
/** The configuration files of the official image, reduced to the parts that matter here. */
const imageFiles = [
  ['/etc/nginx/nginx.conf', `events {} http { log_format main ""; include ${sitesFolder}/*.conf; }`],
  [defaultSite, 'server { listen 80; server_name localhost; }'],
] as const;

/** @param folders the targets of the mounts, which hide the files of the image */
export function readNginx(
  { texts, env, argv, isOfficial }: ReaderInput,
  folders: readonly string[],
): Reading {
  const mounted = withTemplates(texts, env);
  const configFlag = /(?:^| )-c (\/\S+)/.exec(argv.join(' '))?.[1];
  const main = configFlag ?? [...mounted.keys()].find((path) => /\/(?:nginx|conf)\/nginx\.conf$/.test(path));
  const hasSites = [...mounted.keys()].some((path) => `${path}/`.startsWith(`${sitesFolder}/`));
  const unread = { unread: unreadFile([...texts.keys()][0] ?? '') };
  if (main === undefined && !hasSites) return unread;
  const keepsDefault = isOfficial && !folders.some((folder) => defaultSite.startsWith(`${folder}/`));
  const reader = new DirectiveReader(
    'nginx',
    new Map([...imageFiles.slice(0, keepsDefault ? 2 : 1), ...mounted]),
  );
  const file = reader.files(main ?? imageFiles[0][0]);
  if (file === undefined) return unread;
  const top = reader.expand(file, 'include', ([path = '', ...rest]) => {
    const absolute = path.startsWith('/') ? path : `/etc/nginx/${path}`;
    const mayBeMissing =
      stockFile.test(path) || (isOfficial ? path.includes('*') : path.endsWith('/conf.d/*.conf'));
    return rest.length > 0 ? undefined : (reader.files(absolute) ?? (mayBeMissing ? [] : undefined));
  });
  validate(top, reader);
  const [http] = named(top, 'http');
  const all = descendants(top);
  const passes = all.filter(({ name }) => passDirective.test(name));
  // Without an `http` block, read top-level servers: they are invalid, but show which sites were meant.
  const scope = http ?? { name: 'http', args: [], block: top, hasBlock: true, place: '' };
  const listeners = named(scope.block, 'server').flatMap((server) => listenersOf(server, scope, reader));
  if (passes.length === 0) return { routes: [], ...reader.problems };
  const routes = sitesOf(listeners, reader).flatMap((site) =>
    site.server.place.startsWith(`${defaultSite}:`) && !mounted.has(defaultSite)
      ? routesOf(site, scope).map((route) => ({ ...route, doubt: `the image's own ${defaultSite} answers` }))
      : routesOf(site, scope),
  );
  return { routes, staticHosts: staticHostsOf(passes, named(all, 'upstream'), reader), ...reader.problems };
}

/** The entrypoint of the image fills the variables of the container into its templates. */
function withTemplates(texts: MountedTexts, env: ReadonlyMap<string, string>): MountedTexts {
  const filled = [...texts].flatMap(([path, text]) => {
    const [, name] = /^\/etc\/nginx\/templates\/(.*)\.template$/.exec(path) ?? [];
    return name === undefined ? [] : [[`${sitesFolder}/${name}`, text && substituted(text, env)] as const];
  });
  return new Map([...texts, ...filled]);
}

interface Listener {
  readonly server: Directive;
  readonly port: number;
  readonly isTls: boolean;
  readonly isDefault: boolean;
}

const listenOption = /^(?:ssl|http2|quic|default(?:_server)?|reuseport|deferred|ipv6only=\w+|backlog=\d+)$/;

/** Swarm's networks have no IPv6, so only the sockets for all IPv4 addresses count. */
function listenersOf(server: Directive, http: Directive, reader: DirectiveReader): readonly Listener[] {
  const listens = named(server.block, 'listen');
  if (listens.length === 0) return [{ server, port: 80, isTls: false, isDefault: false }];
  const hasCertificate = named([...server.block, ...http.block], 'ssl_certificate').length > 0;
  const ports = new Set<string>();
  return listens.flatMap((listen) => {
    const [address = '', ...options] = listen.args;
    // Matches `80`, `*:80`, `0.0.0.0:80` and `[::]:80`.
    const [, ip, port] = /^(?:(\[::\]|\*|0\.0\.0\.0):)?(\d+)$/.exec(address) ?? [];
    const isTls = options.includes('ssl');
    const isKnown = options.every((each) => listenOption.test(each) && each !== 'ipv6only=off');
    if (port === undefined || !isKnown || (isTls && !hasCertificate)) reader.skip(listen);
    if (port === undefined || ip === '[::]' || options.includes('quic')) return [];
    if (ports.has(port)) reader.refuse('duplicate', listen);
    ports.add(port);
    return {
      server,
      port: Number(port),
      isTls,
      isDefault: options.some((each) => each.startsWith('default')),
    };
  });
}

interface Site extends Listener {
  readonly host: string;
  /** The server does not name this host, and gets it as the default of its port or through a wildcard. */
  readonly isFallback: boolean;
}

/** Exact names come first, then the longest wildcard, then the default server of each port. */
function sitesOf(listeners: readonly Listener[], reader: DirectiveReader): readonly Site[] {
  const namesOf = ({ block }: Directive): readonly string[] =>
    named(block, 'server_name').flatMap((directive) =>
      directive.args.flatMap((word) => {
        const name = word.toLowerCase();
        // A regular expression (`~…`) or a trailing wildcard (`www.*`) makes the routes unknown.
        if (/^~|\.\*$/.test(name)) reader.skip(directive);
        // Keep `a.com`, `*.a.com` and `.a.com`, which means both. Drop `localhost` and names such as `_`.
        if (!/^(?:\*?\.)?[a-z\d][\w.-]*$/.test(name) || name === 'localhost') return [];
        return name.startsWith('.') ? [name.slice(1), `*${name}`] : name;
      }),
    );
  const sites = listeners.flatMap((listener) => {
    const onPort = listeners.filter(({ port }) => port === listener.port);
    const [portDefault = onPort[0], second] = onPort.filter(({ isDefault }) => isDefault);
    if (second !== undefined) reader.refuse('duplicate', { ...second.server, name: 'default_server' });
    const names = namesOf(listener.server);
    // One server with `ssl` turns it on for the whole port.
    const common = { ...listener, isTls: onPort.some(({ isTls }) => isTls), isFallback: false };
    const fallback =
      listener === portDefault ? [{ ...common, host: anyHost, isFallback: names.length > 0 }] : [];
    return [...names.map((host) => ({ ...common, host })), ...fallback];
  });
  const rank = ({ host }: Site): number => (host.startsWith(anyHost) ? host.length : 2 ** 16);
  return sites.toSorted((a, b) => rank(b) - rank(a)).flatMap(withTestedHosts);
}

/** Adds a site before a wildcard for each host that an `if` compares with `$host`: its routes may differ. */
function withTestedHosts(site: Site): readonly Site[] {
  const tested = named(descendants(site.server.block), 'if').flatMap(
    ({ args }) => /\$host !?= ([\w.-]+)/.exec(args.join(' '))?.[1] ?? [],
  );
  const hosts = new Set(tested.filter((host) => host !== site.host && fitsHost(site.host, host)));
  return [...Array.from(hosts, (host) => ({ ...site, host, isFallback: true })), site];
}

function routesOf({ server, host, port, isTls, isFallback }: Site, http: Directive): readonly FileRoute[] {
  const visit = { host, isTls };
  const routes = locationsOf([server, http]).flatMap((location): readonly FileRoute[] => {
    const { path, isPrefix, scopes, isVague, ...match } = location;
    const common = { address: { host, port, isTls, path }, ...(isFallback && { isHidden: true as const }) };
    const handling = handlingOf(location, visit);
    const route = { ...common, ...match, ...handling, ...(!isPrefix && { isExact: true as const }) };
    if (!isPrefix || isVague || match.pattern !== undefined) return [route];
    const servesFiles = handling.hosts.length === 0 && handling.status === undefined && !handling.doubt;
    const index = servesFiles ? indexHandlingOf(location, visit) : undefined;
    return index === undefined ? [route] : [{ ...common, ...index, isExact: true }, route];
  });
  return [...slashRedirects(server, routes), ...routes];
}

/** nginx redirects `/api` to `/api/` if that location forwards requests, and no location is `/api` itself. */
function slashRedirects(server: Directive, routes: readonly FileRoute[]): readonly FileRoute[] {
  const paths = descendants(server.block).flatMap(({ name, args, block }) =>
    name === 'location' && block.some((each) => passDirective.test(each.name)) ? (args.at(-1) ?? []) : [],
  );
  const plain = routes.filter(({ pattern }) => pattern === undefined);
  return plain.flatMap(({ address }): readonly FileRoute[] => {
    const path = address.path.slice(0, -1);
    const isTaken = plain.some((each) => each.address.path === path);
    if (!/.\/$/.test(address.path) || !paths.includes(address.path) || isTaken) return [];
    const doubt = `nginx redirects it to ${address.path}`;
    return [{ address: { ...address, path }, isExact: true, isHidden: true, hosts: [], status: 301, doubt }];
  });
}

/**
 * The hosts that nginx resolves at startup, even if no route uses them: the servers of `upstream` blocks, and
 * the `*_pass` targets without variables. Also reports invalid upstreams to `reader`.
 */
function staticHostsOf(
  passes: readonly Directive[],
  upstreams: readonly Directive[],
  reader: DirectiveReader,
): readonly string[] {
  const servers = upstreams.flatMap((upstream) => {
    const members = named(upstream.block, 'server');
    if (members.length === 0) reader.refuse('arguments', upstream);
    for (const each of members) if (each.args[0]?.includes('://')) reader.refuse('arguments', each);
    return members.filter(({ args }) => !args.includes('resolve'));
  });
  const upstreamNames = upstreams.map(({ args }) => args[0]);
  const hostOf = ({ args: [target = ''] }: Directive) =>
    target.includes('$') ? [] : (upstreamHost(target) ?? []);
  for (const pass of passes) {
    const [, host] = /^(?:\w+:\/\/)?([\w.-]+):\d/.exec(pass.args[0] ?? '') ?? [];
    // nginx refuses a port after the name of an upstream, unless that is defined further down.
    if (upstreamNames.includes(host) && host !== undefined) reader.skip(pass);
  }
  return [
    ...new Set([
      ...servers.flatMap(hostOf),
      ...passes.flatMap(hostOf).filter((host) => !upstreamNames.includes(host)),
    ]),
  ];
}
