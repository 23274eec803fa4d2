// docker port, docker container port

import type { ContainerDetails } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { quote } from '../../model/encoding/quote.ts';
import { fetchJson } from '../client.ts';
import { between, type Command, type Invocation } from '../command-line/command.ts';
import { CommandFailure } from '../failure.ts';
import { objectPath } from '../object-path.ts';
import { compareNatural } from '../output/format.ts';
import { readDigits } from '../service/numbers.ts';

export const containerPort: Command = {
  name: 'port',
  usage: 'CONTAINER [PRIVATE_PORT[/PROTO]]',
  short: 'List port mappings or a specific mapping for the container',
  aliasesHelp: 'docker container port, docker port',
  arity: between(1, 2),
  run,
};

function* run({ args: [container = '', port = ''], client, host }: Invocation): Fiber<number> {
  const details = yield* fetchJson<ContainerDetails>(client, `${objectPath('container', container)}/json`);
  const published = Object.entries(details.NetworkSettings?.Ports ?? {}).flatMap(([privatePort, bindings]) =>
    (bindings ?? []).map(({ HostIp, HostPort }) => {
      const address = `${HostIp.includes(':') ? `[${HostIp}]` : HostIp}:${HostPort}`;
      return { privatePort, address };
    }),
  );
  const wanted = port === '' ? '' : readPort(port);
  const lines = published.flatMap(({ privatePort, address }) => {
    if (port === '') return [`${privatePort} -> ${address}`];
    return privatePort === wanted ? [address] : [];
  });
  if (port !== '' && lines.length === 0) {
    throw new CommandFailure(`Error: No public port '${port}' published for ${container}`);
  }
  if (lines.length > 0) host.out(`${lines.sort(compareNatural).join('\n')}\n`);
  return 0;
}

/**
 * The protocol defaults to tcp: `80` means `80/tcp`.
 * @throws CommandFailure
 */
function readPort(text: string): string {
  const [number = '', ...rest] = text.split('/');
  const value = readDigits(number, 10, 2 ** 16);
  if (typeof value === 'string') {
    throw new CommandFailure(
      `Error: invalid port (${number}): strconv.ParseUint: parsing ${quote(number)}: ${value}`,
    );
  }
  return `${number}/${rest.join('/') || 'tcp'}`;
}
