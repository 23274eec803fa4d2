// One record for each of the world's faults (sim/fault.ts): its texts, its command line, its repair, how it is
// counted, and how long it disturbs a swarm.

import type { SwarmWorld } from '../cluster/types.ts';
import { formatDuration } from '../model/duration.ts';
import { normalRatePpm } from '../sim/clock.ts';
import type { Fault, LinkSettings, Ratio } from '../sim/fault.ts';
import { defaultSyncLatency } from '../sim/host.ts';
import { localNetwork } from '../sim/network.ts';

type FaultOf = { readonly [F in Fault as F['kind']]: F };

export type FaultWorld = Pick<SwarmWorld, 'hostOf' | 'isUp' | 'isPaused' | 'isCut' | 'isClosed' | 'linkOf'>;

/** What a fault has changed, and the fault that restores it. Undefined if it is as it should be now. */
type Repair = readonly [resource: string, repair: Fault | undefined];

interface FaultRecord<F> {
  /** What happens, in lower case unless it starts with a machine's name. */
  en(fault: F): string;
  zh(fault: F): string;
  /**
   * The equivalent `lab` command line. Absent if another command causes the fault.
   * @param list formats a group of hosts
   */
  line?(fault: F, list: (hosts: readonly string[]) => string): string;
  /** Whether it is a repair or ordinary administration, which is never the root cause of an outage. */
  isMaintenance?(fault: F): boolean;
  repair?(fault: F): Repair;
  /** Its key in a campaign's fault counts, and the hosts that it is about to hit; undefined if it changes nothing. */
  readonly count?: {
    readonly as: string;
    hits(fault: F, world: FaultWorld): readonly string[] | undefined;
  };
  /** Set if it changes a setting of a machine or a link, which stays through restarts. */
  readonly setting?: {
    /** Whether what it has changed is still not normal. */
    disturbs(fault: F, world: FaultWorld): boolean;
    /** The longest that it can hold up a message or a write, in microseconds. Default: 0. */
    delay?(fault: F): number;
  };
}

const always = (): boolean => true;
const english = (hosts: readonly string[]): string => hosts.join(', ');
const chinese = (hosts: readonly string[]): string => hosts.join('、');

const powerOn = ({ host }: FaultOf['crash' | 'stop']): Repair => [`power/${host}`, { kind: 'restart', host }];
const ifUp = ({ host }: FaultOf['crash' | 'stop'], world: FaultWorld): readonly string[] | undefined =>
  world.isUp(host) ? [host] : undefined;

