// Checks a Caddyfile against table.ts, as `caddy validate` would. It reports an error (`reader.refuse`) only
// if Caddy is sure to reject the file. In doubt, it marks the routes as unknown (`reader.skip`).

import { type Directive, type DirectiveReader, fitsCount } from '../directives.ts';
import { isMisspelling } from '../types.ts';
import { conditionsOf, splitMatcher } from './matchers.ts';
import { countsByContext, handlerOrder, matcherNames } from './table.ts';

/** Directives that need a module which the official image lacks. */
const needsModule = /^(?:acme_dns|dns|order)$/;

const upstream = /^(?:(?:https?|h2c):\/\/)?[\w.-]*(?::\d+)?$|^unix|\{/;
const policies =
  /^(?:random|random_choose|first|round_robin|least_conn|(?:client_ip|ip|uri)_hash|query|header|cookie)$/;

export function validateBlock(
  block: readonly Directive[],
  context: string,
  reader: DirectiveReader,
  isOfficial: boolean,
  outerMatchers: readonly string[] = [],
): void {
  const counts = countsByContext.get(context);
  if (counts === undefined) return;
  const definitions = block.filter(({ name }) => name.startsWith('@'));
  const matchers = [...outerMatchers, ...definitions.map(({ name }) => name)];
  const hasHandlers = counts.has('reverse_proxy');
  for (const directive of block) {
    const { name } = directive;
    const count = counts.get(name);
    const { matcher, args } =
      hasHandlers && handlerOrder.includes(name) ? splitMatcher(directive) : { ...directive, matcher: '*' };
    if (name.startsWith('@')) {
      if (definitions.find((each) => each.name === name) !== directive) reader.refuse('duplicate', directive);
      const isKnown = conditionsOf(directive).every(([kind = '']) => matcherNames.includes(kind));
      if (hasHandlers && !isKnown) reader.skip(directive);
    } else if (count === undefined && isMisspelling(name, counts.keys())) reader.refuse('unknown', directive);
    else if (count === undefined || (needsModule.test(name) && isOfficial)) reader.skip(directive);
    else if (matcher.startsWith('@') && !matchers.includes(matcher))
      reader.refuse('undefined', { ...directive, name: matcher });
    else if (name === 'reverse_proxy' && args.some((target) => /^https?:\/\/[^/]+\//.test(target)))
      reader.refuse('arguments', directive);
    else if (!fitsCount(count, args.length) || mayBeInvalid(name, matcher, args)) reader.skip(directive);
    else validateBlock(directive.block, name, reader, isOfficial, matchers);
  }
}

/** Whether the arguments are outside the forms that are known to be valid, so that Caddy may reject them. */
function mayBeInvalid(name: string, matcher: string, args: readonly string[]): boolean {
  if (name === 'handle_path') return !matcher.startsWith('/');
  if (/^(?:reverse_proxy|php_fastcgi|to)$/.test(name)) return !args.every((each) => upstream.test(each));
  if (name === 'lb_policy') return !policies.test(args[0] ?? '');
  if (name === 'encode') return !args.every((each) => each === 'gzip' || each === 'zstd');
  if (name === 'file_server') return !args.every((each) => each === 'browse');
  if (name === 'transport') return args[0] !== 'http';
  const isDuration = /_(?:timeout|duration|delay)$|^health_interval$/.test(name);
  return isDuration && !/^(?:0|(?:[\d.]+(?:ms|[smhd]))+)$/.test(args[0] ?? '');
}
