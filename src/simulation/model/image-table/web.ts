// Rows of the table of well-known images: proxies, web servers and language runtimes.

import { type Build, commonLog, either, healthCheck, type Rows, runs, script } from './row.ts';

const nginx: Build = {
  requestLog: `${commonLog} "-" "{agent}" "-"`,
  entrypoint: ['/docker-entrypoint.sh'],
  cmd: ['nginx', '-g', 'daemon off;'],
  ...either,
};
const apache: Build = {
  requestLog: `${commonLog} "-" "{agent}"`,
  cmd: ['apache2-foreground'],
  ports: [80],
  ...either,
};
const fpm: Build = { cmd: ['php-fpm'], requestLog: undefined, ports: [9000] };
const php = { entrypoint: ['docker-php-entrypoint'], runsCommand: false };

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
      'library/httpd': { cmd: ['httpd-foreground'], requestLog: commonLog, ports: [80], ...either },
    },
  },
  traefik: {
    names: 'traefik',
    sources: ['traefik/traefik-library-image'],
    respondsAfter: '3s',
    writer: 'single',
    isProxy: true,
    needsManager: [/providers[._]swarm|swarmmode(?!=false)/i, /endpoint=(?:tcp|http)/i],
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
      [/^v?1\b/, 'traefik-1'],
      [/^v?2\b/, 'traefik-2'],
      [/^v?3\.(?:[01]|2\.[01])\b/, 'traefik-3.0'],
      [/^/, 'traefik-3'],
    ],
    // Before 2.11.31 and 3.6.1. A tag such as `v3.6` stands for its last release.
    fixedApi: [/^v?(?:1|2\.(?:\d|10|11\.(?:[12]?\d|30))|3\.(?:[0-5]|6\.0))\b/, '1.24'],
    settingsFile: /^\/etc\/traefik\/?$|^(?:\/etc\/traefik)?\/?traefik\.(?:toml|ya?ml)$/,
    builds: {
      'library/traefik': {
        entrypoint: ['/entrypoint.sh'],
        cmd: ['traefik'],
        ports: [80],
        healthTool: 'nc',
        refuses: [
          {
            reason: 'version 1',
            settings: '--docker --docker.swarmMode --docker.swarmmode --docker.watch --docker.domain --web',
            tags: /^(?:v?[2-9]|latest$)/,
          },
        ],
        // Before version 2, the default image has no shell.
        variants: [
          [/^(?!v?[2-9]|latest$|$|.*alpine)/, { entrypoint: ['/traefik'], cmd: [], healthTool: undefined }],
        ],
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
    needsManager: [/^/, /DOCKER_HOST=|MODE=server/],
    routes: { by: /^caddy(?:_\d+)?[.=]/m, port: /upstreams (?:\w+ )?(\d+)/ },
    customBuild: {
      options: /^(?:\S*caddy )?docker-proxy\b|\bCADDY_(?:INGRESS_NETWORKS=|DOCKER_)/,
      name: /(?:^|[-_/])caddy$/,
    },
    products: [[/^/, 'caddy-docker-proxy']],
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
        entrypoint: script,
        cmd: ['haproxy', '-f', '/usr/local/etc/haproxy/haproxy.cfg'],
        ...either,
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
        entrypoint: script,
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
        ...either,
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
      'library/tomcat': { cmd: ['catalina.sh', 'run'], ports: [8080], ...either },
      'library/eclipse-temurin': either,
    },
  },
  node: {
    names: 'node',
    sources: ['nodejs/docker-node/22'],
    respondsAfter: '3s',
    stopsIn: 'ignores',
    builds: { 'library/node': { ...runs('node'), ...either } },
  },
  python: {
    names: 'python',
    sources: ['docker-library/python/3.12'],
    respondsAfter: '3s',
    stopsIn: 'ignores',
    builds: { 'library/python': { ...runs('python3'), ...either, variants: [[/^2\b/, runs('python2')]] } },
  },
};
