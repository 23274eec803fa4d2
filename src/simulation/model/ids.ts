// Random identifiers: object IDs, the root certificate's digest, join tokens and unlock keys. The caller
// passes the random source, so that the same seed gives the same identifiers.

/** Returns a uniform random integer in [0, bound). */
export type RandomInt = (bound: number) => number;

const base64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** An object, node or session ID: 25 characters, base 36 (R-R11, R-R195). */
export function formatId(random: RandomInt): string {
  return base36(25, random);
}

/**
 * The digest of a root certificate in the form that join tokens have: 50 characters, base 36, the same in
 * both tokens (R-R114).
 */
export function formatCaDigest(random: RandomInt): string {
  return base36(50, random);
}

/** The secret part of a join token: 25 characters, base 36, another one for each role (R-R114). */
export function formatTokenSecret(random: RandomInt): string {
  return base36(25, random);
}

/** `SWMTKN-1-<digest>-<secret>` (R-R114). */
export function formatJoinToken(caDigest: string, secret: string): string {
  return `SWMTKN-1-${caDigest}-${secret}`;
}

/**
 * The parts of a join token; undefined if the text has another form, which a joining node reports as
 * `invalid join token` (R-R115).
 */
export function parseJoinToken(token: string): { caDigest: string; secret: string } | undefined {
  const match = /^SWMTKN-(?:1|2-[01])-([0-9a-z]{50})-([0-9a-z]{25})$/.exec(token);
  const [, caDigest, secret] = match ?? [];
  return caDigest === undefined || secret === undefined ? undefined : { caDigest, secret };
}

/** The digest of a join token as 64 hexadecimal digits, which are 256 bits. */
export function digestInHex(caDigest: string): string {
  let value = 0n;
  for (const digit of caDigest) value = value * 36n + BigInt(Number.parseInt(digit, 36));
  return value.toString(16).padStart(64, '0').slice(-64);
}

/** `SWMKEY-1-` and 32 random bytes in base 64, unpadded: 43 characters. */
export function formatUnlockKey(random: RandomInt): string {
  let key = '';
  for (let i = 0; i < 42; i++) key += base64.charAt(random(64));
  // The last character carries the remaining 4 of the 256 bits, followed by two zero bits.
  return `SWMKEY-1-${key}${base64.charAt(random(16) * 4)}`;
}

/** `length` random digits, five for each draw. */
function base36(length: number, random: RandomInt): string {
  const groups: string[] = [];
  while (5 * groups.length < length)
    groups.push(
      random(36 ** 5)
        .toString(36)
        .padStart(5, '0'),
    );
  // `join` produces a flat string. V8 keeps the result of `+` as a rope, which slows every comparison.
  return groups.join('');
}
