// Rows of the table of well-known images: monitoring, consoles, CI and secret stores.

import { type Build, commonLog, durableMember, healthCheck, type Rows } from './row.ts';

const durable = { writer: 'single', needsVolume: true } as const;
const localSocket = { when: /^/, unless: /DOCKER_HOST=/ };

const cadvisor: Build = {
  ports: [8080],
  healthCheck: healthCheck('/usr/bin/healthcheck.sh', { interval: 30, timeout: 3, startPeriod: 5 }),
  variants: [[/^v?0\.(?:[12]?\d|3[0-2])\./, { healthCheck: undefined }]],
};
const redisCommander: Build = {
  healthCheck: healthCheck(['/redis-commander/bin/healthcheck.js'], { interval: 60, timeout: 2 }),
};
const gitea: Build = {
  volumes: ['/data'],
  variants: [[/rootless/, { volumes: ['/etc/gitea', '/var/lib/gitea'] }]],
};
const gitlab: Build = {
  volumes: ['/etc/gitlab', '/var/log/gitlab', '/var/opt/gitlab'],
  healthCheck: healthCheck('/opt/gitlab/bin/gitlab-healthcheck --fail', {
    interval: 60,
    timeout: 30,
    retries: 5,
  }),
};

export const operations: Rows = {
  exporter: {
    names: '*exporter',
    isOptional: true,
    sources: ['prometheus/node_exporter/Dockerfile'],
    respondsAfter: '1s',
    data: [],
  },
  collector: {
    names: 'promtail fluentd fluent-bit telegraf alloy filebeat metricbeat',
    isOptional: true,
    sources: [
      'fluent/fluentd-docker-image',
      'influxdata/influxdata-docker/telegraf',
      'grafana/loki/clients/cmd/promtail/Dockerfile',
      'fluent/fluent-bit/dockerfiles/Dockerfile',
      'grafana/alloy/Dockerfile',
      'elastic/beats/dev-tools/packaging/templates/docker/Dockerfile.tmpl',
    ],
    respondsAfter: '1s',
    data: [],
  },
  prometheus: {
    names: 'prometheus *-prometheus',
    isOptional: true,
    sources: ['prometheus/prometheus/Dockerfile', 'stefanprodan/swarmprom/prometheus'],
    respondsAfter: '8s',
    writer: 'own',
    needsVolume: true,
    data: ['/prometheus'],
    dataOptions: '--storage.tsdb.path --storage.local.path -storage.local.path',
    statelessWith: /--enable-feature=\S*agent|--agent\b/,
    hasFixedData: true,
    hasReadOnlySettings: true,
    settingsDirectory: '/etc/prometheus',
    builds: {
      'prom/prometheus': {
        entrypoint: ['/bin/prometheus'],
        cmd: ['--config.file=/etc/prometheus/prometheus.yml', '--storage.tsdb.path=/prometheus'],
        ports: [9090],
        volumes: ['/prometheus'],
        // prometheus/prometheus: tsdb/tsdbutil/dir_locker.go.
        lock: { file: 'lock', timeout: 1, unless: /no-lockfile(?!=false)/ },
      },
    },
  },
  alertmanager: {
    names: 'alertmanager *-alertmanager',
    isOptional: true,
    sources: ['prometheus/alertmanager/Dockerfile', 'stefanprodan/swarmprom/alertmanager'],
    respondsAfter: '1s',
    data: ['/alertmanager'],
    needsVolume: true,
    writer: 'own',
    dataOptions: '--storage.path',
    hasFixedData: true,
    hasReadOnlySettings: true,
    builds: { 'prom/alertmanager': { volumes: ['/alertmanager'] } },
  },
  grafana: {
    names: 'grafana grafana-oss grafana-enterprise *-grafana',
    isOptional: true,
    sources: [
      'grafana/grafana/Dockerfile',
      'grafana/grafana/packaging/docker',
      'stefanprodan/swarmprom/grafana',
    ],
    respondsAfter: '12s',
    data: ['/var/lib/grafana'],
    ...durable,
    dataOptions: 'GF_PATHS_DATA',
    statelessWith: /GF_DATABASE_(?:HOST|URL|TYPE=(?!sqlite))/i,
    builds: {
      'grafana/grafana': {
        entrypoint: ['/run.sh'],
        ports: [3000],
        settingsPath: '/usr/share/grafana/conf',
        healthTool: 'bash',
      },
    },
  },
  loki: {
    names: 'loki',
    isOptional: true,
    sources: ['grafana/loki/cmd/loki/Dockerfile'],
    respondsAfter: '45s',
    data: ['/loki'],
    dataOptions: '-common.path-prefix --common.path-prefix',
    statelessWith:
      /-target[= ](?:(?:read|querier|query-frontend|query-scheduler|distributor)(?:,|(?= |$)))+(?= |$)/,
    writer: 'own',
    needsVolume: true,
    hasReadOnlySettings: true,
  },
  cadvisor: {
    names: 'cadvisor',
    isOptional: true,
    sources: ['google/cadvisor/deploy/Dockerfile'],
    respondsAfter: '3s',
    data: [],
    builds: { 'cadvisor/cadvisor': cadvisor, 'google/cadvisor': cadvisor },
  },
  'swarm tool': {
    names: 'swarm-cronjob shepherd gantry docker-flow-swarm-listener dockersamples/visualizer',
    isOptional: true,
    sources: [
      'crazy-max/swarm-cronjob/Dockerfile',
      'containrrr/shepherd/Dockerfile',
      'shizunge/gantry/Dockerfile',
      'docker-flow/docker-flow-swarm-listener/Dockerfile',
      'dockersamples/docker-swarm-visualizer/Dockerfile',
    ],
    respondsAfter: '3s',
    data: [],
    needsManager: localSocket,
    jobLabel: 'swarm.cronjob.schedule',
    builds: {
      'dockersamples/visualizer': {
        ports: [8080],
        healthCheck: healthCheck('node /app/healthcheck.js || exit 1'),
      },
      'dockerflow/docker-flow-swarm-listener': {
        ports: [8080],
        healthCheck: healthCheck('wget -qO- "http://localhost:8080/v1/docker-flow-swarm-listener/ping"', {
          interval: 10,
          timeout: 5,
          startPeriod: 5,
        }),
      },
    },
  },
  swarmpit: {
    names: 'swarmpit/swarmpit',
    isOptional: true,
    sources: ['swarmpit/swarmpit/Dockerfile'],
    respondsAfter: '20s',
    data: [],
    needsManager: localSocket,
    builds: {
      'swarmpit/swarmpit': {
        ports: [8080],
        healthCheck: healthCheck('curl --fail -s http://localhost:8080'),
        variants: [[/^1\.\d\b/, { healthCheck: undefined }]],
      },
    },
  },
  kibana: {
    names: 'kibana kibana-oss opensearch-dashboards',
    isOptional: true,
    sources: ['elastic/dockerfiles/kibana/Dockerfile', 'opensearch-project/opensearch-build/docker/release'],
    respondsAfter: '30s',
    data: [],
  },
  'database console': {
    names: 'adminer phpmyadmin mongo-express redis-commander',
    isOptional: true,
    sources: [
      'TimWolla/docker-adminer',
      'phpmyadmin/docker',
      'mongo-express/mongo-express-docker',
      'joeferner/redis-commander/Dockerfile',
    ],
    respondsAfter: '3s',
    data: [],
    builds: { 'rediscommander/redis-commander': redisCommander, 'joeferner/redis-commander': redisCommander },
  },
  'portainer/agent': {
    names: 'portainer/agent',
    isOptional: true,
    sources: ['portainer/agent/build/linux/Dockerfile'],
    respondsAfter: '3s',
    data: [],
  },
  agent: {
    names: 'swarmpit/agent dozzle',
    isOptional: true,
    sources: ['swarmpit/agent/Dockerfile', 'amir20/dozzle/Dockerfile'],
    respondsAfter: '3s',
    data: [],
  },
  portainer: {
    names: 'portainer portainer-ce portainer-ee',
    isOptional: true,
    sources: ['portainer/portainer/build/linux/Dockerfile'],
    respondsAfter: '3s',
    data: ['/data'],
    ...durable,
    dataOptions: '--data',
    builds: {
      'portainer/portainer-ce': {
        entrypoint: ['/portainer'],
        ports: [8000, 9000, 9443],
        volumes: ['/data'],
        // portainer/portainer: api/database/boltdb/db.go.
        lock: { file: 'portainer.db', timeout: 1 },
      },
    },
  },
  registry: {
    names: 'registry',
    sources: ['distribution/distribution-library-image/Dockerfile'],
    respondsAfter: '1s',
    data: ['/var/lib/registry'],
    needsVolume: true,
    dataOptions: 'REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY',
    statelessWith: /REGISTRY_(?:PROXY_REMOTEURL|STORAGE[=_](?:s3|gcs|azure|swift))/i,
    builds: {
      'library/registry': {
        entrypoint: ['/entrypoint.sh'],
        cmd: ['/etc/distribution/config.yml'],
        ports: [5000],
        otherPorts: [5001],
        volumes: ['/var/lib/registry'],
        requestLog: `${commonLog} "" "{agent}"`,
        repositories: '/var/lib/registry/docker/registry/v2/repositories',
        healthTool: 'nc',
        variants: [[/^2\b/, { cmd: ['/etc/docker/registry/config.yml'], otherPorts: [] }]],
      },
    },
  },
  jenkins: {
    names: 'jenkins',
    sources: ['jenkinsci/docker/debian'],
    respondsAfter: '60s',
    data: ['/var/jenkins_home'],
    ...durable,
    dataOptions: 'JENKINS_HOME',
    builds: { 'jenkins/jenkins': { volumes: ['/var/jenkins_home'] } },
  },
  gitea: {
    // Forgejo is a fork of Gitea.
    names: 'gitea forgejo/forgejo',
    sources: ['go-gitea/gitea/Dockerfile', 'go-gitea/gitea/Dockerfile.rootless'],
    respondsAfter: '8s',
    ...durable,
    dataOptions: 'GITEA_WORK_DIR',
    dataOf: [[/^(?:gitea|library|go-gitea|forgejo)\/\w+:.*rootless/, ['/var/lib/gitea']]],
    builds: { 'gitea/gitea': gitea, 'forgejo/forgejo': gitea },
  },
  gitlab: {
    names: 'gitlab gitlab-ce gitlab-ee',
    sources: ['gitlabhq/omnibus-gitlab/docker/Dockerfile'],
    respondsAfter: '240s',
    data: ['/etc/gitlab', '/var/opt/gitlab'],
    ...durable,
    builds: { 'gitlab/gitlab-ce': gitlab, 'gitlab/gitlab-ee': gitlab },
  },
  sonarqube: {
    names: 'sonarqube',
    sources: ['SonarSource/docker-sonarqube/community-build'],
    respondsAfter: '120s',
    data: ['/opt/sonarqube/data'],
    ...durable,
    storedElsewhereWith: /SONAR\w*_JDBC_URL=/,
  },
  keycloak: {
    names: 'keycloak',
    sources: [
      'keycloak/keycloak/quarkus/container/Dockerfile',
      'keycloak/keycloak/docs/guides/server/db.adoc',
    ],
    respondsAfter: '20s',
    data: [],
    ...durable,
    // Without a database server, it keeps its users in a file.
    dataOf: [[/^keycloak\/keycloak:/, ['/opt/keycloak/data/h2']]],
    dataWith: [/(?:KC_DB|--db)(?:[= ](?!dev-file)|[_-]url)|--optimized/i, []],
    builds: {
      'keycloak/keycloak': {
        entrypoint: ['/opt/keycloak/bin/kc.sh'],
        ports: [8080, 8443, 9000],
        healthTool: 'bash',
      },
    },
  },
  vault: {
    names: 'vault',
    sources: ['hashicorp/docker-vault/0.X'],
    respondsAfter: '2s',
    ...durableMember,
    storedElsewhereWith: /VAULT_LOCAL_CONFIG=.*\b(?:consul|s3|gcs|postgresql|mysql)\b/i,
    clientWith: [/(?:^| )agent\b/],
    builds: { 'library/vault': { volumes: ['/vault/file', '/vault/logs'] } },
  },
  consul: {
    names: 'consul',
    sources: ['hashicorp/docker-consul/0.X'],
    respondsAfter: '8s',
    data: ['/consul/data'],
    ...durableMember,
    dataOptions: '-data-dir --data-dir',
    clientWith: [/(?:^| )agent\b/, /server|bootstrap|config/i],
    builds: { 'library/consul': { volumes: ['/consul/data'] } },
  },
};
