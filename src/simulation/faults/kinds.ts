// The table of the fault kinds that swarmlab can inject, such as a crash, a partition or a drain. Each record says how
// to inject, repair and describe its kind, either with the world's primitive faults (records.ts) or with commands
// (actions.ts). inject.ts applies the records to a swarm. Campaigns (runs under random faults), tolerance searches (how
// many faults a swarm survives) and exported bash scripts all use this table.

import { defaultOverlayPort } from '../cluster/ports.ts';
import type { Swarm } from '../cluster/swarm.ts';
import { millisecond, second } from '../model/duration.ts';
import { normalRatePpm } from '../sim/clock.ts';
import type { Fault, LinkSettings } from '../sim/fault.ts';
import { defaultSyncLatency } from '../sim/host.ts';
import { localNetwork } from '../sim/network.ts';
import {
  changeAvailability,
  isRestarting,
  killContainer,
  restartInOrder,
  setRegistryDown,
} from './actions.ts';
import { isReverse, recordOf } from './records.ts';

/** The machines that one fault hits, and the other hosts of the world. */
export interface Scope {
  readonly targets: readonly string[];
  /** As in `TargetedFault`. */
  readonly service?: string | undefined;
  /** As in `TargetedFault`. */
  readonly port?: string | undefined;
  /** The other machines of the swarm. */
  readonly others: readonly string[];
  /** All hosts: the machines, the registry, load balancers and clients. */
  readonly hosts: readonly string[];
}

/** An injection or a repair. */
export interface FaultStep {
  /** The command line that has the same effect. */
  line(scope: Omit<Scope, 'hosts'>): string;
  /** The primitive faults that the step consists of. */
  effect?(scope: Scope): readonly Fault[];
  /** Runs the step as a command on one target (actions.ts), if it has no `effect`. Returns whether it did anything. */
  act?(swarm: Swarm, target: string, service: string | undefined): boolean;
  /** Whether the step would change a target in its current state. Default: true. */
  appliesTo?(swarm: Swarm, machine: string, port: string | undefined): boolean;
}

export interface FaultKindRecord {
  /** Describes the fault, such as `crash of worker1`. */
  text(targets: string, service?: string): string;
  /**
   * What a random fault targets: one machine, some but not all machines, a machine with a container, or the registry.
   */
  readonly targets: 'machine' | 'group' | 'container' | 'registry';
  /** Whether campaigns inject it unless the user chooses the kinds. */
  readonly isDefault: boolean;
  /**
   * The fault's effect on its targets. After a `stop` or a `disconnection`, commands on the targets cannot reach the
   * swarm. With a `degraded network`, their nodes stay ready, so Swarm moves none of their tasks.
   */
  readonly impact: 'stop' | 'disconnection' | 'degraded network' | 'other';
  /**
   * The kind's name in the report of a tolerance search, such as `a crash`. Undefined if the search cannot use the
   * kind, because it cannot be injected into a set of machines at the same moment.
   */
  readonly toleranceText: string | undefined;
  /** The bash functions that inject and repair the fault in an exported script; undefined if none can cause it. */
  readonly exportFunctions: ExportFunctions | undefined;
  readonly injection: FaultStep;
  /** Absent if the fault is over at once, or ends by itself. */
  readonly repair?: FaultStep;
  /** Only for a fault that ends by itself, such as a reboot: whether a target is still restarting. */
  readonly isAway?: StateTest;
  /** The property of network links that the fault changes, if any. Its repair can undo other faults with that value. */
  readonly links?: 'cuts' | 'delay' | 'loss';
}

/** The repair is absent if the fault is over at once, or ends by itself. */
export type ExportFunctions = readonly [injection: string, repair?: string];

type StateTest = (swarm: Swarm, machine: string) => boolean;

