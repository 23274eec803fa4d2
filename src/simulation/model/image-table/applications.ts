// Rows of the table of well-known images: self-hosted applications, and the services that they call on occasion.

import { healthCheck, type ImageKind, type Rows } from './row.ts';

type Storage = Pick<ImageKind, 'embeddedDatabase' | 'databaseServerWith' | 'writer' | 'needsVolume'>;

function embedded(embeddedDatabase: string, databaseServerWith?: RegExp): Storage {
  return {
    embeddedDatabase,
    writer: 'single',
    needsVolume: true,
    ...(databaseServerWith && { databaseServerWith }),
  };
}

/** A variable, also as `NAME_FILE`, whose value is neither empty nor that of SQLite. */
function notSqlite(names: string): RegExp {
  return new RegExp(`(?:^| )(?:${names})(?:_+FILE=|=(?!sqlite|file:|\\.?/|data/| |$))`, 'i');
}

const linuxserver = 'linuxserver/docker-documentation/docs/images';

export const applications: Rows = {
  vaultwarden: {
    names: 'vaultwarden/server',
    sources: ['dani-garcia/vaultwarden/docker/Dockerfile.debian', 'dani-garcia/vaultwarden/.env.template'],
    respondsAfter: '3s',
    data: ['/data'],
    ...embedded('/data', notSqlite('DATABASE_URL')),
    dataOptions: 'DATA_FOLDER',
    builds: {
      'vaultwarden/server': {
        volumes: ['/data'],
        healthCheck: healthCheck(['/healthcheck.sh'], { interval: 60, timeout: 10 }),
      },
    },
  },
  'uptime-kuma': {
    names: 'louislam/uptime-kuma',
    isOptional: true,
    sources: ['https://github.com/louislam/uptime-kuma/wiki/Environment-Variables'],
    ...embedded('/app/data', notSqlite('UPTIME_KUMA_DB_TYPE')),
    dataOptions: '--data-dir DATA_DIR',
  },
  n8n: {
    names: 'n8nio/n8n n8n-io/n8n',
    sources: ['n8n-io/n8n/packages/@n8n/config/src/configs/database.config.ts'],
    ...embedded('/home/node/.n8n', notSqlite('DB_TYPE')),
    dataOptions: 'N8N_USER_FOLDER',
  },
  mealie: {
    names: 'mealie-recipes/mealie',
    sources: ['mealie-recipes/mealie/mealie/core/settings/db_providers.py'],
    ...embedded('/app/data', notSqlite('DB_ENGINE')),
    dataOptions: 'DATA_DIR',
  },
  paperless: {
    names: 'paperless-ngx/paperless-ngx paperlessngx/paperless-ngx',
    sources: ['paperless-ngx/paperless-ngx/docker/compose'],
    ...embedded('/usr/src/paperless/data', notSqlite('PAPERLESS_DBHOST|PAPERLESS_DBENGINE')),
    dataOptions: 'PAPERLESS_DATA_DIR',
  },
  'open-webui': {
    names: 'open-webui/open-webui',
    sources: ['open-webui/open-webui/docker-compose.yaml'],
    ...embedded('/app/backend/data', notSqlite('DATABASE_URL|DATABASE_TYPE')),
    dataOptions: 'DATA_DIR',
  },
  'nginx-proxy-manager': {
    names: 'jc21/nginx-proxy-manager',
    sources: ['NginxProxyManager/nginx-proxy-manager/backend/lib/config.js'],
    ...embedded('/data', notSqlite('DB_MYSQL_HOST|DB_POSTGRES_HOST')),
    dataOptions: 'DB_SQLITE_FILE',
  },
  'pocket-id': {
    names: 'pocket-id/pocket-id',
    sources: ['pocket-id/pocket-id/backend/internal/common/env_config.go'],
    ...embedded('/app/data', notSqlite('DB_CONNECTION_STRING|DB_PROVIDER')),
  },
  lldap: {
    names: 'lldap/lldap',
    sources: ['lldap/lldap/lldap_config.docker_template.toml'],
    ...embedded('/data', notSqlite('LLDAP_DATABASE_URL')),
  },
  gotify: {
    names: 'gotify/server',
    isOptional: true,
    sources: ['gotify/server/config/config.go'],
    ...embedded('/app/data', notSqlite('GOTIFY_DATABASE_DIALECT')),
  },
  memos: {
    names: 'neosmemo/memos usememos/memos',
    sources: ['usememos/memos/scripts/Dockerfile'],
    ...embedded('/var/opt/memos', notSqlite('MEMOS_DRIVER')),
    dataOptions: '--data MEMOS_DATA',
  },
  linkding: {
    names: 'sissbruecker/linkding',
    sources: ['sissbruecker/linkding/docker-compose.yml'],
    ...embedded('/etc/linkding/data', notSqlite('LD_DB_ENGINE')),
  },
  navidrome: {
    names: 'deluan/navidrome navidrome/navidrome',
    sources: ['navidrome/navidrome/Dockerfile'],
    ...embedded('/data'),
    dataOptions: 'ND_DATAFOLDER',
  },
  audiobookshelf: {
    names: 'advplyr/audiobookshelf',
    sources: ['advplyr/audiobookshelf/Dockerfile'],
    ...embedded('/config'),
    dataOptions: 'CONFIG_PATH',
  },
  jellyfin: {
    names: 'jellyfin/jellyfin linuxserver/jellyfin',
    sources: ['jellyfin/jellyfin-packaging/docker/Dockerfile', linuxserver],
    ...embedded('/config'),
    dataOptions: 'JELLYFIN_DATA_DIR',
  },
  plex: { names: 'linuxserver/plex', sources: [linuxserver], ...embedded('/config') },
  'media manager': {
    names: 'linuxserver/sonarr linuxserver/radarr linuxserver/lidarr linuxserver/prowlarr linuxserver/bazarr',
    sources: [linuxserver],
    ...embedded('/config', /POSTGRES_+HOST=/i),
  },
  heimdall: {
    names: 'linuxserver/heimdall',
    sources: ['linuxserver/Heimdall/.env.example', linuxserver],
    ...embedded('/config', notSqlite('DB_CONNECTION')),
  },
  'home-assistant': {
    names: 'home-assistant/home-assistant homeassistant/home-assistant linuxserver/homeassistant',
    sources: [linuxserver],
    ...embedded('/config'),
  },
  adguard: {
    names: 'adguard/adguardhome',
    sources: ['AdguardTeam/AdGuardHome/docker'],
    ...embedded('/opt/adguardhome/work'),
    dataOptions: '--work-dir -w',
  },
  flame: {
    names: 'pawelmalak/flame',
    sources: ['pawelmalak/flame/db/index.js'],
    ...embedded('/app/data'),
  },
  converter: {
    names: 'apache/tika paperless-ngx/tika gotenberg/gotenberg thecodingmachine/gotenberg',
    isOptional: true,
    sources: ['paperless-ngx/paperless-ngx/docker/compose/docker-compose.sqlite-tika.yml'],
    data: [],
  },
};
