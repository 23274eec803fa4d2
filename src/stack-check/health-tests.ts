// What a health check can ask a well-known image, with what is in that image.

/** By the kind of the image, as images.ts names it. */
const tests: ReadonlyMap<string, string> = new Map([
  ['postgres', 'pg_isready'],
  ['mysql', 'mysqladmin ping -h 127.0.0.1'],
  ['mariadb', 'healthcheck.sh --connect --innodb_initialized'],
  ['mongo', "mongosh --quiet --eval 'db.runCommand({ ping: 1 })'"],
  ['redis', 'redis-cli ping'],
  ['rabbitmq', 'rabbitmq-diagnostics -q ping'],
  // There is no curl and no wget in these.
  ['keycloak', "bash -c 'exec 3<>/dev/tcp/localhost/8080'"],
  ['node', 'node -e "fetch(\'http://localhost:{port}/\').then((r) => process.exit(r.ok ? 0 : 1))"'],
  [
    'python',
    'python3 -c "import urllib.request; urllib.request.urlopen(\'http://localhost:{port}/\', timeout=3)"',
  ],
]);

/** These have no shell that could run a test, or must not have one: their members find each other only while all count as healthy. */
const untestable: ReadonlySet<string> = new Set([
  'portainer',
  'portainer/agent',
  'loki',
  'elasticsearch',
  'zookeeper',
]);

/** @param kind undefined for an image that is not known @param port where its program listens @returns undefined where a check would do harm */
export function healthTest(kind: string | undefined, port: number): string | undefined {
  if (kind !== undefined && untestable.has(kind)) return undefined;
  const test = tests.get(kind ?? '') ?? 'wget -qO- localhost:{port} || curl -fsS localhost:{port}';
  return test.replaceAll('{port}', String(port));
}
