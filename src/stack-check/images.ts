// Behaviour profiles of well-known images: startup and stop times, data directories, and who may write there.
// Times are from the slowest third of those observed. An unknown image gets the default profile.

import { attempt, ParseFailure } from '../model/failure.ts';
import { parseImage } from '../model/image.ts';

/** The user's overrides for an image. */
export interface ImageSettings {
  /** The time from the start of the program to its first response, such as `12s`. */
  readonly respondsAfter?: string;
  /** The time from the stop signal to the exit, or `ignores` if the program has to be killed. */
  readonly stopsIn?: string;
  /** The directories with persistent data. Empty for a stateless image. */
  readonly data?: readonly string[];
  /** How many processes may use the data at the same time. */
  readonly writer?: Writer;
}

/**
 * `single`: one process at a time, or the files are corrupted. `own`: each replica has its own data, like the
 * members of a cluster. `any`: no limit.
 */
export type Writer = 'single' | 'own' | 'any';

export interface ImageProfile {
  readonly respondsAfter: string;
  readonly stopsIn: string;
  /** The data directories. Undefined if unknown: then every volume counts as data. */
  readonly data: readonly string[] | undefined;
  readonly writer: Writer;
  /** A database has the only copy of its data, so it needs a volume. */
  readonly isDatabase: boolean;
  /** Such as `postgres`; undefined for an unknown image. */
  readonly kind: string | undefined;
}

interface KnownImage extends ImageSettings {
  /**
   * Space-separated patterns for the last part of the repository, or for all of it. A leading `*` is a
   * wildcard.
   */
  readonly names: string;
  readonly isDatabase?: true;
}

const defaultProfile = { respondsAfter: '5s', stopsIn: '1s' };

/** The first match wins. */
const known: ReadonlyMap<string, KnownImage> = new Map<string, KnownImage>([
  // Proxies and web servers.
  ['nginx', { names: 'nginx nginx-unprivileged openresty', respondsAfter: '1s', data: [] }],
  ['httpd', { names: 'httpd apache', respondsAfter: '1s', data: [] }],
  ['traefik', { names: 'traefik', respondsAfter: '3s', data: ['/acme', '/letsencrypt'], writer: 'single' }],
  ['caddy', { names: 'caddy', respondsAfter: '1s', data: ['/data'] }],
  ['haproxy', { names: 'haproxy', respondsAfter: '1s', data: [] }],
  ['whoami', { names: 'whoami hello-world http-echo', respondsAfter: '1s', data: [] }],
  ['wordpress', { names: 'wordpress', respondsAfter: '5s', data: ['/var/www/html'] }],
  ['nextcloud', { names: 'nextcloud', respondsAfter: '10s', data: ['/var/www/html'], writer: 'single' }],
  ['php', { names: 'php php-fpm', respondsAfter: '1s', data: [] }],
  ['tomcat', { names: 'tomcat jetty openjdk eclipse-temurin', respondsAfter: '12s', data: [] }],
  ['node', { names: 'node', respondsAfter: '3s', stopsIn: 'ignores' }],
  ['python', { names: 'python', respondsAfter: '3s', stopsIn: 'ignores' }],
  // Databases and queues.
  [
    'postgres',
    {
      names: 'postgres postgresql postgis timescaledb pgvector',
      respondsAfter: '3s',
      data: ['/var/lib/postgresql/data'],
      writer: 'single',
      isDatabase: true,
    },
  ],
  [
    'mysql',
    {
      names: 'mysql mysql-server percona',
      respondsAfter: '8s',
      stopsIn: '3s',
      data: ['/var/lib/mysql'],
      writer: 'single',
      isDatabase: true,
    },
  ],
  [
    'mariadb',
    {
      names: 'mariadb',
      respondsAfter: '5s',
      stopsIn: '3s',
      data: ['/var/lib/mysql'],
      writer: 'single',
      isDatabase: true,
    },
  ],
  [
    'mongo',
    { names: 'mongo mongodb', respondsAfter: '5s', data: ['/data/db'], writer: 'single', isDatabase: true },
  ],
  [
    'influxdb',
    {
      names: 'influxdb',
      respondsAfter: '5s',
      data: ['/var/lib/influxdb2', '/var/lib/influxdb'],
      writer: 'single',
      isDatabase: true,
    },
  ],
  [
    'redis',
    { names: 'redis valkey keydb dragonfly', respondsAfter: '1s', data: ['/data'], writer: 'single' },
  ],
  ['memcached', { names: 'memcached', respondsAfter: '1s', data: [] }],
  ['rabbitmq', { names: 'rabbitmq', respondsAfter: '20s', data: ['/var/lib/rabbitmq'], writer: 'own' }],
  ['kafka', { names: 'kafka cp-kafka', respondsAfter: '12s', stopsIn: '8s', writer: 'own' }],
  ['zookeeper', { names: 'zookeeper cp-zookeeper', respondsAfter: '5s', writer: 'own' }],
  ['nats', { names: 'nats', respondsAfter: '1s', writer: 'own' }],
  ['mosquitto', { names: 'eclipse-mosquitto mosquitto', respondsAfter: '1s', data: ['/mosquitto/data'] }],
  [
    'elasticsearch',
    { names: 'elasticsearch opensearch', respondsAfter: '30s', stopsIn: '3s', writer: 'own' },
  ],
  ['minio', { names: 'minio', respondsAfter: '5s', data: ['/data'], writer: 'own' }],
  // Monitoring, CI and secret stores.
  ['prometheus', { names: 'prometheus', respondsAfter: '8s', data: ['/prometheus'], writer: 'own' }],
  ['alertmanager', { names: 'alertmanager', respondsAfter: '1s', data: ['/alertmanager'], writer: 'own' }],
  [
    'grafana',
    { names: 'grafana grafana-oss', respondsAfter: '12s', data: ['/var/lib/grafana'], writer: 'single' },
  ],
  ['loki', { names: 'loki', respondsAfter: '45s', data: ['/loki'], writer: 'own' }],
  [
    'exporter',
    { names: '*exporter promtail fluentd fluent-bit telegraf alloy', respondsAfter: '1s', data: [] },
  ],
  ['cadvisor', { names: 'cadvisor', respondsAfter: '5s', data: [] }],
  ['portainer/agent', { names: 'portainer/agent', respondsAfter: '3s', data: [] }],
  [
    'portainer',
    { names: 'portainer portainer-ce portainer-ee', respondsAfter: '3s', data: ['/data'], writer: 'single' },
  ],
  ['registry', { names: 'registry', respondsAfter: '1s', data: ['/var/lib/registry'] }],
  ['jenkins', { names: 'jenkins', respondsAfter: '60s', data: ['/var/jenkins_home'], writer: 'single' }],
  ['gitea', { names: 'gitea forgejo', respondsAfter: '8s', data: ['/data'], writer: 'single' }],
  [
    'gitlab',
    {
      names: 'gitlab gitlab-ce gitlab-ee',
      respondsAfter: '240s',
      data: ['/etc/gitlab', '/var/opt/gitlab'],
      writer: 'single',
    },
  ],
  [
    'sonarqube',
    { names: 'sonarqube', respondsAfter: '120s', data: ['/opt/sonarqube/data'], writer: 'single' },
  ],
  ['keycloak', { names: 'keycloak', respondsAfter: '20s', data: [] }],
  ['vault', { names: 'vault', respondsAfter: '2s', data: ['/vault/file'], writer: 'own' }],
  ['consul', { names: 'consul', respondsAfter: '8s', data: ['/consul/data'], writer: 'own' }],
]);

