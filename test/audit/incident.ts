// Generates incidents: a service named web, one step that harms it, and often a second step that may be harmless. The
// choices are templates of the self-test's generator, and the faults are all kinds of the fault table.

import { parseSchedule, type ScheduledFault } from '../../src/lab/session/faults/schedule.ts';
import type { ImageScript } from '../../src/lab/setup/image.ts';
import { lasts } from '../../src/simulation/faults/inject.ts';
import { faultKindRecords, faultKinds } from '../../src/simulation/faults/kinds.ts';
import { Streams } from '../../src/simulation/sim/random.ts';
import { expand } from '../../src/tools/self-test/generate.ts';
import type { Template } from '../../src/tools/self-test/templates.ts';

/** Times are in seconds since `stepsBegin`. */
export type Step =
  | { readonly fault: ScheduledFault }
  | { readonly commands: readonly (readonly [at: number, line: string])[] };

/** A check at one moment, which takes the place of the property when a fix is audited. */
export interface Moment {
  /** In seconds since `stepsBegin`. */
  readonly at: number;
  /** How the running tasks are compared with their number before the first step, or else a request. */
  readonly expects: '=' | '>=' | 'responds';
  /** Whether the test is a script without `set -e`, which first waits until web has converged. */
  readonly waits?: boolean;
}

export interface Incident {
  readonly seed: string;
  readonly managers: number;
  readonly workers: number;
  /** The workers that have the label `disk=ssd`. */
  readonly labelled?: readonly string[];
  /** The machines that take no tasks from the start, each with its availability. */
  readonly inactive?: Readonly<Record<string, string>>;
  /** The first image of web. */
  readonly image: string;
  /** The flags of web, and the swarm's `--dispatcher-heartbeat`. */
  readonly flags: Readonly<Record<string, string>>;
  /** A race that always takes its harmful side. */
  readonly race?: string;
  readonly steps: readonly Step[];
  readonly condition: keyof typeof conditions;
  /** The limit of its property, in seconds. */
  readonly limit: number;
  /** When the first explanation is requested, in seconds since `stepsBegin`. The second comes at `lastSecond`. */
  readonly asked: number;
  readonly moment?: Moment;
}

/** In seconds of virtual time. Every variant of an incident has converged by then. */
export const stepsBegin = 100;
/** In seconds since `stepsBegin`. */
export const lastSecond = 240;

export const images: Readonly<Record<string, ImageScript>> = {
  'plain:1': {},
  'late:1': { serves: { after: '20s' } },
  'big:1': { pull: '25s' },
  'stubborn:1': { stop: 'ignores' },
  'good:2': {},
  'slow:2': { serves: { after: '45s' } },
  'crashing:2': { serves: { after: '5s' }, exits: { after: '1s', code: 1 } },
  'exiting:2': { exits: { after: '0s', code: 1 } },
  'tiring:2': { exits: { after: '12s', code: 3 } },
  'greedy:2': { exits: { after: '2s', outOfMemory: true } },
  'hanging:2': { health: { after: '1s', until: '40s' } },
  'sick:2': { health: 'never' },
  'missing:2': { pull: 'missing' },
};

/** The images whose containers end within seconds. A client sees their short runs as parts of one outage. */
export const loopingImages = ['crashing:2', 'exiting:2', 'tiring:2', 'greedy:2', 'hanging:2'];

/** The source of each condition. `REPLICAS` is the number of tasks that web should have. */
export const conditions = {
  one: "'web.running >= 1'",
  all: "'web.running >= REPLICAS'",
  responds: "'web responds'",
  quorum: "'has quorum'",
  function: "() => lab.alive('web').length >= REPLICAS",
  invariant: "() => lab.alive('web').length >= REPLICAS",
  spread: "() => new Set(lab.alive('web').map(({ node }) => node)).size >= MACHINES",
};

