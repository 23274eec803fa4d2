// One record for each of the world's faults (sim/fault.ts): its text, its command line, its repair, how it is
// counted, and how long it disturbs a swarm.

import { clientName, registryHost } from '../cluster/shape.ts';
import type { SwarmWorld } from '../cluster/types.ts';
import { formatDuration } from '../model/duration.ts';
import { normalRatePpm } from '../sim/clock.ts';
import type { Fault, LinkSettings, Ratio } from '../sim/fault.ts';
import { defaultSyncLatency } from '../sim/host.ts';
import { localNetwork } from '../sim/network.ts';

export type FaultOf = { readonly [F in Fault as F['kind']]: F };

export type FaultWorld = Pick<
  SwarmWorld,
  'hostOf' | 'isUp' | 'isPaused' | 'isCut' | 'isClosed' | 'linkOf' | 'addresses'
>;

/** The resource that a fault has changed, and the fault that restores it, or undefined if it is normal again. */
type Repair = readonly [resource: string, repair: Fault | undefined];

interface FaultRecord<F> {
  /** What happens, in lower case unless it starts with a machine's name. */
  text(fault: F): string;
  /**
   * The equivalent `lab` command line. Absent if another command causes the fault.
   * @param list formats a group of hosts
   */
  line?(fault: F, list: (hosts: readonly string[]) => string): string;
  /** Whether it is a repair or ordinary administration, which is never the root cause of an outage. */
  isMaintenance?(fault: F): boolean;
  repair?(fault: F): Repair;
  /** The fault's key in a campaign's counts, and the hosts that it will hit (undefined if it changes nothing). */
  readonly count?: {
    readonly as: string;
    hits(fault: F, world: FaultWorld): readonly string[] | undefined;
  };
  /** Set if the fault changes a setting of a machine or a link, which survives restarts. */
  readonly setting?: {
    /** Whether the changed setting is still abnormal. */
    disturbs(fault: F, world: FaultWorld): boolean;
    /** The longest time that the fault can hold up a message or a write, in microseconds. Default: 0. */
    delay?(fault: F): number;
  };
}

const always = (): boolean => true;
const listOf = (hosts: readonly string[]): string => hosts.join(', ');

const powerOn = ({ host }: FaultOf['crash' | 'stop']): Repair => [`power/${host}`, { kind: 'restart', host }];
const ifUp = ({ host }: FaultOf['crash' | 'stop'], world: FaultWorld): readonly string[] | undefined =>
  world.isUp(host) ? [host] : undefined;

