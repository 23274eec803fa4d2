// docker compose: the commands that prepare a deployment. Compose's own containers are not simulated.

import type { Command, Invocation, Plugin } from '../command-line/command.ts';
import { bool, list, string } from '../command-line/flag.ts';
import { loadProject } from '../compose/project/project.ts';
import { immediate } from '../immediate.ts';
import { composeConfig } from './compose-config.ts';
import { composeBuild, composePull, composePush } from './compose-images.ts';
import { hiddenFlags, omittedCommands, refuseFlags } from './limits.ts';

/** The release that these commands were compared with. */
const release = '5.5.1';

const refusedFlags = hiddenFlags(bool, 'all-resources compatibility dry-run');

const containerCommands = `attach commit cp create down events exec export images kill logs ls pause port ps publish restart rm run
  scale start stats stop top unpause up volumes wait watch`;

const version: Command = {
  name: 'version',
  short: 'Show the version of Compose',
  flags: [
    { name: 'format', shorthand: 'f', kind: string, usage: 'pretty or json' },
    { name: 'short', kind: bool, usage: 'Print only the number' },
  ],
  run: immediate(({ flags, host }) => {
    if (flags.on('short')) host.out(`${release}\n`);
    else if (flags.text('format') === 'json') host.out(`{"version":"v${release}"}\n`);
    else host.out(`Docker Compose version v${release}\n`);
    return 0;
  }),
};

export const compose: Plugin = {
  name: 'compose',
  short: 'Build, push and pull the images of compose files',
  flags: [
    { name: 'env-file', kind: list, usage: 'Read variables from this file instead of .env' },
    { name: 'file', shorthand: 'f', kind: list, usage: 'A compose file' },
    { name: 'profile', kind: list, usage: 'Include the services of this profile' },
    { name: 'project-directory', kind: string, usage: 'The base of relative paths' },
    { name: 'project-name', shorthand: 'p', kind: string, usage: 'The prefix of generated names' },
    { name: 'version', shorthand: 'v', kind: bool, usage: '', hidden: true },
    ...hiddenFlags(string, 'ansi parallel progress'),
    ...hiddenFlags(bool, 'no-ansi verbose'),
    ...refusedFlags,
  ],
  commands: (options) => {
    const load = (invocation: Invocation) => {
      refuseFlags(refusedFlags, options, invocation);
      return loadProject(options, invocation.args, invocation.host);
    };
    return [
      composeBuild(load),
      composeConfig(load),
      composePull(load),
      composePush(load),
      version,
      ...omittedCommands(containerCommands, 'deploy the file with `docker stack deploy -c FILE NAME`', 1),
    ];
  },
};
