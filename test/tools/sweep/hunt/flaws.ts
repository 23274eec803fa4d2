// The flaws that the hunt plants in a sound system. Each comes with its witness.

import { database, machinesOf, onWorkers, proxy, type Service, type System, site } from './system.ts';

export interface Flaw {
  readonly name: string;
  /** The property that it breaks. The flawed system has no other. */
  readonly property: string;
  plant(system: System): System;
  /** Machines, or a zone, whose crash for ten minutes violates the property. Which of several depends on placement. */
  readonly witnesses: readonly string[];
  /** Set if the witness is no single crash. */
  readonly other?: {
    readonly faults: (witness: string) => string;
    /** The caveat of a front end that cannot try it. */
    readonly caveat: string;
  };
  /** The stack check cannot show it: it runs no script, and takes a limit of attempts for a choice. */
  readonly skipsCheck?: true;
  /** A search only crashes machines, and the flaw needs another kind of fault. */
  readonly skipsSearch?: true;
  /** What a run prints if the script's own check fails. Default: that the property is violated. */
  readonly symptom?: string;
  /** Default faults leave the managers their quorum. */
  readonly costsQuorum?: true;
}

const running = 'app_web.running >= 1 within 2m';
const anyWorker = ['worker1', 'worker2', 'worker3'];
const pinned = (machine: string) => ({ placement: { constraints: [`node.hostname == ${machine}`] } });

function withService(system: System, name: string, service: Service | undefined, deploy = {}): System {
  if (service === undefined) throw new Error(`there is no service ${name}`);
  const changed = { ...service, deploy: { ...service.deploy, ...deploy } };
  return { ...system, services: { ...system.services, [name]: changed } };
}

/** With three workers, each of which is a witness. */
const withWeb = (deploy: object) => (system: System) =>
  withService(resized(system, system.managers), 'web', system.services.web, deploy);

function resized(system: System, managers: number): System {
  const { proxy: _, ...services } = system.services;
  return { ...system, managers, workers: 3, zones: {}, services };
}

function webAlone(system: System): System {
  const { web } = system.services;
  return withService({ ...system, services: {}, script: [] }, 'web', web && { ...web, environment: {} });
}

/** `web` alone on three workers, with a script. */
function scripted(deploy: object, ...script: readonly string[]): Flaw['plant'] {
  return (system) => ({ ...withWeb(deploy)(webAlone(system)), script });
}

/** Every front end has to find a flaw that the script shows by itself. */
const withoutFault = { faults: () => 'none', caveat: 'none' };

function withDatabase(system: System, deploy: object): System {
  const { web } = system.services;
  const client = web && { ...web, environment: { DB_HOST: 'db' } };
  return withService(withService(system, 'web', client), 'db', database, deploy);
}

function zoned(system: System, zoneOf: (machine: string) => string): System {
  return { ...system, zones: Object.fromEntries(machinesOf(system).map((name) => [name, zoneOf(name)])) };
}

const pinnedWeb = (property: string): Flaw => ({
  name: `a pinned service, for "${property}"`,
  property,
  plant: withWeb(pinned('worker2')),
  witnesses: ['worker2'],
});

