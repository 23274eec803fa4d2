// docker service scale

import type { ServiceMode } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { quote } from '../../model/encoding/quote.ts';
import { splitPair } from '../../model/labels.ts';
import type { ApiClient } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { CommandFailure, withErrorPrefix } from '../failure.ts';
import { collectFailures, throwIfFailed } from '../for-each.ts';
import type { DockerHost } from '../process.ts';
import { findService } from '../service/find.ts';
import { normalizeSpec } from '../service/normalize-spec.ts';
import { waitOnService } from '../service/progress.ts';
import { updateService } from '../service/requests.ts';
import { detachFlag } from '../service/wait-flags.ts';

export const serviceScale: Command = {
  name: 'scale',
  usage: 'SERVICE=REPLICAS [SERVICE=REPLICAS...]',
  short: 'Scale one or multiple replicated services',
  arity: atLeast(1),
  handlesInterrupt: true,
  flags: [detachFlag],
  run,
};

const replicasLimit = 2n ** 64n;

/** Scales all services first, then waits for each in turn. One failure does not stop the others. */
function* run({ path, args, flags, client, host, command }: Invocation): Fiber<number> {
  const invalid = args.find((arg) => !/^[^=]+=./s.test(arg));
  if (invalid !== undefined) {
    throw new CommandFailure(
      `invalid scale specifier '${invalid}'.\nSee '${path} --help'.\n\nUsage:  ${path} ${command.usage}\n\n${command.short}`,
    );
  }
  const scaled: string[] = [];
  const scaleFailures = yield* collectFailures(args, function* (arg) {
    const [ref, replicas] = splitPair(arg);
    yield* withErrorPrefix(ref, scale(client, ref, replicas, host));
    scaled.push(ref);
  });
  const waitFailures = yield* collectFailures(flags.on('detach') ? [] : scaled, (ref) =>
    withErrorPrefix(ref, waitOnService(client, ref, false, host)),
  );
  return throwIfFailed([...scaleFailures, ...waitFailures]);
}

function readReplicas(text: string): number {
  const fail = (reason: string): CommandFailure =>
    new CommandFailure(
      `invalid replicas value ${text}: strconv.ParseUint: parsing ${quote(text)}: ${reason}`,
    );
  if (!/^[0-9]+$/.test(text)) throw fail('invalid syntax');
  if (BigInt(text) >= replicasLimit) throw fail('value out of range');
  return Number(text);
}

function* scale(client: ApiClient, ref: string, count: string, host: DockerHost): Fiber<void> {
  const replicas = readReplicas(count);
  const service = yield* findService(client, ref);
  const spec = normalizeSpec({ ...service.Spec, Mode: withReplicas(service.Spec.Mode, replicas) });
  const warnings = yield* updateService(client, service, spec, { auth: undefined, queryRegistry: false });
  for (const warning of warnings) host.err(`${warning}\n`);
  host.out(`${ref} scaled to ${replicas}\n`);
}

/** For a replicated job, sets the total number of completions. */
function withReplicas({ Replicated, ReplicatedJob }: ServiceMode, replicas: number): ServiceMode {
  if (Replicated !== undefined) return { Replicated: { Replicas: replicas } };
  if (ReplicatedJob !== undefined) return { ReplicatedJob: { ...ReplicatedJob, TotalCompletions: replicas } };
  throw new CommandFailure('scale can only be used with replicated or replicated-job mode');
}
