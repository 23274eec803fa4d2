// Parses a Traefik middleware, as far as it affects the route of a request (traefik: pkg/server/middleware).

import { listIn, type Options, sectionsOf } from './options.ts';
import type { Middleware } from './types.ts';

/** The option that each kind of middleware requires. */
const requiredOptions = new Map(
  Object.entries({
    addprefix: 'prefix',
    errors: 'service',
    ipallowlist: 'sourcerange',
    ipwhitelist: 'sourcerange',
    redirectscheme: 'scheme',
  }),
);

/**
 * @param qualified turns a reference into the name of a definition
 * @returns undefined if Traefik cannot build it
 */
export function middlewareOf(
  name: string,
  options: Options,
  qualified: (reference: string) => string,
): Middleware | undefined {
  const kinds = new Set([...options.keys()].map((key) => key.split('.')[0]));
  const attempts = Number.parseInt(options.get('retry.attempts') ?? '0', 10);
  if (kinds.size !== 1 || options.get('compress') === 'false') return undefined;
  if (kinds.has('retry') && attempts <= 0) return undefined;
  for (const [kind, own] of sectionsOf(options, '')) {
    const required = requiredOptions.get(kind);
    // A middleware from a settings file may be recorded with only its kind. Its options are then not checked.
    if (required !== undefined && !own.has('') && !own.get(required)) return undefined;
  }
  const pool = options.get('errors.service');
  const [, authHost = ''] =
    /^\w+:\/\/(?:[^/]*@)?([\w.-]+)/.exec(options.get('forwardauth.address') ?? '') ?? [];
  const settings = [...options].map(([key, value]) => `${key}=${listIn(value.toLowerCase())}`);
  return {
    name,
    definition: settings.sort((a, b) => (a < b ? -1 : 1)).join('\n'),
    chain: listIn(options.get('chain.middlewares')).map(qualified),
    ...(pool !== undefined && { pool: qualified(pool) }),
    ...(kinds.has('forwardauth') && { authHost }),
    ...(attempts > 1 && { attempts }),
    ...(kinds.has('plugin') && { unread: `the plugin of ${name}` }),
  };
}