/** Creates a step from primitive faults. Its command line joins their command lines. */
function step(effect: (scope: Omit<Scope, 'hosts'>) => readonly Fault[]): FaultStep {
  const line: FaultStep['line'] = (scope) =>
    effect(scope)
      .filter((fault, i, all) => !isReverse(fault, all[i - 1]))
      .map((fault) => recordOf(fault).line?.(fault, String))
      .join('; ');
  return { line, effect };
}

function onEach(fault: (host: string) => Fault, appliesTo: StateTest): FaultStep {
  return { ...step(({ targets }) => targets.map(fault)), appliesTo };
}

function power(kind: 'crash' | 'restart' | 'pause' | 'resume', appliesTo: StateTest): FaultStep {
  return {
    ...onEach((host) => ({ kind, host }), appliesTo),
    line: ({ targets }) => `lab ${kind} ${targets.join(' ')}`,
  };
}

const isUp: StateTest = ({ world }, machine) => world.isUp(machine);
/**
 * Whether a machine is up and is not being powered off. Crashes skip a machine that is being powered off, because their
 * repair would start it again.
 */
const staysUp: StateTest = (swarm, machine) =>
  isUp(swarm, machine) && swarm.memoryOf(machine)?.shutdown?.restart !== false;
const powerOn = power('restart', (swarm, machine) => !isUp(swarm, machine));

/** The injection and repair of a fault that changes one machine setting. Each skips machines that need no change. */
function setting(
  change: (host: string) => Fault,
  restore: (host: string) => Fault,
): Pick<FaultKindRecord, 'injection' | 'repair'> {
  const isChanged: StateTest = ({ world }, host) =>
    recordOf(change(host)).setting?.disturbs(change(host), world) === true;
  return {
    injection: onEach(change, (swarm, host) => !isChanged(swarm, host)),
    repair: onEach(restore, isChanged),
  };
}

function mend(one: readonly string[], other: readonly string[]): readonly Fault[] {
  return [
    { kind: 'mend', from: one, to: other },
    { kind: 'mend', from: other, to: one },
  ];
}

const heal = step(({ targets, others }) => mend(targets, others));

/** @param settings creates a new object for each direction, because a saved world records which objects are shared */
function link(settings: () => Partial<LinkSettings>): FaultStep {
  return step(({ targets, others }) => [
    { kind: 'link', from: targets, to: others, settings: settings() },
    { kind: 'link', from: others, to: targets, settings: settings() },
  ]);
}

function availability(to: 'drain' | 'active'): FaultStep {
  return {
    line: ({ targets }) =>
      targets.map((node) => `docker node update --availability ${to} ${node}`).join('; '),
    act: (swarm, machine) => changeAvailability(swarm, machine, to === 'drain' ? 'active' : 'drain', to),
  };
}

function orderly(
  command: string,
  what: 'machine' | 'daemon',
): Pick<FaultKindRecord, 'targets' | 'isDefault' | 'impact' | 'injection' | 'isAway'> {
  return {
    targets: 'machine',
    isDefault: true,
    impact: 'stop',
    injection: {
      line: ({ targets }) => `lab ${command} ${targets.join(' ')}`,
      act: (swarm, machine) => restartInOrder(swarm, machine, what),
    },
    isAway: isRestarting,
  };
}

function registry(state: 'down' | 'up'): FaultStep {
  return { line: () => `lab registry ${state}`, act: (swarm) => setRegistryDown(swarm, state === 'down') };
}

function except(hosts: readonly string[], host: string): readonly string[] {
  return hosts.filter((other) => other !== host);
}

function overlayPort(kind: 'close' | 'open'): FaultStep {
  return {
    ...step(({ targets, port = defaultOverlayPort }) => targets.map((host) => ({ kind, host, port }))),
    appliesTo: ({ world }, host, port = defaultOverlayPort) =>
      world.hostOf(host).closed.has(port) === (kind === 'open'),
  };
}

