// The stack namespace: the name prefix and the label that identify a stack's objects.

import type { StringMap } from '../../../engine/api.ts';
import type { Filters } from '../../command-line/filters.ts';
import { sortedMap } from '../../maps.ts';
import { stringAt } from '../read.ts';
import type { Mapping } from '../value.ts';

/** Its value is the name of the stack. */
export const namespaceLabel = 'com.docker.stack.namespace';
/** A service label: the image as written in the compose file, before its digest was resolved. */
export const imageLabel = 'com.docker.stack.image';

/** An object's name in the swarm: its explicit `name`, otherwise `<stack>_<key>`. */
export function scopedName(stack: string, key: string, object?: Mapping): string {
  return (object && stringAt(object, 'name')) || `${stack}_${key}`;
}

export function stackLabels(stack: string, labels: readonly (readonly [string, string])[]): StringMap {
  return sortedMap([...labels, [namespaceLabel, stack]]);
}

/** Adds the stack's namespace label to the given filters. */
export function stackFilters(stack: string, filters: Filters = new Map()): Filters {
  const labels = new Set(filters.get('label')).add(`${namespaceLabel}=${stack}`);
  return new Map([...filters, ['label', labels]]);
}

/** Managed outside the stack. */
export function isExternal(object: Mapping): boolean {
  return object.has('external');
}

/** Networks that every node has. */
export function isPredefined(network: string): boolean {
  return ['default', 'bridge', 'host', 'none'].includes(network) || /^container(?::|$)/.test(network);
}
