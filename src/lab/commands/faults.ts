// Commands that inject and clear machine, network and clock faults.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { atLeast, atMost, exactly, noArguments } from '../../simulation/docker/command-line/command.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { clearFaults } from '../../simulation/faults/repair.ts';
import type { LinkOptions } from '../api/link.ts';
import { ScenarioFailure, WaitFailure } from '../base/failure.ts';
import { duration } from '../base/validate.ts';
import { argument, checkPort, group, type LabCall, type LabCommand } from './command.ts';
import { clockSpeed, integerRange, percent, signedDuration, time } from './flag-types.ts';

type MachineAction = 'crash' | 'restart' | 'pause' | 'resume' | 'wipe' | 'isolate';

/** A command that applies one action to each named machine. If one is rejected, none is changed. */
function machineCommand(
  name: MachineAction,
  short: string,
  { long, validate }: MachineCommandOptions = {},
): LabCommand {
  return {
    name,
    usage: 'NODE [NODE...]',
    short,
    ...(long !== undefined && { long }),
    arity: atLeast(1),
    run: (call) => call.session.lab[name](...hostsOf(call, validate)),
  };
}

/** @throws ScenarioFailure if a machine is unknown or in the wrong state for the action */
function hostsOf(
  { args, session }: LabCall,
  validate?: MachineCommandOptions['validate'],
): readonly string[] {
  const hosts = args.map((host) => session.host(host));
  for (const host of hosts) {
    const why = validate?.(host, session.swarm);
    if (why !== undefined) throw new ScenarioFailure(why);
  }
  return hosts;
}

interface MachineCommandOptions {
  readonly long?: string;
  /** Returns an error message if the action cannot be applied to the machine in its current state. */
  readonly validate?: (host: string, swarm: Swarm) => string | undefined;
}

function rejectIfOff(host: string, { world }: Swarm): string | undefined {
  return world.isUp(host) ? undefined : `${host} is off: \`lab restart ${host}\` turns it on`;
}

function rejectIfFrozen(host: string, { world }: Swarm): string | undefined {
  return world.isPaused(host) ? `${host} is frozen: \`lab resume ${host}\` resumes it` : undefined;
}

function rejectIfOn(host: string, { world }: Swarm): string | undefined {
  return world.isUp(host) ? `${host} is on: \`lab crash ${host}\` turns it off first` : undefined;
}

const restart: LabCommand = {
  ...machineCommand('restart', 'Turn machines on'),
  long: 'The command returns without waiting for the machines to boot.',
  flags: [{ name: 'boot', kind: time, usage: 'Boot time before the engine starts (default 0s)' }],
  run: (call) => {
    const { flags, session } = call;
    const hosts = hostsOf(call, rejectIfFrozen);
    if (flags.changed('boot')) session.lab.boot(flags.text('boot'), ...hosts);
    else session.lab.restart(...hosts);
  },
};

