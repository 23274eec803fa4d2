// How well-known images behave: when they answer, how long they take to stop, where they keep their data and who may write there. Times are
// the slow third of what was seen of each; an image that is not known is taken for an ordinary program.

import { attempt, ParseFailure } from '../model/failure.ts';
import { parseImage } from '../model/image.ts';

/** What somebody may say of an image. */
export interface ImageSettings {
  /** From the start of its program to the first answer, such as `12s`. */
  readonly answersAfter?: string;
  /** From the signal to its end, or `ignores`: it waits for the kill. */
  readonly stopsIn?: string;
  /** Where it keeps what must not be lost; none: it keeps nothing. */
  readonly data?: readonly string[];
  /** Who may use its data at the same time. */
  readonly writer?: Writer;
}

/**
 * `single`: one program at a time, or the files are damaged; `own`: each copy has its own, as members of a cluster do; `any`: as many as there
 * are.
 */
export type Writer = 'single' | 'own' | 'any';

export interface ImageNature {
  readonly answersAfter: string;
  readonly stopsIn: string;
  /** Undefined for an image that is not known: whatever volumes it has. */
  readonly data: readonly string[] | undefined;
  readonly writer: Writer;
  /** A database: what it writes is kept nowhere else, so it needs a volume. */
  readonly isDatabase: boolean;
  /** The sort of program, such as `postgres`; undefined for an image that is not known. */
  readonly kind: string | undefined;
}

interface Known extends ImageSettings {
  /** The last part of the repository, or all of it, in words that may have a `*`. */
  readonly names: string;
  readonly isDatabase?: true;
}

const ordinary = { answersAfter: '5s', stopsIn: '1s' };

/** The first that fits counts. */
const known: ReadonlyMap<string, Known> = new Map<string, Known>([
  // Doors and web servers.
  ['nginx', { names: 'nginx nginx-unprivileged openresty', answersAfter: '1s', data: [] }],
  ['httpd', { names: 'httpd apache', answersAfter: '1s', data: [] }],
  ['traefik', { names: 'traefik', answersAfter: '3s', data: ['/acme', '/letsencrypt'], writer: 'single' }],
  ['caddy', { names: 'caddy', answersAfter: '1s', data: ['/data'] }],
  ['haproxy', { names: 'haproxy', answersAfter: '1s', data: [] }],
  ['whoami', { names: 'whoami hello-world http-echo', answersAfter: '1s', data: [] }],
  ['wordpress', { names: 'wordpress', answersAfter: '5s', data: ['/var/www/html'] }],
  ['nextcloud', { names: 'nextcloud', answersAfter: '10s', data: ['/var/www/html'], writer: 'single' }],
  ['php', { names: 'php php-fpm', answersAfter: '1s', data: [] }],
  ['tomcat', { names: 'tomcat jetty openjdk eclipse-temurin', answersAfter: '12s', data: [] }],
  ['node', { names: 'node', answersAfter: '3s', stopsIn: 'ignores' }],
  ['python', { names: 'python', answersAfter: '3s', stopsIn: 'ignores' }],
  // Databases and queues.
  [
    'postgres',
    {
      names: 'postgres postgresql postgis timescaledb pgvector',
      answersAfter: '3s',
      data: ['/var/lib/postgresql/data'],
      writer: 'single',
      isDatabase: true,
    },
  ],
  [
    'mysql',
    {
      names: 'mysql mysql-server percona',
      answersAfter: '8s',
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
      answersAfter: '5s',
      stopsIn: '3s',
      data: ['/var/lib/mysql'],
      writer: 'single',
      isDatabase: true,
    },
  ],
  [
    'mongo',
    { names: 'mongo mongodb', answersAfter: '5s', data: ['/data/db'], writer: 'single', isDatabase: true },
  ],
  [
    'influxdb',
    {
      names: 'influxdb',
      answersAfter: '5s',
      data: ['/var/lib/influxdb2', '/var/lib/influxdb'],
      writer: 'single',
      isDatabase: true,
    },
  ],
  ['redis', { names: 'redis valkey keydb dragonfly', answersAfter: '1s', data: ['/data'], writer: 'single' }],
  ['memcached', { names: 'memcached', answersAfter: '1s', data: [] }],
  ['rabbitmq', { names: 'rabbitmq', answersAfter: '20s', data: ['/var/lib/rabbitmq'], writer: 'own' }],
  ['kafka', { names: 'kafka cp-kafka', answersAfter: '12s', stopsIn: '8s', writer: 'own' }],
  ['zookeeper', { names: 'zookeeper cp-zookeeper', answersAfter: '5s', writer: 'own' }],
  ['nats', { names: 'nats', answersAfter: '1s', writer: 'own' }],
  ['mosquitto', { names: 'eclipse-mosquitto mosquitto', answersAfter: '1s', data: ['/mosquitto/data'] }],
  ['elasticsearch', { names: 'elasticsearch opensearch', answersAfter: '30s', stopsIn: '3s', writer: 'own' }],
  ['minio', { names: 'minio', answersAfter: '5s', data: ['/data'], writer: 'own' }],
  // Watching, building, keeping secrets.
  ['prometheus', { names: 'prometheus', answersAfter: '8s', data: ['/prometheus'], writer: 'own' }],
  ['alertmanager', { names: 'alertmanager', answersAfter: '1s', data: ['/alertmanager'], writer: 'own' }],
  [
    'grafana',
    { names: 'grafana grafana-oss', answersAfter: '12s', data: ['/var/lib/grafana'], writer: 'single' },
  ],
  ['loki', { names: 'loki', answersAfter: '45s', data: ['/loki'], writer: 'own' }],
  [
    'exporter',
    { names: '*exporter promtail fluentd fluent-bit telegraf alloy', answersAfter: '1s', data: [] },
  ],
  ['cadvisor', { names: 'cadvisor', answersAfter: '5s', data: [] }],
  ['portainer/agent', { names: 'portainer/agent', answersAfter: '3s', data: [] }],
  [
    'portainer',
    { names: 'portainer portainer-ce portainer-ee', answersAfter: '3s', data: ['/data'], writer: 'single' },
  ],
  ['registry', { names: 'registry', answersAfter: '1s', data: ['/var/lib/registry'] }],
  ['jenkins', { names: 'jenkins', answersAfter: '60s', data: ['/var/jenkins_home'], writer: 'single' }],
  ['gitea', { names: 'gitea forgejo', answersAfter: '8s', data: ['/data'], writer: 'single' }],
  [
    'gitlab',
    {
      names: 'gitlab gitlab-ce gitlab-ee',
      answersAfter: '240s',
      data: ['/etc/gitlab', '/var/opt/gitlab'],
      writer: 'single',
    },
  ],
  [
    'sonarqube',
    { names: 'sonarqube', answersAfter: '120s', data: ['/opt/sonarqube/data'], writer: 'single' },
  ],
  ['keycloak', { names: 'keycloak', answersAfter: '20s', data: [] }],
  ['vault', { names: 'vault', answersAfter: '2s', data: ['/vault/file'], writer: 'own' }],
  ['consul', { names: 'consul', answersAfter: '8s', data: ['/consul/data'], writer: 'own' }],
]);

