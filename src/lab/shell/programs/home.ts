// Home directories on the simulated machines, and the directory in which an `ssh` command or login starts.
// Normally that is the user's home on the remote machine, which scp and rsync also use for relative paths.
// The exceptions involve the script folder: the user's real folder, which every machine shares as /lab.

import { scriptFolder } from '../../base/script-folder.ts';
import { absolute } from '../../bash/files.ts';
import type { Shell } from '../../bash/shell.ts';
import type { Session } from '../../session/session.ts';

export interface Login {
  readonly user: string;
  readonly host: string;
}

/** The user name in a target such as `deploy@worker1`, or `otherwise` for one like `ssh://worker1`. */
export function userOf(target: string, otherwise = 'root'): string {
  return /^(?:ssh:\/\/)?([^@/]+)@/.exec(target)?.[1] ?? otherwise;
}

/** Returns the user's home directory, and creates it if necessary, because any user name is accepted. */
export function homeOf({ system }: Shell, { user, host }: Login): string {
  const home = user === 'root' ? '/root' : `/home/${user}`;
  const files = system.filesOf(host);
  if (files.find(home) === undefined) files.makeFolder(home, true);
  return home;
}

/**
 * The directory in which `ssh HOST COMMAND` starts. This is the user's home, unless the caller is in the
 * script folder and the command names a file there but no file in the home. Then the command starts in the
 * caller's directory, and a caveat is recorded.
 */
export function startFolderOf(session: Session, shell: Shell, login: Login, command: string): string {
  const home = homeOf(shell, login);
  const files = shell.system.filesOf(login.host);
  // Ignore the words after the first `cd DIR`, because their paths are relative to DIR.
  const start = /^.*?\bcd\s+[^\s;&|]+/s.exec(command)?.[0] ?? command;
  const paths = start.split(/[\s;|&<>()'"=]+/).filter((word) => /^(?:\.\/)?\w/.test(word));
  const foundIn = (folder: string) => paths.find((path) => files.find(absolute(path, folder)) !== undefined);
  const sharedFile = `${shell.cwd}/`.startsWith(`${scriptFolder}/`) ? foundIn(shell.cwd) : undefined;
  if (sharedFile === undefined || foundIn(home) !== undefined) return home;
  session.notSimulated.add({
    kind: 'simplification',
    id: 'shared-folder',
    what: `ssh has found ${sharedFile} in the script's folder, and a real ${login.host} would lack it`,
    remedy: 'copy it there first, with scp or rsync',
  });
  return shell.cwd;
}

/**
 * The directory in which an interactive login starts: the user's home if it has a file that is not hidden,
 * and otherwise the caller's directory. That is usually the script folder, which the prompt shows as `~`.
 */
export function loginFolderOf(shell: Shell, login: Login): string {
  const home = homeOf(shell, login);
  const names = shell.system.filesOf(login.host).list(home);
  return names.some((name) => !name.startsWith('.')) ? home : shell.cwd;
}
