// docker service inspect

import { service as serviceType } from '../../engine/api/service.ts';
import type { Network, Service } from '../../engine/api.ts';
import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { type ApiClient, fetchJson, fetchText, parseResponse } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { inspectFormatFlag } from '../command-line/common-flags.ts';
import { bool } from '../command-line/flag.ts';
import { CommandFailure, DaemonError, NotFoundError } from '../failure.ts';
import { inspectAll, prettyAll } from '../output/inspect.ts';
import { servicePath } from '../service/find.ts';
import { prettyService } from '../service/pretty.ts';
import { typed } from '../template/typed.ts';

export const serviceInspect: Command = {
  name: 'inspect',
  usage: '[OPTIONS] SERVICE [SERVICE...]',
  short: 'Display detailed information on one or more services',
  arity: atLeast(1),
  flags: [
    inspectFormatFlag,
    { name: 'pretty', kind: bool, usage: 'Print the information in a human friendly format' },
  ],
  run,
};

function* run(invocation: Invocation): Fiber<number> {
  const { args, flags, client, host } = invocation;
  const given = flags.text('format');
  if (flags.on('pretty') && given !== '') {
    throw new CommandFailure('--format is incompatible with human friendly format');
  }
  const format = flags.on('pretty')
    ? 'pretty'
    : given || (host.config.formats.get('serviceInspectFormat') ?? '');
  if (format === 'pretty') return yield* inspectPretty(invocation);
  return yield* inspectAll(args, format, host, function* (ref) {
    return { value: typed(serviceType, parseResponse(yield* fetchService(client, ref))), raw: undefined };
  });
}

/** Prints nothing if any service is missing. */
function inspectPretty({ args, client, host }: Invocation): Fiber<number> {
  return prettyAll(args, host, function* (ref) {
    const service = parseResponse<Service>(yield* fetchService(client, ref));
    const names: string[] = [];
    for (const { Target = '' } of service.Spec.TaskTemplate.Networks ?? []) {
      names.push(yield* networkName(client, Target));
    }
    return prettyService(service, names, host.now());
  });
}

/** @returns JSON @throws CommandFailure when there is no such service */
function* fetchService(client: ApiClient, ref: string): Fiber<string> {
  const found = fetchText(client, servicePath(ref), { insertDefaults: 'true' });
  const text = yield* attemptFiber(NotFoundError, found);
  if (text === undefined) throw new CommandFailure(`Error: no such service: ${ref}`);
  return text;
}

function* networkName(client: ApiClient, target: string): Fiber<string> {
  const network = fetchJson<Network>(client, `/networks/${target}`, { scope: 'swarm' });
  return (yield* attemptFiber(DaemonError, network))?.Name ?? target;
}
