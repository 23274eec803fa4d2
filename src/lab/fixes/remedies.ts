// The table of remedies: changes to a service's spec, such as one more replica. Each row has a precondition, the edit
// and its drawback. Reports, the stack check and `lab explain` each choose and test rows, and explain/future/harm.ts
// decides whether one does harm. Remedies that need the record of a run are in explain/future/, and those that need the
// text of a stack file are in stack-check/remedies/.

import type { CountedFailure } from '../../simulation/cluster/waits.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import { defaultRestartDelay, defaultStopGracePeriod } from '../../simulation/model/defaults.ts';
import { second } from '../../simulation/model/duration.ts';
import { type RaceName, races } from '../../simulation/model/races.ts';
import type { PortConfig, Resources, ServiceSpec } from '../../simulation/model/spec.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { distinctBy } from '../base/groups.ts';
import { quoted } from '../base/shell-words.ts';
import { timeText } from '../base/time.ts';
import { count } from '../base/wording.ts';
import type { Typo } from '../observe/cause/cause.ts';
import type { MemoryUser } from '../observe/cause/lacks.ts';
import { allEdits, edits, type SpecEdit } from './catalogue.ts';
import { fileChanges } from './forms.ts';
import { unknownTest } from './health-tests.ts';
import { mebibyte, type ProgramNeeds, roundUp, startPeriodFor, usualValues } from './values.ts';

/** What a caller knows about a service beyond its spec. The defaults allow every remedy, so that a test run decides. */
export interface ServiceFacts extends ProgramNeeds {
  /** The service's name as the user wrote it. */
  readonly name: string;
  /** Whether a new container can run beside the old one. */
  readonly canOverlap: boolean;
  /** Whether a second container on the same files can corrupt them. */
  readonly needsOwnFiles: boolean;
  /** The minor version of its stack file, which decides what keys the file may have. */
  readonly fileVersion: number;
}

interface Subject extends ServiceFacts {
  readonly spec: ServiceSpec;
  /** Zero unless the service is replicated. */
  readonly replicas: number;
}

/** The description of a remedy as plain data, which a message catalogue can render in any language. */
export interface RemedyDescription {
  readonly name: RemedyName;
  /** An imperative clause, such as `give web 2 replicas`. */
  readonly action: string;
  /** The cost of the remedy: a verb phrase that can follow "..., which" or "The change". */
  readonly drawback?: string | undefined;
  /** The name or the command that a translation must contain. */
  readonly detail?: string;
}

interface Row extends Omit<RemedyDescription, 'name'> {
  readonly edit: SpecEdit;
  /** Set if the remedy can have an effect although no setting changes. */
  readonly mayKeepSettings?: true;
}

export interface Remedy extends Row, RemedyDescription {
  readonly spec: ServiceSpec;
}

type Rollout = 'update' | 'rollback';

