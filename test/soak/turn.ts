// Runs one command of a search, and ends it together with every process that it has started.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import process from 'node:process';

export type Ending = 'passed' | 'finding' | 'stopped';

/** The process groups of a process and of its descendants. A browser, for example, starts its own. */
function groupsBelow(root: number): Set<number> {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,pgid='], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/\s+/).map(Number));
  const [family, groups] = [new Set([root]), new Set([root])];
  // The loop also visits what it adds.
  for (const member of family) {
    for (const [pid = root, parent, group = root] of rows) {
      if (parent !== member) continue;
      family.add(pid);
      groups.add(group);
    }
  }
  return groups;
}

function signalGroup(group: number, signal: NodeJS.Signals): void {
  try {
    process.kill(-group, signal);
  } catch (error) {
    const hasEnded = error instanceof Error && 'code' in error && error.code === 'ESRCH';
    if (!hasEnded) throw error;
  }
}

/** @param log the file for the command's output */
export async function runTurn(command: string, log: string, stop: AbortSignal): Promise<Ending> {
  const output = openSync(log, 'w');
  const child = spawn(command, { shell: true, detached: true, stdio: ['ignore', output, output] });
  closeSync(output);
  const { pid } = child;
  if (pid === undefined) throw new Error(`cannot start ${command}`);
  const kill = (): void => {
    // A stopped process cannot start another one while the list is read.
    signalGroup(pid, 'SIGSTOP');
    for (const group of groupsBelow(pid)) signalGroup(group, 'SIGKILL');
  };
  stop.addEventListener('abort', kill);
  const [code] = await once(child, 'exit');
  stop.removeEventListener('abort', kill);
  signalGroup(pid, 'SIGKILL');
  if (code === 0) return 'passed';
  return code === null && stop.aborted ? 'stopped' : 'finding';
}
