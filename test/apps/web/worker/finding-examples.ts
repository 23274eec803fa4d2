// Projects for each kind of finding, with the failure that its replay has to show. A new kind needs a row here.

import type { FindingName } from '../../../../src/tools/project/load/finding-records.ts';
import type { TrialGroup } from '../../../../src/tools/stack-check/result.ts';
import { postgres } from '../../../tools/stack-check/checks.ts';

export interface Example {
  /** The text of `site/stack.yml`, or several files. */
  readonly files: string | Readonly<Record<string, string>>;
  /** Default: one manager and two workers. */
  readonly settings?: string;
  readonly groups: readonly TrialGroup[];
  /** The symptom in the report. */
  readonly breaks: RegExp;
  /** The full name of the service that it names. Empty for the swarm itself. */
  readonly service: string;
  /** The property that the replay violates first, and what it finds. Absent if no run shows the finding. */
  readonly failure?: RegExp;
}

const services = (...all: readonly string[]) => `services:\n${all.map((each) => `  ${each}\n`).join('')}`;
const on = (machine: string) => `placement: { constraints: [node.hostname == ${machine}] }`;
const onWorkers = 'placement: { constraints: [node.role == worker] }';
const rows = 'volumes: [rows:/var/lib/postgresql/data]';
const volumes = 'volumes: { rows: {} }\n';
const networks = 'networks: { front: {}, back: {} }\n';
const socket = 'volumes: [/var/run/docker.sock:/var/run/docker.sock]';
const check = 'healthcheck: { test: "curl -f localhost", interval: 5s, start_period: 30s }';
const traefik = `proxy: { image: 'traefik:v3.1', command: [--providers.swarm, '--entrypoints.web.address=:80'], ports: ['80:80'], networks: [front], ${socket}, deploy: { placement: { constraints: [node.role == manager] } } }`;
const labels =
  "labels: ['traefik.http.routers.app.rule=Host(`a.example`)', traefik.http.services.app.loadbalancer.server.port=80]";
/** Every update trial updates these too, and `app` fails while `db` is away. */
const bystanders = [`db: { ${postgres}, ${rows}, deploy: { ${on('worker1')} } }`, 'zcache: { image: redis }'];
const app = (keys: string) =>
  `app: { image: example/app:1, ports: ['80:3000'], environment: [DB_HOST=db], ${keys} }`;
const site = `${services('web: { image: app, environment: [DB_HOST=db], networks: [front] }', `db: { ${postgres}, networks: [front] }`)}networks: { front: { external: true } }\n`;