/** @param settings what somebody has said of it */
export function natureOf(image: string, settings: ImageSettings = {}): ImageNature {
  const parsed = attempt(ParseFailure, () => parseImage(image));
  const [kind, found] = [...known].find(([, { names }]) => isNamed(parsed?.path ?? image, names)) ?? [];
  const { answersAfter, stopsIn, data, writer = 'any' } = { ...ordinary, ...found, ...settings };
  return {
    answersAfter,
    stopsIn,
    data:
      settings.data ??
      (found?.isDatabase && !isOfItsMakers(parsed?.path) ? undefined : dataOf(kind, parsed?.tag, data)),
    writer,
    isDatabase: found?.isDatabase === true,
    kind,
  };
}

/** Others keep the data where they like. */
function isOfItsMakers(path = ''): boolean {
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

/** From version 18 on a directory of its version lies beside what was there before, so one level above. */
function postgresData(tag = 'latest'): readonly string[] {
  const [, version] = /^(\d+)/.exec(tag) ?? [];
  const isNew = version === undefined ? tag === 'latest' || tag === 'alpine' : Number(version) >= 18;
  return isNew ? ['/var/lib/postgresql'] : ['/var/lib/postgresql/data'];
}

/** What images are like, with what an operator has said of them. */
export class Natures {
  readonly #said: ReadonlyMap<string, ImageSettings>;
  readonly #assumed = new Map<string, ImageNature>();

  /** @param said by the name of an image, without its tag too */
  constructor(said: ReadonlyMap<string, ImageSettings>) {
    this.#said = said;
  }

  of = (image: string): ImageNature => {
    const said = this.#said.get(image) ?? this.#said.get(untagged(image));
    const nature = natureOf(image, said);
    if (said?.answersAfter === undefined) this.#assumed.set(image, nature);
    return nature;
  };

  /** Those of which nobody has said when they answer. */
  get assumed(): readonly (readonly [image: string, nature: ImageNature])[] {
    return [...this.#assumed];
  }
}

/** Without its tag and digest. The port of a registry stays. */
export function untagged(image: string): string {
  return image.replace(/@.*$/, '').replace(/:[^:/]*$/, '');
}
