// Part of the table of well-known images: the settings with which they refuse to start. Unless a comment names
// another source, each rule is a check in the `docker-entrypoint.sh` of the image.

import type { RefusalRule } from './row.ts';

/** Since the entrypoints read `NAME_FILE`, in 2016 and 2017. */
function alsoInFile(settings: string): RefusalRule {
  return { reason: 'also in a file', settings };
}

/** For the official image, and those that are built on it. */
export const postgresRefusals: readonly RefusalRule[] = [
  alsoInFile('POSTGRES_PASSWORD POSTGRES_USER POSTGRES_DB'),
  {
    reason: 'old data directory',
    settings: '/var/lib/postgresql/data',
    unless: 'PGDATA',
    tags: /(?:^|pg)(?:1[89]|[2-8]\d)\b|^(?:latest|alpine[\d.]*|bookworm|trixie)$/,
    isOnlyWithoutData: true,
  },
];

const mysqlVariables = 'MYSQL_ROOT_PASSWORD MYSQL_PASSWORD MYSQL_USER MYSQL_DATABASE';

export const mysqlRefusals: readonly RefusalRule[] = [
  alsoInFile(mysqlVariables),
  // The server no longer has this option since 8.4.0 (https://dev.mysql.com/doc/refman/8.4/en/mysql-nutshell.html).
  {
    reason: 'removed',
    settings: '--default-authentication-plugin --default_authentication_plugin',
    tags: /^(?:8\.4|8(?!\.)|9|[1-9]\d|latest|lts|innovation|oracle)\b/,
  },
  // Since 5.7.34 and 8.0.24.
  {
    reason: 'root user',
    settings: 'MYSQL_USER=root',
    tags: /^(?!5\.[0-6]\b|5\.7\.(?:[12]?\d|3[0-3])\b|8\.0\.(?:1?\d|2[0-3])\b)/,
    isOnlyWithoutData: true,
  },
];

export const mariadbRefusals: readonly RefusalRule[] = [
  alsoInFile(mysqlVariables),
  // Older tags may ignore these names.
  {
    ...alsoInFile(mysqlVariables.replaceAll('MYSQL', 'MARIADB')),
    tags: /^(?:10\.(?:[6-9]|1\d)|10(?!\.)|1[1-9]|latest|lts)\b/,
  },
];

const [mongoUser, mongoPassword] = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];
/** The checks are from May 2017, when 3.4 was current. They come before it looks for data. */
const checkingMongo = /^(?![0-2]\b|3\.[0-5]\b)/;

export const mongoRefusals: readonly RefusalRule[] = [
  { ...alsoInFile(`${mongoUser} ${mongoPassword}`), tags: checkingMongo },
  {
    reason: 'unpaired',
    settings: `${mongoUser} ${mongoUser}_FILE`,
    unless: mongoPassword,
    tags: checkingMongo,
  },
  {
    reason: 'unpaired',
    settings: `${mongoPassword} ${mongoPassword}_FILE`,
    unless: mongoUser,
    tags: checkingMongo,
  },
];

const rabbitTls = ['CACERTFILE', 'CERTFILE', 'DEPTH', 'FAIL_IF_NO_PEER_CERT', 'KEYFILE', 'VERIFY'];

export const rabbitRefusals: readonly RefusalRule[] = [
  {
    reason: 'removed',
    settings: [
      'RABBITMQ_DEFAULT_PASS_FILE',
      'RABBITMQ_DEFAULT_USER_FILE',
      'RABBITMQ_VM_MEMORY_HIGH_WATERMARK',
      ...rabbitTls.flatMap((name) => [`RABBITMQ_SSL_${name}`, `RABBITMQ_MANAGEMENT_SSL_${name}`]),
    ].join(' '),
    // Since 3.9.0.
    tags: /^(?:3\.(?:9|1\d)|3(?!\.)|[4-9]|latest|management|alpine)\b/,
  },
];
