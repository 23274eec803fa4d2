// The host names and upstreams in a configuration of nginx, in their common forms.

import { anyHost, type WebAddress } from '../../../simulation/model/networking/web-address.ts';
import { type Directive, DirectiveReader, descendants, named, upstreamHost } from './directives.ts';
import { type FileRoute, type MountedTexts, type ProxyFiles, unreadFile } from './types.ts';

const passDirective = /^(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass$/;
/** They call another server, or run a program. */
const unreadDirective = /^(?:auth_request|stream|js_content|\w+_by_lua\w*)$/;
/** The files of the image and of certbot, which have no routes. */
const stockFile =
  /(?:mime\.types|_params|fastcgi\.conf|options-ssl-nginx\.conf|\/modules[\w-]*\/.*|\/conf\.d\/\*\.conf)$/;

interface Location extends Omit<FileRoute, 'address'> {
  /** Undefined for a pattern or a name. */
  readonly path: string | undefined;
  readonly place: string;
}

export function readNginx(mounted: MountedTexts, env: ReadonlyMap<string, string>): ProxyFiles {
  const texts = withTemplates(mounted, env);
  const reader = new DirectiveReader('nginx', texts);
  const main = [...texts.keys()].find((path) => /\/(?:nginx|conf)\/nginx\.conf$/.test(path));
  const top = reader.files(main ?? '/etc/nginx/conf.d/*.conf');
  if (top === undefined) return { unread: unreadFile([...mounted.keys()][0] ?? '') };
  const included = (path: string) =>
    reader.files(path.startsWith('/') ? path : `/etc/nginx/${path}`) ??
    (stockFile.test(path) ? [] : undefined);
  const all = descendants(reader.expand(top, 'include', included));
  for (const each of all) {
    const lacksSemicolon = each.args.some(
      (word) => passDirective.test(word) || /^(?:location|server)$/.test(word),
    );
    if (unreadDirective.test(each.name) || lacksSemicolon) reader.skip(each);
  }
  const isProxy = all.some(({ name }) => passDirective.test(name));
  const routes = named(all, 'server').flatMap((server) => {
    const locations = [...locationsOf(server, named(all, 'upstream'), reader)];
    if (isProxy && locations.length === 0 && servesFiles(server))
      locations.push({ hosts: [], place: server.place, path: '/' });
    return sitesOf(server, reader).flatMap((site) =>
      locations.map(({ path = '/', place, ...upstream }) => ({ address: { ...site, path }, ...upstream })),
    );
  });
  return { routes, ...(reader.unread !== undefined && { unread: reader.unread }) };
}

/** The entrypoint of the image fills the variables of the container into its templates. */
function withTemplates(texts: MountedTexts, env: ReadonlyMap<string, string>): MountedTexts {
  return new Map(
    [...texts].map(([path, text]) => {
      const [, name] = /^\/etc\/nginx\/templates\/(.*)\.template$/.exec(path) ?? [];
      if (name === undefined) return [path, text];
      return [`/etc/nginx/conf.d/${name}`, substituted(text, env)];
    }),
  );
}

function substituted(text: string | undefined, values: ReadonlyMap<string, string>): string | undefined {
  return text?.replace(
    /\$\{(\w+)\}|\$(\w+)/g,
    (whole, braced, plain) => values.get(braced ?? plain) ?? whole,
  );
}

function sitesOf(server: Directive, reader: DirectiveReader): readonly Omit<WebAddress, 'path'>[] {
  const listens = named(server.block, 'listen').flatMap((listen) => {
    const [, port] = /(?:^|:)(\d+)$/.exec(listen.args[0] ?? '') ?? [];
    if (port === undefined) reader.skip(listen);
    return port === undefined ? [] : { port: Number(port), isTls: listen.args.includes('ssl') };
  });
  const names = named(server.block, 'server_name')
    .flatMap(({ args }) => args.map((name) => name.toLowerCase().replace(/^\./, '')))
    .filter((name) => /^(?:\*\.)?[a-z\d][\w.-]*$/.test(name) && name !== 'localhost');
  const ports = listens.length > 0 ? listens : [{ port: 80, isTls: false }];
  return (names.length > 0 ? names : [anyHost]).flatMap((host) => ports.map((each) => ({ ...each, host })));
}

/** Whether it is a static site with a name. */
function servesFiles({ block }: Directive): boolean {
  const root = named(block, 'location').find(({ args }) => args.join() === '/');
  const has = (name: string): boolean => named([...block, ...(root?.block ?? [])], name).length > 0;
  const hasName = named(block, 'server_name').some(({ args }) => args.some((name) => name.includes('.')));
  return hasName && has('root') && !has('return') && !has('rewrite');
}

/** Those that pass requests on, and the root. Empty if the server only serves files or redirects. */
function locationsOf(
  server: Directive,
  upstreams: readonly Directive[],
  reader: DirectiveReader,
): readonly Location[] {
  const passing = descendants(server.block).flatMap((location): readonly Location[] => {
    const pass = location.block.find(({ name }) => passDirective.test(name));
    if (pass === undefined) return [];
    const upstream = upstreamOf(pass, [...server.block, ...location.block], upstreams);
    if (upstream === undefined || location.name !== 'location') {
      reader.skip(pass);
      return [];
    }
    const [, path] = /^(?:= ?|\^~ ?)?(\/\S*)$/.exec(location.args.join(' ')) ?? [];
    return [{ path, place: location.place, ...upstream }];
  });
  const plain = passing.filter(({ path }) => path !== undefined);
  if (passing.length > 0 && plain.every(({ path }) => path !== '/')) {
    // `try_files` and `index` lead from the root to a location such as `@app` or `~ \.php$`.
    const fallback = passing.find(({ path }) => path === undefined);
    plain.unshift({ hosts: [], place: server.place, ...fallback, path: '/' });
  }
  for (const each of passing)
    if (plain.every(({ hosts }) => hosts.join() !== each.hosts.join())) reader.skip(each);
  return plain;
}

/** @param scope the directives that may set its variables */
function upstreamOf(
  { args: [target = ''] }: Directive,
  scope: readonly Directive[],
  upstreams: readonly Directive[],
): Omit<FileRoute, 'address'> | undefined {
  const variables = new Map(
    named(scope, 'set').map(({ args: [name = '', value = ''] }) => [name.slice(1), value]),
  );
  const host = upstreamHost(substituted(target, variables) ?? '');
  if (host === undefined) return undefined;
  const group = upstreams.find(({ args }) => args[0] === host);
  // With a variable anywhere in the target, nginx asks its resolver while it runs.
  if (group === undefined) return { hosts: [host], ...(!target.includes('$') && { resolvesOnce: true }) };
  const servers = named(group.block, 'server').filter(({ args }) => !args.includes('down'));
  const hosts = servers.flatMap(({ args: [server = ''] }) => upstreamHost(server) ?? []);
  if (hosts.length === 0 || hosts.length < servers.length) return undefined;
  const isStatic = servers.every(({ args }) => !args.includes('resolve'));
  return { hosts: [...new Set(hosts)], ...(isStatic && { resolvesOnce: true }) };
}
