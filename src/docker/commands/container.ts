// docker container, and its top-level shortcuts

import type { Command } from '../command.ts';
import { pruneCommand, pruneContainers, pruneFlags } from '../prune.ts';
import { unsupportedContainerCommands, unsupportedContainerSubcommands } from '../unsupported.ts';
import { containerInspect } from './container-inspect.ts';
import { containerKill } from './container-kill.ts';
import { containerLogs } from './container-logs.ts';
import { containerPort } from './container-port.ts';
import { containerRm } from './container-rm.ts';
import { containerRestart, containerStop } from './container-stop.ts';
import { containerWait } from './container-wait.ts';
import { containerLs } from './ps.ts';

const shared: readonly Command[] = [
  containerKill,
  containerLogs,
  containerPort,
  containerRestart,
  containerStop,
  containerWait,
  ...unsupportedContainerCommands,
];

/** The top-level shortcuts: `docker kill`, `docker logs` and so on. `docker rm` has no aliases. */
export const containerCommands: readonly Command[] = [...shared, { ...containerRm, aliases: [] }];

const containerPrune = pruneCommand(
  { short: 'Remove all stopped containers', flags: pruneFlags('until=<timestamp>') },
  () => 'WARNING! This will remove all stopped containers.',
  ({ client }, filters) => pruneContainers(client, filters),
);

export const container: Command = {
  name: 'container',
  short: 'Manage containers',
  section: 'management',
  commands: [
    containerLs,
    containerInspect,
    containerPrune,
    containerRm,
    ...shared,
    ...unsupportedContainerSubcommands,
  ],
};
