// Looks up a swarm object by full ID, name or unique ID prefix.

import type { Service, Task } from '../model/objects.ts';
import { fullTaskName } from '../model/task-name.ts';
import { invalid, RequestFailure } from './failure.ts';

/** Whether a record's name matches the key that the user gave. */
export type NameMatcher = (name: string, key: string) => boolean;

const caseSensitive: NameMatcher = (name, key) => name === key;

/**
 * For configs and secrets. For other objects, SwarmKit's case-insensitive results are compared with the
 * requested name again.
 */
export const caseInsensitive: NameMatcher = (name, key) => name.toLowerCase() === key.toLowerCase();

/**
 * @param what the object type for error messages: `service`, `node`, ...
 * @throws RequestFailure 404 if nothing matches, 400 if the key is ambiguous
 */
export function find<R extends { readonly id: string }>(
  what: string,
  key: string,
  records: readonly R[],
  nameOf: (record: R) => string | undefined,
  isNamed: NameMatcher = caseSensitive,
): R {
  const exact = records.find(({ id }) => id === key);
  if (exact !== undefined) return exact;
  const named = records.filter((record) => isNamed(nameOf(record) ?? '', key));
  const found = named.length > 0 ? named : records.filter(({ id }) => id.startsWith(key));
  const [first, ...others] = found;
  if (first === undefined) throw new RequestFailure(404, `${what} ${key} not found`);
  if (others.length > 0) {
    throw invalid(`${what} ${key} is ambiguous (${found.length} matches found)`);
  }
  return first;
}

export function findService(key: string, services: readonly Service[]): Service {
  return find('service', key, services, ({ spec }) => spec.name);
}

export function findTask(key: string, tasks: readonly Task[]): Task {
  return find('task', key, tasks, fullTaskName);
}