const table = {
  // Replicas and placement
  oneMoreReplica: ({ name, replicas }) =>
    replicas > 0 && { action: `give ${name} ${replicas + 1} replicas`, edit: edits.replicas(replicas + 1) },
  scaleUp: () => ({ action: 'scale the service up', edit: edits.replicas(1) }),
  /** @param placed how many tasks the swarm has room for. The remedy halves that, to leave room for an update */
  scaleDown: (_, placed: number) =>
    placed > 1 && { action: 'scale the service down', edit: edits.replicas(Math.floor(placed / 2)) },
  global: ({ name, replicas }) =>
    replicas > 0 && {
      action: `run ${name} on every machine instead of ${count(replicas, 'replica')}`,
      edit: edits.global(),
      drawback: 'means removing the service first',
    },
  onePerNode: ({ name, replicas, spec, fileVersion }) =>
    replicas > 1 &&
    spec.task.placement.maxReplicas === 0 &&
    fileVersion >= 8 && {
      action: `limit ${name} to one replica per node`,
      edit: edits.replicasPerNode(1),
      drawback: 'needs a node for each replica',
    },
  /** @param nodes how many nodes can take its tasks */
  morePerNode({ name, replicas, spec }, nodes: number) {
    const { maxReplicas } = spec.task.placement;
    const limit = Math.max(maxReplicas + 1, nodes > 0 ? Math.ceil(replicas / nodes) : 0);
    return (
      maxReplicas > 0 && {
        action: `allow ${limit} replicas of ${name} per node`,
        edit: edits.replicasPerNode(limit),
        drawback: 'lets one lost node take more of them',
      }
    );
  },
  /** @param label such as `node.labels.zone` */
  spread: ({ name, replicas }, label: string) =>
    replicas > 1 && { action: `spread ${name} by ${label}`, edit: edits.spread(label) },
  /** Also forces an update, because only new tasks follow a preference. */
  correctPreference: (_, written: string, meant: string) => ({
    action: 'correct the preference',
    edit: allEdits(edits.correctPreference(written, meant), edits.force()),
  }),
  correctConstraints: ({ name }, typos: readonly Typo[]) => ({
    action: `correct the constraint of ${name}`,
    edit: allEdits(...typos.map(({ written, meant = written }) => edits.correctConstraint(written, meant))),
  }),
  removeConstraints: (_, constraints: readonly string[]) => ({
    action: 'remove the constraint',
    edit: edits.removeConstraints(...constraints),
  }),
  /** @param key such as `node.hostname`, or the label of a zone */
  unpin: ({ name, spec }, key: string) => ({
    action: `let ${name} run ${key === 'node.hostname' ? 'on other machines' : 'elsewhere too'}`,
    edit: edits.removeConstraints(...equalitiesOn(key, spec)),
  }),
  pin: (subject, machine: string) =>
    equalitiesOn('node.hostname', subject.spec).length === 0 && pin(subject, machine, 'one machine'),
  /** @param constraint default: a constraint on the machine's host name */
  pinToData: (subject, machine: string, constraint?: string) =>
    pin(subject, machine, 'the machine with its data', constraint),
  // `onManagers` and `offManagers` skip global services, which would no longer cover all machines.
  onManagers: ({ name, replicas }) =>
    replicas > 0 && {
      action: `keep ${name} on the managers`,
      edit: edits.addConstraints('node.role==manager'),
    },
  offManagers: ({ name, replicas }) =>
    replicas > 0 && {
      action: `keep ${name} off the managers`,
      edit: edits.addConstraints('node.role==worker'),
    },

  // Resources, data and networks
  moreMemory({ name, spec, memoryBytes }) {
    let limit = 2 * spec.task.limits.memoryBytes;
    if (limit === 0) return false;
    while (limit <= memoryBytes) limit *= 2;
    return { action: `raise the memory limit of ${name}`, edit: edits.memoryLimit(limit) };
  },
  reserveMemory: ({ name, spec }, used: number) =>
    spec.task.reservations.memoryBytes < used && {
      action: `reserve the memory that ${name} uses`,
      edit: edits.reservations({ memoryBytes: roundUp(used, mebibyte) }),
      drawback: 'leaves a task pending when no machine has room',
      detail: name,
    },
  /** Never lowers the memory reservation below what the program uses. */
  lowerReservation: ({ name, spec, memoryBytes }, fitting: Resources | undefined) =>
    fitting !== undefined &&
    fitting.memoryBytes >= Math.min(memoryBytes, spec.task.reservations.memoryBytes) && {
      action: `lower the reservation of ${name}`,
      edit: edits.reservations(fitting),
      drawback: 'overloads a machine if its tasks need more',
    },
  volume: ({ name }, target: string, source: string = `${name}-data`) => ({
    action: `keep the data of ${name} in a volume`,
    edit: edits.volume(source, target),
    drawback: `starts ${name} empty once: back up its data before the change and restore it afterwards`,
    detail: name,
  }),
  /** For a server that names its data after its host. */
  fixedHostname: ({ name }) => ({
    action: `give ${name} a fixed hostname`,
    edit: edits.hostname(name.replace(/[_.]/g, '-')),
    drawback: `starts ${name} empty once: back up its data before the change and restore it afterwards`,
    detail: name,
  }),
  ingress: ({ name }) => ({
    action: `publish the ports of ${name} through the routing mesh`,
    edit: edits.ports((port) => ({ ...port, publishMode: 'ingress' })),
    drawback: 'hides the addresses of clients',
  }),
  /** Replaces each taken port with the next free one. Ports are written as `tcp/80`. */
  otherPorts({ spec }, taken: readonly string[], held: readonly string[]) {
    const busy = new Set(held);
    const moved = new Map<string, PortConfig>();
    for (const port of spec.endpoint?.ports ?? []) {
      if (!taken.includes(portKey(port))) continue;
      const free = { ...port, publishedPort: port.publishedPort + 1 };
      while (busy.has(portKey(free))) free.publishedPort += 1;
      busy.add(portKey(free));
      moved.set(portKey(port), free);
    }
    return { action: 'publish another port', edit: edits.ports((port) => moved.get(portKey(port)) ?? port) };
  },
  /** Offered even if the service has a virtual IP already, because a proxy may need a label to use it. */
  virtualIp: ({ name }) => ({
    action: `give ${name} a virtual IP`,
    edit: edits.virtualIp(),
    drawback: 'balances connections instead of requests, so replicas may get uneven load',
    mayKeepSettings: true,
  }),
  attach: ({ name }, network: string) => ({
    action: `attach ${name} to the network ${network}`,
    edit: edits.network(network),
  }),
  registryLogin: ({ name }) => ({
    action: `send the registry login with ${name}`,
    edit: edits.registryLogin(),
    drawback: 'stores that login in the swarm',
    mayKeepSettings: true,
  }),

  // Restarts and health checks
  alwaysRestart: ({ name }) => ({
    action: `restart ${name} on any exit, without a maximum of attempts`,
    edit: edits.restart({ condition: 'any', maxAttempts: 0 }),
    drawback: 'also restarts a program that is broken or meant to end',
  }),
  restartDelay: ({ name, spec }, delay: number) =>
    delay < (spec.task.restart?.delay ?? defaultRestartDelay) && {
      action: `shorten the restart delay of ${name}`,
      edit: edits.restart({ delay }),
      drawback: 'makes a crash loop faster',
    },
  /** @param test a shell command that tests `port`; undefined if the image has no program for that */
  healthCheck(subject, test: string | undefined, port: number) {
    if (test === undefined || subject.spec.task.container.healthCheck !== undefined) return false;
    const interval = usualValues.healthInterval;
    const detail = `docker exec CONTAINER sh -c ${quoted(test)}`;
    return {
      action: `give ${subject.name} a health check`,
      edit: allEdits(
        edits.healthCheck({ test: ['CMD-SHELL', test], interval, timeout: interval }),
        timeToStart(subject),
      ),
      drawback:
        test === unknownTest
          ? `needs a command ${test} in the image that tests port ${port}`
          : `kills containers that fail the test, so try it first: ${detail}`,
      detail,
    };
  },
  correctTest: (_, command: string) => ({
    action: 'correct the health test',
    edit: edits.healthCheck({ test: ['CMD-SHELL', command] }),
  }),
  longerStartPeriod: (subject) =>
    startPeriodFor(subject.startup) > (subject.spec.task.container.healthCheck?.startPeriod ?? 0) && {
      action: `give ${subject.name} more time to become healthy`,
      edit: timeToStart(subject),
      drawback: `delays the end of a task that ${subject.fileVersion < 4 ? 'hangs' : 'never starts'}`,
    },
  healthInterval: ({ name }, interval: number) => ({
    action: `check the health of ${name} more often`,
    edit: edits.healthCheck({ interval }),
  }),
  startInterval: ({ name }, startInterval: number) => ({
    action: `check the health of ${name} more often while it starts`,
    edit: edits.healthCheck({ startInterval }),
  }),
  shorterGrace: ({ name }, grace: number) => ({
    action: `shorten the stop grace period of ${name}`,
    edit: edits.stopGracePeriod(grace),
    drawback: `cuts off requests that take longer than ${timeText(grace)}`,
  }),
  longerGrace: ({ spec }, responseTime: number) =>
    (spec.task.container.stopGracePeriod ?? defaultStopGracePeriod) <= responseTime && {
      action: 'raise the stop grace period',
      edit: edits.stopGracePeriod(roundUp(responseTime + 1, 10 * second)),
      drawback: 'makes updates and drains slower',
    },

  // Updates and rollbacks
  startFirst: ({ name, canOverlap, fileVersion }, rollout: Rollout = 'update') =>
    canOverlap &&
    fileVersion >= 4 && {
      action: rollout === 'update' ? `update ${name} start-first` : `roll ${name} back start-first`,
      edit: edits[rollout]({ order: 'start-first' }),
      drawback: 'runs both versions side by side',
    },
  stopFirst: ({ name }) => ({
    action: `update ${name} stop-first`,
    edit: edits.stopFirst(),
    drawback: 'leaves each slot empty for a moment',
  }),
  oneAtATime: ({ name, replicas }, rollout: Rollout = 'update') =>
    replicas !== 1 && {
      action: `${rollout === 'update' ? 'update' : 'roll back'} one task of ${name} at a time`,
      edit: edits[rollout]({ parallelism: 1 }),
      drawback: `makes its ${rollout}s slower`,
    },
  /** Lets a new task fail before the next task is replaced. */
  updateDelay({ name, replicas, spec, startup }) {
    const delay = roundUp(startup, second) + usualValues.delayMargin;
    return (
      replicas !== 1 &&
      delay > (spec.update?.delay ?? 0) && {
        action: `wait after each task in an update of ${name}`,
        edit: edits.update({ delay }),
        drawback: 'makes its updates slower',
      }
    );
  },
  noDelay: ({ name }, rollout: Rollout) => ({
    action: rollout === 'update' ? `update ${name} without a delay` : `roll ${name} back without a delay`,
    edit: edits[rollout]({ delay: 0 }),
  }),
  /** @param monitor the minimum monitor period. Default: keep the current period */
  autoRollback({ name, spec }, monitor: number = 0) {
    const isLonger = monitor > (spec.update?.monitor ?? 0);
    return {
      action: `let ${name} roll back a version that fails`,
      edit: edits.update({ failureAction: 'rollback', ...(isLonger && { monitor }), maxFailureRatio: 0 }),
      drawback: isLonger ? `makes each update wait ${timeText(monitor)} at its end` : undefined,
      detail: timeText(monitor),
    };
  },
  shorterMonitor: ({ name }, rollout: Rollout, monitor: number) => ({
    action: `shorten the monitor period of ${name}`,
    edit: edits[rollout]({ monitor }),
    drawback: 'overlooks later failures',
  }),
  /** Tolerates one more failed task. Not offered if the ratio would be 1, which never stops an update. */
  higherFailureRatio: ({ name }, { failedTasks, slots }: CountedFailure) =>
    failedTasks < slots && {
      action: `raise the failure ratio of ${name}`,
      edit: edits.update({ maxFailureRatio: Math.ceil((100 * failedTasks) / slots) / 100 }),
      drawback: `lets a bad release break ${count(failedTasks + 1, 'task')} before it is stopped`,
    },
  /** Any update of a service resumes its paused update, even one without a change. */
  resume: () => ({ action: 'resume the update', edit: allEdits(), mayKeepSettings: true }),
  /** Changes only a label, which makes the orchestrator reconcile the service again. */
  touch: () => ({ action: 'update the service', edit: edits.label('trim', '1') }),
} satisfies Record<string, (subject: Subject, ...values: never) => Row | false>;

