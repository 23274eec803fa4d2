// Sorts the locations of an nginx server into a list in which the first match is the one that nginx picks.
//
// nginx prefers an exact location. Otherwise it finds the longest matching prefix, and tries the regular
// expressions (patterns) nested in that location, then the patterns of the server unless the prefix has `^~`,
// and last the prefix itself. For example, `/`, `^~ /static/` and `~ \.php$` are sorted as `/static/`,
// `\.php$`, `/`. So `/static/a.php` goes to the first location, and `/a.php` to the second.

import { fitsPath, type PathMatch } from '../../../../simulation/model/proxy/table.ts';
import { type Directive, named } from '../directives.ts';
import { matchOfPattern } from '../patterns.ts';

interface Selector {
  readonly kind: 'exact' | 'prefix' | 'pattern' | 'name';
  readonly text: string;
  readonly modifier: string;
}

export function selectorOf({ args }: Directive): Selector {
  const [, modifier = '', text = ''] = /^(=|\^~|~\*?|) ?(.*)$/s.exec(args.join(' ')) ?? [];
  if (modifier.startsWith('~')) return { kind: 'pattern', text, modifier };
  return { kind: modifier === '=' ? 'exact' : text.startsWith('@') ? 'name' : 'prefix', text, modifier };
}

export interface Location extends PathMatch {
  /** The location, and then the blocks around it. Without a location, it starts with the server. */
  readonly scopes: readonly Directive[];
  /** The match is an approximation: the real location may take only some of these paths. */
  readonly isVague: boolean;
}

/** @param scopes the server, and then the blocks around it */
export function locationsOf(scopes: readonly Directive[]): readonly Location[] {
  const all = nestedIn(scopes);
  const ofKind = (kind: Selector['kind']) =>
    all.filter((each) => each.kind === kind && (kind === 'pattern' || each.text.startsWith('/')));
  const patternsIn = (parent: Directive | undefined, prefix: string): readonly Location[] =>
    ofKind('pattern')
      .filter((each) => each.scopes[1] === parent)
      .flatMap(({ text, modifier, scopes: blocks }) => {
        const match = matchOfPattern(text, modifier === '~*', prefix);
        const hasInner = named(blocks[0]?.block ?? [], 'location').length > 0;
        return match ? { ...match, scopes: blocks, isVague: match.isVague || hasInner } : [];
      });
  const prefixes = ofKind('prefix').toSorted((a, b) => b.text.length - a.text.length);
  const overrides = prefixes.filter(
    ({ modifier, scopes: [location] }) => modifier === '^~' || patternsIn(location, '/').length > 0,
  );
  const plain = ({ text, kind, scopes: blocks }: NestedLocation): Location => ({
    path: text,
    isPrefix: kind === 'prefix',
    scopes: blocks,
    isVague: false,
  });
  // A prefix with `^~` or nested patterns, and each prefix below it, must precede the server's patterns.
  const early = prefixes.filter(({ text }) => overrides.some((each) => text.startsWith(each.text)));
  const withPatterns = (prefix: NestedLocation): readonly Location[] => {
    // A location with `^~` disables the patterns of the block that contains it.
    const parents = prefix.scopes.filter((_, index) => {
      const inner = prefix.scopes[index - 1];
      return inner?.name !== 'location' || selectorOf(inner).modifier !== '^~';
    });
    return [...parents.flatMap((parent) => patternsIn(parent, prefix.text)), plain(prefix)];
  };
  const hasRoot = prefixes.some(({ text }) => text === '/');
  return [
    ...ofKind('exact').map(plain),
    ...early.flatMap(withPatterns),
    ...patternsIn(scopes[0], '/'),
    ...prefixes.filter((each) => !early.includes(each)).map(plain),
    ...(hasRoot ? [] : [{ path: '/', isPrefix: true, scopes, isVague: false }]),
  ];
}

type NestedLocation = Selector & Pick<Location, 'scopes'>;

function nestedIn(scopes: readonly Directive[]): readonly NestedLocation[] {
  return named(scopes[0]?.block ?? [], 'location').flatMap((location) => {
    const nested = { ...selectorOf(location), scopes: [location, ...scopes] };
    return nested.kind === 'prefix' ? [nested, ...nestedIn(nested.scopes)] : nested;
  });
}

/** The location that an internal redirect leads to: `@name`, or a path. */
export function locationAt(server: readonly Directive[], target: string): Location | undefined {
  if (!target.startsWith('@')) return locationsOf(server).find((each) => fitsPath(each, target));
  const namedLocation = nestedIn(server).find(({ text }) => text === target);
  return namedLocation && { path: '/', isPrefix: true, scopes: namedLocation.scopes, isVague: false };
}