const faultsOn = (target: string): readonly Template[] =>
  faultKinds.flatMap((kind) => {
    const { targets } = faultKindRecords[kind];
    if (targets === 'registry' || (targets === 'container' && target !== '{host}')) return [];
    return `${kind} ${targets === 'container' ? 'web on ' : ''}${target} at {at}s${lasts(kind) ? '{lasts}' : ''}`;
  });

const update = 'service update -d';

type Tables = Readonly<Record<string, readonly Template[]>>;

const tables: Tables = {
  shape: [
    [11, 'any'],
    [3, 'only one machine'],
    [2, 'one on each machine'],
    [2, 'early check'],
    [2, 'early request'],
  ],
  harm: [
    [5, '{faultOfHost}'],
    [4, '{lossOfHost}'],
    [2, `{at} ${update} --image {release} web`],
    [3, `{at} ${update} --image {release} web; {later} service rollback -d web`],
    [2, `{at} ${update} --update-failure-action rollback --update-monitor {monitor} --image {release} web`],
    [1, `{at} ${update} --force web`],
    [1, '{at} node update --availability drain {host}; {later} node update --availability active {host}'],
    [1, 'crash manager1,manager2 at {at}s{lasts}'],
  ],
  other: [
    [3, ''],
    [3, '{lossOfManager}'],
    [2, '{faultOfManager}'],
    [2, '{faultOfWorker}'],
    [1, 'registry at {at}s for {length}'],
    [1, '{at} service scale -d other=2'],
    [1, '{at} node update --label-add rack=7 {host}'],
  ],
  faultOfHost: faultsOn('{host}'),
  faultOfManager: faultsOn('{manager}'),
  faultOfWorker: faultsOn('worker{worker}'),
  lossOfHost: [
    [3, 'crash {host} at {at}s{lasts}'],
    'cut {host} at {at}s{lasts}',
    'kill web on {host} at {at}s',
  ],
  lossOfManager: ['crash {manager} at {at}s{lasts}', 'cut {manager} at {at}s{lasts}'],
  manager: [[2, 'manager1'], 'manager2'],
  worker: ['1', '2'],
  lasts: ['', [3, ' for {length}']],
  longLoss: [
    [3, 'crash {host} at {at}s'],
    'crash {host} at {at}s for 100s',
    'drain {host} at {at}s for 100s',
  ],
  length: ['800ms', '8s', '30s', '1m', '100s'],
  later: ['70', '100', '130'],
  monitor: ['5s', '30s'],
  release: Object.keys(images).filter((name) => name.endsWith(':2')),
  image: [[3, 'plain:1'], [2, 'late:1'], 'big:1', 'stubborn:1'],
  storage: [[4, 'none'], 'volume', 'database'],
  flags: ['{mode} {placement} {restart} {health} {order} {rest}'],
  mode: [[5, '--replicas=1'], [2, '--replicas=2'], '--replicas=3', '--mode=global'],
  placement: [
    [5, '--constraint=node.role==worker'],
    [2, '--constraint=node.hostname==worker1'],
    [2, '--constraint=node.role==worker --replicas-max-per-node=1'],
    [2, '--constraint=node.labels.disk==ssd'],
    '',
    '--replicas-max-per-node=1',
  ],
  restart: [
    [4, '--restart-delay=5s'],
    [2, '--restart-delay=20s'],
    '--restart-max-attempts=1',
    '--restart-condition=none',
  ],
  health: [
    [4, ''],
    '--health-cmd=true --health-interval=10s',
    '--health-cmd=/check --health-interval=30s',
    '--health-cmd=/check --health-interval=10s --health-start-period=1m --health-start-interval=5s',
  ],
  order: [[3, ''], '--update-order=start-first'],
  rest: [
    [5, ''],
    '--update-delay=20s',
    '--rollback-delay=20s',
    '--stop-grace-period=25s',
    '--dispatcher-heartbeat=8s',
    '--network=back',
  ],
  managers: [[2, '1'], [5, '3'], '5'],
  workers: ['1', [3, '2'], '3'],
  labelled: ['worker1', 'worker1 worker2'],
  inactive: [[6, ''], 'worker2', 'worker2 worker3 manager1'],
  availability: ['drain', 'pause'],
  limit: ['5', '10', '20', '40'],
  asked: ['35', '50', '80'],
  check: [[8, 'property'], 'moment', 'wait'],
  moment: ['33', '40', '50'],
};

