// docker network inspect

import { network as networkType } from '../../engine/api/network.ts';
import { typeAsOf } from '../../engine/api/versions.ts';
import { fetchText, parseResponse } from '../client.ts';
import { atLeast, type Command } from '../command-line/command.ts';
import { inspectFormatFlag } from '../command-line/common-flags.ts';
import { bool } from '../command-line/flag.ts';
import { objectPath } from '../object-path.ts';
import { badTemplateExitCode, inspectAll } from '../output/inspect.ts';
import { typed } from '../template/typed.ts';

export const networkInspect: Command = {
  name: 'inspect',
  usage: '[OPTIONS] NETWORK [NETWORK...]',
  short: 'Display detailed information on one or more networks',
  arity: atLeast(1),
  flags: [
    inspectFormatFlag,
    { name: 'verbose', shorthand: 'v', kind: bool, usage: 'Verbose output for diagnostics' },
  ],
  *run({ args, flags, client, host }) {
    const query = { verbose: flags.on('verbose') ? 'true' : undefined };
    return yield* inspectAll(
      args,
      flags.text('format'),
      host,
      function* (reference) {
        const raw = yield* fetchText(client, objectPath('network', reference), query);
        return { value: typed(typeAsOf(networkType, client.release.api.newest), parseResponse(raw)), raw };
      },
      badTemplateExitCode,
    );
  },
};
