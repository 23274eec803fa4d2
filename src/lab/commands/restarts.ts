// Commands that end a machine, a daemon or a container, which then comes back by itself.

import { atLeast, exactly } from '../../simulation/docker/command-line/command.ts';
import { kill, leaveVxlan, restartGracefully } from '../operations/machine-faults.ts';
import { argument, type LabCommand } from './command.ts';

const inGoodOrder = {
  usage: 'NODE [NODE...]',
  long: 'Containers get their stop signal first. The command returns without waiting.',
  arity: atLeast(1),
};

export const restartCommands = [
  {
    name: 'reboot',
    ...inGoodOrder,
    short: 'Reboot machines in good order, as `reboot` does',
    run: ({ args, session }) => restartGracefully(session, args, 'machine'),
  },
  {
    name: 'daemon-restart',
    ...inGoodOrder,
    short: 'Restart Docker Engines, as `systemctl restart docker` does',
    run: ({ args, session }) => restartGracefully(session, args, 'daemon'),
  },
  {
    name: 'leave-vxlan',
    usage: 'NODE NETWORK',
    short: 'Restart a Docker Engine that leaves the VXLAN device of an overlay behind',
    long: 'The machine then rejects all tasks on that network. Another restart of the engine does not help. Reboot the machine, or find the device with `ip link show type vxlan` and delete it with `ip link del`.',
    arity: exactly(2),
    run: (call) => leaveVxlan(call.session, argument(call, 0), argument(call, 1)),
  },
  {
    name: 'kill',
    usage: 'SERVICE NODE',
    short: 'Kill one container of a service on a machine',
    arity: exactly(2),
    run: (call) => kill(call.session, argument(call, 0), argument(call, 1)),
  },
] as const satisfies readonly LabCommand[];
