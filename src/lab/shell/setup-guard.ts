// The commands with which a script selects its world. If one fails, the script stops. Otherwise it would
// continue in the default swarm, and could pass there.

import { Exit, LimitExceeded } from '../bash/errors.ts';
import type { Shell, ShellProgram } from '../bash/shell.ts';
import type { LabSystem } from './system.ts';

const setupCommands: ReadonlySet<string> = new Set(['cluster', 'seed', 'load-world']);

/**
 * As with `set -e`, a failure that the script tests (`if`, `||`, `!`) is left to the script.
 * @param main the script's top-level shell, which exits with the command's status; a failure in any other
 * shell ends the run with 1
 */
export function stopOnFailedSetup(system: LabSystem, main: Shell): void {
  const guarded = (lab: ShellProgram): ShellProgram =>
    function* (call) {
      const status = yield* lab(call);
      const [command = ''] = call.args;
      const { shell } = call;
      if (status === 0 || shell.conditionDepth > 0 || !setupCommands.has(command)) return status;
      const message = `stopped, because \`lab ${command}\` failed and the script would continue in the wrong swarm`;
      if (shell !== main) throw new LimitExceeded(message);
      yield* shell.printError(message);
      throw new Exit(status);
    };
  const { program } = system;
  system.program = (name) => {
    const found = program(name);
    return name === 'lab' && found !== undefined ? guarded(found) : found;
  };
}

/** Lines that cannot use the world: the usual shell options, and assignments without substitutions. */
const preamble = /^\s*(?:set(?: +(?:-[euxEo]+|pipefail|errexit|nounset))+|\w+=[\w.:/-]*)?\s*$/;
const plainClusterCommand = /^\s*lab cluster(?: +(?!-h|--help)[\w.,:=/-]+)*(?: +> *\/dev\/null)?\s*$/;

/** Whether a script certainly replaces its first world, or stops, before it uses that world. */
export function startsWithCluster(script: string): boolean {
  const lines = script
    .replaceAll(/(?:^| )#.*/gm, '')
    .replaceAll('\\\n', '')
    .split('\n');
  return plainClusterCommand.test(lines.find((line) => !preamble.test(line)) ?? '');
}
