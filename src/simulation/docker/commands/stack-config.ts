// docker stack config

import type { Fiber } from '../../engine/fiber.ts';
import { fetchDaemonFeatures } from '../client.ts';
import { type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { bool } from '../command-line/flag.ts';
import { loadConfig, readComposeFiles } from '../compose/files.ts';
import { printConfig } from '../compose/print.ts';
import { composeFileFlag, createWarningLogger, orchestratorFlag } from '../compose/stack.ts';

export const stackConfig: Command = {
  name: 'config',
  usage: '[OPTIONS]',
  short: 'Outputs the final config file, after doing merges and interpolations',
  arity: noArguments,
  flags: [
    orchestratorFlag,
    composeFileFlag,
    {
      name: 'skip-interpolation',
      kind: bool,
      usage: 'Skip interpolation and output only merged config',
    },
  ],
  run,
};

function* run({ flags, client, host }: Invocation): Fiber<number> {
  // Docker pings before every command. The result is ignored, even if the engine is unreachable (D-E68).
  yield* fetchDaemonFeatures(client);
  const files = readComposeFiles(flags.slice('compose-file'), host);
  host.out(printConfig(loadConfig(files, host, flags.on('skip-interpolation'), createWarningLogger(host))));
  return 0;
}
