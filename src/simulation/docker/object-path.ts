// API paths of objects that users refer to by name or ID.

import { CommandFailure } from './failure.ts';

type ObjectType = 'config' | 'container' | 'network' | 'node' | 'secret' | 'service' | 'volume';

/**
 * @param label the name of the object type in the error message
 * @throws CommandFailure for an empty reference
 */
export function objectPath(objectType: ObjectType, reference: string, label: string = objectType): string {
  if (reference.trim() === '') throw new CommandFailure(`invalid ${label} name or ID: value is empty`);
  return `/${objectType}s/${reference}`;
}