/** @param settings the user's overrides */
export function profileOf(image: string, settings: ImageSettings = {}): ImageProfile {
  const parsed = attempt(ParseFailure, () => parseImage(image));
  const [kind, found] = [...known].find(([, { names }]) => isNamed(parsed?.path ?? image, names)) ?? [];
  const { respondsAfter, stopsIn, data, writer = 'any' } = { ...defaultProfile, ...found, ...settings };
  return {
    respondsAfter,
    stopsIn,
    data:
      settings.data ??
      (found?.isDatabase && !isOfficial(parsed?.path) ? undefined : dataOf(kind, parsed?.tag, data)),
    writer,
    isDatabase: found?.isDatabase === true,
    kind,
  };
}

/** Third-party builds of a database may use other data directories. */
function isOfficial(path = ''): boolean {
  return /^(?:library|postgis|pgvector|timescale|percona)\//.test(path);
}

function dataOf(
  kind: string | undefined,
  tag: string | undefined,
  data: readonly string[] | undefined,
): readonly string[] | undefined {
  return kind === 'postgres' ? postgresData(tag) : data;
}

function isNamed(path: string, names: string): boolean {
  const last = path.slice(path.lastIndexOf('/') + 1);
  return names.split(' ').some((name) => {
    if (name.includes('/')) return path === name;
    return name.startsWith('*') ? last.endsWith(name.slice(1)) : last === name;
  });
}

/** From version 18 on, the data is in a directory per version, so the volume belongs one level higher. */
function postgresData(tag = 'latest'): readonly string[] {
  const [, version] = /^(\d+)/.exec(tag) ?? [];
  const isNew = version === undefined ? tag === 'latest' || tag === 'alpine' : Number(version) >= 18;
  return isNew ? ['/var/lib/postgresql'] : ['/var/lib/postgresql/data'];
}

/** Looks up image profiles with the user's overrides, and records which startup times were assumed. */
export class ImageProfiles {
  readonly #overrides: ReadonlyMap<string, ImageSettings>;
  readonly #assumed = new Map<string, ImageProfile>();

  /** @param overrides by image name, with or without the tag */
  constructor(overrides: ReadonlyMap<string, ImageSettings>) {
    this.#overrides = overrides;
  }

  of = (image: string): ImageProfile => {
    const overrides = this.#overrides.get(image) ?? this.#overrides.get(untagged(image));
    const profile = profileOf(image, overrides);
    if (overrides?.respondsAfter === undefined) this.#assumed.set(image, profile);
    return profile;
  };

  /** The images whose startup time the user has not set. */
  get assumed(): readonly (readonly [image: string, profile: ImageProfile])[] {
    return [...this.#assumed];
  }
}

/** Removes the tag and the digest, but not the port of a registry. */
export function untagged(image: string): string {
  return image.replace(/@.*$/, '').replace(/:[^:/]*$/, '');
}
