// Reads a Caddyfile into the ordered routes of the simulated proxy. Sites with an exact host come first, then
// wildcard hosts from the longest to the shortest. handlers.ts orders the routes within a site.

import {
  anyHost,
  formatWebAddress,
  type WebAddress,
} from '../../../../simulation/model/networking/web-address.ts';
import { siteOf } from '../../../../simulation/model/proxy/caddy.ts';
import { type Directive, DirectiveReader, descendants, named } from '../directives.ts';
import { type FileRoute, notUnderstood, type ReaderInput, type Reading, unreadFile } from '../types.ts';
import { branchesOf } from './handlers.ts';
import { countsByContext } from './table.ts';
import { validateBlock } from './validate.ts';

export function readCaddyfile({ texts, env, argv, isOfficial }: ReaderInput): Reading {
  // Fills in `{$NAME}` and `{$NAME:default}`.
  const withEnv = (text: string | undefined) =>
    text?.replace(/\{\$(\w+)(?::([^}]*))?\}/g, (whole, name, fallback) => env.get(name) ?? fallback ?? whole);
  const reader = new DirectiveReader(
    'caddy',
    new Map([...texts].map(([path, text]) => [path, withEnv(text)])),
  );
  const configFlag = /--config[ =](\/\S+)/.exec(argv.join(' '))?.[1];
  const main =
    configFlag ??
    (isOfficial ? '/etc/caddy/Caddyfile' : [...texts.keys()].find((path) => path.endsWith('/Caddyfile')));
  const top = main === undefined ? undefined : reader.files(main);
  if (main === undefined || top === undefined) return { unread: unreadFile([...texts.keys()][0] ?? '') };
  const isSnippet = ({ name }: Directive): boolean => name.startsWith('(');
  const blocks = reader.expand(
    top.filter((each) => !isSnippet(each)),
    'import',
    ([name = '', ...values]) => {
      const path = name.startsWith('/') ? name : main.replace(/[^/]*$/, () => name.replace(/^\.\//, ''));
      const imported = named(top, `(${name})`)[0]?.block ?? reader.files(path);
      return imported && withArguments(imported, values);
    },
  );
  // The global options have no name, and must come first.
  const options = blocks[0]?.name === '' ? blocks[0].block : [];
  const sites = withBraces(blocks.slice(blocks[0]?.name === '' ? 1 : 0).filter((each) => !isSnippet(each)));
  validateBlock(options, 'global', reader, isOfficial);
  for (const each of options)
    if (/^https?_port$/.test(each.name) && !/^(?:80|443)$/.test(each.args.join())) reader.skip(each);
  const addresses = addressesOf(sites, reader);
  for (const site of sites) validateBlock(site.block, 'site', reader, isOfficial);
  for (const each of descendants(sites))
    if (each.name === 'bind' || each.args.some((word) => word.includes('{$'))) reader.skip(each);
  const isProxy = descendants(sites).some(({ name }) => name === 'reverse_proxy' || name === 'php_fastcgi');
  if (!isProxy) return { routes: [], ...reader.problems };
  const redirects = !named(options, 'auto_https').some(({ args }) =>
    /off|disable_redirects/.test(args.join()),
  );
  const rank = ({ address: { host } }: FileRoute): number =>
    host.startsWith(anyHost) ? host.length : 2 ** 16;
  const bySite = addresses.map(([address, site]) => ({
    address,
    hosts: [],
    routes: routesOf(address, site, reader),
  }));
  const httpsRedirects = addresses.flatMap(([address]) => {
    const route = redirectTo(address);
    return redirects && address.isTls ? { ...route, routes: [route] } : [];
  });
  const routes = [...bySite, ...httpsRedirects]
    .toSorted((a, b) => rank(b) - rank(a))
    .flatMap((each) => each.routes);
  return { routes, ...reader.problems };
}

/** Caddy redirects HTTP to each site that has HTTPS. */
function redirectTo(address: WebAddress): FileRoute {
  const plain = { ...address, isTls: false, port: 80 };
  return { address: plain, hosts: [], status: 308, redirectsTo: address.port, isHidden: true };
}

/** Replaces `{args[0]}` or `{args.0}`, and so on, with the arguments of an `import`. */
function withArguments(directives: readonly Directive[], values: readonly string[]): Directive[] {
  const filled = (word: string): string =>
    word.replace(/\{args(?:\.(\d+)|\[(\d+)\])\}/g, (whole, old, index) => values[old ?? index] ?? whole);
  return directives.map((each) => ({
    ...each,
    name: filled(each.name),
    args: each.args.map(filled),
    block: withArguments(each.block, values),
  }));
}

/** A Caddyfile with one site may omit the braces. Moves its directives into the site's block. */
function withBraces(blocks: readonly Directive[]): readonly Directive[] {
  const [first, ...rest] = blocks;
  return first?.hasBlock === false ? [{ ...first, block: rest }] : blocks;
}

function addressesOf(
  sites: readonly Directive[],
  reader: DirectiveReader,
): readonly (readonly [WebAddress, Directive])[] {
  const seen = new Map<string, string>();
  return sites.flatMap((site) => {
    // Caddy sometimes accepts an opening brace on a line of its own, so the outcome is unknown.
    if (site.name === '') reader.skip(site);
    else if (countsByContext.get('site')?.has(site.name)) reader.refuse('misplaced', site);
    const words = [site.name, ...site.args].map((word) => word.replace(/,$/, ''));
    return words.flatMap((word) => {
      // Add the wildcard host: `http://:8080` becomes `http://*:8080`, and `:443` becomes `https://*`.
      const address = siteOf(word.replace(/^https?:\/\/(?=:|$)/, '$&*').replace(/^:443$/, 'https://*'));
      if (address?.path !== '/') reader.skip(site);
      if (address === undefined) return [];
      const earlier = seen.get(formatWebAddress(address));
      if (earlier === word) reader.refuse('duplicate', { ...site, name: address.host });
      else if (earlier !== undefined) reader.skip(site);
      seen.set(formatWebAddress(address), word);
      return [[address, site] as const];
    });
  });
}

function routesOf(address: WebAddress, site: Directive, reader: DirectiveReader): readonly FileRoute[] {
  const all = { ...address, isPrefix: true, stripped: '', isRewritten: false, doubt: undefined };
  const branches = branchesOf(site, all);
  if (branches === undefined) reader.skip(site);
  return (branches ?? []).map(({ scope: { host, path, isPrefix, pattern, doubt }, handling }) => ({
    address: { ...address, host, path },
    ...(!isPrefix && { isExact: true }),
    ...(pattern !== undefined && { pattern }),
    ...((path !== '/' || pattern !== undefined) && { isCaseless: true }),
    ...handling,
    ...(doubt && { doubt: notUnderstood(doubt) }),
  }));
}
