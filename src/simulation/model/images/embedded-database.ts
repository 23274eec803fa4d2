// Finds the SQLite database of a service, or a similar one in a file, which only one container at a time may use.

import type { ContainerSpec } from '../spec.ts';
import { settingsOf } from './data-directory.ts';
import { type ImageProfile, rowOf } from './image-profile.ts';
import { isIn, optionValue } from './known-images.ts';

const anywhere = '/';

export function withEmbeddedDatabase(profile: ImageProfile, container: ContainerSpec): ImageProfile {
  const { embeddedDatabase: usual, databaseServerWith, dataOptions, writer } = rowOf(profile);
  const { stated, data, isProxy } = profile;
  const settings = settingsOf(container);
  const isCustomProgram = writer === undefined && !isProxy && (data === undefined || data === stated.data);
  if (usual === undefined && !isCustomProgram) return profile;
  // With a database server, replicas and workers need no files of their own.
  if (databaseServerWith?.test(settings))
    return {
      ...profile,
      writer: stated.writer ?? 'any',
      needsVolume: data !== undefined && profile.needsVolume,
    };
  const moved = dataOptions && optionValue(settings, dataOptions);
  const path = moved ? absolute(moved) : (usual ?? namedDatabase(container));
  return path === undefined
    ? profile
    : { ...profile, embeddedDatabase: path, writer: stated.writer ?? 'single' };
}

function absolute(path: string): string {
  return path.startsWith('/') ? path : anywhere;
}

/** The database that a flag or a variable names. A file counts if it is in a writable mount. */
function namedDatabase({ command, args, env, mounts }: ContainerSpec): string | undefined {
  const words = [...command, ...args, ...env];
  const files = words.flatMap(
    (word) => /\/[\w.-][\w./-]*\.(?:db3?|sqlite3?)(?![\w./-])/.exec(word)?.[0] ?? [],
  );
  const mounted = files.find((file) =>
    mounts.some(({ target, readOnly }) => !readOnly && isIn(file, target)),
  );
  if (mounted !== undefined) return mounted;
  return env.some((variable) => /=.*\bsqlite/i.test(variable) && !variable.includes(':memory:'))
    ? anywhere
    : undefined;
}

/** Whether a mount holds the service's embedded database, or a part of it. */
export function holdsEmbeddedDatabase({ embeddedDatabase: path }: ImageProfile, target: string): boolean {
  return path !== undefined && (isIn(path, target) || isIn(target, path));
}

/** The directory in which a well-known application has the only copy of its database. */
export function knownDatabasePath(profile: ImageProfile): string | undefined {
  const { embeddedDatabase: path } = profile;
  return rowOf(profile).embeddedDatabase === undefined || path === anywhere ? undefined : path;
}