const records = {
  crash: {
    text: (targets) => `crash of ${targets}`,
    toleranceText: 'a crash',
    exportFunctions: ['crash', 'power_on'],
    targets: 'machine',
    isDefault: true,
    impact: 'stop',
    injection: power('crash', staysUp),
    repair: powerOn,
  },
  restart: {
    text: (targets) => `crash and immediate restart of ${targets}`,
    toleranceText: 'a crash and immediate restart',
    exportFunctions: ['crash', 'power_on'],
    targets: 'machine',
    isDefault: true,
    impact: 'stop',
    injection: {
      ...step(({ targets }) =>
        (['crash', 'restart'] as const).flatMap((kind) => targets.map((host) => ({ kind, host }))),
      ),
      appliesTo: staysUp,
    },
  },
  cut: {
    text: (targets) => `isolation of ${targets}`,
    toleranceText: 'an isolation',
    exportFunctions: ['isolate', 'heal'],
    targets: 'machine',
    isDefault: true,
    impact: 'disconnection',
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
    toleranceText: 'a freeze',
    exportFunctions: ['pause', 'resume'],
    targets: 'machine',
    isDefault: true,
    impact: 'stop',
    injection: power('pause', ({ world }, host) => world.isUp(host) && !world.isPaused(host)),
    repair: power('resume', ({ world }, host) => world.isPaused(host)),
  },
  clock: {
    text: (targets) => `wrong clock on ${targets}`,
    toleranceText: 'a wrong clock',
    exportFunctions: ['shift_clock', 'restore_clock'],
    targets: 'machine',
    isDefault: true,
    impact: 'other',
    ...setting(
      (host) => ({ kind: 'clock', host, ratePpm: 900_000, offset: 30 * second }),
      (host) => ({ kind: 'clock', host, ratePpm: normalRatePpm, offset: 0 }),
    ),
  },
  drain: {
    text: (targets) => `drain of ${targets}`,
    toleranceText: 'a drain',
    exportFunctions: ['drain', 'activate'],
    targets: 'machine',
    isDefault: true,
    impact: 'other',
    injection: availability('drain'),
    repair: availability('active'),
  },
  partition: {
    text: (targets) => `partition of ${targets} from the other machines`,
    toleranceText: 'a partition',
    exportFunctions: ['block', 'unblock'],
    targets: 'group',
    isDefault: true,
    impact: 'disconnection',
    links: 'cuts',
    injection: step(({ targets, others }) => [{ kind: 'partition', groups: [targets, others] }]),
    repair: heal,
  },
  'one-way': {
    text: (targets) => `loss of all traffic from ${targets} to the other machines`,
    toleranceText: 'a one-way partition',
    exportFunctions: ['block', 'unblock'],
    targets: 'machine',
    isDefault: true,
    impact: 'disconnection',
    links: 'cuts',
    injection: step(({ targets, others }) => [{ kind: 'cut', from: targets, to: others }]),
    repair: heal,
  },
  reboot: {
    text: (targets) => `reboot of ${targets}`,
    toleranceText: 'a reboot',
    exportFunctions: ['reboot_machine'],
    ...orderly('reboot', 'machine'),
  },
  'daemon-restart': {
    text: (targets) => `restart of the engine on ${targets}`,
    toleranceText: 'a restart of the engine',
    exportFunctions: ['restart_docker'],
    ...orderly('daemon-restart', 'daemon'),
  },
  kill: {
    text: (targets, service = 'a service') => `kill of a container of ${service} on ${targets}`,
    toleranceText: undefined,
    exportFunctions: ['kill'],
    targets: 'container',
    isDefault: false,
    impact: 'other',
    injection: {
      line: ({ targets, service = 'SERVICE' }) =>
        targets.map((machine) => `lab kill ${service} ${machine}`).join('; '),
      act: killContainer,
    },
  },
  registry: {
    text: () => 'outage of the registry',
    toleranceText: undefined,
    exportFunctions: ['registry_down', 'registry_up'],
    targets: 'registry',
    isDefault: false,
    impact: 'other',
    injection: registry('down'),
    repair: registry('up'),
  },
  'slow-link': {
    text: (targets) => `slow links to and from ${targets}`,
    toleranceText: 'a slow link',
    exportFunctions: ['slow_links', 'restore_links'],
    targets: 'machine',
    isDefault: false,
    impact: 'degraded network',
    links: 'delay',
    injection: link(() => ({ latency: 200 * millisecond, jitter: 100 * millisecond })),
    repair: link(() => ({ latency: localNetwork().latency, jitter: localNetwork().jitter })),
  },
  'lossy-link': {
    text: (targets) => `lossy links to and from ${targets}`,
    toleranceText: 'a lossy link',
    exportFunctions: ['lossy_links', 'restore_links'],
    targets: 'machine',
    isDefault: false,
    impact: 'degraded network',
    links: 'loss',
    injection: link(() => ({ loss: { num: 100, den: 1000 } })),
    repair: link(() => ({ loss: { num: 0, den: 1000 } })),
  },
  'closed-port': {
    text: (targets) => `closed overlay port on ${targets}`,
    toleranceText: 'a closed overlay port',
    exportFunctions: ['close_overlay_port', 'open_overlay_port'],
    targets: 'machine',
    isDefault: false,
    impact: 'degraded network',
    injection: overlayPort('close'),
    repair: overlayPort('open'),
  },
  'slow-disk': {
    text: (targets) => `slow disk on ${targets}`,
    toleranceText: 'a slow disk',
    exportFunctions: ['slow_disk', 'restore_disk'],
    targets: 'machine',
    isDefault: false,
    impact: 'other',
    ...setting(
      (host) => ({ kind: 'slow-disk', host, syncLatency: 500 * millisecond }),
      (host) => ({ kind: 'slow-disk', host, syncLatency: defaultSyncLatency }),
    ),
  },
  'torn-write': {
    text: (targets) => `crash of ${targets} in the middle of a write`,
    toleranceText: undefined,
    exportFunctions: undefined,
    targets: 'machine',
    isDefault: false,
    impact: 'stop',
    injection: onEach(
      (host) => ({ kind: 'crash', host, torn: true }),
      (swarm, host) => swarm.world.isWriting(host) && staysUp(swarm, host),
    ),
    repair: powerOn,
  },
} satisfies Record<string, FaultKindRecord>;

