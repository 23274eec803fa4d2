// Distinguishes credentials from ordinary settings. `docs/reference/files.md` states these rules for users.

/** Stands for a value that is not known, or must not be shown. */
export const placeholder = 'redacted';

/** Gives different values different placeholders, because they may name different things or start an update. */
export class Placeholders {
  readonly #byValue = new Map<string, string>();

  of(value: string): string {
    const { size } = this.#byValue;
    const text = this.#byValue.get(value) ?? (size === 0 ? placeholder : `${placeholder}-${size + 1}`);
    this.#byValue.set(value, text);
    return text;
  }
}

/** Matches a name that ends in a secret word. `isCredential` also finds such a word earlier in a name. */
export const secretName =
  /(?:PASS(?:WORD|WD|PHRASE)?|(?:^|[_-])PW|_PWD|SECRET|TOKEN|KEY|SALT|CREDENTIALS?|AUTH_CONFIG|(?:MASTER|PRIMARY)_?AUTH)$/i;

/** Matches the words of a value, which the punctuation of lists, URLs and command lines separates. */
export const word = /[^\s,;=&?:/@"'`|()[\]]+/g;
/** Words that say nothing about the user, and that programs and health checks act on. */
export const commonWord = new RegExp(
  String.raw`^(?:true|false|yes|no|on|off|none|ro|rw|bind|soft|hard|nolock|localhost|sqlite3?|(?:ba)?sh|sleep|exit|curl|wget|CMD(?:-SHELL)?|${placeholder}(?:-\d+)?)$`,
  'i',
);
/** A port, a count, a size, a duration, a version or an IP address. */
const quantity = /^\d{1,5}(?:\.\d{1,3}){0,3}(?:[kmgt]i?b?|ms|[sh%])?$/i;
const flagName = /^(?:--[a-z][\w.-]*|-[a-z]|-Xm[sx]\d+[kmg]?|-XX)$/i;
/** Matches an ordinary name of a folder, a file or an option, but not a generated key. */
const plainName = /^\.?(?:[a-z]{1,16}\d{0,2}(?:[._-]|$)){1,3}$/;

export const urlPassword = /(?<=\/\/[^\s:/@]*:)[^\s,]+(?=@)/g;

/**
 * Whether a report may have this text for another reason, as it has English words, numbers and the names of
 * machines.
 */
export function isOrdinary(text: string): boolean {
  return /^(?:.{0,5}|\p{L}{0,12}|[\d.]{0,13}|[a-z]{1,9}[ _-][a-z]{1,7}|(?:worker|manager)\d+)$/su.test(text);
}

/** Words that people use as passwords, but that docker's commands and our reports need to show. */
const ownWord =
  /^(?:secrets?|passw(?:or)?d|docker|(?:manager|worker)\d*|service|server|cluster|config|network|volume|registry|database|default|system|example|testing|hidden|leader|running|update|always|production|staging|development)$/;

/** Whether an ordinary word can be hidden wherever it stands alone. A number cannot: it may be a figure in a report. */
export function isTellable(text: string): boolean {
  return text.length > 5 && /\p{L}/u.test(text) && !ownWord.test(text);
}

/** Whether a text mixes cases as a generated password does, and as no word of a report does. */
export function isMixedCase(text: string): boolean {
  return text.length > 5 && /\p{Ll}/u.test(text) && /.\p{Lu}/u.test(text);
}

/** Whether a word could be a generated key, unlike `docker-compose.prod.yml`, `LOG_LEVEL` and `v1.2.3`. */
export function looksGenerated(text: string): boolean {
  const isPlain = (part: string): boolean => /^\d{0,4}(?:[A-Z]?[a-z]{0,16}|[A-Z]{1,16})\d{0,4}$/.test(part);
  return !isOrdinary(text) && !text.split(/[^a-z\d]/i).every(isPlain);
}

export function isPath(value: string): boolean {
  const [start = '', ...steps] = value.split('/');
  return /^\.{0,2}$/.test(start) && steps.length > 0 && steps.every((step) => plainName.test(step));
}

/** Whether a word configures a program, as opposed to identifying or authenticating someone. */
export function isSetting(before: string, text: string, after: string): boolean {
  const isUserInfo = /^[^\s,/]*@/.test(after);
  if (isUserInfo) return false;
  if (commonWord.test(text) || quantity.test(text) || flagName.test(text)) return true;
  if (before.endsWith('-XX:') || after.startsWith('://')) return true;
  const isHost =
    /(?:\/\/(?:\S*@)?|(?:host(?:name)?|addr(?:ess)?|domain)s?=)$/i.test(before) || /^:\d{2,5}\b/.test(after);
  if (isHost) return /^[a-z0-9._-]+$/.test(text);
  const isKey = /^=[^=]/.test(after);
  const isInPath = /(?:^|[\s=,"'])(?:\w+:\/\/)?\.{0,2}\/(?:[^\s/]+\/)*$/.test(before);
  return (isKey && plainName.test(text.toLowerCase())) || (isInPath && plainName.test(text));
}

/** A word of a command line, and the value that is a credential. */
const [argument, credential] = [String.raw`[^\s;&|]+`, String.raw`["']?([^\s"';]+)`];

/** A credential that follows one of these flags of a program. */
function afterFlag(programs: string, flags: string, start = ''): RegExp {
  return new RegExp(
    String.raw`\b(?:${programs})\s(?:[^\n;&|]{0,200}? )?((?:${flags})[ =]+${start})${credential}`,
    'g',
  );
}

/** A credential that follows a command and this many other arguments. */
function afterArguments(command: string, count: number): RegExp {
  return new RegExp(
    String.raw`\b(?:${command})(?: +-\S+)*(?: +${argument}){${count - 1}} +(${argument} +)${credential}`,
    'g',
  );
}

/** Credentials without a telling name. Group 1 is the text before the credential, and group 2 is the credential. */
export const credentialForms: readonly RegExp[] = [
  /\b(?:mysql|mariadb)[^\n;&|]{0,200}?[\s"'](-p)["']?([^\s"',;\]]+)/g,
  afterFlag('(?:redis|valkey|keydb)-cli', '-a|AUTH|auth'),
  afterFlag('sshpass|mongo(?:sh|dump|restore|import|export)?|cypher-shell|cqlsh|influx|couchbase-cli', '-p'),
  afterFlag('sqlcmd|mosquitto_[ps]ub', '-P'),
  afterFlag('ldap(?:search|add|modify|whoami)', '-w'),
  afterFlag('hash-password', '--plaintext|-p'),
  afterFlag('etcdctl|ttyd|gotty', '--user|--credential|-c', String.raw`["']?[^\s:]+:`),
  afterArguments('rabbitmqctl (?:add_user|change_password|authenticate_user)|auth-pass', 1),
  afterArguments(String.raw`htpasswd(?= +-\w*n)`, 1),
  afterArguments(
    String.raw`(?:htpasswd(?! +-\w*n)|mosquitto_passwd)(?=(?: +-\w+)* +-\w*b)|mc admin user add`,
    2,
  ),
  afterArguments('mc (?:alias set|config host add)', 3),
  /\b((?:set-initial-password|reset-admin-password) +)["']?([^\s"';-][^\s"';]*)/g,
  // Flags of NATS, Consul, Vault and other programs in Go. MongoDB's `--auth` has no value.
  /(?<!\S)(--?(?:auth|encrypt|dev-root-token-id|password|pwd|token)[ =])["']?([^\s"';&|-][^\s"';]*)/g,
  // The connection strings of Go's MySQL driver, of ODBC and of Oracle's client.
  /\b(\w+:)([^\s:"']+)(?=@(?:tcp|unix)\()/g,
  /(?<=; ?)(pwd=)([^\s"';]+)/gi,
  /\bsqlplus(?: +-\w+)* +["']?(\w+\/)([^\s"'@]+)/g,
  // A user of Redis, and the input of `chpasswd`.
  /(?<=\buser \S+ (?:\S+ ){0,8}["']?)(>)([^\s"';]+)/g,
  /(\w+:)([^\s"']+)(?=["']? *\| *chpasswd)/g,
  /\bcurl\b[^\n;&|]{0,200}? (?:-u|--user)[ =]["']?([^\s:]+:)([^\s"';]+)/g,
  // SQL: `PASSWORD 'VALUE'` and `IDENTIFIED BY 'VALUE'`.
  /\b((?:PASSWORD|IDENTIFIED (?:WITH \w+ )?BY) +)'([^\s']+)'/gi,
  // A line of a settings file, such as `requirepass VALUE`.
  /^[ \t]*((?:requirepass|masterauth|primaryauth|auth_pass|[\w-]*passw(?:or)?d)[ \t]+)["']?([^\s"';=:][^\s"';]*)["';\r]*$/gim,
  /\bAuthorization: *(\w+ )([\w.~+/=-]+)/gi,
];

/** The salt and the hash of a password, as `htpasswd` writes them. A stack file doubles each `$`. */
export const passwordHash = /(?<=\$(?:apr1|2[abxy]|[156])\$)[\w./]*(?:\$+[\w./]+)+|(?<=\{SHA\})[\w+/=]+/g;