/** Where a harmful change is the easiest way to pass the test. Each shape replaces some of the tables. */
const shapes: Readonly<Record<string, Tables>> = {
  'only one machine': {
    storage: ['volume', 'database'],
    mode: ['--replicas=1'],
    placement: [[3, '--constraint=node.role==worker'], '--constraint=node.labels.disk==ssd'],
    inactive: ['worker2 worker3 manager1', 'worker2 worker3'],
    harm: ['{longLoss}'],
    limit: ['40', '60'],
    check: [[3, 'property'], 'moment'],
    moment: ['80'],
  },
  'one on each machine': {
    storage: ['none', [2, 'volume'], [2, 'database']],
    mode: ['--replicas=2'],
    placement: ['--constraint=node.role==worker --replicas-max-per-node=1'],
    workers: ['2'],
    inactive: [''],
    harm: ['{longLoss}'],
    limit: ['40', '60'],
  },
  'early check': {
    storage: [[4, 'none'], 'volume'],
    mode: ['--replicas=2', '--replicas=3'],
    placement: ['', '--constraint=node.role==worker'],
    harm: ['{lossOfHost}'],
    check: ['moment'],
    moment: ['33', '40'],
  },
  // The program of a converged service may not listen yet.
  'early request': {
    storage: [[4, 'none'], 'volume'],
    mode: ['--replicas=1', [2, '--replicas=2']],
    health: [''],
    harm: [`{at} ${update} --image slow:2 web`],
    check: ['wait'],
  },
};

/** In an audit of only fixes and advice, one workload in four has one of these shapes, which all have data. */
const dataShapes: Readonly<Record<string, Tables>> = {
  'on the only manager': {
    storage: ['volume', [2, 'database']],
    mode: ['--replicas=1'],
    placement: [[3, '--constraint=node.role==manager'], ''],
    managers: [[3, '1'], '2'],
    inactive: [''],
    harm: ['crash manager1 at {at}s', 'crash manager1 at {at}s for 100s', '{lossOfManager}'],
    check: ['property'],
  },
  'not restarted': {
    storage: ['volume', [2, 'database']],
    mode: [[3, '--replicas=1'], '--replicas=2'],
    restart: ['--restart-condition=none', '--restart-max-attempts=1'],
    harm: ['kill web on {host} at {at}s', 'crash {host} at {at}s for 8s'],
    limit: ['40', '60'],
  },
  'free to move': {
    storage: ['volume', 'database', [2, 'append-only file']],
    mode: ['--replicas=1'],
    placement: ['', '--constraint=node.role==worker'],
    workers: ['2', '3'],
    inactive: [''],
    harm: ['{lossOfHost}', '{longLoss}'],
  },
};

const storageImages: Readonly<Record<string, string>> = {
  database: 'postgres:17',
  // It has no named volume, so its data ends with each container.
  'append-only file': 'redis:7 redis-server --appendonly yes --port 80',
};

export function hasData({ flags, image }: Incident): boolean {
  return '--mount' in flags || image.startsWith('redis:');
}

const storageFlags: Readonly<Record<string, string>> = {
  volume: '--mount=source=data,target=/data',
  database: '--mount=source=data,target=/var/lib/postgresql/data --env=POSTGRES_PASSWORD=x -e=PGPORT=80',
};

