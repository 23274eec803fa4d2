// Systems that survive the loss of any machine that faults may hit, by construction, and their files.

import fc from 'fast-check';
import { stringify } from 'yaml';

export interface Service {
  readonly image: string;
  readonly deploy: Record<string, unknown>;
  readonly [key: string]: unknown;
}

export interface System {
  readonly managers: number;
  readonly workers: number;
  /** The zone of each machine; none if it is empty. */
  readonly zones: Readonly<Record<string, string>>;
  readonly services: Readonly<Record<string, Service>>;
  /** How the volume of the database is declared. */
  readonly volume: object;
  /** How long the image of `web` takes to respond. */
  readonly startup: string;
  /** What runs once the stack is deployed. */
  readonly script: readonly string[];
  readonly properties: readonly string[];
  /** Its settings name no needs, and `plans` gets only its stack file. It has neither a script nor zones. */
  readonly isBareFile?: true;
}

export const onWorkers = { constraints: ['node.role == worker'] };
const rollback = { failure_action: 'rollback' };
export const site = 'http://shop.example responds within 2m';

export const database: Service = {
  image: 'postgres:16',
  environment: { POSTGRES_PASSWORD: 'secret' },
  volumes: ['rows:/var/lib/postgresql/data'],
  deploy: { placement: onWorkers, update_config: rollback },
};

export const proxy: Service = {
  image: 'traefik:v3.7',
  command: [
    '--providers.swarm.network=app_default',
    '--providers.swarm.exposedByDefault=false',
    '--entrypoints.web.address=:80',
  ],
  ports: ['80:80'],
  volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
  deploy: { mode: 'global', update_config: rollback, placement: { constraints: ['node.role == manager'] } },
};

const routingLabels = [
  'traefik.enable=true',
  'traefik.swarm.lbswarm=true',
  'traefik.http.routers.shop.rule=Host(`shop.example`)',
  'traefik.http.services.shop.loadbalancer.server.port=80',
];

/** It repeats an update that a fault has refused. */
const deployScript = [
  'lab faults begin',
  'until docker service update -d --image shop/web:2 app_web; do sleep 5; done',
];

/** An isolated task still gets requests, and fails them without its database. So a system with one has none of these. */
const aboutRequests = ['app_web:8080 responds within 2m', 'app_web:8080.success >= 50% over 6m'];

const aboutTasks = [
  'app_web.running >= 1 within 2m',
  'never app_web.running < 1 within 2m',
  'tasks app_web 2 within 3m',
];

/** An update waits for ever for a task that it has put on a lost machine, so a system with a script has none of these. */
const aboutUpdates = ['converged app_web within 3m', 'eventually all converged'];

export function machinesOf({ managers, workers }: Pick<System, 'managers' | 'workers'>): readonly string[] {
  const names = (role: string, length: number) => Array.from({ length }, (_, i) => `${role}${i + 1}`);
  return [...names('manager', managers), ...names('worker', workers)];
}

export const soundSystems: fc.Arbitrary<System> = fc
  .record({
    managers: fc.integer({ min: 1, max: 5 }),
    workers: fc.integer({ min: 3, max: 4 }),
    hasZones: fc.boolean(),
    hasProxy: fc.boolean(),
    hasDatabase: fc.boolean(),
    hasScript: fc.boolean(),
    convergence: fc.subarray(aboutUpdates, { maxLength: 1 }),
    tasks: fc.constantFrom(...aboutTasks),
    requests: fc.subarray(aboutRequests, { maxLength: 1 }),
  })
  .map(({ managers, hasZones, hasDatabase, hasScript, ...more }) => {
    // Default faults hit a minority of the machines, which must leave a worker.
    const workers = Math.max(more.workers, managers);
    const hasProxy = more.hasProxy && managers >= 3;
    // With four managers, one of three zones has half of them.
    const zoned = hasZones && [3, 5].includes(managers) ? machinesOf({ managers, workers }) : [];
    const web: Service = {
      image: 'shop/web:1',
      ports: ['8080:80'],
      environment: hasDatabase ? { DB_HOST: 'db' } : {},
      deploy: {
        replicas: 2,
        placement: onWorkers,
        update_config: rollback,
        labels: routingLabels,
      },
    };
    return {
      managers,
      workers,
      zones: Object.fromEntries(zoned.map((name) => [name, 'cab'.charAt(Number(name.at(-1)) % 3)])),
      services: { web, ...(hasDatabase && { db: database }), ...(hasProxy && { proxy }) },
      volume: { driver_opts: { type: 'nfs', o: 'addr=192.0.2.1', device: ':/rows' } },
      startup: '2s',
      script: hasScript ? deployScript : [],
      properties: [
        more.tasks,
        ...(hasDatabase ? [] : more.requests),
        ...(hasScript ? [] : more.convergence),
        ...(managers >= 3 ? ['has quorum within 2m'] : []),
        ...(hasDatabase ? ['app_db keeps its data'] : []),
        // A proxy that is cut off still gets requests, and fails them. Its manager can take two minutes to rejoin.
        ...(hasProxy ? ['eventually http://shop.example responds within 4m'] : []),
      ],
    };
  });

/** A project, and a script that starts from it. */
export function filesOf(system: System): Readonly<Record<string, string>> {
  const { managers, workers, zones, services, volume, startup, script, properties } = system;
  const image = { responds_after: startup, stops_in: '200ms', healthcheck: true, retries_connections: true };
  const needs = { web: 'db' in services ? ['db'] : [] };
  const labels = Object.entries(zones).map(
    ([name, zone]) => `docker node update --label-add zone=${zone} ${name}`,
  );
  const plain = { aliasDuplicateObjects: false };
  return {
    'app.yml': stringify({ services, volumes: { rows: volume } }, plain),
    'swarmlab.yml': stringify({
      stacks: { app: 'app.yml' },
      managers,
      workers,
      images: { 'shop/web': image, postgres: { responds_after: '3s' }, traefik: { responds_after: '1s' } },
      ...(!system.isBareFile && { needs }),
      properties,
      // With the race extra-slot, a bad image reaches both replicas. That finding would hide a missed flaw.
      accept: [
        { finding: 'bad-image-spreads', service: 'web', reason: 'only faults of machines are planted' },
      ],
    }),
    'deploy.sh': ['true', ...labels, ...script].join('\n'),
  };
}