function equalitiesOn(wanted: string, { task }: ServiceSpec): readonly string[] {
  return task.placement.constraints.filter((written) =>
    usableConstraints([written]).some(({ key, operator }) => key === wanted && operator === '=='),
  );
}

/** Pins a service to a machine. If it needs its own files, it also gets stop-first, to prevent a second writer. */
function pin(
  { name, spec, replicas, needsOwnFiles }: Subject,
  machine: string,
  place: string,
  constraint = `node.hostname==${machine}`,
): Row | false {
  return (
    machine !== '' &&
    spec.mode.kind === 'replicated' &&
    replicas <= 1 &&
    !spec.task.placement.constraints.includes(constraint) && {
      action: `pin ${name} to ${place}`,
      edit: allEdits(edits.addConstraints(constraint), ...(needsOwnFiles ? [edits.stopFirst()] : [])),
      drawback: `keeps ${name} down while ${machine} is`,
      detail: machine,
    }
  );
}

/** Files before version 3.4 have no `start_period`, so they get more retries instead. */
function timeToStart({ spec, startup, fileVersion }: Subject): SpecEdit {
  const startPeriod = startPeriodFor(startup);
  const interval = spec.task.container.healthCheck?.interval || usualValues.healthInterval;
  return edits.healthCheck(
    fileVersion < 4 ? { retries: Math.ceil(startPeriod / interval) } : { startPeriod },
  );
}

