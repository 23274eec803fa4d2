// Checks an nginx configuration against table.ts, as `nginx -t` would. It reports an error (`reader.refuse`)
// only if nginx is sure to reject the file. In doubt, it marks the routes as unknown (`reader.skip`).

import { type Directive, type DirectiveReader, descendants, fitsCount, named } from '../directives.ts';
import { isMisspelling } from '../types.ts';
import { selectorOf } from './locations.ts';
import { builtInVariable, directiveForms, passDirective, valuesByType } from './table.ts';

/** Directives whose blocks hold data instead of directives. */
const dataBlocks = ['map', 'geo', 'types'];

export function validate(top: readonly Directive[], reader: DirectiveReader): void {
  checkBlock(top, 'main', reader);
  const [first] = top;
  if (first !== undefined && named(top, 'events').length === 0)
    reader.refuse('undefined', { ...first, name: 'events' });
  checkReferences(top, reader);
}

function checkBlock(block: readonly Directive[], context: string, reader: DirectiveReader): void {
  const seen = new Set<string>();
  for (const directive of block) {
    const { name, args, hasBlock } = directive;
    const forms = directiveForms.get(name);
    const form = forms?.get(context);
    if (forms === undefined && isMisspelling(name, directiveForms.keys()))
      reader.refuse('unknown', directive);
    // The table is incomplete for `if` and `limit_except`, so an unlisted directive may be valid there.
    else if (forms === undefined || (form === undefined && /^(?:if|limit_except)$/.test(context)))
      reader.skip(directive);
    else if (form === undefined) reader.refuse('misplaced', directive);
    else {
      const values = valuesByType[form.args];
      const fits = values
        ? args.length === 1 && values.test(args[0] ?? '')
        : fitsCount(form.args, args.length);
      // A `location` or `upstream` may repeat, but not with the same path or name (`key !== name`).
      const key = name === 'location' || name === 'upstream' ? identityOf(directive) : name;
      if (!fits || hasBlock !== form.hasBlock || hasWrongValue(directive))
        reader.refuse('arguments', directive);
      else if (seen.has(key) && (!form.mayRepeat || key !== name)) reader.refuse('duplicate', directive);
      // Without its semicolon, a directive with a list of arguments swallows the next directive. So distrust
      // an argument that names a directive, except for three names that are also valid arguments.
      const takesList = /[-+]/.test(form.args);
      if (takesList && args.some((word) => directiveForms.has(word) && !/^(?:gzip|break|http2)$/.test(word)))
        reader.skip(directive);
      seen.add(key);
      if (name === 'location') checkLocation(directive, reader);
      if (!dataBlocks.includes(name)) checkBlock(directive.block, name, reader);
    }
  }
}

/**
 * The key for finding duplicates. Patterns and named locations may repeat, but two equal prefixes are an
 * error whatever their modifiers.
 */
function identityOf(directive: Directive): string {
  if (directive.name === 'upstream') return `upstream ${directive.args[0]}`;
  const { kind, text } = selectorOf(directive);
  return kind === 'exact' || kind === 'prefix' ? `${kind} ${text}` : directive.name;
}

function hasWrongValue({ name, args }: Directive): boolean {
  const [first = '', , flag = 'last'] = args;
  if (name === 'proxy_pass') return !/^https?:\/\/|\$/i.test(first);
  if (name === 'listen') return args.some((word) => directiveForms.has(word) && !/^http[23]$/.test(word));
  if (name === 'return') return !/^(?:\d{1,3}$|https?:\/\/|\$scheme)/.test(first);
  if (name === 'rewrite') return !/^(?:last|break|redirect|permanent)$/.test(flag);
  if (name === 'add_header') return args.length === 3 && flag !== 'always';
  if (name === 'location') return args.length === 2 && !/^(?:=|\^~|~\*?)$/.test(first);
  return false;
}

