// Rows of the table of well-known images: proxies, web servers and language runtimes. row.ts explains the columns.
// `data: []` says that an image is stateless. Without `data`, that depends on its settings.

import { type Build, commonLog, healthCheck, type Rows, runs, usualEntrypoint, withBashOrNc } from './row.ts';

const nginx: Build = {
  requestLog: `${commonLog} "-" "{agent}" "-"`,
  entrypoint: ['/docker-entrypoint.sh'],
  cmd: ['nginx', '-g', 'daemon off;'],
  ...withBashOrNc,
};
const apache: Build = {
  requestLog: `${commonLog} "-" "{agent}"`,
  cmd: ['apache2-foreground'],
  ports: [80],
  ...withBashOrNc,
};
const fpm: Build = { cmd: ['php-fpm'], requestLog: undefined, ports: [9000] };
const php = { entrypoint: ['docker-php-entrypoint'], runsCommand: false };

const always = /^/;

/** Patterns for the tags of Traefik. One such as `v3.6` stands for its last release. */
const traefikTags = {
  version1: /^v?1\b/,
  version2: /^v?2\b/,
  before3_2_2: /^v?3\.(?:[01]|2\.[01])\b/,
  /** The first betas of version 3 still had `swarmMode`. */
  fromVersion3: /^(?:v?[3-9](?!.*beta)|latest$)/,
  fromVersion2: /^(?:v?[2-9]|latest$)/,
  /** Before 2.11.31 and 3.6.1, Traefik always asks for API 1.24, whatever the engine offers. */
  withFixedApi: /^v?(?:1|2\.(?:\d|10|11\.(?:[12]?\d|30))|3\.(?:[0-5]|6\.0))\b/,
  /** Any tag that is not version 2 or later, `latest`, empty or Alpine: the default image of version 1 has no shell. */
  withoutShell: /^(?!v?[2-9]|latest$|$|.*alpine)/,
};