export const examples: Readonly<Record<FindingName, readonly [Example, ...Example[]]>> = {
  'invalid-file': [
    {
      files: {
        'a/stack.yml': services('web: { image: nginx }'),
        'b/stack.yml': services('web: { image: nginx, imag: 1 }'),
      },
      groups: [],
      breaks: /\bb\b/,
      service: '',
    },
  ],
  'never-comes-up': [
    {
      files:
        services(
          `db: { image: 'postgres:18', environment: [POSTGRES_PASSWORD=x], ${rows} }`,
          'web: { image: nginx }',
        ) + volumes,
      groups: [],
      breaks: /^db /,
      service: 'site_db',
      failure: /site_db/,
    },
    {
      files: services(
        'web: { image: nginx, deploy: { replicas: 4, placement: { max_replicas_per_node: 1 } } }',
      ),
      groups: [],
      breaks: /^web /,
      service: 'site_web',
      failure: /^converged site_web/,
    },
  ],
  'network-full': [
    {
      files: `${services('worker: { image: example/worker, networks: [back], deploy: { replicas: 12 } }')}networks: { back: { ipam: { config: [{ subnet: 10.20.0.0/28 }] } } }`,
      groups: [],
      breaks: /^worker /,
      service: 'site_worker',
      failure: /^converged site_worker/,
    },
  ],
  'no-shared-network': [
    {
      files:
        services(
          'api: { image: nginx, environment: [REDIS_HOST=cache], networks: [front] }',
          'cache: { image: redis }',
        ) + networks,
      groups: [],
      breaks: /^api cannot reach cache/,
      service: 'site_api',
      failure: /^site_cache responds from site_api/,
    },
  ],
  'container-name': [
    {
      files: services(
        "web: { image: app, environment: ['API_URL=http://api:5000'] }",
        'orders: { image: app, container_name: api }',
      ),
      groups: [],
      breaks: /^web cannot reach orders/,
      service: 'site_web',
    },
  ],
  'ambiguous-name': [
    {
      files: { 'crm/stack.yml': site, 'shop/stack.yml': site },
      groups: [],
      breaks: /^crm_web /,
      service: 'crm_web',
    },
  ],
  'needs-manager': [
    {
      files: services(`board: { image: dockersamples/visualizer, ${socket}, deploy: { mode: global } }`),
      groups: [],
      breaks: /^board /,
      service: 'site_board',
      failure: /^never tasks site_board 1 worker/,
    },
  ],
  'proxy-ignores-labels': [
    {
      files: services(traefik, `app: { image: nginx, networks: [front], ${labels} }`) + networks,
      groups: [],
      breaks: /no route to app/,
      service: 'site_app',
      failure: /^http:\/\/a.example.*404/,
    },
  ],
  'proxy-cannot-reach': [
    {
      files: services(traefik, `app: { image: nginx, networks: [back], deploy: { ${labels} } }`) + networks,
      groups: [],
      breaks: /^proxy cannot reach app/,
      service: 'site_app',
      failure: /^http:\/\/a.example/,
    },
  ],
  'proxy-wrong-network': [
    {
      files:
        services(traefik, `app: { image: nginx, networks: [front, back], deploy: { ${labels} } }`) + networks,
      groups: [],
      breaks: /wrong network for app/,
      service: 'site_app',
      failure: /^http:\/\/a.example/,
    },
  ],
  'address-fails': [
    {
      files: services("web: { image: nginx, ports: ['8080:8080'] }"),
      groups: [],
      breaks: /web.*8080/,
      service: 'site_web',
      failure: /^site_web responds/,
    },
  ],
  'data-not-in-volume': [
    {
      files: services(`db: { ${postgres} }`, 'web: { image: nginx }'),
      groups: ['new image'],
      breaks: /^db loses its data/,
      service: 'site_db',
      failure: /^site_db keeps its data/,
    },
  ],
  'two-writers': [
    {
      files:
        services(
          `db: { ${postgres}, ${rows}, deploy: { ${on('worker1')}, update_config: { order: start-first } } }`,
          'web: { image: nginx }',
        ) + volumes,
      groups: ['new image'],
      breaks: /two containers of db/,
      service: 'site_db',
      failure: /^never site_db.running >= 2/,
    },
  ],
  'volume-split': [
    {
      files:
        services(
          `app: { image: example/app, volumes: ['rows:/uploads'], deploy: { ${on('worker1')} } }`,
          `thumbs: { image: example/thumbs, volumes: ['rows:/in:ro'], deploy: { ${on('worker2')} } }`,
        ) + volumes,
      groups: [],
      breaks: /^app and thumbs/,
      service: 'site_app',
    },
  ],
  'data-swapped': [
    {
      files:
        services(
          "etcd: { image: quay.io/coreos/etcd, hostname: 'e{{.Task.Slot}}', volumes: ['rows:/state'], deploy: { replicas: 2, placement: { max_replicas_per_node: 1 } } }",
        ) + volumes,
      settings: 'managers: 1\nworkers: 1',
      groups: ['power cut'],
      breaks: /etcd/,
      service: 'site_etcd',
    },
  ],
  'data-left-behind': [
    {
      files:
        services(
          "web: { image: nginx, ports: ['8080:80'], environment: [DB_HOST=db], deploy: { replicas: 2 } }",
          `db: { ${postgres}, ${rows} }`,
          'cache: { image: redis }',
        ) + volumes,
      settings: 'managers: 3\nworkers: 3',
      groups: ['new image'],
      breaks: /^db starts without its data/,
      service: 'site_db',
      failure: /^site_db keeps its data/,
    },
  ],
  'replicas-diverge': [
    {
      files: services(
        'cache: { image: redis, deploy: { replicas: 2 } }',
        'api: { image: nginx, environment: [REDIS_HOST=cache] }',
      ),
      groups: [],
      breaks: /cache/,
      service: 'site_cache',
      failure: /^never site_cache.running >= 2/,
    },
  ],
  'out-of-memory': [
    {
      files: services(
        'search: { image: example/search, deploy: { resources: { limits: { memory: 512M } } } }',
      ),
      settings: 'managers: 1\nworkers: 1\nimages: { example/search: { memory: 2G } }',
      groups: [],
      breaks: /search/,
      service: 'site_search',
      failure: /site_search.*137/,
    },
  ],
  'promise-broken': [
    {
      files: services(`web: { image: nginx, deploy: { ${onWorkers} } }`, 'zcache: { image: redis }'),
      settings: 'managers: 1\nworkers: 2\nproperties: [web.running >= 1]',
      groups: ['new image'],
      breaks: /web.running >= 1/,
      service: 'site_web',
      failure: /^site_web.running >= 1:/,
    },
  ],
  'members-apart': [
    {
      files: services(
        "peer: { image: nginx, environment: [PEERS=tasks.peer], healthcheck: { test: 'true', interval: 1s } }",
      ),
      groups: [],
      breaks: /peer/,
      service: 'site_peer',
    },
  ],
  'no-majority': [
    {
      files: services('web: { image: nginx }'),
      settings: 'managers: 2\nworkers: 1',
      groups: ['machine lost'],
      breaks: /quorum/,
      service: '',
      failure: /^has quorum/,
    },
  ],
  'never-back': [
    {
      files: services(
        `web: { image: nginx, deploy: { ${onWorkers}, restart_policy: { condition: on-failure } } }`,
      ),
      groups: ['engine restart'],
      breaks: /^web /,
      service: 'site_web',
      failure: /^site_web.running >= 1 within/,
    },
  ],
  'machine-tied': [
    {
      files: services(`web: { image: nginx, deploy: { ${on('worker1')} } }`),
      groups: ['machine drained'],
      breaks: /^web /,
      service: 'site_web',
      failure: /^site_web.running >= 1 within/,
    },
    {
      files: services(
        `app: { image: example/app, volumes: ['/srv/app/uploads:/app/uploads'], deploy: { ${onWorkers} } }`,
      ),
      groups: ['machine lost'],
      breaks: /^app /,
      service: 'site_app',
      failure: /^never failed site_app.*bind source path does not exist/,
    },
  ],
  'no-room': [
    {
      files: services(
        ...['a', 'b'].map(
          (name) =>
            `${name}: { image: example/app, deploy: { ${onWorkers}, resources: { reservations: { memory: 5G } } } }`,
        ),
      ),
      groups: ['machine lost'],
      breaks: /^a /,
      service: 'site_a',
      failure: /^site_a.running >= 1 within/,
    },
  ],
  'update-stuck': [
    {
      files: services(
        `front: { image: nginx, ports: [{ target: 80, published: 80, mode: host }], deploy: { replicas: 2, ${onWorkers}, update_config: { order: start-first } } }`,
        'zcache: { image: redis }',
      ),
      groups: ['new image'],
      breaks: /update of front/,
      service: 'site_front',
      failure: /^converged site_front/,
    },
  ],
  'bad-image-spreads': [
    {
      files:
        services(
          app(`${check}, deploy: { replicas: 2, update_config: { failure_action: continue } }`),
          ...bystanders,
        ) + volumes,
      groups: ['bad image'],
      breaks: /bad image.* app/,
      service: 'site_app',
      failure: /^site_app.running >= 1 within/,
    },
  ],
  'update-loses': [
    {
      files:
        services(app('deploy: { replicas: 2, update_config: { order: start-first } }'), ...bystanders) +
        volumes,
      groups: ['new image'],
      breaks: /^app loses requests for [\d.]+ s during an update/,
      service: 'site_app',
      failure: /^site_app.success = 100%.*Failed to connect/,
    },
  ],
  'stale-addresses': [
    {
      files:
        services(
          traefik,
          `app: { image: nginx, networks: [front], ${check}, deploy: { replicas: 2, ${labels} } }`,
        ) + networks,
      groups: ['new image'],
      breaks: /^http:\/\/a.example fails .* app/,
      service: 'site_app',
      failure: /^http:\/\/a.example.success = 100%/,
    },
  ],
  'loss-silences': [
    {
      files: services(
        `web: { image: nginx, ports: ['80:80'], deploy: { ${onWorkers}, restart_policy: { delay: 150s } } }`,
      ),
      groups: ['machine lost'],
      breaks: /^web loses/,
      service: 'site_web',
      failure: /^site_web.running >= 1 within/,
    },
  ],
};
