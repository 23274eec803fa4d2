// Imports a real swarm from a file of docker output, for `--from` and `--swarm`.

import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { readRealSwarm } from '../../lab/setup/real-swarm/cluster.ts';
import { printError } from './output.ts';
import { withFileOfFlag } from './session-file.ts';

/**
 * Prints a note for each value that had to be guessed.
 *
 * @throws ScenarioFailure if the file cannot be read or parsed
 */
export function swarmFromFile(
  path: string,
  flag = '--from',
): { readonly cluster: ClusterRequest; readonly text: string } {
  return withFileOfFlag(flag, path, (text) => {
    const { cluster, notes } = readRealSwarm(text);
    for (const note of notes) printError(`note: ${note}`);
    return { cluster, text };
  });
}
