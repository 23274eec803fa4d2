// Rows of the table of well-known images: databases and object stores.

import { mongoRefusals, mysqlRefusals, postgresRefusals } from './refusals.ts';
import {
  type Build,
  bitnami,
  type DataLock,
  healthCheck,
  member,
  type Rows,
  usualEntrypoint,
} from './row.ts';

const database = { writer: 'single', isDatabase: true } as const;
const databaseMember = { ...member, isDatabase: true } as const;
const bitnamiFollower = /REPLICATION_MODE=(?:slave|replica)\b/i;

const mysql = {
  respondsAfter: '8s',
  stopsIn: '3s',
  data: ['/var/lib/mysql'],
  dataOptions: '--datadir',
  followerWith: bitnamiFollower,
  serverPrograms: 'mysqld mysqld_safe mariadbd',
  tools: 'mysql mysqladmin mysqlcheck mariadb mariadb-admin',
  oneOffTools: 'mysqldump mariadb-dump',
};
const mysqlPasswords = 'MYSQL_ROOT_PASSWORD MYSQL_ALLOW_EMPTY_PASSWORD MYSQL_RANDOM_ROOT_PASSWORD';
const galeraOptions = /wsrep[-_]cluster/i;
const mysqlFiles = 'MYSQL_ROOT_PASSWORD MYSQL_PASSWORD MYSQL_USER MYSQL_DATABASE MYSQL_ROOT_HOST';
/** InnoDB tries once a second (mysql/mysql-server: storage/innobase/os/os0file.cc). */
const innodbLock: DataLock = { file: 'ibdata1', timeout: 100, unless: /--innodb[-_]read[-_]only/ };
/** mongodb/mongo: src/mongo/db/storage/storage_engine_lock_file_posix.cpp. */
const mongoLock: DataLock = { file: 'mongod.lock', timeout: 1, exitCode: 100 };
const percona: Build = { volumes: ['/var/lib/mysql', '/var/log/mysql'], lock: innodbLock };

/** From version 18 on, the data is in a directory per version, so the volume belongs one level higher. */
const postgresData = { before18: '/var/lib/postgresql/data', since18: '/var/lib/postgresql' };
const officialPostgres = (tag: string): RegExp =>
  new RegExp(`^(?:library|postgis|pgvector|tensorchord|timescale)/[^:]*:${tag}`);
/** @param tag by default, the version is in the tag as in `2.17.2-pg16` */
function onPostgres(tag = /(?<=pg)(?:9\.\d|\d\d)/): Build {
  return { entrypointOf: { repository: 'library/postgres', tag } };
}
const postgresPrograms = {
  serverPrograms: 'postgres',
  tools: 'pg_*',
  oneOffTools: 'psql pg_dump* pg_restore',
};

const influxdb3 = ['/var/lib/influxdb3', '/home/influxdb3/.influxdb3'];

