// docker buildx. Its `build` is `docker build`, which accepts the flags of both.

import type { Plugin } from '../command-line/command.ts';
import { asProgress } from '../command-line/delegate.ts';
import { string } from '../command-line/flag.ts';
import { imageBuild, runBuild } from '../commands/build.ts';
import { immediate } from '../immediate.ts';
import { hiddenFlags, omittedCommands } from './limits.ts';

export const buildx: Plugin = {
  name: 'buildx',
  short: 'Build images',
  flags: hiddenFlags(string, 'builder'),
  commands: () => [
    {
      ...imageBuild,
      aliases: ['b'],
      // Only the image ID of `--quiet` goes to standard output.
      run: (invocation) => runBuild(invocation.flags.on('quiet') ? invocation : asProgress(invocation)),
    },
    {
      name: 'version',
      short: 'Show the version of Buildx',
      run: immediate(({ host }) => {
        host.out('github.com/docker/buildx v0.24.0\n');
        return 0;
      }),
    },
    ...omittedCommands('create inspect prune rm stop use', 'every build stores its image on this machine', 0),
    ...omittedCommands('bake du history imagetools ls', 'use `docker build` and `docker push`', 1),
  ],
};
