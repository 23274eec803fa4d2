// The sites and upstreams in a Caddyfile, in their common forms.

import type { WebAddress } from '../../../simulation/model/networking/web-address.ts';
import { siteOf } from '../../../simulation/model/proxy/caddy.ts';
import { type Directive, DirectiveReader, descendants, named, upstreamHost } from './directives.ts';
import { type FileRoute, type MountedTexts, type ProxyFiles, unreadFile } from './types.ts';

const passDirectives = ['reverse_proxy', 'php_fastcgi'];
const groupDirectives = ['handle', 'handle_path', 'route'];
/** They call another server, or choose one in a way that is not simulated. `proxy` is that of Caddy 1. */
const unreadDirectives = ['forward_auth', 'dynamic', 'invoke', 'proxy'];

export function readCaddyfile(mounted: MountedTexts, env: ReadonlyMap<string, string>): ProxyFiles {
  const filled = (text: string | undefined) =>
    text?.replace(
      /\{\$(\w+)(?::([^}]*))?\}/g,
      (whole, name, otherwise) => env.get(name) ?? otherwise ?? whole,
    );
  const reader = new DirectiveReader(
    'caddy',
    new Map([...mounted].map(([path, text]) => [path, filled(text)])),
  );
  const main = [...mounted.keys()].find((path) => path.endsWith('/Caddyfile'));
  if (main === undefined) return { unread: unreadFile([...mounted.keys()][0] ?? '') };
  const top = reader.files(main) ?? [];
  const included = (name: string) =>
    named(top, `(${name})`)[0]?.block ??
    reader.files(name.startsWith('/') ? name : main.replace(/Caddyfile$/, () => name.replace(/^\.\//, '')));
  // The global options have no name, and that of a snippet is in parentheses.
  const blocks = reader.expand(top, 'import', included).filter(({ name }) => /^[^(]/.test(name));
  for (const each of descendants(blocks)) if (unreadDirectives.includes(each.name)) reader.skip(each);
  const routes = withBraces(blocks).flatMap((site) => siteRoutes(site, reader));
  return { routes, ...(reader.unread !== undefined && { unread: reader.unread }) };
}

/** A file with one site needs no braces. */
function withBraces(blocks: readonly Directive[]): readonly Directive[] {
  const [first, ...rest] = blocks;
  const isBare = rest.some(({ name }) => [...passDirectives, ...groupDirectives].includes(name));
  return first?.block.length === 0 && isBare ? [{ ...first, block: rest }] : blocks;
}

function siteRoutes(site: Directive, reader: DirectiveReader): readonly FileRoute[] {
  const names = [site.name, ...site.args].flatMap((word) => word.split(',')).filter((name) => name !== '');
  return names.flatMap((name) => {
    const address = siteOf(name.replace(/^https?:\/\/$/, '$&*'));
    if (address === undefined) reader.skip(site);
    const routes = address === undefined ? [] : routesIn(site.block, address, site, reader);
    const lacksRoot = routes.length > 0 && routes.every((each) => each.address.path !== '/');
    return address !== undefined && lacksRoot ? [{ address, hosts: [] }, ...routes] : routes;
  });
}

function routesIn(
  block: readonly Directive[],
  at: WebAddress,
  site: Directive,
  reader: DirectiveReader,
): readonly FileRoute[] {
  return block.flatMap((directive) => {
    const { name, args } = directive;
    const passes = descendants([directive]).some((each) => passDirectives.includes(each.name));
    if (!passes || name === 'handle_errors') return [];
    const [matcher = '*', ...targets] = /^[/@*]/.test(args[0] ?? '') ? args : ['*', ...args];
    const addresses = matchedBy(matcher, at, site);
    if (addresses !== undefined && groupDirectives.includes(name))
      return addresses.flatMap((address) => routesIn(directive.block, address, site, reader));
    targets.push(...named(directive.block, 'to').flatMap((each) => each.args));
    const hosts = targets.flatMap((target) => upstreamHost(target) ?? []);
    const isRead = passDirectives.includes(name) && hosts.length > 0 && hosts.length === targets.length;
    if (addresses !== undefined && isRead)
      return addresses.map((address) => ({ address, hosts: [...new Set(hosts)] }));
    reader.skip(directive);
    return [];
  });
}

/** Undefined for a matcher with more than hosts and paths. */
function matchedBy(matcher: string, at: WebAddress, site: Directive): readonly WebAddress[] | undefined {
  if (matcher === '*') return [at];
  const [definition] = named(descendants(site.block), matcher);
  const conditions = definition?.block.map(({ name, args }) => [name, ...args]) ?? [['path', matcher]];
  let addresses = [at];
  for (const [kind, ...values] of definition?.args.length ? [definition.args] : conditions) {
    if (kind === 'host' && values.every((host) => /^[\w.-]+$/.test(host)))
      addresses = addresses.flatMap((each) => values.map((host) => ({ ...each, host: host.toLowerCase() })));
    else if (kind === 'path' && values.every((path) => /^\/[^*\s]*\*?$/.test(path)))
      addresses = addresses.flatMap((each) =>
        values.map((path) => ({ ...each, path: path.replace('*', '') })),
      );
    else return undefined;
  }
  return addresses;
}