export const databases: Rows = {
  galera: {
    names: 'percona-xtradb-cluster *galera*',
    sources: [
      'percona/percona-docker/percona-xtradb-cluster-8.0',
      'bitnami/containers/bitnami/mariadb-galera',
    ],
    ...mysql,
    ...databaseMember,
    builds: { 'percona/percona-xtradb-cluster': percona },
  },
  patroni: {
    names: '*patroni* spilo* postgresql-repmgr',
    sources: [
      'patroni/patroni/kubernetes/Dockerfile',
      'zalando/spilo/postgres-appliance/Dockerfile',
      'bitnami/containers/bitnami/pgpool/docker-compose.yml',
    ],
    respondsAfter: '8s',
    ...databaseMember,
    dataOptions: 'PGDATA PATRONI_POSTGRESQL_DATA_DIR',
    ...postgresPrograms,
  },
  postgres: {
    names: 'postgres postgresql postgresql-1* postgis timescaledb* pgvector pgvecto-rs *-postgresql citus',
    sources: [
      'docker-library/postgres',
      'postgis/docker-postgis',
      'timescale/timescaledb-docker/Dockerfile',
      'timescale/timescaledb-docker-ha/Dockerfile',
      'pgvector/pgvector/Dockerfile',
      'tensorchord/pgvecto.rs/docker/pgvecto-rs.Dockerfile',
      'citusdata/docker/Dockerfile',
      'sclorg/postgresql-container/16',
      'bitnami/containers/bitnami/postgresql',
    ],
    respondsAfter: '3s',
    data: ['/var/lib/postgresql/data'],
    ...database,
    dataOptions: '-D data_directory PGDATA POSTGRESQL_DATA_DIR',
    dataOf: [
      bitnami('postgresql'),
      [/^sclorg\/postgresql-/, ['/var/lib/pgsql/data']],
      [/^timescale\/timescaledb-ha:/, ['/home/postgres/pgdata/data']],
      [officialPostgres('.*pg(?:9|1[0-7])'), [postgresData.before18]],
      [officialPostgres('(?:.*pg\\d|1[89]|[2-8]\\d|latest$|alpine$)'), [postgresData.since18]],
      [officialPostgres('\\d'), [postgresData.before18]],
      [officialPostgres(''), Object.values(postgresData)],
    ],
    ...postgresPrograms,
    followerWith: bitnamiFollower,
    recognizedBy: /^\/var\/lib\/postgresql\b/,
    builds: {
      'library/postgres': {
        entrypoint: usualEntrypoint,
        cmd: ['postgres'],
        ports: [5432],
        requires: 'POSTGRES_PASSWORD POSTGRES_HOST_AUTH_METHOD=trust',
        fileVariables: 'POSTGRES_PASSWORD POSTGRES_USER POSTGRES_DB POSTGRES_INITDB_ARGS',
        dataFile: 'PG_VERSION',
        // postgres/postgres: src/backend/utils/init/miscinit.c. It has no `lock`: `postmaster.pid` names a process and
        // shared memory, and a second container sees neither.
        dataVersions: { pattern: /^(?:9\.\d|\d\d)(?!\d)/ },
        refuses: postgresRefusals,
        healthCommand: 'pg_isready -h 127.0.0.1 -p {port}',
        variants: [
          // Images from before February 2020 start without a password.
          [
            /^(?:9\.[0-3]\b|9\.\d\.|10\.(?:\d|1[01])\b|11\.[0-6]\b|12\.[01]\b)/,
            { volumes: [postgresData.before18], requires: undefined, readsFilesOnce: true },
          ],
          [/^(?:9|1[0-7])\b/, { volumes: [postgresData.before18] }],
          [/^(?:1[89]|[2-8]\d|latest$|alpine$|$)/, { volumes: [postgresData.since18] }],
        ],
      },
      'postgis/postgis': onPostgres(/^(?:9\.\d|\d\d|latest$|$)/),
      'pgvector/pgvector': onPostgres(),
      'tensorchord/pgvecto-rs': {
        ...onPostgres(),
        cmd: ['postgres', '-c', 'shared_preload_libraries=vectors.so'],
      },
      'timescale/timescaledb': {
        ...onPostgres(),
        variants: [
          [/bitnami/, { entrypointOf: undefined }],
          [/^[01]\./, { requires: undefined, readsFilesOnce: true }],
        ],
      },
      'citusdata/citus': {
        ...onPostgres(),
        healthCheck: healthCheck('./pg_healthcheck', { interval: 4, startPeriod: 6 }),
        variants: [[/^[5-9]\b/, { requires: undefined, readsFilesOnce: true }]],
      },
    },
  },
  mongo: {
    names: 'mongo mongodb mongodb-*-server percona-server-mongodb',
    sources: [
      'docker-library/mongo/8.0',
      'percona/percona-docker/percona-server-mongodb-8.0',
      'bitnami/containers/bitnami/mongodb',
      'https://mongodb.com/docs/v6.0/tutorial/install-mongodb-community-with-docker/',
    ],
    respondsAfter: '5s',
    data: ['/data/db'],
    ...database,
    dataOptions: '--dbpath',
    dataOf: [bitnami('mongodb')],
    dataWith: [/--configsvr\b/, ['/data/configdb']],
    clusteredWith: /--replSet|REPLICA_SET_MODE=/i,
    clusterOptions: '--replSet MONGODB_REPLICA_SET_NAME',
    clusterType: [/^/, 'replica set'],
    serverPrograms: 'mongod',
    tools: 'mongo mongos mongosh mongoimport mongoexport',
    oneOffTools: 'mongodump mongorestore',
    recognizedBy: /^\/data\/db\b/,
    builds: {
      'library/mongo': {
        entrypoint: usualEntrypoint,
        cmd: ['mongod'],
        ports: [27_017],
        volumes: ['/data/configdb', '/data/db'],
        fileVariables: 'MONGO_INITDB_ROOT_USERNAME MONGO_INITDB_ROOT_PASSWORD',
        dataFile: 'WiredTiger',
        // The data keeps its `featureCompatibilityVersion` until a client raises it, which may have happened.
        dataVersions: {
          pattern: /^(?:3\.6|4\.[024]|[5-8])\b/,
          upgrades: '3.6 4.0 4.2 4.4 5 6 7 8',
          staysCompatible: true,
          exitCode: 62,
        },
        lock: mongoLock,
        refuses: mongoRefusals,
        healthTool: 'bash',
        // The entrypoint has had its checks since May 2017, when 3.4 was current.
        variants: [[/^(?:[0-2]|3\.[0-5])\b/, { fileVariables: undefined, refuses: undefined }]],
      },
      'percona/percona-server-mongodb': { volumes: ['/data/db'], lock: mongoLock },
    },
  },
  mysql: {
    names: 'mysql mysql-server percona percona-server',
    sources: [
      'docker-library/mysql/8.4',
      'mysql/mysql-docker/mysql-server/8.0',
      'percona/percona-docker/percona-server-8.0',
      'bitnami/containers/bitnami/mysql',
    ],
    ...mysql,
    dataOf: [bitnami('mysql')],
    clusteredWith: galeraOptions,
    ...database,
    recognizedBy: /^\/var\/lib\/mysql\b/,
    settingsDirectory: '/etc/mysql',
    builds: {
      'library/mysql': {
        entrypoint: usualEntrypoint,
        cmd: ['mysqld'],
        ports: [3306, 33_060],
        volumes: mysql.data,
        requires: mysqlPasswords,
        fileVariables: mysqlFiles,
        dataFile: 'ibdata1',
        // MySQL converts the data of the previous long-term release, and refuses every downgrade.
        dataVersions: {
          pattern: /^(?:5\.[67]|8\.[04]|8(?!\.|-debian)|9)\b/,
          aliases: { 8: '8.4' },
          upgrades: '5.6 5.7 8.0 8.4 9',
        },
        lock: innodbLock,
        refuses: mysqlRefusals,
        healthCommand: 'mysqladmin ping -h 127.0.0.1 -P {port}',
        // Images from before October 2019 read the `_FILE` variables only if they have no data.
        variants: [
          [/^(?:5\.5|5\.6\.\d+|5\.7\.(?:1?\d|2[0-7])|8\.0\.(?:\d|1[0-7]))\b/, { readsFilesOnce: true }],
        ],
      },
      'library/percona': percona,
      'percona/percona-server': percona,
      'mysql/mysql-server': {
        entrypoint: ['/entrypoint.sh'],
        cmd: ['mysqld'],
        ports: [3306, 33_060, 33_061],
        lock: innodbLock,
        healthCheck: healthCheck('/healthcheck.sh'),
      },
    },
  },
  mariadb: {
    names: 'mariadb',
    sources: ['MariaDB/mariadb-docker/11.8', 'bitnami/containers/bitnami/wordpress/docker-compose.yml'],
    ...mysql,
    dataOf: [bitnami('mariadb')],
    clusteredWith: galeraOptions,
    respondsAfter: '5s',
    ...database,
    builds: {
      'library/mariadb': {
        entrypoint: usualEntrypoint,
        cmd: ['mariadbd'],
        alias: 'mysqld',
        ports: [3306],
        volumes: mysql.data,
        requires: `MARIADB_ROOT_PASSWORD MARIADB_ROOT_PASSWORD_HASH MARIADB_ALLOW_EMPTY_ROOT_PASSWORD MARIADB_RANDOM_ROOT_PASSWORD ${mysqlPasswords}`,
        backupPath: /^\/docker-entrypoint-initdb\.d(?:\/?$|\/.*\.tar\.)/,
        fileVariables: `${mysqlFiles} ${mysqlFiles.replaceAll('MYSQL', 'MARIADB')}`,
        // MariaDB has no `dataVersions`, because it opens all older data and some newer data.
        dataFile: 'ibdata1',
        // MariaDB/server: storage/maria/ma_control_file.c.
        lock: { file: 'aria_log_control', timeout: 30 },
        healthTool: 'bash',
        // Older tags may ignore the names with MARIADB, and may be from before November 2019.
        variants: [[/^(?:5|10\.[0-5])\b/, { fileVariables: mysqlFiles, readsFilesOnce: true }]],
      },
    },
  },
  mssql: {
    names: 'mssql/server mssql-server* azure-sql-edge',
    sources: [
      'MicrosoftDocs/sql-docs/docs/linux/sql-server-linux-docker-container-configure.md',
      'MicrosoftDocs/azure-docs/articles/azure-sql-edge/configure.md',
      'microsoft/mssql-docker',
    ],
    respondsAfter: '15s',
    data: ['/var/opt/mssql/data'],
    ...database,
    dataOptions: 'MSSQL_DATA_DIR',
    serverPrograms: 'sqlservr',
    tools: 'sqlcmd',
  },
  influxdb: {
    names: 'influxdb',
    sources: ['influxdata/influxdata-docker/influxdb', 'docker-library/docs/influxdb'],
    respondsAfter: '5s',
    data: ['/var/lib/influxdb2', '/var/lib/influxdb', ...influxdb3],
    ...database,
    dataOptions: '--engine-path --data-dir INFLUXD_ENGINE_PATH INFLUXDB_DATA_DIR',
    dataOf: [
      [/^library\/influxdb:[01]\b/, ['/var/lib/influxdb']],
      [/^library\/influxdb:(?:2\b|alpine$)/, ['/var/lib/influxdb2']],
      [/^library\/influxdb:(?:3\b|core$|enterprise$)/, influxdb3],
      // The tag moved from version 2 to version 3 in 2026, and a machine may have either.
      [/^library\/influxdb:latest$/, ['/var/lib/influxdb2', ...influxdb3]],
    ],
    serverPrograms: 'influxd',
    tools: 'influx',
    recognizedBy: /^\/var\/lib\/influxdb2?\b/,
    builds: {
      'library/influxdb': {
        variants: [
          [/^1\b/, { volumes: ['/var/lib/influxdb'] }],
          [/^2\b/, { volumes: ['/etc/influxdb2', '/var/lib/influxdb2'] }],
        ],
      },
    },
  },
  couchdb: {
    names: 'couchdb',
    sources: ['apache/couchdb-docker/3.5.1'],
    respondsAfter: '5s',
    data: ['/opt/couchdb/data'],
    ...databaseMember,
    settingsFile: /^\/opt\/couchdb\/etc\b/,
    builds: {
      'library/couchdb': {
        volumes: ['/opt/couchdb/data'],
        // CouchDB stores its administrator in its settings, not in its data, so it always needs this.
        requires: 'COUCHDB_PASSWORD',
        requiresAlways: true,
        refuses: [{ reason: 'unpaired', settings: 'COUCHDB_PASSWORD', unless: 'COUCHDB_USER' }],
        settingsPath: '/opt/couchdb/etc',
        variants: [[/^[12]\b/, { requires: undefined, refuses: undefined }]],
      },
    },
  },
  neo4j: {
    names: 'neo4j',
    sources: ['neo4j/docker-neo4j/docker-image-src'],
    respondsAfter: '15s',
    data: ['/data'],
    ...database,
    builds: { 'library/neo4j': { volumes: ['/data', '/logs'] } },
  },
  clickhouse: {
    names: 'clickhouse clickhouse-server',
    sources: ['ClickHouse/ClickHouse/docker/server'],
    respondsAfter: '8s',
    data: ['/var/lib/clickhouse'],
    ...databaseMember,
    recognizedBy: /^\/var\/lib\/clickhouse\b/,
    builds: {
      'clickhouse/clickhouse-server': {
        volumes: ['/var/lib/clickhouse'],
        // ClickHouse/ClickHouse: src/Common/StatusFile.cpp.
        lock: { file: 'status', timeout: 1, exitCode: 76 },
      },
    },
  },
  cassandra: {
    names: 'cassandra scylla',
    sources: ['docker-library/cassandra/5.0', 'scylladb/scylladb/docs/dev/docker-hub.md'],
    respondsAfter: '45s',
    ...databaseMember,
    dataOf: [
      [/^library\/cassandra:/, ['/var/lib/cassandra/data']],
      [/^scylladb\/scylla:/, ['/var/lib/scylla/data']],
    ],
    clusterOptions: 'CASSANDRA_CLUSTER_NAME',
    tools: 'cqlsh',
    recognizedBy: /^\/var\/lib\/cassandra\b/,
    builds: { 'library/cassandra': { volumes: ['/var/lib/cassandra'] } },
  },
  cockroach: {
    names: 'cockroach',
    sources: ['cockroachdb/cockroach/build/deploy/Dockerfile'],
    respondsAfter: '8s',
    ...databaseMember,
    dataOptions: '--store',
    clientWith: [/^(?:\S*cockroach )?(?:init|sql)\b/],
  },
  etcd: {
    names: 'etcd etcd-*',
    sources: ['etcd-io/etcd/Dockerfile'],
    respondsAfter: '3s',
    ...databaseMember,
    dataOptions: '--data-dir ETCD_DATA_DIR',
    clusterOptions: '--initial-cluster-token ETCD_INITIAL_CLUSTER_TOKEN',
    serverPrograms: 'etcd',
    tools: 'etcdctl',
  },
  elasticsearch: {
    names: 'elasticsearch elasticsearch-oss opensearch',
    sources: [
      'elastic/dockerfiles/elasticsearch/Dockerfile',
      'elastic/elasticsearch/docs/reference/setup/install/docker',
      'opensearch-project/opensearch-build/docker/release',
    ],
    respondsAfter: '30s',
    stopsIn: '3s',
    ...databaseMember,
    touchesHeap: true,
    dataOptions: 'path.data -Epath.data',
    dataOf: [
      [/^(?:library|elasticsearch)\/elasticsearch/, ['/usr/share/elasticsearch/data']],
      [/^opensearchproject\//, ['/usr/share/opensearch/data']],
    ],
    // A node that is neither master nor data node only passes requests on.
    statelessWith:
      /node\.roles=(?:[\s"'[\],]|ingest|ml|remote_cluster_client|transform)*(?:$| [\w.-]+=)|^(?=.*node\.master=false)(?=.*node\.data=false)/s,
    aloneWith: /discovery\.type=single-node/,
    clusterOptions: 'cluster.name',
    recognizedBy: /^\/usr\/share\/(?:elastic|open)search\/data\b/,
  },
  minio: {
    names: 'minio',
    sources: ['minio/minio/Dockerfile.release'],
    respondsAfter: '5s',
    ...databaseMember,
    tools: 'mc',
    builds: { 'minio/minio': { volumes: ['/data'] } },
  },
};
