// Finds what looks like a generated password or key in a container's command, whatever program reads it.
// A command also has code and option names in mixed case, such as `db.adminCommand`, which must stay readable.

import { isSetting } from './rules.ts';

/** A shorter text cannot be told from an abbreviation, such as `utf8mb4` or `-fsSL`. */
const minLength = 8;

/** A number, a word with at most one capital at its start, or an acronym. */
const part = /\d+|[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g;
const alphanumeric = /[a-z\d]+/gi;
/** Hexadecimal digits, or a long run of base 32 or 36 with a digit between its letters. */
const encodedKey = /^(?:[0-9a-f]{12,}|[0-9A-F]{12,}|(?=.*\D\d+\D)(?:[0-9a-z]{20,}|[0-9A-Z]{16,}))$/;
/** A quoted text without spaces, or an unquoted one that also ends at the syntax of a shell, SQL, YAML or JSON. */
const literal = /(?<=(["']))[^\s"'\\]+(?=\1)|[^\s"'`;&|<>(),[\]{}\\]+/g;
const word = /[\w+-]+/g;
/** The name of a flag or variable before its value, as in `--token=`, `user=` and `-p`. */
const name = /^(?:(?:--[\w.-]+|-?[a-z][a-z\d._-]*|[A-Z][A-Z\d_]*)=(?!=|$)|-[a-zA-Z])/;

/** Several words, a URL, a path, an address, a comparison or a variable. Its words are judged one by one. */
const structured = /\s|:\/\/|^\.{0,2}\/[a-z]{3,}\/|:\d{2,5}(?:$|\/)|==\w|^\w+:-|^\$\{?[A-Z_]{3}/;

const extensions =
  'bak|bin|cfg|conf|cnf|crt|csv|db|dll|env|exe|gz|html|ini|jar|[cm]?js|json|key|log|mkv|mp[34]|pem|php|pid|properties|ps1|py|rb|sh|so|sock|sql|tar|tgz|toml|ts|txt|war|xml|ya?ml|zip';
const folders = 'app|bin|certs|config|data|dev|etc|home|lib|media|mnt|opt|root|run|scripts|srv|tmp|usr|var';

/** Names whose digits and capitals do not make them secret. In a URL, the same text may be a token. */
const fileOrCodec = [
  // A file with a usual extension, and a path that is relative or in a usual folder.
  String.raw`(?<![^\s"'=,<>])[\w./+-]+\.(?:${extensions})(?![\w.@/+-])`,
  String.raw`(?<![^\s"'=,<>:])(?:~|\.\.?|/(?:${folders}))/[\w./+-]+(?![^\s"',:;)*])`,
  // A pixel format, a curve or a cipher, such as `yuv420p10le` and `secp384r1`.
  String.raw`\b[a-z]{3,6}\d{2,3}(?:[a-z]|gcm|poly)\d{1,4}(?:[lb]e)?\b`,
].join('|');

export function isFileOrCodec(text: string): boolean {
  return text.replace(new RegExp(fileOrCodec), '') === '';
}

/** These look generated, and are no secret. Join tokens and unlock keys have a rule of their own. */
const publicForms = new RegExp(
  [
    fileOrCodec,
    // A digest, and a checksum in the format of `sha256sum`.
    String.raw`\bsha(?:256|384|512)[:=][0-9a-f]+\b`,
    String.raw`\b[0-9a-f]{32,128}(?= [ *]\S.*sum\b)`,
    // The ID of an object of a swarm.
    String.raw`(?<![^\s"'=/.])[0-9a-z]{25}(?![^\s"'/;])`,
    // An image with a namespace and a tag.
    String.raw`(?<![^\s"'=])[a-z][a-z\d.-]*(?::\d+)?(?:/[a-z][a-z\d._-]*)+:[\w.-]+(?=$|[\s"';]|@sha256:)`,
    // A duration, an option of the JVM, and a range in a regular expression.
    String.raw`\b(?:\d+(?:h|ms?|s))+\b`,
    String.raw`-XX:[+-]?\w+`,
    '(?:a-[fz]|A-[FZ]|0-9){2,}',
    String.raw`SWM(?:TKN|KEY)-1-[\w+/-]+`,
  ].join('|'),
  'g',
);

/**
 * The generated values in one word of a command. The word may be a whole script or SQL statement.
 * A value with signs is returned whole, and also in its parts, because quotes and escapes may divide it.
 */
export function generatedValuesIn(argument: string): readonly string[] {
  const text = argument.replace(publicForms, ' ');
  const literals = [text, ...(text.match(literal) ?? [])].map((each) => each.replace(name, ''));
  const words = [...text.matchAll(word)]
    .filter(({ 0: each }) => each.match(alphanumeric)?.some(isRandomRun))
    .filter(
      ({ 0: each, index }) =>
        !isSetting(text.slice(0, index).slice(-80), each, text.slice(index + each.length)),
    )
    .map(([each]) => each.replace(name, '').replace(/^\W+|\W+$/g, ''));
  return [...new Set([...literals.filter(isRandomLiteral), ...words])];
}

/** Whether a text with signs is one random value, as `x9#Kp2/vL8@q` is. */
function isRandomLiteral(text: string): boolean {
  if (text.length < minLength || structured.test(text)) return false;
  const runs = text.match(alphanumeric) ?? [];
  const isUuid = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text);
  const hasAllClasses = [/[a-z]/, /[A-Z]/, /\d/, /[!#%&*?@^]/].every((each) => each.test(text));
  const isMixed = /[a-z]/.test(text) && /[A-Z]/.test(text);
  const isName = /^[\w.,:/=+@-]+$/.test(text) && runs.every(isNameRun);
  return isUuid || (isMixed && !isName && isFragmented(runs, hasAllClasses ? 1 : 2));
}

/** Whether a run is a part of a name, such as `MyApp`, `V2`, `x86`, `TLSv1` or `1080p`. */
function isNameRun(run: string): boolean {
  const isAbbreviation = /^(?:[a-z]*\d*[a-z]?|[A-Z]*\d*[A-Z]?|[A-Z]+v\d)$/.test(run);
  return isAbbreviation || partsOf(run).every((each) => isWord(each) || /^\d+$/.test(each));
}

/** Whether a run of letters and digits is neither a number, nor made of words. */
function isRandomRun(run: string): boolean {
  if (run.length < minLength || /^\d+(?:T\d+Z?)?$/.test(run)) return false;
  return (
    encodedKey.test(run) ||
    isFragmented([run], 2) ||
    (run.length > 11 && partsOf(run).some(isUnpronounceable))
  );
}

/**
 * Whether runs change between digits, capitals and small letters more often than words do.
 * `Vt4gH2jK` has seven parts, of which none is a word. `maxRAMPercentage75` has four, of which three are words.
 * @param minChanges how many such changes it takes
 */
function isFragmented(runs: readonly string[], minChanges: number): boolean {
  const parts = runs.flatMap(partsOf);
  const { length } = runs.join('');
  const inWords = parts.filter(isWord).join('').length;
  if (parts.length - runs.length < minChanges || parts.length < (length < 12 ? 4 : 3)) return false;
  return inWords < 0.7 * length || length < 2.5 * parts.length;
}

function partsOf(run: string): readonly string[] {
  return run.match(part) ?? [];
}

function isWord(text: string): boolean {
  const vowels = text.match(/[aeiouy]/gi)?.length ?? 0;
  return (
    /^(?:by|db|https?|id|in|is|my|of|on|to)$/i.test(text) ||
    (text.length > 2 && vowels >= text.length / 6 && !isUnpronounceable(text))
  );
}

function isUnpronounceable(text: string): boolean {
  return /[b-df-hj-np-tv-xz]{7}|(?<!m)q[b-df-hjkmnp-tv-z]|j[bfghjkqvwxz]|[fgkqvwz]x|v[bfjkqwz]|z[cfjkqvx]/i.test(
    text,
  );
}
