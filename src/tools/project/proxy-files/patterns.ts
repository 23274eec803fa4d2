// Converts the regular expression of an nginx location into a path match for the simulated proxy.

import { isSafePattern } from '../../../lab/setup/routes.ts';
import type { PathMatch } from '../../../simulation/model/proxy/table.ts';

/** Matches a pattern whose escapes and groups mean the same in PCRE and in JavaScript. */
const portable = /^(?:\\[^\dA-Za-z\s]|\\[dwsDWS]|\(\?(?:[:!=]|P?<\w+>)|\((?![?*])|[^\\(\s])*$/;
/** Possessive quantifiers and POSIX classes, which JavaScript lacks. */
const pcreOnly = /[*+?}]\+|\[:/;

/**
 * If JavaScript cannot evaluate the pattern faithfully and safely, the result has `isVague` and matches too
 * much: every path with the pattern's literal start. For example, `^/api/(v\d)+` becomes the prefix `/api/`.
 * @param prefix only paths with this prefix reach the pattern
 * @returns undefined if no path with that prefix can match
 */
export function matchOfPattern(
  text: string,
  isCaseless: boolean,
  prefix: string,
): (PathMatch & { readonly isVague: boolean }) | undefined {
  const hasTopAlternative = text.replace(/\([^()]*\)/g, '').includes('|');
  const [, start = '/'] = (!hasTopAlternative && /^\^(\/[\w/-]*)(?![*?{])/.exec(text)) || [];
  const [shorter = '', path = ''] = [prefix, start].sort((a, b) => a.length - b.length);
  if (!path.toLowerCase().startsWith(shorter.toLowerCase())) return undefined;
  const pattern = text.replace(/\(\?P?<\w+>/g, '(');
  const isVague = !portable.test(text) || pcreOnly.test(text) || !isSafePattern(pattern);
  return {
    path: isVague ? path : prefix,
    isPrefix: true,
    isVague,
    ...(!isVague && { pattern }),
    ...(isCaseless && { isCaseless }),
  };
}

/** Guesses paths that the pattern may match. A report shows the route under one of these paths. */
export function samplePaths(pattern: string): readonly string[] {
  const [, start = ''] = /^\^?\(?(\/\(?[\w/-]*)/.exec(pattern) ?? [];
  const literal = start.replace('(', '');
  return [literal, `${literal}/`, `${literal}*`, '/index.php'].filter((path) => path.startsWith('/'));
}