/**
 * A kind of fault that campaigns can inject. `restart` is a crash with an immediate restart, `cut` isolates a
 * machine, and `one-way` drops only what it sends. `reboot` and `daemon-restart` are orderly, and `kill` hits one
 * container.
 */
export type FaultKind = keyof typeof records;

export const faultKindRecords: Readonly<Record<FaultKind, FaultKindRecord>> = records;

/** Aliases of fault kinds, which match the names of their `lab` commands. */
const aliases = { isolate: 'cut', 'tear-write': 'torn-write', 'close-port': 'closed-port' } as const;

/** A kind of fault under any of its names. `isolate` is the usual name of `cut`. */
export type FaultName = FaultKind | keyof typeof aliases;

export function kindOf(name: FaultName): FaultKind {
  return isFaultKind(name) ? name : aliases[name];
}

export function isFaultName(word: string): word is FaultName {
  return isFaultKind(word) || Object.hasOwn(aliases, word);
}

/** The name to show to users. `cut` is shown as `isolate`, because the command `lab cut` does something else. */
export function usualName(kind: FaultKind): FaultName {
  return kind === 'cut' ? 'isolate' : kind;
}

function isFaultKind(word: string): word is FaultKind {
  return Object.hasOwn(records, word);
}

export const faultKinds: readonly FaultKind[] = Object.keys(records).filter(isFaultKind);

export const defaultFaultKinds: readonly FaultKind[] = faultKinds.filter((kind) => records[kind].isDefault);

/** The kinds that have a `toleranceText`. */
export type ToleranceKind = {
  [Kind in FaultKind]: (typeof records)[Kind]['toleranceText'] extends string ? Kind : never;
}[FaultKind];
