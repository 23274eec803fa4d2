// Parses the rule of a Traefik router, as far as it consists of hosts and paths (traefik: pkg/rules, pkg/muxer/http).

import { anyHost } from '../networking/web-address.ts';
import { listIn } from './options.ts';
import type { Match } from './types.ts';

/** Bounds the depth of the recursion, and the number of alternatives. */
const maxSize = 500;
const everything: Match = { host: anyHost, path: '/', isPrefix: true };
const quotedValue = /`[^`]*`|"[^"]*"/g;
const token = /\w+\((?:\s*(?:`[^`]*`|"[^"]*")\s*,?)*\)|&&|\|\||\w+|\S/g;

/** The hosts and paths that a rule matches, as alternatives. Undefined if the rule has any other condition. */
export function parseRule(rule: string): readonly Match[] | undefined {
  const tokens: string[] = rule.match(token) ?? [];
  const take = (wanted: string): boolean => tokens[0] === wanted && tokens.shift() !== undefined;

  function either(): readonly Match[] | undefined {
    const left = both();
    if (!take('||')) return left;
    const right = either();
    return left && right && [...left, ...right];
  }
  function both(): readonly Match[] | undefined {
    const left = operand();
    if (!take('&&')) return left;
    const right = both();
    if (!left || !right || left.length * right.length > maxSize) return undefined;
    return left.flatMap((one) => right.flatMap((other) => intersection(one, other) ?? []));
  }
  function operand(): readonly Match[] | undefined {
    if (!take('(')) return matcher(tokens.shift() ?? '');
    const inner = either();
    return take(')') ? inner : undefined;
  }

  const matches = tokens.length > maxSize ? undefined : either();
  return tokens.length === 0 ? matches : undefined;
}

/** A call of any matcher of Traefik 2 or 3, after each quoted value has been replaced by `#`. */
const matcherCall =
  /\b(?:host(?:header|regexp)?|path(?:prefix|regexp)?|method|headers?(?:regexp)?|query(?:regexp)?|clientip)\(#(?:,#)*,?\)/gi;

/**
 * Whether no version of Traefik can parse the rule. Returns false for a template or a text without a matcher call,
 * because either may be a placeholder for a valid rule.
 */
export function isInvalidRule(rule: string): boolean {
  if (!/[(:]/.test(rule) || rule.includes('{{') || rule.includes('\\"')) return false;
  // Each value becomes `#`, and each valid expression `@`, until one is left.
  let rest = rule.replace(quotedValue, '#').replace(/\s+/g, '').replace(matcherCall, '@');
  for (let before = ''; before !== rest; ) {
    before = rest;
    rest = rest.replace(/!@|\(@\)|@(?:&&|\|\|)@/g, '@');
  }
  // A bare word is allowed: it may be the placeholder of a variable with a list of hosts or a further condition.
  return rest !== '@' && !/(?:^|[(&|@])[\w-]+(?:$|[)&|])/.test(rest);
}

/** The hosts that a rule names, whatever else it says. */
export function hostsInRule(rule: string): readonly Match[] {
  return (rule.replaceAll("'", '`').match(token) ?? [])
    .flatMap((each) => matcher(each) ?? [])
    .filter(({ host }) => host !== anyHost);
}

/** A rule of Traefik 1, such as `Host:a,b;PathPrefixStrip:/x`, in the syntax of version 2. */
export function newerRule(rule: string): string {
  const matchers = rule.split(';').flatMap((part) => {
    const [name = '', values = ''] = part.split(/:(.*)/s).map((each) => each.trim());
    // These only change the path.
    if (/^(?:|AddPrefix|ReplacePath(?:Regex)?)$/.test(name)) return [];
    return `${name.replace(/Strip$/, '')}(${listIn(values).map((value) => `\`${value}\``)})`;
  });
  return matchers.join(' && ');
}

/** The same rule with one host or path in each matcher, as Traefik 3 requires. */
export function withoutLists(rule: string): string {
  return rule.replace(token, (text) => {
    const [name] = /^(?:host|path|pathprefix)(?=\()/i.exec(text) ?? [];
    const values = text.match(quotedValue) ?? [];
    if (name === undefined || values.length < 2) return text;
    const alternatives = values.map((value) => `${name}(${value})`).join(' || ');
    return text === rule ? alternatives : `(${alternatives})`;
  });
}

function matcher(text: string): readonly Match[] | undefined {
  const name = text.split('(')[0]?.toLowerCase();
  const values = (text.match(quotedValue) ?? []).map((each) => each.slice(1, -1));
  if (values.length === 0) return undefined;
  if (name === 'host' && values.every((host) => /^[\w.-]+$/.test(host)))
    return values.map((host) => ({ ...everything, host: host.toLowerCase() }));
  if ((name === 'path' || name === 'pathprefix') && values.every((path) => /^\/[^\s{]*$/.test(path)))
    return values.map((path) => ({ host: anyHost, path, isPrefix: name === 'pathprefix' }));
  return undefined;
}

function intersection(one: Match, other: Match): Match | undefined {
  const host = one.host === anyHost ? other.host : one.host;
  if (other.host !== anyHost && other.host !== host) return undefined;
  if (one.isPrefix && other.path.startsWith(one.path)) return { ...other, host };
  return (other.isPrefix ? one.path.startsWith(other.path) : one.path === other.path)
    ? { ...one, host }
    : undefined;
}