const records = {
  crash: {
    text: ({ host, torn }) => `${host} loses power${torn ? ' in the middle of a write' : ''}`,
    line: ({ host, torn }) => `lab ${torn ? 'tear-write' : 'crash'} ${host}`,
    repair: powerOn,
    count: { as: 'crash', hits: ifUp },
  },
  stop: {
    text: ({ host, exited }) => (exited ? `the engine of ${host} is stopped` : `${host} shuts down`),
    isMaintenance: always,
    repair: powerOn,
    count: { as: 'shutdown', hits: ifUp },
  },
  restart: {
    text: ({ host }) => `${host} comes up again`,
    line: ({ host }) => `lab restart ${host}`,
    isMaintenance: always,
  },
  cut: {
    text: ({ from, to }) => `nothing passes from ${listOf(from)} to ${listOf(to)}`,
    line: ({ from, to }, list) => `lab cut ${list(from)} ${list(to)}`,
    repair: () => ['cuts', { kind: 'heal' }],
    count: {
      as: 'cut',
      hits: ({ from, to }, world) => (hasIntactLink(world, from, to) ? smallerSides([from, to]) : undefined),
    },
  },
  partition: {
    text: ({ groups }) => `the network splits: ${groups.map(withoutClient).map(listOf).join(' | ')}`,
    line: ({ groups }, list) => `lab partition ${groups.map(list).join(' ')}`,
    repair: () => ['cuts', { kind: 'heal' }],
    count: {
      as: 'cut',
      hits: ({ groups }, world) =>
        groups.some((one) => groups.some((other) => one !== other && hasIntactLink(world, one, other)))
          ? smallerSides(groups)
          : undefined,
    },
  },
  mend: {
    text: ({ from, to }) => `the link from ${listOf(from)} to ${listOf(to)} is restored`,
    line: ({ from, to }, list) => `lab heal ${list(from)} ${list(to)}`,
    isMaintenance: always,
  },
  heal: {
    text: () => 'the network is healed',
    line: () => 'lab heal',
    isMaintenance: always,
    repair: () => ['cuts', undefined],
  },
  drop: {
    text: ({ sender, receiver, type }) => `the ${type} from ${sender} to ${receiver} is dropped`,
    line: ({ sender, receiver, type }) => `lab drop ${sender} ${receiver} --type ${type}`,
  },
  delay: {
    text: ({ sender, receiver, type, by }) =>
      `the ${type} from ${sender} to ${receiver} is delayed by ${formatDuration(by)}`,
    line: ({ sender, receiver, type, by }) =>
      `lab delay ${sender} ${receiver} --type ${type} --by ${formatDuration(by)}`,
    setting: { disturbs: () => false, delay: ({ by }) => by },
  },
  pause: {
    text: ({ host }) => `${host} freezes`,
    line: ({ host }) => `lab pause ${host}`,
    repair: ({ host }) => [`frozen/${host}`, { kind: 'resume', host }],
    count: {
      as: 'pause',
      hits: ({ host }, world) => (world.isUp(host) && !world.isPaused(host) ? [host] : undefined),
    },
  },
  resume: {
    text: ({ host }) => `${host} resumes`,
    line: ({ host }) => `lab resume ${host}`,
    isMaintenance: always,
  },
  clock: {
    text({ host, ratePpm, offset }) {
      const changes = [
        ...(ratePpm === normalRatePpm ? [] : [`runs at ${ratePpm / 10_000} %`]),
        ...(offset === 0 ? [] : [`jumps by ${formatDuration(offset)}`]),
      ];
      return `the clock of ${host} ${changes.join(' and ') || 'runs at the right speed'}`;
    },
    line: ({ host, ratePpm, offset }) =>
      `lab clock ${host} --percent ${ratePpm / 10_000} --offset ${formatDuration(offset)}`,
    repair: ({ host, ratePpm }) => [
      `clock/${host}`,
      ratePpm === normalRatePpm ? undefined : { kind: 'clock', host, ratePpm: normalRatePpm, offset: 0 },
    ],
    count: {
      as: 'clock',
      hits: ({ host, ratePpm, offset }) => (ratePpm !== normalRatePpm || offset !== 0 ? [host] : undefined),
    },
    setting: { disturbs: ({ host }, world) => world.hostOf(host).clock.ratePpm !== normalRatePpm },
  },
  link: {
    text: ({ from, to }) =>
      from.join() === to.join()
        ? `the links between ${listOf(from)} change`
        : `the links from ${listOf(from)} to ${listOf(to)} change`,
    line: ({ from, to, settings }, list) => `lab link ${list(from)} ${list(to)}${linkFlags(settings)}`,
    repair({ from, to, settings: { mtu } }) {
      const settings = { ...localNetwork(), ...(mtu !== undefined && { mtu: maxPacket }) };
      return [`link/${from.join()}/${to.join()}`, { kind: 'link', from, to, settings }];
    },
    count: {
      as: 'link',
      hits: ({ from, to, settings }) => (isDegraded(settings) ? smallerSides([from, to]) : undefined),
    },
    setting: {
      disturbs: ({ from, to }, world) =>
        from.some((one) => to.some((other) => isDegraded(world.linkOf(one, other)))),
      // A reordered message takes up to four more latencies.
      delay: ({ settings: { latency = 0, jitter = 0 } }) => 5 * latency + jitter,
    },
  },
  close: {
    text: ({ host, port }) => `the firewall of ${host} closes ${port}`,
    line: ({ host, port }) => `lab close-port ${host} ${port}`,
    repair: ({ host, port }) => [`port/${host}/${port}`, { kind: 'open', host, port }],
    count: { as: 'port', hits: ({ host, port }, world) => (world.isClosed(host, port) ? undefined : [host]) },
    setting: { disturbs: ({ host, port }, world) => world.hostOf(host).closed.has(port) },
  },
  open: {
    text: ({ host, port }) => `the firewall of ${host} opens ${port}`,
    line: ({ host, port }) => `lab open-port ${host} ${port}`,
    isMaintenance: always,
    repair: ({ host, port }) => [`port/${host}/${port}`, undefined],
  },
  firewall: {
    text: ({ host, firewall }) =>
      `the firewall of ${host} is changed with ufw, and is ${firewall.enabled ? 'active' : 'inactive'}`,
    isMaintenance: always,
    setting: { disturbs: ({ host }, world) => world.hostOf(host).firewall?.enabled === true },
  },
  'leave-device': {
    text: ({ host, device }) => `the engine of ${host} leaves the device ${device} behind`,
    repair: ({ host, device }) => [`device/${host}/${device}`, { kind: 'delete-device', host, device }],
    setting: { disturbs: ({ host, device }, world) => world.hostOf(host).devices?.has(device) === true },
  },
  'delete-device': {
    text: ({ host, device }) => `the device ${device} of ${host} is deleted`,
    line: ({ host, device }) => `ssh ${host} ip link del ${device}`,
    isMaintenance: always,
    repair: ({ host, device }) => [`device/${host}/${device}`, undefined],
  },
  'slow-disk': {
    text: ({ host, syncLatency }) => `the disk of ${host} takes ${formatDuration(syncLatency)} to sync`,
    line: ({ host, syncLatency }) => `lab slow-disk ${host} --latency ${formatDuration(syncLatency)}`,
    repair: ({ host, syncLatency }) => [
      `disk/${host}`,
      syncLatency === defaultSyncLatency
        ? undefined
        : { kind: 'slow-disk', host, syncLatency: defaultSyncLatency },
    ],
    count: {
      as: 'disk',
      hits: ({ host, syncLatency }) => (syncLatency > defaultSyncLatency ? [host] : undefined),
    },
    setting: {
      disturbs: ({ host }, world) => world.hostOf(host).disk.syncLatency > defaultSyncLatency,
      // A write may have to wait for the sync before its own.
      delay: ({ syncLatency }) => 2 * syncLatency,
    },
  },
  address: {
    text: ({ host, address }) =>
      `${host} gets ${address === undefined ? 'its first address back' : `the address ${address}`}`,
    isMaintenance: ({ address }) => address === undefined,
    repair: ({ host, address }) => [
      `address/${host}`,
      address === undefined ? undefined : { kind: 'address', host },
    ],
    count: { as: 'link', hits: ({ host, address }) => (address === undefined ? undefined : [host]) },
    setting: { disturbs: ({ host }, { addresses }) => addresses.current(host) !== addresses.first(host) },
  },
  wipe: {
    text: ({ host }) => `the disk of ${host} is empty`,
    line: ({ host }) => `lab wipe ${host}`,
    count: { as: 'disk', hits: ({ host }) => [host] },
  },
} as const satisfies { readonly [Kind in Fault['kind']]: FaultRecord<FaultOf[Kind]> };

