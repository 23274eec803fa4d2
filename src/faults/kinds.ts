// The kinds of fault that a schedule can hold. Each is made of the world's own faults (sim/fault.ts), and has
// the `lab` lines that do the same. inject.ts applies them to a swarm.

import type { Swarm } from '../cluster/swarm.ts';
import { millisecond } from '../model/duration.ts';
import { normalRatePpm } from '../sim/clock.ts';
import type { Fault, LinkSettings } from '../sim/fault.ts';
import { defaultSyncLatency } from '../sim/host.ts';
import { localNetwork } from '../sim/network.ts';

/** The machines that one fault hits, and those around them. */
export interface Scope {
  readonly targets: readonly string[];
  /** The other machines of the swarm. */
  readonly others: readonly string[];
  /** All hosts: the machines, the registry, load balancers and clients. */
  readonly hosts: readonly string[];
}

/** An injection or a repair. */
export interface FaultStep {
  /** The command line that has the same effect. */
  line(scope: Omit<Scope, 'hosts'>): string;
  /** What enters the world, or the availability that the leader is asked to give the targets. */
  effect(scope: Scope): readonly Fault[] | 'drain' | 'active';
  /** Whether the step would change a target in its current state. Default: true. */
  appliesTo?(swarm: Swarm, machine: string): boolean;
}

export interface FaultKindRecord {
  /** Describes the fault, such as `crash of worker1`. */
  text(targets: string): string;
  /** What a generator picks: one machine, or a group that leaves at least one machine out. */
  readonly targets: 'machine' | 'group';
  /** Whether campaigns inject it unless the user chooses the kinds. */
  readonly isDefault: boolean;
  readonly injection: FaultStep;
  /** Absent if the fault is over at once. */
  readonly repair?: FaultStep;
  /** Set if it changes links, which it may share with a fault that has other targets. */
  readonly links?: 'cuts' | 'delay' | 'loss';
}

/** A step that does the same to each target. */
function onEach(
  line: (machine: string) => string,
  faults: (host: string) => readonly Fault[],
  appliesTo: (swarm: Swarm, machine: string) => boolean,
): FaultStep {
  return {
    line: ({ targets }) => targets.map(line).join('; '),
    effect: ({ targets }) => targets.flatMap(faults),
    appliesTo,
  };
}

function power(kind: 'crash' | 'restart' | 'pause' | 'resume'): Omit<FaultStep, 'appliesTo'> {
  return {
    line: ({ targets }) => `lab ${kind} ${targets.join(' ')}`,
    effect: ({ targets }) => targets.map((host) => ({ kind, host })),
  };
}

const isUp = ({ world }: Swarm, machine: string): boolean => world.isUp(machine);
const powerOn: FaultStep = { ...power('restart'), appliesTo: (swarm, machine) => !isUp(swarm, machine) };

function mend(one: readonly string[], other: readonly string[]): readonly Fault[] {
  return [
    { kind: 'mend', from: one, to: other },
    { kind: 'mend', from: other, to: one },
  ];
}

const heal: FaultStep = {
  line: ({ targets, others }) => `lab heal ${targets} ${others}`,
  effect: ({ targets, others }) => mend(targets, others),
};

function link(flags: string, settings: () => Partial<LinkSettings>): FaultStep {
  return {
    line: ({ targets, others }) => `lab link ${targets} ${others} ${flags}`,
    effect: ({ targets, others }) => [
      { kind: 'link', from: targets, to: others, settings: settings() },
      { kind: 'link', from: others, to: targets, settings: settings() },
    ],
  };
}

function availability(to: 'drain' | 'active'): FaultStep {
  return {
    line: ({ targets }) =>
      targets.map((node) => `docker node update --availability ${to} ${node}`).join('; '),
    effect: () => to,
  };
}

function except(hosts: readonly string[], host: string): readonly string[] {
  return hosts.filter((other) => other !== host);
}

const overlayPort = '4789/udp';

