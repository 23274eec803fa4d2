// docker container inspect

import { container } from '../../engine/api/container.ts';
import { typeAsOf } from '../../engine/api/versions.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { fetchText, parseResponse } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { inspectFormatFlag } from '../command-line/common-flags.ts';
import { bool } from '../command-line/flag.ts';
import { objectPath } from '../object-path.ts';
import { badTemplateExitCode, inspectAll } from '../output/inspect.ts';
import { typed } from '../template/typed.ts';

export const containerInspect: Command = {
  name: 'inspect',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  short: 'Display detailed information on one or more containers',
  arity: atLeast(1),
  flags: [inspectFormatFlag, { name: 'size', shorthand: 's', kind: bool, usage: 'Display total file sizes' }],
  run,
};

function* run({ args, flags, client, host }: Invocation): Fiber<number> {
  const query = { size: flags.on('size') ? '1' : undefined };
  return yield* inspectAll(
    args,
    flags.text('format'),
    host,
    function* (reference) {
      const raw = yield* fetchText(client, `${objectPath('container', reference)}/json`, query);
      return {
        value: typed(typeAsOf(container, client.release.api.newest), parseResponse<unknown>(raw)),
        raw,
      };
    },
    badTemplateExitCode,
  );
}