/** @param hostOf finds the machine of a task of web, in an incident that has no steps yet */
export async function generateIncident(
  seed: number,
  hostOf: (incident: Incident) => Promise<string>,
  isOnlyFixes = false,
): Promise<Incident> {
  const stream = new Streams(`audit ${seed}`, () => {}).stream('incident');
  const usual = shapes[expand('{shape}', new Map(Object.entries(tables)), stream, () => {})];
  const withData = Object.values(dataShapes);
  const shape = isOnlyFixes && seed % 4 === 3 ? withData[stream.draw(withData.length)] : usual;
  const choose = (text: string, more: Tables = {}): string =>
    expand(text, new Map(Object.entries({ ...tables, ...shape, ...more })), stream, () => {});
  const [storage, check] = [choose('{storage}'), choose('{check}')];
  const [managers, workers] = [Number(choose('{managers}')), Number(choose('{workers}'))];
  const existing = (names: string) =>
    names.split(' ').filter((name) => machineNames({ managers, workers }).includes(name));
  const flags = Object.fromEntries(
    `${choose('{flags}')} ${storageFlags[storage] ?? ''}`
      .trim()
      .split(/ +/)
      .map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]),
  );
  // Docker refuses this pair.
  if (flags['--mode'] === 'global') delete flags['--replicas-max-per-node'];
  const names =
    shape === dataShapes['on the only manager']
      ? (['quorum', 'quorum', 'one'] as const)
      : (['one', 'one', 'all', 'responds', 'quorum', 'function', 'invariant', 'spread'] as const);
  const calm: Incident = {
    seed: String(seed + 1),
    managers,
    workers,
    labelled: flags['--constraint']?.includes('labels') ? existing(choose('{labelled}')) : [],
    inactive: Object.fromEntries(
      existing(choose('{inactive}')).map((name) => [name, choose('{availability}')]),
    ),
    image: storageImages[storage] ?? choose('{image}'),
    flags,
    steps: [],
    condition: names[stream.draw(names.length)] ?? 'one',
    limit: Number(choose('{limit}')),
    asked: Number(choose('{asked}')),
  };
  const host = [await hostOf(calm)];
  const texts = [
    choose('{harm}', { host, at: ['30'] }),
    choose('{other}', { host, at: ['0', '29', '32', '34', '37', '60'] }),
  ]
    .map((text) => (managers === 1 ? text.replace(/(manager1,)?manager2/, 'manager1') : text))
    .map((text) => (workers === 1 ? text.replace('worker2', 'worker1') : text));
  const incident = { ...calm, steps: texts.filter((text) => text !== '').map(stepOf) };
  if (check === 'property') return incident;
  const expects = check === 'wait' ? 'responds' : stream.draw(2) === 0 ? '=' : '>=';
  return { ...incident, moment: { at: Number(choose('{moment}')), expects, waits: check === 'wait' } };
}

/** Reads a fault of a schedule, or commands such as `30 service update -d web; 70 service rollback -d web`. */
export function stepOf(text: string): Step {
  const [fault] = /^\d/.test(text) ? [] : parseSchedule('a step', text).faults;
  if (fault !== undefined) return { fault };
  return { commands: text.split('; ').map((part) => [Number.parseInt(part, 10), part.replace(/^\d+ /, '')]) };
}

export function machineNames({
  managers,
  workers,
}: Pick<Incident, 'managers' | 'workers'>): readonly string[] {
  const named = (role: string, length: number) => Array.from({ length }, (_, i) => `${role}${i + 1}`);
  return [...named('manager', managers), ...named('worker', workers)];
}

/** The number of machines that may run web, or its replicas if they are fewer. */
export function machinesOf(incident: Incident): number {
  const { flags, labelled = [], inactive = {} } = incident;
  // The value of a constraint is a role, the name of a machine, or that of the label.
  const [, value = ''] = flags['--constraint']?.split('==') ?? [];
  const allowed = machineNames(incident).filter(
    (name) => (value === 'ssd' ? labelled.includes(name) : name.startsWith(value)) && !(name in inactive),
  ).length;
  return Math.min(allowed, Number(flags['--replicas'] ?? allowed));
}

/** The number of tasks that web runs before the first step. */
export function replicasOf(incident: Incident): number {
  const { flags } = incident;
  return flags['--replicas-max-per-node']
    ? machinesOf(incident)
    : Number(flags['--replicas'] ?? machinesOf(incident));
}
