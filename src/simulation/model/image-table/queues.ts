// Rows of the table of well-known images: caches and queues.

import { rabbitRefusals } from './refusals.ts';
import {
  type Build,
  bitnami,
  durableMember,
  healthCheck,
  member,
  type Rows,
  usualEntrypoint,
  withBashOrNc,
} from './row.ts';

const rabbitPorts = [4369, 5671, 5672, 15_691, 15_692, 25_672];
/** Unlike the official image, Bitnami's logs every write to disk by default. */
const bitnamiRedis: Build = { persistsWith: /^(?!.*(?:REDIS_AOF_ENABLED=|--appendonly )no)/s };

export const queues: Rows = {
  redis: {
    names: 'redis redis-stack* valkey keydb dragonfly',
    sources: [
      'redis/docker-library-redis/7.4',
      'docker-library/docs/redis',
      'valkey-io/valkey-container/8.0',
      'bitnami/containers/bitnami/redis',
      'redis-stack/redis-stack/envs/dockers',
      'Snapchat/KeyDB/pkg/docker/Dockerfile',
      'dragonflydb/dragonfly/tools/packaging/Dockerfile.ubuntu-prod',
    ],
    respondsAfter: '1s',
    data: ['/data'],
    writer: 'single',
    dataOptions: '--dir',
    dataOf: [bitnami('redis'), bitnami('valkey')],
    clusteredWith: /--cluster-enabled[= ]yes|--sentinel|redis-sentinel/i,
    persistsWith: /--appendonly[= ]["']?yes|--save[= ]["']?[1-9]/,
    followerWith: /REPLICATION_MODE=(?:slave|replica)\b|--(?:replicaof|slaveof)\b/i,
    clusterType: [/--sentinel\b|(?:^|[\s/])redis-sentinel /, 'Sentinel group'],
    serverPrograms: 'redis-server valkey-server',
    tools: 'redis-cli valkey-cli',
    builds: {
      'library/redis': {
        entrypoint: usualEntrypoint,
        cmd: ['redis-server'],
        ports: [6379],
        volumes: ['/data'],
        ...withBashOrNc,
      },
      'valkey/valkey': { volumes: ['/data'] },
      'eqalpha/keydb': { volumes: ['/data'] },
      'dragonflydb/dragonfly': {
        volumes: ['/data'],
        healthCheck: healthCheck('/usr/local/bin/healthcheck.sh'),
      },
      'bitnami/redis': bitnamiRedis,
      'bitnamilegacy/redis': bitnamiRedis,
    },
  },
  'redis-cluster': {
    names: 'redis-cluster',
    sources: ['bitnami/bitnami-docker-redis-cluster'],
    respondsAfter: '3s',
    ...member,
    clusterType: [/^/, 'redis cluster'],
    tools: 'redis-cli',
  },
  'redis-sentinel': {
    names: 'redis-sentinel valkey-sentinel',
    sources: ['bitnami/bitnami-docker-redis-sentinel', 'bitnami/containers/bitnami/valkey-sentinel'],
    respondsAfter: '3s',
    ...member,
    clusterType: [/^/, 'Sentinel group'],
  },
  memcached: {
    names: 'memcached',
    isOptional: true,
    sources: ['docker-library/memcached/1'],
    respondsAfter: '1s',
    data: [],
    builds: {
      'library/memcached': {
        entrypoint: usualEntrypoint,
        cmd: ['memcached'],
        ports: [11_211],
        ...withBashOrNc,
      },
    },
  },
  rabbitmq: {
    names: 'rabbitmq',
    sources: ['docker-library/rabbitmq'],
    respondsAfter: '20s',
    data: ['/var/lib/rabbitmq'],
    ...durableMember,
    dataOptions: 'RABBITMQ_MNESIA_BASE RABBITMQ_MNESIA_DIR',
    namedByHostUnless: /RABBITMQ_NODE_?NAME=/,
    recognizedBy: /^\/var\/lib\/rabbitmq\b/,
    builds: {
      'library/rabbitmq': {
        entrypoint: usualEntrypoint,
        cmd: ['rabbitmq-server'],
        ports: rabbitPorts,
        volumes: ['/var/lib/rabbitmq'],
        refuses: rabbitRefusals,
        ...withBashOrNc,
        variants: [[/management/, { ports: [...rabbitPorts, 15_671, 15_672] }]],
      },
    },
  },
  kafka: {
    names: 'kafka cp-kafka redpanda',
    sources: [
      'confluentinc/kafka-images/kafka',
      'apache/kafka/docker/jvm/Dockerfile',
      'redpanda-data/redpanda/conf/redpanda.yaml',
    ],
    respondsAfter: '12s',
    stopsIn: '8s',
    ...durableMember,
    dataOptions: 'KAFKA_LOG_DIRS KAFKA_CFG_LOG_DIRS',
    tools: 'kafka-console* kafka-configs*',
    oneOffTools: 'kafka-topics*',
    builds: {
      'confluentinc/cp-kafka': { volumes: ['/etc/kafka/secrets', '/var/lib/kafka/data'] },
      'apache/kafka': { volumes: ['/etc/kafka/secrets', '/mnt/shared/config', '/var/lib/kafka/data'] },
    },
  },
  zookeeper: {
    names: 'zookeeper cp-zookeeper',
    sources: [
      '31z4/zookeeper-docker',
      'docker-library/docs/zookeeper',
      'confluentinc/kafka-images/zookeeper',
    ],
    respondsAfter: '5s',
    ...durableMember,
    // The second directory has the transactions since the last snapshot.
    dataOf: [[/^library\/zookeeper:/, ['/data', '/datalog']]],
    needsAllData: true,
    dataOptions: 'ZOO_DATA_LOG_DIR ZOO_DATA_DIR',
    builds: {
      'library/zookeeper': { volumes: ['/data', '/datalog', '/logs'] },
      'confluentinc/cp-zookeeper': {
        volumes: ['/etc/zookeeper/secrets', '/var/lib/zookeeper/data', '/var/lib/zookeeper/log'],
      },
    },
  },
  nats: {
    names: 'nats',
    sources: ['nats-io/nats-docker', 'docker-library/docs/nats'],
    respondsAfter: '1s',
    ...member,
    dataOptions: '-sd --store_dir',
    persistsWith: /(?:^| )--?(?:js|jetstream)\b/,
  },
  mosquitto: {
    names: 'eclipse-mosquitto mosquitto',
    sources: ['eclipse-mosquitto/mosquitto/docker'],
    respondsAfter: '1s',
    data: ['/mosquitto/data'],
    writer: 'single',
    builds: {
      'library/eclipse-mosquitto': {
        entrypoint: ['/docker-entrypoint.sh'],
        cmd: ['/usr/sbin/mosquitto', '-c', '/mosquitto/config/mosquitto.conf'],
        ports: [1883],
        otherPorts: [9883],
        settingsPath: '/mosquitto/config',
        volumes: ['/mosquitto/data', '/mosquitto/log'],
        healthTool: 'nc',
        variants: [[/^(?:1|2\.0)\b/, { otherPorts: [] }]],
      },
    },
  },
};