export const faults: readonly LabCommand[] = [
  machineCommand('crash', 'Power off machines, losing memory and unsynced disk writes', {
    long: 'Disks are preserved. Use `lab restart` to turn the machines on again, and `lab wipe` to erase their disks first.',
  }),
  restart,
  machineCommand('pause', 'Freeze machines: they keep their state, but nothing runs', {
    long: 'Incoming messages are queued until `lab resume`. To other machines, a frozen machine looks dead.',
    validate: rejectIfOff,
  }),
  machineCommand('resume', 'Resume frozen machines', { validate: rejectIfOff }),
  machineCommand('wipe', 'Erase the disks of machines that are off', { validate: rejectIfOn }),
  machineCommand('isolate', 'Disconnect machines from all other machines'),
  {
    name: 'partition',
    usage: 'NODE[,NODE...] NODE[,NODE...] [NODE[,NODE...]...]',
    short: 'Partition the network between groups of machines, in both directions',
    long: 'Machines that are not in any group can still reach all others. `lab heal` removes all partitions.',
    arity: atLeast(2),
    run: ({ args, session }) => {
      const groups = args.map((text) => group(text, session));
      const names = groups.flat();
      const duplicate = names.find((name, i) => names.indexOf(name) < i);
      if (duplicate !== undefined)
        throw new ScenarioFailure(`${duplicate} is in two groups: list it in only one`);
      session.lab.partition(...groups);
    },
  },
  {
    name: 'cut',
    usage: 'NODE[,NODE...] NODE[,NODE...]',
    short: 'Drop all traffic from the first group of machines to the second (one-way)',
    arity: exactly(2),
    run: (call) => call.session.lab.cut(...twoGroups(call)),
  },
  {
    name: 'heal',
    usage: '[NODE[,NODE...] [NODE[,NODE...]]]',
    short: 'Remove network partitions and cuts',
    long: 'With one group, only the links between it and all other machines are restored. With two, only the links between the two.',
    arity: atMost(2),
    run: ({ args, session }) => {
      const [between, and] = args.map((text) => group(text, session));
      session.lab.heal(between, and);
    },
  },
  {
    name: 'repair',
    aliases: ['mend'],
    usage: '',
    short: 'Clear all faults: machines, network, clocks, disks, firewalls, registry',
    long: 'Changes made by an operator, such as draining a node, are not undone. Wiped disks stay empty.',
    arity: noArguments,
    run: ({ session }) => {
      if (session.isPastConcealed)
        throw new ScenarioFailure('this swarm is an exercise: find the fault, and repair only that');
      clearFaults(session.swarm);
    },
  },
  {
    name: 'close-port',
    usage: 'NODE PORT[/PROTOCOL]',
    short: 'Drop incoming traffic on a port of a machine, as a firewall would',
    long: 'Managers accept agents, other managers and joining nodes on 2377/tcp. Overlay networks use 4789/udp, and gossip between nodes uses 7946.',
    arity: exactly(2),
    run: (call) => call.session.lab.closePort(...portOfMachine(call)),
  },
  {
    name: 'open-port',
    usage: 'NODE PORT[/PROTOCOL]',
    short: 'Reopen a closed port',
    arity: exactly(2),
    run: (call) => call.session.lab.openPort(...portOfMachine(call)),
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
      const options = linkOptions(call);
      if (Object.keys(options).length === 0) {
        throw new ScenarioFailure(
          'specify at least one of --latency, --jitter, --loss, --duplicate, --reorder or --mtu',
        );
      }
      const [between, and] = twoGroups(call);
      const itself = between.find((name) => and.includes(name));
      if (itself !== undefined)
        throw new ScenarioFailure(`${itself} has no link to itself: list it in only one group`);
      call.session.lab.link(between, and, options);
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
    run: (call) => {
      const { flags, session } = call;
      const host = session.machine(argument(call, 0));
      session.lab.clock(host, { percent: flags.number('percent'), offset: flags.text('offset') });
    },
  },
  {
    name: 'slow-disk',
    usage: 'NODE [NODE...]',
    short: 'Make the disks of machines slow',
    long: 'A manager syncs each Raft entry before it acknowledges it. `--latency 1ms` restores the normal speed.',
    arity: atLeast(1),
    flags: [{ name: 'latency', kind: time, usage: 'Time that each sync takes', defaultValue: '500ms' }],
    run: (call) => {
      for (const host of hostsOf(call)) call.session.lab.slowDisk(host, call.flags.text('latency'));
    },
  },
  {
    name: 'tear-write',
    usage: 'NODE',
    short: 'Power off a machine in the middle of its next disk write',
    long: 'The command waits for that write. Some of the unsynced records reach the disk, and the last one is damaged. Use `lab restart` to turn the machine on again.',
    arity: exactly(1),
    flags: [{ name: 'timeout', kind: time, usage: 'Maximum virtual time to wait', defaultValue: '1m' }],
    run: tearWrite,
  },
];

function* tearWrite(call: LabCall): Fiber<void> {
  const { flags, session, terminal } = call;
  const [host = ''] = hostsOf(call, rejectIfOff);
  const { world } = session.swarm;
  const timeout = flags.text('timeout');
  if (!world.isWriting(host)) {
    const deadline = world.now + duration('--timeout', timeout);
    yield { until: () => world.isWriting(host) || terminal.interrupted(), deadline };
  }
  if (world.isWriting(host)) session.lab.tearWrite(host);
  else if (!terminal.interrupted())
    throw new WaitFailure(session.lab.time, `${host} to write to its disk`, timeout, undefined);
}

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

function twoGroups(call: LabCall): readonly [readonly string[], readonly string[]] {
  return [group(argument(call, 0), call.session), group(argument(call, 1), call.session)];
}

function portOfMachine(call: LabCall): readonly [host: string, port: string] {
  const port = argument(call, 1);
  checkPort(port);
  return [call.session.machine(argument(call, 0)), port];
}