export function portKey({ protocol, publishedPort }: PortConfig): string {
  return `${protocol}/${publishedPort}`;
}

export type RemedyName = keyof typeof table;

/** The arguments of each row. */
export type RemedyArguments = {
  [Name in RemedyName]: (typeof table)[Name] extends (subject: Subject, ...values: infer All) => unknown
    ? All
    : never;
};

const rows: {
  readonly [Name in RemedyName]: (subject: Subject, ...values: RemedyArguments[Name]) => Row | false;
} = table;

/** Returns a remedy for one service, or false if its precondition is not met or it would change nothing. */
export type Offer = <Name extends RemedyName>(name: Name, ...values: RemedyArguments[Name]) => Remedy | false;

export function remediesFor(spec: ServiceSpec, facts: Partial<ServiceFacts> = {}): Offer {
  const subject: Subject = {
    spec,
    name: spec.name,
    replicas: spec.mode.kind === 'replicated' ? spec.mode.replicas : 0,
    startup: 0,
    memoryBytes: 0,
    canOverlap: true,
    needsOwnFiles: true,
    fileVersion: Number.POSITIVE_INFINITY,
    ...facts,
  };
  return (name, ...values) => {
    const row = rows[name](subject, ...values);
    return row && (row.mayKeepSettings || fileChanges(spec, row.edit).length > 0) && { ...row, name, spec };
  };
}

