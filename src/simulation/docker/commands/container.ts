// docker container, and its top-level shortcuts

import type { Command } from '../command-line/command.ts';
import { pruneCommand, pruneContainers, pruneFlags } from '../prune.ts';
import { unsupportedContainerCommands } from '../unsupported.ts';
import { containerCommit } from './container-commit.ts';
import { containerCp } from './container-cp.ts';
import { containerCreate } from './container-create.ts';
import { containerExec } from './container-exec.ts';
import { containerInspect } from './container-inspect.ts';
import { containerKill } from './container-kill.ts';
import { containerLogs } from './container-logs.ts';
import { containerPause, containerUnpause } from './container-pause.ts';
import { containerPort } from './container-port.ts';
import { containerRename } from './container-rename.ts';
import { containerRm } from './container-rm.ts';
import { containerRun } from './container-run.ts';
import { containerStart } from './container-start.ts';
import { containerStats } from './container-stats.ts';
import { containerRestart, containerStop } from './container-stop.ts';
import { containerTop } from './container-top.ts';
import { containerUpdate } from './container-update.ts';
import { containerWait } from './container-wait.ts';
import { containerLs } from './ps.ts';

const shared: readonly Command[] = [
  containerCommit,
  containerCp,
  containerCreate,
  containerKill,
  containerLogs,
  containerPause,
  containerPort,
  containerRename,
  containerRestart,
  containerStart,
  containerStats,
  containerStop,
  containerTop,
  containerUnpause,
  containerUpdate,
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
    containerExec,
    containerRun,
  ],
};
