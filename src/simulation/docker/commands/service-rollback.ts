// docker service rollback

import type { Fiber } from '../../engine/fiber.ts';
import { type Command, exactly, type Invocation } from '../command-line/command.ts';
import { findService } from '../service/find.ts';
import { normalizeSpec } from '../service/normalize-spec.ts';
import { finishServiceChange } from '../service/progress.ts';
import { updateService } from '../service/requests.ts';
import { detachFlag, quietFlag } from '../service/wait-flags.ts';

const version = '1.31';

export const serviceRollback: Command = {
  name: 'rollback',
  usage: '[OPTIONS] SERVICE',
  short: "Revert changes to a service's configuration",
  arity: exactly(1),
  handlesInterrupt: true,
  version,
  flags: [detachFlag, quietFlag],
  run,
};

function* run(invocation: Invocation): Fiber<number> {
  const { client } = invocation;
  const [ref = ''] = invocation.args;
  const service = yield* findService(client, ref);
  // The API requires a spec, but the engine ignores it and restores the previous one.
  const options = { auth: undefined, queryRegistry: false, rollback: 'previous' };
  const warnings = yield* updateService(client, service, normalizeSpec(service.Spec), options);
  return yield* finishServiceChange(invocation, ref, warnings);
}
