// Properties of services under random user actions and faults. During the run all invariants are checked:
// reservations, host ports, per-node limits, parallelism, task states and record removal. Once the swarm has
// settled: one task per node for global services, history within its limit, jobs within their bounds, and
// nothing left of removed services.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import type { MachineShape } from '../../../src/simulation/cluster/shape.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { watchInvariants } from '../../../src/simulation/invariants/harness/watch.ts';
import { matches, parseConstraints } from '../../../src/simulation/model/constraint.ts';
import { volumeSpec } from '../../../src/simulation/model/defaults.ts';
import { millisecond, minute, second } from '../../../src/simulation/model/duration.ts';
import { CallFailure } from '../../../src/simulation/model/failure.ts';
import type { Service, Task } from '../../../src/simulation/model/objects.ts';
import type { Mount, ServiceMode, ServiceSpec } from '../../../src/simulation/model/spec.ts';
import { isTerminal, TaskState } from '../../../src/simulation/model/state.ts';
import type { Reader } from '../../../src/simulation/store/reader.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { portConfig, serviceSpec } from '../model/specs.ts';
import { Client } from './client.ts';

const images = ['good', 'slow', 'crashing', 'late', 'stubborn', 'ending'] as const;
const names = ['web', 'db', 'log', 'job'] as const;
const hosts = ['manager1', 'manager2', 'manager3', 'worker1', 'worker2', 'worker3'] as const;

const image = fc.constantFrom(...images);
const name = fc.constantFrom(...names);
const host = fc.constantFrom(...hosts);
const few = fc.integer({ min: 0, max: 5 });

const service = fc.record({
  name,
  image,
  mode: fc.oneof(
    { weight: 3, arbitrary: few.map((replicas): ServiceMode => ({ kind: 'replicated', replicas })) },
    { weight: 2, arbitrary: fc.constant<ServiceMode>({ kind: 'global' }) },
    fc
      .record({ totalCompletions: few, maxConcurrent: fc.integer({ min: 1, max: 3 }) })
      .map((counts): ServiceMode => ({ kind: 'replicated-job', ...counts })),
    fc.constant<ServiceMode>({ kind: 'global-job' }),
  ),
  takes: fc.constantFrom(
    'nothing',
    'nothing',
    'CPUs',
    'memory',
    'a gpu',
    'a host port',
    'one place',
    'a disk',
  ),
  zone: fc.constantFrom('', 'node.labels.zone == a', 'node.labels.zone != a'),
  parallelism: fc.integer({ min: 0, max: 2 }),
  order: fc.constantFrom('stop-first' as const, 'start-first' as const),
  onFailure: fc.constantFrom('pause' as const, 'continue' as const, 'rollback' as const),
  attempts: fc.constantFrom(0, 0, 2),
});
type ServiceDraw = typeof service extends fc.Arbitrary<infer Value> ? Value : never;

const deed = fc.oneof(
  service.map((draw) => ({ does: 'create', draw }) as const),
  fc.record({ does: fc.constant('image' as const), name, image }),
  fc.record({ does: fc.constant('parallelism' as const), name, parallelism: fc.integer({ min: 0, max: 3 }) }),
  fc.record({ does: fc.constant('scale' as const), name, count: few }),
  fc.record({ does: fc.constant('rollback' as const), name }),
  fc.record({ does: fc.constant('remove' as const), name }),
  fc.record({
    does: fc.constant('availability' as const),
    host,
    availability: fc.constantFrom('active' as const, 'pause' as const, 'drain' as const),
  }),
  fc.record({ does: fc.constant('zone' as const), host, zone: fc.constantFrom('a', 'b') }),
  fc.record({
    does: fc.constant('volume' as const),
    availability: fc.constantFrom('active' as const, 'drain' as const),
  }),
  fc.record({ does: fc.constant('kill' as const), host, pick: fc.nat(5) }),
  fc.record({ does: fc.constant('crash' as const), host }),
  fc.record({ does: fc.constant('restart' as const), host }),
  fc.record({ does: fc.constant('isolate' as const), host }),
  fc.record({ does: fc.constant('heal' as const) }),
);
type Deed = typeof deed extends fc.Arbitrary<infer Value> ? Value : never;

