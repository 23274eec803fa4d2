// docker wait, docker container wait

import type { Fiber } from '../../engine/fiber.ts';
import { postJson } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { collectFailures, throwIfFailed } from '../for-each.ts';
import { objectPath } from '../object-path.ts';

export const containerWait: Command = {
  name: 'wait',
  usage: 'CONTAINER [CONTAINER...]',
  short: 'Block until one or more containers stop, then print their exit codes',
  aliasesHelp: 'docker container wait, docker wait',
  arity: atLeast(1),
  run,
};

/** Waits for the containers in order, so exit codes are printed in argument order. */
function* run({ args, client, host }: Invocation): Fiber<number> {
  const failures = yield* collectFailures(args, function* (container) {
    const path = `${objectPath('container', container)}/wait`;
    const { StatusCode } = yield* postJson<{ readonly StatusCode: number }>(client, path, undefined);
    host.out(`${StatusCode}\n`);
  });
  return throwIfFailed(failures);
}