/** The keys under which a campaign counts the world's faults. */
export type CountKey = Extract<(typeof records)[Fault['kind']], { count: unknown }>['count']['as'];

type Records = {
  readonly [Kind in Fault['kind']]: FaultRecord<FaultOf[Kind]> & {
    readonly count?: { readonly as: CountKey };
  };
};
const byKind: Records = records;

export const countKeys: readonly CountKey[] = [
  ...new Set(Object.values(byKind).flatMap(({ count }) => count?.as ?? [])),
];

export function recordOf({
  kind,
}: Fault): FaultRecord<Fault> & { readonly count?: { readonly as: CountKey } } {
  return byKind[kind];
}

/** Whether an intervention is a fault, as opposed to adding or configuring a machine or writing its files. */
export function isFault(intervention: { readonly kind: string }): intervention is Fault {
  return Object.hasOwn(records, intervention.kind);
}

export function faultText(fault: Fault): string {
  return recordOf(fault).text(fault);
}

/** `faultText` as the start of a sentence. A machine's name stays as it is. */
export function capitalizedFaultText(fault: Fault): string {
  return faultText(fault).replace(
    /^(?:the|nothing) /,
    (word) => word.charAt(0).toUpperCase() + word.slice(1),
  );
}

/** Whether `fault` is the second half of a command that changes links in one direction and then in the other. */
export function isReverse(fault: Fault, previous: Fault | undefined): boolean {
  return (
    (fault.kind === 'link' || fault.kind === 'mend') &&
    previous?.kind === fault.kind &&
    fault.from.join() === previous.to.join() &&
    fault.to.join() === previous.from.join()
  );
}

function hasIntactLink(world: FaultWorld, from: readonly string[], to: readonly string[]): boolean {
  return from.some((one) => to.some((other) => one !== other && !world.isCut(one, other)));
}

/** The targets of a network fault: all machines outside the largest group, or all if no group is the largest. */
function smallerSides(groups: readonly (readonly string[])[]): readonly string[] {
  return groups
    .filter((group) => groups.some((other) => other !== group && other.length >= group.length))
    .flat();
}

/** The largest IP packet, in bytes. As an MTU, it is no limit. */
const maxPacket = 65_535;

function isDegraded(settings: Partial<LinkSettings>): boolean {
  const { latency = 0, jitter = 0, loss, duplicate, reorder, mtu = maxPacket } = settings;
  const healthy = localNetwork();
  return (
    latency > healthy.latency ||
    jitter > healthy.jitter ||
    mtu < maxPacket ||
    [loss, duplicate, reorder].some((ratio) => ratio !== undefined && ratio.num > 0)
  );
}

function linkFlags({ latency, jitter, loss, duplicate, reorder, mtu }: Partial<LinkSettings>): string {
  const time = (value: number | undefined) => (value === undefined ? undefined : formatDuration(value));
  const percent = (ratio: Ratio | undefined) => ratio && (100 * ratio.num) / ratio.den;
  return Object.entries({
    latency: time(latency),
    jitter: time(jitter),
    loss: percent(loss),
    duplicate: percent(duplicate),
    reorder: percent(reorder),
    mtu,
  })
    .map(([name, value]) => (value === undefined ? '' : ` --${name} ${value}`))
    .join('');
}

/** Hides the client in an isolation's list of all other hosts, because a watcher may have added it to the world. */
function withoutClient(group: readonly string[]): readonly string[] {
  return group.includes(registryHost) ? group.filter((host) => host !== clientName) : group;
}