export function remedyDescription({ name, action, drawback, detail = '' }: Remedy): RemedyDescription {
  return { name, action, ...(drawback !== undefined && { drawback }), detail };
}

/** The remedies that can keep a service out of a race, the most promising first. */
export function remediesAgainst(race: RaceName, spec: ServiceSpec): readonly Remedy[] {
  const { healthCheck, mounts } = spec.task.container;
  // Offer start-first only with a health check, or the old task would stop even for a release that crashes. Also
  // require read-only mounts, because two tasks must not write to the same data.
  const canOverlap = (healthCheck?.test[0] ?? 'NONE') !== 'NONE' && mounts.every(({ readOnly }) => readOnly);
  const offer = remediesFor(spec, { canOverlap });
  const remedies = {
    'update delay': offer('updateDelay'),
    'start-first': offer('startFirst'),
    'stop-first': offer('stopFirst'),
    'no restart delay': offer('restartDelay', 0),
  };
  return races[race].avoidedBy.flatMap((way) => {
    const remedy = remedies[way];
    return remedy ? { ...remedy, action: `keep ${spec.name} out of the race ${race}` } : [];
  });
}

/** A remedy for each service whose tasks use more memory than they reserve. */
export function reservationsFor(users: readonly MemoryUser[], state: Reader | undefined): readonly Remedy[] {
  return distinctBy(users, ({ task }) => task.serviceId).flatMap(({ task, bytes }) => {
    const service = state?.get('service', task.serviceId);
    return (service && remediesFor(service.spec)('reserveMemory', bytes)) || [];
  });
}