const trial = fc.record({
  seed: fc.nat(1_000_000),
  managers: fc.constantFrom(1, 1, 3),
  historyLimit: fc.integer({ min: 1, max: 3 }),
  services: fc.uniqueArray(service, { minLength: 1, maxLength: 4, selector: (draw) => draw.name }),
  deeds: fc.array(
    fc.record({
      after: fc.oneof(fc.nat(500), fc.nat(5_000), fc.nat(30_000)),
      deed,
    }),
    { maxLength: 20, size: 'max' },
  ),
});
type Trial = typeof trial extends fc.Arbitrary<infer Value> ? Value : never;

function specOf(draw: ServiceDraw): ServiceSpec {
  const isJob = draw.mode.kind.endsWith('job');
  const disk: Mount = {
    type: 'cluster',
    source: 'group:disks',
    target: '/data',
    readOnly: false,
    driver: '',
    options: [],
  };
  return serviceSpec({
    name: draw.name,
    image: draw.image,
    mode: draw.mode,
    container: { mounts: draw.takes === 'a disk' ? [disk] : [] },
    placement: {
      constraints: draw.zone === '' ? [] : [draw.zone],
      maxReplicas: draw.takes === 'one place' ? 1 : 0,
    },
    reservations: {
      nanoCpus: draw.takes === 'CPUs' ? 3e9 : 0,
      memoryBytes: draw.takes === 'memory' ? 5 * 1024 ** 3 : 0,
      generic: draw.takes === 'a gpu' ? [{ kind: 'gpu', value: 1 }] : [],
    },
    endpoint: {
      ports:
        draw.takes === 'a host port'
          ? [portConfig({ targetPort: 80, publishedPort: 80, publishMode: 'host' })]
          : [],
    },
    restart: { condition: isJob ? 'on-failure' : 'any', delay: 2 * second, maxAttempts: draw.attempts },
    ...(!isJob && {
      update: { parallelism: draw.parallelism, order: draw.order, failureAction: draw.onFailure },
    }),
  });
}

function stage({ seed, managers, historyLimit, services }: Trial): Swarm {
  const machines = [
    ...Array.from(
      { length: managers },
      (_, i): MachineShape => ({ name: `manager${i + 1}`, role: 'manager' }),
    ),
    ...[1, 2, 3].map(
      (i): MachineShape => ({
        name: `worker${i}`,
        role: 'worker',
        labels: [['zone', i === 1 ? 'a' : 'b']],
        generic: [{ kind: 'gpu', value: i }],
      }),
    ),
  ];
  const swarm = Swarm.create(`services-${seed}`, { machines });
  watchInvariants(swarm);
  swarm.scriptImage('slow', {
    pull: { kind: 'time', time: 15 * second },
    start: { kind: 'time', time: 4 * second },
  });
  swarm.scriptImage('crashing', { run: { kind: 'exit', after: 3 * second, code: 1 } });
  swarm.scriptImage('late', { run: { kind: 'exit', after: 20 * second, code: 1 } });
  swarm.scriptImage('stubborn', { stop: { kind: 'ignore' } });
  swarm.scriptImage('ending', { run: { kind: 'exit', after: 5 * second, code: 0 } });
  assembleSwarm(swarm);
  const client = new Client(swarm, 'manager1');
  client.updateCluster((spec) => ({ ...spec, taskHistoryLimit: historyLimit }));
  const disks = {
    driver: 'disks',
    group: 'disks',
    sharing: 'all',
    driverOptions: [['stage', '2s']],
  } as const;
  client.createVolume(volumeSpec({ name: 'one', ...disks }));
  client.createVolume(volumeSpec({ name: 'many', ...disks, scope: 'multi' }));
  for (const draw of services) client.createService(specOf(draw));
  return swarm;
}

