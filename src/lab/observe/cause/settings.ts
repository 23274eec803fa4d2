// Lists the settings in which two specs of a service differ, named like the flags of `docker service update`.
// The values are left out, because environment variables may hold secrets.

import { equalData } from '../../../simulation/model/equal.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import type { ServiceSpec, TaskSpec } from '../../../simulation/model/spec.ts';

/** Keys left out of a setting's name: `task.container.image` is called `image`. */
const omittedKeys = new Set(['task', 'container', 'settings', 'mode', 'endpoint', 'placement']);
/** Keys that are not compared, because they record how the request was sent and are not settings. */
const ignoredKeys = new Set(['unsent', 'exact', 'registryAuth', 'platforms']);
const flagNames: Readonly<Record<string, string>> = {
  'force-update': 'force',
  restart: 'restart-policy',
  spread: 'placement-pref',
  'max-replicas': 'replicas-max-per-node',
  'reservations-memory-bytes': 'reserve-memory',
  'reservations-nano-cpus': 'reserve-cpu',
  'limits-memory-bytes': 'limit-memory',
  'limits-nano-cpus': 'limit-cpu',
  dir: 'workdir',
};

/** Returns names such as `image` and `restart-condition`. */
export function changedSettings<Spec extends ServiceSpec | TaskSpec>(
  before: Spec,
  after: Spec,
): readonly string[] {
  return differences(before, after, []).map((path) => {
    const words = path.filter((key) => !omittedKeys.has(key)).join('-');
    const name = words.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`) || path.join('-');
    return flagNames[name] ?? name;
  });
}

function differences(
  before: unknown,
  after: unknown,
  path: readonly string[],
): readonly (readonly string[])[] {
  if (equalData(before, after)) return [];
  if (!isRecord(before) || !isRecord(after) || Array.isArray(before)) return [path];
  return [...new Set([...Object.keys(before), ...Object.keys(after)])]
    .filter((key) => !ignoredKeys.has(key))
    .flatMap((key) => differences(before[key], after[key], [...path, key]));
}
