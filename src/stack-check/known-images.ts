// What is known about common images. Times are from the slowest third of those observed.

/**
 * `single`: one process at a time, or the files are corrupted. `own`: each replica has its own data, like the
 * members of a cluster. `any`: no limit.
 */
export type Writer = 'single' | 'own' | 'any';

export interface KnownImage {
  /**
   * Space-separated patterns for the last part of the repository, or for all of it if they contain a slash.
   * `*` is a wildcard.
   */
  readonly names: string;
  readonly respondsAfter: string;
  readonly stopsIn?: string;
  /** The data directories. Empty for a stateless image, absent if they vary. */
  readonly data?: readonly string[];
  readonly writer?: Writer;
  readonly isDatabase?: true;
  /** It has the only copy of its data. Databases always do. */
  readonly needsVolume?: true;
  /** Several replicas form a cluster that replicates their data. */
  readonly isClustered?: true;
  readonly isProxy?: true;
  /** The image has a `HEALTHCHECK`. */
  readonly hasHealthCheck?: true;
}

const database = { writer: 'single', isDatabase: true } as const;
const member = { writer: 'own', isClustered: true } as const;
const durable = { writer: 'single', needsVolume: true } as const;
const durableMember = { ...member, needsVolume: true } as const;
const databaseMember = { ...member, isDatabase: true } as const;
const mysql = { respondsAfter: '8s', stopsIn: '3s', data: ['/var/lib/mysql'] };

