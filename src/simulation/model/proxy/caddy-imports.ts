// Reads `forward_auth` directives and snippets from the labels of caddy-docker-proxy, and converts them to middlewares.
// A *block* is the group of labels under one key, such as `caddy` or `caddy_1`. It defines a site or a snippet.

import type { Labels } from '../spec.ts';
import type { Middleware } from './types.ts';

/** The labels of one block that have this directive, at any depth. */
function directivesIn(labels: Labels, block: string, directive: string): Labels {
  const end = new RegExp(`\\.(?:\\d+_)?${directive}(?:_\\d+)?$`);
  return labels.filter(([key]) => key.startsWith(`${block}.`) && end.test(key));
}

/**
 * A snippet's middleware name. It ends in `@caddyfile`, because a snippet that no label defines may be in that file.
 */
function snippetName(name: string): string {
  return `${name}@caddyfile`;
}

/** The names of the middlewares that a site or a snippet uses. */
export function middlewaresIn(service: string, labels: Labels, block: string): readonly string[] {
  return [
    ...directivesIn(labels, block, 'import').map(([, value]) => snippetName(value.split(/\s/)[0] ?? '')),
    ...directivesIn(labels, block, 'forward_auth').map(([key]) => `${service}/${key}`),
  ];
}

/** The middlewares that a service's labels define: one for each snippet, and one for each `forward_auth`. */
export function caddyMiddlewares(service: string, labels: Labels): readonly Middleware[] {
  const blocks = labels.filter(([key]) => /^caddy(?:_\d+)?$/.test(key));
  return blocks.flatMap(([block, title]): readonly Middleware[] => {
    const checks = directivesIn(labels, block, 'forward_auth').map(([key, value]) =>
      forwardAuth(service, key, value),
    );
    const [, snippet] = /^\((.+)\)$/.exec(title) ?? [];
    if (snippet === undefined) return checks;
    const chain = middlewaresIn(service, labels, block);
    // Blocks of one name are merged, so two definitions are no conflict.
    return [...checks, { name: snippetName(snippet), definition: '', chain, outlivesTasks: true }];
  });
}

function forwardAuth(service: string, key: string, value: string): Middleware {
  const middleware = { name: `${service}/${key}`, definition: '', chain: [], outlivesTasks: true } as const;
  // Below another directive, or with a matcher, `forward_auth` may apply to some requests only.
  const isForAll = key.split('.').length === 2 && !/^[/@]/.test(value);
  const [, host] = /^(?:\* )?(?:\w+:\/\/)?([\w.-]+)(?::\d+)?$/.exec(value) ?? [];
  const authHost = /^\{\{-?\s*upstreams\b/.test(value) ? service : host;
  return isForAll && authHost !== undefined
    ? { ...middleware, authHost }
    : { ...middleware, unread: 'its forward_auth' };
}
