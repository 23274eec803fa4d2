// Guesses which host names an environment variable, a command argument or a config file refers to. Callers
// use the names to infer which services depend on each other.

/** Variables whose value is a host name even without a scheme or a port. */
const hostVariable = /(?:HOST|HOSTNAME|ADDR|ADDRESS|SERVER|URL|URI|ENDPOINT|BROKER|NODE|SEED|PEER)S?$/i;
/** A host as `key=value` in a connection string, a flag or a script: `Host=db;Port=5432`, `--db-host=db`. */
const hostInPair = /(?:host|server|data source)=(?:tcp:)?([\w.-]+)/gi;
/** Variables to ignore, such as `ALLOWED_HOSTS`: they list names by which others reach the service itself. */
const ownNameVariable = /ALLOWED|TRUSTED|VIRTUAL_HOST|NO_PROXY|CORS|ORIGIN/i;

/**
 * The host names in a value: `postgres://app@db/app`, `db:5432`, or `db` in a variable such as `DB_HOST`.
 * @param key the name of the variable
 */
export function hostsIn(value: string, key = ''): readonly string[] {
  if (ownNameVariable.test(key)) return [];
  const inPairs = [...value.matchAll(hostInPair)].flatMap(([, host]) => host ?? []);
  const inParts = value.split(/[,;\s"'[\]()=]/).flatMap((part) => {
    const [, prefix, host, port] = /^(.*@|.*?\/\/)?([\w.-]+)(:\d+)?(?:[:/?].*)?$/.exec(part) ?? [];
    const isHost = prefix !== undefined || port !== undefined || hostVariable.test(key);
    return host !== undefined && isHost ? [host] : [];
  });
  return [...inParts, ...inPairs];
}
