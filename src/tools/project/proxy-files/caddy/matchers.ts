// Evaluates the request matchers of a Caddyfile. A matcher is applied to a set of plain GET requests (a
// `Scope`), not to one request. For example, `path /api/*` narrows "all paths of shop.example" to "the paths
// of shop.example that start with /api/".

import { anyHost } from '../../../../simulation/model/networking/web-address.ts';
import { fitsHost, fitsPath } from '../../../../simulation/model/proxy/table.ts';
import type { Match } from '../../../../simulation/model/proxy/types.ts';
import type { Directive } from '../directives.ts';

/** The requests that reach a list of directives. */
export interface Scope extends Match {
  readonly isTls: boolean;
  /** The start of the path that `handle_path` has removed. */
  readonly stripped: string;
  /** The path may have been rewritten, so no matcher for paths can be evaluated. */
  readonly isRewritten: boolean;
  /** The first directive on the way that could not be evaluated. Some or all requests may not get here. */
  readonly doubt: Directive | undefined;
}

export function splitMatcher({ name, args }: Directive): { matcher: string; args: readonly string[] } {
  const [first = '', ...rest] = args;
  // In these cases the first argument is a path and not a matcher, although it may start with a slash.
  const isValue = name === 'try_files' || (rest.length === 0 && (name === 'root' || name === 'rewrite'));
  return /^[/@]|^\*$/.test(first) && !isValue ? { matcher: first, args: rest } : { matcher: '*', args };
}

/**
 * The conditions of a named matcher, as `[kind, ...values]`. Repeated `path`, `host` or `method` are merged.
 */
export function conditionsOf({ args, block }: Directive): readonly (readonly string[])[] {
  const [first = ''] = args;
  if (args.length > 0) return [/^\w+$/.test(first) ? args : ['expression', ...args]];
  const mergeable = ['path', 'host', 'method'];
  const merged = mergeable.map((kind) => [
    kind,
    ...block.flatMap((each) => (each.name === kind ? each.args : [])),
  ]);
  const others = block
    .filter(({ name }) => !mergeable.includes(name))
    .map((each) => [each.name, ...each.args]);
  return [...merged.filter((condition) => condition.length > 1), ...others];
}

/**
 * The subsets of a scope that meet all conditions. A condition that cannot be evaluated sets `doubt` instead.
 */
export function narrow(
  scope: Scope,
  conditions: readonly (readonly string[])[],
  source: Directive,
): readonly Scope[] {
  return conditions.reduce<readonly Scope[]>(
    (scopes, [kind, ...values]) =>
      scopes.flatMap((each) => narrowBy(each, kind, values) ?? { ...each, doubt: each.doubt ?? source }),
    [scope],
  );
}

/** The subsets of a scope that meet one condition. Undefined if the condition cannot be evaluated. */
function narrowBy(scope: Scope, kind = '', values: readonly string[]): readonly Scope[] | undefined {
  const union = (parts: readonly (readonly Scope[] | undefined)[]) =>
    parts.includes(undefined) ? undefined : parts.flatMap((part) => part ?? []);
  switch (kind) {
    case 'path':
      return scope.isRewritten ? undefined : union(values.map((path) => withPath(scope, path.toLowerCase())));
    case 'host':
      return union(values.map((host) => withHost(scope, host.toLowerCase())));
    case 'method':
      return values.some((method) => method.toUpperCase() === 'GET') ? [scope] : [];
    case 'protocol':
      return /^https?$/.test(values.join())
        ? [scope].filter(({ isTls }) => isTls === (values[0] === 'https'))
        : undefined;
    case 'header':
      // Only WebSocket requests have an `Upgrade` header, so a plain request never matches.
      return values[0]?.toLowerCase() === 'upgrade' ? [] : undefined;
    default:
      return undefined;
  }
}

function withHost(scope: Scope, host: string): readonly Scope[] | undefined {
  if (!/^(?:\*\.)?[\w.-]+$/.test(host)) return undefined;
  if (fitsHost(scope.host, host)) return [{ ...scope, host }];
  return host.startsWith(anyHost) && fitsHost(host, scope.host) ? [scope] : [];
}

/** Supports `/exact`, `/prefix*` and `*suffix`. Returns undefined for other path patterns. */
function withPath(scope: Scope, text: string): readonly Scope[] | undefined {
  const [, suffix] = /^\*([\w.-]+)$/.exec(text) ?? [];
  if (text === '*') return [scope];
  if (suffix !== undefined) {
    if (!scope.isPrefix) return scope.path.endsWith(suffix) ? [scope] : [];
    return scope.pattern ? undefined : [{ ...scope, pattern: `${suffix.replaceAll('.', '\\.')}$` }];
  }
  // Also give up after `handle_path /api*`, where Caddy turns the rest of `/apiary` into `/ary`.
  if (!/^\/[^*\s{%]*\*?$/.test(text) || (scope.stripped !== '' && scope.path === scope.stripped))
    return undefined;
  const wanted = { path: scope.stripped + text.replace('*', ''), isPrefix: text.endsWith('*') };
  if (!wanted.isPrefix) return fitsPath(scope, wanted.path) ? [{ ...scope, ...wanted }] : [];
  if (scope.path.startsWith(wanted.path)) return [scope];
  return scope.isPrefix && wanted.path.startsWith(scope.path) ? [{ ...scope, ...wanted }] : [];
}
