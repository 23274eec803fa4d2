// Works out what nginx does with a plain GET request in one location. As in nginx, the first of three phases
// that gives a result decides: the "script" (`if`, `rewrite` and `return`), the access rules, and the content
// (`try_files`, `proxy_pass` and the like, or a static file). A directive whose effect cannot be predicted
// sets `doubt` on the result.
// A location's `scopes` are its own block and the blocks around it, up to `http`. The result has the upstream
// `hosts`, a fixed `status` if nginx answers itself, or neither for a static file.

import { parseDuration } from '../../../../simulation/model/duration.ts';
import { type Directive, named, upstreamHost } from '../directives.ts';
import { type Handling, notUnderstood } from '../types.ts';
import { type Location, locationAt } from './locations.ts';
import { directiveForms, passDirective } from './table.ts';

/** The facts about a request that follow from the name and the port of its server. */
export interface Visit {
  /** A wildcard stands for all matching hosts that no `if` of the server compares with `$host`. */
  readonly host: string;
  readonly isTls: boolean;
}

const maxInternalRedirects = 3;

export function handlingOf(location: Location, visit: Visit, redirects = 0): Handling {
  const { scopes, isVague } = location;
  const [innermost] = scopes;
  const server = scopes.slice(scopes.findIndex(({ name }) => name === 'server'));
  // The rewrites of the server run before a location is chosen, and those of outer locations do not run.
  const script = [...new Set([server[0], innermost])].flatMap((each) => each?.block ?? []);
  const { result, doubt } = runScript(script, visit);
  const handling = result ?? accessOf(scopes) ?? contentOf(location, server, script, visit, redirects);
  const unmodelled = scopes.flatMap(({ name: context, block }) =>
    block.filter(({ name }) => directiveForms.get(name)?.get(context)?.isModelled === false),
  );
  const isForwarded = handling.hosts.length > 0 && handling.status === undefined;
  const errorPages = isForwarded ? [] : inherited(scopes, 'error_page');
  const leadsToRedirect = ({ args }: Directive): boolean => {
    if (!args.includes(String(handling.status)) || redirects >= maxInternalRedirects) return false;
    const page = locationAt(server, args.at(-1) ?? '');
    const status = (page && handlingOf(page, visit, redirects + 1).status) ?? 0;
    return status >= 300 && status < 400;
  };
  const firstDoubt = [
    doubt,
    ...unmodelled,
    ...(result === undefined ? restrictionsOf(scopes) : []),
    // An `error_page` with `=`, a named location or a URL can replace nginx's own response with any other.
    ...errorPages.filter(({ args }) => args.some((word) => /^(?:=|@|https?:)/.test(word))),
    ...errorPages.filter(leadsToRedirect),
    isVague ? innermost : undefined,
  ].find(Boolean);
  return firstDoubt ? { ...handling, doubt: notUnderstood(firstDoubt) } : handling;
}

/** The directives of this name in the innermost block that has any. */
function inherited(scopes: readonly Directive[], ...names: readonly string[]): readonly Directive[] {
  const byScope = scopes.map(({ block }) => block.filter(({ name }) => names.includes(name)));
  return byScope.find((each) => each.length > 0) ?? [];
}

interface ScriptOutcome {
  readonly result?: Handling;
  /** The first directive on the way that may have ended the script, or changed the path. */
  readonly doubt?: Directive | undefined;
}

/** Follows `if`, `rewrite` and `return`. */
function runScript(script: readonly Directive[], visit: Visit): ScriptOutcome {
  let doubt: Directive | undefined;
  for (const [index, directive] of script.entries()) {
    const { name, args, block } = directive;
    if (name === 'return') return { result: returnHandling(directive), doubt };
    if (name === 'rewrite') {
      // Only a final `rewrite … break` to a path is harmless: it keeps the location, and skips no later
      // directive. A rewrite to a URL is a redirect.
      const isLast = !script.slice(index + 1).some((each) => /^(?:return|rewrite|set|if)$/.test(each.name));
      if (args[2] !== 'break' || !isLast || /^(?:https?:|\$scheme)/.test(args[1] ?? '')) doubt ??= directive;
    }
    if (name !== 'if') continue;
    const holds = evaluate(args.join(' '), visit);
    const inner = holds === true ? runScript(block, visit) : {};
    if (inner.result !== undefined) return { result: inner.result, doubt: doubt ?? inner.doubt };
    const hasEffect = block.some((each) => !/^(?:add_header|expires|access_log)$/.test(each.name));
    if (holds !== false && hasEffect) doubt ??= directive;
  }
  return { doubt };
}

/** Evaluates a condition like `($scheme = http)`. Undefined unless it tests the method, scheme or host. */
function evaluate(condition: string, { host, isTls }: Visit): boolean | undefined {
  const [, variable = '', operator, text = ''] = /^\( ?\$(\w+) (!?[=~]\*?) (\S+?) ?\)$/.exec(condition) ?? [];
  const values = new Map([
    ['request_method', 'GET'],
    ['scheme', isTls ? 'https' : 'http'],
    ['host', host],
  ]);
  const value = values.get(variable);
  if (value === undefined || operator === undefined) return undefined;
  const isNegated = operator.startsWith('!');
  if (operator.endsWith('=')) return text.includes('$') ? undefined : (value === text) !== isNegated;
  // The only supported regular expression is a list of methods, such as `^(GET|HEAD)$`.
  const alternatives = /^\^?\(?([A-Z|]+)\)?\$?$/.exec(text)?.[1]?.split('|');
  return variable === 'request_method'
    ? alternatives && alternatives.includes(value) !== isNegated
    : undefined;
}

