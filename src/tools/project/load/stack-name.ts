// The default name of a stack. Docker prefixes it to the names of the stack's objects.

import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { stringAt } from '../../../simulation/docker/compose/read.ts';
import { openStack, type StackFile } from './stack-file.ts';

/** The longest name of a service or a network. */
const maxNameLength = 63;

/** File names that do not identify a stack. */
const genericName =
  /^(?:docker-)?(?:compose|stack|swarm|docker|stdin)(?:[.-](?:compose|stack|swarm|prod|production))*$/;

/**
 * A name from that of the file or, if that is generic, of its folder. It is shortened until the names of all
 * objects are valid, and none of them is also the name of an external object.
 */
export function defaultStackName(
  fileName: string,
  folderName: string,
  file: Omit<StackFile, 'stack'>,
): string {
  const { services, networks, secrets, configs } = openStack({ ...file, stack: 'stack' }).config;
  const objects = [...networks, ...secrets, ...configs];
  const own = [
    'default',
    ...services.keys(),
    ...objects.flatMap(([key, object]) => (isExternal(object) ? [] : [key])),
  ];
  const external = objects.flatMap(([key, object]) =>
    isExternal(object) ? [stringAt(object, 'name') || key] : [],
  );
  const room = Math.max(1, maxNameLength - 1 - Math.max(...own.map((key) => key.length)));
  const base = fileName.replace(/\.ya?ml$/i, '');
  const candidates = [genericName.test(base) ? folderName : base, 'stack', 'app'].map((name) =>
    name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-/, '')
      .slice(0, room)
      .replace(/-$/, ''),
  );
  return (
    candidates.find((name) => name !== '' && !own.some((key) => external.includes(`${name}_${key}`))) ?? 's'
  );
}

export function isStackName(name: string): boolean {
  return /^[A-Za-z0-9][\w-]*$/.test(name);
}
