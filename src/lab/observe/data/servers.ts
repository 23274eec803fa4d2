// Finds servers of well-known databases that use one data directory. Sharing a volume is not enough: an option such as
// `PGDATA` can give each server its own folder, and a container of a database's image may run only a tool.

import type { Container } from '../../../simulation/agent/container.ts';
import { startsServer } from '../../../simulation/model/images/commands.ts';
import { withDataDirectory } from '../../../simulation/model/images/data-directory.ts';
import { serviceProfile } from '../../../simulation/model/images/service-profile.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { cleanPath } from '../../../simulation/model/volume-options.ts';
import { distinctBy, groupsOf } from '../../base/groups.ts';
import { listOf } from '../../base/wording.ts';
import { type DataMount, mountAt } from './mounts.ts';
import type { DataAccess, Writers } from './observer.ts';

/**
 * The data directory of a well-known database server, as a path in the volume or host folder of `data`. Undefined
 * unless the container certainly runs such a server, and has its data in that mount.
 */
export function serverDirectoryOf(task: Task, container: Container, data: DataMount): string | undefined {
  const { mount, source } = data;
  const spec = task.spec.container;
  const profile = serviceProfile(task);
  const hasOnlyFlags = spec.command.length === 0 && (spec.args[0]?.startsWith('-') ?? true);
  if (!profile.isDatabase || !(hasOnlyFlags || startsServer(spec)) || !mount || source === '')
    return undefined;
  // The container's variables have their templates filled in, as in `PGDATA=/data/{{.Task.Slot}}`.
  const directory = withDataDirectory(profile, { ...spec, env: container.config.env }, false)
    .data?.map(cleanPath)
    .find((path) => !path.includes('$') && mountAt(container.mounts, path)?.target === mount.target);
  if (directory === undefined) return undefined;
  return cleanPath(`/${mount.volume?.subpath ?? ''}/${directory.slice(cleanPath(mount.target).length)}`);
}

/** Among the accesses to one copy, the groups of servers that have the same data directory. */
export function serversOnOneDirectory(accesses: readonly DataAccess[]): readonly Writers[] {
  const servers = accesses.filter(({ serverDirectory }) => serverDirectory !== undefined);
  return groupsOf(servers, ({ serverDirectory }) => serverDirectory).flatMap((all): Writers[] => {
    const [first, second, ...more] = distinctBy(all, ({ task }) => task.id);
    return first === undefined || second === undefined ? [] : [[first, second, ...more]];
  });
}

/** Whether each of these writers is a server that has a data directory of its own. */
export function haveOwnDirectories(writers: Writers): boolean {
  const directories = new Set(writers.map(({ serverDirectory }) => serverDirectory));
  return !directories.has(undefined) && directories.size === writers.length;
}

/** Says which servers have shared a data directory, without a full stop. */
export function conflictText(servers: Writers): string {
  const slots = [...new Set(servers.map(({ slot }) => slot))];
  const who = slots.length === 1 ? `${servers.length} containers of ${servers[0].slot}` : listOf(slots);
  const machines = listOf([...new Set(servers.map(({ machine }) => machine))]);
  return `${who} ran at once on one data directory in ${lastWriter(servers).source} on ${machines}, which can corrupt it`;
}

/** The writer that has started last. */
export function lastWriter(writers: Writers): DataAccess {
  return writers.at(-1) ?? writers[1];
}
