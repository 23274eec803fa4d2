// docker swarm init. R-R216 specifies the success output of this and the other swarm commands.

import { swarmSpec } from '../../engine/api/swarm.ts';
import type { SwarmInitRequest } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { type ApiClient, postJson } from '../client.ts';
import { type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { bool, uint32 } from '../command-line/flag.ts';
import { CommandFailure, DaemonError } from '../failure.ts';
import { addressPools, readListenAddress, readPools, specFlags } from '../swarm/flags.ts';
import { fetchUnlockKey, printJoinCommand, unlockText } from '../swarm/instructions.ts';
import { mergeSpec } from '../swarm/spec.ts';
import { advertiseFlags, readAvailability } from './swarm-join.ts';

export const swarmInit: Command = {
  name: 'init',
  usage: '[OPTIONS]',
  short: 'Initialize a swarm',
  arity: noArguments,
  flags: [
    ...advertiseFlags,
    {
      name: 'autolock',
      kind: bool,
      usage: 'Enable manager autolocking (requiring an unlock key to start a stopped manager)',
    },
    {
      name: 'data-path-port',
      kind: uint32,
      usage:
        'Port number to use for data path traffic (1024 - 49151). If no value is set or is set to 0, the default port (4789) is used.',
      version: '1.40',
    },
    {
      name: 'default-addr-pool',
      kind: addressPools,
      usage: 'default address pool in CIDR format',
      defaultValue: '[]',
      version: '1.39',
    },
    {
      name: 'default-addr-pool-mask-length',
      kind: uint32,
      usage: 'default address pool subnet mask length',
      defaultValue: '24',
      version: '1.39',
    },
    { name: 'force-new-cluster', kind: bool, usage: 'Force create a new cluster from current state' },
    ...specFlags,
  ],
  run,
};

function* run({ flags, client, host }: Invocation): Fiber<number> {
  const autolock = flags.on('autolock');
  const request: SwarmInitRequest = {
    ListenAddr: readListenAddress(flags.text('listen-addr')),
    AdvertiseAddr: flags.text('advertise-addr'),
    DataPathAddr: flags.text('data-path-addr'),
    DataPathPort: flags.number('data-path-port'),
    ForceNewCluster: flags.on('force-new-cluster'),
    // The engine replaces zero values with defaults.
    Spec: mergeSpec(swarmSpec.zero(), flags, host, ''),
    AutoLockManagers: autolock,
    Availability: flags.changed('availability') ? readAvailability(flags.text('availability')) : '',
    DefaultAddrPool: readPools(flags.list('default-addr-pool')),
    SubnetSize: flags.number('default-addr-pool-mask-length'),
  };
  const nodeId = yield* initialize(client, request);
  host.out(`Swarm initialized: current node (${nodeId}) is now a manager.\n\n`);
  yield* printJoinCommand(client, host, nodeId, 'worker');
  host.out(
    "To add a manager to this swarm, run 'docker swarm join-token manager' and follow the instructions.\n",
  );
  if (autolock) host.out(unlockText(yield* fetchUnlockKey(client)));
  return 0;
}

function* initialize(client: ApiClient, request: SwarmInitRequest): Fiber<string> {
  try {
    return yield* postJson<string>(client, '/swarm/init', request);
  } catch (error) {
    if (error instanceof DaemonError && addressUnknown.test(error.message)) {
      throw new CommandFailure(`${error.message} - specify one with --advertise-addr`);
    }
    throw error;
  }
}

const addressUnknown = /could not choose an IP address to advertise|could not find the system's IP address/;