export const webServers: Rows = {
  nginx: {
    names: 'nginx nginx-unprivileged openresty',
    sources: [
      'nginx/docker-nginx/stable',
      'nginx/docker-nginx-unprivileged/stable',
      'openresty/docker-openresty',
    ],
    respondsAfter: '1s',
    data: [],
    builds: {
      'library/nginx': { ...nginx, ports: [80] },
      'nginxinc/nginx-unprivileged': { ...nginx, ports: [8080] },
    },
  },
  httpd: {
    names: 'httpd apache',
    sources: ['docker-library/httpd/2.4', 'bitnami/containers/bitnami/apache'],
    respondsAfter: '1s',
    data: [],
    builds: {
      'library/httpd': { cmd: ['httpd-foreground'], requestLog: commonLog, ports: [80], ...withBashOrNc },
    },
  },
  traefik: {
    names: 'traefik',
    sources: ['traefik/traefik-library-image'],
    respondsAfter: '3s',
    writer: 'single',
    isProxy: true,
    needsManager: { when: /providers[._]swarm|swarmmode(?!=false)/i, unless: /endpoint=(?:tcp|http)/i },
    hasReadOnlySettings: true,
    oneOffTools: 'storeconfig',
    routes: {
      by: /^traefik\./m,
      unless: /^traefik\.enable=false$/m,
      port: /^\S*\.port=(\d+)/m,
    },
    customBuild: {
      options: /(?:--providers\.|TRAEFIK_PROVIDERS_)(?:docker|swarm)|--docker\.swarmmode/i,
      name: /(?:^|[-_/])traefik$/,
    },
    products: [
      [traefikTags.version1, 'traefik-1'],
      [traefikTags.version2, 'traefik-2'],
      [traefikTags.before3_2_2, 'traefik-3.0'],
      [always, 'traefik-3'],
    ],
    fixedApi: { tags: traefikTags.withFixedApi, version: '1.24' },
    settingsFile: /^\/etc\/traefik\/?$|^(?:\/etc\/traefik)?\/?traefik\.(?:toml|ya?ml)$/,
    builds: {
      'library/traefik': {
        entrypoint: ['/entrypoint.sh'],
        cmd: ['traefik'],
        ports: [80],
        healthTool: 'nc',
        settingsPath: '/etc/traefik',
        refuses: [
          {
            reason: 'version 1',
            settings: '--docker --docker.swarmMode --docker.watch --docker.domain --web',
            tags: traefikTags.fromVersion2,
          },
          // traefik/traefik: pkg/cli/deprecation.go.
          {
            reason: 'other provider',
            settings: '--providers.docker.swarmMode TRAEFIK_PROVIDERS_DOCKER_SWARMMODE',
            tags: traefikTags.fromVersion3,
            isCheckedFirst: true,
          },
          {
            reason: 'other provider',
            settings: ['', '.endpoint', '.exposedByDefault', '.network']
              .map((key) => `--providers.swarm${key}`)
              .join(' '),
            tags: traefikTags.version2,
          },
        ],
        variants: [[traefikTags.withoutShell, { entrypoint: ['/traefik'], cmd: [], healthTool: undefined }]],
      },
    },
  },
  'caddy-docker-proxy': {
    names: 'caddy-docker-proxy',
    sources: ['lucaslorentz/caddy-docker-proxy/Dockerfile'],
    respondsAfter: '1s',
    data: ['/data'],
    isProxy: true,
    hasReadOnlySettings: true,
    needsManager: { when: always, unless: /DOCKER_HOST=|MODE=server/ },
    routes: { by: /^caddy(?:_\d+)?[.=]/m, port: /upstreams (?:\w+ )?(\d+)/ },
    customBuild: {
      options: /^(?:\S*caddy )?docker-proxy\b|\bCADDY_(?:INGRESS_NETWORKS=|DOCKER_)/,
      name: /(?:^|[-_/])caddy$/,
    },
    products: [[always, 'caddy-docker-proxy']],
  },
  caddy: {
    names: 'caddy',
    sources: ['caddyserver/caddy-docker', 'docker-library/docs/caddy'],
    respondsAfter: '1s',
    data: ['/data'],
    isProxy: true,
    hasReadOnlySettings: true,
    builds: {
      'library/caddy': {
        cmd: ['caddy', 'run', '--config', '/etc/caddy/Caddyfile', '--adapter', 'caddyfile'],
        ports: [80, 443, 2019],
        healthTool: 'nc',
      },
    },
  },
  haproxy: {
    names: 'haproxy',
    sources: ['docker-library/haproxy/3.0'],
    respondsAfter: '1s',
    data: [],
    isProxy: true,
    builds: {
      'library/haproxy': {
        entrypoint: usualEntrypoint,
        cmd: ['haproxy', '-f', '/usr/local/etc/haproxy/haproxy.cfg'],
        ...withBashOrNc,
      },
    },
  },
  'nginx-proxy': {
    names: 'nginx-proxy',
    sources: ['nginx-proxy/nginx-proxy/Dockerfile.debian'],
    respondsAfter: '1s',
    data: [],
    isProxy: true,
    routes: {
      by: /^VIRTUAL_HOST=/m,
      port: /^VIRTUAL_PORT=(\d+)/m,
      hosts: /^VIRTUAL_HOST=(.+)/m,
      paths: /^VIRTUAL_PATH=(\/.*)/m,
    },
  },
  'docker-flow-proxy': {
    names: 'docker-flow-proxy',
    sources: ['docker-flow/docker-flow-proxy/Dockerfile'],
    respondsAfter: '1s',
    data: [],
    isProxy: true,
    routes: {
      by: /^com\.df\./m,
      hosts: /^com\.df\.serviceDomain(?:\.\d+)?=(.+)/m,
      paths: /^com\.df\.servicePath(?:\.\d+)?=(.+)/m,
      port: /^\S*\.port=(\d+)/m,
    },
    builds: {
      'dockerflow/docker-flow-proxy': {
        healthCheck: healthCheck('check.sh', { interval: 5, timeout: 10, startPeriod: 3 }),
      },
    },
  },
  proxy: {
    names: 'envoy *socket-proxy pgbouncer pgpool cloudflared',
    sources: [
      'envoyproxy/envoy/ci/Dockerfile-envoy',
      'Tecnativa/docker-socket-proxy/Dockerfile',
      'edoburu/docker-pgbouncer/Dockerfile',
      'bitnami/containers/bitnami/pgpool',
      'cloudflare/cloudflared/Dockerfile',
    ],
    respondsAfter: '1s',
    data: [],
    isProxy: true,
  },
  whoami: {
    names: 'whoami hello-world http-echo',
    sources: ['traefik/whoami/Dockerfile', 'docker-library/hello-world', 'hashicorp/http-echo/Dockerfile'],
    respondsAfter: '1s',
    data: [],
    builds: {
      'library/hello-world': runs('/hello'),
      'traefik/whoami': { entrypoint: ['/whoami'], ports: [80] },
      'containous/whoami': { entrypoint: ['/whoami'], ports: [80] },
    },
  },
  wordpress: {
    names: 'wordpress',
    sources: ['docker-library/wordpress/latest', 'bitnami/containers/bitnami/wordpress'],
    respondsAfter: '5s',
    data: ['/var/www/html', '/bitnami/wordpress'],
    builds: {
      'library/wordpress': {
        entrypoint: usualEntrypoint,
        ...apache,
        volumes: ['/var/www/html'],
        variants: [[/fpm/, fpm]],
      },
    },
  },
  nextcloud: {
    names: 'nextcloud',
    sources: ['nextcloud/docker'],
    respondsAfter: '10s',
    data: ['/var/www/html'],
    builds: {
      'library/nextcloud': {
        entrypoint: ['/entrypoint.sh'],
        ...apache,
        volumes: ['/var/www/html'],
        variants: [[/fpm/, fpm]],
      },
    },
  },
  php: {
    names: 'php php-fpm',
    sources: ['docker-library/php/8.3', 'bitnami/containers/bitnami/php-fpm'],
    respondsAfter: '1s',
    builds: {
      'library/php': {
        ...runs('php', '-a'),
        ...withBashOrNc,
        variants: [
          [/apache/, { ...php, ...apache }],
          [/fpm/, { ...php, ...fpm }],
        ],
      },
    },
  },
  tomcat: {
    names: 'tomcat jetty openjdk eclipse-temurin',
    sources: [
      'docker-library/tomcat/10.1',
      'jetty/jetty.docker',
      'docker-library/openjdk',
      'adoptium/containers/21',
    ],
    respondsAfter: '12s',
    builds: {
      'library/tomcat': { cmd: ['catalina.sh', 'run'], ports: [8080], ...withBashOrNc },
      'library/eclipse-temurin': withBashOrNc,
    },
  },
  node: {
    names: 'node',
    sources: ['nodejs/docker-node/22'],
    respondsAfter: '3s',
    stopsIn: 'ignores',
    builds: { 'library/node': { ...runs('node'), ...withBashOrNc } },
  },
  python: {
    names: 'python',
    sources: ['docker-library/python/3.12'],
    respondsAfter: '3s',
    stopsIn: 'ignores',
    builds: {
      'library/python': { ...runs('python3'), ...withBashOrNc, variants: [[/^2\b/, runs('python2')]] },
    },
  },
};
