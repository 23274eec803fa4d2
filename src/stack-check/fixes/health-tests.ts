// Health check commands. A test that cannot run kills every container, so there is one only for images whose
// programs are known. Most tests open a TCP connection, which is right for any protocol and any URL layout.

import { attempt, ParseFailure } from '../../model/failure.ts';
import { parseImage } from '../../model/image.ts';
import type { StackService } from '../services.ts';

const netcat = (port: number): string => `nc -z 127.0.0.1 ${port}`;
const bash = (port: number): string => `bash -c ': </dev/tcp/127.0.0.1/${port}'`;
/** For images with a Debian and an Alpine variant: the first has bash, and the second has nc. */
const either = (port: number): string => `${bash(port)} || ${netcat(port)}`;

/** By repository. */
const tests: ReadonlyMap<string, (port: number) => string> = new Map([
  ...'nginx httpd haproxy wordpress nextcloud php tomcat eclipse-temurin node python ruby memcached rabbitmq'
    .split(' ')
    .map((name) => [`library/${name}`, either] as const),
  ...['caddy', 'traefik', 'registry', 'eclipse-mosquitto'].map(
    (name) => [`library/${name}`, netcat] as const,
  ),
  ['nginxinc/nginx-unprivileged', either],
  ['keycloak/keycloak', bash],
  ['grafana/grafana', bash],
  ['library/postgres', (port) => `pg_isready -h 127.0.0.1 -p ${port}`],
  ['library/mysql', (port) => `mysqladmin ping -h 127.0.0.1 -P ${port}`],
  ['library/mariadb', bash],
  ['library/mongo', bash],
  ['library/redis', either],
]);

/** A shell command that succeeds once the service accepts connections; undefined if none is known. */
export function healthTest({ image, port, probe }: StackService): string | undefined {
  const { path = '', tag = '' } = attempt(ParseFailure, () => parseImage(image)) ?? {};
  const routed = probe?.kind === 'proxy' ? probe.port : undefined;
  const number = port?.protocol === 'tcp' ? port.targetPort : routed;
  if (number === undefined || /windows|nanoserver/.test(tag)) return undefined;
  // Before version 2, the default image of Traefik has no shell.
  if (path === 'library/traefik' && !/^(?:v?[2-9]|latest$|$)|alpine/.test(tag)) return undefined;
  const test = tests.get(path);
  const isAlpine = tag.includes('alpine') && (test === undefined || test === either);
  return isAlpine ? netcat(number) : test?.(number);
}
