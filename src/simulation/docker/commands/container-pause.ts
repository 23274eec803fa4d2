// docker pause, docker unpause, docker container pause, docker container unpause

import { send } from '../client.ts';
import { atLeast, type Command } from '../command-line/command.ts';
import { forEachConcurrently } from '../concurrent.ts';
import { objectPath } from '../object-path.ts';

export const containerPause = pauseCommand('pause', 'Pause all processes within one or more containers');
export const containerUnpause = pauseCommand(
  'unpause',
  'Unpause all processes within one or more containers',
);

function pauseCommand(name: 'pause' | 'unpause', short: string): Command {
  return {
    name,
    usage: 'CONTAINER [CONTAINER...]',
    short,
    aliasesHelp: `docker container ${name}, docker ${name}`,
    arity: atLeast(1),
    run: ({ args, client, host }) =>
      forEachConcurrently(args, host, function* (container) {
        yield* send(client, { method: 'POST', path: `${objectPath('container', container)}/${name}` });
      }),
  };
}
