// Finds the credentials in a text: in URLs, among the arguments of well-known programs, after a telling name, and as the
// defaults of variables.

import type { Default, ExpandedText } from './defaults.ts';
import { isFileOrCodec } from './generated.ts';
import { isCredential } from './names.ts';
import { credentialForms, isPath, passwordHash, urlPassword } from './rules.ts';

export interface Credential {
  readonly value: string;
  /** The text after which even an ordinary word is known to be this credential. */
  readonly prefix: string;
  /** The position of the value in the text. */
  readonly index: number;
}

/**
 * The start of `name=value`, `name = value`, `name: value` or `--name value`. The value may be quoted, but is
 * no structure of YAML.
 */
const setting =
  /(?<![\w-])([\w-]+)(=(?![= ])| += +|"?: +|":|(?<=--[\w-]+) +)(?="([^"\n]*)"|'([^'\n]*)'|([^\s,;&"'{[|>*-][^\s,;&"'}\]]*))/g;

/** Ends where a stack file expects a name or a path, such as the name of a secret or the key of a label. */
const beforeName = /(?:\b(?:name|source|target|file|image): +["']?|\bnode\.)[\w./-]*$/;

export function credentialsIn(text: string): readonly Credential[] {
  const inUrls = Array.from(text.matchAll(urlPassword), ({ 0: value, index }) => ({
    value,
    prefix: text.slice(text.lastIndexOf('//', index - 1), index),
    index,
  }));
  const named = [...text.matchAll(setting)].flatMap((match) => {
    const [prefix, name = '', , ...values] = match;
    const value = values.join('');
    return isCredential(name, value)
      ? { value, prefix, index: text.indexOf(value, match.index + prefix.length) }
      : [];
  });
  return [...inUrls, ...knownFormsIn(text), ...named];
}

/** The credentials without a telling name. */
export function knownFormsIn(text: string): readonly Credential[] {
  const found = credentialForms
    // `matchAll` copies its expression, which costs more than a search.
    .filter((form) => text.search(form) >= 0)
    .flatMap((form) => [...text.matchAll(form)])
    .map(({ 0: whole, 1: prefix = '', 2: value = '', index }) => ({
      value,
      prefix,
      index: index + whole.lastIndexOf(value),
    }))
    .filter(({ value }) => !isPath(value));
  const hashes = (text.match(passwordHash) ?? [])
    .flatMap((hash) => hash.split('$'))
    // Skip the short parts of a hash, such as its cost factor.
    .filter((part) => part.length > 5)
    .map((value) => ({ value, prefix: '$', index: text.indexOf(value) }));
  return [...found, ...hashes];
}

/**
 * The credentials as the text was written, where a reference separates them from their prefixes.
 * For `pg://${USER:-app}:${X:-admin}@db`, the result has `admin` after `${X:-`, and after `}:`.
 * @param found credentials in the expanded text
 */
export function credentialsAtDefaults(
  { text, defaults }: ExpandedText,
  found: readonly Credential[],
): readonly Credential[] {
  // The default of a variable that is named like a credential may contain further defaults.
  const places = [
    ...found,
    ...defaults.filter((each) => isCredential(each.name, each.value) && !isName(each, text)),
  ];
  const secretDefaults = defaults.filter((each) =>
    places.some(({ value, index }) => each.index >= index && each.index < index + value.length),
  );
  const ends = defaults.map(({ value, index }) => index + value.length);
  const afterDefaults = found.flatMap(({ value, prefix, index }) => {
    const end = ends.findLast((each) => each < index && each > index - prefix.length);
    return end === undefined ? [] : { value, prefix: `}${text.slice(end, index)}`, index };
  });
  return [
    ...secretDefaults.map(({ value, opening, index }) => ({ value, prefix: opening, index })),
    ...afterDefaults,
  ];
}

/** Whether a default names a file or an object, as in `source: ${API_KEY:-api_key_v1}`. A replay needs such a name. */
function isName({ value, index }: Default, text: string): boolean {
  const isKey = [' ', '{'].some((before) => text.includes(`${before}${value}:`));
  return isKey || isFileOrCodec(value) || beforeName.test(text.slice(Math.max(0, index - 80), index));
}
