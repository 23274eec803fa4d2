// Decides whether the name of a variable, key or flag marks its value as a credential.

import { commonWord, isPath, secretName } from './rules.ts';

/** A fast test that rules out most names. */
const mayHaveSecretWord = /pass|pw|secret|token|key|salt|credential/i;
/** Matches the words of `DB_PASS_PROD`, `db-pass.prod` and `dbPassProd`, without digits. */
const wordOfName = /[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g;
/** A secret word may end a compound, as in `PGPASSWORD`, `DBPASS` and `APIKEY`. */
const secretWord =
  /(?:passw(?:or)?d|passphrase|(?<!by|com)pass|secret|token|^pwd?|^(?:api|access|secret|private)?key|^salt|^credentials?)$/;

/** Directly before the secret word, these make the name a switch, as in `--skip-password-check`. */
const switchWord = /^(?:allow|ask|disable|enable|no|require|skip|use)$/;

/** After the secret word, these make the value a fact about a credential, as in `TOKEN_TTL` and `SECRET_NAME`. */
const settingWord = new RegExp(
  `^(?:${[
    // Where the credential is, and what it is called.
    'file|filename|path|dir|directory|folder|location|mount|volume|stdin|command|cmd|env|var|variable',
    'name|namespace|id|alias|label|prefix|suffix|header|cookie|field|param|column|table|attribute|claim|version',
    // Who issues or stores it.
    'url|uri|endpoint|host|hostname|port|addr|address|domain|region|issuer|audience|scope|realm|subject|sender',
    'provider|backend|driver|engine|store|storage|image|tag',
    // Its form and its lifetime.
    'type|kind|mode|method|format|encoding|algorithm|algo|alg|scheme|strategy|policy|pattern|regex|template|class',
    'encoder|encryption|hasher|serializer|deserializer|converter|length|len|size|bit|min|max|limit|count|cost',
    'round|iteration|strength|complexity|level|ttl|timeout|expiry|expire|expiration|lifetime|lifespan|validity',
    'age|duration|interval|period|rotation|ms|seconds|minute|hour|day|enabled?|disabled?|required',
    // Docker's flags `--secret-add` and `--secret-rm`.
    'add|rm',
  ].join('|')})s?$`,
);

/** A small number, a duration, a size or a URL. The password of a URL has a rule of its own. */
const settingValue = /^(?:\d{1,3}|\d{1,5}(?:[kmgt]i?b?|ms|[smhd%])|[a-z][\w+.-]*:\/\/.*)$/is;

/**
 * Whether a name ends in a secret word, or has one earlier and describes no setting.
 * A path is never a credential.
 */
export function isCredential(name: string, value: string): boolean {
  if (secretName.test(name)) return !isPath(value);
  if (!mayHaveSecretWord.test(name)) return false;
  const words = (name.match(wordOfName) ?? []).map((each) => each.toLowerCase());
  const at = words.findLastIndex((each) => secretWord.test(each));
  const isSetting =
    switchWord.test(words[at - 1] ?? '') || words.slice(at + 1).some((each) => settingWord.test(each));
  return at >= 0 && !isSetting && !settingValue.test(value) && !commonWord.test(value) && !isPath(value);
}

/** Whether a value is a credential because of the text before it, such as `password=` or `--requirepass `. */
export function isCredentialAfter(before: string, value: string): boolean {
  const [, name = ''] = /([\w-]+)(?:=|:? )["']?$/.exec(before.slice(-80)) ?? [];
  return isCredential(name, value);
}

/** Whether a variable names a file, as `POSTGRES_PASSWORD_FILE` and `TLS_KEY=./tls.key` do. Its path is shown. */
export function namesFile(name: string, value: string): boolean {
  return /_FILE$/i.test(name) ? /^\.{0,2}\/[\w./-]+$/.test(value) : secretName.test(name) && isPath(value);
}