/** By kind. The first match wins. */
export const knownImages: ReadonlyMap<string, KnownImage> = new Map(
  Object.entries<KnownImage>({
    exporter: { names: '*exporter', respondsAfter: '1s', data: [] },
    collector: {
      names: 'promtail fluentd fluent-bit telegraf alloy filebeat metricbeat',
      respondsAfter: '1s',
      data: [],
    },
    // Proxies and web servers.
    nginx: { names: 'nginx nginx-unprivileged openresty', respondsAfter: '1s', data: [] },
    httpd: { names: 'httpd apache', respondsAfter: '1s', data: [] },
    traefik: { names: 'traefik', respondsAfter: '3s', writer: 'single', isProxy: true },
    caddy: { names: 'caddy caddy-docker-proxy', respondsAfter: '1s', data: ['/data'], isProxy: true },
    haproxy: { names: 'haproxy', respondsAfter: '1s', data: [], isProxy: true },
    proxy: {
      names: 'envoy nginx-proxy docker-flow-proxy *socket-proxy pgbouncer pgpool cloudflared',
      respondsAfter: '1s',
      data: [],
      isProxy: true,
    },
    whoami: { names: 'whoami hello-world http-echo', respondsAfter: '1s', data: [] },
    wordpress: { names: 'wordpress', respondsAfter: '5s', data: ['/var/www/html', '/bitnami/wordpress'] },
    nextcloud: { names: 'nextcloud', respondsAfter: '10s', data: ['/var/www/html'] },
    php: { names: 'php php-fpm', respondsAfter: '1s' },
    tomcat: { names: 'tomcat jetty openjdk eclipse-temurin', respondsAfter: '12s' },
    node: { names: 'node', respondsAfter: '3s', stopsIn: 'ignores' },
    python: { names: 'python', respondsAfter: '3s', stopsIn: 'ignores' },
    // Databases.
    galera: { names: 'percona-xtradb-cluster *galera*', ...mysql, ...databaseMember },
    patroni: { names: '*patroni* spilo* postgresql-repmgr', respondsAfter: '8s', ...databaseMember },
    postgres: {
      names: 'postgres postgresql postgresql-1* postgis timescaledb* pgvector pgvecto-rs *-postgresql citus',
      respondsAfter: '3s',
      data: ['/var/lib/postgresql/data'],
      ...database,
    },
    mongo: {
      names: 'mongo mongodb mongodb-*-server percona-server-mongodb',
      respondsAfter: '5s',
      data: ['/data/db'],
      ...database,
    },
    mysql: { names: 'mysql mysql-server percona percona-server', ...mysql, ...database },
    mariadb: { names: 'mariadb', ...mysql, respondsAfter: '5s', ...database },
    mssql: {
      names: 'mssql/server mssql-server* azure-sql-edge',
      respondsAfter: '15s',
      data: ['/var/opt/mssql/data'],
      ...database,
    },
    influxdb: {
      names: 'influxdb',
      respondsAfter: '5s',
      data: ['/var/lib/influxdb2', '/var/lib/influxdb', '/var/lib/influxdb3'],
      ...database,
    },
    couchdb: { names: 'couchdb', respondsAfter: '5s', data: ['/opt/couchdb/data'], ...databaseMember },
    neo4j: { names: 'neo4j', respondsAfter: '15s', data: ['/data'], ...database },
    clickhouse: {
      names: 'clickhouse clickhouse-server',
      respondsAfter: '8s',
      data: ['/var/lib/clickhouse'],
      ...databaseMember,
    },
    cassandra: { names: 'cassandra scylla', respondsAfter: '45s', ...databaseMember },
    cockroach: { names: 'cockroach', respondsAfter: '8s', ...databaseMember },
    etcd: { names: 'etcd etcd-*', respondsAfter: '3s', ...databaseMember },
    elasticsearch: {
      names: 'elasticsearch elasticsearch-oss opensearch',
      respondsAfter: '30s',
      stopsIn: '3s',
      ...databaseMember,
    },
    minio: { names: 'minio', respondsAfter: '5s', ...databaseMember },
    // Caches and queues.
    redis: {
      names: 'redis redis-stack* valkey keydb dragonfly',
      respondsAfter: '1s',
      data: ['/data'],
      writer: 'single',
    },
    'redis-cluster': { names: 'redis-cluster', respondsAfter: '3s', ...member },
    'redis-sentinel': { names: 'redis-sentinel valkey-sentinel', respondsAfter: '3s', ...member },
    memcached: { names: 'memcached', respondsAfter: '1s', data: [] },
    rabbitmq: { names: 'rabbitmq', respondsAfter: '20s', data: ['/var/lib/rabbitmq'], ...durableMember },
    kafka: { names: 'kafka cp-kafka redpanda', respondsAfter: '12s', stopsIn: '8s', ...durableMember },
    zookeeper: { names: 'zookeeper cp-zookeeper', respondsAfter: '5s', ...durableMember },
    nats: { names: 'nats', respondsAfter: '1s', ...member },
    mosquitto: {
      names: 'eclipse-mosquitto mosquitto',
      respondsAfter: '1s',
      data: ['/mosquitto/data'],
      writer: 'single',
    },
    // Monitoring, CI and secret stores.
    prometheus: { names: 'prometheus *-prometheus', respondsAfter: '8s', writer: 'own', needsVolume: true },
    alertmanager: {
      names: 'alertmanager *-alertmanager alertmanager-swarm',
      respondsAfter: '1s',
      data: ['/alertmanager'],
      needsVolume: true,
      writer: 'own',
    },
    grafana: {
      names: 'grafana grafana-oss grafana-enterprise *-grafana',
      respondsAfter: '12s',
      data: ['/var/lib/grafana'],
      ...durable,
    },
    loki: { names: 'loki', respondsAfter: '45s', data: ['/loki'], writer: 'own', needsVolume: true },
    cadvisor: { names: 'cadvisor', respondsAfter: '5s', data: [] },
    'portainer/agent': { names: 'portainer/agent', respondsAfter: '3s', data: [] },
    agent: { names: 'swarmpit/agent dozzle', respondsAfter: '3s', data: [] },
    portainer: {
      names: 'portainer portainer-ce portainer-ee',
      respondsAfter: '3s',
      data: ['/data'],
      ...durable,
    },
    registry: { names: 'registry', respondsAfter: '1s', data: ['/var/lib/registry'], needsVolume: true },
    jenkins: { names: 'jenkins', respondsAfter: '60s', data: ['/var/jenkins_home'], ...durable },
    gitea: { names: 'gitea forgejo', respondsAfter: '8s', ...durable },
    gitlab: {
      names: 'gitlab gitlab-ce gitlab-ee',
      respondsAfter: '240s',
      data: ['/etc/gitlab', '/var/opt/gitlab'],
      ...durable,
      hasHealthCheck: true,
    },
    sonarqube: { names: 'sonarqube', respondsAfter: '120s', data: ['/opt/sonarqube/data'], ...durable },
    keycloak: { names: 'keycloak', respondsAfter: '20s', data: [] },
    vaultwarden: {
      names: 'vaultwarden/server',
      respondsAfter: '3s',
      data: ['/data'],
      needsVolume: true,
      hasHealthCheck: true,
    },
    vault: { names: 'vault', respondsAfter: '2s', ...durableMember },
    consul: { names: 'consul', respondsAfter: '8s', data: ['/consul/data'], ...durableMember },
  }),
);

/** The kind of a repository, such as `postgres` for `bitnami/postgresql`; undefined if it is not known. */
export function kindOf(repository: string): string | undefined {
  const last = repository.slice(repository.lastIndexOf('/') + 1);
  const matches = (name: string): boolean =>
    new RegExp(`^${name.replaceAll('*', '.*')}$`).test(name.includes('/') ? repository : last);
  return [...knownImages].find(([, { names }]) => names.split(' ').some(matches))?.[0];
}
