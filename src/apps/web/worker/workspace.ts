// What a user has in a run besides its world: the files of the shared folder, and the logins.

import { scriptFolder } from '../../../lab/base/script-folder.ts';
import { FileNode, type Folder } from '../../../lab/bash/files.ts';
import { maskedPassword } from '../../../lab/bash/interact.ts';
import { timedLines } from '../../../lab/session/plan/read.ts';
import type { Workspace } from '../../../lab/session/saved-session.ts';
import { credentialsOf } from '../../../simulation/docker/process.ts';
import type { Run } from './run.ts';

export function workspaceOf({ session, terminals, swarm }: Run): Workspace {
  const folder = terminals.filesOf(swarm.machines[0]?.name ?? '').find(scriptFolder);
  return {
    files: folder?.kind === 'folder' ? filesIn(folder, scriptFolder) : [],
    logins: [...session.docker.logins].flatMap(([machine, credentials]) =>
      [...credentials].map(([registry, { username }]) => ({ machine, registry, username })),
    ),
  };
}

function filesIn(folder: Folder, folderPath: string): Workspace['files'] {
  return [...folder.entries].flatMap(([name, node]) => {
    const path = `${folderPath}/${name}`;
    if (node.kind === 'folder') return filesIn(node, path);
    return node.kind === 'file' ? [{ path, text: node.text, mode: node.mode }] : [];
  });
}

/** Gives a run that has loaded a session file its files and logins, and lists the earlier commands in its story. */
export function restoreSession({ session, terminals, timeline, swarm, now, saved }: Run): void {
  const first = swarm.machines[0]?.name ?? '';
  const { files = [], logins = [] } = saved?.workspace ?? {};
  const tree = terminals.filesOf(first);
  for (const { path, text, mode } of files) {
    tree.forceFolder(path.slice(0, path.lastIndexOf('/')), session.date);
    tree.put(path, new FileNode(text, mode, session.date));
  }
  for (const { machine, registry, username } of logins)
    credentialsOf({ config: session.docker, machine }).set(registry, { username, password: maskedPassword });
  const timelineEvents = timedLines({ lines: session.history?.until(now) ?? [] }, first).map(
    ({ at, on, type }) => ({ what: 'line', at, machine: on, line: type, clicked: false }) as const,
  );
  timeline.recall({ ...timeline.marks, timelineEvents }, now);
}
