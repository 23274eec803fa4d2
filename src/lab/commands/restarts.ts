// Commands that end a machine, a daemon or a container, which then comes back by itself.

import { atLeast, exactly } from '../../simulation/docker/command-line/command.ts';
import { kill, leaveVxlan, restartGracefully } from '../operations/machine-faults.ts';
import { argument, type LabCommand } from './command.ts';

function restartCommand(name: string, what: 'machine' | 'daemon', short: string): LabCommand {
  return {
    name,
    usage: 'NODE [NODE...]',
    short,
    long: 'Containers get their stop signal first. The command returns without waiting.',
    arity: atLeast(1),
    run: ({ args, session }) => restartGracefully(session, args, what),
  };
}

export const restartCommands: readonly LabCommand[] = [
  restartCommand('reboot', 'machine', 'Reboot machines in good order, as `reboot` does'),
  restartCommand('daemon-restart', 'daemon', 'Restart Docker Engines, as `systemctl restart docker` does'),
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
];