export const flaws: readonly Flaw[] = [
  pinnedWeb(running),
  { ...pinnedWeb('app_web:8080.success >= 50% over 6m'), name: 'an outage beyond the error budget' },
  pinnedWeb('never app_web.running < 1 within 2m'),
  {
    ...pinnedWeb('converged app_web within 3m'),
    plant: (system) => withWeb(pinned('worker2'))(webAlone(system)),
  },
  {
    name: 'no restart',
    property: running,
    plant: withWeb({ replicas: 1, restart_policy: { condition: 'none' } }),
    witnesses: anyWorker,
  },
  {
    name: 'a restart only on failure, which an engine restart is not',
    property: running,
    // Beside a database, the engine would take so long to stop that the task counts as failed.
    plant: (system) =>
      withWeb({ replicas: 1, restart_policy: { condition: 'on-failure' } })(webAlone(system)),
    witnesses: anyWorker,
    other: { faults: (witness) => `daemon-restart ${witness}`, caveat: 'engine-never-restarted' },
  },
  {
    name: 'a limit of restart attempts',
    property: running,
    plant: (system) => withWeb({ replicas: 1, restart_policy: { max_attempts: 4 } })(webAlone(system)),
    witnesses: ['app_web'],
    other: {
      faults: (witness) => [0, 1, 2, 3, 4].map((minute) => `kill ${witness} at ${minute}m`).join('; '),
      caveat: 'restart-attempts',
    },
    skipsCheck: true,
  },
  {
    name: 'a service that must not run twice',
    property: 'app_web.running <= 1',
    plant: (system) => withWeb({ replicas: 1 })(webAlone(system)),
    witnesses: anyWorker,
    other: { faults: (witness) => `isolate ${witness} for 2m`, caveat: 'never-isolated' },
  },
  {
    name: 'two eligible machines, which can fail together',
    property: running,
    plant: (system) =>
      withWeb({ placement: { constraints: [...onWorkers.constraints, 'node.hostname != worker3'] } })(
        resized(webAlone(system), 3),
      ),
    witnesses: ['worker1,worker2'],
    skipsCheck: true,
  },
  {
    name: 'a replacement that crashes after each start',
    property: running,
    plant: (system) => ({
      ...withWeb({ replicas: 1 })(webAlone(system)),
      script: ['lab image shop/web:1 --exit 1 --after 10s'],
    }),
    witnesses: anyWorker,
    skipsCheck: true,
  },
  {
    name: 'data in an anonymous volume of a pinned service',
    property: 'app_db keeps its data',
    plant: (system) =>
      withService(resized(system, system.managers), 'db', { ...database, volumes: [] }, pinned('worker2')),
    witnesses: ['worker2'],
  },
  {
    name: 'a restart delay above the limit',
    property: running,
    plant: withWeb({ replicas: 1, restart_policy: { delay: '3m' } }),
    witnesses: anyWorker,
  },
  {
    name: 'a startup above the limit',
    property: running,
    plant: (system) => ({ ...withWeb({ replicas: 1 })(system), startup: '150s', script: [] }),
    witnesses: anyWorker,
  },
  {
    name: 'one replica for each machine, and no spare',
    property: 'app_web.running >= 3 within 2m',
    plant: withWeb({ replicas: 3, placement: { ...onWorkers, max_replicas_per_node: 1 } }),
    witnesses: anyWorker,
  },
  {
    name: 'a host port on every machine',
    property: 'app_web.running >= 3 within 2m',
    plant: (system) => {
      const { web } = system.services;
      const ports = [{ published: 8080, target: 80, mode: 'host' }];
      return withService(resized(system, system.managers), 'web', web && { ...web, ports }, { replicas: 3 });
    },
    witnesses: anyWorker,
  },
  {
    name: 'a global service that has to keep its count',
    property: 'app_web.running >= 3 within 2m',
    plant: withWeb({ mode: 'global', replicas: undefined }),
    witnesses: anyWorker,
  },
  {
    name: 'data in a local volume',
    property: 'app_db keeps its data',
    plant: (system) => ({ ...withDatabase(resized(system, system.managers), {}), volume: {} }),
    witnesses: anyWorker,
  },
  {
    name: 'data in no volume',
    property: 'app_db keeps its data',
    plant: (system) => withService(resized(system, system.managers), 'db', { ...database, volumes: [] }),
    witnesses: anyWorker,
  },
  {
    name: 'a pinned database behind a service',
    property: 'app_web:8080 responds within 2m',
    plant: (system) => withDatabase(system, pinned('worker3')),
    witnesses: ['worker3'],
  },
  {
    name: 'a pinned proxy',
    property: site,
    plant: (system) => withService(resized(system, 3), 'proxy', proxy, pinned('manager2')),
    witnesses: ['manager2'],
  },
  {
    name: 'a pinned database behind a proxy',
    property: site,
    plant: (system) => withDatabase(withService(resized(system, 3), 'proxy', proxy), pinned('worker3')),
    witnesses: ['worker3'],
  },
  {
    name: 'all replicas in one zone',
    property: running,
    plant: (system) =>
      zoned(resized(system, 5), (name) => (name.startsWith('worker') ? 'w' : `m${name.at(-1)}`)),
    witnesses: ['zone=w'],
  },
  {
    name: 'a majority of the managers in one zone',
    property: 'has quorum within 2m',
    plant: (system) => zoned(resized(system, 3), (name) => (/manager[23]/.test(name) ? 'a' : name)),
    witnesses: ['zone=a'],
    costsQuorum: true,
  },
  {
    name: 'two managers',
    property: 'has quorum within 2m',
    plant: (system) => resized(system, 2),
    witnesses: ['manager2'],
    costsQuorum: true,
  },
  {
    name: 'a service on the only manager',
    property: running,
    plant: (system) => withWeb(pinned('manager1'))(resized(system, 1)),
    witnesses: ['manager1'],
    costsQuorum: true,
  },
  {
    name: 'a pinned database that only the stack file names',
    property: 'app_web:8080 responds within 2m',
    plant: (system) => ({
      ...withDatabase(resized(system, system.managers), pinned('worker3')),
      script: [],
      isBareFile: true,
    }),
    witnesses: ['worker3'],
  },
  {
    name: 'a rolling reboot that waits for the node, and not for its task',
    property: 'app_web.running >= 1 within 20s',
    plant: scripted(
      {
        placement: {
          constraints: [...onWorkers.constraints, 'node.hostname != worker3'],
          max_replicas_per_node: 1,
        },
      },
      'lab image shop/web:1 --start 90s',
      'for node in worker1 worker2; do lab reboot $node; lab wait node $node ready; done',
    ),
    witnesses: ['the script'],
    other: withoutFault,
    skipsCheck: true,
  },
  {
    name: 'a health check that still fails after an update of its retries',
    property: 'eventually converged app_web',
    plant: scripted(
      { update_config: { failure_action: 'continue' } },
      "docker service update -d --health-cmd 'exit 1' --health-interval 5s app_web",
      'sleep 30; docker service update -d --health-retries 5 app_web',
    ),
    witnesses: ['the script'],
    other: withoutFault,
    skipsCheck: true,
  },
  {
    name: 'a pinned service that only the script checks',
    property: 'eventually all converged',
    plant: scripted(pinned('worker2'), 'lab faults begin', "sleep 5m; lab expect 'app_web.running >= 1'"),
    witnesses: ['worker2'],
    symptom: 'expected app_web.running >= 1',
    skipsCheck: true,
  },
  {
    name: 'an update that one failure pauses',
    property: 'eventually image app_web shop/web:2',
    plant: scripted(
      { replicas: 3, update_config: { delay: '20s', monitor: '20s' } },
      'docker service update -d --image shop/web:2 app_web',
    ),
    witnesses: anyWorker,
    other: { faults: (witness) => `restart ${witness} at 15s`, caveat: 'open-obligation' },
    skipsSearch: true,
  },
  {
    name: 'a spare machine on which the image starts slowly',
    property: running,
    plant: scripted(
      { replicas: 1 },
      'docker node update --availability drain worker3; lab wait converged',
      'lab image shop/web:1 --on worker3 --start 5m',
      'docker node update --availability active worker3',
    ),
    witnesses: ['worker1,worker2'],
    other: { faults: (witness) => `crash ${witness} for 10m`, caveat: 'never-moved' },
    skipsCheck: true,
  },
];