const records = {
  crash: {
    text: (targets) => `crash of ${targets}`,
    targets: 'machine',
    isDefault: true,
    injection: { ...power('crash'), appliesTo: isUp },
    repair: powerOn,
  },
  restart: {
    text: (targets) => `crash and immediate restart of ${targets}`,
    targets: 'machine',
    isDefault: true,
    injection: {
      line: (scope) => `${power('crash').line(scope)}; ${powerOn.line(scope)}`,
      effect: ({ targets }) =>
        (['crash', 'restart'] as const).flatMap((kind) => targets.map((host) => ({ kind, host }))),
      appliesTo: isUp,
    },
  },
  cut: {
    text: (targets) => `isolation of ${targets}`,
    targets: 'machine',
    isDefault: true,
    links: 'cuts',
    injection: {
      line: ({ targets }) => `lab isolate ${targets.join(' ')}`,
      effect: ({ targets, hosts }) =>
        targets.map((host) => ({ kind: 'partition', groups: [[host], except(hosts, host)] })),
    },
    repair: {
      line: ({ targets }) => targets.map((host) => `lab heal ${host}`).join('; '),
      effect: ({ targets, hosts }) => targets.flatMap((host) => mend([host], except(hosts, host))),
    },
  },
  pause: {
    text: (targets) => `freeze of ${targets}`,
    targets: 'machine',
    isDefault: true,
    injection: {
      ...power('pause'),
      appliesTo: ({ world }, host) => world.isUp(host) && !world.isPaused(host),
    },
    repair: { ...power('resume'), appliesTo: ({ world }, host) => world.isPaused(host) },
  },
  clock: {
    text: (targets) => `wrong clock on ${targets}`,
    targets: 'machine',
    isDefault: true,
    injection: onEach(
      (host) => `lab clock ${host} --offset 30s --percent 90`,
      (host) => [{ kind: 'clock', host, ratePpm: 900_000, offset: 30_000 * millisecond }],
      ({ world }, host) => world.hostOf(host).clock.ratePpm === normalRatePpm,
    ),
    repair: onEach(
      (host) => `lab clock ${host} --percent 100`,
      (host) => [{ kind: 'clock', host, ratePpm: normalRatePpm, offset: 0 }],
      ({ world }, host) => world.hostOf(host).clock.ratePpm !== normalRatePpm,
    ),
  },
  drain: {
    text: (targets) => `drain of ${targets}`,
    targets: 'machine',
    isDefault: true,
    injection: availability('drain'),
    repair: availability('active'),
  },
  partition: {
    text: (targets) => `partition of ${targets} from the other machines`,
    targets: 'group',
    isDefault: true,
    links: 'cuts',
    injection: {
      line: ({ targets, others }) => `lab partition ${targets} ${others}`,
      effect: ({ targets, others }) => [{ kind: 'partition', groups: [targets, others] }],
    },
    repair: heal,
  },
  'one-way': {
    text: (targets) => `loss of all traffic from ${targets} to the other machines`,
    targets: 'machine',
    isDefault: true,
    links: 'cuts',
    injection: {
      line: ({ targets, others }) => `lab cut ${targets} ${others}`,
      effect: ({ targets, others }) => [{ kind: 'cut', from: targets, to: others }],
    },
    repair: heal,
  },
  'slow-link': {
    text: (targets) => `slow links to and from ${targets}`,
    targets: 'machine',
    isDefault: false,
    links: 'delay',
    injection: link('--latency 200ms --jitter 100ms', () => ({
      latency: 200 * millisecond,
      jitter: 100 * millisecond,
    })),
    repair: link('--latency 200us --jitter 300us', () => {
      const { latency, jitter } = localNetwork();
      return { latency, jitter };
    }),
  },
  'lossy-link': {
    text: (targets) => `lossy links to and from ${targets}`,
    targets: 'machine',
    isDefault: false,
    links: 'loss',
    injection: link('--loss 10', () => ({ loss: { num: 100, den: 1000 } })),
    repair: link('--loss 0', () => ({ loss: { num: 0, den: 1000 } })),
  },
  'closed-port': {
    text: (targets) => `closed overlay port on ${targets}`,
    targets: 'machine',
    isDefault: false,
    injection: onEach(
      (host) => `lab close-port ${host} ${overlayPort}`,
      (host) => [{ kind: 'close', host, port: overlayPort }],
      ({ world }, host) => !world.hostOf(host).closed.has(overlayPort),
    ),
    repair: onEach(
      (host) => `lab open-port ${host} ${overlayPort}`,
      (host) => [{ kind: 'open', host, port: overlayPort }],
      ({ world }, host) => world.hostOf(host).closed.has(overlayPort),
    ),
  },
  'slow-disk': {
    text: (targets) => `slow disk on ${targets}`,
    targets: 'machine',
    isDefault: false,
    injection: onEach(
      (host) => `lab slow-disk ${host} --latency 500ms`,
      (host) => [{ kind: 'slow-disk', host, syncLatency: 500 * millisecond }],
      ({ world }, host) => world.hostOf(host).disk.syncLatency === defaultSyncLatency,
    ),
    repair: onEach(
      (host) => `lab slow-disk ${host} --latency 1ms`,
      (host) => [{ kind: 'slow-disk', host, syncLatency: defaultSyncLatency }],
      ({ world }, host) => world.hostOf(host).disk.syncLatency !== defaultSyncLatency,
    ),
  },
  'torn-write': {
    text: (targets) => `crash of ${targets} in the middle of a write`,
    targets: 'machine',
    isDefault: false,
    injection: onEach(
      (host) => `lab tear-write ${host}`,
      (host) => [{ kind: 'crash', host, torn: true }],
      ({ world }, host) => world.isWriting(host),
    ),
    repair: powerOn,
  },
} satisfies Record<string, FaultKindRecord>;

/**
 * A kind of fault that campaigns can inject. `restart` is a crash with an immediate restart, `cut` isolates a
 * machine, and `one-way` drops only what it sends.
 */
export type FaultKind = keyof typeof records;

export const faultKindRecords: Readonly<Record<FaultKind, FaultKindRecord>> = records;

export function isFaultKind(word: string): word is FaultKind {
  return Object.hasOwn(records, word);
}

export const faultKinds: readonly FaultKind[] = Object.keys(records).filter(isFaultKind);

export const defaultFaultKinds: readonly FaultKind[] = faultKinds.filter((kind) => records[kind].isDefault);