/** Rejected and impossible actions are skipped. */
function act(swarm: Swarm, step: Deed): void {
  if ('host' in step && swarm.machines.every((machine) => machine.name !== step.host)) return;
  const at = swarm.leader() ?? 'manager1';
  const client = new Client(swarm, at);
  try {
    switch (step.does) {
      case 'create':
        client.createService(specOf(step.draw));
        break;
      case 'image':
        client.updateService(step.name, ({ task, ...spec }) => ({
          ...spec,
          task: { ...task, container: { ...task.container, image: step.image } },
        }));
        break;
      case 'parallelism':
        client.updateService(step.name, (spec) => ({
          ...spec,
          ...(spec.update && { update: { ...spec.update, parallelism: step.parallelism } }),
        }));
        break;
      case 'scale':
        client.updateService(step.name, (spec) => ({ ...spec, mode: scaled(spec.mode, step.count) }));
        break;
      case 'rollback':
        client.rollbackService(step.name);
        break;
      case 'remove':
        client.removeService(step.name);
        break;
      case 'availability':
        client.updateNode(step.host, (spec) => ({ ...spec, availability: step.availability }));
        break;
      case 'zone':
        client.updateNode(step.host, (spec) => ({ ...spec, labels: [['zone', step.zone]] }));
        break;
      case 'volume':
        client.updateVolume('many', (spec) => ({ ...spec, availability: step.availability }));
        break;
      case 'kill': {
        const containers = [...(swarm.memoryOf(step.host)?.agent?.containers.values() ?? [])];
        const victim = containers[step.pick % Math.max(containers.length, 1)];
        if (victim !== undefined) swarm.postCommand(step.host, { kind: 'node.kill', taskId: victim.taskId });
        break;
      }
      case 'crash':
      case 'restart':
        swarm.fault({ kind: step.does, host: step.host });
        break;
      case 'isolate': {
        const others = swarm.machines.map((machine) => machine.name).filter((other) => other !== step.host);
        swarm.fault({ kind: 'partition', groups: [[step.host], others] });
        break;
      }
      case 'heal':
        swarm.fault({ kind: 'heal' });
    }
  } catch (error) {
    if (!(error instanceof CallFailure)) throw error;
  }
}

function scaled(mode: ServiceMode, count: number): ServiceMode {
  if (mode.kind === 'replicated') return { kind: 'replicated', replicas: count };
  return mode.kind === 'replicated-job' ? { ...mode, totalCompletions: count } : mode;
}

/** Clears all faults, makes every image work, and waits until the store stops changing. */
function calm(swarm: Swarm): Reader {
  swarm.fault({ kind: 'heal' });
  for (const { name: machine } of swarm.machines) swarm.fault({ kind: 'restart', host: machine });
  for (const each of ['slow', 'crashing', 'late', 'stubborn']) swarm.scriptImage(each, {});
  // A non-job service whose image exits by itself never settles.
  swarm.scriptImage('ending', {});
  // A manager that returns can depose the leader, when its connections recover up to 53 s later (R-R232).
  swarm.advance(2 * minute);
  if (!swarm.runUntil(() => swarm.leader() !== undefined, 2 * minute)) throw new Error('nobody leads');
  const client = new Client(swarm, swarm.leader() ?? '');
  for (const { id, spec } of client.nodes().nodes) {
    if (spec.availability !== 'active') client.updateNode(id, (old) => ({ ...old, availability: 'active' }));
  }
  let version = -1;
  for (let waited = 0; swarm.state()?.list('task') !== undefined && waited < 60; waited++) {
    const store = swarm.managerOf(swarm.leader() ?? '')?.store.version ?? 0;
    if (store === version) break;
    version = store;
    swarm.advance(minute);
  }
  const state = swarm.state();
  if (state === undefined) throw new Error('no manager runs');
  return state;
}

const isLive = ({ desiredState, status }: Task): boolean =>
  desiredState <= TaskState.Running && !isTerminal(status.state);

/**
 * Eligible nodes on which a global service does not have exactly one live task, and ineligible nodes that
 * have any. A node may have none if the restart attempts are used up (R-O111), and one extra if a start-first
 * update has stopped halfway or waits for room next to the old task (O-E67, O-E97). Each further update leaves
 * another task waiting, because old tasks are stopped only once a new one runs (R-O80).
 */