const records = {
  crash: {
    en: ({ host, torn }) => `${host} loses power${torn ? ' in the middle of a write' : ''}`,
    zh: ({ host, torn }) => `${host} ${torn ? '在写入途中' : ''}断电`,
    line: ({ host, torn }) => `lab ${torn ? 'tear-write' : 'crash'} ${host}`,
    repair: powerOn,
    count: { as: 'crash', hits: ifUp },
  },
  stop: {
    en: ({ host, exited }) => (exited ? `the engine of ${host} is stopped` : `${host} shuts down`),
    zh: ({ host, exited }) => (exited ? `${host} 的 Docker 引擎停止` : `${host} 关机`),
    isMaintenance: always,
    repair: powerOn,
    count: { as: 'shutdown', hits: ifUp },
  },
  restart: {
    en: ({ host }) => `${host} comes up again`,
    zh: ({ host }) => `${host} 重新启动`,
    line: ({ host }) => `lab restart ${host}`,
    isMaintenance: always,
  },
  cut: {
    en: ({ from, to }) => `nothing passes from ${english(from)} to ${english(to)}`,
    zh: ({ from, to }) => `从 ${chinese(from)} 到 ${chinese(to)} 的网络中断`,
    line: ({ from, to }, list) => `lab cut ${list(from)} ${list(to)}`,
    repair: () => ['cuts', { kind: 'heal' }],
    count: {
      as: 'cut',
      hits: ({ from, to }, world) => (hasIntactLink(world, from, to) ? smallerSides([from, to]) : undefined),
    },
  },
  partition: {
    en: ({ groups }) => `the network splits: ${groups.map(english).join(' | ')}`,
    zh: ({ groups }) => `网络分区：${groups.map(chinese).join(' | ')}`,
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
    en: ({ from, to }) => `the link from ${english(from)} to ${english(to)} is restored`,
    zh: ({ from, to }) => `从 ${chinese(from)} 到 ${chinese(to)} 的网络恢复`,
    line: ({ from, to }, list) => `lab heal ${list(from)} ${list(to)}`,
    isMaintenance: always,
  },
  heal: {
    en: () => 'the network is healed',
    zh: () => '所有中断的链路都已恢复',
    line: () => 'lab heal',
    isMaintenance: always,
    repair: () => ['cuts', undefined],
  },
  drop: {
    en: ({ sender, receiver, type }) => `the ${type} from ${sender} to ${receiver} is dropped`,
    zh: ({ sender, receiver, type }) => `从 ${sender} 到 ${receiver} 的 ${type} 消息被丢弃`,
    line: ({ sender, receiver, type }) => `lab drop ${sender} ${receiver} --type ${type}`,
  },
  delay: {
    en: ({ sender, receiver, type, by }) =>
      `the ${type} from ${sender} to ${receiver} is delayed by ${formatDuration(by)}`,
    zh: ({ sender, receiver, type, by }) =>
      `从 ${sender} 到 ${receiver} 的 ${type} 消息被延迟 ${formatDuration(by)}`,
    line: ({ sender, receiver, type, by }) =>
      `lab delay ${sender} ${receiver} --type ${type} --by ${formatDuration(by)}`,
    setting: { disturbs: () => false, delay: ({ by }) => by },
  },
  pause: {
    en: ({ host }) => `${host} freezes`,
    zh: ({ host }) => `${host} 冻结`,
    line: ({ host }) => `lab pause ${host}`,
    repair: ({ host }) => [`frozen/${host}`, { kind: 'resume', host }],
    count: {
      as: 'pause',
      hits: ({ host }, world) => (world.isUp(host) && !world.isPaused(host) ? [host] : undefined),
    },
  },
  resume: {
    en: ({ host }) => `${host} resumes`,
    zh: ({ host }) => `${host} 恢复运行`,
    line: ({ host }) => `lab resume ${host}`,
    isMaintenance: always,
  },
  clock: {
    en({ host, ratePpm, offset }) {
      const changes = [
        ...(ratePpm === normalRatePpm ? [] : [`runs at ${ratePpm / 10_000} %`]),
        ...(offset === 0 ? [] : [`jumps by ${formatDuration(offset)}`]),
      ];
      return `the clock of ${host} ${changes.join(' and ') || 'runs at the right speed'}`;
    },
    zh({ host, ratePpm, offset }) {
      const changes = [
        ...(ratePpm === normalRatePpm ? [] : [`以 ${ratePpm / 10_000} % 的速度运行`]),
        ...(offset === 0 ? [] : [`跳变 ${formatDuration(offset)}`]),
      ];
      return `${host} 的时钟${changes.join('，并') || '恢复正常速度'}`;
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
    en: ({ from, to }) =>
      from.join() === to.join()
        ? `the links between ${english(from)} change`
        : `the links from ${english(from)} to ${english(to)} change`,
    zh: ({ from, to }) =>
      from.join() === to.join()
        ? `${chinese(from)} 之间的链路发生变化`
        : `从 ${chinese(from)} 到 ${chinese(to)} 的链路发生变化`,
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
    en: ({ host, port }) => `the firewall of ${host} closes ${port}`,
    zh: ({ host, port }) => `${host} 的防火墙关闭 ${port}`,
    line: ({ host, port }) => `lab close-port ${host} ${port}`,
    repair: ({ host, port }) => [`port/${host}/${port}`, { kind: 'open', host, port }],
    count: { as: 'port', hits: ({ host, port }, world) => (world.isClosed(host, port) ? undefined : [host]) },
    setting: { disturbs: ({ host, port }, world) => world.hostOf(host).closed.has(port) },
  },
  open: {
    en: ({ host, port }) => `the firewall of ${host} opens ${port}`,
    zh: ({ host, port }) => `${host} 的防火墙开放 ${port}`,
    line: ({ host, port }) => `lab open-port ${host} ${port}`,
    isMaintenance: always,
    repair: ({ host, port }) => [`port/${host}/${port}`, undefined],
  },
  firewall: {
    en: ({ host, firewall }) =>
      `the firewall of ${host} is changed with ufw, and is ${firewall.enabled ? 'active' : 'inactive'}`,
    zh: ({ host, firewall }) => `${host} 的防火墙被 ufw 修改，当前${firewall.enabled ? '已启用' : '未启用'}`,
    isMaintenance: always,
    setting: { disturbs: ({ host }, world) => world.hostOf(host).firewall?.enabled === true },
  },
  'leave-device': {
    en: ({ host, device }) => `the engine of ${host} leaves the device ${device} behind`,
    zh: ({ host, device }) => `${host} 的 Docker 引擎遗留了设备 ${device}`,
    repair: ({ host, device }) => [`device/${host}/${device}`, { kind: 'delete-device', host, device }],
    setting: { disturbs: ({ host, device }, world) => world.hostOf(host).devices?.has(device) === true },
  },
  'delete-device': {
    en: ({ host, device }) => `the device ${device} of ${host} is deleted`,
    zh: ({ host, device }) => `${host} 的设备 ${device} 被删除`,
    line: ({ host, device }) => `ssh ${host} ip link del ${device}`,
    isMaintenance: always,
    repair: ({ host, device }) => [`device/${host}/${device}`, undefined],
  },
  'slow-disk': {
    en: ({ host, syncLatency }) => `the disk of ${host} takes ${formatDuration(syncLatency)} to sync`,
    zh: ({ host, syncLatency }) => `${host} 的磁盘同步一次需要 ${formatDuration(syncLatency)}`,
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
  wipe: {
    en: ({ host }) => `the disk of ${host} is empty`,
    zh: ({ host }) => `${host} 的磁盘被清空`,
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
  return recordOf(fault).en(fault);
}

/** `faultText` as the start of a sentence. A machine's name stays as it is. */
export function capitalizedFaultText(fault: Fault): string {
  return faultText(fault).replace(
    /^(?:the|nothing) /,
    (word) => word.charAt(0).toUpperCase() + word.slice(1),
  );
}

export function chineseFaultText(fault: Fault): string {
  return recordOf(fault).zh(fault);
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
