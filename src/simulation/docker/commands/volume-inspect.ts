// docker volume inspect

import { volume as volumeType } from '../../engine/api/volume.ts';
import { fetchText, parseResponse } from '../client.ts';
import { atLeast, type Command } from '../command-line/command.ts';
import { inspectFormatFlag } from '../command-line/common-flags.ts';
import { objectPath } from '../object-path.ts';
import { badTemplateExitCode, inspectAll } from '../output/inspect.ts';
import { typed } from '../template/typed.ts';

export const volumeInspect: Command = {
  name: 'inspect',
  usage: '[OPTIONS] VOLUME [VOLUME...]',
  short: 'Display detailed information on one or more volumes',
  arity: atLeast(1),
  flags: [inspectFormatFlag],
  *run({ args, flags, client, host }) {
    return yield* inspectAll(
      args,
      flags.text('format'),
      host,
      function* (reference) {
        const text = yield* fetchText(client, objectPath('volume', reference));
        return { value: typed(volumeType, parseResponse(text)), raw: undefined };
      },
      badTemplateExitCode,
    );
  },
};
