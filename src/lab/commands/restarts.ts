// Commands that end a machine, a daemon or a container, which then comes back by itself.

import { atLeast, exactly } from '../../simulation/docker/command-line/command.ts';
import { hasDaemon, killContainer, restartInOrder } from '../../simulation/faults/actions.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { argument, type LabCommand } from './command.ts';

function restartCommand(name: string, what: 'machine' | 'daemon', short: string): LabCommand {
  return {
    name,
    usage: 'NODE [NODE...]',
    short,
    long: 'Containers get their stop signal first. The command returns without waiting.',
    arity: atLeast(1),
    run: ({ args, session }) => {
      const machines = args.map((each) => session.machine(each));
      const silent = machines.find((machine) => !hasDaemon(session.swarm, machine));
      if (silent !== undefined)
        throw new ScenarioFailure(`the engine of ${silent} is not running: \`lab repair\` brings it back`);
      for (const machine of machines) restartInOrder(session.swarm, machine, what);
    },
  };
}

export const restartCommands: readonly LabCommand[] = [
  restartCommand('reboot', 'machine', 'Reboot machines in good order, as `reboot` does'),
  restartCommand('daemon-restart', 'daemon', 'Restart Docker Engines, as `systemctl restart docker` does'),
  {
    name: 'kill',
    usage: 'SERVICE NODE',
    short: 'Kill one container of a service on a machine',
    arity: exactly(2),
    run: (call) => {
      const [service, machine] = [argument(call, 0), call.session.machine(argument(call, 1))];
      if (!killContainer(call.session.swarm, machine, service))
        throw new ScenarioFailure(
          `no container of ${service} runs on ${machine}: \`docker service ps ${service}\` shows where they do`,
        );
    },
  },
];
