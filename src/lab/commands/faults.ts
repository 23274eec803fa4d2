// Commands that inject and clear machine, network and clock faults.

import { atLeast, atMost, exactly, noArguments } from '../../simulation/docker/command-line/command.ts';
import { failureWith } from '../base/failure.ts';
import * as machine from '../operations/machine-faults.ts';
import * as network from '../operations/network-faults.ts';
import { lineOfFault } from '../session/plan/lab-lines.ts';
import type { LinkOptions } from '../setup/link.ts';
import { argument, group, type LabCall, type LabCommand, limitOf } from './command.ts';
import { clockSpeed, integerRange, percent, signedDuration, time } from './flag-types.ts';

const onMachines = { usage: 'NODE [NODE...]', arity: atLeast(1) };

// These commands report an error if the fault would have no effect on a machine or link. The matching `lab` methods
// skip such targets, because a scenario may pick targets at random, or call `restart` and `resume` on all machines.
export const faults = [
  {
    name: 'crash',
    ...onMachines,
    short: 'Power off machines, losing memory and unsynced disk writes',
    long: 'Disks are preserved. Use `lab restart` to turn the machines on again, and `lab wipe` to erase their disks first.',
    run: ({ args, session }) => machine.crash(session, args),
  },
  {
    name: 'restart',
    ...onMachines,
    short: 'Turn machines on',
    long: 'The command returns without waiting for the machines to boot. It does nothing to a machine that is on: use `lab crash` first, or `lab reboot`.',
    flags: [{ name: 'boot', kind: time, usage: 'Boot time before the engine starts (default 0s)' }],
    run: ({ args, flags, session }) => {
      machine.requireNotFrozen(session, args);
      machine.restart(session, args, flags.ifGiven('boot', flags.text));
    },
  },
  {
    name: 'pause',
    ...onMachines,
    short: 'Freeze machines: they keep their state, but nothing runs',
    long: 'Incoming messages are queued until `lab resume`. To other machines, a frozen machine looks dead.',
    run: ({ args, session }) => {
      machine.requireOn(session, args);
      machine.pause(session, args);
    },
  },
  {
    name: 'resume',
    ...onMachines,
    short: 'Resume frozen machines',
    run: ({ args, session }) => {
      machine.requireOn(session, args);
      machine.resume(session, args);
    },
  },
  {
    name: 'wipe',
    ...onMachines,
    short: 'Erase the disks of machines that are off',
    run: ({ args, session }) => machine.wipe(session, args),
  },
  {
    name: 'isolate',
    ...onMachines,
    short: 'Disconnect machines from all other machines',
    run: ({ args, session }) => network.isolate(session, args),
  },
  {
    name: 'partition',
    usage: 'NODE[,NODE...] NODE[,NODE...] [NODE[,NODE...]...]',
    short: 'Partition the network between groups of machines, in both directions',
    long: 'Machines that are not in any group can still reach all others. `lab heal` removes all partitions.',
    arity: atLeast(2),
    run: ({ args, session }) => network.partition(session, args.map(group)),
  },
  {
    name: 'cut',
    usage: 'NODE[,NODE...] NODE[,NODE...]',
    short: 'Drop all traffic from the first group of machines to the second (one-way)',
    arity: exactly(2),
    run: (call) => network.cut(call.session, ...endsOfLinks(call)),
  },
  {
    name: 'heal',
    usage: '[NODE[,NODE...] [NODE[,NODE...]]]',
    short: 'Remove network partitions and cuts',
    long: 'With one group, only the links between it and all other machines are restored. With two, only the links between the two.',
    arity: atMost(2),
    run: ({ args, session }) => network.heal(session, ...args.map(group)),
  },
  {
    name: 'repair',
    usage: '',
    short: 'Clear all faults: machines, network, clocks, disks, firewalls, registry',
    long: 'Changes made by an operator, such as draining a node, are not undone. Wiped disks stay empty. Each machine gets its first address back, even if it has joined again with another.',
    arity: noArguments,
    run: ({ session }) => machine.repair(session),
  },
  {
    name: 'close-port',
    usage: 'NODE PORT[/PROTOCOL]',
    short: 'Drop incoming traffic on a port of a machine, as a firewall would',
    long: 'Managers accept agents, other managers and joining nodes on 2377/tcp. Overlay networks use 4789/udp, and gossip between nodes uses 7946.',
    arity: exactly(2),
    run: (call) => network.setPort(call.session, argument(call, 0), argument(call, 1), 'close'),
  },
  {
    name: 'open-port',
    usage: 'NODE PORT[/PROTOCOL]',
    short: 'Reopen a closed port',
    arity: exactly(2),
    run: (call) => network.setPort(call.session, argument(call, 0), argument(call, 1), 'open'),
  },
  {
    name: 'link',
    usage: 'NODE[,NODE...] NODE[,NODE...]',
    short: 'Make links slow or lossy, in both directions',
    arity: exactly(2),
    flags: [
      { name: 'latency', kind: time, usage: 'One-way delay of each message, such as 50ms' },
      { name: 'jitter', kind: time, usage: 'Maximum random delay added to each message' },
      { name: 'loss', kind: percent, usage: 'Percentage of messages that are lost' },
      { name: 'duplicate', kind: percent, usage: 'Percentage of messages that are delivered twice' },
      { name: 'reorder', kind: percent, usage: 'Percentage of messages that arrive out of order' },
      {
        name: 'mtu',
        kind: integerRange(68, 65_535),
        usage: 'Maximum packet size in bytes; with 1400, large responses are lost',
      },
    ],
    run: (call) => {
      const { swarm, history } = call.session;
      // Record each link as its own line, because a plan (a saved run) does not know which machines were added.
      for (const fault of network.link(call.session, ...endsOfLinks(call), linkOptions(call)))
        history?.add(swarm.world.now, swarm.machines[0]?.name ?? '', lineOfFault(fault, () => true) ?? '');
    },
  },
  {
    name: 'clock',
    usage: 'NODE',
    short: "Change the rate of a machine's clock, or make it jump",
    arity: exactly(1),
    flags: [
      {
        name: 'percent',
        kind: clockSpeed,
        usage: 'Clock rate; 200 is twice the normal rate',
        defaultValue: '100',
      },
      {
        name: 'offset',
        kind: signedDuration,
        usage: 'One-time jump; negative for backwards',
        defaultValue: '0s',
      },
    ],
    run: ({ args: [host = ''], flags, session }) =>
      machine.clock(session, host, { percent: flags.number('percent'), offset: flags.text('offset') }),
  },
  {
    name: 'change-address',
    usage: 'MACHINE ADDRESS',
    short: 'Give a machine another IP address',
    long: 'Other nodes keep dialling a manager at the address that it joined with. `ssh` and contexts still reach the machine by its name. `lab repair` restores its first address.',
    arity: exactly(2),
    flags: [],
    run: ({ args: [host = '', address = ''], session }) => machine.changeAddress(session, host, address),
  },
  {
    name: 'slow-disk',
    usage: 'NODE [NODE...]',
    short: 'Make the disks of machines slow',
    long: 'A manager syncs each Raft entry before it acknowledges it. `--latency 1ms` restores the normal speed.',
    arity: atLeast(1),
    flags: [{ name: 'latency', kind: time, usage: 'Time that each sync takes', defaultValue: '500ms' }],
    run: ({ args, flags, session }) => machine.slowDisk(session, args, flags.text('latency')),
  },
  {
    name: 'tear-write',
    usage: 'NODE',
    short: 'Power off a machine in the middle of its next disk write',
    long: 'The command waits for that write. Some of the unsynced records reach the disk, and the last one is damaged. Use `lab restart` to turn the machine on again.',
    arity: exactly(1),
    flags: [{ name: 'timeout', kind: time, usage: 'Maximum virtual time to wait', defaultValue: '1m' }],
    run: (call) => machine.tearWrite(call.session, argument(call, 0), limitOf(call)),
  },
] as const satisfies readonly LabCommand[];

function linkOptions({ flags }: LabCall): LinkOptions {
  const latency = flags.ifGiven('latency', flags.text);
  const jitter = flags.ifGiven('jitter', flags.text);
  return {
    ...(latency !== undefined && { latency }),
    ...(jitter !== undefined && { jitter }),
    ...(flags.changed('loss') && { lossPercent: flags.number('loss') }),
    ...(flags.changed('duplicate') && { duplicatePercent: flags.number('duplicate') }),
    ...(flags.changed('reorder') && { reorderPercent: flags.number('reorder') }),
    ...(flags.changed('mtu') && { mtu: flags.number('mtu') }),
  };
}

function endsOfLinks(call: LabCall): readonly [readonly string[], readonly string[]] {
  const [from, to] = [group(argument(call, 0)), group(argument(call, 1))];
  if (new Set(call.session.hosts([...from, ...to])).size === 1)
    throw failureWith(
      { kind: 'named twice', name: from[0] ?? '' },
      `${from[0]} has no link to itself: list it in only one group`,
    );
  return [from, to];
}