function checkLocation(location: Directive, reader: DirectiveReader): void {
  const { kind, text } = selectorOf(location);
  // nginx rejects a `proxy_pass` with a path (`http://app/v1`) in a location that has no prefix to replace. A
  // target with a variable or a Unix socket is not reported.
  const hasNoPrefix = kind === 'pattern' || kind === 'name';
  for (const pass of named(location.block, 'proxy_pass'))
    if (
      hasNoPrefix &&
      /^https?:\/\/[\w.:-]+\/[^$]*$/.test(pass.args[0] ?? '') &&
      !pass.args[0]?.includes('unix:')
    )
      reader.refuse('arguments', pass);
  for (const inner of named(location.block, 'location')) {
    const nested = selectorOf(inner);
    const isOutside = nested.kind !== 'pattern' && !nested.text.startsWith(text);
    if (kind === 'exact' || kind === 'name' || isOutside) reader.refuse('misplaced', inner);
  }
  const [, secondPass] = location.block.filter(({ name }) => passDirective.test(name));
  const [, otherRoot] = location.block.filter(({ name }) => name === 'root' || name === 'alias');
  for (const each of [secondPass, otherRoot]) if (each !== undefined) reader.skip(each);
}

/**
 * For directives that use a zone or log format: the directive that defines it, and its argument up to any colon.
 * `limit_req zone=api` needs a `limit_req_zone` with `zone=api:…`. An empty name needs no definition.
 */
const references: Readonly<Record<string, readonly [definer: string, name: (args: string) => string]>> = {
  limit_req: ['limit_req_zone', (args) => `${/zone=\S+/.exec(args)?.[0]}:`],
  limit_conn: ['limit_conn_zone', (args) => `zone=${args.split(' ')[0]}:`],
  proxy_cache: ['proxy_cache_path', (args) => (/^off$|\$/.test(args) ? '' : `keys_zone=${args}:`)],
  fastcgi_cache: ['fastcgi_cache_path', (args) => (/^off$|\$/.test(args) ? '' : `keys_zone=${args}:`)],
  access_log: ['log_format', (args) => (args.split(' ')[1] ?? '').replace(/^combined$/, '')],
};

function checkReferences(top: readonly Directive[], reader: DirectiveReader): void {
  const all = descendants(top);
  const defined = new Set(all.flatMap(variablesDefinedBy));
  for (const directive of all) {
    const { name, args } = directive;
    const [definer = '', nameIn] = (Object.hasOwn(references, name) && references[name]) || [];
    const wanted = nameIn?.(args.join(' ')) ?? '';
    const isWanted = (word: string): boolean =>
      wanted.endsWith(':') ? word.startsWith(wanted) : word === wanted;
    const isDefined = named(all, definer).some((each) => each.args.some(isWanted));
    if (wanted !== '' && !isDefined) reader.refuse('undefined', directive);
    const used = Array.from(args.join(' ').matchAll(/\$\{?(\w+)/g), ([, variable = '']) => variable);
    const unknown = used.find((each) => !defined.has(each.toLowerCase()) && !builtInVariable.test(each));
    // A name in capitals is meant as an environment variable, which nginx does not read.
    if (unknown?.match(/^[A-Z\d_]+$/) && /_pass$|^proxy_set_header$/.test(name))
      reader.refuse('undefined', { ...directive, name: `$${unknown}` });
    else if (unknown !== undefined) reader.skip(directive);
  }
}

function variablesDefinedBy({ name, args }: Directive): readonly string[] {
  // A named group, `(?<id>…)` or `(?P<id>…)`, defines `$id`.
  const captured = Array.from(
    [name, ...args].join(' ').matchAll(/\(\?P?<(\w+)>/g),
    ([, group = '']) => group,
  );
  const assigned = /^(?:set|auth_request_set)$/.test(name)
    ? args[0]
    : /^(?:map|geo)$/.test(name) && args.at(-1);
  return [...captured, ...(assigned ? [assigned.slice(1)] : [])].map((each) => each.toLowerCase());
}