function returnHandling(directive: Directive): Handling {
  const [first = '', second] = directive.args;
  const [status, target = ''] = /^\d+$/.test(first) ? [Number(first), second] : [302, first];
  if (status < 300 || status >= 400) return { hosts: [], status };
  return /^https:\/\/\$(?:host|server_name|http_host)\$request_uri$/.test(target)
    ? { hosts: [], status, redirectsTo: 443 }
    : { hosts: [], status, doubt: `${directive.place} redirects the request` };
}

function accessOf(scopes: readonly Directive[]): Handling | undefined {
  const [first] = inherited(scopes, 'allow', 'deny');
  if (scopes.some(({ block }) => named(block, 'internal').length > 0)) return { hosts: [], status: 404 };
  return first?.name === 'deny' && first.args[0] === 'all' ? { hosts: [], status: 403 } : undefined;
}

/** Access rules that depend on the client's address, and a `proxy_next_upstream` without `error`. */
function restrictionsOf(scopes: readonly Directive[]): readonly Directive[] {
  const rules = inherited(scopes, 'allow', 'deny');
  const dependsOnClient = rules[0]?.args[0] !== 'all' && rules.some(({ name }) => name === 'deny');
  return [
    ...(dependsOnClient ? rules : []),
    ...inherited(scopes, 'proxy_next_upstream').filter(({ args }) => !args.includes('error')),
  ];
}

function contentOf(
  { scopes, path }: Location,
  server: readonly Directive[],
  script: readonly Directive[],
  visit: Visit,
  redirects: number,
): Handling {
  const block = scopes[0]?.block ?? [];
  const [tryFiles] = named(block, 'try_files');
  const pass = block.find(({ name }) => passDirective.test(name));
  // For `try_files`, assume that a PHP script exists, and that any other requested file is missing.
  const fallback = pass?.name === 'fastcgi_pass' ? undefined : tryFiles?.args.at(-1);
  if (tryFiles === undefined || fallback === undefined || fallback.startsWith('=')) {
    if (pass === undefined) return { hosts: [] };
    const handling = passHandling(pass, scopes, script);
    return tryFiles && pass.name !== 'fastcgi_pass'
      ? { ...handling, doubt: notUnderstood(tryFiles) }
      : handling;
  }
  // Reduce `/index.php?$args` or `/index.php$uri` to `/index.php`. Follow it only if no variable is left.
  const target = fallback.replace(/(?:\?|\$is_args).*/, '').replace(/\$(?:request_)?uri$/, '');
  const next = /^[@/][^$]*$/.test(target) ? locationAt(server, target) : undefined;
  // A fallback page in the same location, such as `/index.html`, is served as a static file.
  if (next?.scopes[0] === scopes[0] && pass === undefined && target.startsWith(path)) return { hosts: [] };
  if (next === undefined || redirects >= maxInternalRedirects)
    return { hosts: [], doubt: notUnderstood(tryFiles) };
  return handlingOf(next, visit, redirects + 1);
}

/** The handling of a directory whose index is a PHP file, such as `index.php`. Otherwise undefined. */
export function indexHandlingOf({ scopes, path }: Location, visit: Visit): Handling | undefined {
  const indexFile = inherited(scopes, 'index')
    .flatMap(({ args }) => args)
    .find((name) => name.endsWith('.php'));
  const server = scopes.slice(scopes.findIndex(({ name }) => name === 'server'));
  const next =
    indexFile !== undefined && path.endsWith('/') ? locationAt(server, path + indexFile) : undefined;
  return next && handlingOf(next, visit, 1);
}

function passHandling(pass: Directive, scopes: readonly Directive[], script: readonly Directive[]): Handling {
  const [target = ''] = pass.args;
  const values = new Map(
    named(script, 'set').map(({ args: [name = '', value = ''] }) => [name.slice(1), value]),
  );
  const resolvedTarget = substituted(target, values);
  const host = upstreamHost(resolvedTarget);
  const hasScheme = pass.name !== 'proxy_pass' || /^https?:\/\//.test(resolvedTarget);
  if (host === undefined || !hasScheme) return { hosts: [], doubt: notUnderstood(pass) };
  const group = named(scopes.at(-1)?.block ?? [], 'upstream').find(({ args }) => args[0] === host);
  const hasResolver = inherited(scopes, 'resolver').length > 0;
  // With a variable in the target, nginx resolves the host for each request, and answers 502 if it has no
  // `resolver`. An `upstream` block, an IP address and `localhost` are exempt.
  if (target.includes('$') && group === undefined && !hasResolver && !/^(?:localhost|[\d.]+)$/.test(host))
    return { hosts: [host], status: 502 };
  const hosts = group === undefined ? [host] : serversOf(group).map((each) => each ?? '');
  if (hosts.length === 0 || hosts.includes('')) return { hosts: [], doubt: notUnderstood(group ?? pass) };
  const [timeout] = inherited(scopes, pass.name.replace('_pass', '_connect_timeout'))[0]?.args ?? [];
  const duration = /^\d+(?:ms|s|m)?$/.exec(timeout ?? '')?.[0].replace(/\d$/, '$&s');
  return { hosts: [...new Set(hosts)], ...(duration && { connectTimeout: parseDuration(duration) }) };
}

/** The hosts of an upstream that may get requests. */
function serversOf({ block }: Directive): readonly (string | undefined)[] {
  return named(block, 'server')
    .filter(({ args }) => !args.includes('down'))
    .map(({ args: [server = ''] }) => (server.includes('://') ? undefined : upstreamHost(server)));
}

export function substituted(text: string, values: ReadonlyMap<string, string>): string {
  return text.replace(/\$\{(\w+)\}|\$(\w+)/g, (whole, braced, plain) => values.get(braced ?? plain) ?? whole);
}
