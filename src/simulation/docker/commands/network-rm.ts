// docker network rm, docker network prune

import type { Network } from '../../engine/api.ts';
import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { type ApiClient, fetchJson, send } from '../client.ts';
import { atLeast, type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { readFilters } from '../command-line/filters.ts';
import { bool } from '../command-line/flag.ts';
import { confirm } from '../confirm.ts';
import { CommandFailure, failureText, NotFoundError } from '../failure.ts';
import { objectPath } from '../object-path.ts';
import { pruneFlags, pruneNetworks } from '../prune.ts';

export const networkRm: Command = {
  name: 'rm',
  aliases: ['remove'],
  usage: 'NETWORK [NETWORK...]',
  short: 'Remove one or more networks',
  aliasesHelp: 'docker network rm, docker network remove',
  arity: atLeast(1),
  flags: [
    {
      name: 'force',
      shorthand: 'f',
      kind: bool,
      usage: 'Do not error if the network does not exist',
    },
  ],
  run: remove,
};

const ingressWarning =
  'WARNING! Before removing the routing-mesh network, make sure all the nodes in your swarm run the same docker engine version. Otherwise, removal may not be effective and functionality of newly create ingress networks will be impaired.';

/** Prints each failure as it occurs, then fails with `exit status 1`. */
function* remove({ args, flags, client, host }: Invocation): Fiber<number> {
  let failed = false;
  for (const reference of args) {
    // Ignore a failed lookup: the DELETE request reports the error.
    const ingress = yield* attemptFiber(CommandFailure, isIngress(client, reference));
    if (ingress && !(yield* confirm(ingressWarning, host))) continue;
    try {
      yield* send(client, { method: 'DELETE', path: objectPath('network', reference) });
      host.out(`${reference}\n`);
    } catch (error) {
      if (flags.on('force') && error instanceof NotFoundError) continue;
      host.err(`${failureText(error)}\n`);
      failed = true;
    }
  }
  if (failed) throw new CommandFailure('exit status 1');
  return 0;
}

function* isIngress(client: ApiClient, reference: string): Fiber<boolean> {
  return (yield* fetchJson<Network>(client, objectPath('network', reference))).Ingress;
}

export const networkPrune: Command = {
  name: 'prune',
  usage: '[OPTIONS]',
  short: 'Remove all unused networks',
  arity: noArguments,
  version: '1.25',
  flags: pruneFlags('until=<timestamp>'),
  run: prune,
};

/** Networks use no disk space, so no reclaimed total is printed. */
function* prune({ flags, client, host }: Invocation): Fiber<number> {
  const warning = 'WARNING! This will remove all custom networks not used by at least one container.';
  if (!flags.on('force') && !(yield* confirm(warning, host))) return 0;
  host.out((yield* pruneNetworks(client, readFilters(flags.list('filter')))).text);
  return 0;
}
