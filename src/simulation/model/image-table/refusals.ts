// Part of the table of well-known images: the settings with which they refuse to start. Unless a comment names
// another source, each rule is a check in the `docker-entrypoint.sh` of the image.

import type { RefusalRule } from './row.ts';

export const postgresRefusals: readonly RefusalRule[] = [
  {
    reason: 'old data directory',
    settings: '/var/lib/postgresql/data',
    unless: 'PGDATA',
    // A tag such as `alpine3.19` stays at the last version that was built for that release.
    tags: /^(?:1[89]|[2-8]\d)\b|^(?:latest|alpine|bookworm|trixie)$/,
    isOnlyWithoutData: true,
  },
];

export const mysqlRefusals: readonly RefusalRule[] = [
  // The server no longer has this option since 8.4.0 (https://dev.mysql.com/doc/refman/8.4/en/mysql-nutshell.html).
  {
    reason: 'removed',
    settings: '--default-authentication-plugin --default_authentication_plugin',
    tags: /^(?:8\.4|8(?!\.|-debian)|9|[1-9]\d|latest|lts|innovation|oracle)\b/,
  },
  // The check exists since 5.7.34 and 8.0.24.
  {
    reason: 'root user',
    settings: 'MYSQL_USER=root',
    tags: /^(?!5\.[0-6]\b|5\.7\.(?:[12]?\d|3[0-3])\b|8\.0\.(?:1?\d|2[0-3])\b)/,
    isOnlyWithoutData: true,
  },
];

const [mongoUser, mongoPassword] = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];

/** MongoDB's entrypoint makes these checks before it looks for data, so they apply to every start. */
export const mongoRefusals: readonly RefusalRule[] = [
  { reason: 'unpaired', settings: `${mongoUser} ${mongoUser}_FILE`, unless: mongoPassword },
  { reason: 'unpaired', settings: `${mongoPassword} ${mongoPassword}_FILE`, unless: mongoUser },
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
    // These variables are rejected since 3.9.0.
    tags: /^(?:3\.(?:9|1\d)|3(?!\.)|[4-9]|latest|management|alpine)\b/,
  },
];