function misplaced(state: Reader, { id, spec, updateStatus }: Service): string[] {
  const mayLack = (spec.task.restart?.maxAttempts ?? 0) > 0;
  const mayDouble = spec.update?.order === 'start-first' && !updateStatus?.state.endsWith('completed');
  const constraints = parseConstraints(spec.task.placement.constraints);
  return state.list('node').flatMap((node) => {
    const tasks = state.tasksOfNode(node.id).filter((task) => task.serviceId === id && isLive(task));
    const live = tasks.length;
    const waiting = tasks.filter(({ status }) => status.state === TaskState.Pending).length;
    const wanted = matches(constraints, node) ? 1 : 0;
    const least = mayLack ? 0 : wanted;
    const most = mayDouble ? (1 + Math.max(1, waiting)) * wanted : wanted;
    return live >= least && live <= most
      ? []
      : [`${spec.name}: ${live} of ${wanted} on ${node.description?.hostname}`];
  });
}

/** Slots and nodes that keep more tasks than they may. */
function overlong(state: Reader, { id, spec }: Service, historyLimit: number): string[] {
  const attempts = spec.task.restart?.maxAttempts ?? 0;
  const limit = attempts > 0 ? attempts + 1 : historyLimit;
  const places = new Map<string, Task[]>();
  for (const task of state.tasksOfService(id)) {
    const place = `${task.slot}/${task.slot === 0 ? task.nodeId : ''}`;
    places.set(place, [...(places.get(place) ?? []), task]);
  }
  return [...places]
    .filter(([, tasks]) => tasks.length > Math.max(limit, tasks.filter(isLive).length))
    .map(([place, tasks]) => `${spec.name}: ${tasks.length} at ${place}`);
}

/** Jobs that currently exceed their concurrency limit. */
function hurried(state: Reader): string[] {
  return state.list('service').flatMap(({ id, spec: { name: job, mode }, jobStatus }) => {
    if (mode.kind !== 'replicated-job') return [];
    const current = state.tasksOfService(id).filter((task) => task.jobIteration === jobStatus?.iteration);
    const active = current.filter(
      (task) => task.desiredState <= TaskState.Complete && !isTerminal(task.status.state),
    );
    const complete = current.filter(({ status }) => status.state === TaskState.Complete);
    const allowed = active.length <= mode.maxConcurrent && complete.length <= mode.totalCompletions;
    return allowed ? [] : [`${job}: ${active.length} at a time, ${complete.length} complete`];
  });
}

it('under random actions and faults, services stay within their bounds and converge', inBothTiers, () => {
  fc.assert(
    fc.property(trial, (drawn) => {
      const swarm = stage(drawn);
      const termOf = () => swarm.managerOf(swarm.leader() ?? '')?.raft.term;
      const term = termOf();
      for (const { after, deed: step } of drawn.deeds) {
        swarm.advance(after * millisecond);
        act(swarm, step);
        const now = swarm.state();
        if (now !== undefined) expect(hurried(now)).toEqual([]);
      }
      const state = calm(swarm);
      expect(hurried(state)).toEqual([]);
      const services = new Map(state.list('service').map((each) => [each.id, each]));
      // Nothing is left of what was removed: no task in the store, no container on a machine.
      const left = state.list('task').filter(({ serviceId }) => !services.has(serviceId));
      expect(left.map(({ id }) => id)).toEqual([]);
      const known = new Set(state.list('task').map(({ id }) => id));
      for (const { name: machine } of swarm.machines) {
        const containers = [...(swarm.memoryOf(machine)?.agent?.containers.keys() ?? [])];
        expect(containers.filter((id) => !known.has(id))).toEqual([]);
      }
      for (const each of services.values()) {
        // The harmful side of this race leaves two tasks on a node (R-O96).
        const hasLeftovers = swarm.world.races.lastHarm('leftover-tasks', each.spec.name) !== undefined;
        if (each.spec.mode.kind === 'global' && !hasLeftovers) expect(misplaced(state, each)).toEqual([]);
        // History that a leader change fails to trim stays (R-O30); the history of jobs is kept (R-O28).
        const kept = each.jobStatus !== undefined || termOf() !== term;
        if (!kept) expect(overlong(state, each, drawn.historyLimit)).toEqual([]);
      }
    }),
    { numRuns: caseCount(3, 25) },
  );
});
